#include "services/portal/buyer_news.h"

#include <fmt/core.h>
#include <boost/json.hpp>
#include <set>

#include "ledger/trade/contract.h"
#include "node/runtime/event_log.h"
#include "services/portal/notices.h"

namespace circula::cli::portal {
namespace {

constexpr int kNewsPage = 2000;

using News = std::vector<std::pair<std::string, Notice>>;  // by recipient

Result<std::vector<std::string>> titles_named_by(Nodes& nodes, const boost::json::object& freeze) {
  if (const std::string title = text_at(freeze, "subject"); !title.empty()) return std::vector{title};
  std::vector<std::string> titles;
  if (text_at(freeze, "data").empty()) return titles;  // a freeze on money
  const auto data = nodes.get("/v1/subjects/data/" + text_at(freeze, "data"));
  if (!data) return data.error().code == Code::E_NOT_PARTY ? Result<decltype(titles)>(titles) : data.error();
  for (const boost::json::value& asset : array_at(object_at(*data, "fields"), "assets")) {
    if (asset.is_string()) titles.emplace_back(asset.get_string());
  }
  return titles;
}

bool is_in_force(const boost::json::object& licence, std::int64_t time_s) {
  const std::string status = text_at(licence, "status");
  const std::int64_t end_s = signed_at(object_at(licence, "terms"), "to_s");
  return status != "ended" && status != "terminated" && signed_at(licence, "ended_at_s") == 0 &&
         (end_s == 0 || time_s < end_s);
}

// Those that the operator can read, for the frozen titles and, if the order includes them, all derived titles.
Result<std::set<std::string>> licensees_under(Nodes& nodes, const boost::json::object& freeze,
                                              std::int64_t time_s) {
  CIRCULA_TRY(auto titles, titles_named_by(nodes, freeze));
  std::set<std::string> seen(titles.begin(), titles.end()), licensees;
  while (!titles.empty()) {
    const std::string title = std::move(titles.back());
    titles.pop_back();
    std::string target = fmt::format("/v1/related?to={}/{}&kind=licence,grant{}&limit=1000",
                                     title.starts_with("as-") ? "asset" : "product", title,
                                     flag_at(freeze, "with_products") ? ",product,asset" : "");
    while (!target.empty()) {
      CIRCULA_TRY(const auto page, nodes.get(target));
      for (const boost::json::value& item : array_at(page, "subjects")) {
        const boost::json::object& fields = object_at(object_in(item), "fields");
        const std::string id = text_at(object_in(item), "id"), derived = id.substr(0, id.find('/'));
        if (!fields.contains("licensee") && seen.insert(derived).second) titles.push_back(derived);
        if (fields.contains("licensee") && is_in_force(fields, time_s))
          licensees.insert(text_at(fields, "licensee"));
      }
      target = text_at(page, "next");
    }
  }
  return licensees;
}

Result<void> add_news(Nodes& nodes, const boost::json::object& change, News& news) {
  const boost::json::object &value = object_at(change, "value"), &effect = object_at(change, "effect");
  if (text_at(change, "kind") == "reg_order") {
    CIRCULA_TRY(const auto licensees,
                licensees_under(nodes, object_at(value, "freeze"), signed_at(change, "time_ms") / 1000));
    for (const std::string& oid : licensees)
      news.emplace_back(oid, freeze_notice(signed_at(value, "lifted_at_s") != 0));
  } else if (number_at(effect, "type") == ledger::kEffectMilestoneSettled &&
             !text_at(value, "exchange").empty()) {
    const boost::json::object& settlement = object_at(effect, "fields");
    if (!settlement.contains("settled_minor")) return {};  // a zero may be omitted
    CIRCULA_TRY(const auto settled_minor, amount_at(settlement, "settled_minor"));
    if (settled_minor != 0) news.emplace_back(text_at(value, "buyer"), invoice_notice(text_at(change, "id")));
  }
  return {};
}

// Repeating the request would only hold up all later notices.
bool is_lasting(const Error& failure) {
  constexpr Code kLasting[] = {Code::E_REQUEST, Code::E_NOT_PARTY, Code::E_NOT_FOUND};
  return std::ranges::count(kLasting, failure.code) != 0;
}

}  // namespace

Result<bool> announce_news(Site& site, Nodes& nodes) {
  CIRCULA_TRY(const auto position, site.store.read([](Sql& sql) -> Result<std::string> {
    return sql.texts("SELECT position FROM feed").at(0);
  }));
  CIRCULA_TRY(const auto page, nodes.get(fmt::format("/v1/changes?after={}&limit={}", position, kNewsPage)));
  const std::string after = text_at(page, "after");
  if (after.empty() || after == position) return false;
  News news;
  for (const boost::json::value& change : array_at(page, "changes")) {
    auto added = add_news(nodes, object_in(change), news);
    if (added) continue;
    if (!is_lasting(added.error())) return added.error();
    node::log_event(node::LogLevel::kWarn, "notice_not_sent", {{"reason", added.error().detail.text()}});
  }
  CIRCULA_TRY(site.store.write([&](Sql& sql) -> Result<void> {
    for (const auto& [oid, notice] : news) notify(sql, oid, notice);
    sql.run("UPDATE feed SET position = ?", after);
    return {};
  }));
  return flag_at(page, "more");
}

}  // namespace circula::cli::portal
