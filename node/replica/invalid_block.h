// Evidence that a leader signed a block that breaks a rule. A header names the block that it stands on by its
// hash, so both headers and the members show most faults, and the envelopes the others.
#pragma once

#include <string>

#include "ledger/format/genesis.h"
#include "node/finality/member_log.h"
#include "node/finality/node_status.h"
#include "node/finality/peer.pb.h"

namespace circula::node {

enum class ShownBy : std::uint8_t { kHeader, kBodies };

// `parent` is the block before it, null when that is not known; `reason` for people.
[[nodiscard]] proto::Evidence invalid_block(const ledger::Block& block, const ledger::BlockFrame* parent,
                                            const ledger::Error& reason, ShownBy shown_by);

// What the evidence shows, of its signer. E_PROOF when it shows nothing, or only with members that may not
// have been those of then.
[[nodiscard]] ledger::Result<UserMessage> check_invalid_block(const proto::Evidence& evidence,
                                                              const ledger::Genesis& genesis,
                                                              const MemberLog& members);

}  // namespace circula::node
