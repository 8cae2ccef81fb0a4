// GET /v1/reports/assets: the candidates for an asset report, which clients compute from proofs
// (docs/reference/api.md, "Reports").
//
// The selection is unverified. Proving it complete would make every transfer write a subject for each holder.
#include <boost/json/value_from.hpp>

#include "crypto/try.h"
#include "ledger/trade/contract.pb.h"
#include "node/api/parameters.h"
#include "node/api/stored_fields.h"
#include "node/api/views.h"
#include "node/views/disposals_view.h"
#include "node/views/related_lists.h"

namespace circula::node::api {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;
using ledger::SubjectKey;
using ledger::SubjectKind;
using HoldingKeys = std::vector<SubjectKey>;

constexpr std::size_t kHoldingKeysMax = 1'000'000;

// The licences that the holder has granted, its rights, and the rights that it has disposed of since `first_entry`.
Result<HoldingKeys> holding_keys(views::Follower& followed, const std::string& holder,
                                 std::uint64_t first_entry) {
  CIRCULA_TRY(const auto rows, followed.read());
  CIRCULA_TRY(auto keys, views::disposals_since(rows, holder, first_entry, kHoldingKeysMax + 1));
  for (const views::RelatedList& list : {views::RelatedList{holder, SubjectKind::kRight},
                                         {views::granted_by(holder), SubjectKind::kLicence}}) {
    CIRCULA_TRY(auto places, views::related_places(rows, list, {}, kHoldingKeysMax + 1));
    for (views::RelatedPlace& place : places) keys.push_back(std::move(place.key));
  }
  if (keys.size() <= kHoldingKeysMax) return keys;
  return error(Code::E_LIMIT,
               UserMessage("the organisation has more than {} rights, transfers and licences; use "
                           "income statements and title extracts instead",
                           kHoldingKeysMax));
}

Result<std::set<SubjectKey>> asset_candidates(const Backend& backend, const Caller& caller,
                                              const std::string& holder, const HoldingKeys& keys,
                                              std::uint64_t time_ms) {
  CIRCULA_TRY(const auto income, backend.index().subjects("income/" + holder + "/", {}, kLimitMax));
  std::set<SubjectKey> candidates(income.begin(), income.end());
  for (const SubjectKey& key : keys) {
    if (ledger::kind_of(key) == SubjectKind::kRight) {
      const std::string id = key.substr(key.find('/') + 1, 2 * ledger::ShortId::kSize);
      CIRCULA_TRY(const auto product, backend.subject(ledger::product_key(id)));
      candidates.insert(product ? ledger::product_key(id) : ledger::asset_key(id));
      continue;
    }
    CIRCULA_TRY(const auto licence, stored_fields<ledger::proto::LicenceState>(backend, key));
    if (licence && ledger::ledger_ms(licence->terms().to_s()) >= time_ms && caller.may_read_subject(key))
      candidates.insert(key);
  }
  return candidates;
}

Answer list_asset_candidates(Context& context, const Request& request) {
  const Backend& backend = context.backend;
  const Caller caller = Caller::of(backend, request.caller);
  const std::string holder = request.query_value("holder").value_or(caller.oid());
  if (!caller.may_read({holder}) || !read<ledger::proto::OrgState>(backend, ledger::org_key(holder)))
    return Caller::not_party();
  CIRCULA_TRY(const auto before_ms, time_parameter(request, "before"));
  CIRCULA_TRY(const auto first_entry, point_parameter(backend, request, "before", PointSense::kBound, 0));
  CIRCULA_TRY(const auto keys, holding_keys(context.followed, holder, first_entry));
  CIRCULA_TRY(const auto candidates, asset_candidates(backend, caller, holder, keys,
                                                      std::min(before_ms, backend.status().ledger_time_ms)));
  return json_answer({{"holder", holder}, {"candidates", boost::json::value_from(candidates)}});
}

}  // namespace

Routes asset_report_routes(const ContextPtr& context) {
  const Answering list = [context](const Request& request) {
    return list_asset_candidates(*context, request);
  };
  return {{Method::get,
           "/v1/reports/assets",
           Visibility::party,
           {"listAssetCandidates", "List the titles, licences and income that an asset report must examine",
            "AssetCandidates"},
           queued(context, ReadQueue::kReport, list, Reads::kFinal),
           {{"holder", "the holder's oid (default: the caller's organisation)"},
            {"before", "end of the reporting period, exclusive: a month, a date or a time", "", true}},
           {},
           {Code::E_NOT_PARTY, Code::E_LIMIT, Code::E_QUOTA, Code::E_UNAVAILABLE, Code::E_NO_VIEWS}}};
}

}  // namespace circula::node::api
