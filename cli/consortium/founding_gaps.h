// What a consortium cannot do yet when it is founded, and which decision of its members changes that.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "crypto/user_message.h"
#include "ledger/format/genesis.pb.h"

namespace circula::cli {

struct Gap {
  UserMessage what;           // names of organisations stand in quotes
  std::string_view decision;  // the command that drafts it, without the program's name
};
// The most important first.
[[nodiscard]] std::vector<Gap> founding_gaps(const ledger::proto::Genesis& genesis);

[[nodiscard]] UserMessage reads_rivals_warning(const std::string& exchange);

}  // namespace circula::cli
