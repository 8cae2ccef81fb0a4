// GET /v1/entitlements: who may obtain data now (docs/reference/api.md, "Entitlements").
#include <boost/algorithm/string/split.hpp>
#include <boost/json/array.hpp>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/entitlements.h"
#include "ledger/format/subject.h"
#include "node/api/access.h"
#include "node/api/context.h"
#include "node/api/parameters.h"
#include "node/api/subject_view.h"
#include "node/api/subscription_view.h"
#include "node/api/subscriptions.h"
#include "node/api/views.h"
#include "node/messages/message_json.h"

namespace circula::node::api {
namespace {

using ledger::Code;

ledger::Result<std::vector<std::string>> entitlement_list(const Request& request, const std::string& name) {
  std::vector<std::string> items;
  if (const std::string list = request.query_value(name).value_or(""); !list.empty())
    boost::split(items, list, [](char c) { return c == ','; });
  if (items.size() <= ledger::kEntitlementQuestionsMax) return items;
  return ledger::error(
      Code::E_REQUEST,
      UserMessage("more than {} subjects; split the request", ledger::kEntitlementQuestionsMax), name);
}

// A short id is refused, because resolving it would reveal whether a private subject exists.
ledger::Result<ledger::SubjectKey> entitling_subject(std::string_view typed) {
  const std::size_t slash = typed.find('/');
  const std::string_view kind = typed.substr(0, slash);
  const auto name = ledger::parse_object_name(typed.substr(slash + 1));
  if (name && (kind == "contract" || kind == "grant" || kind == "share") &&
      ledger::object_of(kind) == name->kind)
    return ledger::key_parts::join(kind, name->id);
  return ledger::error(Code::E_REQUEST, "each subject must be contract/, grant/ or share/ and a full id",
                       "of");
}

boost::json::object disallowed_view(const ledger::Error& refusal) {
  return {{"allowed", false},
          {"code", ledger::name(refusal.code)},
          {"detail", refusal.detail.text()},
          {"message", message_json(refusal.detail)}};
}

boost::json::object permission_view(const ledger::Result<ledger::Permission>& permission) {
  if (!permission) return disallowed_view(permission.error());
  boost::json::object view{{"allowed", true}, {"end_s", std::to_string(permission->end_s)}};
  view["milestones"] = boost::json::array(permission->milestones.begin(), permission->milestones.end());
  if (const auto& renewal = permission->renewal)
    view["renewal"] = {
        {"contract", ledger::object_text(ledger::ObjectKind::kContract, renewal->contract)},
        {"version", number_text(renewal->version)},
        {"milestones", boost::json::array(renewal->milestones.begin(), renewal->milestones.end())}};
  if (permission->updates_end_s != 0) view["updates_end_s"] = std::to_string(permission->updates_end_s);
  if (!permission->units_max) return view;
  view["units_max"] = number_text(*permission->units_max);
  view["units"] = number_text(permission->units);
  return view;
}

ledger::Result<boost::json::object> entitlement_view(const Backend& backend, const ledger::SubjectKey& key,
                                                     const ledger::Result<ledger::Entitlement>& found) {
  boost::json::object view = subject_reference(backend, key);
  if (!found) {
    for (const char* way : {"files", "api"}) view[way] = disallowed_view(found.error());
    return view;
  }
  CIRCULA_TRY(const auto subject, backend.subject(key));
  view["version"] = number_text(subject ? subject->count() : 0);
  view["provider"] = found->provider;
  view["recipient"] = found->recipient;
  view["title"] = found->title;
  view["title_version"] = found->title_version;
  view["files"] = permission_view(found->files);
  view["api"] = permission_view(found->api);
  return view;
}

boost::json::object key_entitlement_view(const crypto::PublicKey& key,
                                         const ledger::Result<ledger::KeyEntitlement>& found) {
  boost::json::object view = found ? boost::json::object{{"allowed", true},
                                                         {"oid", found->oid},
                                                         {"end_s", std::to_string(found->end_s)}}
                                   : disallowed_view(found.error());
  view["public_key"] = hex_text(key.view());
  return view;
}

Answer list_entitlements(Context& context, const Request& request) {
  const Backend& backend = context.backend;
  CIRCULA_TRY(auto subjects, entitlement_list(request, "of"));
  for (std::string& subject : subjects) {
    CIRCULA_TRY(subject, entitling_subject(subject));
  }
  CIRCULA_TRY(const auto keys, key_list_parameter(request, "keys", ledger::kEntitlementQuestionsMax));
  // The time of an idle chain does not advance.
  const bool is_scripted = backend.genesis().message().clock() == ledger::proto::CLOCK_SCRIPTED;
  const std::uint64_t now_ms =
      std::max(backend.status().ledger_time_ms, is_scripted ? 0 : context.options.now_ms());
  const Caller caller = Caller::of(backend, request.caller);
  std::vector<ledger::SubjectKey> readable;
  std::ranges::copy_if(subjects, std::back_inserter(readable),
                       [&](const auto& key) { return caller.may_read_subject(key); });
  CIRCULA_TRY(const auto found,
              ledger::find_entitlements(backend.genesis(), backend.reader(), now_ms, readable, keys,
                                        monthly_contracts(context.followed)));

  boost::json::array subject_views, key_views;
  SubscriptionReader subscriptions(backend, caller, monthly_contracts(context.followed));
  for (const ledger::SubjectKey& key : subjects) {
    const auto at = static_cast<std::size_t>(std::ranges::find(readable, key) - readable.begin());
    CIRCULA_TRY(auto view, entitlement_view(backend, key,
                                            at < readable.size() ? found.subjects[at] : Caller::not_party()));
    CIRCULA_TRY(subscriptions.put(view, key));
    subject_views.push_back(std::move(view));
  }
  for (std::size_t at = 0; at < keys.size(); ++at)
    key_views.push_back(key_entitlement_view(keys[at], found.keys[at]));
  boost::json::object answer{{"clock", is_scripted ? "scripted" : "wall"},
                             {"entitlements", std::move(subject_views)},
                             {"keys", std::move(key_views)}};
  put_time(answer, "time", now_ms);
  return json_answer(answer);
}

}  // namespace

Routes entitlement_routes(const ContextPtr& context) {
  return {{Method::get,
           "/v1/entitlements",
           Visibility::party,
           {"listEntitlements",
            "Check whether contracts, licences, sharing requests and keys currently allow access to data",
            "Entitlements"},
           queued(context, ReadQueue::kScan,
                  [context](const Request& request) { return list_entitlements(*context, request); }),
           {{"of", "comma-separated keys of contracts, standalone licences or sharing requests"},
            {"keys", "comma-separated public keys"}}}};
}

}  // namespace circula::node::api
