#include "cli/records/tariff_file.h"

#include <fmt/core.h>
#include <re2/re2.h>
#include <algorithm>
#include <span>

#include "cli/shell/command.h"
#include "cli/tables/table_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/market/tariff.h"
#include "ledger/values/unit_price.h"

namespace circula::cli {
namespace {

struct TariffColumns {
  std::size_t units = 0;
  std::size_t price = 0;
  bool has_sizes = false;  // `units` contains each tier's size instead of its upper end
};

std::optional<TariffColumns> tariff_columns(const tables::Row& row) {
  static const RE2 ends("(?i)up[ _]to|上限"), sizes("(?i)size|本档用量"), prices("(?i)price|单价");
  const auto column = [&](const RE2& heading) {
    const auto cell = std::ranges::find_if(
        row.cells, [&](const tables::Cell& one) { return RE2::FullMatch(one.text, heading); });
    return static_cast<std::size_t>(cell - row.cells.begin());
  };
  const bool has_sizes = column(ends) == row.cells.size();
  const TariffColumns columns{column(has_sizes ? sizes : ends), column(prices), has_sizes};
  if (std::max(columns.units, columns.price) == row.cells.size()) return std::nullopt;
  return columns;
}

// 0 for an empty cell, which leaves the tier open.
Result<std::uint64_t> tier_units(std::string text) {
  static const RE2 number(R"([1-9]\d{0,15}|[1-9]\d{0,2}(,\d{3}){1,5})");
  if (text.empty()) return 0;
  if (!RE2::FullMatch(text, number))
    return error(Code::E_FORMAT,
                 fmt::format("expected a number of calls such as 50000, found {}", tables::excerpt(text)));
  std::erase(text, ',');
  return crypto::u64_from_decimal(text).value();
}

Result<void> add_tier(ledger::proto::Tariff& tariff, const tables::Row& row, const TariffColumns& columns,
                      std::string_view currency) {
  const tables::Cell& price = row.at(columns.price);
  // The table reader writes a workbook's small numbers with an exponent.
  const std::string decimal =
      price.is_number ? fmt::format("{:.6f}", std::strtod(price.text.c_str(), nullptr)) : price.text;
  CIRCULA_TRY(const auto micros, ledger::parse_unit_price(decimal, currency));
  CIRCULA_TRY(auto end, tier_units(row.at(columns.units).text));
  if (columns.has_sizes && end != 0 && !tariff.tiers().empty()) end += tariff.tiers().rbegin()->up_to_units();
  ledger::proto::TariffTier& tier = *tariff.add_tiers();
  tier.set_up_to_units(end);
  tier.set_price_micros(micros);
  return {};
}

// `rows` starts with the headings.
Result<ledger::proto::Tariff> tariff_in(std::span<const tables::Row> rows, const TariffColumns& columns,
                                        std::string_view currency) {
  static const RE2 on_request("(?i)|on request|面议");
  ledger::proto::Tariff tariff;
  for (const tables::Row& row : rows.subspan(1)) {
    // An unquoted 50,000 or 0,5 would otherwise be read as two different numbers.
    if (!row.at(rows.front().cells.size()).text.empty())
      return error(
          Code::E_FORMAT,
          fmt::format("row {} has more cells than the heading row; remove the commas from its numbers",
                      row.number));
    if (&row == &rows.back() && RE2::FullMatch(row.at(columns.price).text, on_request)) break;
    if (auto added = add_tier(tariff, row, columns, currency); !added)
      return error(Code::E_FORMAT, fmt::format("tariff row {}: {}", row.number, added.error().detail));
  }
  CIRCULA_TRY(ledger::check_tariff(tariff, "tariff"));
  return tariff;
}

}  // namespace

Result<ledger::proto::Tariff> read_tariff(std::string_view bytes, std::string_view currency) {
  CIRCULA_TRY(const auto tables, tables::read_tables(bytes));
  for (const tables::Table& table : tables) {
    for (std::size_t at = 0; at < table.rows.size(); ++at) {
      const auto columns = tariff_columns(table.rows[at]);
      if (!columns) continue;
      if (table.fault) return error(Code::E_FORMAT, table.fault->what());
      return tariff_in(std::span(table.rows).subspan(at), *columns, currency);
    }
  }
  return error(Code::E_FORMAT,
               "a tariff requires a heading row with the columns up_to and price, or size and price");
}

}  // namespace circula::cli
