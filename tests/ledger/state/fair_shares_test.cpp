// Rules 4: one member cannot use up a block's effects or deadlines. The limits are scaled down.
#include <gtest/gtest.h>

#include "ledger/snapshot.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/edited_book.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {
namespace {

TEST(FairEffects, admit_other_members_to_a_full_block_until_the_reserve_is_used) {
  const EditedBook small([](EditedBook::Families&, Limits& limits) {
    limits.effect_bytes_per_block = limits.little_effect_bytes = 1;
    limits.effect_bytes_per_member = std::min<std::size_t>(limits.effect_bytes_per_member, 1);
  });
  TradeChain chain({.rules = 3, .book = &small.book()});
  unsigned number = 0;
  const auto block = [&] {
    std::vector<RecordSpec> records;
    for (const char* key : {"provider.cdo", "provider", "buyer.cdo", "merchant.cdo"})
      records.push_back(spec(key, kAssetRegister, asset_body(std::to_string(++number))));
    records[1].signers = {"provider.cdo"};
    std::string codes;
    for (const RecordOutcome& one : chain.execute({chain.envelope(records)}).outcomes)
      codes.append(name(one.error.code)).append(" ");
    return codes;
  };
  EXPECT_EQ(block(), "E_OK E_LIMIT E_LIMIT E_LIMIT ");
  chain.upgrade_to(4);
  for (int round = 0; round < 2; ++round) EXPECT_EQ(block(), "E_OK E_LIMIT E_OK E_LIMIT ");
  EXPECT_EQ(findings_in(chain), "");
}

// A block takes 4 deadlines, and a lane's share is 2. Buyer has 20 purchase orders that expire first.
class FairDeadlines : public ::testing::Test {
 protected:
  using Counts = std::map<std::string, int>;

  FairDeadlines() {
    place("buyer", 10, 60);
    place("buyer", 10, 61);
    place("merchant", 3, 62);
  }
  void TearDown() override { EXPECT_EQ(findings_in(chain), ""); }

  void place(const std::string& buyer, int count, Seconds open_for_s) {
    for (; count > 0; --count)
      orders.push_back(chain.made_by(chain.order_spec(buyer, sale.listing, 1'000, 1, 1, open_for_s)));
  }
  Counts expired_after_block() {
    chain.advance_ms(100'000);
    chain.execute({});
    Counts counts;
    for (const ShortId& id : orders) {
      const auto order = chain.read<proto::OrderState>(order_key(id)).value();
      if (order.status() == proto::ORDER_STATUS_EXPIRED) ++counts[chain.name_of(order.buyer())];
    }
    return counts;
  }

  const EditedBook small{[](EditedBook::Families&, Limits& limits) {
    limits.due_rows_per_block = 4;
    limits.due_rows_per_member = std::min<std::size_t>(limits.due_rows_per_member, 2);
  }};
  TradeChain chain{{.rules = 3, .book = &small.book()}};
  const OnSale sale = chain.put_on_sale("provider", "roads", 1'000, all_to(chain.oid("provider")));
  std::vector<ShortId> orders;
};

TEST_F(FairDeadlines, overtake_a_backlog_from_before_the_upgrade) {
  if (TestChain::usual_rules() > 4) GTEST_SKIP() << "a further upgrade would clear the backlog";
  EXPECT_EQ(expired_after_block(), (Counts{{"buyer", 4}}));
  chain.upgrade_to(4);  // 2 blocks
  EXPECT_EQ(expired_after_block(), (Counts{{"buyer", 16}, {"merchant", 2}}));
  EXPECT_EQ(expired_after_block(), (Counts{{"buyer", 20}, {"merchant", 3}}));
  EXPECT_GT(chain.ledger().next_due_ms().value(), chain.time_ms());
}

TEST_F(FairDeadlines, at_most_double_a_block) {
  chain.upgrade_to(4);
  place("broker", 3, 63);
  place("vendor-b", 1, 64);
  EXPECT_EQ(expired_after_block(), (Counts{{"buyer", 4}, {"merchant", 2}, {"broker", 2}}));
}

TEST_F(FairDeadlines, run_in_the_same_order_after_a_snapshot) {
  place("broker", 5, 60);
  chain.upgrade_to(4);
  place("vendor-b", 5, 60);
  const StateSnapshot taken = take_snapshot(chain.ledger()).value();
  MemoryStorage state, index;
  auto import = SnapshotImport::begin(state, taken.head, taken.secret).value();
  while (import.wanted()) ASSERT_TRUE(import.take(taken.read(*import.wanted()).value()));
  ASSERT_TRUE(import.finish(index, chain.genesis().chain_id()));
  const auto joined = Ledger::open(chain.genesis(), state, index, chain.book()).value();
  chain.advance_ms(100'000);
  for (int block = 0; block < 8; ++block) {
    const ExecutedBlock original = chain.execute({}), copy = joined->execute(chain.blocks().back()).value();
    ASSERT_EQ(copy.log_root, original.log_root) << block;
    ASSERT_EQ(copy.state_root, original.state_root) << block;
  }
  EXPECT_GT(joined->next_due_ms().value(), chain.time_ms());
}

}  // namespace
}  // namespace circula::ledger::testing
