#include "readers/tables/headings.h"

#include <algorithm>
#include <span>

#include "readers/tables/unit.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {
namespace {

// A merged heading is repeated in the lower row of a workbook, and leaves a gap there in CSV. A row of translations
// or units has neither.
bool continues_headings(const Row& upper, const Row& lower, const IsHeading& is_heading) {
  if (std::ranges::none_of(upper.cells, is_heading, &Cell::text)) return false;
  std::size_t above = 0, known_above = 0, covered = 0, below = 0, known_below = 0;
  bool is_repeated = false;
  for (std::size_t at = 0; at < std::max(upper.cells.size(), lower.cells.size()); ++at) {
    const std::string &top = upper.at(at).text, &text = lower.at(at).text;
    if (text != top && matches("figure_start", text)) return false;
    const bool is_known = !top.empty() && is_heading(top);
    above += top.empty() ? 0 : 1;
    known_above += is_known ? 1 : 0;
    is_repeated = is_repeated || (is_known && text == top);
    if (text.empty() || text == top) continue;
    ++below;
    covered += is_known ? 1 : 0;
    known_below += is_heading(text) || is_heading(top + text) || (is_known && parse_unit(text)) ? 1 : 0;
  }
  if (above < 2 || known_above == 0 || below == 0) return false;
  if (is_repeated || (covered == 0 && known_below > 0)) return true;
  return 2 * known_below > below && (covered < known_above || 2 * known_above > above);
}

void add_lower_row(Headings& headings, const Row& lower, const IsHeading& is_heading) {
  const Row upper = headings.row;
  const auto own = [&](std::size_t at) {
    return lower.at(at).text == upper.at(at).text ? "" : lower.at(at).text;
  };
  headings.row.cells.resize(std::max(upper.cells.size(), lower.cells.size()));
  headings.remarks.resize(headings.row.cells.size());
  std::string group;  // the upper text, which may span several columns
  for (std::size_t at = 0; at < headings.row.cells.size(); ++at) {
    const std::string text = own(at);
    if (text.empty() || !upper.at(at).text.empty()) group = text.empty() ? "" : upper.at(at).text;
    if (text.empty()) continue;
    const bool spans = upper.at(at).text.empty() || (upper.at(at + 1).text.empty() && !own(at + 1).empty());
    const bool keeps_upper = !group.empty() && is_heading(group) && !(spans && is_heading(text));
    const bool joins = !keeps_upper && !is_heading(text) && is_heading(group + text);
    headings.row.cells[at] = {keeps_upper ? group : (joins ? group + text : text)};
    if (!joins) headings.remarks[at].push_back(keeps_upper ? text : group);
  }
}

bool has_same_texts(const Row& one, const Row& other) {
  for (std::size_t at = 0; at < std::max(one.cells.size(), other.cells.size()); ++at) {
    if (one.at(at).text != other.at(at).text) return false;
  }
  return true;
}

}  // namespace

std::vector<Headings> heading_candidates(const Sheet& sheet, const IsHeading& is_heading) {
  constexpr std::size_t kHeadingRowsMax = 3;
  std::vector<Headings> candidates;
  for (std::size_t at = 0; at < std::min(sheet.rows.size(), limit("title_rows") + 1); ++at) {
    Headings& one = candidates.emplace_back(Headings{sheet.rows[at], {}, at, at + 1});
    while (one.end < std::min(sheet.rows.size(), at + kHeadingRowsMax) &&
           continues_headings(sheet.rows[one.end - 1], sheet.rows[one.end], is_heading))
      add_lower_row(one, sheet.rows[one.end++], is_heading);
  }
  return candidates;
}

void take_headings(Sheet& sheet, Headings headings) {
  if (sheet.fault) throw Refusal(*sheet.fault);
  std::vector<Row> all = std::exchange(sheet.rows, {});
  const auto written = std::span(all).subspan(headings.begin, headings.end - headings.begin);
  std::set<std::size_t> merged_rows;
  for (Row& row : std::span(all).subspan(headings.end)) {
    if (std::ranges::any_of(written, [&](const Row& one) { return has_same_texts(one, row); })) {
      sheet.reading.skipped["note"].insert(row.number);
      continue;
    }
    const auto merged = sheet.merged.lower_bound({row.number, 0});
    if (merged != sheet.merged.end() && merged->first == row.number) merged_rows.insert(row.number);
    sheet.rows.push_back(std::move(row));
  }
  if (written.size() > 1)
    sheet.reading.add(
        {"headings", std::to_string(written.front().number) + "-" + std::to_string(written.back().number)});
  if (!merged_rows.empty()) sheet.reading.add({"merged", row_list(merged_rows)});
  all.resize(headings.begin);
  sheet.titles = std::move(all);
  sheet.headings = std::move(headings.row);
  sheet.remarks = std::move(headings.remarks);
}

}  // namespace circula::cli::tables
