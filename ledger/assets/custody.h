// When an organisation received data or lost its licence to it, since rules 3. Duties need these times, which the
// released subjects lack. They are stored only if a duty can depend on them, so an ordinary sale writes nothing more.
#pragma once

#include "ledger/assets/custody.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kCustodyFamily;

// `source` is the contract, standalone licence or title through which `oid` has the data.
[[nodiscard]] proto::CustodyState custody_of(Execution& execution, const ShortId& source,
                                             const std::string& oid);
// Both do nothing under earlier rules.
void begin_custody(Execution& execution, const ShortId& source, const std::string& oid);
void end_custody(Execution& execution, const ShortId& source, const std::string& oid);

// The exclusive deadline for an erasure that a recall or withdrawal requires now.
[[nodiscard]] std::int64_t erasure_deadline(Execution& execution);

}  // namespace circula::ledger
