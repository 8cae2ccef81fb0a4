// Turns the steps of one stage into drafts, and tries every record in a dry run first.
#pragma once

#include "cli/import/planning.h"
#include "client/drafts/draft_file.h"

namespace circula::cli::importing {

struct Batch {
  DraftFile draft;                // fits one envelope
  std::vector<std::size_t> rows;  // for each record, its position in the plan
};

// The steps of `rows` must have the same stage and cosigners. A refusal becomes a problem of its row. A row that another
// import has just registered is omitted.
[[nodiscard]] Result<std::vector<Batch>> draft_batches(Importer& importer, SheetPlan& plan,
                                                       const std::vector<std::size_t>& rows);

// The dry run of each record, without its effects.
[[nodiscard]] Result<std::vector<boost::json::object>> forecast(Importer& importer,
                                                                const std::vector<Bytes>& records);

// Whether the record has the times that imports use.
[[nodiscard]] bool is_import_record(const ledger::proto::Record& record);

}  // namespace circula::cli::importing
