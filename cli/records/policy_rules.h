// The rules of an approval policy as they are typed: TYPE[:AMOUNT][:gradeN]:KEYS.
#pragma once

#include <boost/json/array.hpp>
#include <string>
#include <vector>

#include "ledger/values/outcome.h"

namespace circula::cli {

// `pieces` are the values of --rule, which the option parser has split at every comma. E_USAGE.
[[nodiscard]] ledger::Result<boost::json::array> parse_policy_rules(const std::vector<std::string>& pieces,
                                                                    const std::string& currency);

}  // namespace circula::cli
