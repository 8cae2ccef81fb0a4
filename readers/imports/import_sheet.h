// A file's rows in the columns of an import kind, ready for the planner.
#pragma once

#include <boost/json/object.hpp>

#include "node/imports/plan.h"
#include "readers/imports/bank_layout.h"
#include "readers/tables/options.h"
#include "readers/tables/reading.h"

namespace circula::cli::importing {

namespace imports = node::imports;

// The maps are keyed by column name.
struct SheetOptions {
  tables::Options table = {};                        // its `columns` are the kBookingRoles
  std::map<std::string, std::string> headings = {};  // a heading, "#3", or empty to ignore the column
  std::map<std::string, std::string> defaults = {};  // for empty cells
  std::vector<BankLayout> layouts = {};
  bool can_ask =
      false;  // a person will answer an open question, so the checks that depend on it are postponed
};

struct InputRow {
  std::size_t number = 0;
  boost::json::object cells;
  std::vector<imports::Problem> problems = {};  // found outside the planner
};

struct InputSheet {
  std::vector<InputRow> rows;
  std::map<std::string, std::string> headings = {};  // by column name
  std::vector<std::string> ignored = {};             // the other headings
  tables::Reading reading = {};
  LayoutReview review = {};  // of deposits
  // The skipped reversals, with the cell "reversal". The planner reports those of a recorded deposit.
  std::vector<InputRow> reversals = {};
};

[[nodiscard]] Result<InputSheet> read_sheet(const imports::Kind& kind, std::string_view bytes,
                                            const SheetOptions& options);

// A CSV file with the headings and an example row. Its byte-order mark makes Excel read it as UTF-8.
[[nodiscard]] std::string template_text(const imports::Kind& kind, bool in_chinese);

}  // namespace circula::cli::importing
