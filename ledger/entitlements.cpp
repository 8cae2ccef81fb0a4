#include "ledger/entitlements.h"

#include <algorithm>
#include <ranges>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/assets/registered.h"
#include "ledger/chain_context.h"
#include "ledger/hazards/hazards.h"
#include "ledger/market/tariff.h"
#include "ledger/members/identity.h"
#include "ledger/members/suspension.h"
#include "ledger/metering/usage.pb.h"
#include "ledger/sharing/sharing_checks.h"
#include "ledger/trade/hold.h"
#include "ledger/trade/lending.pb.h"
#include "ledger/trade/licence.h"
#include "ledger/trade/monthly.h"
#include "ledger/trade/paid_months.h"
#include "ledger/trade/renewal.h"

namespace circula::ledger {
namespace {

using LicensedModes = google::protobuf::RepeatedField<int>;

// Calls `permit` for files and for the API, each with the first of its modes that the terms allow.
template <class Permit>
void permit_by_mode(Entitlement& entitlement, const LicensedModes& modes, const Permit& permit) {
  const auto first_of = [&](std::initializer_list<proto::DeliveryMode> wanted,
                            const char* refusal) -> Result<Permission> {
    const auto mode = std::ranges::find_first_of(wanted, modes);
    if (mode == wanted.end()) return error(Code::E_SCOPE_EXCEEDS, refusal);
    return permit(*mode);
  };
  entitlement.files = first_of({proto::DELIVERY_MODE_FILE, proto::DELIVERY_MODE_REPORT},
                               "the terms do not allow delivery as a file");
  entitlement.api = first_of({proto::DELIVERY_MODE_API}, "the terms do not allow delivery through an API");
}

Result<void> check_enforceable(Execution& execution, const Entitlement& entitlement,
                               const proto::LicenceTerms& terms, const std::string& exchange = {}) {
  CIRCULA_TRY(check_active_at(execution, entitlement.provider, exchange, {}));
  CIRCULA_TRY(check_active_at(execution, entitlement.recipient, exchange, {}));
  if (terms.uses_max() == 0) return {};
  return error(Code::E_TERMS,
               "the licence limits the number of uses, which a connector cannot count; agree another way of "
               "delivery, or a licence without that limit");
}

Result<void> check_data_not_frozen(Execution& execution, const ShortId& title, std::uint32_t version) {
  if (auto hazard = frozen_data_hazard(execution, title, version))
    return error(Code::E_FROZEN, hazard->detail);
  return {};
}

bool lacks_funds(Execution& execution, const LiveContract& contract, std::uint32_t n) {
  const auto status = contract.state.milestones(static_cast<int>(n) - 1).status();
  return !contract.is_free() && status <= proto::CONTRACT_STATUS_FUNDED &&
         !live_hold(execution, contract.id, n);
}

Result<Permission> with_delivered_milestones(Execution& execution, const LiveContract& contract,
                                             Seconds end_s) {
  Permission permission{end_s};
  bool is_funded = false;
  for (std::uint32_t n = 1; const proto::MilestoneState& milestone : contract.state.milestones()) {
    if (has_standing_delivery(milestone)) permission.milestones.push_back(n);
    is_funded = is_funded || (!has_ended(milestone) && !lacks_funds(execution, contract, n));
    ++n;
  }
  if (!permission.milestones.empty()) return permission;
  if (is_funded) return error(Code::E_NOT_DELIVERED, "the seller has not completed the delivery yet");
  return error(Code::E_NOT_FUNDED, "the contract is not funded; the buyer must place a hold");
}

// The rules let a month be delivered only once it has begun, so a funded one leaves the connector time for that.
Result<Permission> permit_paid_months(Execution& execution, const LiveContract& contract,
                                      Seconds paid_until_s, Seconds end_s) {
  constexpr Seconds kHandover = 3600;
  const auto next = std::ranges::find_if_not(contract.state.milestones(), has_standing_delivery);
  const bool is_renewing =
      next != contract.state.milestones().end() && !has_ended(*next) && !next->rejected() &&
      !lacks_funds(execution, contract,
                   static_cast<std::uint32_t>(next - contract.state.milestones().begin()) + 1);
  end_s = std::min(end_s, paid_until_s + (is_renewing ? kHandover : 0));
  if (execution.time_s() < end_s || next == contract.state.milestones().begin())
    return with_delivered_milestones(execution, contract, end_s);
  if (is_renewing || (next != contract.state.milestones().end() && next->rejected() && !has_ended(*next)))
    return error(Code::E_NOT_DELIVERED, "the seller has not delivered this month yet");
  return error(Code::E_LICENCE_INACTIVE,
               UserMessage("the paid months ended on {}; buy further months", day_key(paid_until_s - 1)));
}

Result<Permission> permit_fixed_price_calls(Execution& execution, const LiveContract& contract,
                                            Seconds from_s, Seconds end_s) {
  if (const auto paid_until_s = paid_until(execution, contract, from_s))
    return permit_paid_months(execution, contract, *paid_until_s, end_s);
  for (std::uint32_t n = 1; const proto::MilestoneState& milestone : contract.state.milestones()) {
    if (milestone.status() == proto::CONTRACT_STATUS_TERMINATED)
      return error(Code::E_LICENCE_INACTIVE, UserMessage("milestone {} was terminated", n));
    if (lacks_funds(execution, contract, n)) {
      if (execution.time_s() >= milestone.due_s())
        return error(Code::E_NOT_FUNDED,
                     UserMessage("milestone {} is overdue; the buyer must place a hold", n));
      end_s = std::min(end_s, milestone.due_s());
    }
    if (milestone.rejected() && !has_standing_delivery(milestone))
      return error(Code::E_NOT_DELIVERED, UserMessage("the buyer has rejected milestone {}", n));
    ++n;
  }
  return with_delivered_milestones(execution, contract, end_s);
}

Result<Permission> permit_metered_calls(Execution& execution, const LiveContract& contract, Seconds end_s) {
  const Period month = month_around(execution.time_s());
  const auto& milestones = contract.state.milestones();
  const auto current =
      std::ranges::find_if(milestones, [&](const auto& one) { return month.contains(one.due_s()); });
  if (current == milestones.end() || current->status() > proto::CONTRACT_STATUS_DELIVERING)
    return error(Code::E_LICENCE_INACTIVE,
                 UserMessage("the contract has no running month {}", month_key(month.from)));
  const auto n = static_cast<std::uint32_t>(current - milestones.begin()) + 1;
  if (lacks_funds(execution, contract, n))
    return error(Code::E_NOT_FUNDED, UserMessage("the month {} has no hold; the buyer must place one first",
                                                 month_key(month.from)));
  const auto usage = execution.read<proto::UsageState>(usage_key(contract.id, n));
  if (!usage) return error(Code::E_NOT_DELIVERED, "the seller has not started to meter this month yet");
  const auto tariff = must(tariff_of(execution, short_id(usage->listing()), usage->price_version()));
  return Permission{std::min(end_s, month.to),
                    {n},
                    units_within(tariff, usage->budget_minor()),
                    usage->seller_count().units()};
}

Result<Permission> permit_contract(Execution& execution, const Entitlement& entitlement, const ShortId& id,
                                   proto::DeliveryMode mode, const PaidSubscription* subscription) {
  CIRCULA_TRY(const auto contract, live_contract(execution, std::string(id.text()), {}));
  const auto licence = execution.must_read<proto::LicenceState>(licence_key(id));
  const bool is_api = mode == proto::DELIVERY_MODE_API, metered = is_metered(contract.state.milestones(0));
  if (metered && !is_api) return error(Code::E_SCOPE_EXCEEDS, "a metered contract delivers no files");
  CIRCULA_TRY(check_enforceable(execution, entitlement, licence.terms(), contract.state.exchange()));
  CIRCULA_TRY(check_delivery(execution, id, mode, {}));
  CIRCULA_TRY(check_data_not_frozen(execution, short_id(licence.product()), licence.product_version()));
  const Seconds end_s = licence.terms().to_s();
  if (metered) return permit_metered_calls(execution, contract, end_s);
  const bool is_renewal = subscription != nullptr && subscription->terms.front().contract.id != id;
  if (is_api)
    return permit_fixed_price_calls(execution, contract, is_renewal ? subscription->term_of(id).from_s : 0,
                                    end_s);
  CIRCULA_TRY(auto permission, with_delivered_milestones(execution, contract, end_s));
  if (is_renewal) permission.updates_end_s = subscription->term_of(id).until_s;
  return permission;
}

// The newest renewal that permits access extends the contract, so that its tokens keep working.
Result<Permission> permit_with_renewals(Execution& execution, const Entitlement& entitlement,
                                        const ShortId& id, proto::DeliveryMode mode,
                                        const PaidSubscription* subscription) {
  auto own = permit_contract(execution, entitlement, id, mode, subscription);
  if (subscription == nullptr) return own;
  const auto has_lapsed = [&] { return !own && own.error().code == Code::E_LICENCE_INACTIVE; };
  if (has_lapsed() && !subscription->lookup)
    return error(Code::E_UNAVAILABLE, subscription->lookup.error().detail);
  std::optional<Error> newest_refusal;
  for (const PaidTerm& term : std::views::reverse(subscription->terms)) {
    if (term.contract.id == id) break;
    auto renewed = permit_contract(execution, entitlement, term.contract.id, mode, subscription);
    if (renewed) {
      renewed->renewal = {
          term.contract.id, term.version,
          std::exchange(renewed->milestones, own ? own->milestones : std::vector<std::uint32_t>())};
      return renewed;
    }
    if (!newest_refusal && term.until_s > term.from_s) newest_refusal = renewed.error();
  }
  return has_lapsed() && newest_refusal ? *newest_refusal : own;
}

Result<Entitlement> contract_entitlement(Execution& execution, const ShortId& id,
                                         const PaidSubscription* subscription) {
  CIRCULA_TRY(const auto contract, live_contract(execution, std::string(id.text()), {}));
  const auto licence = execution.must_read<proto::LicenceState>(licence_key(id));
  Entitlement entitlement{contract.state.seller(), contract.state.buyer(),
                          must(read_registered(execution, short_id(licence.product()))).text(),
                          licence.product_version()};
  permit_by_mode(entitlement, licence.terms().modes(), [&](proto::DeliveryMode mode) {
    return permit_with_renewals(execution, entitlement, id, mode, subscription);
  });
  return entitlement;
}

Result<Entitlement> grant_entitlement(Execution& execution, const ShortId& id) {
  const auto grant = execution.must_read<proto::GrantState>(grant_key(id));
  const proto::LicenceTerms& terms = grant.terms();
  const auto title = must(read_registered(execution, short_id(grant.subject())));
  Entitlement entitlement{grant.licensor(), grant.licensee(), title.text(),
                          title.product() != nullptr ? title.product()->versions() : 0};
  permit_by_mode(entitlement, terms.modes(), [&](proto::DeliveryMode) -> Result<Permission> {
    CIRCULA_TRY(check_enforceable(execution, entitlement, terms));
    if (grant.ended_at_s() != 0) return error(Code::E_LICENCE_INACTIVE, "the licence was terminated");
    if (!Period{terms.from_s(), terms.to_s()}.contains(execution.time_s()))
      return error(Code::E_LICENCE_INACTIVE,
                   UserMessage("the licence is not in force; its term is {} to {} (exclusive)",
                               format_time(terms.from_s()), format_time(terms.to_s())));
    CIRCULA_TRY(execution.permit(
        Action::kDeliver,
        Target::newest(title.id())
            .provided(grant.licensor(), grant.licensee(), {terms.purposes().begin(), terms.purposes().end()}),
        {}));
    CIRCULA_TRY(check_data_not_frozen(execution, title.id(), entitlement.title_version));
    return Permission{terms.to_s()};
  });
  return entitlement;
}

Result<Entitlement> share_entitlement(Execution& execution, const ShortId& id) {
  const auto share = execution.must_read<proto::ShareState>(share_key(id));
  const proto::ShareTerms& terms = share.granted_at_s() != 0 ? share.terms() : share.requested();
  Entitlement entitlement{share.provider(), share.receiver(),
                          object_text(ObjectKind::kCatalogue, short_id(share.catalogue()))};
  permit_by_mode(entitlement, terms.modes(), [&](proto::DeliveryMode) -> Result<Permission> {
    CIRCULA_TRY(check_share_departments(execution, share, {}));
    if (share.status() == proto::SHARE_STATUS_SUSPENDED)
      return error(Code::E_LICENCE_INACTIVE, "the sharing is suspended");
    if (share.status() == proto::SHARE_STATUS_ENDED || execution.time_s() >= terms.to_s())
      return error(Code::E_LICENCE_INACTIVE, "the sharing has ended");
    if (share.status() != proto::SHARE_STATUS_GRANTED)
      return error(Code::E_LICENCE_INACTIVE, "the request has not been granted");
    if (share.provided_at_s() == 0) return error(Code::E_NOT_DELIVERED, "the data has not been provided yet");
    return Permission{terms.to_s()};
  });
  return entitlement;
}

Result<Entitlement> subject_entitlement(Execution& execution, SubscriptionFinder& subscriptions,
                                        const SubjectKey& key) {
  const auto id = crypto::fixed_from_hex<ShortId>(key.substr(key.find('/') + 1));
  if (!id || !execution.exists(key)) return error(Code::E_NOT_FOUND, UserMessage("{} does not exist", key));
  if (kind_of(key) == SubjectKind::kContract)
    return contract_entitlement(execution, *id, subscriptions.of(*id));
  return kind_of(key) == SubjectKind::kGrant ? grant_entitlement(execution, *id)
                                             : share_entitlement(execution, *id);
}

Result<KeyEntitlement> key_entitlement(Execution& execution, const PublicKey& key) {
  CIRCULA_TRY(const auto signer, active_signer(execution, key, {}));
  if (signer.usage == proto::KEY_USAGE_AUDIT) return error(Code::E_ROLE, "an audit key cannot obtain data");
  const Seconds end_s = execution.must_read<proto::KeyState>(key_key(key)).not_after_s();
  return KeyEntitlement{signer.oid, end_s == 0 ? kTimeMax : end_s};
}

}  // namespace

Result<Entitlements> find_entitlements(const Genesis& genesis, SubjectReader read, std::uint64_t time_ms,
                                       std::span<const SubjectKey> subjects, std::span<const PublicKey> keys,
                                       const MonthlyContracts& monthly) try {
  BlockState state(std::move(read));
  CIRCULA_TRY(const auto chain, read_current_context(state, genesis, rule_book(), time_ms));
  const auto ask = [&](auto& answers, const auto& decide, const auto& question) {
    Execution execution(state, chain, {.time_ms = time_ms});
    if (contain("entitlements", [&] { answers.push_back(decide(execution, question)); }))
      answers.push_back(rule_fault_error());
  };
  Entitlements found;
  SubscriptionFinder subscriptions(state, monthly);
  const auto of_subject = [&](Execution& execution, const SubjectKey& key) {
    return subject_entitlement(execution, subscriptions, key);
  };
  for (const SubjectKey& key : subjects) ask(found.subjects, of_subject, key);
  for (const PublicKey& key : keys) ask(found.keys, key_entitlement, key);
  return found;
} catch (const StorageFault& fault) {
  return fault.error;
}

}  // namespace circula::ledger
