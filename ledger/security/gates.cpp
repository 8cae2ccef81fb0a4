#include "ledger/security/gates.h"

#include <algorithm>

#include "ledger/assets/asset.h"
#include "ledger/assets/protection.h"
#include "ledger/assets/title.h"
#include "ledger/members/terms.h"
#include "ledger/security/exports.h"
#include "ledger/trade/lending.pb.h"

namespace circula::ledger {
namespace {

// Collects the attestations that a target lacks.
class GateCheck {
 public:
  GateCheck(Execution& execution, const Target& target)
      : execution_(execution),
        title_(target.id),
        protection_(protection_of(execution, target.id, target.version)) {}

  [[nodiscard]] bool is_personal() const { return !protection_.assets().empty(); }
  [[nodiscard]] bool is_important() const {
    const auto title = read_registered(execution_, title_);
    return title && title->grade() >= kGradeImportant;
  }
  [[nodiscard]] bool needs_assessment() const {
    return is_personal() || (chain_terms(execution_).risk_required() && is_important());
  }

  void check_deidentifications() {
    for (const proto::LoweredVersion& lowered : protection_.lowered_versions())
      find(proto::ATTESTATION_KIND_DEIDENTIFICATION,
           title_scope(short_id(lowered.product()), lowered.version()));
  }

  void check_bases(const std::vector<std::string>& purposes) {
    for (const std::string& asset : protection_.assets()) {
      const auto filed = find(proto::ATTESTATION_KIND_BASIS, title_scope(short_id(asset)));
      if (!filed) continue;
      const auto uncovered = std::ranges::find_if(purposes, [&](const std::string& purpose) {
        return !purpose.empty() && !std::ranges::binary_search(filed->basis().purposes(), purpose);
      });
      if (uncovered == purposes.end()) continue;
      reject(*filed, error(Code::E_NO_BASIS,
                           UserMessage("the lawful basis of {} does not cover the purpose \"{}\"; its "
                                       "holders can file one that does",
                                       object_text(ObjectKind::kAsset, short_id(asset)), *uncovered)));
    }
  }

  void check_risk(const std::string& provider, const std::string& recipient) {
    find(proto::ATTESTATION_KIND_RISK, client_scope(title_, provider, recipient));
  }

  void check_export(const std::string& provider, const std::string& recipient) {
    if (!is_abroad(execution_, recipient)) return;
    const auto filed = find(proto::ATTESTATION_KIND_EXPORT, client_scope(title_, provider, recipient));
    if (!filed || filed->export_().route() == proto::EXPORT_ROUTE_ASSESSMENT || !is_important()) return;
    reject(*filed, error(Code::E_EXPORT, UserMessage("the product has become important data; {} must file "
                                                     "the export again, with the route \"assessment\"",
                                                     provider)));
  }

  [[nodiscard]] MissingAttestations missing() && { return std::move(missing_); }

 private:
  std::optional<proto::AttestationState> find(proto::AttestationKind kind,
                                              const proto::AttestationScope& scope) {
    auto found = require_attestation(execution_, kind, scope, {});
    if (found) return *std::move(found);
    missing_.push_back({kind, scope, found.error()});
    return std::nullopt;
  }
  void reject(const proto::AttestationState& filed, Error refusal) {
    missing_.push_back({filed.kind(), filed.scope(), std::move(refusal)});
  }

  Execution& execution_;
  ShortId title_;
  proto::ProtectionState protection_;
  MissingAttestations missing_;
};

}  // namespace

MissingAttestations missing_for_use(Execution& execution, const Target& target) {
  GateCheck gates(execution, target);
  gates.check_deidentifications();
  gates.check_bases({});
  return std::move(gates).missing();
}

MissingAttestations missing_for_provision(Execution& execution, const Target& target) {
  GateCheck gates(execution, target);
  gates.check_deidentifications();
  gates.check_bases(target.purposes);
  if (gates.needs_assessment()) {
    gates.check_risk(target.provider, target.oid);
    gates.check_export(target.provider, target.oid);
  }
  return std::move(gates).missing();
}

MissingAttestations missing_for_delivery(Execution& execution, const Target& target) {
  GateCheck gates(execution, target);
  gates.check_deidentifications();
  if (!gates.needs_assessment()) return std::move(gates).missing();
  if (!target.contract) {
    gates.check_bases(target.purposes);
    gates.check_export(target.provider, target.oid);
  } else {
    const auto licence = execution.must_read<proto::LicenceState>(licence_key(must(target.contract)));
    const auto contract = execution.must_read<proto::ContractState>(contract_key(*target.contract));
    gates.check_bases({licence.terms().purposes().begin(), licence.terms().purposes().end()});
    if (gates.is_personal() || contract.signed_at_s() > chain_terms(execution).risk_required_since_s())
      gates.check_export(contract.seller(), contract.buyer());
  }
  return std::move(gates).missing();
}

MissingAttestations missing_for_version(Execution& execution, const Target& target) {
  GateCheck gates(execution, target);
  if (!gates.is_personal()) return {};
  std::vector<std::string> purposes;
  const auto title = execution.must_read<proto::TitleState>(title_key(target.id));
  for (const proto::LentRight& lent : title.lent()) {
    if (lent.to_s() <= execution.time_s()) continue;
    const auto grant = execution.must_read<proto::GrantState>(grant_key(short_id(lent.grant())));
    purposes.insert(purposes.end(), grant.terms().purposes().begin(), grant.terms().purposes().end());
  }
  gates.check_bases(purposes);
  return std::move(gates).missing();
}

}  // namespace circula::ledger
