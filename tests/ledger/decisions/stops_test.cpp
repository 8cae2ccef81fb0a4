// Types of records that the members stop.
#include <gtest/gtest.h>

#include "tests/ledger/decided_chain.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/proposals.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {
namespace {

class Stops : public ::testing::Test {
 protected:
  std::string decide(const proto::Proposal& proposal) { return chain_.submit_name(decision(proposal)); }
  std::vector<std::uint32_t> stopped() {
    std::vector<std::uint32_t> types;
    const auto stops = chain_.read<proto::Stops>(config_key("stops")).value_or(proto::Stops());
    for (const proto::Stop& one : stops.stops()) types.push_back(one.type());
    return types;
  }

  TradeChain chain_{DecidedChain::options(proto::PROFILE_REHEARSAL)};
};

TEST_F(Stops, are_of_several_types_and_forgotten_when_they_are_over) {
  const std::uint64_t now_ms = chain_.time_ms();
  ASSERT_EQ(decide(stop(kPayout, now_ms + 1'000)), "E_OK");
  ASSERT_EQ(decide(stop(kOrg, now_ms + 5'000)), "E_OK");
  EXPECT_EQ(stopped(), (std::vector<std::uint32_t>{kOrg, kPayout}));
  EXPECT_EQ(chain_.submit_name(chain_.payout_spec("buyer", 1)), "E_STOPPED");
  EXPECT_EQ(chain_.submit_name(spec("exchange", kOrg, registration(chain_, "member", test_oid(500)))),
            "E_STOPPED");
  EXPECT_EQ(decide(stop(kOrg, now_ms + 5'000, now_ms + 5'000)), "E_DUPLICATE");
  EXPECT_EQ(decide(stop(99, now_ms + 1'000)), "E_TYPE");
  EXPECT_EQ(decide(stop(kClock, now_ms + 1'000)), "E_TYPE");
  chain_.advance_ms(1'000);
  EXPECT_EQ(decide(stop(kHold, now_ms + 9'000)), "E_OK");
  EXPECT_EQ(stopped(), (std::vector<std::uint32_t>{kOrg, kHold}));
  EXPECT_EQ(decide(stop(kPayout, 0, now_ms + 1'000)), "E_CONFLICT") << "it is over";
  EXPECT_EQ(decide(stop(kOrg, now_ms + 8'000, now_ms + 5'000)), "E_OK") << "for longer";
  EXPECT_EQ(decide(stop(kOrg, 0, now_ms + 8'000)), "E_OK") << "lifted";
  EXPECT_EQ(stopped(), (std::vector<std::uint32_t>{kHold}));
}

TEST_F(Stops, do_not_keep_deadlines_from_passing) {
  const OnSale sale = chain_.put_on_sale("provider", "roads", 1'000, all_to(chain_.oid("provider")));
  const ShortId order = chain_.made_by(chain_.order_spec("buyer", sale.listing, 1'000, 1, 1, 60));
  ASSERT_EQ(decide(stop(kOrder, chain_.time_ms() + kDayMs)), "E_OK");
  const auto status = [&] { return chain_.read<proto::OrderState>(order_key(order))->status(); };
  EXPECT_EQ(status(), proto::ORDER_STATUS_OPEN);
  chain_.advance_ms(60'000);
  chain_.fund("buyer", 1);  // anything: a scripted clock goes on with records
  EXPECT_EQ(status(), proto::ORDER_STATUS_EXPIRED);
}

}  // namespace
}  // namespace circula::ledger::testing
