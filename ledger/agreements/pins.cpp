#include "ledger/agreements/pins.h"

#include "crypto/hash.h"
#include "ledger/agreements/agreement_lookup.h"
#include "ledger/agreements/guarantors.h"
#include "ledger/agreements/pins.pb.h"
#include "ledger/members/chain_family.h"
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
constexpr SubjectFields kPinsSubjects[] = {
    subject_fields<proto::PinsState>(SubjectKind::kPins, "pins/", nothing_at_stake)};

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

bool is_pinned(Execution& execution, const ShortId& agreement, std::uint32_t version) {
  return execution.rules().has(Feature::kPinnedParties) &&
         pin_count(execution, pins_key(agreement, version)) != 0;
}

void release_version_parties(Execution& execution, const ShortId& agreement, std::uint32_t version,
                             std::map<std::string, int>& open_items) {
  if (is_pinned(execution, agreement, version)) return;
  const LedgerAgreements agreements(execution);
  const RevenueAgreement& terms = must(agreements.version(agreement_name(agreement), version));
  for (const std::string& oid : parties_of(terms)) --open_items[oid];
  retain_guarantors(execution, terms, open_items);
}

}  // namespace circula::ledger
