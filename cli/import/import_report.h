// The result of an import: its problems, the progress of its rows, and the party that must act next.
#pragma once

#include "cli/import/import_run.h"

namespace circula::cli::importing {

[[nodiscard]] boost::json::object import_json(const InputSheet& sheet, const RunResult& result);

// `handover` is the command with which another party continues.
[[nodiscard]] std::string import_text(Importer& importer, const InputSheet& sheet, const RunResult& result,
                                      const std::string& handover);

}  // namespace circula::cli::importing
