#include "ledger/agreements/pins.h"

#include <algorithm>

#include "crypto/hash.h"
#include "ledger/agreements/agreement_lookup.h"
#include "ledger/agreements/guarantors.h"
#include "ledger/agreements/pins.pb.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/identity.h"
#include "ledger/members/successors.h"
#include "ledger/values/object_id.h"

namespace circula::ledger {
namespace {

constexpr std::uint16_t kEffectPinsCounted = 2620;

// Distinguishes counted contracts from those signed under earlier rules.
SubjectKey pinning_mark(const ShortId& contract) {
  return unique_key("pins", crypto::sha256(contract.text()));
}

std::uint64_t pin_count(Execution& execution, const SubjectKey& key) {
  return execution.read<proto::PinsState>(key).value_or(proto::PinsState()).pinning_contracts();
}

void set_pin_count(Execution& execution, const SubjectKey& key, std::uint64_t count) {
  proto::PinsState state;
  state.set_pinning_contracts(count);
  execution.change(key, kEffectPinsCounted, state, state);
}

constexpr EffectType kPinsEffects[] = {effect_type<proto::PinsState>(kEffectPinsCounted, "pins counted")};
constexpr SubjectFields kPinsSubjects[] = {subject_fields<proto::PinsState>(SubjectKind::kPins, "pins/")};

}  // namespace

const Family kPinsFamily = {"pins", {}, kPinsEffects, kPinsSubjects, {}};

void pin_versions(Execution& execution, const ShortId& contract, const PinnedVersions& pinned) {
  if (!execution.rules().has(Feature::kPinnedParties)) return;
  take_unique(execution, pinning_mark(contract), contract_key(contract));
  for (int at = 0; at < pinned.versions.size(); ++at) {
    const SubjectKey key = pins_key(short_id(pinned.agreements[at]), pinned.versions[at]);
    set_pin_count(execution, key, pin_count(execution, key) + 1);
  }
}

void unpin_versions(Execution& execution, const ShortId& contract, const PinnedVersions& pinned,
                    std::map<std::string, int>& open_items) {
  if (!execution.rules().has(Feature::kPinnedParties) || !execution.exists(pinning_mark(contract))) return;
  for (int at = 0; at < pinned.versions.size(); ++at) {
    const ShortId agreement = short_id(pinned.agreements[at]);
    const std::uint32_t version = pinned.versions[at];
    const SubjectKey key = pins_key(agreement, version);
    set_pin_count(execution, key, pin_count(execution, key) - 1);
    const auto state = execution.read<proto::AgreementState>(agreement_key(agreement));
    if (state && version <= state->versions_over())
      release_version_parties(execution, agreement, version, open_items);
  }
}

std::set<std::string> payees_of_pinned_counters(Execution& execution, const RevenueAgreement& next) {
  std::set<std::string> payees;
  if (!execution.rules().has(Feature::kPinnedParties)) return payees;
  std::set<std::string> counters = counters_of(next);
  for (const Claim& claim : claims_of(next)) counters.erase(claim.id);  // its creditor signs anyway
  const LedgerAgreements agreements(execution);
  for (std::uint32_t version = 1; version < next.version && !counters.empty(); ++version) {
    if (pin_count(execution, pins_key(agreement_of(next.id), version)) == 0) continue;
    const RevenueAgreement& pinned = *agreements.version(next.id, version);
    if (std::ranges::none_of(counters_of(pinned), [&](const auto& id) { return counters.contains(id); }))
      continue;
    payees.merge(parties_of(pinned));
    payees.merge(fee_payees_of(pinned));
  }
  // Former members and replaced exchanges cannot sign.
  std::erase_if(payees, [&](const std::string& oid) {
    return execution.read<proto::OrgState>(org_key(oid))->status() == proto::ORG_STATUS_EXITED ||
           exchange_in_charge(execution, oid) != oid;
  });
  return payees;
}

void release_version_parties(Execution& execution, const ShortId& agreement, std::uint32_t version,
                             std::map<std::string, int>& open_items) {
  if (execution.rules().has(Feature::kPinnedParties) &&
      pin_count(execution, pins_key(agreement, version)) != 0)
    return;
  const LedgerAgreements agreements(execution);
  const RevenueAgreement* terms = agreements.version(agreement_name(agreement), version);
  assert(terms != nullptr);
  for (const std::string& oid : parties_of(*terms)) --open_items[oid];
  retain_guarantors(execution, *terms, open_items);
}

}  // namespace circula::ledger
