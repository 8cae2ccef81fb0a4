// "provider" sells a product for 0.01 per unit, so that an order can have any total. Each test ends with an audit.
#pragma once

#include <gtest/gtest.h>

#include "tests/ledger/audit_sample.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/record_numbers.h"

namespace circula::ledger::testing {

class ControlledDeals : public ::testing::Test {
 protected:
  explicit ControlledDeals(std::uint32_t rules = TestChain::rules_from(3)) : chain({.rules = rules}) {}
  void TearDown() override { EXPECT_EQ(findings_in(chain), ""); }

  std::string submit(const RecordSpec& record) { return chain.submit_name(record); }
  RecordSpec order(std::uint32_t total_minor) {
    return chain.order_spec("buyer", sale.listing, 1, 1, total_minor, 5 * kDay);
  }
  RecordSpec contract(std::uint32_t total_minor) {
    return chain.sign_spec(chain.sign_body(chain.ordered(sale, "buyer", total_minor), {total_minor}),
                           "provider", "buyer");
  }
  RecordSpec amendment(const ShortId& id, std::int64_t total_minor) {
    proto::Contract body;
    body.mutable_amend()->set_contract(id_text(id));
    *body.mutable_amend()->mutable_milestones() = chain.sign_body(id, {total_minor}).sign().milestones();
    body.mutable_amend()->set_total_minor(total_minor);
    return chain.sign_spec(body, "provider", "buyer");
  }
  ShortId delivered() {
    const ShortId id = chain.made_by(contract(1'000));
    chain.fund("buyer", 1'000);
    chain.must(chain.hold_spec("buyer", id, 1, 1'000));
    chain.deliver("provider", id, 1);
    return id;
  }

  TradeChain chain;
  OnSale sale = chain.put_on_sale("provider", "roads", 1, all_to(chain.oid("provider")));
};

}  // namespace circula::ledger::testing
