#include <fmt/core.h>
#include <algorithm>
#include <boost/json.hpp>

#include "cli/statements/proven_statement.h"
#include "client/files/local_file.h"
#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "demo/market/demo_checks.h"
#include "ledger/proof/trust_policy.h"

namespace circula::cli {
namespace {

constexpr std::string_view kMarketVendor = "vendor-b";

std::string name_of(const DemoSubject& demo, const std::string& oid) {
  const auto found = std::ranges::find(demo.cluster.members, oid, &ClusterMember::oid);
  return found == demo.cluster.members.end() ? oid : found->name;
}

// What only the truth file and the node's figures of one height say.
void compare_figures(DemoSubject& demo, api::MarketReport figures) {
  demo.report.compare({"settled in all, in fen", tr("Total settled, in fen")},
                      text_at(object_at(figures, "settled_minor"), "CNY"),
                      std::to_string(demo.truth.settled_minor));
  const auto count = demo.truth.counts.find("settlements");
  demo.report.compare({"settlements", tr("Number of settlements")}, std::to_string(figures.trades()),
                      std::to_string(count == demo.truth.counts.end() ? 0 : count->second));
  const auto products = demo.truth.counts.find("products");
  demo.report.compare({"products", tr("Number of products")}, std::to_string(figures.products()),
                      std::to_string(products == demo.truth.counts.end() ? 0 : products->second));
}

// The report omits an exchange that has never held money.
Result<std::int64_t> venue_amount(api::MarketReport figures, const std::string& exchange,
                                  std::string_view key) {
  const boost::json::value* sums = object_at(figures, "venues").if_contains(exchange + "/CNY");
  return sums == nullptr ? std::int64_t{0} : amount_at(object_in(*sums), key);
}

// Each exchange's money at its bank is what the truth says and what its customers may claim: what differs
// gets a line of its own, the sums get one.
Result<void> compare_banks(DemoSubject& demo, api::MarketReport figures) {
  std::int64_t at_banks = 0, claimed = 0, expected = 0;
  for (const auto& [exchange, expected_minor] : demo.truth.banks) {
    CIRCULA_TRY(const auto bank_minor, venue_amount(figures, exchange, "bank_minor"));
    CIRCULA_TRY(const auto claimed_minor, venue_amount(figures, exchange, "claimed_minor"));
    at_banks += bank_minor;
    claimed += claimed_minor;
    expected += expected_minor;
    if (bank_minor != expected_minor)
      demo.report.compare({"money at the bank of " + name_of(demo, exchange),
                           tr("Bank balance of {}, in fen", name_of(demo, exchange))},
                          std::to_string(bank_minor), std::to_string(expected_minor));
    if (bank_minor != claimed_minor)
      demo.report.compare({"accounts of the customers of " + name_of(demo, exchange),
                           tr("Customer balances at {}, in fen", name_of(demo, exchange))},
                          std::to_string(claimed_minor), std::to_string(bank_minor));
  }
  const std::string venues =
      std::to_string(demo.truth.banks.size()) + " exchanges in fen, each as it must be";
  demo.report.compare({"money at the banks of " + venues, tr("Bank balances of all exchanges, in fen")},
                      std::to_string(at_banks), std::to_string(expected));
  demo.report.compare(
      {"accounts of the customers of " + venues, tr("Customer balances equal bank balances, in fen")},
      std::to_string(claimed), std::to_string(at_banks));
  return {};
}

// The banks' own books beside the ledger: one bank has a fen too much.
Result<void> compare_books(DemoSubject& demo, api::MarketReport figures) {
  std::string differ, hidden;
  for (const auto& [exchange, book_minor] : demo.truth.bank_books) {
    CIRCULA_TRY(const auto ledger_minor, venue_amount(figures, exchange, "bank_minor"));
    if (book_minor != ledger_minor)
      differ += (differ.empty() ? "" : ", ") + name_of(demo, exchange) + " by " +
                std::to_string(book_minor - ledger_minor);
  }
  for (const std::string& exchange : demo.truth.hidden("bank book"))
    hidden += (hidden.empty() ? "" : ", ") + name_of(demo, exchange) + " by 1";
  demo.report.compare(
      {"books of the banks that differ from the ledger, in fen", tr("Planted bank discrepancy is detected")},
      differ, hidden, tr("1 fen"));
  return {};
}

// Provinces whose certified data nobody uses.
void compare_dormant(DemoSubject& demo, api::MarketReport figures) {
  std::string dormant, hidden;
  for (const auto& province : object_at(figures, "provinces")) {
    const boost::json::object& assets = object_in(province.value());
    if (number_at(assets, "dormant") == number_at(assets, "certified"))
      dormant += std::string(province.key()) + " ";
  }
  for (const std::string& province : demo.truth.hidden("dormant region")) hidden += province + " ";
  demo.report.compare({"provinces whose data sleeps", tr("Provinces with only unused assets")}, dormant,
                      hidden);
}

// The public statistics count sales as they are settled; the report counts them in the state.
void compare_public(DemoSubject& demo, NodeClient& client, api::MarketReport figures) {
  const CheckName what{"monthly figures of the market, as everybody reads them",
                       tr("Public market statistics match the ledger")};
  const auto market = client.get("/v1/market");
  if (!market) return demo.report.fail(what, market.error());
  std::uint64_t sales = 0;
  for (const boost::json::value& currency : array_at(*market, "sales")) {
    sales += number_at(object_in(currency), "waiting");
    for (const boost::json::value& period : array_at(object_in(currency), "periods"))
      sales += number_at(object_in(period), "sales");
  }
  demo.report.compare(what, std::to_string(sales), std::to_string(figures.trades()));
}

// A vendor's account at each exchange, proven against the checkpoint on the client's side.
void compare_accounts(DemoSubject& demo, NodeClient& client, const std::string& oid,
                      const crypto::Policy& policy) {
  std::int64_t proven = 0, sum = 0;
  std::size_t accounts = 0;
  for (const auto& [account, expected] : demo.truth.accounts) {
    if (account.first != oid) continue;
    const CheckName what{
        "account of " + std::string(kMarketVendor) + " at " + name_of(demo, account.second) + ", proven",
        tr("Verified balance of {} at {}, in fen", kMarketVendor, name_of(demo, account.second))};
    ++accounts;
    sum += expected;
    auto statement =
        proven_statement(client, ledger::account_key("avail", oid, account.second, "CNY"), {}, &policy);
    if (!statement) {
      demo.report.fail(what, statement.error());
      continue;
    }
    proven += statement->sheet.closing_minor;
    if (statement->sheet.closing_minor != expected)
      demo.report.compare(what, std::to_string(statement->sheet.closing_minor), std::to_string(expected));
  }
  demo.report.compare({"accounts of " + std::string(kMarketVendor) + " at " + std::to_string(accounts) +
                           " exchanges in fen, each proven and as it must be",
                       tr("Verified balances of {} at all exchanges, in fen", kMarketVendor)},
                      std::to_string(proven), std::to_string(sum));
}

}  // namespace

void check_market(DemoSubject& demo) {
  const CheckName what{"figures of the market", tr("Market statistics are readable")};
  auto regulator = client_of(demo, demo.cluster.nodes.back(), "regulator");
  if (!regulator) return demo.report.fail(what, regulator.error());
  auto figures = api::as<api::MarketReport>(regulator->get("/v1/reports/market"));
  if (!figures) return demo.report.fail(what, figures.error());
  demo.report.check(
      {"figures of the market, of one height", tr("Market statistics come from a single block")},
      figures->height() > 0, fmt::format("height {}", figures->height()));
  compare_figures(demo, *figures);
  for (const auto compare : {compare_banks, compare_books}) {
    if (const auto compared = compare(demo, *figures); !compared) demo.report.fail(what, compared.error());
  }
  compare_dormant(demo, *figures);
  compare_public(demo, *regulator, *figures);

  std::string oid;
  for (const ClusterMember& member : demo.cluster.members) {
    if (member.name == kMarketVendor) oid = member.oid;
  }
  auto vendor = client_of(demo, demo.cluster.nodes.back(), std::string(kMarketVendor));
  auto text = read_text(demo.cluster.directory + "/policy.txt");
  if (!vendor || !text) return demo.report.fail(what, vendor ? text.error() : vendor.error());
  auto policy = ledger::read_policy(*text);
  if (!policy) return demo.report.fail(what, policy.error());
  compare_accounts(demo, *vendor, oid, *policy);

  auto other = client_of(demo, demo.cluster.nodes.back(), "provider");
  if (!other) return demo.report.fail(what, other.error());
  auto refused = other->get("/v1/history/income/" + oid + "/CNY");
  demo.report.compare({"the provider reading the income of " + std::string(kMarketVendor),
                       tr("Another member cannot read the income of {}", kMarketVendor)},
                      refused ? "shown" : ledger::name(refused.error().code), "E_NOT_PARTY");
}

}  // namespace circula::cli
