// Planted violations of I44.
#include <gmock/gmock.h>

#include "ledger/agreements/event_refund.h"
#include "ledger/decisions/resolution.pb.h"
#include "ledger/trade/bill.h"
#include "ledger/trade/hold.h"
#include "tests/ledger/audit/planted_chain.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/dispute_records.h"
#include "tests/ledger/record_numbers.h"
#include "tests/ledger/title_records.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {
namespace {

// The parameter is the disputed milestone: 1 is settled, and 2 is held.
class PlantedDispute : public ::testing::TestWithParam<std::uint32_t> {
 protected:
  PlantedDispute() {
    chain.fund("buyer", 1'000);
    event = chain.settle_whole("provider", "buyer", contract, 1, 500);
    chain.must(chain.hold_spec("buyer", contract, 2, 500));
    key =
        dispute_key(chain.made_by(spec("buyer", kRecordDispute, dispute_open_body(contract, GetParam(), 0))));
  }
  void TearDown() override { forget_deeds(); }

  std::string findings_after(Deed deed) {
    set_next_deed(std::move(deed));
    proto::Resolution body;
    body.mutable_enact()->set_decision(id_text({}));
    chain.must(title_spec("exchange", kGovern, 2, body));
    return findings_in(chain);
  }
  void rule(Execution& execution, std::int64_t refunded_minor = 0) const {
    auto dispute = execution.read<proto::DisputeState>(key).value();
    dispute.set_status(proto::DISPUTE_STATUS_RULED);
    dispute.set_price_minor(100);
    dispute.set_refunded_minor(refunded_minor);
    execution.change(key, kEffectDispute, dispute, dispute);
  }
  // Returns all of the milestone's money to the buyer.
  void repay(Execution& execution) const {
    if (GetParam() == 1) {
      proto::Refund body;
      body.set_event(id_text(event));
      body.set_amount_minor(500);
      return execute_refund(execution, body).value();
    }
    LiveContract live = live_contract(execution, id_text(contract), {}).value();
    proto::BillState bill;
    bill.set_priced_by(proto::BILL_BASIS_RULING);
    OpenItems unused;
    write_bill(execution, live, 2, bill, unused).value();
  }

  TradeChain chain{{.rules = TestChain::rules_from(3), .book = &book_of_deeds()}};
  const ShortId contract =
      chain.signed_contract(chain.put_on_sale("provider", "roads", 1'000, all_to(chain.oid("provider"))),
                            "provider", "buyer", {500, 500});
  ShortId event{};
  SubjectKey key;
};

TEST_P(PlantedDispute, moves_money_during_the_stay) {
  EXPECT_EQ(findings_in(chain), "");
  const std::string found = findings_after([this](Execution& execution) { repay(execution); });
  EXPECT_THAT(found, ::testing::ContainsRegex("I44[^\n]*during the stay"));
  EXPECT_EQ(found.find("without the outcome") != std::string::npos, GetParam() == 2);
}

TEST_P(PlantedDispute, is_ruled_without_execution_and_then_again) {
  const Deed ruling = [this](Execution& execution) { rule(execution); };
  EXPECT_THAT(findings_after(ruling), ::testing::ContainsRegex("I44[^\n]*not executed"));
  EXPECT_THAT(findings_after(ruling), ::testing::ContainsRegex("I44[^\n]*open dispute"));
}

TEST_P(PlantedDispute, is_executed_at_another_price) {
  const std::string found = findings_after([this](Execution& execution) {
    rule(execution, GetParam() == 1 ? 500 : 0);
    repay(execution);
  });
  EXPECT_THAT(found, ::testing::ContainsRegex("I44[^\n]*not executed"));
}

INSTANTIATE_TEST_SUITE_P(Milestone, PlantedDispute, ::testing::Values(1U, 2U),
                         ::testing::PrintToStringParamName());

}  // namespace
}  // namespace circula::ledger::testing
