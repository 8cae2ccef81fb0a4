// The query parameters that ask for a receipt or a bundle with the cosignatures of outside witnesses.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "node/api/context.h"
#include "node/witness/witnessed_notes.h"

namespace circula::node::api {

[[nodiscard]] std::vector<QueryParameter> with_witness_parameters(std::vector<QueryParameter> query);

// Nothing for an ordinary proof. E_UNAVAILABLE if this node lacks the witnesses, because another node may have them.
[[nodiscard]] ledger::Result<std::optional<WitnessQuorum>> requested_witnesses(const Context& context,
                                                                               const Request& request);

// Between a change of voters and their first checkpoint, turns E_TRUST into a retryable error.
[[nodiscard]] ledger::Error until_new_voters_sign(const ledger::Error& why);

struct WitnessedProof {
  std::uint64_t log_size;  // that the checkpoint must reach
  WitnessQuorum quorum;
  std::chrono::milliseconds timeout;
  ReadQueue queue;
  // The policy lists the keys whose signatures the proof keeps.
  std::function<Answer(const std::string& note, const crypto::Policy&)> build;
};
void respond_when_witnessed(const ContextPtr& context, const WitnessedProof& proof, const Request& request,
                            const Respond& respond);

}  // namespace circula::node::api
