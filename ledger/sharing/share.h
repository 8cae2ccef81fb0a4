// Record 31 SHARE: catalogue entries (catalogue.h), and requests between government departments (share_request.h).
// The data itself travels outside the ledger.
//
// Invariants (I33)
//  1. an entry with a sharing attribute is published by a regulator, exactly as its provider submitted it;
//  2. a grant follows a request, lies within its terms, and concerns a published entry that can be shared;
//  3. both sides of a grant have a department credential;
//  4. the record moves no money.
#pragma once

#include "ledger/sharing/share.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kShareFamily;

inline constexpr std::uint16_t kRecordShare = 31;
inline constexpr std::uint16_t kEffectCatalogue = 3101;
inline constexpr std::uint16_t kEffectShare = 3102;
inline constexpr std::uint16_t kEffectShareBar = 3103;

}  // namespace circula::ledger
