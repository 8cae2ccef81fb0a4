// Idempotency keys of registrations (docs/reference/records/assets.md, "Idempotency keys").
//
// The key is the record's nonce, because the released bodies cannot gain a field. A prefix distinguishes it from the
// nonces of existing clients, which need not be unique.
#pragma once

#include "ledger/format/envelope.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

// The nonce for a name that identifies the object in the caller's own system.
[[nodiscard]] std::string idempotency_nonce(std::string_view name);

// The unique/ subject that refers to the organisation's registration with this nonce.
[[nodiscard]] SubjectKey registration_key(std::string_view oid, std::string_view nonce);

// Runs after the record's rule. Does nothing unless the record has a key and has created an asset or a product.
[[nodiscard]] Result<void> take_idempotency_key(Execution& execution, const proto::Record& record);

}  // namespace circula::ledger
