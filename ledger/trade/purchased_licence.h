// Record 12 LICENCE, version 2, and the use of a contract's licence as the basis of a product, since rules 3.
//
// Products are public, so they do not name the contract. The private index purchases/<buyer> finds it instead. The key
// omits the product, because proofs reveal the hashes of keys, which would confirm a guess of a purchase.
#pragma once

#include <vector>

#include "ledger/state/registry.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/trade/purchased_licence.pb.h"

namespace circula::ledger {

extern const Family kPurchasedLicenceFamily;

inline constexpr std::uint16_t kEffectPurchaseAdded = 1205;
inline constexpr std::uint16_t kEffectPurchaseEnded = 1206;
inline constexpr int kPurchasesMax = 64;  // bounds the contracts and events that one product reads

// Terminates the licence and removes it from the index.
void end_purchased_licence(Execution& execution, const ShortId& contract);

// Indexes the licence if it permits derivation. A full index evicts its oldest entry, which `claim` can restore.
void index_purchase(Execution& execution, const proto::LicenceState& licence);

// The terms of each active, paid licence under which `target.oid` can derive from the target version.
[[nodiscard]] std::vector<proto::LicenceTerms> purchased_terms(Execution& execution, const Target& target);

}  // namespace circula::ledger
