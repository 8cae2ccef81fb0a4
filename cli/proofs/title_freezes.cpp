#include "cli/proofs/title_freezes.h"

#include <algorithm>
#include <boost/json.hpp>

#include "client/text/json_fields.h"
#include "crypto/try.h"
#include "ledger/values/feature.h"

namespace circula::cli {
namespace {

namespace json = boost::json;

// A title whose freezes can reach this one, with the entry since which they can.
struct Upstream {
  std::string id;
  std::uint64_t since;
};

// The title itself, the ancestors of its versions, and then the sources of all these.
Result<std::vector<Upstream>> upstream_of(HistorySource& source, const std::string& title) {
  const bool all_derivatives = has_feature(source.block().rules, ledger::Feature::kFrozenDerivatives);
  CIRCULA_TRY(const auto* own, source.history(title_subject(title)));
  if (own->events.empty()) return std::vector<Upstream>();
  std::vector<Upstream> found{{title, own->events.front().row.log_index}};
  const auto add = [&](const std::string& other, std::uint64_t since) -> Result<void> {
    CIRCULA_TRY(auto id, source.title_id(other));
    if (std::ranges::count(found, id, &Upstream::id) == 0) found.push_back({std::move(id), since});
    return {};
  };
  std::uint64_t newest = 0;
  for (const SubjectEvent& event : own->events) newest = std::max(newest, number_at(event.fields, "version"));
  for (std::uint64_t version = all_derivatives || newest == 0 ? 1 : newest; version <= newest; ++version) {
    CIRCULA_TRY(const auto* made, source.history(title_subject(title) + "/" + std::to_string(version)));
    for (const auto& [ancestor, since] : ever_listed(*made, "ancestors")) {
      CIRCULA_TRY(add(ancestor, since));
    }
  }
  for (std::size_t next = 0; all_derivatives && next < found.size(); ++next) {
    CIRCULA_TRY(const auto* registered, source.history(title_subject(found[next].id)));
    for (const json::value& one : array_at(object_at(registered->first(), "description"), "sources")) {
      const std::string asset = text_at(object_in(one), "asset");
      CIRCULA_TRY(asset.empty() ? Result<void>() : add(asset, found[next].since));
    }
  }
  return found;
}

class Freezes {
 public:
  Freezes(HistorySource& source, std::string title) : source_(source), title_(std::move(title)) {}

  Result<std::vector<StoryEvent>> find() {
    CIRCULA_TRY(const auto upstream, upstream_of(source_, title_));
    for (const auto& [id, since] : upstream) {
      CIRCULA_TRY(auto lists, data_lists(source_, id));
      CIRCULA_TRY(const auto* own, source_.history(key_of("title", id)));
      lists.insert(lists.begin(), {{}, own, 0, UINT64_MAX});
      for (DataList& list : lists) {
        list.since = std::max(list.since, since);
        for (const auto& [order, entry] : ever_listed(*list.history, "reg_orders")) {
          CIRCULA_TRY(add_order(order, id, list));
        }
      }
    }
    std::ranges::stable_sort(events_, {}, &StoryEvent::entry);
    json::array active;
    for (StoryEvent& event : events_) {
      if (event.kind != "unfrozen") {
        active.emplace_back(event.id);
        continue;
      }
      active.erase(std::ranges::find(active, json::value(event.id)));
      if (!active.empty()) event.facts["remaining"] = active;
    }
    return std::move(events_);
  }

 private:
  Result<void> add_order(const std::string& id, const std::string& target, const DataList& list) {
    if (std::ranges::count(events_, id, &StoryEvent::id) > 0) return {};
    CIRCULA_TRY(const auto* order, source_.history(key_of("reg_order", id)));
    const json::object& freeze = object_at(order->first(), "freeze");
    if (order->events.empty() || (target != title_ && !flag_at(freeze, "with_products"))) return {};
    const std::uint64_t issued = order->events.front().row.log_index,
                        last = order->events.back().row.log_index;
    const bool is_lifted = order->last().contains("lifted_by");
    if (issued >= list.until || (is_lifted && last < list.since)) return {};
    CIRCULA_TRY(const auto* recall, source_.history(key_of("recall", id)));
    json::object facts;
    copy_fact(facts, "by", order->first(), "regulator");
    if (target != title_) facts["source"] = target;
    copy_fact(facts, "data", freeze, "data");
    copy_fact(facts, "with_products", freeze, "with_products");
    copy_fact(facts, "reason", freeze, "reason");
    copy_fact(facts, "document", object_at(freeze, "document"), "digest");
    events_.push_back({issued, recall->events.empty() ? "frozen" : "recalled", id, facts, !is_lifted});
    if (!is_lifted) return {};
    facts = {{"by", text_at(order->last(), "lifted_by")},
             {"reason", text_at(order->last(), "lifted_because")}};
    if (target != title_) facts["source"] = target;
    events_.push_back({last, "unfrozen", id, facts});
    return {};
  }

  HistorySource& source_;
  std::string title_;
  std::vector<StoryEvent> events_;
};

}  // namespace

void copy_fact(json::object& facts, std::string_view name, const json::object& fields,
               std::string_view field) {
  if (const json::value* value = fields.if_contains(field)) facts[name] = *value;
}

std::vector<std::pair<std::string, std::uint64_t>> ever_listed(const SubjectHistory& history,
                                                               std::string_view list,
                                                               std::string_view member) {
  std::vector<std::pair<std::string, std::uint64_t>> found;
  std::set<std::string> seen;
  for (const SubjectEvent& event : history.events) {
    for (const json::value& item : array_at(event.fields, list)) {
      const std::string id =
          item.is_string() ? std::string(item.get_string()) : text_at(object_in(item), member);
      if (seen.insert(id).second) found.emplace_back(id, event.row.log_index);
    }
  }
  return found;
}

Result<std::vector<DataList>> data_lists(HistorySource& source, const std::string& title) {
  CIRCULA_TRY(const auto* registered, source.history(title_subject(title)));
  CIRCULA_TRY(const auto* entries, source.history(key_of("title", title)));
  std::vector<DataList> lists;
  const std::string own =
      text_at(object_at(object_at(registered->first(), "description"), "content"), "digest");
  if (own.empty()) return lists;
  lists.push_back({own, nullptr, 0, UINT64_MAX});
  for (const SubjectEvent& event : entries->events) {
    const std::string group = text_at(event.fields, "grouped");
    if (group.empty() || group == lists.back().digest) continue;
    if (lists.size() > 1) lists.back().until = event.row.log_index;
    lists.push_back({group, nullptr, event.row.log_index, UINT64_MAX});
  }
  for (DataList& list : lists) {
    CIRCULA_TRY(const auto* history, source.history("data/" + list.digest));
    list.history = history;
  }
  return lists;
}

Result<std::vector<StoryEvent>> freeze_events(HistorySource& source, const std::string& title) {
  return Freezes(source, title).find();
}

}  // namespace circula::cli
