// Record 26 AGREEMENT: how the income of a product is shared, version by version.
//
// Who may: whoever holds right O of the product decides over its income, so holders of at least 500,001 ppm
// of it sign with their cdo keys; so do all whom the terms bind, and exchanges that take a fee. A creditor of
// the version before, whose recoupment or advance is not repaid, signs too: a claim is not dropped behind
// its owner's back, nor by reports that repay it on paper. Ending takes the parties of the newest version and
// the exchanges that take a fee by it. Important data asks each of them for an officer, too. A version is an
// open item of its parties until it is over: at its end, or when the next one begins.
//
// What can be refused now is refused now: payees that are not registered, royalties to products without an
// agreement at that moment, another currency below, royalties that run in a circle, a cascade that could
// leave the bounds of a record, at any time for which versions are known.
//
// Invariants (I16): 1. version n is the n-th, each begins after the one before, and none before the block
// that includes it; 2. a product has one agreement, for ever, and an agreement one currency; 3. what a
// version says never changes, only its end, which comes earlier, never before ledger time; 4. no record sets
// an end while a contract is open, or a listing live, whose income the agreement shares; 5. nor do its
// royalties go to other products while such a listing lives.
#pragma once

#include "ledger/agreements/agreement.pb.h"
#include "ledger/agreements/cascade_agreements.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kAgreementFamily;
extern const Family kAgreementV2Family;

// A version's period has about 14 bytes in the agreement's subject.
inline constexpr int kAgreementVersionsMax = 256;

}  // namespace circula::ledger
