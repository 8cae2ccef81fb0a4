// Bundles of several subjects for one question, under one checkpoint. They share the work of proving blocks.
//
// Thread rule: values.
#pragma once

#include "ledger/proof/bundle.h"

namespace circula::ledger {

// Their keys must also fit into the 8 KiB of a request's headers.
inline constexpr std::size_t kBatchBundlesMax = 100;

// As make_bundle() for each source in turn, until the bundles reach `bytes_max` together.
// REQUIRES: the sources differ only in their states.
[[nodiscard]] Result<std::vector<std::string>> make_bundles(std::span<const ProofSource> sources,
                                                            const BundleQuestion& question,
                                                            std::size_t bytes_max);

}  // namespace circula::ledger
