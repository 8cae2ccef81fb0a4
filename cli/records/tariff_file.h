// Tariffs in CSV files and workbooks: a heading row, then one row per tier (docs/guides/metered-use.md).
#pragma once

#include <boost/json/object.hpp>
#include <string_view>

#include "ledger/market/tariff.pb.h"
#include "ledger/values/outcome.h"
#include "readers/tables/reading.h"

namespace circula::cli {

class Shell;

inline constexpr std::size_t kTariffBytesMax = 1 << 20;

struct TariffFile {
  ledger::proto::Tariff tariff;
  tables::Reading reading;
};

// Reads the tiers up to one that is priced on request, and converts them to single units. `unit` is the product's, such
// as "call". E_FORMAT names the row.
[[nodiscard]] ledger::Result<TariffFile> read_tariff(std::string_view bytes, const std::string& currency,
                                                     std::string_view unit, std::string_view encoding = {});

// Prints what was applied or left out. With --json, returns it instead, as fields for the command's output.
[[nodiscard]] boost::json::object report_tariff(Shell& shell, const TariffFile& file);

}  // namespace circula::cli
