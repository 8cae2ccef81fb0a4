// ATTEST: credentials, assessments and revocations.
#include "tests/adversary/move.h"
#include "tests/ledger/attest_records.h"

namespace circula::ledger::testing {
namespace {

// A trader that is accredited will also try to assess its own titles.
std::string some_assessor(Turn& t) { return t.one_in(2) ? t.named({"broker"}) : t.trader(); }

void attest_credential(Turn& t, proto::Attest& body) {
  t.signer(t.one_in(6) ? t.anybody() : t.regulator());
  body = credential_body(some_assessor(t));
  if (t.one_in(4)) body.set_to_s(t.in_days(2));
}

void attest_cdo(Turn& t, proto::Attest& body) {
  const std::string oid = t.signer(t.anybody());
  body = attest_body(proto::ATTESTATION_KIND_CDO, organisation_scope(t.cheats() ? t.anybody() : oid));
}

template <proto::AttestationKind kind>
void attest_assessment(Turn& t, proto::Attest& body) {
  t.signer(some_assessor(t));
  body = attest_body(kind, title_scope(short_id(t.id), t.registration(t.id).versions()));
  if (body.has_conformity()) body.mutable_scope()->set_standard("GB/T 36344-2018");
  if (!t.cheats()) t.holders_sign(t.id);
}

void attest_valuation(Turn& t, proto::Attest& body) {
  t.signer(some_assessor(t));
  body = valuation_body(short_id(t.id), t.signer(t.cheats() ? t.anybody() : t.among(t.holders(t.id))));
}

void attest_revoke(Turn& t, proto::Attest& body) {
  t.signer(t.one_in(2) ? t.regulator() : some_assessor(t));
  body = t.one_in(2) ? attest_revoke_body(proto::ATTESTATION_KIND_CREDENTIAL,
                                          credential_scope(some_assessor(t), proto::ACTIVITY_QUALITY))
                     : attest_revoke_body(proto::ATTESTATION_KIND_QUALITY,
                                          title_scope(short_id(t.id), t.registration(t.id).versions()));
}

}  // namespace

Moves attestation_moves() {
  return {
      {"ATTEST 1 credential", "", 3, attest_credential},
      {"ATTEST 1 cdo", "", 1, attest_cdo},
      {"ATTEST 1 conformity", "title", 1, attest_assessment<proto::ATTESTATION_KIND_CONFORMITY>},
      {"ATTEST 1 quality", "title", 2, attest_assessment<proto::ATTESTATION_KIND_QUALITY>},
      {"ATTEST 1 compliance", "title", 1, attest_assessment<proto::ATTESTATION_KIND_COMPLIANCE>},
      {"ATTEST 1 valuation", "title", 2, attest_valuation},
      {"ATTEST 1 revoke", "title", 1, attest_revoke},
  };
}

}  // namespace circula::ledger::testing
