// Keeps the outcome of a record from disclosing confidential terms. Any member can make a rule read them, for
// example by ordering the product. node/api/terms_access.h controls who reads the subjects.
#pragma once

#include "ledger/format/envelope.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

[[nodiscard]] bool touched_confidential_terms(const Execution& execution);

// Replaces the error's text if it could quote a counter, an amount or a payee. The code and field are kept.
[[nodiscard]] Error without_terms(Error found);

// An expectation reveals whether the rule read its subject. E_REF if that can depend on confidential terms.
[[nodiscard]] Result<void> check_expectations_conceal_terms(const Execution& execution,
                                                            const proto::Record& record);

}  // namespace circula::ledger
