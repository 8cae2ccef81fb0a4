// tax-report: what an exchange tells the tax authority after each quarter: who has sold on it, for how much, and what was
// given back, refunds apart.
#include <algorithm>
#include <boost/json.hpp>
#include <map>

#include "cli/client/date_text.h"
#include "cli/client/names.h"
#include "cli/read/statement_csv.h"
#include "cli/read/statement_period.h"
#include "cli/read/subject_words.h"
#include "cli/read/terms.h"
#include "cli/shell/amount.h"
#include "cli/shell/columns.h"
#include "cli/shell/command.h"
#include "cli/shell/language.h"
#include "cli/shell/local_file.h"
#include "cli/shell/shell.h"
#include "ledger/values/currency.h"

namespace circula::cli {
namespace {

struct SellerRow {
  std::uint64_t sales = 0;
  std::int64_t sold_minor = 0;
  std::int64_t refunded_minor = 0;  // in the quarter, also of earlier sales
};
using SellerRows = std::map<std::pair<std::string, std::string>, SellerRow>;  // seller, currency

struct TaxQuestion {
  NodeClient& client;
  std::string exchange;
  ledger::Period quarter;

  [[nodiscard]] bool covers(std::int64_t time_s) const {
    return quarter.from <= time_s && time_s < quarter.to;
  }
};

// What a sale added in the quarter: by the time of posting, so that what is settled after a report stands in the next one.
// Its history begins with the settlement; each refund is a row of it.
Result<SellerRow> added_by(const TaxQuestion& asked, const std::string& event) {
  auto rows = asked.client.get_all("/v1/history/event/" + event + "?limit=1000", "rows");
  if (!rows) return rows.error();
  SellerRow added;
  for (const boost::json::value& row : *rows) {
    const boost::json::object& fields = object_at(object_in(row), "fields");
    if (!asked.covers(static_cast<std::int64_t>(number_at(object_in(row), "time_ms") / 1000))) continue;
    if (text_at(fields, "refund").empty()) {
      ++added.sales;
      added.sold_minor += signed_at(fields, "gross_minor");
    } else {
      added.refunded_minor += signed_at(fields, "amount_minor");
    }
  }
  return added;
}

Result<SellerRows> sellers_of(const TaxQuestion& asked) {
  auto events = asked.client.get_all("/v1/state?prefix=event/&view=1&limit=1000", "subjects");
  if (!events) return events.error();
  SellerRows rows;
  for (const boost::json::value& item : *events) {
    const boost::json::object& event = object_in(item);
    const boost::json::object& fields = object_at(event, "fields");
    if (text_at(fields, "exchange") != asked.exchange || text_at(fields, "seller").empty()) continue;
    if (signed_at(fields, "time_s") >= asked.quarter.to) continue;  // accepted later
    const auto added = added_by(asked, text_at(event, "id"));
    if (!added) return added.error();
    if (added->sales == 0 && added->refunded_minor == 0) continue;
    SellerRow& row = rows[{text_at(fields, "seller"), text_at(fields, "currency")}];
    row.sales += added->sales;
    row.sold_minor += added->sold_minor;
    row.refunded_minor += added->refunded_minor;
  }
  return rows;
}

// As recorded: what a tax authority looks up is the code, which spreadsheets must not round.
std::string csv_of(const SellerRows& rows, Names& names, const TaxQuestion& asked) {
  std::string text = std::string(kCsvBeginning) + csv_row({"First day", "Last day", "Seller", "Code", "Sales",
                                                           "Sold", "Refunded", "Currency"});
  for (const auto& [seller, row] : rows) {
    const auto& [oid, currency] = seller;
    text += csv_row({ledger::day_key(asked.quarter.from), ledger::day_key(asked.quarter.to - 1),
                     names.recorded(oid), "organisation " + oid, std::to_string(row.sales),
                     ledger::format_amount(row.sold_minor, currency),
                     ledger::format_amount(row.refunded_minor, currency), currency});
  }
  return text;
}

// A node leaves out what the caller may not read, so a part of another exchange's sales would pass for all of them.
Result<std::string> exchange_asked(NodeClient& client, Names& names, const Arguments& arguments,
                                   const std::string& own) {
  if (arguments.has("exchange")) {
    auto exchange = names.oid(arguments.text("exchange"));
    if (!exchange || *exchange == own) return exchange;
    const auto caller = client.get("/v1/whoami");
    if (!caller) return caller.error();
    if (text_at(*caller, "reads") == "all") return exchange;
    return error(Code::E_NOT_PARTY,
                 "an exchange's tax report is available only to that exchange and to members who can read "
                 "the whole ledger");
  }
  const auto organisation = names.fields("org/" + own);
  if (!organisation) return organisation.error();
  const boost::json::array& kinds = array_at(*organisation, "kinds");
  if (std::ranges::find(kinds, "exchange") != kinds.end()) return own;
  return error(Code::E_USAGE, "your organisation is not an exchange; specify --exchange @name");
}

Result<int> tax_report(Shell& shell, const Arguments& arguments) {
  auto home = shell.home();
  if (!home) return home.error();
  auto client = NodeClient::make(shell);
  if (!client) return client.error();
  Names names(*client, *home, NamesFrom::kLedgerToo);
  const auto now = [&]() -> Result<ledger::Seconds> {
    if (names.time_ms() == 0) return error(Code::E_UNAVAILABLE, "the node did not report the ledger time");
    return static_cast<ledger::Seconds>(names.time_ms() / 1000);
  };
  auto quarter = statement_period(arguments, now);
  if (!quarter) return quarter.error();
  if (!*quarter)
    return error(Code::E_USAGE, "a period is required, such as --quarter last or --quarter 2023-Q2");
  auto exchange = exchange_asked(*client, names, arguments, home->settings.oid);
  if (!exchange) return exchange.error();
  const TaxQuestion asked{*client, *exchange, **quarter};
  auto rows = sellers_of(asked);
  if (!rows) return rows.error();

  boost::json::array sellers;
  std::string text =
      tr("Sales at {} from {} to {}\n", names.described(*exchange),
         date_text(ledger::day_key(asked.quarter.from)), date_text(ledger::day_key(asked.quarter.to - 1)));
  std::vector<std::vector<std::string>> table{
      {tr("Seller"), tr("Number of sales"), tr("Gross sales"), tr("Amount refunded")}};
  for (const auto& [seller, row] : *rows) {
    const auto& [oid, currency] = seller;
    table.push_back({names.described(oid), std::to_string(row.sales), amount_text(row.sold_minor, currency),
                     amount_text(row.refunded_minor, currency)});
    sellers.push_back({{"seller", oid},
                       {"sales", row.sales},
                       {"sold_minor", std::to_string(row.sold_minor)},
                       {"refunded_minor", std::to_string(row.refunded_minor)},
                       {"currency", currency}});
  }
  for (std::size_t column = 1; column < table.front().size(); ++column) right_align_column(table, column);
  text += rows->empty() ? tr("  No sales or refunds in this period.\n") : aligned_rows(table);
  if (arguments.has("output")) {
    const std::string path = arguments.text("output");
    if (auto written = write_text(path, csv_of(*rows, names, asked)); !written) return written.error();
    text += tr("Saved {}\n", path);
  }
  shell.answer("tax_report",
               {{"exchange", *exchange},
                {"from", ledger::format_time(asked.quarter.from)},
                {"to", ledger::format_time(asked.quarter.to)},
                {"sellers", std::move(sellers)}},
               text);
  return 0;
}

constexpr Option kTaxOptions[] = {
    {"--quarter", "QUARTER", "Report a quarter: 2023-Q2, last or this"},
    {"--from", "DAY", "Start the period at this day, month or time"},
    {"--to", "DAY", "End the period on this day, inclusive (default: today)"},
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
