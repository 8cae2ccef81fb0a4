// Products of a generated data set: made of a certified asset by its applicant, certified, agreed upon and
// listed at the exchange at which everybody whom a sale can pay has an account.
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

// The products of a core asset. REQUIRES: its agreement is in force, never changes, and has no guarantees (whose
// top-ups the truth does not follow into accounts).
void make_products(GeneratorYearPlan& year, const GeneratedAsset& asset);

// A fee of 2% for the product's exchange; of the rest, 70% for its applicant and 30% for the vendor.
[[nodiscard]] ledger::proto::AgreementTerms story_terms(const GeneratedProduct& product,
                                                        const GeneratedOrganisation& vendor);

// Registers a product and its own asset, and lists it after both notice periods. No deal is drawn for it.
// REQUIRES: the product outlives those days, and has a sample, an exchange, an applicant, a portfolio and terms.
void list_story_product(GeneratorYearPlan& year, GeneratedProduct& product, const Bilingual& asset_title);
// The same for a product that already has a grade and a certified source.
void register_story_product(GeneratorYearPlan& year, GeneratedProduct& product,
                            ledger::proto::InputBasis basis);

}  // namespace circula::cli
