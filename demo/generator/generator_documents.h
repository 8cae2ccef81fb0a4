// The documents of a generated year: short files in its language, whose digests its records contain.
// Only the cases that a visitor of the demo meets have them, so their number does not grow with the scale.
//
// Each function adds a document to the year, and returns its digest.
#pragma once

#include "demo/generator/generator_assets.h"
#include "ledger/attestations/attestation.pb.h"
#include "ledger/trade/contract.pb.h"

namespace circula::cli {

[[nodiscard]] ledger::proto::DataDigest product_table(GeneratorYearPlan& year,
                                                      const GeneratedProduct& product);
[[nodiscard]] ledger::proto::DataDigest listing_terms(GeneratorYearPlan& year,
                                                      const GeneratedProduct& product);
[[nodiscard]] ledger::proto::DataDigest contract_text(GeneratorYearPlan& year,
                                                      const GeneratedProduct& product,
                                                      const GeneratedOrganisation& buyer,
                                                      const ledger::proto::ContractSign& terms);
// An applicant's declaration of where an asset's data comes from.
[[nodiscard]] ledger::proto::DataDigest source_declaration(GeneratorYearPlan& year,
                                                           const GeneratedOrganisation& applicant,
                                                           const std::string& title);
// REQUIRES: a claim of quality, conformity, compliance or value.
[[nodiscard]] ledger::proto::DataDigest assessment_report(GeneratorYearPlan& year,
                                                          const GeneratedOrganisation& author,
                                                          const GeneratedAsset& title,
                                                          const ledger::proto::Attest& claim);
// Any other document: a heading, its author and the date, and the text.
[[nodiscard]] ledger::proto::DataDigest written_document(GeneratorYearPlan& year,
                                                         const GeneratedOrganisation& author,
                                                         const Bilingual& heading, const Bilingual& text);

}  // namespace circula::cli
