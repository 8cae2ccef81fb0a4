// The signatures of a record, with its path in the signed envelope: the member `envelope` of receipts and entry proofs.
//
// Pure functions; any thread.
#pragma once

#include "crypto/whole_tree.h"
#include "ledger/proof/proof_json.h"
#include "ledger/proof/receipt.h"

namespace circula::ledger {

// Hashes an envelope once for the receipts of all its records. The envelope must outlive it.
class EnvelopeSignatures {
 public:
  EnvelopeSignatures(const Digest& chain_id, const Envelope& body);

  // REQUIRES: the envelope has a record at `position`.
  void add_to(Receipt& receipt, std::uint16_t position) const;

 private:
  Digest chain_id_;
  const Envelope& body_;
  crypto::WholeTree tree_;
  std::optional<crypto::WholeTree> sm3_tree_;  // if an SM2 key has signed
};

[[nodiscard]] boost::json::object signatures_json(const Receipt& receipt);
[[nodiscard]] Result<void> read_signatures(ProofFields envelope, bool is_sm2, Receipt& receipt);

// In entry proofs, a record that shares the envelope and the signers of the one before it has only its paths.
[[nodiscard]] bool shares_signatures(const Receipt& receipt, const Receipt& previous);
[[nodiscard]] boost::json::object paths_json(const Receipt& receipt);
// `receipt` has the signatures of the record before.
void read_paths(ProofFields paths, Receipt& receipt);

// REQUIRES: `record` is the parsed `receipt.record`, and has the entry's record id.
[[nodiscard]] Result<UserMessage> check_signatures(const Receipt& receipt, const RecordEntry& entry,
                                                   const proto::Record& record);

}  // namespace circula::ledger
