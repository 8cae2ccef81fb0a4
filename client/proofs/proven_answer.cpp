#include "client/proofs/proven_answer.h"

#include <boost/json.hpp>

#include "client/nodes/subject_path.h"
#include "client/proofs/current_checkpoint.h"
#include "client/text/date_text.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

std::string time_value(std::uint64_t time_ms) { return percent_encoded(ledger::format_time_ms(time_ms)); }

}  // namespace

Result<std::optional<crypto::Policy>> policy_if_named(ClientContext& context) {
  if (!context.policy_path()) return std::optional<crypto::Policy>{};
  CIRCULA_TRY(auto policy, context.trust_policy());
  return std::optional<crypto::Policy>(std::move(policy));
}

std::string proof_query(const ledger::BundleQuestion& question) {
  if (std::holds_alternative<ledger::AskHistory>(question)) return "?history=1";
  if (const auto* period = std::get_if<ledger::AskPeriod>(&question))
    return "?from=" + time_value(period->from_ms) + "&to=" + time_value(period->to_ms);
  if (const auto* before = std::get_if<ledger::AskBefore>(&question))
    return "?before=" + time_value(before->before_ms);
  if (const auto* height = std::get_if<ledger::AskHeight>(&question))
    return "?height=" + std::to_string(height->height);
  if (const auto* up_to = std::get_if<ledger::AskHistoryTo>(&question))
    return "?history_to=" + std::to_string(up_to->height);
  return {};
}

Result<ProvenAnswer> proven_answer(NodeClient& client, const ledger::SubjectKey& subject,
                                   const ledger::BundleQuestion& question, const crypto::Policy& policy) {
  CIRCULA_TRY(auto fetched, current_bundle(client, subject, question, policy));
  CIRCULA_TRY(fetched.verdict.result());
  return answer_from(std::move(fetched.verdict), std::move(fetched.text));
}

ProvenAnswer answer_from(ledger::BundleVerdict verdict, std::string text) {
  const ledger::BlockProof& block = verdict.bundle->block;
  ProvenAnswer answer{std::move(*verdict.facts), std::move(text),   block.entry.time_ms,
                      block.entry.height,        block.index() + 1, {}};
  const crypto::Checkpoint& checkpoint = answer.facts.checkpoint.checkpoint;
  answer.by = UserMessage("checkpoint of size {} of {}, as of {}", checkpoint.size, checkpoint.origin,
                          ledger::format_time_ms(answer.as_of_ms));
  return answer;
}

std::string checkpoint_heading(const ProvenAnswer& answer) {
  return tr("Ledger as of {} (block {})\n", date_text(ledger::format_time_ms(answer.as_of_ms)),
            answer.height);
}

boost::json::object checkpoint_json(const ProvenAnswer& answer) {
  return {{"time_ms", std::to_string(answer.as_of_ms)},
          {"time", ledger::format_time_ms(answer.as_of_ms)},
          {"height", std::to_string(answer.height)},
          {"log_size", std::to_string(answer.log_size)}};
}

std::string no_policy_text() { return tr("Not proven: no trust policy is configured (--policy).\n"); }

}  // namespace circula::cli
