// The income of a generated data set: agreements on what is certified, deals reported off the exchange (those
// on it are in generator_trade.h), their milestones settled, refunds, closes of guaranteed periods.
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

// An agreement on a product that was certified yesterday.
void make_agreement(GeneratorYearPlan& year, GeneratedAsset& asset);
// An agreement on a product of an asset, with parties who have accounts at the exchange.
void agree_on_product(GeneratorYearPlan& year, GeneratedAsset& product,
                      const GeneratedOrganisation& exchange);
// The next version of the title's agreement, in force from tomorrow.
void register_version(GeneratorYearPlan& year, GeneratedAsset& asset,
                      const ledger::proto::AgreementTerms& terms);
// Fixed deals have one to three milestones, metered ones six months.
[[nodiscard]] std::vector<std::int64_t> cut_milestones(Draw& draw, std::int64_t total_minor, bool metered);
// Deals over the year.
void plan_deals(GeneratorYearPlan& year);

}  // namespace circula::cli
