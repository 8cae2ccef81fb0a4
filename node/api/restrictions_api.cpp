// GET /v1/restrictions: why assets, products or listings cannot be sold now (docs/reference/api.md, "Subjects").
#include <boost/json/array.hpp>

#include "crypto/try.h"
#include "ledger/duties/recall.pb.h"
#include "ledger/restrictions.h"
#include "ledger/values/object_id.h"
#include "node/api/access.h"
#include "node/api/context.h"
#include "node/api/parameters.h"
#include "node/api/subject_view.h"
#include "node/api/views.h"
#include "node/messages/message_json.h"

namespace circula::node::api {
namespace {

using ledger::Code;
using ledger::error;

// Bounds the work of one request: each subject can have 256 sources.
constexpr std::size_t kRestrictionSubjectsMax = 25;

ledger::Result<std::vector<ledger::SubjectKey>> subjects_to_check(const Backend& backend,
                                                                  std::string_view list) {
  std::vector<ledger::SubjectKey> keys;
  do {
    if (keys.size() == kRestrictionSubjectsMax)
      return error(Code::E_REQUEST,
                   UserMessage("more than {} subjects; split the request", kRestrictionSubjectsMax), "of");
    const std::string_view typed = list.substr(0, list.find(','));
    list.remove_prefix(std::min(typed.size() + 1, list.size()));
    // Checked first, because resolving a short id of a private kind would reveal whether it exists.
    if (!typed.starts_with("asset/") && !typed.starts_with("product/") && !typed.starts_with("listing/"))
      return error(Code::E_REQUEST,
                   UserMessage("subject {} must start with asset/, product/ or listing/", keys.size() + 1),
                   "of");
    const std::size_t slash = typed.find('/');
    auto key = subject_key_in_path(backend, typed.substr(0, slash), typed.substr(slash + 1),
                                   [](const ledger::SubjectKey&) { return true; });
    if (!key) return key.error();
    keys.push_back(std::move(*key));
  } while (!list.empty());
  return keys;
}

boost::json::object restriction_view(const Backend& backend, const ledger::Restriction& restriction) {
  boost::json::object view = subject_reference(backend, restriction.subject);
  view["code"] = ledger::name(restriction.refusal.code);
  put_detail(view, restriction.refusal.detail);
  if (const auto& cause = restriction.cause; cause && restriction.refusal.code == Code::E_FROZEN) {
    view["freeze"] = boost::json::object{{"target", cause->restricted},
                                         {"reg_order", cause->object},
                                         {"regulator", cause->imposed_by},
                                         {"inherited", cause->inherited}};
    const auto order = ledger::parse_object_id(ledger::ObjectKind::kRegOrder, cause->object);
    if (order && read<ledger::proto::RecallState>(backend, ledger::recall_key(*order)))
      view["freeze"].as_object()["recall"] = true;
  }
  return view;
}

Answer list_restrictions(const Backend& backend, const Request& request) {
  const auto keys = subjects_to_check(backend, request.query_value("of").value_or(""));
  if (!keys) return keys.error();
  const std::uint64_t now_ms = backend.status().ledger_time_ms;
  const ledger::SubjectReader reader = backend.reader();
  const auto found = ledger::find_restrictions(backend.genesis(), reader, now_ms, *keys);
  if (!found) return found.error();
  boost::json::object answer;
  put_time(answer, "ledger_time", now_ms);
  boost::json::array& shown = answer["restrictions"].emplace_array();
  for (const ledger::Restriction& restriction : *found)
    shown.push_back(restriction_view(backend, restriction));
  boost::json::array& freezes = answer["freezes"].emplace_array();
  for (const ledger::SubjectKey& key : *keys) {
    if (ledger::kind_of(key) == ledger::SubjectKind::kListing) continue;
    CIRCULA_TRY(const auto orders, ledger::find_freezes(backend.genesis(), reader, now_ms, key));
    for (const ledger::ShortId& order : orders) {
      freezes.emplace_back(subject_reference(backend, key)).as_object()["reg_order"] =
          ledger::object_text(ledger::ObjectKind::kRegOrder, order);
    }
  }
  return json_answer(answer);
}

}  // namespace

Routes restriction_routes(const ContextPtr& context) {
  return {{Method::get,
           "/v1/restrictions",
           Visibility::public_,
           {"listRestrictions", "List the restrictions that block a sale, including inherited ones",
            "Restrictions"},
           queued(context, ReadQueue::kScan,
                  [context](const Request& request) { return list_restrictions(context->backend, request); }),
           {{"of", "comma-separated keys of assets, products or listings", "", true}},
           {},
           {Code::E_NOT_FOUND}}};
}

}  // namespace circula::node::api
