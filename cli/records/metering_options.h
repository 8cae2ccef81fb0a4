// The options that metered use adds to listings and contracts.
#pragma once

#include "cli/records/record_kind.h"

namespace circula::cli {

// The tariff of --tariff and --tolerance-ppm.
[[nodiscard]] Result<boost::json::object> tariff_option(const Arguments& arguments,
                                                        const std::string& currency,
                                                        std::uint64_t default_tolerance_ppm);

// Fills `milestones` and `total_minor` from --monthly. `deal` is the purchase order or contract.
[[nodiscard]] Result<void> put_monthly_schedule(Making& making, const std::string& deal);

}  // namespace circula::cli
