#include "readers/imports/deposit_selection.h"

#include <algorithm>

#include "readers/imports/deposit_groups.h"
#include "readers/tables/bank_rows.h"
#include "readers/tables/cell_amount.h"
#include "readers/tables/cell_date.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::importing {
namespace {

class DepositSelector {
 public:
  DepositSelector(tables::Sheet& sheet, const tables::Layout& layout, const tables::Options& options,
                  const DepositGroups& groups)
      : sheet_(sheet), layout_(layout), options_(options), groups_(groups) {
    for (const auto& [role, column] : layout.columns) used_.insert(column.index);
  }

  std::map<std::size_t, tables::Refusal> select(std::vector<Transfer>& transfers) {
    are_all_credits_ = accept_shared_direction(transfers);
    has_positive_debits_ = std::ranges::any_of(transfers, [this](const Transfer& one) {
      return one.debit > 0 || (one.amount > 0 && layout_.direction(*one.row, options_) == "debit");
    });
    std::vector<const Transfer*> deposits;
    for (Transfer& one : transfers) {
      try {
        for (const tables::Cell& cell : one.row->cells) {
          if (tables::matches("payout_mention", tables::normalized(cell.text))) one.payout += cell.text + ";";
        }
        if (!one.payout.empty()) one.flow = payout_flow(one);
        const std::string reason = one.flow.empty() ? reason_to_skip(one) : "payout";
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
    return {std::abs(one.amount != 0 ? one.amount : one.debit), role, tables::word_key(text(one, role))};
  }

  // The payer's name stands in for a missing code.
  [[nodiscard]] const std::string& text(const Transfer& one, std::string_view role) const {
    const std::string& own = layout_.cell(*one.row, role).text;
    return own.empty() && role == "member" ? layout_.cell(*one.row, "member_name").text : own;
  }

  // In a list of deposits, an unknown direction that every row has is no evidence against any of them.
  bool accept_shared_direction(const std::vector<Transfer>& transfers) {
    std::set<std::string> terms;
    for (const Transfer& one : transfers) terms.insert(layout_.cell(*one.row, "direction").text);
    if (terms.size() != 1) return false;
    const std::string& term = *terms.begin();
    if (tables::matches("placeholder", tables::normalized(term)) ||
        !layout_.direction(*transfers.front().row, options_).empty() || options_.ignores(term) ||
        tables::matches("outgoing_type", tables::normalized(term)))
      return false;
    sheet_.reading.add({"unknown_terms", tables::excerpt(term), layout_.columns.at("direction").heading});
    return true;
  }

  // A reversal leaves the original row looking like any other credit.
  void add_reversal(const Transfer& one, std::string_view role) {
    if (!text(one, role).empty() || role.empty()) reversals_.emplace(key(one, role), one.row->number);
  }
  void add_evident_reversal(const Transfer& one) {
    add_reversal(one, text(one, "member").empty() ? "" : "member");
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

  // Of a row that may quote a payout. Empty for an ordinary credit, and for a row that is left out in any case.
  [[nodiscard]] std::string payout_flow(const Transfer& one) const {
    const tables::Row& row = *one.row;
    if (layout_.is_ignored(row, options_) || (one.amount == 0) == (one.debit == 0)) return {};
    const std::string& status = layout_.cell(row, "status").text;
    if (names_reversal({status}) || layout_.is_flagged_reversal(row)) return "unclear";
    if (!is_unknown_status(status, options_) && !layout_.is_booked(row, options_)) return {};
    const bool is_debit = one.debit != 0 || (!are_all_credits_ && layout_.is_debit(row, options_)) ||
                          (one.amount < 0 && !layout_.has("direction") && !layout_.has("debit"));
    const bool is_return =
        std::ranges::any_of(row.cells, [this](const auto& cell) { return names_reversal(cell); });
    if (!is_debit && !is_return && one.amount > 0) return {};
    // A return's remark often explains why the payment failed.
    const auto has_failed = [&](const tables::Cell& cell) {
      return options_.meaning("statuses", cell.text) == "unbooked" ||
             (is_debit && tables::matches("failure", tables::normalized(cell.text)) &&
              !is_confirmed(cell.text));
    };
    const bool is_negated = one.amount + one.debit < 0 && (!is_debit || has_positive_debits_);
    if (is_negated || (is_debit && is_return) || std::ranges::any_of(row.cells, has_failed) ||
        !groups_.confirms(row))
      return "unclear";
    return is_debit ? "debit" : "return";
  }

  std::string reason_to_skip(const Transfer& one) {
    const tables::Row& row = *one.row;
    if (layout_.is_ignored(row, options_)) return "ignored";
    bool is_reversal = names_reversal(layout_.cell(row, "status")) || layout_.is_flagged_reversal(row);
    // The layout decides on an unknown status.
    if (!is_reversal && !is_unknown_status(layout_.cell(row, "status").text, options_) &&
        !layout_.is_booked(row, options_))
      return "unbooked";
    if (one.amount != 0 && one.debit != 0) throw tables::Refusal("both_sides", {row.number});
    const bool is_debit =
        !is_reversal && (one.debit != 0 || (!are_all_credits_ && layout_.is_debit(row, options_)));
    const bool is_credit = !is_reversal && !is_debit && one.amount >= 0;
    if (is_credit && !groups_.excludes(row)) return {};
    // A negative credit is a reversal (红字冲正), unless signs are all that marks the debits.
    is_reversal = is_reversal ||
                  (!is_credit && !is_debit && (layout_.has("direction") || layout_.has("debit"))) ||
                  std::ranges::any_of(row.cells, [this](const auto& cell) { return names_reversal(cell); });
    add_reversal(one, "reference");
    if (!is_credit && !is_debit) add_reversal(one, "member");
    if (is_reversal) add_evident_reversal(one);
    return is_credit ? "excluded" : (is_reversal ? "reversed" : "debit");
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
  const DepositGroups& groups_;
  std::set<std::size_t> used_;
  bool are_all_credits_ = false, has_positive_debits_ = false;
  std::map<ReversalKey, std::size_t> reversals_;  // their row numbers
  std::map<std::size_t, tables::Refusal> doubts_;
};

// An incomplete deposit must be reported, whatever its remarks say.
bool may_be_deposit(const tables::Row& row, const tables::Layout& bank, const tables::BankRow& kind) {
  const bool is_undated_total = kind.reason == "total" && !kind.is_summary &&
                                tables::has_digit(bank.cell(row, "amount")) &&
                                !tables::looks_like_date(bank.cell(row, "date"));
  return tables::matches("bare_reference", tables::normalized(bank.cell(row, "reference").text)) ||
         (!bank.cell(row, "member").text.empty() && !is_undated_total);
}

}  // namespace

void skip_non_transfers(tables::Sheet& sheet, const tables::Layout& layout) {
  tables::Layout bank = layout;
  if (layout.has("value_date")) bank.columns["date"] = layout.columns.at("value_date");
  if (const auto found = tables::role_candidates(sheet.headings, {}); found.contains("balance"))
    bank.columns["balance"] = found.at("balance").front();
  std::vector<tables::Column> references;
  if (layout.has("reference")) references.push_back(layout.columns.at("reference"));
  tables::BankRows rows(sheet, bank, std::move(references), {.refuses_wrong_totals = true});
  for (const tables::Row& row : sheet.rows) {
    const tables::BankRow kind = rows.classify(row);
    if (!sheet.reading.reason(row.number).empty() || (kind.reason.empty() && kind.balance == nullptr))
      continue;
    const auto is_figure = [](const std::string& text) { return tables::matches("figure", text); };
    // A summary's figures are not under their headings, so they cannot be checked as totals.
    if (kind.is_summary && (std::ranges::none_of(row.cells, tables::has_digit) ||
                            std::ranges::all_of(sheet.own_texts(row), is_figure))) {
      sheet.reading.skipped["note"].insert(row.number);
    } else if (!may_be_deposit(row, bank, kind)) {
      sheet.reading.skipped[kind.reason.empty() ? "note" : kind.reason].insert(row.number);
    }
  }
}

std::map<std::size_t, tables::Refusal> select_deposits(tables::Sheet& sheet, const tables::Layout& layout,
                                                       std::vector<Transfer>& transfers,
                                                       const tables::Options& options,
                                                       const DepositGroups& groups) {
  return DepositSelector(sheet, layout, options, groups).select(transfers);
}

}  // namespace circula::cli::importing
