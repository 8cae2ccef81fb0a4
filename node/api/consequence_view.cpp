#include "node/api/consequence_view.h"

#include <algorithm>
#include <boost/json.hpp>

#include "node/api/views.h"
#include "node/messages/message_json.h"

namespace circula::node::api {

boost::json::array usages_view(ledger::Usages usages) {
  constexpr std::string_view kNames[] = {"", "officer", "cdo", "finance", "system", "audit"};
  boost::json::array names;
  for (unsigned usage = 1; usage < std::size(kNames); ++usage) {
    if ((usages & (1U << usage)) != 0) names.emplace_back(kNames[usage]);
  }
  return names;
}

// An effect that names the caller is shown to it. That must not disclose the earlier value of an existing subject.
bool ConsequenceView::may_see(const ledger::SubjectKey& subject) const {
  if (caller_.may_read_subject(subject)) return true;
  if (!shown_.contains(subject)) return false;
  const auto stored = backend_.subject(subject);
  return stored && !*stored;
}

boost::json::array ConsequenceView::of(const ledger::DryRun& run,
                                       std::span<const ledger::Requirement> policies,
                                       bool omits_accounts) const {
  constexpr std::string_view kKinds[] = {"unusual", "money", "change", "irreversible", "deadline", "next"};
  const auto is_hidden = [&](const ledger::SubjectKey& subject) {
    return (omits_accounts && ledger::kind_of(subject) == ledger::SubjectKind::kAccount) || !may_see(subject);
  };
  boost::json::array all;
  const auto add = [&all](std::string_view kind, std::string_view code, boost::json::object values) {
    boost::json::value view = {{"kind", kind}, {"code", code}, {"values", std::move(values)}};
    if (std::ranges::find(all, view) == all.end()) all.push_back(std::move(view));
  };
  for (const ledger::Consequence& one : run.consequences) {
    if (std::ranges::none_of(one.subjects, is_hidden))
      add(kKinds[static_cast<std::size_t>(one.kind)], one.code, one.values);
  }
  for (const ledger::Requirement& one : policies)
    add("policy", "policy_keys",
        {{"oid", one.oid}, {"usages", usages_view(one.usages)}, {"count", one.count}});
  return all;
}

boost::json::array ConsequenceView::hazards_of(const ledger::DryRun& run) const {
  boost::json::array all;
  for (const ledger::Hazard& hazard : run.hazards) {
    if (!std::ranges::all_of(hazard.subjects, std::bind_front(&ConsequenceView::may_see, this))) continue;
    boost::json::object view{{"name", hazard.name}};
    put_detail(view, hazard.detail);
    if (const auto& question = hazard.unless_served)
      view["unless_served"] = {{"process", question->process}, {"path", question->path}};
    if (std::ranges::count(all, boost::json::value(view)) == 0) all.emplace_back(std::move(view));
  }
  return all;
}

}  // namespace circula::node::api
