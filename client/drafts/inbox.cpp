#include "client/drafts/inbox.h"

#include <boost/json.hpp>

#include "client/nodes/chain_feature.h"
#include "crypto/try.h"
#include "node/chain/withheld_list.h"

namespace circula::cli {

Result<void> check_has_inbox(NodeClient& client) {
  CIRCULA_TRY(const bool has_inbox, chain_has(client, ledger::Feature::kApprovalInbox));
  if (has_inbox) return {};
  return error(Code::E_TYPE,
               "the approval inbox requires rules 3; on this chain, each signer runs `circula sign` on the "
               "draft file");
}

std::string approval_text(const DraftFile& draft) {
  return ledger::object_text(ledger::ObjectKind::kApproval, ledger::approval_id(draft.record_ids().front()));
}

Result<InboxDraft> fetch_approval(NodeClient& client, const Digest& chain_id, const std::string& id) {
  CIRCULA_TRY(const auto subject, client.get("/v1/subjects/approval/" + id));
  if (text_at(object_at(subject, "fields"), "draft") == node::kWithheldMark)
    return error(Code::E_WITHHELD,
                 UserMessage("the draft in {} contains a withheld text; ask its author for a new draft", id));
  InboxDraft found;
  CIRCULA_TRY(ledger::message_from_json(object_at(subject, "fields"), found.state, {}, Code::E_PROOF));
  found.draft.chain_id = chain_id;
  found.draft.records.emplace_back(found.state.draft().begin(), found.state.draft().end());
  if (approval_text(found.draft) != id)
    return error(Code::E_PROOF,
                 UserMessage("the node returned a draft that does not match {}; use another node", id));
  for (const ledger::proto::ApprovalSigner& signer : found.state.signers()) {
    const auto signature = crypto::MemberSignature::parse(crypto::as_bytes(signer.signature()));
    if (signer.public_key().size() != PublicKey::kSize || !signature) continue;
    found.draft.signatures[PublicKey::from(crypto::as_bytes(signer.public_key()))] = *signature;
  }
  CIRCULA_TRY(check_signatures(found.draft));
  return found;
}

}  // namespace circula::cli
