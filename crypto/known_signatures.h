// Verifies signatures that come again and again: a checkpoint's in every proof, and an envelope's with each record.
//
// Thread rule: any thread; each remembers the latest signatures that it has found good.
#pragma once

#include "crypto/ed25519.h"

namespace circula::crypto {

// The verdicts of verify_batch().
[[nodiscard]] std::vector<bool> verify_or_recall(std::span<const VerifyJob> jobs);

}  // namespace circula::crypto
