#include "services/portal/buyer_news.h"

#include <fmt/core.h>
#include <set>

#include "client/nodes/responses.h"
#include "ledger/agreements/event_refund.h"
#include "ledger/trade/contract.h"
#include "node/runtime/event_log.h"
#include "services/portal/notices.h"
#include "services/portal/saved_sales.h"

namespace circula::cli::portal {
namespace {

constexpr int kNewsPage = 2000;

using News = std::vector<std::pair<std::string, Notice>>;  // by recipient

Result<std::vector<std::string>> titles_named_by(Nodes& nodes, api::RegFreeze freeze) {
  if (!freeze.subject().empty()) return std::vector{freeze.subject()};
  if (freeze.data().empty()) return std::vector<std::string>();  // a freeze on money
  const auto data = api::as<api::DataSubject>(nodes.get("/v1/subjects/data/" + freeze.data()));
  if (!data && data.error().code != Code::E_NOT_PARTY) return data.error();
  return data ? data->fields().assets() : std::vector<std::string>();
}

// Repeating the request would only hold up all later notices.
bool is_lasting(const Error& failure) {
  constexpr Code kLasting[] = {Code::E_REQUEST, Code::E_NOT_PARTY, Code::E_NOT_FOUND};
  return std::ranges::count(kLasting, failure.code) != 0;
}

Result<void> add_news(Nodes& nodes, api::Change change, News& news) {
  if (change.kind() == "reg_order") {
    const auto order = change.value<api::RegOrderState>();
    CIRCULA_TRY(const auto titles, titles_named_by(nodes, order.freeze()));
    CIRCULA_TRY(const auto licensees, licensees_under(nodes, titles, order.freeze().with_products()));
    for (const std::string& oid : licensees) news.emplace_back(oid, freeze_notice(order.lifted_at_s() != 0));
    std::set<std::string> owners{order.freeze().organisation(), order.freeze().account().oid()};
    for (const std::string& title : titles) {
      const auto right = api::as<api::RightSubject>(nodes.get("/v1/subjects/right/" + title + "/H"));
      if (!right && !is_lasting(right.error())) return right.error();
      for (const auto& holder : right ? right->fields().holders() : decltype(right->fields().holders())())
        owners.insert(holder.oid());
    }
    for (const std::string& oid : owners)
      news.emplace_back(oid, own_freeze_notice(change.id(), order.lifted_at_s() != 0));
  } else if (change.effect().type() == ledger::kEffectMilestoneSettled) {
    const auto contract = change.value<api::ContractState>();
    const auto settlement = change.effect().fields<api::MilestoneSettled>();
    if (contract.exchange().empty() || !settlement.has_settled_minor()) return {};  // a zero may be omitted
    CIRCULA_TRY(const auto settled_minor, settlement.settled_minor());
    if (settled_minor != 0)
      news.emplace_back(contract.buyer(), invoice_notice(change.id(), contract.order()));
  }
  return {};
}

// `deal` is a hold or a sale.
void note_statement(Sql& sql, api::Change change, const auto& deal) {
  if (deal.exchange().empty()) return;
  sql.run("INSERT OR IGNORE INTO statements VALUES (?, ?, ?, ?)",
          ledger::month_key(static_cast<ledger::Seconds>(change.time_ms() / 1000)), deal.buyer(),
          deal.exchange(), deal.currency());
}

}  // namespace

void announce_statements(Sql& sql, std::int64_t ledger_ms) {
  const std::string current = ledger::month_key(ledger_ms / 1000);
  for (auto row = sql.query("SELECT * FROM statements WHERE month < ?", current); row.executeStep();) {
    const std::string month = text_in(row, "month"), currency = text_in(row, "currency"),
                      oid = text_in(row, "oid"), exchange = text_in(row, "exchange");
    notify(
        sql, oid,
        {[&] { return tr("Your purchase statement is ready ({}/{})", month.substr(5), month.substr(0, 4)); },
         fmt::format("#/account/purchases/{}?exchange={}&currency={}", month, exchange, currency)});
  }
  sql.run("DELETE FROM statements WHERE month < ?", current);
}

Result<std::set<std::string>> licensees_under(Nodes& nodes, std::vector<std::string> titles,
                                              bool with_derived) {
  std::set<std::string> seen(titles.begin(), titles.end()), licensees;
  while (!titles.empty()) {
    const std::string title = std::move(titles.back());
    titles.pop_back();
    std::string target = fmt::format("/v1/related?to={}/{}&kind=licence,grant{}&limit=1000",
                                     title.starts_with("as-") ? "asset" : "product", title,
                                     with_derived ? ",product,asset" : "");
    while (!target.empty()) {
      CIRCULA_TRY(const auto page, api::as<api::Related>(nodes.get(target)));
      for (const api::RelatedSubject& one : page.subjects()) {
        if (one.kind() == "asset" || one.kind() == "product") {
          const std::string derived = one.id().substr(0, one.id().find('/'));
          if (seen.insert(derived).second) titles.push_back(derived);
        } else if (one.standing() != "expired" && one.standing() != "terminated") {
          licensees.insert(one.fields<api::LicenceState>().licensee());
        }
      }
      target = page.next();
    }
  }
  return licensees;
}

Result<bool> announce_news(Site& site, Nodes& nodes) {
  CIRCULA_TRY(const auto position, site.store.read([](Sql& sql) -> Result<std::string> {
    return sql.texts("SELECT position FROM feed").at(0);
  }));
  CIRCULA_TRY(
      const auto page,
      api::as<api::Changes>(nodes.get(fmt::format("/v1/changes?after={}&limit={}", position, kNewsPage))));
  const std::string after = std::to_string(page.after());
  if (!page.has_after() || after == position) return false;
  CIRCULA_TRY(review_saved_sales(site, nodes, page));
  News news;
  for (const api::Change& change : page.changes()) {
    auto added = add_news(nodes, change, news);
    if (added) continue;
    if (!is_lasting(added.error())) return added.error();
    node::log_event(node::LogLevel::kWarn, "notice_not_sent", {{"reason", added.error().detail.text()}});
  }
  CIRCULA_TRY(site.store.write([&](Sql& sql) -> Result<void> {
    for (const auto& [oid, notice] : news) notify(sql, oid, notice);
    for (const api::Change& change : page.changes()) {
      if (change.kind() == "hold") note_statement(sql, change, change.value<api::HoldState>());
      if (change.effect().type() == ledger::kEffectEventRefunded)
        note_statement(sql, change, change.value<api::EventState>());
      if (change.kind() == "deposit")
        sql.run("DELETE FROM asked WHERE asker = ? AND action = 'credit_transfer'",
                change.value<api::DepositState>().oid());
    }
    sql.run("UPDATE feed SET position = ?", after);
    return {};
  }));
  return page.more();
}

}  // namespace circula::cli::portal
