// A row of the table of outcome codes as programs read it, from a node and from the command line.
#pragma once

#include <boost/json/fwd.hpp>

#include "ledger/values/outcome.h"

namespace circula::ledger {

[[nodiscard]] boost::json::object outcome_json(const OutcomeRow& row);

// {"id": "cannot open {}: {}", "arguments": ["a.csv", {"id": "Permission denied", "arguments": []}]}
[[nodiscard]] boost::json::object message_json(const UserMessage& message);

}  // namespace circula::ledger
