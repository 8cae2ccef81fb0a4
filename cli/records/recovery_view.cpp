#include "cli/records/recovery_view.h"

#include "cli/records/decision_view.h"
#include "cli/shell/quoted_text.h"
#include "ledger/format/recovery.h"
#include "ledger/values/calendar.h"

namespace circula::cli {

std::string recovery_text(Shell& shell, const node::proto::RecoveryPlan& plan) {
  const ledger::proto::Recovery& recovery = plan.configuration().recovery();
  const auto home = shell.home();
  const NameOf name = names_of(home ? *home : Home());
  std::string survivor, following;
  for (const ledger::proto::Member& member : plan.configuration().members()) {
    const std::string node = "node " + std::to_string(member.node_id()) + " of " + name(member.oid());
    if (member.node_id() == plan.survivor()) {
      survivor = node;
    } else {
      following += (following.empty() ? "" : ", ") + node;
    }
  }
  const std::string last = std::to_string(plan.height() - 1);
  const std::string sentences[] = {
      "The chain lost its majority, and " + survivor + " goes on alone after block " + last + ", of " +
          ledger::format_time_ms(plan.parent_time_ms()) + ".",
      following.empty() ? "Nobody follows it." : "These follow it: " + following + ".",
      "These nodes are given up, and must never run again: " + ledger::lost_nodes(recovery) + ".",
      "Everything up to block " + last +
          " is kept. Any later records are lost, even if they were acknowledged or final."};
  std::string rows;
  for (const std::string& sentence : sentences)
    rows += sentence_rows(sentence, {0, 2, shell.terminal().width()}) + "\n";
  return rows;
}

}  // namespace circula::cli
