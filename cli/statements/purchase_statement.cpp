#include "cli/statements/purchase_statement.h"

#include <boost/json.hpp>
#include <ranges>

#include "cli/display/sheet_text.h"
#include "cli/statements/statement_csv.h"
#include "client/nodes/names.h"
#include "client/nodes/responses.h"
#include "client/nodes/subject_path.h"
#include "client/text/columns.h"
#include "client/text/document_text.h"
#include "client/text/quoted_text.h"
#include "crypto/try.h"
#include "ledger/proof/statement.h"
#include "ledger/values/currency.h"

namespace circula::cli {
namespace {

using PurchaseRows = std::vector<std::vector<std::string>>;
using PurchaseFigures = std::vector<std::pair<std::string_view, std::int64_t>>;

// A node can send any amounts, so a sum must not overflow.
std::int64_t wrapping_sum(std::int64_t left, std::int64_t right) {
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(left) + static_cast<std::uint64_t>(right));
}

std::string purchase_word(std::string_view name) { return word(output_language(), "purchase_report", name); }

// The opening funds, the 6 totals, the 2 parts of the closing funds, and the other closing balances.
Result<PurchaseFigures> purchase_figures(api::PurchaseReport report) {
  const auto totals = report.totals();
  const auto closing = report.closing();
  CIRCULA_TRY(const auto available_minor, report.opening().available_minor());
  CIRCULA_TRY(const auto reserved_minor, report.opening().reserved_minor());
  PurchaseFigures figures{{"opening", wrapping_sum(available_minor, reserved_minor)}};
  for (const auto& [name, minor] : {std::pair("deposits", totals.deposits_minor()),
                                    {"total_income", totals.income_minor()},
                                    {"spending", totals.spending_minor()},
                                    {"refunds", totals.refunds_minor()},
                                    {"payouts", totals.payouts_minor()},
                                    {"total_other", totals.other_minor()},
                                    {"available", closing.available_minor()},
                                    {"reserved", closing.reserved_minor()},
                                    {"in_suspense", closing.suspense_minor()},
                                    {"receivables", closing.receivable_minor()},
                                    {"payables", closing.payable_minor()}}) {
    if (!minor) return minor.error();
    figures.emplace_back(name, *minor);
  }
  return figures;
}

Result<void> check_purchases(api::PurchaseReport report, const PurchaseFigures& figures,
                             const ProvenStatement& account) {
  std::int64_t balance_minor = figures[0].second, total_minor = 0;
  for (const auto& [name, minor] : std::span(figures).first(7))
    total_minor = wrapping_sum(total_minor, minor);
  bool agrees = report.opening().available_minor().value() == account.sheet.opening_minor &&
                figures[7].second == account.sheet.closing_minor &&
                total_minor == wrapping_sum(figures[7].second, figures[8].second);
  std::map<std::uint64_t, std::int64_t> by_entry;
  for (const auto& line : report.lines()) {
    CIRCULA_TRY(const auto minor, line.amount_minor());
    CIRCULA_TRY(const auto after_minor, line.balance_minor());
    balance_minor = wrapping_sum(balance_minor, minor);
    agrees &= after_minor == balance_minor;
    by_entry[line.entry()] = wrapping_sum(by_entry[line.entry()], minor);
  }
  CIRCULA_TRY(const auto proven, ledger::make_account_statement(account.proven.in_period(), 0, UINT64_MAX));
  for (const auto& entry : proven.entries) {
    // The causes from HOLD to SETTLE can change a hold, which this proof does not cover.
    const auto cause = entry.booked.cause();
    if (cause >= ledger::proto::MONEY_CAUSE_HOLD && cause <= ledger::proto::MONEY_CAUSE_SETTLE) continue;
    std::int64_t minor = 0;
    for (const auto& line : entry.booked.lines()) minor += line.amount_minor();
    agrees &= by_entry[entry.log_index] == minor;
  }
  if (agrees && balance_minor == total_minor) return {};
  return error(Code::E_PROOF, "the node's purchase statement does not add up, or contradicts the account");
}

// `cell` formats a name and its id. REQUIRES a checked report.
PurchaseRows purchase_rows(api::PurchaseReport report, const auto& cell, const auto& money) {
  const auto names = report.names<api::JsonView>();
  const auto named = [&](const std::string& id) { return id.empty() ? id : cell(text_at(names, id), id); };
  PurchaseRows rows(1);
  for (const char* column : {"date", "kind", "product", "party", "order", "amount", "balance", "invoice"})
    rows.front().push_back(purchase_word(column));
  for (const auto& line : report.lines()) {
    rows.push_back({day_text(line.time_ms()), shown_sentence(purchase_word(line.kind().text)),
                    named(line.product()), named(line.party()), shown_sentence(short_id(line.order())),
                    money(*line.amount_minor()), money(*line.balance_minor()),
                    line.has_invoice() ? "sha256:" + line.invoice() : ""});
  }
  return rows;
}

// The column of amounts sums to the closing funds.
std::string purchases_csv(api::PurchaseReport report, const PurchaseFigures& figures,
                          const StatementSheet& sheet) {
  const auto money = [&](std::int64_t minor) { return ledger::format_amount(minor, sheet.currency); };
  const auto cell = [](const std::string& name, const std::string& id) { return name.empty() ? id : name; };
  PurchaseRows rows = purchase_rows(report, cell, money);
  for (const std::size_t column : {5U, 6U}) rows.front()[column] += " (" + sheet.currency + ")";
  const std::string opening = money(figures.front().second);
  rows.insert(rows.begin() + 1, {"", purchase_word("opening"), "", "", "", opening, opening, ""});
  for (const auto& [name, minor] : figures | std::views::drop(1))
    rows.push_back({"", purchase_word(name), "", "", "", "", money(minor), ""});
  rows.push_back({"", purchase_word("scope"), "", "", "", "", "", ""});
  std::string text(kCsvBeginning);
  for (const auto& row : rows) text += csv_row(row);
  return text;
}

std::string purchases_text(api::PurchaseReport report, const PurchaseFigures& figures,
                           const StatementSheet& sheet) {
  const auto money = [&](std::int64_t minor) { return align_right(figure(minor, sheet.currency), 14); };
  const auto cell = [](const std::string& name, const std::string&) { return quoted_text(name); };
  PurchaseRows totals, rows = purchase_rows(report, cell, money);
  for (const auto& [name, minor] : figures) {
    if (minor != 0 || totals.size() < 9) totals.push_back({purchase_word(name), money(minor)});
  }
  for (auto& row : rows) row.pop_back();
  return tr("Purchase statement of {} at {} in {}, {}\n", sheet.owner, sheet.exchange, sheet.currency,
            period_text(sheet.period)) +
         tr("Available balance: {} at the start, {} at the end\n",
            figure(sheet.opening_minor, sheet.currency), figure(sheet.closing_minor, sheet.currency)) +
         tr("The node's report agrees with the account, and is otherwise unverified:\n") +
         aligned_rows(totals) + (rows.size() > 1 ? "\n" + aligned_rows(rows) : "");
}

}  // namespace

Result<int> show_purchases(Shell& shell, NodeClient& client, const ProvenStatement& account, bool as_csv) {
  const StatementSheet& sheet = account.sheet;
  std::string target = fmt::format("/v1/reports/purchases?org={}&exchange={}&currency={}", sheet.owner,
                                   sheet.exchange, sheet.currency);
  if (sheet.period)
    target += "&from=" + percent_encoded(ledger::format_time(sheet.period->from)) +
              "&to=" + percent_encoded(ledger::format_time(sheet.period->to));
  if (account.proven.proof) target += fmt::format("&at={}", account.proven.proof->log_size);
  CIRCULA_TRY(const auto report, api::as<api::PurchaseReport>(client.get(target)));
  CIRCULA_TRY(const auto figures, purchase_figures(report));
  CIRCULA_TRY(check_purchases(report, figures, account));
  if (as_csv) {
    shell.terminal().print(purchases_csv(report, figures, sheet));
    shell.terminal().note(account.heading() + purchase_word("scope"));
    return 0;
  }
  boost::json::object answer{{"report", report.json()}, {"unverified", boost::json::array{"report"}}};
  if (account.proven.proof) {
    answer["checkpoint"] = checkpoint_json(*account.proven.proof);
    answer["period_is_over"] = account.is_over();
    answer["opening_available_minor"] = std::to_string(sheet.opening_minor);
    answer["closing_available_minor"] = std::to_string(sheet.closing_minor);
  }
  shell.answer("statement", answer,
               shell.json() ? "" : account.heading() + purchases_text(report, figures, sheet));
  return 0;
}

}  // namespace circula::cli
