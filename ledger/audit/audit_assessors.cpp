#include "ledger/audit/audit_assessors.h"

#include <fmt/core.h>
#include <algorithm>

#include "ledger/assets/title.pb.h"
#include "ledger/attestations/attestation.h"
#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_memory.h"
#include "ledger/members/identity.pb.h"

namespace circula::ledger {
namespace {

class AssessorAudit final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    each_effect(entry, {"attestation/", "filing/"}, [&](const SubjectKey& key, const Effect& effect) {
      const auto state = read_effect<proto::AttestationState>(effect);
      const bool is_issue = effect.type == kEffectAttested;
      if (state.has_credential())
        credential_ends_[{state.scope().organisation(), state.scope().activity()}] =
            is_issue ? state.to_s() : 0;
      if (!is_issue) return;
      if (std::string text = violation(entry, key, state); !text.empty())
        findings.add("I27", entry.height, std::move(text), entry.index);
    });
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(credential_ends_); }
  [[nodiscard]] std::string memory_name() const override { return "assessors"; }

 private:
  template <class Fields>
  static Fields state_before(const AuditedEntry& entry, const SubjectKey& key) {
    Fields fields;
    const auto subject = entry.state->subject(key);
    if (subject && *subject && (*subject)->newest_entry < entry.index)
      (void)fields.ParseFromString((*subject)->fields);
    return fields;
  }

  static proto::Activity required_credential(const proto::AttestationState& state) {
    if (state.has_conformity()) return proto::ACTIVITY_CONFORMITY;
    if (state.has_quality()) return proto::ACTIVITY_QUALITY;
    if (state.has_compliance()) return proto::ACTIVITY_COMPLIANCE;
    if (state.has_valuation()) return proto::ACTIVITY_VALUATION;
    if (state.has_deidentification()) return proto::ACTIVITY_DEIDENTIFICATION;
    const bool is_own =
        state.issuer() == state.scope().client() || state.issuer() == state.scope().organisation();
    return (state.has_risk() || state.has_yearly_risk()) && !is_own ? proto::ACTIVITY_RISK
                                                                    : proto::ACTIVITY_UNSPECIFIED;
  }

  static std::set<std::string> interested_parties(const AuditedEntry& entry,
                                                  const proto::AttestationState& state) {
    std::set<std::string> oids(state.clients().begin(), state.clients().end());
    if (!state.scope().recipient().empty()) oids.insert(state.scope().recipient());
    const std::string id = id_in_field(state.scope().subject());
    if (id.empty()) return oids;
    const auto title = state_before<proto::TitleState>(entry, title_key(id));
    oids.insert(title.applicants().begin(), title.applicants().end());
    for (const char right : {'H', 'U', 'O'}) {
      const auto table = state_before<proto::RightState>(entry, right_key(id, right));
      for (const proto::Holder& holder : table.holders()) oids.insert(holder.oid());
    }
    return oids;
  }

  // Empty if there is none.
  [[nodiscard]] std::string violation(const AuditedEntry& entry, const SubjectKey& key,
                                      const proto::AttestationState& state) const {
    const auto issuer = state_before<proto::OrgState>(entry, org_key(state.issuer()));
    if (state.has_credential() && !issuer.kinds().empty() &&
        std::ranges::count(issuer.kinds(), int{proto::ORG_KIND_REGULATOR}) == 0)
      return fmt::format("{} issued {}, but is not a regulator", state.issuer(), key);
    const proto::Activity activity = required_credential(state);
    if (activity == proto::ACTIVITY_UNSPECIFIED) return {};
    const auto credential = credential_ends_.find({state.issuer(), activity});
    if (credential == credential_ends_.end() || credential->second <= seconds_of(entry))
      return fmt::format("{} issued {} without a valid credential", state.issuer(), key);
    std::set group{state.issuer(), issuer.profile().parent()};
    group.erase("");
    for (const std::string& oid : interested_parties(entry, state)) {
      if (group.contains(oid) ||
          group.contains(state_before<proto::OrgState>(entry, org_key(oid)).profile().parent()))
        return fmt::format("{} issued {}, but is related to {}", state.issuer(), key, oid);
    }
    return {};
  }

  std::map<std::pair<std::string, proto::Activity>, std::int64_t> credential_ends_;  // 0: revoked
};

}  // namespace

std::unique_ptr<AuditRule> make_assessors_rule() { return std::make_unique<AssessorAudit>(); }

}  // namespace circula::ledger
