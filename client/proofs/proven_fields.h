// The current fields of a subject, verified against the home's trust policy.
#pragma once

#include "client/proofs/proven_answer.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"

namespace circula::cli::connector {

// These return nothing if the subject is proven not to exist.
template <class Fields>
[[nodiscard]] Result<std::optional<Fields>> fields_in(const ProvenAnswer& answer) {
  if (!answer.facts.value) return std::optional<Fields>();
  CIRCULA_TRY(auto fields, ledger::parse_canonical<Fields>(crypto::as_bytes(answer.facts.value->fields)));
  return std::optional(std::move(fields));
}

template <class Fields>
[[nodiscard]] Result<std::optional<Fields>> proven_fields(NodeClient& client, const ledger::SubjectKey& key) {
  CIRCULA_TRY(const auto policy, client.context().trust_policy());
  CIRCULA_TRY(const auto answer, proven_answer(client, key, ledger::AskState{}, policy));
  return fields_in<Fields>(answer);
}

}  // namespace circula::cli::connector
