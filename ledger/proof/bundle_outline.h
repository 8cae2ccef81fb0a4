// Bundles of more than kBundleLeavesMax leaves, which a node does not send at once. It sends an outline instead: the
// bundle with only its first two and last two leaves, and without its sentences. The client reads the other leaves in
// pages and inserts them, which gives an ordinary bundle with one checkpoint.
//
// Thread rule: values.
#pragma once

#include "ledger/proof/bundle.h"

namespace circula::ledger {

// As make_bundle(), but without its limit. An outline proves nothing.
[[nodiscard]] Result<std::string> make_bundle_outline(const ProofSource& source,
                                                      const BundleQuestion& question);

// As verify_bundle(), for a completed outline of any size.
[[nodiscard]] BundleVerdict verify_completed(Bundle bundle, const crypto::Policy& policy);

}  // namespace circula::ledger
