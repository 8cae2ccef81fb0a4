#include "readers/imports/deposit_groups.h"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>

#include "ledger/values/currency.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::importing {
namespace {

// All dates, amounts and long numbers are one value, because only their presence can classify a row.
constexpr std::string_view kParticular = "#";

const BankLayout* closest_layout(const std::vector<BankLayout>& saved,
                                 const std::vector<std::string>& headings) {
  const auto is_present = [&](const std::string& one) { return std::ranges::count(headings, one) > 0; };
  const BankLayout* best = nullptr;
  for (const BankLayout& one : saved) {
    if (std::ranges::all_of(one.headings, is_present) &&
        (best == nullptr || one.headings.size() >= best->headings.size()))
      best = &one;
  }
  return best;
}

}  // namespace

struct DepositGroups::Group {
  std::string value, example;
  std::size_t rows = 0;
  std::map<std::string, std::int64_t> amounts = {};  // by currency
  bool has_valid_row = false;

  [[nodiscard]] std::string subtotal() const {
    std::vector<std::string> sums;
    for (const auto& [currency, minor] : amounts)
      sums.push_back(ledger::format_amount(minor, currency) + " " + currency);
    return fmt::format("{}{} ×{} = {}", tables::excerpt(example), value == example ? "" : "…", rows,
                       fmt::join(sums, " + "));
  }

  static std::string subtotals(const std::vector<Group>& all) {
    std::vector<std::string> texts;
    for (const Group& one : all)
      texts.push_back(texts.size() < tables::limit("groups") ? one.subtotal() : "…");
    texts.resize(std::min(texts.size(), tables::limit("groups") + 1));
    return fmt::to_string(fmt::join(texts, "; "));
  }
};

bool is_unknown_status(const std::string& text, const tables::Options& options) {
  return options.meaning("statuses", text).empty() &&
         !tables::matches("placeholder", tables::normalized(text));
}

std::string DepositGroups::value_in(const UnreadColumn& column, const tables::Row& row) const {
  const std::string& text = row.at(column.index).text;
  if (column.is_read) return is_unknown_status(text, options_) ? text : "";
  return !column.is_status && !column.is_type && tables::matches("particular", tables::normalized(text))
             ? std::string(kParticular)
             : text;
}

DepositGroups::DepositGroups(tables::Sheet& sheet, tables::Layout& layout, const tables::Options& options,
                             const std::vector<BankLayout>& saved)
    : sheet_(sheet), options_(options) {
  for (std::size_t at = 0; at < sheet.headings.cells.size(); ++at)
    layout_.headings.push_back(sheet.heading(at));
  if (const BankLayout* found = closest_layout(saved, layout_.headings)) layout_.answers = found->answers;
  const bool lacks_direction = !layout.has("direction") && !layout.has("debit");
  for (std::size_t at = 0; at < layout_.headings.size(); ++at) {
    const std::string &heading = layout_.headings[at], key = tables::word_key(heading),
                      role = tables::heading_role(heading);
    const bool is_read =
        std::ranges::any_of(layout.columns, [at](const auto& one) { return one.second.index == at; });
    // A second status column can contradict the first.
    const bool is_rival = role != "debit" && std::ranges::count(kBookingRoles, role) > 0 && layout.has(role);
    const auto answers = layout_.answers.find(heading);
    const bool is_answered = answers != layout_.answers.end();
    if (options.ignores(heading) || (is_answered && answers->second.empty())) continue;
    if (layout.has("status") && layout.columns.at("status").index == at)
      columns_.push_back({at, heading, true, false, true});
    if (is_read || (!role.empty() && !is_rival)) continue;
    columns_.push_back(
        {at, heading,
         role == "status" || (role.empty() && (tables::matches("status_heading", key) ||
                                               tables::matches("result_heading", key))),
         role.empty() ? lacks_direction && tables::matches("transfer_type_heading", key) : role != "status"});
    if (is_answered && !answers->second.contains(std::string(kParticular)))
      layout.columns[std::to_string(at)] = {at, heading};
  }
}

std::optional<bool> DepositGroups::answer(const UnreadColumn& column, const std::string& value) const {
  const auto answers = layout_.answers.find(column.heading);
  if (answers == layout_.answers.end() || !answers->second.contains(value)) return std::nullopt;
  return answers->second.at(value);
}

bool DepositGroups::excludes(const tables::Row& row) const {
  return std::ranges::any_of(columns_, [&](const UnreadColumn& column) {
    return !answer(column, value_in(column, row)).value_or(true);
  });
}

bool DepositGroups::confirms(const tables::Row& row) const {
  return std::ranges::all_of(columns_, [&](const UnreadColumn& column) {
    const std::string value = value_in(column, row), form = tables::normalized(value);
    return !column.is_status || answer(column, value)
                                    .value_or(tables::matches("placeholder", form) ||
                                              options_.meaning("statuses", value) == "booked" ||
                                              (!column.is_read && tables::matches("harmless_status", form)));
  });
}

// Of the rows that were skipped for this reason, in the order of their first rows.
std::vector<DepositGroups::Group> DepositGroups::groups(const UnreadColumn& column,
                                                        const std::vector<Transfer>& transfers,
                                                        const std::set<std::size_t>& faulty,
                                                        std::string_view reason) const {
  std::vector<Group> all;
  std::map<std::string, std::size_t> positions;
  for (const Transfer& one : transfers) {
    if (sheet_.reading.reason(one.row->number) != reason) continue;
    const auto [position, is_new] = positions.try_emplace(value_in(column, *one.row), all.size());
    if (is_new) all.push_back({position->first, one.row->at(column.index).text});
    Group& group = all[position->second];
    ++group.rows;
    group.has_valid_row = group.has_valid_row || !faulty.contains(one.row->number);
    tables::check_limit("amount_digits",
                        std::to_string(std::abs(group.amounts[one.currency] += one.amount)).size());
  }
  return all;
}

// A column that only divides the rows, such as the payer's bank, is harmless unless it has statuses or bare codes.
bool DepositGroups::may_be_status(const UnreadColumn& column, const std::vector<Group>& groups,
                                  bool divides) const {
  std::vector<std::string> values;
  for (const Group& one : groups) {
    if (one.has_valid_row && !tables::matches("placeholder", tables::normalized(one.value)))
      values.push_back(one.value);
  }
  const auto is = [](std::string_view pattern) {
    return
        [pattern](const std::string& value) { return tables::matches(pattern, tables::normalized(value)); };
  };
  const auto is_booked = [&](const std::string& value) {
    return options_.meaning("statuses", value) == "booked";
  };
  const auto is_success = [&](const std::string& value) {
    return is_booked(value) || is("harmless_status")(value);
  };
  if (column.is_read || values.empty()) return !values.empty();
  if (column.is_status) return !std::ranges::all_of(values, is_success);
  if (!divides) return false;
  if (column.is_type) return std::ranges::any_of(values, is("outgoing_type"));
  return std::ranges::any_of(values, is_booked) ||
         (std::ranges::all_of(values, is("short_code")) &&
          !tables::matches("harmless_heading", tables::word_key(column.heading)));
}

LayoutReview DepositGroups::review(const std::vector<Transfer>& transfers,
                                   const std::set<std::size_t>& faulty, bool can_ask) {
  constexpr std::size_t kFewRows = 3;  // in a longer file, a column whose values all differ has remarks
  LayoutReview review{layout_};
  for (const UnreadColumn& column : columns_) {
    auto excluded = groups(column, transfers, faulty, "excluded");
    std::erase_if(excluded, [&](const Group& one) { return answer(column, one.value).value_or(true); });
    if (!excluded.empty()) sheet_.reading.add({"excluded", Group::subtotals(excluded), column.heading});

    auto open = groups(column, transfers, faulty, "");
    const std::size_t rows = std::transform_reduce(open.begin(), open.end(), std::size_t{0}, std::plus(),
                                                   [](const Group& one) { return one.rows; });
    const bool divides =
        open.size() > 1 &&
        (column.is_status || column.is_type ||
         (open.size() <= tables::limit("groups") && (open.size() < rows || rows <= kFewRows)));
    const bool is_open = layout_.answers.contains(column.heading) || may_be_status(column, open, divides);
    std::erase_if(open, [&](const Group& one) {
      return answer(column, one.value).has_value() || (column.is_read && one.value.empty());
    });
    if (open.empty() || !(is_open || (divides && !column.is_read))) continue;
    if (is_open && !can_ask)
      throw tables::Refusal("new_value", {}, tables::excerpt(column.heading), Group::subtotals(open));
    sheet_.reading.add({"unknown_terms", Group::subtotals(open), column.heading});
    if (!is_open || review.question) continue;
    review.question = LayoutQuestion{column.heading, {}};
    for (const Group& one : open) review.question->groups.push_back({one.value, one.subtotal()});
  }
  return review;
}

}  // namespace circula::cli::importing
