// POLICY and DELEGATE. World::submit() lets agents use the mandates.
#include "ledger/controls/mandate.pb.h"
#include "ledger/controls/policy.pb.h"
#include "tests/adversary/move.h"

namespace circula::ledger::testing {
namespace {

// Members sign with one key of each usage, so a rule for two keys blocks its records.
void policy_set(Turn& t, proto::PolicyTerms& op) {
  t.signer(t.trader());
  op.set_currency(t.one_in(8) ? "USD" : t.currency());
  op.set_registered_payouts_only(t.one_in(8));
  for (const std::uint32_t type : {4u, 11u, 12u, 13u, 14u, 15u, 16u, 17u, 19u, 20u, 22u, 23u, 24u, 29u}) {
    if (t.one_in(2)) continue;
    proto::PolicyRule& rule = *op.add_approval_rules();
    rule.set_record_type(type);
    if (type >= 16) rule.set_min_amount_minor(t.amount());
    rule.set_finance_keys(t.one_in(12) ? 2 : 1);
  }
}

void policy_cancel(Turn& t, proto::PolicyCancel&) {
  Ids changing;
  for (const char* name : {"provider", "vendor-b", "merchant", "buyer"}) {
    const std::string& oid = t.world.chain.oid(name);
    if (t.read<proto::PolicyState>(policy_key(oid)).pending_from_s() > t.in_days(0)) changing.push_back(oid);
  }
  t.signer(t.among(changing));
}

void mandate_grant(Turn& t, proto::MandateTerms& op) {
  op.set_principal(t.signer(t.trader()));
  op.set_agent(t.signer(t.one_in(2) ? t.named({"broker"}) : t.trader()));
  for (int type = 1; type <= proto::MandateType_MAX; ++type) {
    if (!t.one_in(5)) op.add_record_types(proto::MandateType(type));
  }
  if (t.one_in(5)) op.add_products(t.world.pick("title"));
  op.set_currency(t.one_in(8) ? "USD" : t.currency());
  op.set_deal_limit_minor(t.amount());
  op.set_total_limit_minor(2 * op.deal_limit_minor());
  op.set_to_s(t.in_days(t.one_of({5, 300})));
}

void mandate_revoke(Turn& t, proto::MandateRevoke& op) {
  const auto terms = t.read<proto::MandateState>("mandate", t.id).terms();
  t.signer(t.among({terms.principal(), terms.agent()}));
  op.set_mandate(t.id);
}

}  // namespace

Moves control_moves() {
  return {
      {"POLICY 1 set", "", 1, policy_set},
      {"POLICY 1 cancel", "", 1, policy_cancel},
      {"DELEGATE 1 grant", "", 3, mandate_grant},
      {"DELEGATE 1 revoke", "mandate", 1, mandate_revoke},
  };
}

}  // namespace circula::ledger::testing
