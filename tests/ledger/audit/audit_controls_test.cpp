// Each test tampers with a stored policy or mandate, so that execution accepts a record that I42 must report.
#include <gtest/gtest.h>

#include "tests/ledger/audit/planted_chain.h"
#include "tests/ledger/control_records.h"

namespace circula::ledger::testing {
namespace {

class AuditedControls : public ::testing::Test {
 protected:
  RecordSpec agents_order() {
    return as_agent(chain, mandate, chain.order_spec("buyer", sale.listing, 5'000'000, 1, 1, kDay));
  }
  void plant_empty_policy() {
    chain.plant([&](Execution& execution) {
      const proto::PolicyState none;
      execution.change(policy_key(chain.oid("buyer")), kEffectPolicySet, none, none);
    });
  }
  void plant_fresh_mandate() {
    chain.plant([&](Execution& execution) {
      proto::MandateState fresh;
      *fresh.mutable_terms() = terms;
      execution.change(mandate_key(mandate), kEffectMandateGranted, fresh, fresh);
    });
  }

  PlantedChain chain{proto::PROFILE_REHEARSAL, 3};
  const OnSale sale = chain.put_on_sale("provider", "roads", 5'000'000, all_to(chain.oid("provider")));
  const proto::MandateTerms terms = mandate_terms(chain, "buyer");
  const ShortId mandate = chain.made_by(mandate_spec(chain, terms));
  const std::string unmet = "I42 the signatures do not meet the approval policy of " + chain.oid("buyer");
  const std::string outside =
      fmt::format("I42 {} acted for {} outside a mandate", terms.agent(), terms.principal());
};

TEST_F(AuditedControls, a_contract_without_the_cdo) {
  chain.must(policy_spec("buyer", {"record_type: 17 min_amount_minor: 5000000 min_grade: 2 cdo_keys: 1"}));
  plant_empty_policy();
  (void)chain.signed_contract(sale, "provider", "buyer", {5'000'000});
  EXPECT_EQ(chain.findings(), unmet);
}

TEST_F(AuditedControls, an_agents_cdo_in_place_of_the_principals) {
  chain.must(policy_spec("buyer", {"record_type: 16 cdo_keys: 1"}));
  plant_empty_policy();
  chain.must(agents_order());
  EXPECT_EQ(chain.findings(), unmet);
}

TEST_F(AuditedControls, an_order_above_the_total_limit) {
  chain.must(agents_order());
  chain.must(agents_order());
  plant_fresh_mandate();
  chain.must(agents_order());
  EXPECT_EQ(chain.findings(), outside);
}

TEST_F(AuditedControls, an_order_after_revocation) {
  chain.must(mandate_revocation("buyer", mandate));
  plant_fresh_mandate();
  chain.must(agents_order());
  EXPECT_EQ(chain.findings(), outside);
}

}  // namespace
}  // namespace circula::ledger::testing
