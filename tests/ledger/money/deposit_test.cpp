// Record 18 FUNDS_IN, version 2: the settlement bank takes back what it recorded by mistake.
#include "ledger/money/deposit.h"

#include <gtest/gtest.h>

#include <random>

#include "tests/ledger/audit_sample.h"
#include "tests/ledger/bank_chain.h"
#include "tests/ledger/record_numbers.h"

namespace circula::ledger::testing {
namespace {

constexpr std::int64_t kDepositLimit = 100'000'000;

class Deposits : public ::testing::Test {
 protected:
  void TearDown() override { EXPECT_EQ(chain_.check_books(), ""); }

  ShortId deposit(const std::string& name, std::int64_t amount_minor) {
    return chain_.made_by(
        spec("bank.finance", kFundsIn, chain_.funds_body(name, amount_minor), {"bank.finance-2"}));
  }
  // By name; empty: the money never came.
  proto::DepositCorrection to(const ShortId& deposit, const std::string& name, std::int64_t amount_minor) {
    proto::DepositCorrection body;
    body.set_deposit(id_text(deposit));
    if (!name.empty()) body.set_oid(chain_.oid(name));
    body.set_amount_minor(amount_minor);
    body.set_reason("account number misread");
    return body;
  }
  RecordSpec correction(const proto::DepositCorrection& body, const std::string& author = "bank.finance",
                        std::vector<std::string> more = {}) {
    proto::DepositChange change;
    *change.mutable_correct() = body;
    if (chain_.ledger().rules().has(Feature::kCosignedCorrections)) more.emplace_back("exchange");
    RecordSpec record = spec(author, kFundsIn, change, std::move(more));
    record.version = 2;
    return record;
  }
  std::string correct(const ShortId& deposit, const std::string& name, std::int64_t amount_minor) {
    return chain_.submit_name(correction(to(deposit, name, amount_minor)));
  }
  std::int64_t owes(const std::string& name) { return chain_.balance(AccountKind::kOwed, name); }
  std::int64_t at_bank() { return chain_.balance(AccountKind::kBank, "exchange"); }

  BankChain chain_;
};

TEST_F(Deposits, go_to_whom_they_were_meant_for) {
  const ShortId id = deposit("vendor-b", 1'000);
  EXPECT_EQ(correct(id, "buyer", 1'000), "E_OK");
  EXPECT_EQ(chain_.available("vendor-b"), 0);
  EXPECT_EQ(chain_.available("buyer"), 1'000);
  EXPECT_EQ(at_bank(), 1'000);
  const auto state = chain_.read<proto::DepositState>(deposit_key(id));
  EXPECT_EQ(state->oid(), chain_.oid("buyer"));
  EXPECT_EQ(state->amount_minor(), 1'000);
  EXPECT_EQ(chain_.open_items("vendor-b"), 0U);
}

// The bank's books are whole again at once, and who has spent what was not its own owes it.
TEST_F(Deposits, that_are_spent_are_made_good_by_the_bank_which_is_owed_them) {
  const ShortId id = deposit("vendor-b", 1'000);
  chain_.pay_out("vendor-b", 600);
  EXPECT_EQ(correct(id, "buyer", 1'000), "E_OK");
  EXPECT_EQ(chain_.available("buyer"), 1'000);
  EXPECT_EQ(owes("vendor-b"), 600);
  EXPECT_EQ(chain_.balance(AccountKind::kDue, "bank"), 600);
  EXPECT_EQ(at_bank(), 1'000);
  EXPECT_EQ(chain_.submit_name(chain_.payout_spec("vendor-b", 1)), "E_CLAWBACK");
  (void)deposit("vendor-b", 700);
  EXPECT_EQ(owes("vendor-b"), 0);
  EXPECT_EQ(chain_.available("vendor-b"), 100);
  EXPECT_EQ(chain_.available("bank"), 600);
}

TEST_F(Deposits, of_another_amount_move_the_difference_alone) {
  const ShortId id = deposit("vendor-b", 1'000);
  chain_.pay_out("vendor-b", 100);
  EXPECT_EQ(correct(id, "vendor-b", 100), "E_OK");
  EXPECT_EQ(chain_.available("vendor-b"), 0);
  EXPECT_EQ(owes("vendor-b"), 0) << "it has spent what was its own";
  EXPECT_EQ(correct(id, "vendor-b", 1'500), "E_OK");
  EXPECT_EQ(chain_.available("vendor-b"), 1'400);
  EXPECT_EQ(at_bank(), 1'400);
}

TEST_F(Deposits, that_never_came_are_taken_back_and_may_have_come_after_all) {
  const ShortId id = deposit("vendor-b", 1'000);
  chain_.pay_out("vendor-b", 600);
  EXPECT_EQ(correct(id, "", 0), "E_OK");
  EXPECT_EQ(at_bank(), 0);
  EXPECT_EQ(owes("vendor-b"), 600);
  EXPECT_EQ(correct(id, "", 0), "E_DUPLICATE");
  EXPECT_EQ(correct(id, "vendor-b", 1'000), "E_OK");
  EXPECT_EQ(owes("vendor-b"), 0);
  EXPECT_EQ(chain_.available("vendor-b"), 400);
  EXPECT_EQ(chain_.available("bank"), 600);
}

TEST_F(Deposits, keep_their_reference_which_leads_to_them) {
  const proto::FundsIn body = chain_.funds_body("vendor-b", 1'000);
  const ShortId id = chain_.made_by(spec("bank.finance", kFundsIn, body));
  EXPECT_EQ(correct(id, "buyer", 1'000), "E_OK");
  const Error again = chain_.submit(spec("bank.finance", kFundsIn, body));
  EXPECT_EQ(again.code, Code::E_BANK_REF);
  EXPECT_EQ(again.detail.text(),
            "the bank reference is already used by " + object_text(ObjectKind::kDeposit, id));
}

TEST_F(Deposits, go_into_the_guarantee_fund_and_out_of_it) {
  const ShortId id = deposit("exchange", 1'000);
  proto::DepositCorrection body = to(id, "exchange", 1'000);
  body.set_guarantee_fund(true);
  EXPECT_EQ(chain_.submit_name(correction(body)), "E_OK");
  EXPECT_EQ(chain_.balance(AccountKind::kFund, "exchange"), 1'000);
  EXPECT_EQ(chain_.available("exchange"), 0);
  EXPECT_EQ(correct(id, "buyer", 900), "E_OK");
  EXPECT_EQ(chain_.balance(AccountKind::kFund, "exchange"), 0);
  EXPECT_EQ(chain_.available("buyer"), 900);
  body.set_oid(chain_.oid("buyer"));
  EXPECT_EQ(chain_.submit_name(correction(body)), "E_ROLE") << "the exchange feeds its fund";
}

TEST_F(Deposits, are_corrected_by_the_settlement_bank_in_charge_alone) {
  const ShortId id = deposit("vendor-b", 1'000);
  const proto::DepositCorrection body = to(id, "buyer", 1'000);
  EXPECT_EQ(chain_.submit_name(correction(body, "vendor-b.finance")), "E_BANK");
  EXPECT_EQ(chain_.submit_name(correction(body, "exchange.finance")), "E_BANK");
  EXPECT_EQ(chain_.submit_name(correction(body, "bank")), "E_POLICY") << "finance keys sign for money";
  chain_.admit_bank("bank-2");
  require_ok(chain_.appoint("bank", "bank-2"));
  chain_.advance_ms(1'000);
  EXPECT_EQ(chain_.submit_name(correction(body)), "E_BANK");
  EXPECT_EQ(chain_.submit_name(correction(body, "bank-2.finance")), "E_OK");
}

TEST_F(Deposits, are_corrected_with_their_exchange_from_rules_4) {
  BankChain chain(3);
  const ShortId id = chain.made_by(spec("bank.finance", kFundsIn, chain.funds_body("vendor-b", 1'000)));
  std::int64_t amount_minor = 1'000;
  const auto signed_with = [&](const char* key) {
    RecordSpec record = correction(to(id, "buyer", --amount_minor));
    record.signers = {key};
    return chain.submit_name(record);
  };
  EXPECT_EQ(signed_with("bank"), "E_OK");
  chain.upgrade_to(4);
  for (const char* key : {"bank", "buyer", "exchange-2", "regulator"})
    EXPECT_EQ(signed_with(key), "E_POLICY") << key;
  for (const char* key : {"exchange", "exchange.cdo", "exchange.finance"})
    EXPECT_EQ(signed_with(key), "E_OK") << key;
  EXPECT_EQ(chain.available("buyer"), amount_minor);
  EXPECT_EQ(findings_in(chain), "");
}

TEST_F(Deposits, above_the_parameter_take_two_finance_keys_however_they_change) {
  const ShortId id = deposit("vendor-b", kDepositLimit + 1);
  EXPECT_EQ(correct(id, "buyer", 1), "E_POLICY");
  EXPECT_EQ(chain_.submit_name(correction(to(id, "buyer", 1), "bank.finance", {"bank.finance-2"})), "E_OK");
  EXPECT_EQ(correct(id, "buyer", kDepositLimit + 1), "E_POLICY");
  EXPECT_EQ(correct(id, "buyer", kDepositLimit), "E_OK");
}

TEST_F(Deposits, are_not_changed_to_what_no_deposit_can_be) {
  const ShortId id = deposit("vendor-b", 1'000);
  EXPECT_EQ(correct(id, "vendor-b", 1'000), "E_DUPLICATE");
  EXPECT_EQ(correct(id, "vendor-b", 0), "E_AMOUNT");
  EXPECT_EQ(correct(id, "", 5), "E_FORMAT");
  EXPECT_EQ(correct(ShortId{}, "buyer", 5), "E_NOT_FOUND");
  proto::DepositCorrection body = to(id, "buyer", 5);
  body.set_oid(test_oid(999));
  EXPECT_EQ(chain_.submit_name(correction(body)), "E_NOT_FOUND");
  body = to(id, "buyer", 5);
  body.set_reason("a\nb");
  EXPECT_EQ(chain_.submit_name(correction(body)), "E_FORMAT");
  body.set_deposit("x");
  body.set_reason("");
  EXPECT_EQ(chain_.submit_name(correction(body)), "E_FORMAT");
}

TEST_F(Deposits, of_before_rules_2_have_no_subject_that_a_correction_could_name) {
  BankChain old(1);
  const ShortId id = old.made_by(spec("bank.finance", kFundsIn, old.funds_body("vendor-b", 1'000)));
  const RecordSpec record = correction(to(id, "buyer", 1'000));
  EXPECT_EQ(old.submit_name(record), "E_TYPE");
  old.step_to_rules_2();
  const Error refused = old.submit(record);
  EXPECT_EQ(refused.code, Code::E_NOT_FOUND);
  EXPECT_TRUE(refused.detail.text().ends_with("deposits made before rules 2 cannot be corrected"))
      << refused.detail;
}

// Deposits, corrections and payouts in any order, against a few lines that know no subjects: what each has
// and owes, and what is at the bank.
class Model {
 public:
  void credit(const std::string& name, std::int64_t amount) {
    at_bank += amount;
    const std::int64_t paid = std::min(owes[name], amount);
    owes[name] -= paid;
    has["bank"] += paid;
    has[name] += amount - paid;
  }
  void take_back(const std::string& name, std::int64_t amount) {
    const std::int64_t taken = std::min(has[name], amount);
    has[name] -= taken;
    at_bank -= taken;
    if (name != "bank") owes[name] += amount - taken;
  }
  std::map<std::string, std::int64_t> has, owes;
  std::int64_t at_bank = 0;
};

TEST_F(Deposits, leave_the_books_whole_in_any_order) {
  const std::vector<std::string> names = {"vendor-b", "buyer", "provider", "bank"};
  struct Made {
    ShortId id;
    std::string name;
    std::int64_t amount;
  };
  std::mt19937 random(28);
  const auto below = [&](std::size_t end) { return static_cast<std::size_t>(random() % end); };
  chain_.keep();
  for (int sequence = 0; sequence < 40; ++sequence) {
    chain_.rewind();
    Model model;
    std::vector<Made> deposits;
    for (int step = 0; step < 25; ++step) {
      const std::string name = names[below(names.size())];
      const auto amount = static_cast<std::int64_t>(1 + below(1'000));
      if (const std::size_t what = below(4); what == 0 || deposits.empty()) {
        deposits.push_back({deposit(name, amount), name, amount});
        model.credit(name, amount);
      } else if (what == 1) {
        if (model.has[name] >= amount && model.owes[name] == 0) {
          chain_.pay_out(name, amount);
          model.has[name] -= amount;
          model.at_bank -= amount;
        } else {
          EXPECT_NE(chain_.submit_name(chain_.payout_spec(name, amount)), "E_OK");
        }
      } else {
        Made& made = deposits[below(deposits.size())];
        const bool came = below(4) != 0;
        const Made meant{made.id, came ? name : "", came ? amount : 0};
        const bool same = made.name == meant.name && made.amount == meant.amount;
        const std::int64_t taken_back = made.amount - (made.name == meant.name ? meant.amount : 0);
        if (TestChain::usual_rules() >= 3 && made.name == "bank" && taken_back > model.has["bank"]) {
          ASSERT_EQ(correct(made.id, meant.name, meant.amount), "E_FUNDS");
          continue;
        }
        ASSERT_EQ(correct(made.id, meant.name, meant.amount), same ? "E_DUPLICATE" : "E_OK");
        if (made.name == meant.name) {
          if (meant.amount < made.amount) model.take_back(name, made.amount - meant.amount);
          if (meant.amount > made.amount) model.credit(name, meant.amount - made.amount);
        } else {
          if (!made.name.empty()) model.take_back(made.name, made.amount);
          if (came) model.credit(meant.name, meant.amount);
        }
        made = meant;
      }
    }
    for (const std::string& name : names) {
      EXPECT_EQ(chain_.available(name), model.has[name]) << name << " in sequence " << sequence;
      EXPECT_EQ(owes(name), model.owes[name]) << name << " in sequence " << sequence;
    }
    EXPECT_EQ(at_bank(), model.at_bank) << sequence;
    ASSERT_EQ(findings_in(chain_), "") << sequence;
  }
}

}  // namespace
}  // namespace circula::ledger::testing
