// Builds and writes the attestations of a generated year.
#pragma once

#include "demo/generator/generator_assets.h"
#include "ledger/attestations/attestation.h"

namespace circula::cli {

inline constexpr std::uint16_t kGeneratedAttestType = 10;

// A body with a scope and a new document, but no claim yet.
[[nodiscard]] ledger::proto::Attest attestation_about(GeneratorYearPlan& year,
                                                      const ledger::proto::AttestationScope& scope);
// Writes a record that must succeed, and labels its subject "attestation". The first signer is the issuer.
void write_attestation(GeneratorYearPlan& year, const ledger::proto::Attest& body, const Signers& signers);

// The licensee of a standalone licence reports an erasure after `days`, unless the year has ended by then. `cause`
// names the recall or the withdrawn asset, and is empty for the end of the licence.
void plan_erasure(GeneratorYearPlan& year, std::int64_t days, const ledger::ShortId& grant,
                  const GeneratedOrganisation& licensee, ledger::proto::AttestationScope cause = {});

}  // namespace circula::cli
