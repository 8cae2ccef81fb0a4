// The compliance switches of a new chain: from --switches, or from questions on a terminal.
#pragma once

#include <boost/json/object.hpp>

#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "ledger/format/genesis.pb.h"

namespace circula::cli {

[[nodiscard]] ledger::Result<void> check_switch_names(const std::vector<std::string>& names);

// Adds the chosen switches to the genesis, and returns the state of each by its field name. If nobody chooses, they
// stay off, because scripts written for earlier releases obtain no assessments.
[[nodiscard]] ledger::Result<boost::json::object> choose_switches(Shell& shell, const Arguments& arguments,
                                                                  ledger::proto::Genesis& genesis);

}  // namespace circula::cli
