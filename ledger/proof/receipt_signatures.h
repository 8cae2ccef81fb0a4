// The signatures of a record, with its path in the signed envelope: the member `envelope` of receipts and entry proofs.
//
// Pure functions; any thread.
#pragma once

#include "ledger/proof/proof_json.h"
#include "ledger/proof/receipt.h"

namespace circula::ledger {

// REQUIRES: the envelope has a record at `position`.
void add_signatures(Receipt& receipt, const Digest& chain_id, const Envelope& body, std::uint16_t position);
[[nodiscard]] boost::json::object signatures_json(const Receipt& receipt);
[[nodiscard]] Result<void> read_signatures(ProofFields envelope, bool is_sm2, Receipt& receipt);
// REQUIRES: `record` is the parsed `receipt.record`, and has the entry's record id.
[[nodiscard]] Result<UserMessage> check_signatures(const Receipt& receipt, const RecordEntry& entry,
                                                   const proto::Record& record);

}  // namespace circula::ledger
