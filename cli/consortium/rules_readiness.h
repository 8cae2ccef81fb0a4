// Checks that precede an upgrade of the rules. `status` is the response of /v1/status.
#pragma once

#include <boost/json/array.hpp>

#include "cli/shell/shell.h"
#include "client/nodes/node_client.h"
#include "client/nodes/responses.h"
#include "ledger/format/genesis.pb.h"

namespace circula::cli {

[[nodiscard]] Result<std::uint64_t> parse_rules_number(const std::string& text);

// REQUIRES: 1 <= number <= kNewestRules.
[[nodiscard]] std::string first_release_of_rules(std::uint64_t number);

// Requires that this binary supports the rules (E_FORMAT_VERSION) and approves them for the chain (E_STATE).
[[nodiscard]] Result<void> check_rules_available(api::Status status, std::uint64_t number);

// The nodes that are not known to support the rules, each with the consequence.
[[nodiscard]] boost::json::array nodes_not_ready(api::Status status,
                                                 const ledger::proto::RulesInForce& rules);
[[nodiscard]] std::string not_ready_text(const Terminal& terminal, const boost::json::array& nodes);

}  // namespace circula::cli
