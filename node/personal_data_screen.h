// Keeps personal data out of blocks. A record is stored before the rules refuse it, so a node refuses such an envelope
// when a client submits it (docs/operations/withholding.md, "Personal data").
//
// Thread rule: any thread.
#pragma once

#include "ledger/ledger.h"

namespace circula::node {

// A cheap test that needs no state. Only if it is true can screen_personal_data() refuse the envelope.
[[nodiscard]] bool may_contain_personal_data(const ledger::Envelope& envelope);

// E_PI_FIELD if a record contains personal data and would fail, or sends a draft with such data to the approval inbox.
// The dry run lets through the codes that only resemble personal data, and that the rules accept.
[[nodiscard]] ledger::Result<void> screen_personal_data(const ledger::Ledger& ledger,
                                                        const ledger::Envelope& envelope,
                                                        std::uint64_t time_ms);

}  // namespace circula::node
