// Record 37 GOVERN: who runs nodes, and who decides it.
#include <algorithm>
#include <boost/json.hpp>

#include "cli/records/record_kind.h"
#include "client/files/local_file.h"
#include "crypto/try.h"
#include "ledger/format/json_view.h"
#include "node/chain/invite.h"

namespace circula::cli {
namespace {

// The member that an invite names, in the role that it is to have.
Result<void> put_invited(Making& making, ledger::proto::MemberRole role) {
  const std::string path = making.arguments.text("INVITE");
  CIRCULA_TRY(const auto text, read_text(path));
  auto file = node::read_invite(text);
  if (!file)
    return error(file.error().code, UserMessage("{}: {}", path, file.error().detail), file.error().field);
  ledger::proto::Member member = file->invite.guest();
  member.set_role(role);
  making.body["add"] = boost::json::array{ledger::json_view(member)};
  return {};
}

Result<void> add_node(Making& making) {
  return put_invited(making, making.arguments.has("vote") ? ledger::proto::MEMBER_ROLE_VOTER
                                                          : ledger::proto::MEMBER_ROLE_LEARNER);
}

// The newcomer has the role of who leaves.
Result<void> replace_node(Making& making) {
  CIRCULA_TRY(const auto node, making.arguments.number("NODE"));
  CIRCULA_TRY(const auto configuration, making.names.fields("config/voters"));
  const auto& present = array_at(configuration, "members");
  const auto leaves = std::ranges::find_if(present, [&](const boost::json::value& member) {
    return number_at(object_in(member), "node_id") == node;
  });
  const bool learns = leaves != present.end() && text_at(object_in(*leaves), "role") == "learner";
  making.body["remove"] = boost::json::array{node};
  return put_invited(making, learns ? ledger::proto::MEMBER_ROLE_LEARNER : ledger::proto::MEMBER_ROLE_VOTER);
}

// A decision is named by the record that proposed it; its id is the first half of that.
Result<void> name_decision(Making& making) {
  constexpr std::size_t kIdDigits = 32;
  const std::string id = making.arguments.text("DECISION");
  if (id.size() < kIdDigits)
    return error(Code::E_USAGE,
                 "DECISION must be the id of the proposing record (64 hex digits); `circula decide` also "
                 "accepts a prefix");
  const std::string decision = id.substr(0, kIdDigits);
  making.body["decision"] = decision;
  // All but those about nodes are of version 2.
  CIRCULA_TRY(const auto resolution, making.names.find("resolution/" + decision));
  if (resolution) making.record.version = 2;
  return {};
}

constexpr Field kAddFields[] = {
    {"INVITE", "", "Invite file of the new node", "", Form::kText, kNeeded},
    {"--vote", "", "Add the node as a voter instead of a learner", "", Form::kFlag},
    derived("add"),
};
constexpr Field kReplaceFields[] = {
    custom({"NODE", "", "Id of the voter to replace", "remove", Form::kNumber, kNeeded}),
    {"INVITE", "", "Invite file of the new node", "", Form::kText, kNeeded},
    {"--silent", "", "Attest, by signing, that the voter has not responded for 24 hours", "silent",
     Form::kFlag},
    derived("add"),
};
constexpr Field kPromoteFields[] = {{"NODE", "", "One or more node ids", "promote", Form::kNumbers, kNeeded}};
constexpr Field kRemoveFields[] = {{"NODE", "", "One or more node ids", "remove", Form::kNumbers, kNeeded}};
constexpr Field kDecision = {"DECISION", "",          "Id of the record that proposed the decision",
                             "",         Form::kText, kNeeded};
constexpr Field kDecisionFields[] = {kDecision, derived("decision")};
constexpr Field kVetoFields[] = {
    kDecision,
    {"--reason", "TEXT", "Give the reason, which is public", "reason", Form::kText, kNeeded},
    derived("decision")};

constexpr std::string_view kWhoDecides =
    "Two thirds of the voters must agree, either by signing this record (--signer @org) or later with "
    "`circula decide agree`. Regulators of the whole chain then have 48 hours of ledger time to veto, unless "
    "they all agree. A learner needs only the approval of its owner and of an exchange that runs a voter. "
    "`circula voter list` shows the voters and any pending change.";

constexpr RecordKind kGovernKinds[] = {
    {"node add", "Propose adding an invited node", 37, "propose.members", kOfficers, kAddFields,
     "node-6.invite.json --signer @exchange-b", &add_node, kWhoDecides},
    {"node replace", "Propose replacing a voter with an invited node", 37, "propose.members", kOfficers,
     kReplaceFields, "4 node-6.invite.json --signer @exchange-b", &replace_node, kWhoDecides},
    {"node promote", "Propose promoting a learner to voter", 37, "propose.members", kOfficers, kPromoteFields,
     "5 --signer @exchange-b,@exchange-c", nullptr, kWhoDecides},
    {"node remove", "Propose removing a node", 37, "propose.members", kOfficers, kRemoveFields,
     "4 --signer @exchange-b,@exchange-c", nullptr, kWhoDecides},
    {"node withdraw", "Withdraw a pending membership change", 37, "propose.members", kOfficers,
     std::span<const Field>{}, "--signer @exchange-b,@exchange-c", nullptr, kWhoDecides},
    {"decision agree", "Agree to a proposal, or waive a regulator's veto", 37, "vote", kOfficers,
     kDecisionFields, "4f0c...", &name_decision},
    {"decision veto", "Veto a proposal (regulator of the whole chain)", 37, "veto", kOfficers, kVetoFields,
     "4f0c... --reason 'no contract with the operator'", &name_decision},
    {"decision enact", "Enact an approved proposal after its veto window", 37, "enact", kOfficers,
     kDecisionFields, "4f0c...", &name_decision},
};

}  // namespace

KindGroup govern_kinds() { return {"Govern the consortium", kGovernKinds}; }

}  // namespace circula::cli
