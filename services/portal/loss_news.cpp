#include "services/portal/loss_news.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "client/nodes/responses.h"
#include "ledger/values/object_id.h"
#include "services/common/closure_list.h"
#include "services/common/connector_responses.h"
#include "services/portal/accounts.h"
#include "services/portal/buyer_news.h"
#include "services/portal/notices.h"
#include "services/portal/own_tasks.h"

namespace circula::cli::portal {
namespace {

void notify_all(Sql& sql, const Notice& notice) {
  for (const std::string& party :
       sql.texts("SELECT party FROM recipients WHERE party NOT GLOB ?", kPersonRecipients))
    notify(sql, party, notice);
}

Result<void> announce_withdrawal(Site& site, Nodes& nodes, const api::WithdrawnProduct& withdrawal) {
  const std::string product = withdrawal.product(),
                    event = "withdrawn/" + boost::json::serialize(withdrawal.json());
  CIRCULA_TRY(const bool is_known, site.store.read([&](Sql& sql) -> Result<bool> {
    return sql.number("SELECT 1 FROM announced WHERE event = ?", event) != 0;
  }));
  if (is_known || !ledger::parse_object_id(ledger::ObjectKind::kProduct, product)) return {};
  CIRCULA_TRY(const auto licensees, licensees_under(nodes, {product}, false));
  const auto text = [&] {
    return tr("Files of a product that you bought were withdrawn ({})", product.substr(0, 9)) + "\n" +
           tr("Open the purchase's files to see whether you received them. If so, delete your copies, and "
              "reject the delivery to receive a replacement.");
  };
  return site.store.write([&](Sql& sql) -> Result<void> {
    if (!is_first_announcement(sql, event)) return {};
    for (const std::string& oid : licensees) notify(sql, oid, {text, "#/purchases"});
    return {};
  });
}

}  // namespace

Result<void> announce_restart(Site& site, Nodes& nodes) {
  CIRCULA_TRY(const auto status, api::as<api::Status>(nodes.get("/v1/status")));
  const auto restart = status.restart();
  if (!restart.recent()) return {};
  const auto text = [&] {
    return tr(
        "The ledger was restarted, and records after block {} ({}) may be lost.\nCheck your recent deposits, "
        "purchases and payouts, and send the exchange the receipt of any that is missing.",
        restart.last_height(), restart.last_time());
  };
  return site.store.write([&](Sql& sql) -> Result<void> {
    if (!is_first_announcement(sql, fmt::format("restart/{}/{}", restart.height(), restart.time_ms())))
      return {};
    notify_all(sql, {text, "#/losses"});
    sql.run("UPDATE feed SET position = 'latest'");  // it may point into the lost blocks
    return {};
  });
}

Result<void> announce_restore(Site& site) {
  const std::int64_t reopened_s = service::ClosureList(site.store.directory()).reopened_s();
  if (reopened_s == 0) return {};
  const auto text = [] {
    return tr("The portal was restored from a backup") + "\n" +
           tr("If you have recently changed a password or mail address, or removed a notice address, repeat "
              "that: the old one may work again.");
  };
  return site.store.write([&](Sql& sql) -> Result<void> {
    if (!is_first_announcement(sql, fmt::format("restore/{}", reopened_s))) return {};
    notify_all(sql, {text, "#/settings"});
    for (const std::string& id :
         sql.texts("SELECT id FROM accounts WHERE mail NOT IN (SELECT lower(address) FROM channels)"))
      mail_owner(sql, *find_account(sql, id), text);
    return {};
  });
}

Result<void> announce_missing_files(Site& site, Nodes& nodes) {
  if (site.config.hosting.empty()) return {};
  auto http = node::HttpClient::make({.url = site.config.hosting, .timeout = std::chrono::seconds(3)});
  const auto answer = api::as<api::HostLosses>(http ? get_object(*http, "/v1/missing") : http.error());
  if (!answer) return {};
  for (const api::WithdrawnProduct& withdrawal : answer->withdrawals()) {
    CIRCULA_TRY(announce_withdrawal(site, nodes, withdrawal));
  }
  return site.store.write([&](Sql& sql) -> Result<void> {
    if (const std::int64_t reopened_s = answer->reopened_s();
        reopened_s != 0 && is_first_announcement(sql, fmt::format("reopened/{}", reopened_s)))
      notify_all(sql, {[] {
                         return tr("The exchange's file server was restored from a backup") + "\n" +
                                tr("If you have recently revoked API keys or links, or withdrawn or pruned "
                                   "files there, repeat that: they may be back.");
                       },
                       ""});
    boost::json::array products;
    for (const api::MissingListing& item : answer->listings()) {
      products.emplace_back("product/" + item.product());
      start_wait(sql, "upload_files", "product/" + item.product(), site.oid, item.seller());
    }
    sql.run(
        "DELETE FROM asked WHERE action = 'upload_files' AND object NOT IN (SELECT value FROM json_each(?))",
        boost::json::serialize(products));
    return {};
  });
}

}  // namespace circula::cli::portal
