// GET /v1/unused and /v1/unused/items: data that has never been used (docs/reference/api.md, "Market").
#include "crypto/try.h"

#include <fmt/core.h>

#include "ledger/sharing/catalogue.pb.h"
#include "ledger/values/organisation_code.h"
#include "node/api/access.h"
#include "node/api/context.h"
#include "node/api/parameters.h"
#include "node/api/stored_fields.h"
#include "node/api/subject_view.h"
#include "node/api/views.h"
#include "node/views/unused_rows.h"

namespace circula::node::api {
namespace {

using ledger::Code;
using ledger::error;

Answer list_unused_totals(const Backend& backend, const Request& request, const ledger::WriteBehind& rows) {
  CIRCULA_TRY(const auto limit, limit_parameter(request));
  CIRCULA_TRY(auto totals, views::unused_totals(rows, request.query_value("cursor").value_or(""), limit + 1));
  boost::json::object answer;
  if (totals.size() > limit) {
    answer["next"] = fmt::format("/v1/unused?limit={}&cursor={}", limit, totals.back().group.text());
    totals.pop_back();
  }
  boost::json::array& groups = answer["groups"].emplace_array();
  for (const auto& [group, total, unused] : totals) {
    const auto holder = read<ledger::proto::OrgState>(backend, ledger::org_key(group.holder));
    if (!holder) continue;
    groups.push_back(
        {{"holder", group.holder},
         {"name", holder->profile().name()},
         {"kind", group.kind},
         {"province", group.kind == "asset" ? group.province : holder->profile().region().substr(0, 2)},
         {"total", total},
         {"unused", unused}});
  }
  return json_answer(answer);
}

std::string unused_item_title(const Backend& backend, const ledger::SubjectKey& key) {
  if (ledger::kind_of(key) == ledger::SubjectKind::kAsset) {
    const auto asset = read<ledger::proto::AssetState>(backend, key);
    return asset ? asset->description().title() : "";
  }
  const auto entry = read<ledger::proto::CatalogueState>(backend, key);
  return entry ? entry->content().name() : "";
}

Answer list_unused_items(const Backend& backend, const Request& request, views::HeldViews& rows) {
  CIRCULA_TRY(const auto limit, limit_parameter(request));
  const auto given = [&request](const char* name) { return request.query_value(name).value_or(""); };
  const views::UnusedGroup group{given("holder"), given("kind"),
                                 given("kind") == "asset" ? given("province") : ""};
  if (!ledger::check_oid(group.holder))
    return error(Code::E_REQUEST, "the holder must be an organisation code", "holder");
  if (group.kind != "asset" && group.kind != "catalogue")
    return error(Code::E_REQUEST, "the kind must be asset or catalogue", "kind");
  if (!group.province.empty() &&
      (group.province.size() != 2 || group.province.find_first_not_of("0123456789") != std::string::npos))
    return error(Code::E_REQUEST, "the province must be 2 digits, or empty for nationwide data", "province");
  CIRCULA_TRY(auto keys, views::unused_items(rows, group, given("cursor"), limit + 1));
  rows.release();
  boost::json::object answer;
  if (keys.size() > limit) {
    answer["next"] = fmt::format("/v1/unused/items?holder={}&kind={}&province={}&limit={}&cursor={}",
                                 group.holder, group.kind, group.province, limit, keys.back());
    keys.pop_back();
  }
  boost::json::array& found = answer["found"].emplace_array();
  for (const ledger::SubjectKey& key : keys) {
    boost::json::object item = subject_reference(backend, key);
    item["href"] = "/v1/subjects/" + key;
    item["title"] = unused_item_title(backend, key);
    found.push_back(std::move(item));
  }
  return json_answer(answer);
}

}  // namespace

Routes unused_routes(const ContextPtr& context) {
  const auto backend = std::cref(context->backend);
  return {{Method::get,
           "/v1/unused",
           Visibility::public_,
           {"listUnused", "Count unused assets and catalogue entries by holder and province", "Unused"},
           when_followed(context, std::bind_front(list_unused_totals, backend)),
           {{"limit", "the page size", "Limit"}, {"cursor", "the cursor from the previous page's `next`"}},
           {},
           {Code::E_QUOTA, Code::E_UNAVAILABLE, Code::E_NO_VIEWS}},
          {Method::get,
           "/v1/unused/items",
           Visibility::public_,
           {"listUnusedItems", "List a holder's unused assets or catalogue entries", "Found"},
           when_followed(context, std::bind_front(list_unused_items, backend)),
           {{"holder", "the holder's oid", "", true},
            {"kind", "asset or catalogue", "", true},
            {"province", "the province of the assets; empty for nationwide data"},
            {"limit", "the page size", "Limit"},
            {"cursor", "the cursor from the previous page's `next`"}},
           {},
           {Code::E_QUOTA, Code::E_UNAVAILABLE, Code::E_NO_VIEWS}}};
}

}  // namespace circula::node::api
