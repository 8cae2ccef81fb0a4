#include "ledger/attestation_family.h"

#include "ledger/attestations/assessments.h"
#include "ledger/attestations/renewal.h"
#include "ledger/duties/erasure.h"
#include "ledger/operations/operation_year.h"
#include "ledger/security/exports.h"
#include "ledger/security/personal_data.h"
#include "ledger/security/risk.h"
#include "ledger/sharing/share_duties.h"

namespace circula::ledger {
namespace {

constexpr const AttestationRule* kAttestationRules[] = {
    &kCredentialRule, &kCdoRule,        &kConformityRule,       &kQualityRule,
    &kComplianceRule, &kValuationRule,  &kDeidentificationRule, &kBasisRule,
    &kRiskRule,       &kYearlyRiskRule, &kExportRule,           &kErasureRule,
    &kUseRule,        &kYearReportRule,
};

Result<void> attest_any_kind(Execution& execution, const proto::Attest& body) {
  return apply_attest(execution, kAttestationRules, body);
}

// A suspended licensee must still be able to report an erasure or its use.
bool fulfils_duty(const proto::Attest& body) { return body.has_erasure() || body.has_use(); }

constexpr RecordType kAttestRecords[] = {
    record_type<proto::Attest, attest_any_kind, fulfils_duty>(kRecordAttest, 1, "ATTEST")};
constexpr EffectType kAttestEffects[] = {
    effect_type<proto::AttestationState>(kEffectAttested, "attestation issued"),
    effect_type<proto::AttestationState>(kEffectAttestationRevoked, "attestation revoked")};
constexpr SubjectFields kAttestSubjects[] = {
    subject_fields<proto::AttestationState>(SubjectKind::kAttestation, "attestation/", nothing_at_stake),
    subject_fields<proto::AttestationState>(SubjectKind::kFiling, "filing/", nothing_at_stake)};
constexpr Action kComplianceActions[] = {Action::kList};
constexpr Guard kAttestGuards[] = {{kComplianceActions, compliance_gate}};

}  // namespace

const Family kAttestationFamily = {"attestation", kAttestRecords,   kAttestEffects, kAttestSubjects, {},
                                   kAttestGuards, attestation_tasks};

}  // namespace circula::ledger
