#include "cli/summaries/recovery_view.h"

#include "cli/summaries/decision_view.h"
#include "cli/summaries/summary.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "ledger/format/recovery.h"

namespace circula::cli {

std::string recovery_text(Shell& shell, const node::proto::RecoveryPlan& plan) {
  const ledger::proto::Recovery& recovery = plan.configuration().recovery();
  const auto home = shell.home();
  const NameOf name = names_of(home ? *home : Home());
  std::string survivor, following;
  for (const ledger::proto::Member& member : plan.configuration().members()) {
    const std::string node = tr("node {} of {}", member.node_id(), name(member.oid()));
    if (member.node_id() == plan.survivor()) {
      survivor = node;
    } else {
      following += (following.empty() ? "" : ", ") + node;
    }
  }
  const std::string last = std::to_string(plan.height() - 1);
  const std::string sentences[] = {
      tr("The chain lost its majority. Only {} continues as a voter, after block {} ({}).", survivor, last,
         summary_phrase("time_ms", plan.parent_time_ms())),
      tr("Learners: {}.", following.empty() ? tr("none") : following),
      tr("Abandoned nodes, which must never run again: {}.",
         recovery.lost().empty() ? tr("none") : ledger::lost_nodes(recovery)),
      tr("Everything up to block {} is kept. Any later records are lost, even if they were acknowledged or "
         "final.",
         last)};
  std::string rows;
  for (const std::string& sentence : sentences)
    rows += sentence_rows(sentence, {0, 2, shell.terminal().width()}) + "\n";
  return rows;
}

}  // namespace circula::cli
