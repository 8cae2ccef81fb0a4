#include "cli/reconcile/layout.h"

#include <algorithm>
#include <span>

#include "cli/tables/cell_date.h"
#include "cli/tables/vocabulary.h"
#include "crypto/encoding.h"

namespace circula::cli::bank {
namespace {

using Candidates = std::map<std::string, std::vector<Column>>;

bool is_money_role(std::string_view role) {
  return role == "amount" || role == "credit" || role == "debit" || role == "balance";
}

std::optional<std::size_t> numbered_column(const ReadOptions& options, const std::string& role) {
  const auto given = options.columns.find(role);
  if (given == options.columns.end() || !given->second.starts_with('#')) return std::nullopt;
  const auto number = crypto::u64_from_decimal(given->second.substr(1));
  return number && *number > 0 ? std::optional(*number - 1) : std::nullopt;
}

// The role that the vocabulary gives a heading. Also fills in the column's unit, sign and rank.
std::string recognize(Column& column, const std::string& currency) {
  tables::Word word = tables::find_word("headings", column.heading);
  const auto parts = tables::captures("qualified_heading", tables::normalized(column.heading));
  if (word.meaning.empty() && !parts.empty()) {
    word = tables::find_word("headings", parts[0]);
    column.is_negative = parts[1] == "-";
    column.unit = parts[2];
    const bool is_understood = column.unit.empty() || tables::denotes_currency(column.unit, currency) ||
                               !tables::currency_named(column.unit).empty() ||
                               tables::matches("scaled_unit", column.unit) ||
                               tables::find_word("headings", column.unit).meaning == word.meaning;
    if (is_money_role(word.meaning) && !is_understood) return {};
  }
  column.rank = word.rank;
  return word.meaning;
}

Candidates candidates_in(const Layout& layout, std::size_t width, const ReadOptions& options) {
  Candidates found;
  for (std::size_t index = 0; index < width; ++index) {
    Column column;
    column.index = index;
    column.heading = layout.heading(index);
    const std::string known = recognize(column, options.currency);
    bool is_chosen = false;
    for (const auto& [role, heading] : options.columns) {
      if (heading.empty() || (numbered_column(options, role) != index &&
                              tables::word_key(heading) != tables::word_key(column.heading)))
        continue;
      found[role].push_back(column);
      is_chosen = true;
    }
    if (!is_chosen && !known.empty() && !options.columns.contains(known)) found[known].push_back(column);
  }
  return found;
}

// Drops the roles that this kind of table does not use. Returns false if required ones are missing.
bool select_roles(Candidates& found, const ReadOptions& options) {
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

void assign_columns(Layout& layout, Candidates& found, std::span<const tables::Row> body) {
  for (auto& [role, columns] : found) {
    std::ranges::stable_sort(columns, {}, &Column::rank);
    if (role == "reference") {
      layout.references = columns;
      continue;
    }
    const auto is_empty = [body](const Column& column) {
      return std::ranges::all_of(body, [&](const tables::Row& row) {
        return tables::matches("placeholder", row.at(column.index).text);
      });
    };
    const Column preferred = columns.front();
    std::erase_if(columns, is_empty);
    if (columns.empty() && !is_money_role(role) && role != "date" && role != "member") continue;
    const Column& column = columns.empty() ? preferred : columns.front();
    const tables::Location where{layout.headings.number, column.heading, role};
    if (columns.size() > 1 && columns[1].rank == column.rank)
      throw tables::Refusal("duplicate_column", where);
    if (is_money_role(role) && tables::matches("scaled_unit", column.unit))
      throw tables::Refusal("unit", where, tables::excerpt(column.unit));
    layout.columns[role] = column;
  }
}

std::span<const tables::Row> top_rows(const tables::Table& table) {
  return std::span(table.rows).first(std::min(table.rows.size(), tables::limit("title_rows") + 1));
}

}  // namespace

bool has_digit(const tables::Cell& cell) {
  return tables::normalized(cell.text).find_first_of("0123456789") != std::string::npos;
}

const tables::Cell& Layout::cell(const tables::Row& row, std::string_view role) const {
  static const tables::Cell empty;
  const auto column = columns.find(role);
  if (column == columns.end()) return empty;
  const tables::Cell& found = row.at(column->second.index);
  // "-" can be a direction.
  return role != "direction" && tables::matches("placeholder", tables::normalized(found.text)) ? empty
                                                                                               : found;
}

tables::Location Layout::location(const tables::Row& row, std::string_view role) const {
  const auto column = columns.find(role);
  return {row.number, column == columns.end() ? std::string_view() : column->second.heading, role};
}

std::string Layout::heading(std::size_t index) const {
  return headings.at(index).text.empty() ? "#" + std::to_string(index + 1) : headings.at(index).text;
}

std::optional<Layout> find_layout(const tables::Table& table, const ReadOptions& options) {
  const auto date_column = numbered_column(options, "date");
  const auto top = top_rows(table);
  for (std::size_t at = 0; at < top.size(); ++at) {
    Layout layout;
    // Numbered columns fit any row, so the first date marks the start of the data.
    const bool is_data = date_column && (tables::looks_like_date(top[at].at(*date_column)) ||
                                         tables::matches("data_start", top[at].at(*date_column).text));
    if (date_column && !is_data && at + 1 < top.size() && !has_digit(top[at + 1].at(*date_column))) continue;
    if (!is_data) layout.headings = top[at];
    layout.first_row = is_data ? at : at + 1;
    const Candidates all = candidates_in(layout, top[at].cells.size(), options);
    Candidates used = all;
    if (!select_roles(used, options)) continue;
    for (const auto& [role, heading] : options.columns) {
      if (!heading.empty() && !all.contains(role))
        throw tables::Refusal("no_such_column", {top[at].number, {}, role}, tables::excerpt(heading));
    }
    assign_columns(layout, used, std::span(table.rows).subspan(layout.first_row));
    return layout;
  }
  return std::nullopt;
}

tables::Refusal missing_headings(const std::vector<tables::Table>& tables) {
  tables::Refusal refusal =
      tables.empty() ? tables::Refusal("empty") : tables.front().fault.value_or(tables::Refusal("empty"));
  std::pair<std::size_t, std::size_t> best;  // known headings, filled cells
  for (const tables::Table& table : tables) {
    for (const tables::Row& row : top_rows(table)) {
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
