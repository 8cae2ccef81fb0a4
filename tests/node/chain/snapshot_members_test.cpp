// A node that begins learns who the members are from the log, and not from its donor, whose snapshot may be
// older than they are (B27).
#include "ledger/format/membership.h"
#include "node/finality/block_proof.h"
#include "node/finality/member_proof.h"
#include "tests/node/beginning.h"
#include "tests/scoped_rules.h"

namespace circula::node {
namespace {

using testing::Beginning;
using testing::FullDisk;

// The voters of genesis hand over to others, whom only the log names.
class BeginningAfterChanges : public Beginning {
 protected:
  void SetUp() override {
    trade(10);
    ledger::proto::Configuration members = chain().genesis().configuration();
    // A learner comes; then it takes the place of the only voter.
    *members.add_members() = chain().member(2, ledger::proto::MEMBER_ROLE_LEARNER, "exchange-2");
    configure(members);
    trade(5);
    ledger::proto::Configuration next = members;
    next.mutable_members()->DeleteSubrange(0, 1);
    next.mutable_members(0)->set_role(ledger::proto::MEMBER_ROLE_VOTER);
    configure(ledger::joint_members(members, next));
    chain().configure(next);
    settle();
    const FinalCheckpoint handover = checkpoint({1, 2});
    ASSERT_TRUE(store_.save_handover(handover));
    trade(10);
    settle();
    final_ = checkpoint({2});
  }
  void configure(const ledger::proto::Configuration& members) { (void)chain().configure(members); }

  proto::SnapshotOffer offer() {
    SnapshotService donor = service();
    proto::SnapshotMessage question;
    question.mutable_snapshot_request();
    auto answer = ask(donor, question);
    EXPECT_TRUE(answer && answer->has_snapshot_offer()) << answer->ShortDebugString().substr(0, 300);
    return answer->snapshot_offer();
  }
};

TEST_F(BeginningAfterChanges, follows_the_voters_from_genesis) {
  const auto proven = check_offer(chain().genesis(), offer());
  ASSERT_TRUE(proven) << proven.error().detail;
  EXPECT_EQ(proven->members.size(), 4U);
  EXPECT_EQ(proven->handovers.size(), 1U);
  SnapshotService donor = service();
  SnapshotJoin joining = join();
  finish(donor, joining);
  const auto recovered = joined_.recover();
  ASSERT_TRUE(recovered) << recovered.error().detail;
  EXPECT_EQ(recovered->members.size(), 4U);
  EXPECT_EQ(recovered->finality.final_checkpoint.note, proven->handovers.front().note);
}

TEST_F(BeginningAfterChanges, does_not_take_the_word_of_its_donor) {
  const proto::SnapshotOffer good = offer();
  ASSERT_TRUE(check_offer(chain().genesis(), good));
  for (const auto lie : std::initializer_list<void (*)(proto::SnapshotOffer&)>{
           [](auto& offer) { offer.mutable_configured()->DeleteSubrange(1, 1); },
           [](auto& offer) { offer.mutable_configured()->DeleteSubrange(2, 1); },
           [](auto& offer) { offer.mutable_configured(2)->clear_note(); },
           [](auto& offer) { offer.mutable_configured()->SwapElements(0, 1); },
           [](auto& offer) {
             offer.mutable_configured(0)->mutable_frame()->mutable_configuration()->back() ^= 1;
           },
           [](auto& offer) { offer.mutable_configured(0)->set_index(offer.configured(0).index() + 1); },
           [](auto& offer) { offer.mutable_configured(1)->mutable_entry()->back() ^= 1; },
           [](auto& offer) { offer.set_note(offer.configured(2).note()); },
           [](auto& offer) { offer.mutable_head()->mutable_entry()->back() ^= 1; },
           [](auto& offer) { offer.mutable_head()->mutable_log()->back() ^= 1; },
           [](auto& offer) { offer.clear_note(); },
           [](auto& offer) { offer.clear_head(); },
       }) {
    proto::SnapshotOffer offer = good;
    lie(offer);
    const auto proven = check_offer(chain().genesis(), offer);
    ASSERT_FALSE(proven) << offer.ShortDebugString().substr(0, 200);
    EXPECT_EQ(proven.error().code, ledger::Code::E_PROOF) << proven.error().detail;
  }
}

// Of who follows and does not know the new voters: too few of the old ones may be left.
TEST_F(BeginningAfterChanges, a_block_is_proven_by_voters_that_only_the_log_names) {
  const auto handover = store_.handover(final_.height);
  ASSERT_TRUE(handover && !*handover) << "the newest checkpoint is no handover";
  std::uint64_t at = final_.height;
  while (!*store_.handover(at)) --at;
  const auto proof = prove_block(chain().ledger().index(), store_, at - 1, **store_.handover(at));
  ASSERT_TRUE(proof) << proof.error().detail;
  const auto checkpoint = checkpoint_by_members(chain().genesis(), *proof, {});
  ASSERT_TRUE(checkpoint);
  const auto entry = proven_entry(*proof, *checkpoint);
  ASSERT_TRUE(entry);
  EXPECT_EQ(entry->block_hash, chain().blocks()[at - 2].frame.hash);

  proto::BlockProof altered = *proof;
  altered.mutable_configured()->DeleteSubrange(1, 1);
  EXPECT_FALSE(checkpoint_by_members(chain().genesis(), altered, {}));
  altered = *proof;
  altered.mutable_entry()->back() ^= 1;
  EXPECT_FALSE(proven_entry(altered, *checkpoint));
}

// Anybody can make up voters and sign as them.
TEST_F(BeginningAfterChanges, asks_for_the_signatures_of_the_voters_before) {
  proto::SnapshotOffer offer = this->offer();
  proto::ConfiguredBlock& handover = *offer.mutable_configured(2);
  handover.clear_note();
  for (proto::ConfiguredBlock& block : *offer.mutable_configured()) {
    const auto path =
        crypto::prove_inclusion(*chain().ledger().index().log_hashes(), block.index(), final_.size);
    ASSERT_TRUE(path);
    block.clear_inclusion();
    write_path(*path, *block.mutable_inclusion());
  }
  const auto proven = check_offer(chain().genesis(), offer);
  ASSERT_FALSE(proven);
  EXPECT_EQ(proven.error().detail, "members: the previous voters have not signed the handover");
}

// Power failed after meta/ had the changes of the voters and before chain/ had the block (B30). A change at a
// height where this node had a block of its own, not final, passed for its newest final checkpoint.
TEST_F(BeginningAfterChanges, counts_for_nothing_when_it_does_not_come_about) {
  const auto proven = check_offer(chain().genesis(), offer());
  ASSERT_TRUE(proven) << proven.error().detail;
  const std::uint64_t tip = proven->handovers.front().height;
  for (std::uint64_t height = 1; height <= tip; ++height)
    ASSERT_TRUE(joined_.write({{{}, std::nullopt, {store_.block(height).value()}}}));
  const auto before = joined_.recover();
  FullDisk full(own_chain_, 0);
  ChainStore failing(full, own_meta_, chain().genesis());
  ASSERT_FALSE(failing.begin_at(chain().blocks().back(), proven->members, proven->handovers));

  ASSERT_TRUE(joined_.settle_beginning());
  const auto after = joined_.recover();
  ASSERT_TRUE(before) << before.error().detail;
  ASSERT_TRUE(after) << after.error().detail;
  EXPECT_EQ(after->finality.final_checkpoint.height, before->finality.final_checkpoint.height);
  EXPECT_EQ(after->finality.handovers.size(), before->finality.handovers.size());
  EXPECT_EQ(after->tip.height, tip);
  EXPECT_EQ(joined_.base().value(), 0U);
  EXPECT_EQ(joined_.kept().value(), 0U);
}

// One exchange may change its own learners as often as it likes. A thousand changes kept new nodes out for
// ever.
TEST_F(BeginningAfterChanges, is_not_held_up_by_changes_of_learners) {
  const auto before = offer().configured_size();
  ledger::proto::Configuration voter = chain().genesis().configuration();
  voter.mutable_members(0)->CopyFrom(chain().member(2, ledger::proto::MEMBER_ROLE_VOTER, "exchange-2"));
  for (unsigned id = 3; id < 1'100; ++id) {
    ledger::proto::Configuration members = voter;
    *members.add_members() = chain().member(id, ledger::proto::MEMBER_ROLE_LEARNER, "exchange-2");
    configure(members);
  }
  settle();
  final_ = checkpoint({2});
  EXPECT_EQ(offer().configured_size(), before + 1);
  SnapshotService donor = service();
  SnapshotJoin joining = join();
  finish(donor, joining);
  ASSERT_EQ(joining.state(), SnapshotJoin::State::kJoined) << joining.progress();
  const auto recovered = joined_.recover();
  ASSERT_TRUE(recovered) << recovered.error().detail;
  EXPECT_EQ(recovered->members.rbegin()->second.members(1).node_id(), 1'099U);
}

class BeginningOnRules1 : ledger::testing::ScopedRules, public Beginning {
 protected:
  BeginningOnRules1() : ScopedRules("1") {}
};

// New rules come with the members of before, which looks like one more change of learners. When their block
// was left out, nobody had agreed to them: new nodes were kept out, and evidence convinced nobody.
TEST_F(BeginningOnRules1, is_shown_new_rules_that_stand_before_a_change_of_learners) {
  chain().step_to_rules_2();
  ledger::proto::Configuration members = chain().ledger().members()->now;
  members.mutable_rules()->clear_approvals();
  *members.add_members() = chain().member(2, ledger::proto::MEMBER_ROLE_LEARNER, "exchange-2");
  (void)chain().configure(members);
  settle();
  SnapshotService donor = service();
  SnapshotJoin joining = join();
  finish(donor, joining);
  EXPECT_EQ(joining.state(), SnapshotJoin::State::kJoined) << joining.progress();
}

// No checkpoint says how many changes there were: the state does.
TEST_F(BeginningAfterChanges, finds_out_about_a_change_that_its_donor_left_out) {
  ledger::proto::Configuration members = chain().genesis().configuration();
  members.mutable_members(0)->CopyFrom(chain().member(2, ledger::proto::MEMBER_ROLE_VOTER, "exchange-2"));
  *members.add_members() = chain().member(3, ledger::proto::MEMBER_ROLE_LEARNER, "auditor");
  configure(members);
  settle();
  final_ = checkpoint({2});
  SnapshotService donor = service();
  SnapshotJoin joining = join();
  for (int round = 0; round < 1'000; ++round) {
    auto answer = ask(donor, joining.question());
    ASSERT_TRUE(answer);
    if (answer->has_snapshot_offer()) answer->mutable_snapshot_offer()->mutable_configured()->RemoveLast();
    const auto helped = joining.on_answer(*answer);
    ASSERT_TRUE(helped) << helped.error().detail;
    if (!*helped) break;
  }
  EXPECT_EQ(joining.state(), SnapshotJoin::State::kAsking);
  EXPECT_EQ(joined_.last_height().value(), 0U);
  joining.change_donor();
  finish(donor, joining);
  EXPECT_EQ(joining.state(), SnapshotJoin::State::kJoined);
}

}  // namespace
}  // namespace circula::node
