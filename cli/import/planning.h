// Plans a sheet against the ledger. The node supplies only the state: the records are built here, from the file.
#pragma once

#include "cli/shell/shell.h"
#include "client/nodes/node_client.h"
#include "readers/imports/import_sheet.h"

namespace circula::cli::importing {

// The organisation that runs the command, and its node.
struct Importer {
  [[nodiscard]] static Result<Importer> connect(Shell& shell);
  [[nodiscard]] bool approves_imports() const {
    return std::ranges::any_of(roles, &imports::approves_imports);
  }

  Shell& shell;
  NodeClient client;
  Home home;
  crypto::Digest chain_id;
  std::vector<std::string> roles;
};

struct PlanOptions {
  std::string language = "zh";
  std::vector<std::string> fixes = {};
  bool has_exact_numbers = false;
};

struct SheetPlan {
  std::vector<imports::RowPlan> rows;  // in the order of the sheet
  std::uint64_t now_ms = 0;
};

[[nodiscard]] Result<SheetPlan> plan_sheet(Importer& importer, const imports::Kind& kind,
                                           const InputSheet& sheet, const PlanOptions& options);

// Removes the rows that are reversals, except those of a recorded deposit, which are problems.
[[nodiscard]] Result<void> keep_recorded_reversals(Importer& importer, const imports::Kind& kind,
                                                   InputSheet& sheet);

// Reports each step of 1,000 rows, and the last row.
void show_progress(Shell& shell, const std::string& activity, std::size_t before, std::size_t done,
                   std::size_t total);

}  // namespace circula::cli::importing
