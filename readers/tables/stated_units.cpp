#include "readers/tables/stated_units.h"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>

#include "readers/tables/row_kind.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {
namespace {

// Where a unit counts without a label such as "Unit:". "Capital (万元)" beside a figure describes only that figure.
enum class Unlabelled : std::uint8_t { kNowhere, kAlone, kAtTheEnd };

// Ends with an entry without a unit if the remaining text hints at one.
std::vector<StatedUnit> units_in_text(const std::string& text, Unlabelled unlabelled) {
  const std::string form = normalized(text);
  const auto clauses = all_matches("clause", form);
  std::vector<StatedUnit> found;
  std::string rest = form;
  bool has_label = false;
  const auto take = [&](const std::string& phrase, bool counts) {
    const auto unit = parse_unit(phrase);
    const bool is_labelled = unit && matches("unit_label", phrase);
    if (!unit || !(counts || has_label || is_labelled)) return false;
    has_label = has_label || is_labelled;
    // "(K)" is more likely to name a branch.
    if (*unit == Unit{{}, unit->exponent} && !hints_at_unit(form)) return false;
    if (*unit != Unit{}) found.push_back({phrase, unit});
    boost::replace_first(rest, phrase, "|");
    return true;
  };
  for (const std::string& clause : clauses) {
    const bool is_last = unlabelled == Unlabelled::kAtTheEnd && &clause == &clauses.back();
    if (take(clause, is_last || (unlabelled != Unlabelled::kNowhere && clauses.size() == 1))) continue;
    for (const std::string& pair : all_matches("label_pair", clause)) {
      has_label = false;
      take(pair, false);
    }
  }
  for (const char* pattern : {"currency_mention", "currency_label"}) {
    for (const std::string& name : all_matches(pattern, rest)) found.push_back({name, Unit{name}, true});
  }
  if (hints_at_unit(rest)) found.push_back({text, std::nullopt});
  return found;
}

class SheetScan {
 public:
  SheetScan(const Sheet& sheet, const Options& options) : sheet_(sheet), options_(options) {}

  std::vector<StatedUnit> run() {
    add(units_in_text(sheet_.sheet, Unlabelled::kAtTheEnd), 0, true);
    for (const Row& row : sheet_.titles) scan(row, true);
    for (const Cell& cell : sheet_.headings.cells) {
      if (matches("unit_label_start", normalized(cell.text)))
        add(units_in_text(cell.text, Unlabelled::kNowhere), 0, true);
    }
    // A filter also hides the footnotes.
    for (const Row& row : sheet_.omitted) {
      if (sheet_.reading.reason(row.number) == "hidden" && is_note_row(sheet_, row)) scan(row, true);
    }
    const auto is_data = [this](const Row& row) {
      const std::string_view reason = sheet_.reading.reason(row.number);
      return reason != "note" && reason != "total";
    };
    const auto first = std::ranges::find_if(sheet_.rows, is_data);
    const auto end = std::find_if(sheet_.rows.rbegin(), sheet_.rows.rend(), is_data).base();
    for (auto row = sheet_.rows.begin(); row != sheet_.rows.end(); ++row) {
      if (!is_data(*row))
        scan(*row, (row < first || row >= end) && sheet_.reading.reason(row->number) == "note");
    }
    for (const std::string& text : sheet_.annotations) check_annotation(text);
    return std::move(units_);
  }

 private:
  void scan(const Row& row, bool covers_sheet) {
    const auto is_figure = [](const Cell& cell) { return matches("figure", normalized(cell.text)); };
    const bool has_figure = std::ranges::any_of(row.cells, is_figure);
    // Titles start in the table's first column, or further left.
    bool is_leftmost = sheet_.headings.number != 0;
    for (std::size_t at = 0; at < row.cells.size(); ++at) {
      Unlabelled unlabelled = is_leftmost && !has_figure ? Unlabelled::kAtTheEnd : Unlabelled::kAlone;
      if (at > 0 && is_figure(row.cells[at - 1])) unlabelled = Unlabelled::kNowhere;
      add(units_in_text(row.cells[at].text, unlabelled), row.number, covers_sheet);
      is_leftmost = is_leftmost && sheet_.headings.at(at).text.empty();
    }
  }

  // A comment may describe a single cell.
  void check_annotation(const std::string& text) const {
    for (const StatedUnit& one : units_in_text(text, Unlabelled::kAtTheEnd)) {
      if (is_news(one) && changes_figures(one)) throw Refusal("unit_annotation", {}, excerpt(one.text));
    }
  }

  static bool changes_figures(const StatedUnit& one) {
    return !one.unit || one.unit->exponent.value_or(0) != 0 || !one.unit->per.empty();
  }

  [[nodiscard]] bool is_news(const StatedUnit& one) const {
    return !options_.ignores(one.text) && std::ranges::none_of(units_, [&](const StatedUnit& known) {
      return known.unit == one.unit && (one.is_mention || !known.is_mention);
    });
  }

  // A total, or a note between data rows, may describe only a part of the sheet. It cannot introduce a scale.
  void add(std::vector<StatedUnit> found, std::size_t row, bool covers_sheet) {
    for (StatedUnit& one : found) {
      if (!is_news(one)) continue;
      if (!one.unit || (!covers_sheet && changes_figures(one)))
        throw Refusal(row == 0 ? "unit_unknown" : "unit", {row}, excerpt(one.text));
      one.is_mention = one.is_mention || !covers_sheet;
      units_.push_back(std::move(one));
    }
  }

  const Sheet& sheet_;
  const Options& options_;
  std::vector<StatedUnit> units_;
};

}  // namespace

std::vector<StatedUnit> sheet_units(const Sheet& sheet, const Options& options) {
  return SheetScan(sheet, options).run();
}

std::vector<StatedUnit> heading_units(const Sheet& sheet, std::size_t column, bool is_strict) {
  const HeadingParts parts = split_heading(sheet.headings.at(column).text);
  std::vector<StatedUnit> found = units_in_text(parts.name, Unlabelled::kNowhere);
  for (const std::string& clause : all_matches("clause", parts.note)) {
    const auto unit = parse_unit(clause);
    if (unit || (is_strict && find_word("headings", clause).meaning.empty())) {
      found.push_back({clause, unit});
    } else {
      for (StatedUnit& one : units_in_text(clause, Unlabelled::kNowhere)) found.push_back(std::move(one));
    }
  }
  if (column < sheet.remarks.size()) {
    for (const std::string& remark : sheet.remarks[column]) {
      for (StatedUnit& one : units_in_text(remark, Unlabelled::kAtTheEnd)) found.push_back(std::move(one));
    }
  }
  return found;
}

}  // namespace circula::cli::tables
