#include "ledger/assets/freeze_scope.h"

#include <algorithm>

#include "ledger/assets/cleared_titles.h"
#include "ledger/assets/product.h"
#include "ledger/assets/title.h"
#include "ledger/assets/unfrozen.pb.h"
#include "ledger/assets/version_ancestors.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/money/frozen.h"
#include "ledger/state/parsed_fields.h"

namespace circula::ledger {
namespace {

constexpr std::uint16_t kEffectUnfrozen = 3304;

enum class Reach : std::uint8_t { kItself, kProducts };

// Returns true for a covering order that the search should pass over. Empty: none is passed over.
using SkipOrder = std::function<bool(const StandingOrder&)>;

std::optional<Veto> freeze_among(Execution& execution,
                                 const google::protobuf::RepeatedPtrField<std::string>& orders, Reach reach,
                                 const std::string& target, const SkipOrder& skip) {
  for (const std::string& id : orders) {
    const auto order = execution.must_read<proto::RegOrderState>(reg_order_key(short_id(id)));
    const bool inherited = reach == Reach::kProducts;
    if (inherited && !order.freeze().with_products()) continue;
    if (skip && skip({short_id(id), order.regulator()})) continue;
    return Veto{
        frozen_error(UserMessage(target), id, order.regulator(), {}),
        VetoCause{object_text(ObjectKind::kRegOrder, short_id(id)), order.regulator(), target, inherited}};
  }
  return std::nullopt;
}

std::optional<Veto> freeze_of_data(Execution& execution, const std::string& data, Reach reach,
                                   const std::string& target, const SkipOrder& skip) {
  if (data.empty()) return std::nullopt;
  const auto state = execution.read<proto::DataState>(data_key(Digest::from(crypto::as_bytes(data))));
  return state ? freeze_among(execution, state->reg_orders(), reach, target, skip) : std::nullopt;
}

std::optional<Veto> freeze_of_title(Execution& execution, const ShortId& id, Reach reach,
                                    const SkipOrder& skip = {}) {
  const auto registered = read_registered(execution, id);
  if (!registered) return std::nullopt;
  const proto::TitleState title = title_of(execution, *registered);
  const std::string target = registered->text();
  if (auto found = freeze_among(execution, title.reg_orders(), reach, target, skip)) return found;
  for (const std::string& data : {title.data(), title.grouped()}) {
    if (auto found = freeze_of_data(execution, data, reach, target, skip)) return found;
  }
  return std::nullopt;
}

void append_sources(const proto::AssetDescription& description, std::vector<ShortId>& upstream) {
  for (const proto::AssetSource& source : description.sources()) {
    if (source.asset().empty()) continue;
    const ShortId named = short_id(source.asset());
    if (std::ranges::find(upstream, named) == upstream.end()) upstream.push_back(named);
  }
}

// Adds indirect sources, breadth first. Earlier rules did not limit their depth, so the search stops beyond the limit.
std::vector<ShortId> with_all_sources(Execution& execution, std::vector<ShortId> upstream) {
  for (std::size_t next = 0; next < upstream.size() && upstream.size() <= kProductAncestorsMax; ++next) {
    const ShortId id = upstream[next];
    ClearedTitles::examine(execution, ClearedTitles::Of::kSources, id, [&] {
      const auto asset = execution.read<proto::AssetState>(asset_key(id));
      if (asset) append_sources(asset->description(), upstream);
      return !asset || std::ranges::all_of(asset->description().sources(),
                                           [](const auto& source) { return source.asset().empty(); });
    });
  }
  return upstream;
}

std::optional<Veto> first_freeze(Execution& execution, const Target& target, const SkipOrder& skip) {
  if (target.kind == Target::Kind::kData)
    return freeze_of_data(execution, target.digest, Reach::kItself, "the data", skip);
  if (auto found = freeze_of_title(execution, target.id, Reach::kItself, skip)) return found;
  for (const ShortId& id : upstream_titles(execution, target)) {
    std::optional<Veto> found;
    ClearedTitles::examine(execution, ClearedTitles::Of::kFreezes, id, [&] {
      found = freeze_of_title(execution, id, Reach::kProducts, skip);
      return !found && !skip;  // `skip` may have passed over an order
    });
    if (found) return found;
  }
  return std::nullopt;
}

std::optional<Veto> freeze_guard(Execution& execution, const Target& target) {
  return first_freeze(execution, target, {});
}

// A recall may be permanent, so it must not trap the buyers' money.
std::optional<Veto> unwinding_guard(Execution& execution, const Target& target) {
  if (!execution.rules().has(Feature::kRecalls)) return freeze_guard(execution, target);
  return first_freeze(execution, target,
                      [&](const StandingOrder& order) { return execution.exists(recall_key(order.id)); });
}

// The digests under which a title is listed: its own and its group's. A product has none.
std::vector<std::string> listed_digests(Execution& execution, const ShortId& id) {
  const auto registered = read_registered(execution, id);
  if (!registered || registered->asset() == nullptr) return {};
  const proto::TitleState title = title_of(execution, *registered);
  if (title.grouped().empty()) return {title.data()};
  return {title.data(), title.grouped()};
}

// Anybody can apply with a public digest, so freezing an application must not extend a regulator's jurisdiction.
bool binds_twin(Execution& execution, const std::string& regulator, const Registered& application,
                const Target& twin) {
  const proto::TitleState frozen = title_of(execution, application);
  const auto has_applied = [&](const std::string& oid) {
    return std::ranges::count(frozen.applicants(), oid) != 0;
  };
  if (twin.kind == Target::Kind::kData)
    return has_applied(twin.oid) || has_jurisdiction_over(execution, regulator, twin.oid);
  const auto registered = must(read_registered(execution, twin.id));
  const RegionAndIndustry place = supervised_place(execution, registered);
  return has_jurisdiction_in(execution, regulator, place) ||
         std::ranges::any_of(title_of(execution, registered).applicants(), has_applied);
}

// Another title to the same data would replace a frozen one, whichever organisation holds it.
std::optional<Veto> frozen_twin_guard(Execution& execution, const Target& target) {
  if (!execution.rules().has(Feature::kFrozenTwins)) return std::nullopt;
  const auto digests =
      target.kind == Target::Kind::kData ? std::vector{target.digest} : listed_digests(execution, target.id);
  for (const std::string& data : digests) {
    for (const ShortId& twin : listed_titles(execution, data)) {
      // A mere application must not extend its source's freeze to somebody else's data.
      const auto listed = read_registered(execution, twin);
      if (!listed) continue;
      const auto is_out_of_scope = [&](const StandingOrder& order) {
        return !binds_twin(execution, order.regulator, *listed, target);
      };
      auto found = !listed->certificate().empty()
                       ? freeze_guard(execution, Target::title(twin))
                       : freeze_of_title(execution, twin, Reach::kItself, is_out_of_scope);
      if (found) return found;
    }
  }
  return std::nullopt;
}

std::optional<Veto> frozen_account_guard(Execution& execution, const Target& target) {
  if (!execution.rules().has(Feature::kFrozenReserves)) return std::nullopt;
  const auto frozen = frozen_by(execution, target.oid, {target.exchange, target.currency});
  if (!frozen) return std::nullopt;
  return Veto{frozen_error(UserMessage("the account of {}", target.oid), frozen->reg_order(),
                           frozen->regulator(), {})};
}

SubjectKey unfrozen_data_key(const std::string& data) {
  return unfrozen_key(Digest::from(crypto::as_bytes(data)));
}

std::int64_t last_lifting_of(Execution& execution, const ShortId& id, Reach reach) {
  const auto lifted_at_s = [&](const SubjectKey& key) {
    const auto state = execution.read<proto::UnfrozenState>(key).value_or(proto::UnfrozenState());
    return reach == Reach::kItself ? state.lifted_at_s() : state.products_lifted_at_s();
  };
  std::int64_t last_s = lifted_at_s(unfrozen_key(id));
  for (const std::string& data : listed_digests(execution, id))
    last_s = std::max(last_s, lifted_at_s(unfrozen_data_key(data)));
  return last_s;
}

constexpr Action kFrozenActions[] = {Action::kAdopt,     Action::kCertify,  Action::kGroup,
                                     Action::kChange,    Action::kTransfer, Action::kLicense,
                                     Action::kDerive,    Action::kList,     Action::kSell,
                                     Action::kPlaceHold, Action::kDeliver,  Action::kSettle};
constexpr Action kUnwindingActions[] = {Action::kReleaseHold, Action::kTerminate};
constexpr Action kTwinActions[] = {Action::kAdopt, Action::kCertify, Action::kGroup};
constexpr Action kAccountActions[] = {Action::kSpendHold};
constexpr Guard kFreezeGuards[] = {{kFrozenActions, freeze_guard},
                                   {kUnwindingActions, unwinding_guard},
                                   {kTwinActions, frozen_twin_guard},
                                   {kAccountActions, frozen_account_guard}};

constexpr EffectType kUnfrozenEffects[] = {effect_type<proto::UnfrozenState>(kEffectUnfrozen, "unfrozen")};
constexpr SubjectFields kUnfrozenSubjects[] = {
    subject_fields<proto::UnfrozenState>(SubjectKind::kUnfrozen, "unfrozen/", nothing_at_stake)};

}  // namespace

const Family kFreezeGuardFamily = {"freeze guard", {}, {}, {}, {}, kFreezeGuards};
const Family kUnfrozenFamily = {"unfrozen", {}, kUnfrozenEffects, kUnfrozenSubjects, {}};

Result<void> check_freezes_reach(Execution& execution, const std::set<std::string>& inputs,
                                 const std::string& field) {
  if (!execution.rules().has(Feature::kFrozenDerivatives)) return {};
  std::vector<ShortId> upstream(inputs.size());
  std::ranges::transform(inputs, upstream.begin(), short_id);
  if (with_all_sources(execution, std::move(upstream)).size() <= kProductAncestorsMax) return {};
  return error(Code::E_LIMIT,
               "at most 256 upstream titles are allowed, including the sources of assets; use fewer inputs",
               field);
}

void record_lifting(Execution& execution, const proto::RegFreeze& freeze) {
  if (!execution.rules().has(Feature::kCureAfterFreeze) || (!freeze.has_subject() && !freeze.has_data()))
    return;
  const SubjectKey key =
      freeze.has_data() ? unfrozen_data_key(freeze.data()) : unfrozen_key(short_id(freeze.subject()));
  auto state = execution.read<proto::UnfrozenState>(key).value_or(proto::UnfrozenState());
  state.set_lifted_at_s(execution.time_s());
  if (freeze.with_products()) state.set_products_lifted_at_s(execution.time_s());
  execution.change(key, kEffectUnfrozen, state, state);
}

std::int64_t last_lifting(Execution& execution, const Target& target) {
  std::int64_t last_s = last_lifting_of(execution, target.id, Reach::kItself);
  for (const ShortId& id : upstream_titles(execution, target))
    last_s = std::max(last_s, last_lifting_of(execution, id, Reach::kProducts));
  return last_s;
}

std::vector<ShortId> upstream_titles(Execution& execution, const Target& target) {
  const bool all_derivatives = execution.rules().has(Feature::kFrozenDerivatives);
  if (target.kind == Target::Kind::kTitle && !all_derivatives) return {};
  std::vector<ShortId> upstream;
  if (target.kind == Target::Kind::kVersion) {
    upstream = ancestors_of_version(execution, target.id, target.version);
  } else if (const auto found = read_registered(execution, target.id); found && found->product() != nullptr) {
    const std::uint32_t newest = found->product()->versions();
    upstream = target.kind == Target::Kind::kTitle ? ancestors_of_all_versions(execution, target.id, newest)
                                                   : ancestors_of_version(execution, target.id, newest);
  }
  if (!all_derivatives) return upstream;
  if (const auto asset = read_cached<proto::AssetState>(execution, asset_key(target.id)))
    append_sources(asset->description(), upstream);
  return with_all_sources(execution, std::move(upstream));
}

std::vector<StandingOrder> standing_orders(Execution& execution, const Target& target) {
  std::vector<StandingOrder> orders;
  first_freeze(execution, target, [&](const StandingOrder& order) {
    orders.push_back(order);
    return true;
  });
  return orders;
}

std::vector<StandingOrder> covering_orders(Execution& execution, const ShortId& title) {
  std::vector<StandingOrder> orders;
  for (const Target& target : {Target::newest(title), Target::title(title)}) {
    for (StandingOrder& order : standing_orders(execution, target)) {
      if (std::ranges::count(orders, order.id, &StandingOrder::id) == 0) orders.push_back(std::move(order));
    }
  }
  return orders;
}

}  // namespace circula::ledger
