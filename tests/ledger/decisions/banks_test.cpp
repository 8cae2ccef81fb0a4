// Record 37, version 2: which bank keeps the money of an exchange, and what becomes of payouts under way.
#include <gtest/gtest.h>

#include <random>

#include "tests/ledger/audit_sample.h"
#include "tests/ledger/bank_chain.h"
#include "tests/ledger/sequences.h"

namespace circula::ledger::testing {
namespace {

constexpr std::uint64_t kSecondMs = 1'000;

class Banks : public ::testing::Test {
 protected:
  explicit Banks(std::uint32_t rules = TestChain::rules_from(2)) : chain_(rules) {}
  void SetUp() override { begin(); }
  void begin() {
    chain_.admit_bank("bank-2");
    chain_.fund("provider", 1'000);
  }
  void TearDown() override {
    EXPECT_EQ(chain_.check_books(), "");
    EXPECT_EQ(findings_in(chain_), "");
  }

  // The bank says that it has paid; with a reference that it has not used before.
  std::string paid(const std::string& bank, const ShortId& payout) {
    return paid(bank, payout, "transfer out " + std::to_string(++references_));
  }
  std::string paid(const std::string& bank, const ShortId& payout, const std::string& reference) {
    chain_.use(bank);
    return chain_.submit_name(chain_.paid_spec(payout, reference));
  }
  std::string funds_in(const std::string& bank, const std::string& reference) {
    proto::FundsIn body = chain_.funds_body("provider", 10);
    *body.mutable_bank_reference() = data_digest(reference);
    return chain_.submit_name(spec(bank + ".finance", kFundsIn, body));
  }
  std::string appoint(const std::string& before, const std::string& after,
                      const std::string& currency = "CNY") {
    return std::string(name(chain_.appoint(before, after, currency).code));
  }
  void next_second() { chain_.advance_ms(kSecondMs); }

  BankChain chain_;

 private:
  unsigned references_ = 0;
};

TEST_F(Banks, are_appointed_with_their_own_signature_and_by_who_knows_the_present_one) {
  EXPECT_EQ(appoint("bank-2", "bank"), "E_CONFLICT");
  EXPECT_EQ(appoint("", "bank-2"), "E_CONFLICT");
  EXPECT_EQ(appoint("bank", "bank"), "E_DUPLICATE");
  EXPECT_EQ(appoint("bank", "provider"), "E_ROLE");
  EXPECT_EQ(appoint("", "bank-2", "XYZ"), "E_CURRENCY");
  proto::Proposal unsigned_one;
  unsigned_one.mutable_bank()->set_exchange(chain_.oid("exchange"));
  unsigned_one.mutable_bank()->set_currency("CNY");
  unsigned_one.mutable_bank()->set_before(chain_.oid("bank"));
  unsigned_one.mutable_bank()->set_after(chain_.oid("bank-2"));
  EXPECT_EQ(chain_.decide(unsigned_one).code, Code::E_POLICY);
  EXPECT_EQ(appoint("bank", "bank-2"), "E_OK");
}

TEST_F(Banks, end_the_payouts_that_were_ordered_from_them) {
  const ShortId before = chain_.order_payout("provider", 100);
  ASSERT_EQ(appoint("bank", "bank-2"), "E_OK");
  const ShortId same_second = chain_.order_payout("provider", 100);
  EXPECT_EQ(funds_in("bank-2", "a"), "E_BANK") << "from the next second on";
  EXPECT_EQ(funds_in("bank", "a"), "E_OK");
  next_second();
  const ShortId after = chain_.order_payout("provider", 100);
  EXPECT_EQ(funds_in("bank", "b"), "E_BANK");
  EXPECT_EQ(funds_in("bank-2", "b"), "E_OK");

  EXPECT_EQ(paid("bank-2", before), "E_BANK");
  EXPECT_EQ(paid("bank-2", same_second), "E_BANK");
  EXPECT_EQ(paid("bank", after), "E_BANK");
  EXPECT_EQ(paid("bank", before), "E_OK");
  chain_.use("bank");
  EXPECT_EQ(chain_.submit_name(chain_.returned_spec(same_second, "back")), "E_OK");
  EXPECT_EQ(paid("bank-2", after), "E_OK");
  EXPECT_EQ(chain_.available("provider"), 820);
}

TEST_F(Banks, are_replaced_back_and_forth) {
  ASSERT_EQ(appoint("bank", "bank-2"), "E_OK");
  ASSERT_EQ(appoint("bank-2", "bank"), "E_OK");
  next_second();
  const ShortId first = chain_.order_payout("provider", 100);
  EXPECT_EQ(funds_in("bank-2", "a"), "E_BANK") << "it never was in charge";

  ASSERT_EQ(appoint("bank", "bank-2"), "E_OK");
  next_second();
  const ShortId second = chain_.order_payout("provider", 100);
  ASSERT_EQ(appoint("bank-2", "bank"), "E_OK");
  next_second();
  const ShortId third = chain_.order_payout("provider", 100);
  for (const ShortId& payout : {first, third}) {
    EXPECT_EQ(paid("bank-2", payout), "E_BANK");
    EXPECT_EQ(paid("bank", payout), "E_OK");
  }
  EXPECT_EQ(paid("bank", second), "E_BANK");
  EXPECT_EQ(paid("bank-2", second), "E_OK");
}

// Each numbers its transfers as it likes.
TEST_F(Banks, have_references_of_their_own) {
  ASSERT_EQ(funds_in("bank", "1"), "E_OK");
  const ShortId first = chain_.order_payout("provider", 100);
  ASSERT_EQ(appoint("bank", "bank-2"), "E_OK");
  next_second();
  EXPECT_EQ(funds_in("bank-2", "1"), "E_OK");
  EXPECT_EQ(funds_in("bank-2", "1"), "E_BANK_REF");
  EXPECT_EQ(paid("bank", first, "1"), "E_BANK_REF") << "also of a payout that it still has";
  EXPECT_EQ(paid("bank", first, "2"), "E_OK");
  EXPECT_EQ(funds_in("bank-2", "2"), "E_OK");

  ASSERT_EQ(appoint("bank-2", "bank"), "E_OK");
  next_second();
  EXPECT_EQ(funds_in("bank", "1"), "E_BANK_REF") << "as before";
  EXPECT_EQ(funds_in("bank", "2"), "E_BANK_REF");
  EXPECT_EQ(funds_in("bank", "3"), "E_OK");
  ASSERT_EQ(appoint("bank", "bank-2"), "E_OK");
  next_second();
  EXPECT_EQ(funds_in("bank-2", "2"), "E_BANK_REF");
  EXPECT_EQ(funds_in("bank-2", "3"), "E_OK");
}

TEST_F(Banks, that_have_left_leave_their_payouts_to_the_present_one) {
  ASSERT_EQ(appoint("bank", "bank-2"), "E_OK");
  next_second();
  const ShortId payout = chain_.order_payout("provider", 100);
  proto::Proposal release;
  release.mutable_release()->set_oid(chain_.oid("bank-2"));
  EXPECT_NE(chain_.decide(release).code, Code::E_OK) << "it keeps money";
  ASSERT_EQ(appoint("bank-2", "bank"), "E_OK");
  next_second();
  EXPECT_EQ(paid("bank", payout), "E_BANK");
  if (TestChain::usual_rules() >= 3) {
    EXPECT_EQ(chain_.decide(release).code, Code::E_OPEN_ITEMS);
    chain_.must(chain_.take_over_spec("bank", payout, "regulator"));
  }
  ASSERT_EQ(chain_.decide(release).code, Code::E_OK);
  EXPECT_EQ(paid("bank", payout), "E_OK");
}

TEST_F(Banks, bring_a_currency_in_which_everything_can_then_be_traded) {
  chain_.use("bank-2", "USD");
  EXPECT_EQ(chain_.submit_name(chain_.payout_spec("provider", 1)), "E_BANK");
  ASSERT_EQ(appoint("", "bank-2", "USD"), "E_OK");
  chain_.fund("buyer", 1'000);
  const OnSale sale = chain_.put_on_sale("provider", "Index", 1'000, all_to(chain_.oid("provider")));
  const ShortId contract = chain_.signed_contract(sale, "provider", "buyer", {600, 400});
  const ShortId event = chain_.settle_whole("provider", "buyer", contract, 1, 600);
  EXPECT_EQ(chain_.available("provider"), 600);
  chain_.must(chain_.exchange_refund_spec("provider", event, 50));
  chain_.pay_out("provider", 500);
  EXPECT_EQ(chain_.available("provider"), 50);
  EXPECT_EQ(chain_.available("buyer"), 450);
  EXPECT_EQ(chain_.balance(AccountKind::kBank, "exchange"), 500);
  EXPECT_EQ(chain_.check_books(), "");
  chain_.use("bank");
  EXPECT_EQ(chain_.available("provider"), 1'000) << "of the other currency";
}

// Payouts of rules 1 know nothing of appointments.
class BanksOfRules1 : public Banks {
 protected:
  BanksOfRules1() : Banks(1) {}
  void SetUp() override {}
};

TEST_F(BanksOfRules1, end_payouts_after_the_step_to_rules_2_and_after_they_are_replaced) {
  chain_.fund("provider", 1'000);
  const ShortId before = chain_.order_payout("provider", 100);
  const ShortId another = chain_.order_payout("provider", 100);
  ASSERT_EQ(funds_in("bank", "1"), "E_OK");
  chain_.step_to_rules_2();
  begin();
  EXPECT_EQ(funds_in("bank", "1"), "E_BANK_REF");
  EXPECT_EQ(paid("bank", before), "E_OK");
  ASSERT_EQ(appoint("bank", "bank-2"), "E_OK");
  next_second();
  EXPECT_EQ(paid("bank-2", another), "E_BANK");
  EXPECT_EQ(paid("bank", another, "1"), "E_BANK_REF");
  EXPECT_EQ(paid("bank", another), "E_OK");
  EXPECT_EQ(funds_in("bank-2", "1"), "E_OK");
}

// Random deposits, payouts and replacements, against a list of who was in charge in which second.
TEST_F(Banks, keep_what_is_theirs_whatever_the_order) {
  constexpr unsigned kSteps = kSanitized ? 200 : 1'000;
  std::mt19937 draw(7);
  const auto one_of = [&](std::size_t count) { return draw() % count; };
  const std::vector<std::string> banks = {"bank", "bank-2", "bank-3"};
  chain_.admit_bank("bank-3");
  struct Ordered {
    ShortId id;
    std::string bank;
  };
  std::vector<Ordered> open;
  std::map<std::string, std::set<std::string>> references;
  std::string in_charge = "bank", appointed = "bank";
  std::int64_t available = 1'000;
  std::map<std::string, int> seen;
  for (unsigned step = 0; step < kSteps; ++step) {
    const std::string& bank = banks[one_of(banks.size())];
    const std::string reference = "r" + std::to_string(one_of(kSteps));
    std::string expected = "E_OK", got;
    switch (one_of(5)) {
      case 0:
        next_second();
        in_charge = appointed;
        continue;
      case 1:
        if (bank == appointed) expected = "E_DUPLICATE";
        got = appoint(appointed, bank);
        appointed = bank;
        break;
      case 2:
        if (bank != in_charge) {
          expected = "E_BANK";
        } else if (!references[bank].insert(reference).second) {
          expected = "E_BANK_REF";
        } else {
          available += 10;
        }
        got = funds_in(bank, reference);
        break;
      case 3:
        open.push_back({chain_.order_payout("provider", 1), in_charge});
        --available;
        continue;
      default: {
        if (open.empty()) continue;
        const auto payout = open.begin() + static_cast<std::ptrdiff_t>(one_of(open.size()));
        const ShortId id = payout->id;
        if (bank != payout->bank) {
          expected = "E_BANK";
        } else if (!references[bank].insert(reference).second) {
          expected = "E_BANK_REF";
        } else {
          open.erase(payout);
        }
        got = paid(bank, id, reference);
      }
    }
    ASSERT_EQ(got, expected) << "step " << step;
    ++seen[expected];
  }
  EXPECT_EQ(chain_.available("provider"), available);
  for (const char* outcome : {"E_OK", "E_DUPLICATE", "E_BANK", "E_BANK_REF"}) EXPECT_GT(seen[outcome], 0);
}

}  // namespace
}  // namespace circula::ledger::testing
