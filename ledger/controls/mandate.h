// Record 4 DELEGATE: a principal authorises an agent to sign for it in deals. agency.h applies the mandate.
//
// Invariant: a mandate's terms never change, and the used amount never decreases.
#pragma once

#include "ledger/controls/mandate.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

inline constexpr std::uint16_t kRecordDelegate = 4;
inline constexpr std::uint16_t kEffectMandateGranted = 401;
inline constexpr std::uint16_t kEffectMandateRevoked = 402;
inline constexpr std::uint16_t kEffectMandateUsed = 403;
inline constexpr std::uint16_t kEffectAgentNamed = 404;

extern const Family kMandateFamily;

// The record type's number.
[[nodiscard]] constexpr std::uint32_t mandated_record(int type) {
  constexpr std::uint32_t kNumbers[] = {0, 16, 17, 20, 22, 21};
  return type > 0 && type < std::ssize(kNumbers) ? kNumbers[type] : 0;
}

[[nodiscard]] inline bool is_mandate_in_force(const proto::MandateState& mandate, std::int64_t time_s) {
  return mandate.revoked_by().empty() && time_s < mandate.terms().to_s();
}

}  // namespace circula::ledger
