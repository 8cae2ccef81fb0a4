// tax-report: displays an exchange's sales and refunds by seller, which the node computes (GET /v1/reports/tax).
// No proof covers it.
#include <algorithm>
#include <boost/json.hpp>

#include "cli/display/subject_words.h"
#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "cli/statements/proven_rows.h"
#include "cli/statements/statement_csv.h"
#include "cli/statements/statement_period.h"
#include "client/files/local_file.h"
#include "client/nodes/names.h"
#include "client/nodes/responses.h"
#include "client/proofs/current_checkpoint.h"
#include "client/text/amount.h"
#include "client/text/columns.h"
#include "client/text/date_text.h"
#include "client/text/language.h"
#include "client/text/terms.h"
#include "crypto/try.h"
#include "ledger/values/currency.h"

namespace circula::cli {
namespace {

Result<std::string> exchange_asked(Names& names, const Arguments& arguments, const std::string& own) {
  if (arguments.has("exchange")) return names.oid(arguments.text("exchange"));
  CIRCULA_TRY(const auto organisation, names.fields("org/" + own));
  const boost::json::array& kinds = array_at(organisation, "kinds");
  if (std::ranges::find(kinds, "exchange") != kinds.end()) return own;
  return error(Code::E_USAGE, "your organisation is not an exchange; specify --exchange @name");
}

Result<int> tax_report(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  Names names(client, home, NamesFrom::kLedgerToo);
  // Before the report, which then includes everything up to this time.
  std::optional<ProvenAnswer> checkpoint;
  if (shell.policy_path()) {
    CIRCULA_TRY(checkpoint, current_checkpoint(client));
  }
  const auto ask_now = [&]() -> Result<ledger::Seconds> {
    if (checkpoint) return static_cast<ledger::Seconds>(checkpoint->as_of_ms / 1000);
    return ledger_time(client);
  };
  CIRCULA_TRY(const auto quarter, statement_period(arguments, ask_now));
  if (!quarter)
    return error(Code::E_USAGE, "a period is required, such as --quarter last or --quarter 2023-Q2");
  const ledger::Period& period = *quarter;
  CIRCULA_TRY(const auto exchange, exchange_asked(names, arguments, home.settings.oid));
  CIRCULA_TRY(const auto now, ask_now());
  const bool is_over = period.to <= now;
  const std::string from = ledger::format_time(period.from), to = ledger::format_time(period.to);
  CIRCULA_TRY(const auto report, api::as<api::TaxReport>(client.get("/v1/reports/tax?exchange=" + exchange +
                                                                    "&from=" + from + "&to=" + to)));

  const auto sellers = report.sellers();
  std::string text = checkpoint ? checkpoint_heading(*checkpoint) : "";
  if (!is_over) text += tr("Provisional: the period has not ended, so more lines may follow.\n");
  text += tr("Sales at {} from {} to {}, as reported by the node (unverified)\n", names.described(exchange),
             date_text(ledger::day_key(period.from)), date_text(ledger::day_key(period.to - 1)));
  std::vector<std::vector<std::string>> table{
      {tr("Seller"), tr("Number of sales"), tr("Gross sales"), tr("Amount refunded")}};
  std::string csv = std::string(kCsvBeginning) + csv_row({"First day", "Last day", "Seller", "Code", "Sales",
                                                          "Sold", "Refunded", "Currency", "Status"});
  for (const auto& seller : sellers) {
    const auto row = seller;
    const std::string oid = row.seller(), currency = row.currency();
    CIRCULA_TRY(const auto sales, count_at(row, "sales"));
    CIRCULA_TRY(const auto sold, row.sold_minor());
    CIRCULA_TRY(const auto refunded, row.refunded_minor());
    table.push_back({names.described(oid), std::to_string(sales), amount_text(sold, currency),
                     amount_text(refunded, currency)});
    if (!arguments.has("output")) continue;
    // The prefix stops spreadsheets from rounding the code.
    csv += csv_row({ledger::day_key(period.from), ledger::day_key(period.to - 1), names.recorded(oid),
                    "organisation " + oid, std::to_string(sales), ledger::format_amount(sold, currency),
                    ledger::format_amount(refunded, currency), currency,
                    is_over ? "unverified" : "unverified and provisional"});
  }
  for (std::size_t column = 1; column < table.front().size(); ++column) right_align_column(table, column);
  text += sellers.empty() ? tr("  No sales or refunds in this period.\n") : aligned_rows(table);
  if (arguments.has("output")) {
    const std::string path = arguments.text("output");
    CIRCULA_TRY(write_text(path, csv));
    text += tr("Saved {}\n", path);
  }
  boost::json::object answer{{"exchange", exchange},
                             {"from", from},
                             {"to", to},
                             {"period_is_over", is_over},
                             {"sellers", array_at(report, "sellers")}};
  if (checkpoint) answer["checkpoint"] = checkpoint_json(*checkpoint);
  answer["unverified"] = boost::json::array{"exchange", "sellers"};
  shell.answer("tax_report", answer, text);
  return 0;
}

constexpr Option kTaxOptions[] = {
    {"--quarter", "QUARTER", "Report a quarter: 2023-Q2, last or this"},
    {"--from", "DAY", "Start the period at this day, month or time"},
    {"--through,--to", "DAY", "End the period on this day, inclusive (default: today)"},
    {"--exchange", "@ORG", "Report this exchange's sellers (default: your organisation)"},
    {"-o,--output", "FILE", "Also write the report to FILE as CSV"},
};
const Command kTaxCommands[] = {
    {"tax-report", "Report an exchange's sales and refunds by seller", kTaxOptions, &tax_report,
     "--quarter last -o sellers.csv"},
};

}  // namespace

std::span<const Command> tax_commands() { return kTaxCommands; }

}  // namespace circula::cli
