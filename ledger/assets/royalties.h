// The royalties that a product owes to the licensed titles in its lineage, since rules 3.
//
// A new version inherits the obligations of its inputs, and royalties/<product> stores the result. Rules 2 stored
// incomplete obligations, so the rates from that time are also looked up in every ancestor.
//
// Invariant: only a product's own new versions increase its obligations; those of its ancestors do not.
#pragma once

#include <map>
#include <string>

#include "ledger/assets/product_lineage.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/royalties.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kRoyaltiesFamily;

using RoyaltyRates = std::map<std::string, std::uint32_t>;  // ppm of the gross, by 16-byte title id

// The rates due on a sale of this version, where 0 is the newest. An asset owes none.
[[nodiscard]] RoyaltyRates required_royalties(Execution& execution, const ShortId& product,
                                              std::uint32_t version);

// Adds the obligations of a new version: E_LIMIT. REQUIRES: the record has not changed the product's title yet.
[[nodiscard]] Result<void> record_royalties(Execution& execution, const ShortId& product,
                                            const proto::ProductDescription& description,
                                            const Lineage& lineage, const std::string& field);

// Stores the time of a certified product's retirement, as record_royalties() does for its new versions.
void record_retirement(Execution& execution, const ShortId& product);
// The latest such change, if any. REQUIRES: rules 3.
[[nodiscard]] Revision last_product_change(Execution& execution, const ShortId& product);

}  // namespace circula::ledger
