#include "client/drafts/approver.h"

#include <re2/re2.h>
#include <algorithm>
#include <boost/json.hpp>

#include "client/nodes/responses.h"
#include "client/nodes/subjects.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "ledger/format/reviewed_state.h"
#include "ledger/members/identity.pb.h"
#include "ledger/values/organisation_code.h"
#include "node/messages/message_json.h"
#include "node/messages/stored_text.h"

namespace circula::cli {
namespace {

constexpr std::size_t kApproverTrialsMax = 16;  // each is a dry run, which the node charges to the drafter

// The requirement or detail that describes the missing signer. Empty if none is missing.
std::string wanted_approver(api::DryRunRecordsItem dry_run) {
  static const RE2 missing("must (also )?sign|as a signer");
  for (const auto& item : dry_run.requirements()) {
    std::string signer = item.oid();
    if (!item.met() && !ledger::check_oid(signer)) return signer;
  }
  const std::string detail = dry_run.detail();
  return RE2::PartialMatch(detail, missing) ? detail : std::string();
}

std::optional<crypto::PublicKey> further_own_officer(const ApproverSearch& search) {
  const auto keys = search.directory.find_all(search.own_oid, {"officer"});
  if (!keys) return std::nullopt;
  const auto further = std::ranges::find_if_not(*keys, search.is_signer);
  return further == keys->end() ? std::nullopt : std::optional(*further);
}

}  // namespace

Result<std::vector<std::string>> active_with_role(NodeClient& client, std::string_view role) {
  CIRCULA_TRY(const auto all,
              list_subjects<ledger::proto::OrgState>(client, "/v1/subjects?prefix=org/&view=1&limit=1000"));
  const auto role_of = [](int kind) { return enum_name(kind, ledger::proto::OrgKind_descriptor()); };
  std::vector<std::string> oids;
  for (const auto& [oid, state, view] : all) {
    if (state.status() == ledger::proto::ORG_STATUS_ACTIVE &&
        std::ranges::count(state.kinds(), role, role_of) != 0)
      oids.push_back(oid);
  }
  return oids;
}

std::optional<Error> predicted_refusal(api::DryRunRecordsItem dry_run) {
  const auto code = ledger::code_from_number(static_cast<std::uint16_t>(dry_run.outcome()));
  if (code != Code::E_OK)
    return error(code.value_or(Code::E_TYPE), node::detail_at(dry_run), dry_run.field());
  for (const auto& item : dry_run.requirements()) {
    if (item.met()) continue;
    const std::string signer = item.oid();
    // Only the approval of important data is required by role.
    return error(ledger::check_oid(signer) ? Code::E_POLICY : Code::E_GRADE_APPROVAL,
                 UserMessage("missing a signature from {}", node::identify_stored(signer)), "signers");
  }
  if (dry_run.has_missing_expectation()) return ledger::unreviewed_error();
  return std::nullopt;
}

std::optional<crypto::PublicKey> find_approver(api::DryRunRecordsItem dry_run, const ApproverSearch& search) {
  const std::string wanted = wanted_approver(dry_run);
  if (wanted.starts_with("two officers")) return further_own_officer(search);
  const std::string_view role = wanted.find("regulator") != std::string::npos ? "regulator" : "exchange";
  if (wanted.find(role) == std::string::npos) return std::nullopt;
  const auto candidates = active_with_role(search.names.client(), role);
  if (!candidates || candidates->size() > kApproverTrialsMax) return std::nullopt;
  std::vector<crypto::PublicKey> qualified;
  std::string choices;
  for (const std::string& oid : *candidates) {
    const auto key = search.directory.find(oid, {"officer", "cdo"});
    if (!key || search.is_signer(*key)) continue;
    const auto trial = search.dry_run_with(*key);
    if (!trial) return std::nullopt;
    if (wanted_approver(*trial) == wanted) continue;
    qualified.push_back(*key);
    choices += (choices.empty() ? "" : ", ") + search.names.described(oid);
  }
  if (qualified.size() > 1)
    search.names.client().context().note(
        tr("Several organisations can give the required approval. Choose one with --signer: {}", choices));
  return qualified.size() == 1 ? std::optional(qualified.front()) : std::nullopt;
}

}  // namespace circula::cli
