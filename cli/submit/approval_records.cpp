#include "cli/submit/approval_records.h"

#include <boost/json.hpp>

#include "cli/submit/quiet_submission.h"
#include "client/drafts/drafting.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/approvals/approval.h"

namespace circula::cli {
namespace {

boost::json::array inbox_signatures(const Signatures& signatures) {
  boost::json::array list;
  for (const auto& [key, signature] : signatures)
    list.push_back(boost::json::object{{"public_key", crypto::to_hex(key.view())},
                                       {"signature", crypto::to_hex(signature.view())}});
  return list;
}

Result<boost::json::object> send_approval(Shell& shell, NodeClient& client, const std::string& author,
                                          boost::json::object body, const SubmitOptions& options) {
  CIRCULA_TRY(const auto home, shell.home());
  Names names(client, home);
  const RecordInput input{ledger::kRecordApproval, 1, std::move(body), {"officer", "cdo"}};
  DraftingOptions drafting;
  drafting.author_key = author;
  drafting.dry_run = false;
  CIRCULA_TRY(auto record, draft_record(shell, client, names, input, drafting));
  CIRCULA_TRY(sign_with_own_keys(shell, home, record.draft));
  return submit_once(shell, client, record.draft, options);
}

}  // namespace

Result<boost::json::object> ask_approval(Shell& shell, NodeClient& client, const std::string& author,
                                         const DraftFile& draft, const SubmitOptions& options) {
  const boost::json::object ask{{"draft", crypto::to_hex(draft.records.front())},
                                {"signatures", inbox_signatures(draft.signatures)}};
  return send_approval(shell, client, author, {{"ask", ask}}, options);
}

Result<boost::json::object> give_approval(Shell& shell, NodeClient& client, const std::string& author,
                                          const std::string& approval, const Signatures& signatures,
                                          const SubmitOptions& options) {
  const boost::json::object give{{"approval", approval}, {"signatures", inbox_signatures(signatures)}};
  return send_approval(shell, client, author, {{"give", give}}, options);
}

Result<boost::json::object> decline_approval(Shell& shell, NodeClient& client, const std::string& author,
                                             const std::string& approval, const std::string& reason,
                                             const SubmitOptions& options) {
  const boost::json::object decline{{"approval", approval}, {"reason", reason}};
  return send_approval(shell, client, author, {{"decline", decline}}, options);
}

}  // namespace circula::cli
