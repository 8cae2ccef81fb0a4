#include "cli/submit/rules_submission.h"

#include <boost/json.hpp>
#include <set>

#include "client/nodes/names.h"
#include "client/nodes/responses.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/format/genesis.h"

namespace circula::cli {
namespace {

std::string rules_row(const std::string& label, const std::string& text) {
  constexpr std::size_t kLabelColumns = 11;
  return align_left(label, kLabelColumns) + text + "\n";
}

std::string agreed_text(Names& names, api::RulesAgreed agreed) {
  std::set<std::string> organisations;
  for (const auto& officer : agreed.signed_()) organisations.insert(names.described(officer.oid()));
  std::string signed_for;
  for (const std::string& one : organisations) signed_for += (signed_for.empty() ? "" : ", ") + one;
  const std::string number = std::to_string(agreed.number()), from = agreed.from();
  return rules_row(tr("agreed"), signed_for.empty()
                                     ? tr("rules {} from {}, decided by the members", number, from)
                                     : tr("rules {} from {}, signed by {}", number, from, signed_for)) +
         rules_row(tr("waits for"), shown_sentence(translated_report(agreed.waits_for())));
}

// How the chain gets to the next rules, when the node's program has them and nobody has planned the step.
std::string next_text(Shell& shell, NodeClient& client, api::Rules rules) {
  const auto status = api::as<api::Status>(client.get("/v1/status"));
  if (!status) return {};
  std::uint64_t next = rules.known();
  if (!status->rehearsal()) next = std::min<std::uint64_t>(next, ledger::kProductionRules);
  if (next <= rules.in_force()) return {};
  if (!ledger::are_production_rules(next) && !status->rehearsal())
    return rules_row(tr("next"), translated(ledger::unapproved_rules_text(next)));
  return rules_row(tr("next"), tr("rules {}: start the upgrade with `{}`", next,
                                  shell.next_command({"rules", "upgrade"})));
}

Result<int> answer_rules(Shell& shell, NodeClient& client, const Result<boost::json::object>& rules) {
  if (!rules) return rules.error();
  CIRCULA_TRY(auto home, shell.home());
  Names names(client, home);
  const api::RulesAgreed agreed = object_at(*rules, "agreed");
  shell.answer("rules", *rules,
               rules_row(tr("in force"), tr("rules {}; the node supports up to rules {}",
                                            text_at(*rules, "in_force"), text_at(*rules, "known"))) +
                   (agreed.empty()
                        ? rules_row(tr("agreed"), tr("no pending upgrade")) + next_text(shell, client, *rules)
                        : agreed_text(names, agreed)));
  return 0;
}

}  // namespace

Result<int> show_rules(Shell& shell) {
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  return answer_rules(shell, client, client.get("/v1/rules"));
}

Result<int> submit_rules_plan(Shell& shell, const RulesPlan& plan) {
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  const std::string target = "/v1/rules?chain=" + crypto::to_hex(plan.chain_id.view());
  return answer_rules(shell, client, client.post_bytes(target, ledger::serialise_canonical(plan.agreed())));
}

}  // namespace circula::cli
