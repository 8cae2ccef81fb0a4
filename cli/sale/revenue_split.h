// The revenue agreement of `circula sell`: the exchange's fee, and then a split between the seller and other payees.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "cli/shell/command.h"

namespace circula::cli {

struct RevenueSplit {
  struct Payee {
    std::string oid;
    std::uint32_t ppm = 0;
  };
  std::string exchange;
  std::uint32_t fee_ppm = 0;
  std::vector<Payee> payees;  // they total 100%

  // The JSON view of AgreementTerms.
  [[nodiscard]] boost::json::object terms() const;
};

using OidResolver = std::function<Result<std::string>(const std::string& typed)>;

// Reads --commission, which defaults to `fee_ppm`, and --share. The seller comes first and receives the remainder. The other
// payees are sorted, so that the terms do not depend on the order of the options.
[[nodiscard]] Result<RevenueSplit> read_revenue_split(const Arguments& arguments, const std::string& seller,
                                                      const std::string& exchange, std::uint32_t fee_ppm,
                                                      const OidResolver& resolve);

}  // namespace circula::cli
