// Which banks read a payout and an account while the members replace the bank of an exchange.
#include <gtest/gtest.h>

#include "node/api/access.h"
#include "tests/ledger/bank_chain.h"
#include "tests/ledger/record_numbers.h"
#include "tests/node/fake_backend.h"

namespace circula::node {
namespace {

using ledger::ShortId;
using ledger::SubjectKey;
using ledger::testing::BankChain;
using ledger::testing::require_ok;

class BankAccess : public ::testing::TestWithParam<std::uint32_t> {
 protected:
  BankAccess() {
    chain_.admit_bank("bank-2");
    chain_.fund("buyer", 1'000);
  }
  // The banks that read it.
  std::string banks_of(const SubjectKey& key) {
    std::string found;
    for (const std::string name : {"bank", "bank-2"}) {
      const auto caller = api::Caller::of(backend_, chain_.key(name).public_key());
      if (caller.may_read_subject(key)) found += (found.empty() ? "" : " ") + name;
    }
    return found;
  }
  void replace(const std::string& before, const std::string& after) {
    require_ok(chain_.appoint(before, after));
    chain_.advance_ms(1'000);
    chain_.execute({});
    backend_.finalise();
  }

  BankChain chain_{GetParam()};
  testing::FakeBackend backend_{chain_};
  const SubjectKey account_ =
      ledger::account_key("avail", chain_.oid("buyer"), chain_.oid("exchange"), "CNY");
};

TEST_P(BankAccess, to_accounts_is_for_the_present_bank_and_to_a_payout_for_its_own) {
  const SubjectKey before = ledger::payout_key(chain_.order_payout("buyer", 100));
  EXPECT_EQ(banks_of(account_), "bank");
  EXPECT_EQ(banks_of(before), "bank");
  replace("bank", "bank-2");
  const ShortId id = chain_.order_payout("buyer", 100);
  const SubjectKey after = ledger::payout_key(id);
  EXPECT_EQ(banks_of(account_), "bank-2");
  EXPECT_EQ(banks_of(before), "bank");
  EXPECT_EQ(banks_of(after), "bank-2");
  replace("bank-2", "bank");
  EXPECT_EQ(banks_of(account_), "bank");
  EXPECT_EQ(banks_of(before), "bank");
  EXPECT_EQ(banks_of(after), "bank-2");

  if (GetParam() >= 3) {
    EXPECT_EQ(banks_of(ledger::payout_bank_key(id)), "bank-2");
    chain_.must(chain_.take_over_spec("bank", id, "regulator"));
    EXPECT_EQ(banks_of(after), "bank bank-2");
  }
  ledger::proto::Proposal leaves;
  leaves.mutable_release()->set_oid(chain_.oid("bank-2"));
  require_ok(chain_.decide(leaves));
  EXPECT_EQ(banks_of(after), "bank") << "it ends what the other one has left";
}

// One payee is not to learn from a correction who the other one was.
TEST_P(BankAccess, to_a_deposit_is_for_the_present_bank_and_not_for_whose_it_is) {
  const ShortId id = chain_.made_by(
      ledger::testing::spec("bank.finance", ledger::testing::kFundsIn, chain_.funds_body("buyer", 100)));
  const SubjectKey deposit = ledger::deposit_key(id);
  const auto reads = [&](const std::string& name) {
    return api::Caller::of(backend_, chain_.key(name).public_key()).may_read_subject(deposit);
  };
  EXPECT_EQ(banks_of(deposit), "bank");
  EXPECT_TRUE(reads("exchange"));
  EXPECT_TRUE(reads("auditor"));
  EXPECT_FALSE(reads("buyer"));
  replace("bank", "bank-2");
  EXPECT_EQ(banks_of(deposit), "bank-2");
}

TEST_P(BankAccess, to_payout_accounts_is_for_payee_exchange_and_bank) {
  const SubjectKey accounts =
      ledger::payout_accounts_key(chain_.oid("buyer") + "@" + chain_.oid("exchange"), "CNY");
  for (const auto& [name, may] :
       {std::pair("buyer", true), std::pair("exchange", true), std::pair("bank", true),
        std::pair("provider", false), std::pair("bank-2", false)})
    EXPECT_EQ(api::Caller::of(backend_, chain_.key(name).public_key()).may_read_subject(accounts), may)
        << name;
}

INSTANTIATE_TEST_SUITE_P(Rules, BankAccess, ::testing::Values(2U, ledger::kNewestRules));

}  // namespace
}  // namespace circula::node
