// Tariffs in CSV files and workbooks: a heading row, then one row per tier (docs/guides/metered-use.md).
#pragma once

#include <string_view>

#include "ledger/market/tariff.pb.h"
#include "ledger/values/outcome.h"

namespace circula::cli {

// Reads the tiers up to one that is priced on request. E_FORMAT names the row.
[[nodiscard]] ledger::Result<ledger::proto::Tariff> read_tariff(std::string_view bytes,
                                                                std::string_view currency);

}  // namespace circula::cli
