// Record 13 PLEDGE: a holder pledges shares of a right to secure a debt. pledged/<title> publicly lists the title's open
// pledges; the private pledge/<id> has the debt and the valuation.
//
// Invariants (I20)
//  1. a holder's pledged shares never exceed its holding, and move only when their pledge is enforced;
//  2. a pledge is listed, and is an open item of its holder and its lender, exactly while it is open;
//  3. a pledge blocks only actions that its holder could block.
//
// `enforce` repeats the title, right and ppm because the purchaser cannot read the private pledge.
#pragma once

#include "ledger/assets/pledged_shares.h"
#include "ledger/pledges/pledge.pb.h"
#include "ledger/state/registry.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

extern const Family kPledgeFamily;

inline constexpr std::uint16_t kRecordPledge = 13;
inline constexpr std::uint16_t kEffectPledge = 1301;
inline constexpr std::uint16_t kEffectPledgesListed = 1302;

// The start of the day after the due date.
[[nodiscard]] inline Seconds enforceable_from(Seconds maturity_s) {
  return start_of_day(day_of(maturity_s) + 1);
}

// From rules 4, the title does not expire before this time while the pledge is open. Claims lapse after 3 years under
// Article 188 of the Civil Code.
[[nodiscard]] inline Seconds secured_until(Seconds maturity_s) {
  return enforceable_from(maturity_s) + 1'096 * kSecondsPerDay;
}

}  // namespace circula::ledger
