#include <fmt/format.h>
#include <gtest/gtest.h>

#include "ledger/audit/audit_rule.h"
#include "ledger/members/chain_family.h"
#include "ledger/trade/contract.h"
#include "ledger/trade/contract_exchange.h"
#include "tests/ledger/test_chain.h"

namespace circula::ledger {
namespace {

class TradePatternWindows : public ::testing::Test {
 protected:
  static constexpr std::uint64_t kDaySeconds = 86'400;

  TradePatternWindows() {
    proto::ParametersSet set;
    set.mutable_parameters()->set_two_finance_above_minor(1'000);
    tell(0, config_key("parameters"), {kEffectParametersSet, 0, set.SerializeAsString()});
  }
  // Deals are numbered from 1.
  void deal(std::uint64_t time_s, const char* seller, const char* buyer, std::int64_t total_minor) {
    proto::ContractSigned made;
    made.set_currency("CNY");
    made.set_seller(seller);
    made.set_buyer(buyer);
    made.mutable_sign()->set_total_minor(total_minor);
    tell(time_s, "contract/00", {kEffectContractSigned, 0, made.SerializeAsString()});
  }
  std::string new_patterns() {
    AuditFindings findings;
    rule_->finish(chain_.ledger(), findings);
    std::string text;
    for (const AuditFinding& one : findings.observed().kept)
      text += fmt::format("{} {};", one.rule, fmt::join(one.entries, " "));
    return text;
  }

 private:
  void tell(std::uint64_t time_s, const SubjectKey& key, const Effect& effect) {
    AuditFindings none;
    rule_->entry({next_, next_, time_s * 1000, RecordEntry(), nullptr, {}, {{key, encode(effect)}}}, none);
    ++next_;
  }

  testing::TestChain chain_;
  std::unique_ptr<AuditRule> rule_ = make_trade_patterns();
  std::uint64_t next_ = 0;
};

TEST_F(TradePatternWindows, a_split_spans_less_than_a_week) {
  deal(0, "a", "b", 600);
  deal(1, "a", "c", 600);
  deal(2, "a", "b", 500);
  deal(7 * kDaySeconds, "a", "b", 600);
  deal(7 * kDaySeconds, "a", "c", 1'000);
  deal(8 * kDaySeconds, "a", "b", 600);
  EXPECT_EQ(new_patterns(), "split 2 5;split 4 6;");
  EXPECT_EQ(new_patterns(), "");
}

}  // namespace
}  // namespace circula::ledger
