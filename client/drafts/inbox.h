// Reads drafts from the approval inbox without trusting the node.
#pragma once

#include "client/drafts/draft_file.h"
#include "client/nodes/node_client.h"
#include "ledger/approvals/approval.h"

namespace circula::cli {

struct InboxDraft {
  DraftFile draft;                     // matches the approval's id, and has only valid signatures
  ledger::proto::ApprovalState state;  // reported by the node, unverified
};

// E_TYPE if the chain's rules have no inbox.
[[nodiscard]] Result<void> check_has_inbox(NodeClient& client);

// The "ap-…" id of a draft with one record.
[[nodiscard]] std::string approval_text(const DraftFile& draft);

// `id` is a full id. E_PROOF for a different draft, E_SIG for an invalid signature.
[[nodiscard]] Result<InboxDraft> fetch_approval(NodeClient& client, const Digest& chain_id,
                                                const std::string& id);

}  // namespace circula::cli
