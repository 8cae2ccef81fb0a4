// A guarantee pays once per period. Test chains start on 28 March 2023.
#include <gtest/gtest.h>

#include "ledger/values/calendar.h"
#include "tests/ledger/agreement_v2_records.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {
namespace {

class GuaranteePeriods : public ::testing::Test {
 protected:
  explicit GuaranteePeriods(std::uint32_t rules = TestChain::rules_from(3))
      : chain_(founded_with_rules(rules)) {}

  // The merchant guarantees 1,000 to vendor-b, which receives all income.
  RevenueAgreement guaranteed() const {
    RevenueAgreement terms = all_to(chain_.oid("vendor-b"));
    terms.guarantees = {{chain_.oid("vendor-b"), chain_.oid("merchant"), 1'000}};
    return terms;
  }
  RecordSpec next_version(const RevenueAgreement& terms) const {
    return chain_.by_cdos(kAgreement,
                          versions_ == 0 ? chain_.agreement_body(product_, terms)
                                         : chain_.version_body(agreement_, product_, versions_ + 1, terms),
                          {"provider", "vendor-b", "merchant"});
  }
  void add(const RecordSpec& record) {
    const ShortId id = chain_.made_by(record);
    if (versions_++ == 0) agreement_ = id;
  }
  void add(proto::GuaranteePeriod period) { add(with_period(next_version(guaranteed()), period)); }
  void go_to(const std::string& date) { chain_.set_time_ms(ledger_ms(parse_time(date).value())); }
  std::string close(const std::string& from, const std::string& to) {
    return chain_.submit_name(
        chain_.close_spec("vendor-b", agreement_, parse_time(from).value(), parse_time(to).value()));
  }
  std::int64_t paid() { return -chain_.income("merchant"); }

  TradeChain chain_;
  ShortId product_ = chain_.product("provider", "Index");
  ShortId agreement_{};
  std::uint32_t versions_ = 0;
};

TEST_F(GuaranteePeriods, are_calendar_months_if_the_terms_state_none) {
  add(next_version(guaranteed()));
  go_to("2023-09-01");
  EXPECT_EQ(close("2023-04-01", "2023-04-02"), "E_TERMS");
  EXPECT_EQ(close("2023-04-02", "2023-05-01"), "E_TERMS");
  EXPECT_EQ(close("2023-04-15", "2023-05-15"), "E_TERMS");
  EXPECT_EQ(close("2023-04-01", "2023-05-01"), "E_OK");
  EXPECT_EQ(close("2023-04-01", "2023-05-01"), "E_CLOSED");
  EXPECT_EQ(close("2023-05-01", "2023-08-01"), "E_OK") << "several months pay once";
  EXPECT_EQ(paid(), 2'000);
}

TEST_F(GuaranteePeriods, are_closed_one_at_a_time_if_the_terms_state_them) {
  add(confidential(with_period(next_version(guaranteed()), proto::GUARANTEE_PERIOD_QUARTER)));
  EXPECT_FALSE(chain_.read<proto::GuaranteePeriodState>(agreement_key(agreement_, 1, "period")));
  go_to("2023-11-05");
  (void)chain_.sell("provider", product_, agreement_, 300);
  go_to("2024-01-01");
  EXPECT_EQ(close("2023-10-01", "2023-11-01"), "E_TERMS");
  EXPECT_EQ(close("2023-08-01", "2023-11-01"), "E_TERMS");
  EXPECT_EQ(close("2023-07-01", "2024-01-01"), "E_TERMS") << "the guarantor would pay once for two quarters";
  EXPECT_EQ(close("2023-10-01", "2024-01-01"), "E_OK");
  EXPECT_EQ(paid(), 700);
}

TEST_F(GuaranteePeriods, are_stated_exactly_when_there_are_guarantees) {
  EXPECT_EQ(chain_.submit_name(confidential(next_version(guaranteed()))), "E_FORMAT");
  EXPECT_EQ(chain_.submit_name(
                with_period(next_version(all_to(chain_.oid("provider"))), proto::GUARANTEE_PERIOD_YEAR)),
            "E_REF");
  RecordSpec empty = chain_.by_cdos(kAgreement, proto::AgreementV2(), {"provider"});
  empty.version = 2;
  EXPECT_EQ(chain_.submit_name(empty), "E_FORMAT");
}

TEST_F(GuaranteePeriods, are_not_split_by_a_new_version) {
  add(next_version(guaranteed()));
  go_to("2023-04-10");
  add(proto::GUARANTEE_PERIOD_MONTH);
  go_to("2023-05-01");
  EXPECT_EQ(close("2023-04-01", "2023-04-10"), "E_TERMS");
  EXPECT_EQ(close("2023-04-10", "2023-05-01"), "E_TERMS");
  EXPECT_EQ(close("2023-04-01", "2023-05-01"), "E_OK");
  EXPECT_EQ(paid(), 1'000);
}

TEST_F(GuaranteePeriods, end_when_their_length_changes) {
  add(proto::GUARANTEE_PERIOD_MONTH);
  (void)chain_.sell("provider", product_, agreement_, 300);
  go_to("2023-04-01");
  add(proto::GUARANTEE_PERIOD_YEAR);
  go_to("2024-01-01");
  EXPECT_EQ(close("2023-01-01", "2024-01-01"), "E_NO_AGREEMENT");
  EXPECT_EQ(close("2023-04-01", "2023-07-01"), "E_TERMS");
  EXPECT_EQ(close("2023-04-01", "2024-01-01"), "E_OK");
  EXPECT_EQ(close("2023-03-01", "2023-04-01"), "E_OK");
  EXPECT_EQ(paid(), 1'000 + 700);
}

TEST_F(GuaranteePeriods, cannot_be_closed_under_a_later_version_without_guarantees) {
  add(proto::GUARANTEE_PERIOD_YEAR);
  go_to("2023-06-10");
  add(next_version(all_to(chain_.oid("vendor-b"))));
  go_to("2023-07-01");
  EXPECT_EQ(close("2023-06-09", "2023-06-11"), "E_NO_AGREEMENT");
  EXPECT_EQ(close("2023-06-10", "2023-06-11"), "E_OK");
  EXPECT_EQ(close("2023-03-28", "2023-06-10"), "E_OK");
  EXPECT_EQ(paid(), 1'000);
}

TEST_F(GuaranteePeriods, include_earnings_from_before_the_guarantee_started) {
  add(next_version(all_to(chain_.oid("vendor-b"))));
  (void)chain_.sell("provider", product_, agreement_, 300);
  go_to("2023-03-30");
  add(proto::GUARANTEE_PERIOD_MONTH);
  go_to("2023-04-01");
  EXPECT_EQ(close("2023-03-28", "2023-03-29"), "E_OK");
  EXPECT_EQ(close("2023-03-30", "2023-04-01"), "E_OK");
  EXPECT_EQ(paid(), 700);
}

TEST_F(GuaranteePeriods, do_not_pay_again_after_a_renewal) {
  RevenueAgreement ending = guaranteed();
  ending.effective_to_s = parse_time("2023-04-10").value();
  add(next_version(ending));
  go_to("2023-04-12");
  EXPECT_EQ(close("2023-04-01", "2023-04-10"), "E_OK");
  add(next_version(guaranteed()));
  go_to("2023-05-01");
  EXPECT_EQ(close("2023-04-10", "2023-05-01"), "E_OK");
  EXPECT_EQ(paid(), 1'000);
}

class GuaranteesOfRules2 : public GuaranteePeriods {
 protected:
  GuaranteesOfRules2() : GuaranteePeriods(2) {}
};

TEST_F(GuaranteesOfRules2, pay_for_every_close_until_the_upgrade) {
  EXPECT_EQ(chain_.submit_name(with_period(next_version(guaranteed()), proto::GUARANTEE_PERIOD_YEAR)),
            "E_TYPE");
  add(next_version(guaranteed()));
  go_to("2023-06-01");
  EXPECT_EQ(close("2023-04-01", "2023-04-02"), "E_OK");
  EXPECT_EQ(close("2023-04-02", "2023-04-03"), "E_OK");
  EXPECT_EQ(paid(), 2'000);

  chain_.upgrade_to(3);
  EXPECT_EQ(close("2023-04-03", "2023-06-01"), "E_TERMS") << "May must not be closed without its top-up";
  EXPECT_EQ(close("2023-04-03", "2023-05-01"), "E_OK");
  EXPECT_EQ(paid(), 2'000);
  EXPECT_EQ(close("2023-05-01", "2023-05-02"), "E_TERMS");
  EXPECT_EQ(close("2023-05-01", "2023-06-01"), "E_OK");
  EXPECT_EQ(paid(), 3'000);
}

}  // namespace
}  // namespace circula::ledger::testing
