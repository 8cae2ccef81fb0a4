#include "ledger/sharing/share_parties.h"

#include "ledger/attestations/overruling.h"
#include "ledger/members/identity.h"
#include "ledger/sharing/sharing_checks.h"

namespace circula::ledger {
namespace {

Error decided_by_superior(const std::string& regulator) {
  return error(
      Code::E_SCOPE,
      UserMessage("{} made this decision; only that regulator or a superior one can change it", regulator),
      "author");
}

bool has_share_standing(Execution& execution, const proto::ShareState& share, ShareAuthor allowed) {
  const std::string& author = execution.author_oid();
  if (author == share.provider()) return allowed != ShareAuthor::kReceiver;
  if (author == share.receiver())
    return allowed == ShareAuthor::kReceiver || allowed == ShareAuthor::kAnyParty;
  if (allowed == ShareAuthor::kReceiver || allowed == ShareAuthor::kProvider) return false;
  const bool of_provider = oversees_share_provider(execution, author, share);
  const bool of_receiver = oversees_department(execution, author, share.receiver());
  return allowed == ShareAuthor::kDecider ? of_provider && of_receiver : of_provider || of_receiver;
}

// Names no organisation, because the request is private.
const char* share_standing_text(ShareAuthor allowed) {
  switch (allowed) {
    case ShareAuthor::kReceiver:
      return "only the requesting department can submit this operation";
    case ShareAuthor::kProvider:
      return "only the providing department can submit this operation";
    case ShareAuthor::kDecider:
      return "only the providing department or a regulator of both departments can answer the request";
    case ShareAuthor::kSupervisor:
      return "only the providing department or a regulator of either department can submit this operation";
    case ShareAuthor::kAnyParty:
      break;
  }
  return "only the two departments and their regulators can submit this operation";
}

}  // namespace

bool oversees_share_provider(Execution& execution, const std::string& oid, const proto::ShareState& share) {
  return oid == share.regulator() ? is_regulator(execution, oid)
                                  : oversees_department(execution, oid, share.provider());
}

Result<void> require_share_author(Execution& execution, const proto::ShareState& share, ShareAuthor allowed) {
  if (!has_share_standing(execution, share, allowed))
    return error(Code::E_ROLE, share_standing_text(allowed), "author");
  const std::string& author = execution.author_oid();
  const bool is_side = author == share.provider() || author == share.receiver();
  return execution.require(author, is_side ? kCdo : kExecutive, "author");
}

Result<void> require_share_regulator(Execution& execution, const proto::ShareState& share) {
  for (const Signer& signer : execution.signers()) {
    if (oversees_share_provider(execution, signer.oid, share) &&
        active_organisation(execution, signer.oid, {}))
      return execution.require(signer.oid, kExecutive, "signers");
  }
  if (is_regulator(execution, share.regulator()) && active_organisation(execution, share.regulator(), {}))
    return execution.require(share.regulator(), kExecutive, "signers");
  return error(Code::E_POLICY, "a regulator of the providing department must also sign", "signers");
}

Result<void> check_share_precedence(Execution& execution, const proto::ShareState& share,
                                    const std::string& earlier) {
  if (earlier.empty() || earlier == share.provider()) return {};
  if (can_overrule_for(execution, execution.author_oid(), earlier, {share.provider(), share.receiver()}))
    return {};
  return decided_by_superior(earlier);
}

Result<void> check_share_rank(Execution& execution, const proto::ShareState& share,
                              const std::string& earlier) {
  const std::string& author = execution.author_oid();
  if (earlier.empty() || earlier == author || !is_regulator(execution, earlier) ||
      !active_organisation(execution, earlier, {}))
    return {};
  if (author == share.provider() ||
      can_overrule_for(execution, earlier, author, {share.provider(), share.receiver()}))
    return decided_by_superior(earlier);
  return {};
}

}  // namespace circula::ledger
