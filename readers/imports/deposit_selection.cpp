#include "readers/imports/deposit_selection.h"

#include <algorithm>

#include "readers/tables/cell_amount.h"
#include "readers/tables/cell_date.h"
#include "readers/tables/row_kind.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::importing {
namespace {

class DepositSelector {
 public:
  DepositSelector(tables::Sheet& sheet, const tables::Layout& layout, const tables::Options& options)
      : sheet_(sheet), layout_(layout), options_(options) {
    for (const auto& [role, column] : layout.columns) used_.insert(column.index);
  }

  std::map<std::size_t, tables::Refusal> select(const std::vector<Transfer>& transfers) {
    are_all_booked_ = accept_shared_term(transfers, "status", "statuses", "adverse_status");
    are_all_credits_ = accept_shared_term(transfers, "direction", "directions", "outgoing_type");
    std::vector<const Transfer*> deposits;
    for (const Transfer& one : transfers) {
      try {
        const std::string reason = reason_to_skip(one);
        if (reason.empty()) {
          check_other_cells(one);
          deposits.push_back(&one);
        } else {
          sheet_.reading.skipped[reason].insert(one.row->number);
        }
      } catch (const tables::Refusal& refusal) {
        doubts_.emplace(one.row->number, refusal);
      }
    }
    for (const Transfer* one : deposits) check_not_reversed(*one);
    return std::move(doubts_);
  }

 private:
  // An amount with a role and its cell, or with neither.
  using ReversalKey = std::tuple<std::int64_t, std::string_view, std::string>;

  [[nodiscard]] ReversalKey key(const Transfer& one, std::string_view role) const {
    return {std::abs(one.amount != 0 ? one.amount : one.debit), role,
            tables::word_key(layout_.cell(*one.row, role).text)};
  }

  // In a list of deposits, an unknown term that every row has is no evidence against any of them.
  bool accept_shared_term(const std::vector<Transfer>& transfers, std::string_view role,
                          std::string_view table, std::string_view adverse) {
    std::set<std::string> terms;
    for (const Transfer& one : transfers) terms.insert(layout_.cell(*one.row, role).text);
    if (terms.size() != 1) return false;
    const std::string& term = *terms.begin();
    if (tables::matches("placeholder", tables::normalized(term)) || !options_.meaning(table, term).empty() ||
        options_.ignores(term) || tables::matches(adverse, tables::normalized(term)))
      return false;
    sheet_.reading.add({"unknown_terms", tables::excerpt(term), layout_.columns.find(role)->second.heading});
    return true;
  }

  // A reversal leaves the original row looking like any other credit.
  void add_reversal(const Transfer& one, std::string_view role) {
    if (!layout_.cell(*one.row, role).text.empty() || role.empty())
      reversals_.emplace(key(one, role), one.row->number);
  }
  void add_evident_reversal(const Transfer& one) {
    add_reversal(one, layout_.cell(*one.row, "member").text.empty() ? "" : "member");
  }

  void check_not_reversed(const Transfer& one) {
    for (const std::string_view role : {"reference", "member", ""}) {
      if (const auto found = reversals_.find(key(one, role)); found != reversals_.end() && one.amount != 0)
        doubts_.emplace(one.row->number,
                        tables::Refusal("reversed", {one.row->number}, std::to_string(found->second)));
    }
  }

  [[nodiscard]] bool is_confirmed(const std::string& text) const {
    return std::ranges::any_of(options_.meanings, [&](const auto& one) {
      return one.second == "booked" && tables::normalized(one.first) == tables::normalized(text);
    });
  }

  [[nodiscard]] bool names_reversal(const tables::Cell& cell) const {
    const std::string form = tables::normalized(cell.text);
    return (tables::matches("reversal", form) || tables::matches("returned", form)) &&
           !is_confirmed(cell.text);
  }

  std::string reason_to_skip(const Transfer& one) {
    const tables::Row& row = *one.row;
    if (layout_.is_ignored(row, options_)) return "ignored";
    bool is_reversal = names_reversal(layout_.cell(row, "status")) || layout_.is_flagged_reversal(row);
    if (!is_reversal && !are_all_booked_ && !layout_.is_booked(row, options_)) return "unbooked";
    if (one.amount != 0 && one.debit != 0) throw tables::Refusal("both_sides", {row.number});
    const bool is_debit =
        !is_reversal && (one.debit != 0 || (!are_all_credits_ && layout_.is_debit(row, options_)));
    if (!is_reversal && !is_debit && one.amount >= 0) return {};
    // A negative credit is a reversal (红字冲正), unless signs are all that marks the debits.
    is_reversal = is_reversal || (!is_debit && (layout_.has("direction") || layout_.has("debit"))) ||
                  std::ranges::any_of(row.cells, [this](const auto& cell) { return names_reversal(cell); });
    add_reversal(one, "reference");
    if (!is_debit) add_reversal(one, "member");
    if (is_reversal) add_evident_reversal(one);
    return is_reversal ? "reversed" : "debit";
  }

  // A status, direction or currency may be under a heading that the vocabulary lacks.
  void check_other_cells(const Transfer& one) {
    const auto lacks = [this](const std::string& role) {
      return !layout_.has(role) && !options_.columns.contains(role);
    };
    const bool ignores_status = !layout_.has("status") && options_.columns.contains("status");
    for (std::size_t at = 0; at < one.row->cells.size(); ++at) {
      const tables::Cell& cell = one.row->cells[at];
      if (used_.contains(at) || cell.text.empty() || is_confirmed(cell.text)) continue;
      const bool is_reversal = names_reversal(cell);
      const bool is_foreign = tables::matches("currency_mention", tables::normalized(cell.text)) &&
                              !tables::currency_named(cell.text).empty() &&
                              tables::currency_named(cell.text) != one.currency;
      const bool is_unbooked = options_.meaning("statuses", cell.text) == "unbooked" ||
                               tables::matches("failure", tables::normalized(cell.text));
      if (is_reversal) add_evident_reversal(one);
      if (is_reversal || (!ignores_status && is_unbooked) ||
          (lacks("direction") && lacks("debit") && options_.meaning("directions", cell.text) == "debit") ||
          (lacks("currency") && is_foreign))
        throw tables::Refusal("not_credit", {one.row->number}, tables::excerpt(cell.text), one.currency);
      check_not_net_amount(*one.row, at);
    }
  }

  // A fee may have been deducted from the transfer.
  void check_not_net_amount(const tables::Row& row, std::size_t column) const {
    const std::string& heading = sheet_.headings.at(column).text;
    const std::string& text = row.cells[column].text;
    if (tables::matches("net_amount_heading", tables::normalized(heading)) && !options_.ignores(heading) &&
        tables::comparable_text(text) != tables::comparable_text(layout_.cell(row, "amount").text))
      throw tables::Refusal("net_amount", {row.number}, tables::excerpt(heading), tables::excerpt(text));
  }

  tables::Sheet& sheet_;
  const tables::Layout& layout_;
  const tables::Options& options_;
  std::set<std::size_t> used_;
  bool are_all_booked_ = false, are_all_credits_ = false;
  std::map<ReversalKey, std::size_t> reversals_;  // their row numbers
  std::map<std::size_t, tables::Refusal> doubts_;
};

}  // namespace

void skip_non_transfers(tables::Sheet& sheet, const tables::Layout& layout) {
  for (const tables::Row& row : sheet.rows) {
    const std::string reference = tables::normalized(layout.cell(row, "reference").text);
    if (!sheet.reading.reason(row.number).empty() || tables::matches("bare_reference", reference) ||
        tables::looks_like_date(layout.cell(row, "value_date")))
      continue;
    const bool has_amount = tables::has_digit(layout.cell(row, "amount"));
    const bool has_member = !layout.cell(row, "member").text.empty();
    if (tables::mentions_total(row) && (has_amount || !has_member)) {
      sheet.reading.skipped["total"].insert(row.number);
    } else if (layout.has("reference") && sheet.own_texts(row).size() == 1 && !has_member) {
      sheet.reading.skipped[has_amount ? "total" : "note"].insert(row.number);
    }
  }
}

std::map<std::size_t, tables::Refusal> select_deposits(tables::Sheet& sheet, const tables::Layout& layout,
                                                       const std::vector<Transfer>& transfers,
                                                       const tables::Options& options) {
  return DepositSelector(sheet, layout, options).select(transfers);
}

}  // namespace circula::cli::importing
