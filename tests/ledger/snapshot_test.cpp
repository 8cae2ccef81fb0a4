// A node that begins with a snapshot goes on exactly like one that has executed everything.
#include "ledger/snapshot.h"

#include <gtest/gtest.h>

#include "crypto/encoding.h"

#include "ledger/assets/asset.pb.h"
#include "ledger/members/chain_family.h"
#include "ledger/state/state_rows.h"
#include "tests/ledger/decided_chain.h"
#include "tests/ledger/trade_sequence.h"

namespace circula::ledger::testing {
namespace {

using RowMap = std::map<Bytes, Bytes>;

constexpr std::uint64_t kFewRows = 8;  // a part, so that a small state has several

RowMap rows_of(const Storage& storage) {
  RowMap rows;
  EXPECT_TRUE(storage.scan(KeyRange::all(), Direction::kForward, [&](ByteView key, ByteView value) {
    rows[Bytes(key.begin(), key.end())] = Bytes(value.begin(), value.end());
    return true;
  }));
  return rows;
}

// Answers what is wanted until nothing is; how many answers that took.
Result<int> transfer(const StateSnapshot& from, SnapshotImport& to) {
  int answers = 0;
  for (; to.wanted(); ++answers) {
    auto rows = from.read(*to.wanted());
    if (!rows) return rows.error();
    if (auto taken = to.take(*rows); !taken) return taken.error();
  }
  return answers;
}

struct Sample {
  std::uint64_t seed;
  std::uint32_t rules;
};

class SnapshotOfTrade : public ::testing::TestWithParam<Sample> {
 protected:
  SnapshotOfTrade() : trade_(GetParam().seed) {
    if (GetParam().rules > chain().ledger().rules().number()) chain().step_to_rules_2();
  }
  TestChain& chain() { return trade_.chain(); }
  StateSnapshot snapshot() {
    auto taken = take_snapshot(chain().ledger(), kFewRows);
    EXPECT_TRUE(taken) << taken.error().detail;
    return std::move(*taken);
  }

  TradeSequence trade_;
  MemoryStorage state_, index_;
};

TEST_P(SnapshotOfTrade, has_the_rows_of_who_executed_everything) {
  ASSERT_EQ(trade_.run(120, nullptr), "");
  const StateSnapshot taken = snapshot();
  auto import = SnapshotImport::begin(state_, taken.head, taken.secret);
  ASSERT_TRUE(import) << import.error().detail;
  const auto answers = transfer(taken, *import);
  ASSERT_TRUE(answers) << answers.error().detail;
  EXPECT_GT(*answers, 1);
  ASSERT_TRUE(import->finish(index_, chain().genesis().chain_id()));

  RowMap executed = rows_of(chain().state());
  const std::uint32_t now = expiry_hour(chain().ledger().position().time_ms);
  std::erase_if(executed, [&](const auto& row) {
    if (row.first.front() == kHeadRows) return true;  // the first start writes them
    // Out of time, and dropped with later blocks.
    if (row.first.front() == kDroppedRow) return true;
    return row.first.front() == kSpentRows && crypto::Reader(ByteView(row.first).subspan(1)).u32be() < now;
  });
  EXPECT_EQ(rows_of(state_), executed);

  // Both go on from there.
  auto joined = Ledger::open(chain().genesis(), state_, index_);
  ASSERT_TRUE(joined) << joined.error().detail;
  const std::size_t before = chain().blocks().size();
  ASSERT_EQ(trade_.run(60, nullptr), "");
  for (const Block& block : std::span(chain().blocks()).subspan(before)) {
    const auto done = (*joined)->execute(block);
    ASSERT_TRUE(done) << done.error().detail;
  }
  EXPECT_EQ((*joined)->state_root(), chain().ledger().state_root());
  EXPECT_EQ((*joined)->position().log.root(), chain().ledger().position().log.root());

  // Proofs of what came later need nothing of before.
  const std::uint64_t size = chain().ledger().position().log.size();
  for (std::uint64_t entry = import->log().size(); entry < size; ++entry) {
    const auto path = crypto::prove_inclusion(*(*joined)->index().log_hashes(), entry, size);
    ASSERT_TRUE(path) << entry << " of " << size << ": " << path.error().detail;
  }
}

// A node that ended in the middle of one must not fail at each start (B30).
TEST_P(SnapshotOfTrade, is_resumed_where_it_was_left) {
  ASSERT_EQ(trade_.run(100, nullptr), "");
  StateSnapshot taken = snapshot();
  auto import = SnapshotImport::begin(state_, taken.head, taken.secret);
  ASSERT_TRUE(import);
  const std::size_t all = import->progress().all;
  ASSERT_GT(all, 1U) << "several parts";
  auto rows = taken.read(*import->wanted());
  ASSERT_TRUE(rows && import->take(*rows));

  // The process ended, and the donor has gone on: parts that are the same are not asked for again.
  auto again = SnapshotImport::begin(state_, taken.head, taken.secret);
  ASSERT_TRUE(again);
  EXPECT_EQ(again->progress().done, import->progress().done);
  ASSERT_EQ(trade_.run(5, nullptr), "");
  taken = snapshot();
  auto later = SnapshotImport::begin(state_, taken.head, taken.secret);
  ASSERT_TRUE(later);
  ASSERT_TRUE(transfer(taken, *later));
  ASSERT_TRUE(later->finish(index_, chain().genesis().chain_id()));
  const auto joined = Ledger::open(chain().genesis(), state_, index_);
  ASSERT_TRUE(joined) << joined.error().detail;
  EXPECT_EQ((*joined)->state_root(), chain().ledger().state_root());
}

// Each donor chooses the size of its parts. One went away, another one gave larger ones of a later state, and
// what was left of the first one's passed for here when it came back.
TEST_P(SnapshotOfTrade, takes_no_part_for_here_that_others_have_written_over) {
  ASSERT_EQ(trade_.run(100, nullptr), "");
  const StateSnapshot first = snapshot();
  ASSERT_EQ(trade_.run(60, nullptr), "");
  const auto later = take_snapshot(chain().ledger(), 4 * kFewRows);
  ASSERT_TRUE(later) << later.error().detail;
  ASSERT_NE(later->head.part_bits(), first.head.part_bits());
  for (const StateSnapshot* from : {&first, &*later}) {
    auto import = SnapshotImport::begin(state_, from->head, from->secret);
    ASSERT_TRUE(import);
    while (import->progress().done < import->progress().all / 2) {
      auto rows = from->read(*import->wanted());
      ASSERT_TRUE(rows && import->take(*rows));
    }
  }
  auto again = SnapshotImport::begin(state_, first.head, first.secret);
  ASSERT_TRUE(again);
  ASSERT_TRUE(transfer(first, *again));
  ASSERT_TRUE(again->finish(index_, chain().genesis().chain_id()));
  const auto joined = Ledger::open(chain().genesis(), state_, index_);
  EXPECT_TRUE(joined) << joined.error().detail;
}

// Such a node took executed envelopes into its pool again, since index/ lacks them, and said that the leader
// kept them out.
TEST_P(SnapshotOfTrade, knows_which_envelopes_are_spent) {
  ASSERT_EQ(trade_.run(20, nullptr), "");
  const EnvelopePtr before = chain().envelope({spec("provider", 6, proto::AssetRegister())});
  const EnvelopePtr never = chain().envelope({spec("vendor-b", 6, proto::AssetRegister())});
  ASSERT_TRUE(chain().execute({before}).outcomes.front().decides);
  const StateSnapshot taken = snapshot();
  auto import = SnapshotImport::begin(state_, taken.head, taken.secret);
  ASSERT_TRUE(import && transfer(taken, *import) && import->finish(index_, chain().genesis().chain_id()));
  const auto joined = Ledger::open(chain().genesis(), state_, index_);
  ASSERT_TRUE(joined) << joined.error().detail;
  EXPECT_TRUE((*joined)->is_spent(*before, chain().time_ms()).value());
  EXPECT_FALSE((*joined)->is_spent(*never, chain().time_ms()).value());
}

INSTANTIATE_TEST_SUITE_P(Seeds, SnapshotOfTrade, ::testing::Values(Sample{1, 1}, Sample{2, 1}, Sample{3, 2}));

// Its subject stays as it is when the veto window ends, and so does what it says of when that is.
TEST(SnapshotOfDecisions, begins_a_node_although_one_never_counted) {
  DecidedChain chain{proto::PROFILE_PRODUCTION};
  proto::Proposal notice;
  notice.mutable_parameter()->set_parameter("notice_working_days");
  notice.mutable_parameter()->set_before(5);
  notice.mutable_parameter()->set_after(10);
  ASSERT_EQ(chain.propose(notice).code, Code::E_OK);
  chain.move_clock(3 * kDayMs);
  ASSERT_EQ(chain.state().status(), proto::DECISION_STATUS_OPEN);

  const auto taken = take_snapshot(chain.ledger(), kFewRows);
  ASSERT_TRUE(taken) << taken.error().detail;
  MemoryStorage state, index;
  auto import = SnapshotImport::begin(state, taken->head, taken->secret);
  ASSERT_TRUE(import) << import.error().detail;
  const auto answers = transfer(*taken, *import);
  ASSERT_TRUE(answers) << answers.error().detail;
  ASSERT_TRUE(import->finish(index, chain.genesis().chain_id()));
  const auto joined = Ledger::open(chain.genesis(), state, index);
  ASSERT_TRUE(joined) << joined.error().detail;

  // The last agreement makes it count at both.
  ASSERT_EQ(chain.vote("bank").code, Code::E_OK);
  ASSERT_EQ(chain.state().status(), proto::DECISION_STATUS_ENACTED);
  ASSERT_TRUE((*joined)->execute(chain.blocks().back()));
  EXPECT_EQ((*joined)->state_root(), chain.ledger().state_root());
}

class LyingDonor : public SnapshotOfTrade {
 protected:
  void SetUp() override { ASSERT_EQ(trade_.run(60, nullptr), ""); }
};

// Or a donor whose disk reads short (B29).
TEST_P(LyingDonor, is_found_at_the_first_part_that_is_not_the_state) {
  const StateSnapshot taken = snapshot();
  // Each row of each answer once: left out, altered, and put elsewhere.
  for (int lie = 0; lie < 3; ++lie) {
    MemoryStorage state;
    auto import = SnapshotImport::begin(state, taken.head, taken.secret);
    ASSERT_TRUE(import);
    int found = 0;
    for (int answer = 0; import->wanted(); ++answer) {
      auto rows = taken.read(*import->wanted());
      ASSERT_TRUE(rows);
      if (rows->rows().empty()) {
        ASSERT_TRUE(import->take(*rows));
        continue;
      }
      auto told = *rows;
      proto::SnapshotRow& row = *told.mutable_rows(answer % told.rows_size());
      if (lie == 0) told.mutable_rows()->DeleteSubrange(answer % told.rows_size(), 1);
      if (lie == 1) row.mutable_value()->at(row.value().size() > 8 ? 3 : 7) ^= 1;
      if (lie == 2) row.mutable_key()->at(1) ^= 0x80;
      const KeyRange wanted = *import->wanted();
      const auto taken_in = import->take(told);
      ASSERT_FALSE(taken_in) << "lie " << lie << ", answer " << answer;
      EXPECT_EQ(taken_in.error().code, Code::E_PROOF);
      ++found;
      // Somebody else is asked.
      auto next = SnapshotImport::begin(state, taken.head, taken.secret);
      ASSERT_TRUE(next);
      import = std::move(next);
      auto honest = taken.read(*import->wanted());
      ASSERT_TRUE(honest && import->take(*honest));
    }
    EXPECT_GT(found, 1);
  }
}

TEST_P(LyingDonor, cannot_give_another_head) {
  const StateSnapshot taken = snapshot();
  const auto refused = [&](const proto::SnapshotHead& head) {
    const auto begun = SnapshotImport::begin(state_, head, taken.secret);
    return !begun && begun.error().code == Code::E_PROOF;
  };
  for (const auto change : std::initializer_list<void (*)(proto::SnapshotHead&)>{
           [](auto& head) { head.mutable_entry()->back() ^= 1; },
           [](auto& head) { head.mutable_log()->back() ^= 1; },
           [](auto& head) { head.mutable_parts()->back() ^= 1; },
           [](auto& head) { head.mutable_parts()->front() = 3; },
           [](auto& head) { head.mutable_parts()->pop_back(); },
           [](auto& head) { head.set_part_bits(head.part_bits() + 1); },
           [](auto& head) { head.set_part_bits(40); },
           [](auto& head) { head.mutable_tail()->RemoveLast(); },
           [](auto& head) { head.mutable_tail(0)->back() ^= 1; },
           [](auto& head) { head.clear_entry(); },
       }) {
    proto::SnapshotHead head = taken.head;
    change(head);
    EXPECT_TRUE(refused(head));
  }
}

TEST_P(LyingDonor, cannot_give_another_secret) {
  const StateSnapshot taken = snapshot();
  ASSERT_EQ(taken.secret.has_value(), chain().ledger().rules().has(Feature::kBlinding));
  const auto refused = [&](const std::optional<NodeSecret>& secret) {
    const auto begun = SnapshotImport::begin(state_, taken.head, secret);
    return !begun && begun.error().code == Code::E_PROOF;
  };
  EXPECT_TRUE(refused(NodeSecret()));
  EXPECT_EQ(refused(std::nullopt), taken.secret.has_value());
}

INSTANTIATE_TEST_SUITE_P(Seeds, LyingDonor, ::testing::Values(Sample{4, 1}, Sample{4, 2}));

}  // namespace
}  // namespace circula::ledger::testing
