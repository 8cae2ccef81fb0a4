#include "readers/tables/layout.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "readers/tables/unit.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::tables {
namespace {

bool is_amount_role(std::string_view role) { return role == "amount" || role == "credit" || role == "debit"; }
bool is_money_role(std::string_view role) { return is_amount_role(role) || role == "balance"; }

// "Amount (fees)" is not the amount.
Word heading_word(const std::string& heading) {
  if (Word word = find_word("headings", heading); !word.meaning.empty()) return word;
  const HeadingParts parts = split_heading(heading);
  Word word = find_word("headings", parts.name);
  if (!is_money_role(word.meaning) || hints_at_unit(parts.note)) return word;
  const auto is_understood = [&](const std::string& clause) {
    return parse_unit(clause) || find_word("headings", clause).meaning == word.meaning;
  };
  return std::ranges::all_of(all_matches("clause", parts.note), is_understood) ? word : Word{};
}

bool is_empty_column(const Sheet& sheet, std::size_t column) {
  return std::ranges::all_of(
      sheet.rows, [column](const Row& row) { return matches("placeholder", row.at(column).text); });
}

// "入账" for both 入账金额 and 入账货币.
std::optional<std::string> heading_stem(const Sheet& sheet, std::size_t column, std::string_view pattern) {
  const auto parts = captures(pattern, word_key(split_heading(sheet.headings.at(column).text).name));
  if (parts.empty()) return std::nullopt;
  return matches("booked_stem", parts[0]) ? "BOOKED" : parts[0];
}

}  // namespace

bool has_digit(const Cell& cell) {
  return normalized(cell.text).find_first_of("0123456789") != std::string::npos;
}

std::string heading_role(const std::string& heading) { return heading_word(heading).meaning; }

std::optional<std::size_t> numbered_column(const Options& options, const std::string& role) {
  const auto given = options.columns.find(role);
  if (given == options.columns.end() || !given->second.starts_with('#')) return std::nullopt;
  const auto number = crypto::u64_from_decimal(given->second.substr(1));
  return number && *number > 0 ? std::optional(*number - 1) : std::nullopt;
}

Candidates role_candidates(const Row& headings, const Options& options) {
  Candidates found;
  for (std::size_t index = 0; index < headings.cells.size(); ++index) {
    const std::string& text = headings.at(index).text;
    const Word word = heading_word(text);
    const Column column{index, text.empty() ? "#" + std::to_string(index + 1) : text,
                        split_heading(text).is_negative, word.rank};
    bool is_chosen = false;
    for (const auto& [role, heading] : options.columns) {
      if (heading.empty() ||
          (numbered_column(options, role) != index && word_key(heading) != word_key(column.heading)))
        continue;
      found[role].push_back(column);
      is_chosen = true;
    }
    if (!is_chosen && !word.meaning.empty() && !options.columns.contains(word.meaning))
      found[word.meaning].push_back(column);
  }
  for (auto& [role, columns] : found) std::ranges::stable_sort(columns, {}, &Column::rank);
  return found;
}

void check_chosen_columns(const Sheet& sheet, const Candidates& candidates, const Options& options) {
  for (const auto& [role, heading] : options.columns) {
    if (!heading.empty() && !candidates.contains(role))
      throw Refusal("no_such_column", {sheet.headings.number, {}, role}, excerpt(heading));
  }
}

void check_visible(Sheet& sheet, std::size_t column, std::string_view role, bool is_amount, bool is_chosen) {
  if (is_chosen || !sheet.hidden_columns.contains(column)) return;
  const std::string heading = sheet.heading(column);
  if (is_amount) throw Refusal("hidden_column", {0, heading, role}, std::to_string(column + 1));
  sheet.reading.add({"hidden_column", {}, heading});
}

void Layout::assign(Sheet& sheet, const Candidates& candidates, const Options& options) {
  for (const auto& [role, all] : candidates) {
    std::vector<Column> usable = all;
    std::erase_if(usable, [&](const Column& column) { return is_empty_column(sheet, column.index); });
    const auto is_hidden = [&](const Column& column) { return sheet.hidden_columns.contains(column.index); };
    if (!std::ranges::all_of(usable, is_hidden)) std::erase_if(usable, is_hidden);
    if (usable.empty() && !is_money_role(role) && role != "date" && role != "member") continue;
    const Column& column = usable.empty() ? all.front() : usable.front();
    if (usable.size() > 1 && usable[1].rank == column.rank)
      throw Refusal("duplicate_column", {sheet.headings.number, column.heading, role});
    check_visible(sheet, column.index, role, is_amount_role(role), options.columns.contains(role));
    columns[role] = column;
  }
}

void Layout::pair_currency(const Sheet& sheet, std::size_t amounts, const std::string& currency,
                           const Options& options) {
  if (options.columns.contains("currency")) return;
  const std::string stem = heading_stem(sheet, amounts, "amount_heading").value_or("");
  const auto belongs = [&](std::size_t column) {
    return heading_stem(sheet, column, "currency_heading") == stem;
  };
  if (has("currency") && belongs(columns.at("currency").index)) return;
  for (std::size_t at = 0; at < sheet.headings.cells.size(); ++at) {
    if (!belongs(at) || is_empty_column(sheet, at)) continue;
    columns["currency"] = {at, sheet.heading(at)};
    return;
  }
  if (!has("currency")) return;
  // The column may describe other amounts, which matters only where those differ.
  const auto other_stem = heading_stem(sheet, columns.at("currency").index, "currency_heading");
  for (std::size_t at = 0; at < sheet.headings.cells.size(); ++at) {
    const auto rival = heading_stem(sheet, at, "amount_heading");
    if (!rival || rival == stem || (rival != other_stem && heading_role(sheet.heading(at)) != "amount"))
      continue;
    for (const Row& row : sheet.rows) {
      const std::string& text = cell(row, "currency").text;
      if (!text.empty() && has_digit(row.at(amounts)) && row.at(at).text != row.at(amounts).text &&
          (stem != "BOOKED" || options.meaning("currencies", text) != currency))
        throw Refusal("unpaired_currency", location(row, "currency"), excerpt(sheet.heading(at)),
                      excerpt(sheet.heading(amounts)));
    }
  }
}

const Cell& Layout::cell(const Row& row, std::string_view role) const {
  static const Cell empty;
  const auto column = columns.find(role);
  if (column == columns.end()) return empty;
  const Cell& found = row.at(column->second.index);
  // "-" can be a direction or a status.
  return role != "direction" && role != "status" && matches("placeholder", normalized(found.text)) ? empty
                                                                                                   : found;
}

Location Layout::location(const Row& row, std::string_view role) const {
  const auto column = columns.find(role);
  return {row.number, column == columns.end() ? std::string_view() : column->second.heading, role};
}

Refusal Layout::refusal(std::string_view problem, const Row& row, std::string_view role) const {
  return Refusal(problem, location(row, role), excerpt(cell(row, role).text));
}

bool Layout::is_ignored(const Row& row, const Options& options) const {
  const auto ignores = [&](std::string_view role) {
    return has(role) && options.ignores(cell(row, role).text);
  };
  return ignores("direction") || ignores("status");
}

bool Layout::is_booked(const Row& row, const Options& options) const {
  if (!has("status")) return true;
  const std::string& text = cell(row, "status").text;
  std::string status = options.meaning("statuses", text);
  if (status.empty() && matches("placeholder", normalized(text))) status = options.meaning("statuses", "");
  if (status.empty()) throw refusal("status", row, "status");
  return status == "booked";
}

std::string Layout::direction(const Row& row, const Options& options) const {
  const std::string& text = cell(row, "direction").text;
  const std::string form = normalized(text);
  const auto is_defined = [&](const auto& one) { return normalized(one.first) == form; };
  if (has("direction") && std::ranges::none_of(options.meanings, is_defined)) {
    for (const std::string& entry :
         all_matches("direction_legend", split_heading(columns.at("direction").heading).note)) {
      if (const auto parts = captures("direction_legend", entry); parts[1] == form)
        return find_word("directions", parts[2]).meaning;
    }
  }
  return options.meaning("directions", text);
}

bool Layout::is_debit(const Row& row, const Options& options) const {
  if (!has("direction")) return false;
  const std::string meaning = direction(row, options);
  if (meaning.empty()) throw refusal("direction", row, "direction");
  return meaning == "debit";
}

bool Layout::is_flagged_reversal(const Row& row) const {
  const std::string flag = normalized(cell(row, "reversal").text);
  return !flag.empty() && !matches("not_reversed", flag);
}

}  // namespace circula::cli::tables
