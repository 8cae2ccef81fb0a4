// Record 29 PAYOUT under rules 2: references that count once, the limit of a day, and registered bank
// accounts.
#include "ledger/money/payout_request.h"

#include <gtest/gtest.h>

#include "ledger/money/payout_accounts.h"
#include "ledger/values/calendar.h"
#include "tests/ledger/record_numbers.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {
namespace {

constexpr std::int64_t kPayoutLimit = 100'000'000;

class PayoutRequests : public ::testing::Test {
 protected:
  explicit PayoutRequests(TestChain::Options options = {.rules = TestChain::rules_from(2)})
      : chain_(std::move(options)) {}

  static RecordSpec request(const std::string& author, const proto::PayoutRequest& body,
                            std::vector<std::string> more = {}) {
    RecordSpec record = spec(author, kPayout, body, std::move(more));
    record.version = 2;
    return record;
  }
  RecordSpec order(const std::string& name, std::int64_t amount_minor, const std::string& reference,
                   const std::string& exchange = "exchange") {
    proto::PayoutRequest body;
    proto::ReferencedPayoutOrder& order = *body.mutable_order();
    order.set_payee(chain_.oid(name));
    order.set_exchange(chain_.oid(exchange));
    order.set_currency("CNY");
    order.set_amount_minor(amount_minor);
    *order.mutable_account() = data_digest("account of " + name);
    *order.mutable_reference() = data_digest(reference);
    return request(name + ".finance", body);
  }

  static constexpr std::uint64_t kHourMs = kDayMs / 24;
  TradeChain chain_;
};

TEST_F(PayoutRequests, count_a_reference_once_for_its_payee) {
  chain_.fund("provider", 300'000);
  chain_.fund("vendor-b", 300'000);
  EXPECT_EQ(chain_.submit_name(order("provider", 300'001, "rent May")), "E_FUNDS");
  const ShortId first = chain_.made_by(order("provider", 176'400, "rent May"));
  const Error again = chain_.submit(order("provider", 500, "rent May"));
  EXPECT_EQ(again.code, Code::E_DUPLICATE);
  EXPECT_EQ(again.detail.text(),
            object_text(ObjectKind::kPayout, first) +
                " already has this reference (1,764.00 CNY, ordered at 2023-03-28T18:40:00+08:00)");
  EXPECT_EQ(chain_.submit_name(order("provider", 500, "rent June")), "E_OK");
  EXPECT_EQ(chain_.submit_name(order("vendor-b", 500, "rent May")), "E_OK");
  EXPECT_EQ(chain_.submit_name(chain_.payout_spec("provider", 500)), "E_OK") << "version 1 has no reference";
  RecordSpec stranger = order("provider", 500, "rent May");
  stranger.author = "vendor-b.finance";
  EXPECT_EQ(chain_.submit_name(stranger), "E_POLICY");
  EXPECT_EQ(chain_.check_books(), "");
}

TEST_F(PayoutRequests, of_a_day_count_together_for_the_limit_above_which_two_keys_sign) {
  chain_.fund("buyer", 5 * kPayoutLimit);
  const auto pay = [&](std::int64_t amount_minor) {
    return chain_.submit(chain_.payout_spec("buyer", amount_minor));
  };
  chain_.set_time_ms(chain_.time_ms() / kHourMs * kHourMs + kHourMs / 2);
  EXPECT_EQ(pay(kPayoutLimit - 10).code, Code::E_OK);
  chain_.advance_ms(23 * kHourMs);
  EXPECT_EQ(pay(10).code, Code::E_OK);
  const Error refused = pay(1);
  EXPECT_EQ(refused.code, Code::E_POLICY);
  EXPECT_TRUE(refused.detail.text().ends_with(
      "; payouts of 1,000,000.00 CNY in the last 24 hours count towards the limit"))
      << refused.detail;
  RecordSpec both = chain_.payout_spec("buyer", 1);
  both.signers = {"buyer.finance-2"};
  EXPECT_EQ(chain_.submit_name(both), "E_OK");
  chain_.advance_ms(kHourMs);
  EXPECT_EQ(pay(1).code, Code::E_POLICY) << "24 hours after the first, which still counts";
  chain_.advance_ms(kHourMs);
  EXPECT_EQ(pay(kPayoutLimit - 11).code, Code::E_OK) << "11 of the last day are left";
  EXPECT_EQ(pay(1).code, Code::E_POLICY);
}

TEST_F(PayoutRequests, at_all_exchanges_count_together_and_each_payee_alone) {
  chain_.fund("buyer", kPayoutLimit);
  chain_.fund("provider", kPayoutLimit);
  proto::FundsIn elsewhere = chain_.funds_body("buyer", 5);
  elsewhere.set_exchange(chain_.oid("exchange-2"));
  chain_.must(spec("bank.finance", kFundsIn, elsewhere));
  chain_.must(chain_.payout_spec("buyer", kPayoutLimit));
  EXPECT_EQ(chain_.submit_name(order("buyer", 5, "r", "exchange-2")), "E_POLICY");
  EXPECT_EQ(chain_.submit_name(chain_.payout_spec("provider", kPayoutLimit)), "E_OK");
}

TEST(PayoutsOfRules1, are_counted_alone) {
  TradeChain chain(TestChain::Options{.rules = 1});
  chain.fund("buyer", 2 * kPayoutLimit);
  chain.must(chain.payout_spec("buyer", kPayoutLimit));
  chain.must(chain.payout_spec("buyer", kPayoutLimit));
}

// On a chain in production, where waiting periods are real.
class PayoutAccounts : public PayoutRequests {
 protected:
  PayoutAccounts()
      : PayoutRequests({.clock = proto::CLOCK_SCRIPTED,
                        .profile = proto::PROFILE_PRODUCTION,
                        .rules = TestChain::rules_from(2)}) {}

  template <class Body>
  void name_account(Body& body, const std::string& details = "account of provider") {
    body.set_payee(chain_.oid("provider"));
    body.set_exchange(chain_.oid("exchange"));
    body.set_currency("CNY");
    *body.mutable_account() = data_digest(details, true);
  }
  proto::PayoutRequest registration(const std::string& bank = "ICBC", const std::string& last_four = "4711") {
    proto::PayoutRequest body;
    name_account(*body.mutable_register_());
    body.mutable_register_()->set_bank_name(bank);
    body.mutable_register_()->set_last_four(last_four);
    return body;
  }
  std::string submit(const std::string& author, const proto::PayoutRequest& body) {
    return chain_.submit_name(request(author, body));
  }
  std::string confirm(const std::string& author = "bank.finance",
                      const std::string& details = "account of provider") {
    proto::PayoutRequest body;
    name_account(*body.mutable_confirm(), details);
    return submit(author, body);
  }
  std::string withdraw(const std::string& author) {
    proto::PayoutRequest body;
    name_account(*body.mutable_withdraw());
    return submit(author, body);
  }
  Error pay() {
    RecordSpec record = chain_.payout_spec("provider", 1);
    proto::Payout body;
    (void)body.ParseFromArray(record.body.data(), static_cast<int>(record.body.size()));
    *body.mutable_order()->mutable_account() = data_digest("account of provider", true);
    return chain_.submit(spec("provider.finance", kPayout, body));
  }
};

TEST_F(PayoutAccounts, are_paid_to_a_day_after_the_bank_has_confirmed_them) {
  chain_.fund("provider", 100);
  EXPECT_EQ(pay().code, Code::E_OK) << "one that is not registered";
  EXPECT_EQ(submit("provider", registration()), "E_OK");
  const Error waits = pay();
  EXPECT_EQ(waits.code, Code::E_STATE);
  EXPECT_EQ(waits.detail, "the settlement bank has not confirmed payout account ICBC 4711");
  EXPECT_EQ(confirm(), "E_OK");
  const Error young = pay();
  EXPECT_EQ(young.code, Code::E_TOO_SOON);
  EXPECT_EQ(young.detail.text(),
            "payout account ICBC 4711 cannot be used before " + format_time(chain_.now_s() + kDay_s));
  chain_.advance_ms(kDayMs - 1'000);
  EXPECT_EQ(pay().code, Code::E_TOO_SOON);
  chain_.advance_ms(1'000);
  EXPECT_EQ(pay().code, Code::E_OK);
}

TEST_F(PayoutAccounts, that_were_withdrawn_are_not_paid_to_until_they_are_registered_again) {
  chain_.fund("provider", 100);
  EXPECT_EQ(withdraw("provider"), "E_NOT_FOUND");
  EXPECT_EQ(submit("provider", registration()), "E_OK");
  EXPECT_EQ(confirm(), "E_OK");
  EXPECT_EQ(withdraw("buyer.finance"), "E_BANK");
  EXPECT_EQ(withdraw("provider.finance"), "E_OK");
  EXPECT_EQ(withdraw("bank.finance"), "E_STATE");
  chain_.advance_ms(kDayMs);
  EXPECT_EQ(pay().code, Code::E_STATE);
  EXPECT_EQ(confirm(), "E_STATE");
  EXPECT_EQ(submit("provider", registration()), "E_OK");
  EXPECT_EQ(withdraw("bank.finance"), "E_OK") << "the bank does it alone, too";
  EXPECT_EQ(submit("provider", registration()), "E_OK");
  EXPECT_EQ(confirm(), "E_OK");
  EXPECT_EQ(pay().code, Code::E_TOO_SOON) << "the wait begins anew";
}

TEST_F(PayoutAccounts, are_registered_by_an_officer_and_confirmed_by_the_bank_for_the_same_details) {
  EXPECT_EQ(submit("provider.finance", registration()), "E_POLICY") << "who pays out does not say where to";
  EXPECT_EQ(submit("buyer", registration()), "E_POLICY");
  EXPECT_EQ(submit("provider", registration()), "E_OK");
  EXPECT_EQ(submit("provider", registration()), "E_DUPLICATE");
  EXPECT_EQ(submit("provider", registration("BOC")), "E_DUPLICATE") << "the same digest";
  proto::PayoutRequest alike = registration();
  *alike.mutable_register_()->mutable_account() = data_digest("another account", true);
  EXPECT_EQ(submit("provider", alike), "E_DUPLICATE") << "people could not tell them apart";
  EXPECT_EQ(confirm("exchange.finance"), "E_BANK");
  EXPECT_EQ(confirm("bank"), "E_POLICY");
  EXPECT_EQ(confirm("bank.finance", "another account"), "E_NOT_FOUND");
  EXPECT_EQ(confirm(), "E_OK");
  EXPECT_EQ(confirm(), "E_STATE");
}

TEST_F(PayoutAccounts, have_names_that_people_can_tell_apart) {
  for (const std::string name : {"", " ICBC", "IC  BC", "IC\u200BBC", "ICBC\u3000", "\u3164", "IC\nBC"})
    EXPECT_EQ(submit("provider", registration(name)), "E_FORMAT") << name;
  EXPECT_EQ(submit("provider", registration("ICBC 6222021234567894")), "E_PI_FIELD");
  for (const std::string digits : {"", "471", "47111", "47 1", "471x"})
    EXPECT_EQ(submit("provider", registration("ICBC", digits)), "E_FORMAT") << digits;
  proto::PayoutRequest plain = registration();
  plain.mutable_register_()->mutable_account()->set_salted(false);
  EXPECT_EQ(submit("provider", plain), "E_FORMAT");
  EXPECT_EQ(submit("provider", registration("中国工商银行", "4G7A")), "E_OK");
}

TEST_F(PayoutAccounts, have_room_for_so_many) {
  proto::PayoutRequest body = registration();
  for (int at = 0; at < kPayoutAccountsMax; ++at) {
    *body.mutable_register_()->mutable_account() = data_digest("account " + std::to_string(at), true);
    body.mutable_register_()->set_last_four(std::to_string(1'000 + at));
    ASSERT_EQ(submit("provider", body), "E_OK") << at;
  }
  EXPECT_EQ(submit("provider", registration()), "E_LIMIT");

  proto::PayoutRequest withdrawn;
  withdrawn.mutable_withdraw()->set_payee(chain_.oid("provider"));
  withdrawn.mutable_withdraw()->set_exchange(chain_.oid("exchange"));
  withdrawn.mutable_withdraw()->set_currency("CNY");
  *withdrawn.mutable_withdraw()->mutable_account() = body.register_().account();
  ASSERT_EQ(submit("bank.finance", withdrawn), "E_OK");
  EXPECT_EQ(submit("provider", registration()), TestChain::usual_rules() < 3 ? "E_LIMIT" : "E_OK");
}

}  // namespace
}  // namespace circula::ledger::testing
