#include "client/drafts/rules_plan.h"

#include <boost/json.hpp>

#include "client/files/local_file.h"
#include "client/text/json_fields.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/format/json_text.h"
#include "ledger/format/json_view.h"
#include "ledger/format/membership.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

constexpr std::string_view kPlanFormat = "circula-rules-1";

Error no_plan(UserMessage detail, std::string field) {
  return error(Code::E_DRAFT, std::move(detail), std::move(field));
}

Result<void> check_plan_signatures(const RulesPlan& plan) {
  const crypto::Bytes text = ledger::rules_statement(plan.chain_id, plan.rules);
  for (const auto& [key, signature] : plan.signatures) {
    const crypto::VerifyJob job{key, text, signature};
    if (!crypto::verify_batch({&job, 1}).front())
      return error(Code::E_SIG,
                   UserMessage("invalid signature by {}: the plan was altered after signing",
                               crypto::to_hex(key.view())),
                   "signatures");
  }
  return {};
}

}  // namespace

Result<void> RulesPlan::sign(const ledger::KeyHandle& officer) {
  CIRCULA_TRY(const auto signature, officer.sign(ledger::rules_statement(chain_id, rules)));
  signatures[officer.public_key()] = signature;
  return {};
}

ledger::proto::RulesInForce RulesPlan::agreed() const {
  ledger::proto::RulesInForce all = rules;
  for (const auto& [key, signature] : signatures) {
    ledger::proto::RulesApproval& approval = *all.add_approvals();
    approval.set_officer(std::string(key.text()));
    approval.set_signature(std::string(signature.text()));
  }
  return all;
}

std::string write_rules_plan(const RulesPlan& plan) {
  return pretty(boost::json::object{{"format", kPlanFormat},
                                    {"chain_id", crypto::to_hex(plan.chain_id.view())},
                                    {"rules", crypto::to_base64(ledger::serialise_canonical(plan.rules))},
                                    {"view", ledger::json_view(plan.rules)},
                                    {"signatures", write_signatures(plan.signatures)}});
}

bool looks_like_rules_plan(std::string_view text) {
  const auto parsed = ledger::parse_json(text);
  const boost::json::object* object = parsed ? parsed->if_object() : nullptr;
  return object != nullptr && text_at(*object, "format") == kPlanFormat;
}

Result<RulesPlan> read_rules_plan(std::string_view text) {
  if (!looks_like_rules_plan(text))
    return no_plan("not a rules upgrade plan; create one with `circula rules plan`", "format");
  const boost::json::object object = ledger::parse_json(text)->get_object();
  auto chain = crypto::fixed_from_hex<crypto::Digest>(text_at(object, "chain_id"), "chain id");
  if (!chain) return no_plan(chain.error().detail, "chain_id");
  auto bytes = crypto::from_base64(text_at(object, "rules"));
  if (!bytes) return no_plan(bytes.error().detail, "rules");
  auto rules = ledger::parse_canonical<ledger::proto::RulesInForce>(*bytes, Code::E_DRAFT);
  if (!rules) return no_plan(rules.error().detail, "rules");
  if (!rules->approvals().empty())
    return no_plan("signatures belong in \"signatures\", not in \"rules\"", "rules");
  auto signatures = read_signatures(object);
  if (!signatures) return signatures.error();
  RulesPlan plan{*chain, std::move(*rules), std::move(*signatures)};
  if (auto good = check_plan_signatures(plan); !good) return good.error();
  return plan;
}

Result<RulesPlan> merge_rules_plans(const RulesPlan& left, const RulesPlan& right) {
  if (ledger::rules_statement(left.chain_id, left.rules) !=
      ledger::rules_statement(right.chain_id, right.rules))
    return error(Code::E_DRAFT, "the plans are for different rules, times or chains");
  RulesPlan merged = left;
  merged.signatures.insert(right.signatures.begin(), right.signatures.end());
  return merged;
}

std::string rules_plan_text(const RulesPlan& plan) {
  return "from " + ledger::format_time_ms(plan.rules.from_ms()) + " on this chain goes on with rules " +
         std::to_string(plan.rules.number()) + ",\nwhich circula " + shown_sentence(plan.rules.program()) +
         " or newer has;\nnodes with an older program stop until they are upgraded\n";
}

}  // namespace circula::cli
