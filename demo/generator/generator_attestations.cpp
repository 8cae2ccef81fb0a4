#include "demo/generator/generator_attestations.h"

#include <fmt/core.h>

#include "ledger/values/calendar.h"

namespace circula::cli {

namespace proto = ledger::proto;

proto::Attest attestation_about(GeneratorYearPlan& year, const proto::AttestationScope& scope) {
  proto::Attest body;
  *body.mutable_scope() = scope;
  *body.mutable_document() =
      generated_digest(fmt::format("attestation/{}/{}", year.seed, year.truth.records.size()));
  return body;
}

void write_attestation(GeneratorYearPlan& year, const proto::Attest& body, const Signers& signers) {
  year.diary.write(kGeneratedAttestType, body, signers);
  proto::AttestationScope scope = body.scope();
  if (body.has_credential()) scope.set_activity(body.credential().activities(0));
  year.truth.labels["attestation"].push_back(
      ledger::attested_key(static_cast<proto::AttestationKind>(body.op_case()), scope));
}

void plan_erasure(GeneratorYearPlan& year, std::int64_t days, const ledger::ShortId& grant,
                  const GeneratedOrganisation& licensee, proto::AttestationScope cause) {
  if (year.diary.now_s() + days * ledger::kSecondsPerDay >
      year.begin_s + kGeneratedLastDay * ledger::kSecondsPerDay)
    return;
  cause.set_grant(bytes_of(grant));
  year.days_later(days, [&year, &licensee, scope = std::move(cause)] {
    proto::Attest body = attestation_about(year, scope);
    body.mutable_erasure();
    write_attestation(year, body, {&licensee.officer()});
  });
}

}  // namespace circula::cli
