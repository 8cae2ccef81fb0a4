// Record 33 REG_ORDER, version 2, since rules 3. A recall is a freeze (reg_order.h) with an erasure deadline in
// recall/<id>. It writes nothing to the licences, whose number is unbounded; erasure.h derives their duties.
#pragma once

#include "ledger/duties/recall.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kRecallFamily;

inline constexpr std::uint16_t kEffectRecalled = 3305;
inline constexpr std::uint16_t kEffectSeized = 3306;

}  // namespace circula::ledger
