// Evidence that a third party checks with genesis alone.
#include "node/chain/evidence_file.h"
#include "node/chain/voters_file.h"

#include <gtest/gtest.h>

#include "ledger/proof/trust_policy.h"
#include "node/chain/recovery.h"
#include "node/replica/censorship.h"
#include "node/replica/invalid_block.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/trade_sequence.h"

namespace circula::node {
namespace {

using ledger::testing::TestChain;
using ledger::testing::TradeSequence;

// Node 1 has signed that the log has this root at this size.
proto::Evidence cosignature_of(TestChain& chain, std::uint64_t size, const Digest& root,
                               std::uint64_t time_s) {
  proto::Cosigned cosigned;
  cosigned.set_size(size);
  cosigned.set_root(std::string(root.text()));
  cosigned.set_time_s(time_s);
  const std::string text = crypto::Checkpoint{chain.genesis().message().origin(), size, root, {}}.format();
  cosigned.set_cosignature(
      std::string(chain.key("node.cosign").sign(crypto::cosignature_message(text, time_s)).text()));
  proto::Evidence evidence;
  evidence.set_kind("cosignature");
  evidence.set_signer(1);
  evidence.add_statements(cosigned.SerializeAsString());
  return evidence;
}

class EvidenceFile : public ::testing::Test {
 protected:
  EvidenceFile() : trade_(3), store_(chain_storage_, meta_, chain().genesis()) {}
  void SetUp() override {
    ASSERT_EQ(trade_.run(20, nullptr), "");
    middle_ = checkpoint();
    ASSERT_EQ(trade_.run(20, nullptr), "");
    final_ = checkpoint();
    std::vector<BlockPtr> blocks;
    for (const ledger::Block& block : chain().blocks())
      blocks.push_back(std::make_shared<ledger::Block>(block));
    ASSERT_TRUE(store_.write({{{}, std::nullopt, blocks}}));
  }

  TestChain& chain() { return trade_.chain(); }
  FinalCheckpoint checkpoint() {
    const ledger::Position& position = chain().ledger().position();
    return {position.height, position.log.size(), position.log.root(), chain().final_note()};
  }
  ledger::Result<proto::ProvenEvidence> prove(const proto::Evidence& evidence) {
    return prove_evidence(chain().genesis(), evidence, chain().ledger().index(), store_, final_);
  }
  // What the file shows to whoever has genesis; why not, when it shows nothing.
  std::string shown(const proto::Evidence& evidence) {
    const auto proven = prove(evidence);
    if (!proven) return std::string(ledger::name(proven.error().code));
    const EvidenceVerdict verdict = verify_evidence(chain().genesis(), write_evidence(*proven));
    return verdict.good() ? verdict.shows.text() : verdict.steps.back().text.text();
  }

  proto::Evidence cosignature(std::uint64_t size, const Digest& root) {
    return cosignature_of(chain(), size, root, 1'700'000'000);
  }
  // Block `height` again, with another time.
  ledger::BlockFrame another_block(std::uint64_t height, std::uint64_t time_ms) {
    ledger::BlockHeader header = chain().blocks()[height - 1].frame.header;
    header.time_ms = time_ms;
    return ledger::make_frame(header, chain().blocks()[height - 1].frame.body_hashes, {},
                              chain().genesis().chain_id(), chain().key("node"));
  }
  static proto::Evidence of(const std::string& kind, const std::vector<std::string>& statements) {
    proto::Evidence evidence;
    evidence.set_kind(kind);
    evidence.set_signer(1);
    for (const std::string& statement : statements) evidence.add_statements(statement);
    return evidence;
  }

  TradeSequence trade_;
  ledger::MemoryStorage chain_storage_, meta_;
  ChainStore store_;
  FinalCheckpoint middle_, final_;
};

TEST_F(EvidenceFile, shows_a_root_that_the_log_never_had) {
  Digest false_root = middle_.root;
  false_root[0] ^= 1;
  const std::string owner = "node 1 of " + chain().oid("exchange");
  EXPECT_TRUE(shown(cosignature(middle_.size, false_root)).starts_with(owner + " signed the root"));
  EXPECT_TRUE(shown(cosignature(final_.size, false_root)).starts_with(owner + " signed the root"));
  EXPECT_EQ(shown(cosignature(middle_.size, middle_.root)), "E_PROOF")
      << "an honest signature is no evidence";
  EXPECT_EQ(shown(cosignature(final_.size + 1, false_root)), "E_UNAVAILABLE") << "nobody can say yet";

  proto::Evidence forged = cosignature(middle_.size, false_root);
  forged.mutable_statements(0)->back() ^= 1;
  EXPECT_EQ(shown(forged), "E_PROOF") << "nor is one that nobody gave";
}

TEST_F(EvidenceFile, shows_a_final_note_of_another_log) {
  std::string note = middle_.note;
  Digest false_root = middle_.root;
  false_root[0] ^= 1;
  crypto::Note made{
      crypto::Checkpoint{chain().genesis().message().origin(), middle_.size, false_root, {}}.format(), {}};
  const std::string& origin = chain().genesis().message().origin();
  made.signatures.push_back(crypto::sign_note(made.text, origin, chain().key("node.log")));
  made.signatures.push_back(crypto::cosign_note(made.text, ledger::cosigner_name(origin, 1),
                                                chain().key("node.cosign"), 1'700'000'000));
  EXPECT_NE(shown(of("checkpoint", {made.format()})).find("the final log has"), std::string::npos);
  EXPECT_EQ(shown(of("checkpoint", {note})), "E_PROOF");
}

TEST_F(EvidenceFile, shows_two_blocks_in_one_place) {
  const ledger::BlockFrame& known = chain().blocks()[9].frame;
  const std::string one = known.message().SerializeAsString();
  const std::string other = another_block(10, known.header.time_ms + 1).message().SerializeAsString();
  EXPECT_NE(shown(of("headers", {one, other})).find("two different blocks for height 10"), std::string::npos);
  EXPECT_EQ(shown(of("headers", {one, one})), "E_PROOF");
  EXPECT_EQ(shown(of("headers", {one})), "E_PROOF");
}

TEST_F(EvidenceFile, shows_an_invalid_block) {
  const ledger::Block& known = chain().blocks()[9];
  std::vector<std::string> bodies;
  for (const ledger::EnvelopePtr& body : known.bodies) bodies.emplace_back(crypto::as_text(body->bytes()));
  const auto with = [&](const ledger::BlockFrame& frame) {
    std::vector<std::string> statements{frame.message().SerializeAsString()};
    statements.insert(statements.end(), bodies.begin(), bodies.end());
    proto::Evidence evidence = of("block", statements);
    *evidence.mutable_parent() = chain().blocks()[8].frame.message();
    return evidence;
  };
  EXPECT_NE(shown(with(another_block(10, 5))).find("signed an invalid block 10"), std::string::npos);
  EXPECT_EQ(shown(with(known.frame)), "E_PROOF") << "a valid one";
  EXPECT_EQ(shown(of("block", {known.frame.message().SerializeAsString()})), "E_PROOF")
      << "without its bodies";
  proto::Evidence header_alone = of("block", {another_block(10, 5).signed_header().SerializeAsString()});
  *header_alone.mutable_parent() = chain().blocks()[8].frame.signed_header();
  EXPECT_NE(shown(header_alone).find("signed an invalid block 10"), std::string::npos);
  proto::Evidence alone = with(another_block(10, 5));
  alone.clear_parent();
  EXPECT_EQ(shown(alone), "E_PROOF") << "nobody knows what time it was before";
  proto::Evidence of_another = with(another_block(10, 5));
  of_another.set_signer(2);
  EXPECT_EQ(shown(of_another), "E_PROOF") << "node 2 signed nothing";
}

// A scripted chain has the time that its records say.
TEST(InvalidBlock, is_shown_by_its_bodies_when_its_header_is_good) {
  TestChain chain(TestChain::Options{.clock = ledger::proto::CLOCK_SCRIPTED});
  (void)chain.execute({});
  ledger::proto::Org body;
  body.mutable_update()->set_oid(chain.oid("provider"));
  (void)chain.execute({chain.envelope({ledger::testing::spec("provider", ledger::testing::kOrg, body)})});
  const std::vector<ledger::Block>& blocks = chain.blocks();
  ledger::BlockHeader header = blocks[1].frame.header;
  ++header.time_ms;
  const ledger::Block late{ledger::make_frame(header, blocks[1].frame.body_hashes, {},
                                              chain.genesis().chain_id(), chain.key("node")),
                           blocks[1].bodies};
  const auto shown = [&](ShownBy shown_by) {
    const MemberLog members({{0, chain.genesis().configuration()}});
    const auto found = check_invalid_block(
        invalid_block(late, &blocks[0].frame, ledger::error(ledger::Code::E_FORMAT, ""), shown_by),
        chain.genesis(), members);
    return found ? found->text() : found.error().detail.text();
  };
  EXPECT_NE(shown(ShownBy::kBodies).find("signed an invalid block 2: not the time"), std::string::npos);
  EXPECT_NE(shown(ShownBy::kHeader).find("omits the block's bodies"), std::string::npos);
}

TEST_F(EvidenceFile, shows_a_body_that_a_leader_left_out) {
  const ledger::Block& last = chain().blocks().back();
  const ledger::BlockHeader& header = last.frame.header;
  const auto chain_id = chain().genesis().chain_id();
  // Ordered before, so it stands in none of the next ones.
  std::vector<std::string> statements{
      acknowledge(*last.bodies.front(), header.term, header.height, chain_id, chain().key("node"))
          .SerializeAsString()};
  const std::size_t known = chain().blocks().size();
  for (std::size_t block = 0; block < CensorshipWatch::kBlocks; ++block) (void)chain().execute({});
  for (const ledger::Block& block : std::span(chain().blocks()).subspan(known))
    statements.push_back(block.frame.message().SerializeAsString());
  EXPECT_NE(shown(of("censorship", statements)).find("left it out of the next 100 blocks"),
            std::string::npos);
  statements.pop_back();
  EXPECT_EQ(shown(of("censorship", statements)), "E_PROOF");
}

// Node 1 has signed this block twice, with different times.
proto::Evidence two_blocks(TestChain& chain, ledger::BlockHeader header) {
  proto::Evidence evidence;
  evidence.set_kind("headers");
  evidence.set_signer(1);
  for (int other = 0; other < 2; ++other, ++header.time_ms) {
    evidence.add_statements(ledger::make_frame(header, {}, {}, chain.genesis().chain_id(), chain.key("node"))
                                .message()
                                .SerializeAsString());
  }
  return evidence;
}

// Two of five voters are gone for good: the others let them go, and whoever verifies hears of it.
TEST(EvidenceOfFewer, says_that_a_majority_handed_over) {
  TestChain chain(TestChain::Options{.voters = 5});
  ledger::MemoryStorage blocks, meta;
  ChainStore store(blocks, meta, chain.genesis());
  const ledger::proto::Configuration all = chain.genesis().configuration();
  ledger::proto::Configuration left = all;
  left.mutable_members()->DeleteSubrange(3, 2);
  const auto final_now = [&] {
    const ledger::Position& position = chain.ledger().position();
    return FinalCheckpoint{position.height, position.log.size(), position.log.root(),
                           chain.final_note({1, 2, 3})};
  };
  (void)chain.configure(ledger::joint_members(all, left));
  (void)chain.configure(left);
  ASSERT_TRUE(store.save_handover(final_now()));
  const ledger::BlockFrame last = chain.blocks().back().frame;
  (void)chain.execute({});
  std::vector<BlockPtr> written;
  for (const ledger::Block& block : chain.blocks()) written.push_back(std::make_shared<ledger::Block>(block));
  ASSERT_TRUE(store.write({{{}, std::nullopt, written}}));

  const proto::Evidence evidence = two_blocks(chain, last.header);
  const auto proven = prove_evidence(chain.genesis(), evidence, chain.ledger().index(), store, final_now());
  ASSERT_TRUE(proven) << proven.error().detail;
  const EvidenceVerdict verdict = verify_evidence(chain.genesis(), write_evidence(*proven));
  ASSERT_TRUE(verdict.good());
  EXPECT_NE(verdict.steps.at(1).text.text().find("at block " + std::to_string(last.header.height) +
                                                 " a majority handed over"),
            std::string::npos)
      << verdict.steps.at(1).text;
}

// Genuine blocks from after a change of voters and a genuine checkpoint from before it: the old voters made
// the second one look invalid, and its honest leader was convicted by a file that anybody could put together.
TEST(EvidenceOfFewer, blames_no_leader_for_members_that_are_not_proven) {
  TestChain chain(TestChain::Options{.voters = 5});
  const ledger::proto::Configuration all = chain.genesis().configuration();
  ledger::proto::Configuration left = all;
  left.mutable_members()->DeleteSubrange(3, 2);
  proto::ProvenEvidence evidence;
  (void)chain.execute({});
  evidence.set_note(chain.final_note());
  (void)chain.configure(ledger::joint_members(all, left));
  (void)chain.configure(left);
  const std::vector<ledger::Block>& blocks = chain.blocks();
  evidence.mutable_evidence()->set_kind("block");
  evidence.mutable_evidence()->set_signer(1);
  evidence.mutable_evidence()->add_statements(blocks[2].frame.message().SerializeAsString());
  *evidence.mutable_evidence()->mutable_parent() = blocks[1].frame.message();
  const EvidenceVerdict verdict = verify_evidence(chain.genesis(), write_evidence(evidence));
  ASSERT_EQ(verdict.steps.size(), 3U);
  EXPECT_FALSE(verdict.good()) << verdict.shows;
  EXPECT_EQ(verdict.steps.back().text, "the membership at this block is not proven");
}

// Who trusts the survivor is for people to say. No node could give away evidence any more, since its own
// check accepted no recovery.
TEST(EvidenceAfterRecovery, convinces_whoever_accepts_that) {
  TestChain chain(TestChain::Options{.voters = 3, .owners = {"exchange", "bank", "exchange-2"}});
  ledger::MemoryStorage blocks, meta;
  ChainStore store(blocks, meta, chain.genesis());
  const auto final_now = [&](const std::vector<unsigned>& cosigners) {
    const ledger::Position& position = chain.ledger().position();
    return FinalCheckpoint{position.height, position.log.size(), position.log.root(),
                           chain.final_note(cosigners)};
  };
  (void)chain.execute({});
  const FinalCheckpoint before = final_now({1, 2, 3});
  proto::RecoveryPlan plan;
  plan.set_chain_id(std::string(chain.genesis().chain_id().text()));
  plan.set_height(2);
  plan.set_parent(std::string(chain.blocks().front().frame.hash.text()));
  *plan.mutable_configuration() =
      ledger::members_after_loss(chain.genesis().configuration(), 1, {2, 3}, 1).value();
  for (const char* officer : {"exchange", "bank"}) ASSERT_TRUE(sign_recovery(chain.key(officer), plan));
  (void)chain.configure(plan.configuration());
  const ledger::BlockFrame recovery = chain.blocks().back().frame;
  (void)chain.execute({});
  std::vector<BlockPtr> written;
  for (const ledger::Block& block : chain.blocks()) written.push_back(std::make_shared<ledger::Block>(block));
  ASSERT_TRUE(store.write({{{}, std::nullopt, written}}));
  ASSERT_TRUE(store.accept_recovery(2, {recovery.hash, plan.configuration()}, before));

  const auto proven = prove_evidence(chain.genesis(), two_blocks(chain, chain.blocks().back().frame.header),
                                     chain.ledger().index(), store, final_now({1}));
  ASSERT_TRUE(proven) << proven.error().detail;
  const std::string file = write_evidence(*proven);
  const EvidenceVerdict stranger = verify_evidence(chain.genesis(), file);
  EXPECT_FALSE(stranger.good());
  EXPECT_EQ(stranger.unknown_recovery, 2U);
  *plan.mutable_block() = recovery.message();
  const auto accepted = applied_recovery(chain.genesis(), plan);
  ASSERT_TRUE(accepted) << accepted.error().detail;
  const EvidenceVerdict verdict = verify_evidence(chain.genesis(), file, {{plan.height(), *accepted}});
  EXPECT_TRUE(verdict.good()) << verdict.steps.back().text;
  EXPECT_FALSE(verdict.unknown_recovery);

  // A false root is one when it was signed since. Before, it may have been that of what was given up.
  const std::uint64_t recovered_s = recovery.header.time_ms / 1'000;
  for (const auto& [time_s, shown] : {std::pair(recovered_s + 60, true), std::pair(recovered_s, false)}) {
    const auto lie = prove_evidence(
        chain.genesis(), cosignature_of(chain, chain.ledger().position().log.size(), Digest{}, time_s),
        chain.ledger().index(), store, final_now({1}));
    EXPECT_EQ(lie.has_value(), shown) << (lie ? "" : lie.error().detail.text());
  }
}

// No handover is asked for up to a recovery, so a node that left its block out could name any voters.
TEST(EvidenceAfterRecovery, shows_nobody_who_votes_when_the_recovery_is_left_out) {
  const TestChain::Options options{.voters = 3, .owners = {"exchange", "bank", "exchange-2"}};
  TestChain chain(options);
  ledger::MemoryStorage blocks, meta;
  ChainStore store(blocks, meta, chain.genesis());
  ledger::proto::Configuration taken;
  *taken.add_members() = chain.member(9, ledger::proto::MEMBER_ROLE_VOTER, "exchange");
  const auto& first = chain.genesis().configuration();
  const auto joint = ledger::next_step(first, taken);
  (void)chain.configure(joint);
  (void)chain.configure(ledger::next_step(joint, taken));
  (void)chain.execute({});
  std::vector<BlockPtr> written;
  for (const ledger::Block& block : chain.blocks()) written.push_back(std::make_shared<ledger::Block>(block));
  ASSERT_TRUE(store.write({{{}, std::nullopt, written}}));
  const ledger::Position& position = chain.ledger().position();
  const auto forged =
      make_voters_file(chain.ledger().index(), store,
                       {position.height, position.log.size(), position.log.root(), chain.final_note({9})});
  ASSERT_TRUE(forged) << forged.error().detail;

  const ledger::AcceptedRecovery recovery{Digest{}, ledger::members_after_loss(first, 1, {2, 3}, 1).value()};
  const auto believed = verify_voters_file(chain.genesis(), *forged, {{2, recovery}});
  ASSERT_FALSE(believed);
  EXPECT_NE(believed.error().detail.text().find("recovery at block 2 is missing"), std::string::npos)
      << believed.error().detail;
  EXPECT_FALSE(verify_voters_file(chain.genesis(), *forged)) << "nobody has handed over";
}

TEST_F(EvidenceFile, convinces_nobody_when_it_was_altered) {
  Digest false_root = middle_.root;
  false_root[0] ^= 1;
  const auto proven = prove(cosignature(middle_.size, false_root));
  ASSERT_TRUE(proven) << proven.error().detail;
  EXPECT_FALSE(verify_evidence(chain().genesis(), "{}").good());
  std::string more = write_evidence(*proven);
  more.insert(1, R"("signer":3,)");
  EXPECT_FALSE(verify_evidence(chain().genesis(), more).good()) << "words beside what is proven";
  for (const auto change : std::initializer_list<void (*)(proto::ProvenEvidence&)>{
           [](auto& file) { file.clear_note(); },
           [](auto& file) { file.mutable_root()->back() ^= 1; },
           [](auto& file) { file.clear_root(); },
           [](auto& file) { file.clear_consistency(); },
           [](auto& file) { file.mutable_evidence()->set_signer(2); },
           [](auto& file) { file.mutable_evidence()->set_kind("headers"); },
           [](auto& file) { file.mutable_evidence()->set_kind("rumour"); },
           [](auto& file) { file.mutable_evidence()->clear_statements(); },
       }) {
    proto::ProvenEvidence altered = *proven;
    change(altered);
    EXPECT_FALSE(verify_evidence(chain().genesis(), write_evidence(altered)).good());
  }
}

}  // namespace
}  // namespace circula::node
