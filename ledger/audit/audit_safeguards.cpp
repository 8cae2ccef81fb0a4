#include "ledger/audit/audit_safeguards.h"

#include <fmt/core.h>
#include <algorithm>
#include <set>

#include "ledger/assets/certificate.pb.h"
#include "ledger/assets/pledged_shares.pb.h"
#include "ledger/assets/title.h"
#include "ledger/audit/audit_stored_subject.h"
#include "ledger/market/order.pb.h"
#include "ledger/members/identity.h"
#include "ledger/members/successors.h"
#include "ledger/money/deposit.h"
#include "ledger/pledges/pledge.h"
#include "ledger/pledges/pledge.pb.h"
#include "ledger/trade/delivery.pb.h"
#include "ledger/trade/lending.pb.h"

namespace circula::ledger {
namespace {

// Each check is true if the effect violates it. A subject that changed later in the block proves nothing.

bool expires_collateral(const AuditedEntry& entry, const SubjectKey& key, const Effect& effect) {
  if (entry.record != nullptr) return false;
  const Seconds ends_s = read_effect<proto::TitleState>(effect).ends_s();
  const StoredSubject<proto::PledgedState> listed(entry, pledged_key(id_in_key(key)));
  return std::ranges::any_of(listed.fields.pledges(), [&](const proto::PledgedShare& share) {
    return ends_s <
           secured_until(StoredSubject<proto::PledgeState>(entry, pledge_key(id_in_field(share.pledge())))
                             .fields.maturity_s());
  });
}

bool certifies_affiliate(const AuditedEntry& entry, const SubjectKey&, const Effect& effect) {
  const auto issued = read_effect<proto::CertificateIssued>(effect);
  const auto parent_of = [&](const std::string& oid) {
    const StoredSubject<proto::OrgState> organisation(entry, org_key(oid));
    return organisation.changed_later ? std::string() : organisation.fields.profile().parent();
  };
  std::set group{issued.registrar(), parent_of(issued.registrar())};
  group.erase("");
  const StoredSubject<proto::TitleState> title(entry, title_key(id_in_field(issued.asset())));
  return std::ranges::any_of(title.fields.applicants(), [&](const std::string& oid) {
    return group.contains(oid) || group.contains(parent_of(oid));
  });
}

bool corrects_alone(const AuditedEntry& entry, const SubjectKey& key, const Effect&) {
  const StoredSubject<proto::Successors> successors(entry, config_key("successors"));
  const std::string exchange =
      successor_of(successors.fields, StoredSubject<proto::DepositState>(entry, key).fields.exchange(),
                   proto::ORG_KIND_EXCHANGE);
  return !successors.changed_later && (signed_usages(entry, exchange) & kBusiness) == 0;
}

bool deems_in_outage(const AuditedEntry& entry, const SubjectKey& key, const Effect& effect) {
  const StoredSubject<proto::Outage> outage(entry, config_key("outage"));
  const auto contract = StoredSubject<proto::ContractState>(entry, key).fields;
  const auto deemed = read_effect<proto::MilestonesDeemed>(effect);
  // An emergency stop, whose end lies ahead, applies from the next block.
  if (outage.changed_later || outage.fields.to_s() > seconds_of(entry)) return false;
  return std::ranges::any_of(deemed.milestones(), [&](std::uint32_t n) {
    if (n == 0 || std::cmp_greater(n, contract.milestones_size())) return true;
    const proto::MilestoneState& milestone = contract.milestones(static_cast<int>(n) - 1);
    return milestone.delivered_at_s() < outage.fields.to_s() &&
           milestone.accepted_at_s() > outage.fields.from_s() &&
           milestone.accepted_at_s() < outage.fields.grace_until_s();
  });
}

bool revokes_alone(const AuditedEntry& entry, const SubjectKey&, const Effect& effect) {
  constexpr std::uint32_t kLicenceRecord = 12;
  const auto grant = read_effect<proto::GrantState>(effect);
  if (grant.ended_at_s() == 0 || grant.terms().exclusivity() == proto::EXCLUSIVITY_NONE ||
      entry.record == nullptr || entry.record->fields.type() != kLicenceRecord ||
      StoredSubject<proto::OrgState>(entry, org_key(grant.licensee())).fields.status() ==
          proto::ORG_STATUS_EXITED)
    return false;
  return std::ranges::none_of(signing_keys(entry), [&](const proto::KeyState& key) {
    const StoredSubject<proto::OrgState> signer(entry, org_key(key.oid()));
    return key.oid() == grant.licensee() || signer.changed_later ||
           has_kind(signer.fields, proto::ORG_KIND_REGULATOR) ||
           has_kind(signer.fields, proto::ORG_KIND_ARBITRATOR);
  });
}

bool suspends_everywhere(const AuditedEntry& entry, const SubjectKey&, const Effect& effect) {
  const auto changed = read_effect<proto::OrgStatusChanged>(effect);
  const StoredSubject<proto::OrgState> authority(entry, org_key(changed.by()));
  return changed.status() == proto::ORG_STATUS_SUSPENDED && !authority.changed_later &&
         !has_kind(authority.fields, proto::ORG_KIND_REGULATOR);
}

bool orders_while_suspended(const AuditedEntry& entry, const SubjectKey& key, const Effect& effect) {
  const StoredSubject<proto::OrgState> buyer(entry, org_key(read_effect<proto::OrderPlaced>(effect).buyer()));
  return buyer.fields.has_suspending_exchange() && !buyer.changed_later &&
         buyer.fields.suspending_exchange() == StoredSubject<proto::OrderState>(entry, key).fields.exchange();
}

struct Safeguard {
  std::string_view invariant;
  Feature since;
  std::uint16_t effect;
  bool (*is_violated)(const AuditedEntry&, const SubjectKey&, const Effect&);
  std::string_view finding;
};

constexpr Safeguard kSafeguards[] = {
    {"I20", Feature::kLastingCollateral, kEffectTitleOver, expires_collateral,
     "the title expired while it secured a debt"},
    {"I27", Feature::kSisterCompanies, effect_number::kCertificateIssued, certifies_affiliate,
     "the registrar is affiliated with an applicant"},
    {"I39", Feature::kCosignedCorrections, kEffectDepositCorrected, corrects_alone,
     "the exchange did not sign the correction"},
    {"I46", Feature::kOutageGrace, effect_number::kMilestonesDeemed, deems_in_outage,
     "a delivery was deemed accepted during an outage or its grace period"},
    {"I47", Feature::kFirmExclusivity, effect_number::kGrant, revokes_alone,
     "the licensor ended a sole or exclusive licence alone"},
    {"I48", Feature::kLocalSuspensions, kEffectOrgStatus, suspends_everywhere,
     "the member was suspended everywhere without a regulator"},
    {"I48", Feature::kLocalSuspensions, effect_number::kOrderPlaced, orders_while_suspended,
     "the buyer was suspended at the exchange"},
};

class SafeguardAudit final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    if (entry.state == nullptr) return;
    each_effect(entry, {"title/", "certificate/", "deposit/", "contract/", "grant/", "org/", "order/"},
                [&](const SubjectKey& key, const Effect& effect) {
                  for (const Safeguard& check : kSafeguards) {
                    if (effect.type == check.effect && entry.state->rules.has(check.since) &&
                        check.is_violated(entry, key, effect))
                      findings.add(check.invariant, entry.height, fmt::format("{}: {}", key, check.finding),
                                   entry.index);
                  }
                });
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory&) override {}
  [[nodiscard]] std::string memory_name() const override { return "safeguards"; }
};

}  // namespace

std::unique_ptr<AuditRule> make_safeguards_rule() { return std::make_unique<SafeguardAudit>(); }

}  // namespace circula::ledger
