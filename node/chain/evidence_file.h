// Evidence that convinces a third party: what a member signed, and that it contradicts itself, the rules or
// the final log, with the members proven from genesis.
//
//   {"format": "circula-evidence-2", "evidence": base64 of a ProvenEvidence}
//
// Threads: as member_proof.h.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "ledger/proof/verdict.h"
#include "ledger/state/log_index.h"
#include "node/chain/chain_store.h"
#include "node/finality/evidence.pb.h"

namespace circula::node {

// What a node holds against somebody, with what a stranger needs to judge it. E_UNAVAILABLE while the log
// that it contradicts is not final; E_PROOF when it convinces nobody else, such as a block whose sender did
// not sign it.
[[nodiscard]] ledger::Result<proto::ProvenEvidence> prove_evidence(const ledger::Genesis& genesis,
                                                                   const proto::Evidence& evidence,
                                                                   const ledger::LogIndex& index,
                                                                   const ChainStore& store,
                                                                   const FinalCheckpoint& newest);
[[nodiscard]] std::string write_evidence(const proto::ProvenEvidence& evidence);

struct EvidenceVerdict : ledger::Verdict {
  UserMessage shows;  // a sentence
  // The block of one that stands between genesis and the members, and that whoever checks has not accepted.
  std::optional<std::uint64_t> unknown_recovery;
};
[[nodiscard]] EvidenceVerdict verify_evidence(const ledger::Genesis& genesis, std::string_view text,
                                              const ledger::AcceptedRecoveries& recoveries = {});

}  // namespace circula::node
