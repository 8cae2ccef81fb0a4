// The figures that a signer checks before signing a stage: its records, their totals, and the rows that it leaves out.
#pragma once

#include <set>

#include "cli/import/planning.h"
#include "client/drafts/draft_file.h"

namespace circula::cli::importing {

using Totals = std::map<std::string, std::int64_t>;  // in minor units, by currency

struct OmittedRows {
  std::vector<std::size_t> numbers;
  Totals amounts;
};

struct Review {
  std::string
      stage;  // a key of definitions/import/words.json; empty for a cosigner, whose drafts can have several
  std::size_t records = 0;
  Totals deposits = {}, prices = {}, payouts = {};
  std::map<std::string, OmittedRows> omitted = {};  // by status; known only to a signer who has the file
};

// The totals are those of the bytes to be signed.
[[nodiscard]] Result<Review> review_drafts(Importer& importer, const std::vector<DraftFile*>& drafts);

// Adds what the file reveals. `rows` are the positions of the drafts' rows in the plan.
[[nodiscard]] Result<void> review_rows(Review& review, const InputSheet& sheet, const SheetPlan& plan,
                                       const std::set<std::size_t>& rows);

[[nodiscard]] std::string totals_text(const Review& review);
[[nodiscard]] std::string review_text(const Review& review);
[[nodiscard]] boost::json::object review_json(const Review& review);

}  // namespace circula::cli::importing
