// The options that metered use adds to listings and contracts.
#pragma once

#include "cli/records/record_kind.h"

namespace circula::cli {

inline constexpr Field kTariffEncodingField{
    "--encoding", "NAME", "Read a text file as utf-8, utf-16, gb18030, big5 or windows-1252"};

// The tariff of --tariff and --tolerance-ppm, for the product and currency of `offer`.
[[nodiscard]] Result<boost::json::object> tariff_option(Making& making, const boost::json::object& offer,
                                                        std::uint64_t default_tolerance_ppm);

// Fills `milestones` and `total_minor` from --monthly. `deal` is the purchase order or contract.
[[nodiscard]] Result<void> put_monthly_schedule(Making& making, const std::string& deal);

}  // namespace circula::cli
