// An asset report as text, JSON and CSV.
#pragma once

#include "cli/proofs/asset_report.h"
#include "cli/proofs/proven_content.h"

namespace circula::cli {

[[nodiscard]] ProvenContent proven_content(const AssetReport& report);

// "2026-12-31 24:00", or the minute of a provisional report.
[[nodiscard]] std::string asset_report_date(const AssetReport& report);

}  // namespace circula::cli
