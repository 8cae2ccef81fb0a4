// Risk assessments: of providing a title's data to one recipient, and of an organisation's calendar year.
#pragma once

#include "ledger/attestations/attest.h"

namespace circula::ledger {

extern const AttestationRule kRiskRule;
extern const AttestationRule kYearlyRiskRule;

// E_REF if the recipient is the client.
[[nodiscard]] Result<void> check_recipient(const proto::Attest& body);

}  // namespace circula::ledger
