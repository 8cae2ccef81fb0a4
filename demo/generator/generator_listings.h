// The details of generated listings. Their contact links use the reserved domain example.com.
#pragma once

#include "demo/generator/generator_vocabulary.h"
#include "ledger/market/listing_details.pb.h"

namespace circula::cli {

[[nodiscard]] ledger::proto::ListingDetails sample_listing_details(Language language,
                                                                   const SampleSector& sector,
                                                                   const SampleProduct& product);

}  // namespace circula::cli
