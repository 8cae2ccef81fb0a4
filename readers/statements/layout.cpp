#include "readers/statements/layout.h"

#include <algorithm>
#include <span>

#include "node/imports/cell_value.h"
#include "readers/tables/cell_date.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::bank {
namespace {

// Drops the roles that this kind of table does not use. Returns false if required ones are missing.
bool select_roles(tables::Candidates& found, const ReadOptions& options) {
  const bool prefers_amount = options.columns.contains("amount") && found.contains("amount");
  const bool has_sides = found.contains("credit") && found.contains("debit") && !prefers_amount;
  if (found.contains("date") && (has_sides || found.contains("amount"))) {
    found.erase(has_sides ? "amount" : "credit");
    found.erase(has_sides ? "direction" : "debit");
    found.erase("member");
    return true;
  }
  // The month-end page exports members' balances under the heading "Amount".
  if (found.size() == 2 && found.contains("amount") && found.contains("member"))
    found["balance"] = found["amount"];
  std::erase_if(found, [](const auto& role) {
    return role.first != "member" && role.first != "balance" && role.first != "currency";
  });
  return found.contains("member") && found.contains("balance");
}

}  // namespace

const std::string& Layout::member(const tables::Row& row) const {
  const auto is_code = [](const std::string& text) {
    return text.starts_with('@') || !node::imports::organisation_in(text).empty();
  };
  const std::string& preferred = cell(row, "member").text;
  const auto coded = std::ranges::find_if(
      members, [&](const tables::Column& one) { return is_code(row.at(one.index).text); });
  return is_code(preferred) || coded == members.end() ? preferred : row.at(coded->index).text;
}

std::optional<tables::Headings> find_headings(const tables::Sheet& sheet, const ReadOptions& options) {
  const auto date_column = tables::numbered_column(options, "date");
  const auto is_heading = [&](const std::string& text) {
    return !tables::heading_role(text).empty() ||
           std::ranges::any_of(options.columns, [&](const auto& chosen) {
             return tables::word_key(chosen.second) == tables::word_key(text);
           });
  };
  for (tables::Headings& headings : tables::heading_candidates(sheet, is_heading)) {
    const std::size_t width = headings.row.cells.size();
    if (date_column) {
      // Numbered columns fit any row, so the first date marks the start of the data.
      const tables::Cell& date = headings.row.at(*date_column);
      if (tables::looks_like_date(date) || tables::matches("data_start", date.text)) {
        headings = {{0, std::vector<tables::Cell>(width)}, {}, headings.begin, headings.begin};
      } else if (headings.end < sheet.rows.size() &&
                 !tables::has_digit(sheet.rows[headings.end].at(*date_column))) {
        continue;
      }
    }
    tables::Candidates found = tables::role_candidates(headings.row, options);
    if (select_roles(found, options)) return std::move(headings);
  }
  return std::nullopt;
}

Layout statement_layout(tables::Sheet& sheet, const ReadOptions& options) {
  tables::Candidates found = tables::role_candidates(sheet.headings, options);
  tables::check_chosen_columns(sheet, found, options);
  select_roles(found, options);
  Layout layout;
  if (auto references = found.extract("reference")) layout.references = std::move(references.mapped());
  layout.assign(sheet, found, options);
  if (layout.has("member")) layout.members = found.at("member");
  if (layout.has("date"))
    layout.pair_currency(sheet, layout.columns.at(layout.has("amount") ? "amount" : "credit").index,
                         options.currency, options);
  return layout;
}

tables::Refusal missing_headings(const std::vector<tables::Sheet>& sheets) {
  tables::Refusal refusal = sheets.front().fault.value_or(tables::Refusal("empty"));
  std::pair<std::size_t, std::size_t> best;  // known headings, filled cells
  for (const tables::Sheet& sheet : sheets) {
    for (const tables::Row& row :
         std::span(sheet.rows).first(std::min(sheet.rows.size(), tables::limit("title_rows") + 1))) {
      std::vector<std::string> texts;
      std::size_t known = 0;
      for (const tables::Cell& cell : row.cells) {
        if (!cell.text.empty()) texts.push_back(cell.text);
        if (!tables::find_word("headings", cell.text).meaning.empty()) ++known;
      }
      if (std::pair(known, texts.size()) <= best) continue;
      best = {known, texts.size()};
      refusal = tables::Refusal("headings", {row.number}, tables::excerpts(texts));
    }
  }
  return refusal;
}

}  // namespace circula::cli::bank
