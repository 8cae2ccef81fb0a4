#include "readers/imports/deposit_checks.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "ledger/values/currency.h"
#include "readers/tables/cell_date.h"
#include "readers/tables/figure_column.h"
#include "readers/tables/row_kind.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::importing {
namespace {

using Doubts = std::map<std::size_t, tables::Refusal>;

// "10500.3" for 壹万零伍佰元叁角; empty for any other text.
std::string capital_amount(const std::string& text) {
  constexpr std::string_view kDigits = "零壹贰叁肆伍陆柒捌玖", kPlaces = "分角元拾佰仟";
  constexpr std::size_t kCharacterBytes = 3;
  const auto parts = tables::captures("capital_amount", tables::simplified(tables::normalized(text)));
  if (parts.empty() || parts[0].empty()) return {};
  // In fen. Unsigned, so that an overflow is only a mismatch.
  std::uint64_t hundred_millions = 0, rest = 0, digit = 0;
  for (std::size_t at = 0; at < parts[0].size(); at += kCharacterBytes) {
    const std::string sign = parts[0].substr(at, kCharacterBytes);
    if (kDigits.find(sign) != std::string_view::npos) {
      digit = kDigits.find(sign) / kCharacterBytes;
      continue;
    }
    if (sign == "拾" && digit == 0) digit = 1;
    const std::size_t place = kPlaces.find(kPlaces.find(sign) == std::string_view::npos ? "元" : sign);
    for (std::size_t step = 0; step < place; step += kCharacterBytes) digit *= 10;
    rest += std::exchange(digit, 0);
    if (sign == "万") rest *= 10'000;
    if (sign == "亿") hundred_millions += std::exchange(rest, 0) * 100'000'000;
  }
  return tables::shifted_decimal(std::to_string(hundred_millions + rest), -2);
}

bool is_deposit(const tables::Sheet& sheet, const Transfer& one) {
  return one.amount > 0 && sheet.reading.reason(one.row->number).empty();
}

tables::Refusal doubt(std::string_view problem, const tables::Sheet& sheet, const tables::Row& row,
                      std::size_t column) {
  return tables::Refusal(problem, {row.number}, tables::excerpt(sheet.heading(column)),
                         tables::excerpt(row.at(column).text));
}

std::vector<std::optional<std::int64_t>> read_balances(tables::Sheet& sheet, std::size_t at,
                                                       const std::vector<Transfer>& transfers,
                                                       const tables::Options& options) {
  // Balances are not imported, so their units must not be reported as applied.
  const std::size_t notes = sheet.reading.notes.size();
  const tables::FigureColumn column(sheet, at, tables::FigureKind::kAmount,
                                    tables::sheet_units(sheet, options), options, /*is_strict=*/false);
  tables::AmountParser parser(transfers.front().currency, options.decimal_mark);
  for (const Transfer& one : transfers) parser.observe(tables::without_unit(one.row->at(at)));
  std::vector<std::optional<std::int64_t>> balances(transfers.size());
  for (std::size_t index = 0; index < transfers.size(); ++index) {
    if (transfers[index].currency != parser.currency()) continue;
    try {
      balances[index] = column.amount(column.read(*transfers[index].row), parser, {0, sheet.heading(at)});
    } catch (const tables::Refusal&) {
      balances[index].reset();  // many banks state only each day's last balance
    }
  }
  sheet.reading.notes.resize(notes);
  return balances;
}

bool has_descending_dates(const tables::Layout& layout, const std::vector<Transfer>& transfers,
                          const tables::Options& options) {
  const auto date = [&](const Transfer& one) { return layout.cell(*one.row, "value_date"); };
  tables::DateParser parser(options.date_order);
  for (const Transfer& one : transfers) parser.observe(date(one));
  try {
    return parser.parse(date(transfers.front()), {}) > parser.parse(date(transfers.back()), {});
  } catch (const tables::Refusal&) {
    return false;
  }
}

// Only adjacent rows are compared, so the effect of a skipped row on the balance need not be known.
Doubts balance_doubts(tables::Sheet& sheet, const tables::Layout& layout, std::size_t column,
                      const std::vector<Transfer>& transfers, const tables::Options& options) {
  const auto balances = read_balances(sheet, column, transfers, options);
  struct Order {
    std::size_t agreeing = 0;
    Doubts doubts;
    std::set<std::size_t> after_omitted_debits;
  } oldest_first, newest_first;
  // Such a column may have each member's own balance.
  const bool may_be_own = tables::matches("own_balance_heading", tables::simplified(sheet.heading(column)));
  const bool has_debits = sheet.reading.skipped.contains("debit");
  const auto compare = [&](Order& order, const Transfer& one, std::int64_t change) {
    if (!is_deposit(sheet, one)) {
      if (change != 0 && std::abs(change) == std::abs(one.amount + one.debit)) ++order.agreeing;
    } else if (change == one.amount) {
      ++order.agreeing;
    } else if (!has_debits && change < one.amount && change != 0 && change != -one.amount) {
      // The two exceptions show that the row itself is unbooked or a debit.
      order.after_omitted_debits.insert(one.row->number);
    } else {
      order.doubts.emplace(one.row->number, doubt("wrong_balance", sheet, *one.row, column));
    }
  };
  for (std::size_t at = 1; at < transfers.size(); ++at) {
    const auto above = balances[at - 1], below = balances[at];
    if (!above || !below || transfers[at - 1].row->number + 1 != transfers[at].row->number) continue;
    if (may_be_own &&
        layout.cell(*transfers[at - 1].row, "member").text !=
            layout.cell(*transfers[at].row, "member").text &&
        *above != *below && *below - *above != transfers[at].amount &&
        *above - *below != transfers[at - 1].amount)
      continue;
    compare(oldest_first, transfers[at], *below - *above);
    compare(newest_first, transfers[at - 1], *above - *below);
  }
  const bool is_newest_first = newest_first.agreeing == oldest_first.agreeing
                                   ? has_descending_dates(layout, transfers, options)
                                   : newest_first.agreeing > oldest_first.agreeing;
  const Order& order = is_newest_first ? newest_first : oldest_first;
  if (!order.after_omitted_debits.empty())
    sheet.reading.add(
        {"omitted_debits", tables::row_list(order.after_omitted_debits), sheet.heading(column)});
  return order.doubts;
}

// The normalized() titles, footnotes and totals, by row number.
std::map<std::size_t, std::string> descriptions(const tables::Sheet& sheet) {
  std::map<std::size_t, std::string> texts;
  const auto add = [&](const tables::Row& row) {
    texts[row.number] = fmt::format("{}", fmt::join(sheet.own_texts(row), " "));
  };
  std::ranges::for_each(sheet.titles, add);
  for (const tables::Row& row : sheet.rows) {
    if (const auto reason = sheet.reading.reason(row.number); reason == "note" || reason == "total") add(row);
  }
  return texts;
}

}  // namespace

Doubts contradicted_deposits(tables::Sheet& sheet, const tables::Layout& layout,
                             const std::vector<Transfer>& transfers, const tables::Options& options) {
  Doubts doubts;
  for (std::size_t at = 0; at < sheet.headings.cells.size() && !transfers.empty(); ++at) {
    if (options.ignores(sheet.heading(at))) continue;
    if (tables::heading_role(sheet.heading(at)) == "balance")
      doubts.merge(balance_doubts(sheet, layout, at, transfers, options));
    for (const Transfer& one : transfers) {
      const std::string words = is_deposit(sheet, one) ? capital_amount(one.row->at(at).text) : "";
      if (!words.empty() &&
          words != tables::shifted_decimal(ledger::format_amount(one.amount, one.currency), 0))
        doubts.emplace(one.row->number, doubt("wrong_capitals", sheet, *one.row, at));
    }
  }
  return doubts;
}

void check_descriptions(const tables::Sheet& sheet) {
  if (tables::matches("not_deposits", tables::normalized(sheet.sheet)))
    throw tables::Refusal("not_deposits", {}, tables::excerpt(sheet.sheet));
  std::multimap<std::size_t, std::int64_t> counts;
  for (const auto& [row, text] : descriptions(sheet)) {
    if (row < sheet.headings.number && tables::matches("not_deposits", text))
      throw tables::Refusal("not_deposits", {row}, tables::excerpt(text));
    for (const std::string& phrase : tables::all_matches("stated_count", text))
      counts.emplace(row, std::stoll(phrase.substr(phrase.find_first_of("0123456789"))));
  }
  const auto one_row = [&](const tables::Row& row) {
    return sheet.reading.reason(row.number) == "total" ? std::nullopt : std::optional(tables::Addend{1});
  };
  if (const auto wrong = tables::wrong_totals(sheet, one_row, counts); !wrong.empty())
    throw tables::Refusal("wrong_count", {*wrong.begin()});
}

std::multimap<std::size_t, tables::Cell> stated_totals(const tables::Sheet& sheet) {
  std::multimap<std::size_t, tables::Cell> totals;
  for (const auto& [row, text] : descriptions(sheet)) {
    for (const std::string& figure : tables::all_matches("stated_total", text))
      totals.emplace(row, tables::Cell{figure});
    for (const std::string& words : tables::all_matches("capital_total", text)) {
      if (const std::string amount = capital_amount(words); !amount.empty())
        totals.emplace(row, tables::Cell{amount + "元"});
    }
  }
  return totals;
}

}  // namespace circula::cli::importing
