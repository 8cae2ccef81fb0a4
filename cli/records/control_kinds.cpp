// Records 3 POLICY and 4 DELEGATE.
#include <boost/json.hpp>

#include "cli/records/deal_amount.h"
#include "cli/records/policy_rules.h"
#include "cli/records/record_kind.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

Result<void> put_policy_rules(Making& making) {
  const ThresholdReader read_threshold = [&making](const std::string& text) {
    return amount_in_currency(making.names, making.arguments.text("currency"), text);
  };
  CIRCULA_TRY(making.body["approval_rules"],
              parse_policy_rules(making.arguments.list("rule"), read_threshold));
  return {};
}

Result<void> put_mandate_products(Making& making) {
  boost::json::array& products = making.body["products"].emplace_array();
  for (const std::string& typed : making.arguments.list("products")) {
    CIRCULA_TRY(const auto id, making.names.object(typed));
    products.emplace_back(id);
  }
  return {};
}

constexpr Field kPolicySetFields[] = {
    custom({"--rule", "RULE", "Add a rule of the form TYPE[:AMOUNT][:gradeN]:KEYS (up to 16)",
            "approval_rules", Form::kTexts}),
    {"--currency", "CCY", "Currency of the thresholds (default: CNY)", "currency", Form::kText, "CNY"},
    {"--registered-payouts", "", "Allow payouts only to registered accounts", "registered_payouts_only",
     Form::kFlag},
};
constexpr Field kMandateGrantFields[] = {
    {"AGENT", "", "Agent, who must also sign", "agent", Form::kOrganisation, kNeeded},
    {"--types", "TYPES", "Records that the agent may sign: order, contract, delivery, acceptance, usage",
     "record_types", Form::kEnums, kNeeded},
    {"--each-minor", "N", "Limit per deal", "deal_limit_minor", Form::kNumber, kNeeded},
    {"--total-minor", "N", "Limit for all deals", "total_limit_minor", Form::kNumber, kNeeded},
    {"--through", "DAY", "Last day of the mandate", "to", Form::kTime, kNeeded},
    {"--currency", "CCY", "Currency of the deals (default: CNY)", "currency", Form::kText, "CNY"},
    custom({"--products", "IDS", "Restrict the mandate to these products, at most 32 (default: any product)",
            "products", Form::kTexts}),
    {"--principal", "@ORG", "Organisation for which the agent acts (default: your own)", "principal",
     Form::kOrganisation, kOwnOrganisation},
};
constexpr Field kMandateRevokeFields[] = {
    {"MANDATE", "", "Mandate id (md-…)", "mandate", Form::kObject, kNeeded}};

constexpr RecordKind kControlKinds[] = {
    {"approval-policy set", "Replace your approval policy (officer)", 3, "set", kOfficers, kPolicySetFields,
     "--rule contract:500000.00:cdo,finance --rule rights:grade4:officer,cdo", &put_policy_rules,
     "TYPE is a record type, such as order, contract, payout, rights, licence or delegate. The rule applies "
     "from AMOUNT and from grade N upwards. KEYS lists officer, cdo and finance, once for each required key. "
     "The policy takes effect after the cooling period. Without options, the command removes the policy."},
    {"approval-policy cancel",
     "Cancel a pending policy change (officer or CDO)",
     3,
     "cancel",
     kCdoFirst,
     {},
     "--key cdo"},
    {"delegate grant", "Grant a mandate to an agent (principal and agent)", 4, "grant", kOfficerFirst,
     kMandateGrantFields, "@broker --types order --each 50000.00 --total 120000.00 --through 2026-12-31",
     &put_mandate_products, "The agent then adds --on-behalf to its commands."},
    {"delegate revoke", "Revoke a mandate (principal or agent)", 4, "revoke", kCdoFirst, kMandateRevokeFields,
     "md-8q3v6n"},
};

}  // namespace

KindGroup control_kinds() {
  return {"Set approval policies and mandates", kControlKinds, ledger::Feature::kApprovalPolicies};
}

}  // namespace circula::cli
