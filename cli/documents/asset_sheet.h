// The values of definitions/documents/assets.html.
#pragma once

#include "cli/documents/sheet.h"
#include "cli/proofs/asset_report.h"

namespace circula::cli {

[[nodiscard]] Sheet asset_sheet(const AssetReport& report, Language language);

}  // namespace circula::cli
