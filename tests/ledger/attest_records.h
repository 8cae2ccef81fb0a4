// Valid bodies of record 10 ATTEST, for tests to alter. Any member of a TestChain can be accredited as an assessor.
#pragma once

#include "ledger/attestations/attestation.h"
#include "tests/ledger/asset_records.h"

namespace circula::ledger::testing {

// Has a salted document digest and an empty claim.
[[nodiscard]] inline proto::Attest attest_body(proto::AttestationKind kind,
                                               const proto::AttestationScope& scope) {
  proto::Attest body;
  proto::Attest::GetReflection()->MutableMessage(&body, proto::Attest::descriptor()->FindFieldByNumber(kind));
  *body.mutable_scope() = scope;
  *body.mutable_document() = data_digest("report", true);
  return body;
}

[[nodiscard]] inline proto::Attest attest_revoke_body(proto::AttestationKind kind,
                                                      const proto::AttestationScope& scope) {
  proto::Attest body;
  body.mutable_revoke()->set_kind(kind);
  body.mutable_revoke()->set_reason("issued in error");
  *body.mutable_scope() = scope;
  return body;
}

// For every activity.
[[nodiscard]] inline proto::Attest credential_body(const std::string& oid) {
  proto::Attest body = attest_body(proto::ATTESTATION_KIND_CREDENTIAL, organisation_scope(oid));
  for (int activity = 1; activity <= proto::Activity_MAX; ++activity)
    body.mutable_credential()->add_activities(static_cast<proto::Activity>(activity));
  return body;
}

[[nodiscard]] inline proto::Attest valuation_body(const ShortId& title, const std::string& client_oid,
                                                  std::int64_t value_minor = 300'000'000) {
  proto::Attest body = attest_body(proto::ATTESTATION_KIND_VALUATION, client_scope(title, client_oid));
  proto::ValuationClaim& claim = *body.mutable_valuation();
  claim.set_currency("CNY");
  claim.set_value_minor(value_minor);
  claim.add_methods(proto::VALUATION_METHOD_COST);
  claim.add_methods(proto::VALUATION_METHOD_INCOME);
  return body;
}

inline void accredit(TestChain& chain, const std::string& assessor) {
  require_ok(chain.submit(spec("regulator", kRecordAttest, credential_body(chain.oid(assessor)))));
}

}  // namespace circula::ledger::testing
