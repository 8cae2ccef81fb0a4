// ATTEST: lawful bases, de-identifications, risk assessments and exports.
#include "ledger/market/order.pb.h"
#include "tests/adversary/move.h"
#include "tests/ledger/security_records.h"

namespace circula::ledger::testing {
namespace {

void file_lawful_basis(Turn& t, proto::Attest& body) {
  t.holders_sign(t.id);
  t.signer(t.registration(t.id).maker());
  body = lawful_basis_body(short_id(t.id), t.one_in(6) ? "credit" : "research");
  if (t.one_in(3)) body.mutable_basis()->set_withdrawn(10);
}

// An organisation with a credential, or any trader if there is none.
std::string accredited_for(Turn& t, proto::Activity activity) {
  Ids assessors = t.world.objects("org");
  for (const auto& founder : t.world.chain.genesis().message().organisations())
    assessors.push_back(founder.oid());
  std::erase_if(assessors, [&](const std::string& oid) {
    return !t.read<proto::AttestationState>(
                 attested_key(proto::ATTESTATION_KIND_CREDENTIAL, credential_scope(oid, activity)))
                .has_credential();
  });
  return t.among(assessors);
}

void attest_deidentified(Turn& t, proto::Attest& body) {
  t.signer(accredited_for(t, proto::ACTIVITY_DEIDENTIFICATION));
  body = attest_body(proto::ATTESTATION_KIND_DEIDENTIFICATION,
                     title_scope(short_id(t.id), t.registration(t.id).versions()));
}

// For the buyer of the latest order, if that is for this title.
proto::AttestationScope some_provision(Turn& t) {
  const Ids& orders = t.world.objects("order");
  const auto order = orders.empty() ? proto::OrderState() : t.read<proto::OrderState>("order", orders.back());
  const std::string provider = t.signer(t.among(t.holders(t.id)));
  return client_scope(short_id(t.id), provider, order.product() == t.id ? order.buyer() : t.trader());
}

void file_risk(Turn& t, proto::Attest& body) {
  if (t.one_in(4)) t.signer(accredited_for(t, proto::ACTIVITY_RISK));
  body = attest_body(proto::ATTESTATION_KIND_RISK, some_provision(t));
}

void file_risk_of_year(Turn& t, proto::Attest& body) {
  if (t.one_in(2)) t.signer(accredited_for(t, proto::ACTIVITY_RISK));
  const std::string assessed = t.signer(t.trader());
  body = attest_body(proto::ATTESTATION_KIND_YEARLY_RISK,
                     organisation_scope(assessed, t.one_of({2020U, 2021U, 2022U, 2023U, 2024U})));
}

void file_export(Turn& t, proto::Attest& body) {
  const proto::AttestationScope scope = some_provision(t);
  const auto route =
      t.one_of({proto::EXPORT_ROUTE_EXEMPT, proto::EXPORT_ROUTE_CONTRACT, proto::EXPORT_ROUTE_ASSESSMENT});
  body = export_body(scope, route, t.one_of({1U, 60'000U, 999'999U}));
  if (t.one_in(2)) t.signer(t.regulator());
}

}  // namespace

Moves security_moves() {
  return {
      {"ATTEST 1 basis", "asset", 2, file_lawful_basis},
      {"ATTEST 1 deidentification", "product", 2, attest_deidentified},
      {"ATTEST 1 risk", "title", 3, file_risk},
      {"ATTEST 1 yearly_risk", "", 1, file_risk_of_year},
      {"ATTEST 1 export", "title", 3, file_export},
  };
}

}  // namespace circula::ledger::testing
