// The rules of an approval policy as they are typed: TYPE[:AMOUNT][:gradeN]:KEYS.
#pragma once

#include <boost/json/array.hpp>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "ledger/values/outcome.h"

namespace circula::cli {

// Returns the minor units of an AMOUNT.
using ThresholdReader = std::function<ledger::Result<std::uint64_t>(const std::string&)>;

// `pieces` are the values of --rule, which the option parser has split at every comma. E_USAGE.
[[nodiscard]] ledger::Result<boost::json::array> parse_policy_rules(const std::vector<std::string>& pieces,
                                                                    const ThresholdReader& read_threshold);

}  // namespace circula::cli
