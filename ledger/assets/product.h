// Record 14 PRODUCT: what a maker makes of assets and of other products, version by version.
//
// The head product/<id> is what record 8 certifies; product/<id>/<n> is what version n says, with its
// lineage: every asset and product on a way down. A certificate is one of the product, whatever its version.
//
// Who may use an input: whoever holds some of right U on it while its certificate is in force; and the maker
// of a product, who needs no certificate for what it made itself, until right U on it is somebody else's.
//
// Invariants: 1. version n is the n-th, and never changes; 2. no product stands on its own way down, no way
// is longer than 8, and there are at most 256 ancestors; 3. a version's grade is at least that of each input,
// the head's the highest so far; 4. nothing is made of a retired product, and none is retired while listed.
#pragma once

#include <string>

#include "ledger/assets/product.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kProductFamily;

inline constexpr int kProductInputsMax = 16;                 // a person can read them
inline constexpr std::uint32_t kProductDepthMax = 8;         // as deep as royalties run
inline constexpr std::size_t kProductAncestorsMax = 256;     // about 4.6 of the 16 KiB of a version
inline constexpr std::uint32_t kProductVersionsMax = 1'024;  // from rules 3, a transfer reads them all

// The version has no inputs, so no digest of its data is on the ledger. REQUIRES: it exists.
[[nodiscard]] bool is_only_described(Execution& execution, const ShortId& product, std::uint32_t version);

// Live listings of the product; `by` is added.
void adjust_product_listings(Execution& execution, const ShortId& product, int by);

}  // namespace circula::ledger
