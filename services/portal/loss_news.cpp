#include "services/portal/loss_news.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "client/nodes/responses.h"
#include "services/portal/notices.h"

namespace circula::cli::portal {
namespace {

bool is_first_announcement(Sql& sql, const std::string& event) {
  return sql.run("INSERT OR IGNORE INTO announced VALUES (?)", event) != 0;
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
    for (const std::string& party :
         sql.texts("SELECT party FROM recipients WHERE party NOT GLOB ?", kPersonRecipients))
      notify(sql, party, {text, ""});
    sql.run("UPDATE feed SET position = 'latest'");  // it may point into the lost blocks
    return {};
  });
}

Result<void> announce_missing_files(Site& site) {
  if (site.config.hosting.empty()) return {};
  auto http = node::HttpClient::make({.url = site.config.hosting, .timeout = std::chrono::seconds(3)});
  const auto answer = http ? get_object(*http, "/v1/missing") : http.error();
  if (!answer) return {};
  return site.store.write([&](Sql& sql) -> Result<void> {
    boost::json::array events;
    for (const boost::json::value& item : array_at(*answer, "listings")) {
      const std::string listing = text_at(object_in(item), "listing");
      events.emplace_back("missing/" + listing);
      if (!is_first_announcement(sql, "missing/" + listing)) continue;
      notify(sql, text_at(object_in(item), "seller"),
             {[] {
                return tr(
                    "To do: upload a product's files again, or delist it. The exchange does not have them, "
                    "so nobody can buy it.");
              },
              "#/tasks"});
    }
    sql.run(
        "DELETE FROM announced WHERE event GLOB 'missing/*' AND event NOT IN (SELECT value FROM "
        "json_each(?))",
        boost::json::serialize(events));
    return {};
  });
}

}  // namespace circula::cli::portal
