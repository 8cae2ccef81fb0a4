#include "cli/summaries/decision_view.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/summaries/summary.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "ledger/format/json_view.h"
#include "ledger/members/quorum.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

std::string role_consequences(const google::protobuf::RepeatedField<int>& kinds,
                              const std::string& registrar_code, bool can_veto, bool could_veto) {
  std::string text;
  if (std::ranges::count(kinds, proto::ORG_KIND_REGISTRAR) > 0 && registrar_code.empty())
    text = tr("It cannot issue certificates until it has a registrar code (--registrar-code). ");
  if (can_veto != could_veto)
    text += can_veto ? tr("It gains the right to veto proposals. ")
                     : tr("It loses the right to veto proposals. ");
  return text;
}

std::string proposal_consequences(const proto::Proposal& proposal) {
  if (proposal.has_rules())
    return tr(
        "Nodes with an older binary stop until they are upgraded, and do not contribute to any quorum.");
  std::string text;
  if (proposal.has_admit()) {
    const proto::GenesisOrganisation& member = proposal.admit();
    const bool can_veto =
        ledger::may_veto(member.kinds(), member.profile().region(), member.profile().industry());
    text = role_consequences(member.kinds(), member.registrar_code(), can_veto, false) +
           tr("No node is added. ");
  } else if (proposal.has_standing()) {
    const auto can_veto = [](const proto::Standing& role) {
      return ledger::may_veto(role.kinds(), role.region(), role.industry());
    };
    const proto::Standing& after = proposal.standing().after();
    text = role_consequences(after.kinds(), after.registrar_code(), can_veto(after),
                             can_veto(proposal.standing().before()));
  } else if (!proposal.bank().before().empty()) {
    text = tr("The previous bank completes the payouts that are already ordered. ");
  } else if (proposal.parameter().parameter().ends_with("_required")) {
    text = tr("The switch does not affect contracts that are already signed. ");
  } else if (proposal.has_calendar() || proposal.has_parameter()) {
    text = tr("The change applies from the next block and does not move existing deadlines. ");
  } else if (proposal.has_region()) {
    text = tr("Regulators and registrars of the enclosing region gain jurisdiction there. ");
  } else if (proposal.has_stop()) {
    text = proposal.stop().until_ms() == 0 ? tr("Records refused during the suspension must be resubmitted. ")
                                           : tr("Deadlines keep running, so deemed acceptance applies even "
                                                "if the suspension prevents an objection. ");
  }
  return text + tr("Quorums are unchanged.");
}

std::string membership_consequences() {
  return tr("`circula voter list` shows the quorums before and after the change.");
}

}  // namespace

DecisionText decision_text(const proto::Proposal& proposal, const NameOf& name) {
  if (proposal.subject_case() == proto::Proposal::SUBJECT_NOT_SET) return {tr("Unknown proposal type"), ""};
  return {summary_phrase("proposal", ledger::json_view(proposal), {name}), proposal_consequences(proposal)};
}

DecisionText decision_text(const proto::MemberChange& change, const NameOf& name) {
  return {summary_phrase("members", ledger::json_view(change), {name}), membership_consequences()};
}

std::string consequence_rows(const proto::Record& record, std::size_t width) {
  const std::string entry = words_of(record, {}).entry;
  std::string text = entry == "GOVERN/1.propose" ? membership_consequences() : "";
  if (proto::Resolution body; entry == "GOVERN/2.propose" && body.ParseFromString(record.body()))
    text = proposal_consequences(body.propose());
  return text.empty() ? text : sentence_rows(text, {0, 2, width}) + "\n";
}

std::string decision_rows(const proto::Record& record, const NameOf& name, std::size_t width) {
  const std::string summary = words_of(record, {name}).says;
  return sentence_rows(summary.empty() ? tr("Unknown proposal type") : summary, {0, 2, width}) + "\n" +
         consequence_rows(record, width);
}

}  // namespace circula::cli
