// A node begins with a snapshot and ends up with what a node has that executed everything.
#include <gtest/gtest.h>

#include "ledger/format/membership.h"
#include "ledger/state/state_rows.h"
#include "node/chain/past_fill.h"
#include "node/chain/snapshot_join.h"
#include "node/chain/snapshot_service.h"
#include "node/finality/block_proof.h"
#include "node/finality/member_proof.h"
#include "tests/node/beginning.h"

namespace circula::node {
namespace {

using ledger::MemoryStorage;
using testing::Beginning;
using testing::FullDisk;

std::map<Bytes, Bytes> rows_of(const ledger::Storage& storage) {
  std::map<Bytes, Bytes> rows;
  EXPECT_TRUE(
      storage.scan(ledger::KeyRange::all(), ledger::Direction::kForward, [&](ByteView key, ByteView value) {
        rows[Bytes(key.begin(), key.end())] = Bytes(value.begin(), value.end());
        return true;
      }));
  return rows;
}

TEST_F(Beginning, with_a_snapshot_ends_with_everything) {
  settle();
  SnapshotService donor = service();
  SnapshotJoin joining = join();
  finish(donor, joining);
  ASSERT_EQ(joining.state(), SnapshotJoin::State::kJoined);
  const std::uint64_t base = chain().ledger().position().height;
  EXPECT_EQ(joined_.base().value(), base);
  const auto recovered = joined_.recover();
  ASSERT_TRUE(recovered) << recovered.error().detail;
  EXPECT_EQ(recovered->tip.height, base);
  EXPECT_FALSE(recovered->log) << "it cannot vote yet";

  // The living ledger goes on while the past is filled in.
  auto living = ledger::Ledger::open(chain().genesis(), own_state_, own_index_);
  ASSERT_TRUE(living) << living.error().detail;
  trade(30);
  settle();
  MemoryStorage scratch;
  auto past = PastFill::begin({chain().genesis(), joined_, own_index_, scratch});
  ASSERT_TRUE(past);
  for (const ledger::Block& block : std::span(chain().blocks()).subspan(base)) {
    ASSERT_TRUE((*living)->execute(block));
    ASSERT_TRUE((*living)->flush());
    ASSERT_TRUE(joined_.write({{{}, std::nullopt, {std::make_shared<ledger::Block>(block)}}}));
    if (past->wants_blocks()) {
      ASSERT_TRUE(past->on_answer(*ask(donor, past->question())).value());
    } else {
      ASSERT_TRUE(past->execute_some());
    }
  }
  while (past->wants_blocks()) ASSERT_TRUE(past->on_answer(*ask(donor, past->question())).value());
  while (!past->execute_some().value()) {
  }
  const auto log = joined_.complete();
  ASSERT_TRUE(log);
  ASSERT_TRUE(joined_.forget_base());
  EXPECT_EQ(log->last_index().value, chain().blocks().size());
  EXPECT_TRUE(joined_.recover()->log);
  ASSERT_TRUE(chain().ledger().flush());
  EXPECT_EQ(rows_of(own_index_), rows_of(chain().index()));
  EXPECT_EQ(rows_of(own_chain_), rows_of(chain_storage_));
}

// It was away: what it knows to be final stays, and the state that it had saves executing that again. The
// rest of its log goes (B31).
TEST_F(Beginning, a_node_far_behind_skips_ahead_and_ends_with_everything) {
  MemoryStorage old_state;
  const auto follow = [&] {
    auto own = ledger::Ledger::open(chain().genesis(), old_state, own_index_);
    ASSERT_TRUE(own) << own.error().detail;
    for (std::uint64_t height = joined_.last_height().value() + 1; height <= stored_; ++height) {
      const BlockPtr block = store_.block(height).value();
      ASSERT_TRUE(joined_.write({{{}, std::nullopt, {block}}}));
      ASSERT_TRUE((*own)->execute(*block));
    }
    ASSERT_TRUE((*own)->flush());
  };
  settle();
  follow();
  ASSERT_TRUE(joined_.save_checkpoints(std::nullopt, final_));
  const std::uint64_t known_final = stored_;
  trade(5);
  settle();
  follow();
  const std::uint64_t tip = stored_;
  trade(40);
  settle();

  SnapshotService donor = service();
  SnapshotJoin joining = join({tip + 1});
  finish(donor, joining);
  ASSERT_EQ(joining.state(), SnapshotJoin::State::kJoined);
  EXPECT_EQ(joined_.kept().value(), known_final);
  EXPECT_FALSE(joined_.stored(tip).value()) << "others may have made another block of what was not final";
  const auto skipped = joined_.recover();
  ASSERT_TRUE(skipped) << skipped.error().detail;
  EXPECT_FALSE(skipped->log);
  EXPECT_GE(skipped->hard_state.term.value, skipped->tip.term) << "its vote would seem lost";
  auto past = PastFill::begin({chain().genesis(), joined_, own_index_, old_state});
  ASSERT_TRUE(past) << past.error().detail;
  while (past->wants_blocks()) ASSERT_TRUE(past->on_answer(*ask(donor, past->question())).value());
  EXPECT_EQ(past->fetched_from(), known_final + 1);
  const auto log = joined_.complete();
  ASSERT_TRUE(log);
  EXPECT_EQ(log->last_index().value, stored_);
  EXPECT_TRUE(joined_.recover()->log) << "it can vote before the past is executed";
  EXPECT_EQ(joined_.base().value(), stored_);
  int rounds = 0;
  while (!past->execute_some().value()) ++rounds;
  EXPECT_EQ(rounds, 0) << "more than the blocks that it lacked were executed";
  ASSERT_TRUE(joined_.forget_base());
  EXPECT_EQ(joined_.base().value(), 0U);
  ASSERT_TRUE(chain().ledger().flush());
  EXPECT_EQ(rows_of(own_index_), rows_of(chain().index()));
  EXPECT_EQ(rows_of(own_chain_), rows_of(chain_storage_));
}

TEST_F(Beginning, of_a_short_chain_needs_no_snapshot) {
  settle();
  SnapshotService donor = service();
  const std::uint64_t entries = chain().ledger().position().log.size();
  for (const SnapshotJoin::Least least : {SnapshotJoin::Least{10'000}, SnapshotJoin::Least{1, entries + 1}}) {
    SnapshotJoin joining = join(least);
    finish(donor, joining);
    EXPECT_EQ(joining.state(), SnapshotJoin::State::kShortChain);
    EXPECT_TRUE(rows_of(own_state_).empty());
  }
  SnapshotJoin joining = join({1, entries});
  finish(donor, joining);
  EXPECT_EQ(joining.state(), SnapshotJoin::State::kJoined);
}

// Without it the node would execute the next block to another state; with a false one, too.
TEST_F(Beginning, with_a_snapshot_takes_the_secret_of_the_nodes) {
  chain().upgrade_to(2);
  trade(20);
  settle();
  SnapshotService donor = service();
  SnapshotJoin joining = join();
  proto::SnapshotMessage offer = ask(donor, joining.question()).value();
  for (const std::string& lie : {std::string(), std::string(31, 'x'), std::string(32, 'x')}) {
    proto::SnapshotMessage told = offer;
    told.mutable_snapshot_offer()->set_secret(lie);
    EXPECT_FALSE(joining.on_answer(told).value()) << lie;
  }
  finish(donor, joining);
  ASSERT_EQ(joining.state(), SnapshotJoin::State::kJoined);
  const auto living = ledger::Ledger::open(chain().genesis(), own_state_, own_index_);
  ASSERT_TRUE(living) << living.error().detail;
  const std::size_t base = chain().blocks().size();
  trade(20);
  for (const ledger::Block& block : std::span(chain().blocks()).subspan(base)) {
    const auto executed = (*living)->execute(block);
    ASSERT_TRUE(executed) << executed.error().detail;
  }
  EXPECT_EQ((*living)->state_root(), chain().ledger().state_root());
  EXPECT_EQ((*living)->position().log.root(), chain().ledger().position().log.root());

  // On a chain founded on rules 1, the backfill crosses the upgrade.
  settle();
  MemoryStorage scratch;
  auto past = PastFill::begin({chain().genesis(), joined_, own_index_, scratch});
  ASSERT_TRUE(past) << past.error().detail;
  while (past->wants_blocks()) ASSERT_TRUE(past->on_answer(*ask(donor, past->question())).value());
  while (!past->execute_some().value()) {
  }
  ASSERT_TRUE((*living)->flush());
  ASSERT_TRUE(chain().ledger().flush());
  EXPECT_EQ(rows_of(own_index_), rows_of(chain().index()));
}

TEST_F(Beginning, can_be_done_once_more) {
  settle();
  SnapshotService donor = service();
  SnapshotJoin joining = join();
  finish(donor, joining);
  ASSERT_TRUE(joined_.forget());
  const auto recovered = joined_.recover();
  ASSERT_TRUE(recovered) << recovered.error().detail;
  EXPECT_EQ(recovered->tip.height, 0U);
  EXPECT_TRUE(recovered->log);
  SnapshotJoin again = join();
  finish(donor, again);
  EXPECT_EQ(again.state(), SnapshotJoin::State::kJoined);
}

// A checkpoint without blocks means that chain/ was lost, and the node would not start (B30).
TEST_F(Beginning, is_forgotten_with_its_checkpoint_before_its_blocks) {
  settle();
  SnapshotService donor = service();
  SnapshotJoin joining = join();
  finish(donor, joining);
  ASSERT_TRUE(joined_.save_checkpoints(std::nullopt, final_));
  for (int writes = 0;; ++writes) {
    FullDisk full(own_meta_, writes);
    const auto forgotten = ChainStore(own_chain_, full, chain().genesis()).forget();
    const auto left = joined_.recover();
    ASSERT_TRUE(left) << left.error().detail;
    EXPECT_LE(left->finality.final_checkpoint.height, left->tip.height) << writes;
    if (forgotten) break;
  }
}

// More was due at once than a block executes. The rest goes with the next one, and no root says that it
// waits: a node that began here executed that block to another state, and was lost.
TEST_F(Beginning, with_a_snapshot_waits_for_due_work) {
  ledger::testing::TradeChain& trade = trade_.chain();
  ledger::RevenueAgreement terms;
  terms.rounding = ledger::Rounding::kLargestRemainder;
  terms.steps = {ledger::SplitStep{{ledger::testing::part(trade.oid("provider"), ledger::kWholePpm)}}};
  const ledger::testing::OnSale sale = trade.put_on_sale("provider", "trams", 100, terms);
  const std::vector<ledger::testing::RecordSpec> orders(
      ledger::kDueRowsPerBlockMax + 1, trade.order_spec("buyer", sale.listing, 100, 1, 1, 60));
  const ledger::ExecutedBlock placed = trade.execute({trade.envelope(orders)});
  for (const ledger::RecordOutcome& record : placed.outcomes)
    ASSERT_EQ(record.error.code, ledger::Code::E_OK) << record.error.detail;
  trade.advance_ms(60'000);
  (void)trade.execute({});
  settle();

  // A donor that says nothing of what waits.
  MemoryStorage state, index;
  ASSERT_TRUE(trade.replay(state, index)->flush());
  ledger::WriteBatch waiting;
  for (const auto& [key, value] : rows_of(state)) {
    if (key.front() == ledger::kDueRows) waiting.remove(key);
  }
  ASSERT_TRUE(state.write(waiting));
  SnapshotService liar = service();
  SnapshotJoin joining = join();
  ASSERT_TRUE(liar.answer(2, joining.question(), now_ms_)->has_unavailable());
  liar.on_taken(ledger::take_snapshot(*ledger::Ledger::open(trade.genesis(), state, index).value(), 8),
                now_ms_);
  while (joining.on_answer(liar.answer(2, joining.question(), now_ms_).value()).value() &&
         joining.state() == SnapshotJoin::State::kAsking) {
  }
  EXPECT_EQ(joining.state(), SnapshotJoin::State::kAsking);

  (void)trade.execute({});
  settle();
  wants_one_ = false;
  SnapshotService donor = service();
  joining.change_donor();
  finish(donor, joining);
  EXPECT_EQ(joining.state(), SnapshotJoin::State::kJoined);
}

TEST_F(Beginning, takes_no_block_without_its_bodies) {
  settle();
  SnapshotService donor = service();
  SnapshotJoin joining = join();
  finish(donor, joining);
  MemoryStorage scratch;
  auto past = PastFill::begin({chain().genesis(), joined_, own_index_, scratch});
  ASSERT_TRUE(past);
  auto answer = ask(donor, past->question());
  ASSERT_TRUE(answer && answer->has_past_blocks());
  const std::uint64_t first = past->fetched_from();
  auto lie = *answer;
  lie.mutable_past_blocks()->mutable_blocks(0)->mutable_bodies()->RemoveLast();
  EXPECT_FALSE(past->on_answer(lie).value());
  EXPECT_EQ(past->fetched_from(), first);
  EXPECT_TRUE(past->on_answer(*answer).value());
}

// A learner that was down when a majority was lost: its chain ends below what the survivor knows to be final.
TEST_F(Beginning, a_node_behind_can_accept_a_recovery_and_start) {
  settle();
  FinalCheckpoint ahead = final_;
  ahead.height += 100;
  ASSERT_TRUE(store_.accept_recovery(ahead.height + 1, {}, ahead));
  const auto recovered = store_.recover();
  ASSERT_TRUE(recovered) << recovered.error().detail;
  EXPECT_LE(recovered->finality.final_checkpoint.height, recovered->tip.height);
  EXPECT_EQ(recovered->finality.handovers.count(ahead.height), 1U) << "it leads to the recovery";
}

// Its reader was removed, or went away: it would keep old files alive for ever, or be read after its end
// (B40).
TEST_F(Beginning, a_snapshot_that_nobody_reads_is_given_up) {
  settle();
  SnapshotService donor = service();
  SnapshotJoin joining = join();
  ASSERT_TRUE(joining.on_answer(*ask(donor, joining.question())).value());
  const proto::SnapshotMessage rows = joining.question();
  ASSERT_TRUE(rows.has_rows_request());
  now_ms_ += SnapshotService::kUnusedMs - 1;
  donor.drop_if_unused(now_ms_);
  EXPECT_TRUE(ask(donor, rows)->has_rows());
  now_ms_ += SnapshotService::kUnusedMs;
  donor.drop_if_unused(now_ms_);
  EXPECT_TRUE(ask(donor, rows)->has_unavailable());
  joining.change_donor();
  finish(donor, joining);
  EXPECT_EQ(joining.state(), SnapshotJoin::State::kJoined);
}

// Taking one lasts, and nobody else waits for it (B41).
TEST_F(Beginning, others_are_answered_while_a_snapshot_is_taken) {
  settle();
  SnapshotService donor = service();
  EXPECT_TRUE(donor.answer(2, join().question(), now_ms_)->has_unavailable());
  ASSERT_TRUE(std::exchange(wants_one_, false)) << "execution has been asked for one";
  proto::SnapshotMessage past;
  past.mutable_past_request()->set_below(5);
  EXPECT_EQ(donor.answer(3, past, now_ms_)->past_blocks().blocks_size(), 4);
  EXPECT_TRUE(donor.answer(3, join().question(), now_ms_)->has_unavailable());
  EXPECT_FALSE(wants_one_) << "one is enough";
}

TEST_F(Beginning, waits_until_the_snapshot_is_final) {
  settle();
  const FinalCheckpoint early = final_;
  trade(5);
  settle();
  final_ = early;
  SnapshotService donor = service();
  SnapshotJoin joining = join();
  EXPECT_FALSE(joining.on_answer(*ask(donor, joining.question())).value());
  settle();
  EXPECT_TRUE(joining.on_answer(*ask(donor, joining.question())).value());
}

}  // namespace
}  // namespace circula::node
