#include "readers/tables/row_kind.h"

#include <algorithm>

#include "readers/tables/unit.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {
namespace {

// By the reason for skipping, and whether the rows are debits. Unsigned, so that an overflow is only a mismatch.
using Sums = std::map<std::pair<std::string_view, bool>, std::uint64_t>;

bool adds_up_to(const Sums& sums, std::uint64_t total) {
  for (const bool subtracts_debits : {false, true}) {
    std::set<std::uint64_t> reachable{0};
    for (const auto& [group, sum] : sums) {
      for (const std::uint64_t before : std::set(reachable))
        reachable.insert(subtracts_debits && group.second ? before - sum : before + sum);
    }
    if (reachable.contains(total)) return true;
  }
  return false;
}

}  // namespace

bool is_note_row(const Sheet& sheet, const Row& row) {
  const auto texts = sheet.own_texts(row);
  if (texts.empty() ||
      std::ranges::count(sheet.headings.cells, "", &Cell::text) + 2 > std::ssize(sheet.headings.cells))
    return false;
  if (texts.size() == 1 && hints_at_unit(texts[0]) && !matches("figure_start", texts[0])) return true;
  if (texts.size() <= 2 && matches("unit_label_start", texts[0] + (texts.size() == 2 ? texts[1] : "")))
    return true;
  return std::ranges::all_of(texts, [](const std::string& text) { return matches("footnote", text); }) ||
         (texts.size() == 2 && matches("footnote", texts[0]) && texts[0].ends_with(':'));
}

bool is_total_row(const Sheet& sheet, const Row& row) {
  const auto texts = sheet.own_texts(row);
  return !texts.empty() && matches("total_label", texts[0]) &&
         std::all_of(texts.begin() + 1, texts.end(), [](const std::string& text) {
           return matches("figure", text) || matches("placeholder", text) || !currency_named(text).empty();
         });
}

bool mentions_total(const Row& row) {
  return std::ranges::any_of(row.cells,
                             [](const Cell& cell) { return matches("total", normalized(cell.text)); });
}

void skip_notes_and_totals(Sheet& sheet) {
  for (const Row& row : sheet.rows) {
    if (is_total_row(sheet, row)) {
      sheet.reading.skipped["total"].insert(row.number);
    } else if (is_note_row(sheet, row)) {
      sheet.reading.skipped["note"].insert(row.number);
    }
  }
}

bool is_continuation(const Sheet& sheet, const Row& row, const std::vector<std::size_t>& columns) {
  const auto is_merged = [&](std::size_t column) { return sheet.is_merged(row, column); };
  return std::ranges::any_of(columns, is_merged) && std::ranges::all_of(columns, [&](std::size_t column) {
           return is_merged(column) || row.at(column).text.empty();
         });
}

std::set<std::size_t> wrong_totals(const Sheet& sheet,
                                   const std::function<std::optional<Addend>(const Row&)>& addend,
                                   const std::multimap<std::size_t, std::int64_t>& stated) {
  if (!sheet.reading.skipped.contains("total") && stated.empty()) return {};
  std::map<std::size_t, const Row*> rows;
  for (const Row& row : sheet.rows) rows[row.number] = &row;
  for (const Row& row : sheet.omitted) rows[row.number] = &row;
  for (const auto& [number, amount] : stated) rows.emplace(number, nullptr);
  struct Total {
    std::size_t row;
    std::uint64_t amount;
    Sums above, below = {};  // since the start, and up to the next total
  };
  std::vector<Total> totals;
  Sums all;
  for (const auto& [number, row] : rows) {
    for (auto [at, end] = stated.equal_range(number); at != end; ++at)
      totals.push_back({number, static_cast<std::uint64_t>(at->second), all});
    const std::string_view reason = sheet.reading.reason(number);
    const auto one = row == nullptr || reason == "note" || reason == "merged" ? std::nullopt : addend(*row);
    if (!one) continue;
    const auto amount = static_cast<std::uint64_t>(one->amount);
    if (reason == "total") {
      totals.push_back({number, amount, all});
    } else if (reason.empty() || !is_total_row(sheet, *row)) {
      all[{reason, one->is_debit}] += amount;
      if (!totals.empty()) totals.back().below[{reason, one->is_debit}] += amount;
    }
  }
  std::set<std::size_t> wrong;
  const Sums* section = &all;  // the nearest rows above
  for (const Total& total : totals) {
    const auto agrees = [&](const Sums* sums) { return adds_up_to(*sums, total.amount); };
    if (std::ranges::none_of(std::initializer_list<const Sums*>{section, &total.above, &total.below, &all},
                             agrees))
      wrong.insert(total.row);
    if (!total.below.empty()) section = &total.below;
  }
  return wrong;
}

}  // namespace circula::cli::tables
