// REG_ORDER seize: a regulator moves frozen shares or money to a custodian, without the owner's signature.
//
// Invariant (I30): the freeze is in force and names the property; the regulator's officer and CDO and the custodian
// have signed; exactly the stated property moves. From rules 4, the record only announces it. A deadline repeats the
// checks after the notice period, so a superior stops the seizure by lifting the freeze or by adding its own.
#pragma once

#include "ledger/duties/recall.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kSeizureNoticeFamily;

inline constexpr std::uint16_t kEffectSeizureAnnounced = 3310;
inline constexpr std::uint16_t kEffectSeizureStopped = 3311;
inline constexpr std::uint16_t kDueSeizure = 3301;

[[nodiscard]] Result<void> apply_seizure(Execution& execution, const proto::RegSeize& body);

}  // namespace circula::ledger
