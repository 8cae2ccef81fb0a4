#include "readers/tables/unread_text.h"

#include <algorithm>

#include "readers/tables/cell_amount.h"
#include "readers/tables/unit.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {

void add_unread_text(std::vector<UnreadText>& texts, std::size_t row, const std::string& text) {
  std::string rest;
  for (const std::string& clause : all_matches("clause", normalized(text))) {
    if (!parse_unit(clause) && !matches("page_label", clause)) rest += clause + ";";
  }
  if (!rest.empty()) texts.push_back({row, text, std::move(rest)});
}

std::vector<UnreadText> unread_texts(const Sheet& sheet) {
  std::vector<UnreadText> texts;
  const auto add_row = [&](const Row& row) {
    std::string text;
    for (std::size_t at = 0; at < row.cells.size(); ++at) {
      if (!row.cells[at].text.empty() && !sheet.is_merged(row, at))
        text += (text.empty() ? "" : " ") + row.cells[at].text;
    }
    add_unread_text(texts, row.number, text);
  };
  // A footnote is more likely to matter than a title, and a long list is shortened.
  for (const Row& row : sheet.rows) {
    if (sheet.reading.reason(row.number) == "note") add_row(row);
  }
  for (const std::string& text : sheet.annotations) add_unread_text(texts, 0, text);
  for (const Row& row : sheet.titles) add_row(row);
  return texts;
}

void report_unread_texts(Sheet& sheet, const std::vector<UnreadText>& texts) {
  std::set<std::string_view> seen;
  std::vector<std::string> distinct;
  for (const UnreadText& one : texts) {
    if (seen.insert(one.text).second) distinct.push_back(one.text);
  }
  if (!distinct.empty()) sheet.reading.add({"unread", excerpts(distinct)});
}

std::optional<std::size_t> doubtful_column(const Sheet& sheet, const Layout& layout, const Row& row,
                                           std::string_view pattern, const Options& options) {
  for (std::size_t at = 0; at < row.cells.size(); ++at) {
    const std::string& text = row.cells[at].text;
    const auto repeats = [&](const auto& role) { return row.at(role.second.index).text == text; };
    if (text.empty() || std::ranges::any_of(layout.columns, repeats)) continue;
    const std::string heading = sheet.heading(at), pair = normalized(heading + ":" + text);
    if (!matches(pattern, pair) || matches("list_price", pair) || options.ignores(heading)) continue;
    if (comparable_text(text) != comparable_text(layout.cell(row, "price").text)) return at;
  }
  return std::nullopt;
}

}  // namespace circula::cli::tables
