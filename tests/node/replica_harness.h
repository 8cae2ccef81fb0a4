// One replica, node 1 of four voters and a learner (node 5), with fake seams: the test plays its disk, its
// verifiers, its executor and all its peers, and decides what happens when.
#pragma once

#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/members/identity.pb.h"
#include "ledger/officers.h"
#include "node/chain/chain_store.h"
#include "node/finality/block_proof.h"
#include "node/replica/consensus_codec.h"
#include "node/replica/replica.h"
#include "tests/ledger/test_chain.h"
#include "tests/node/memory_chain.h"

namespace circula::node::testing {

using consensus::EntryId;
using consensus::Index;
using consensus::Term;
using ledger::testing::TestChain;

constexpr NodeNumber kLearner = 5;

class ReplicaHarness {
 public:
  explicit ReplicaHarness(TestChain& chain)
      : rules_known(std::max(2U, chain.genesis().message().rules())), chain_(chain) {
    start({});
  }

  // A node that has `blocks` on disk and has executed none of them.
  void start(const std::vector<BlockPtr>& blocks, bool voter = true) {
    Replica::Options options;
    options.self = voter ? 1 : kLearner;
    options.program = "0.2.0";
    options.rules = rules_known;
    options.random = [](std::uint64_t bound) { return bound / 2; };
    options.read_block = [this](std::uint64_t height) -> ledger::Result<BlockPtr> {
      const auto found = disk.find(height);
      if (found == disk.end()) return ledger::error(ledger::Code::E_NOT_FOUND, "no such block");
      return found->second;
    };
    options.prove_block = [this](std::uint64_t height, const FinalCheckpoint& covering) {
      return prove_block(chain_.ledger().index(), MemoryChain(disk, no_handovers_), height, covering);
    };
    options.judge_rules = [this](const ledger::proto::RulesInForce& rules, std::uint64_t time_ms) {
      return ledger::check_agreed_rules(chain_.ledger(), rules, time_ms);
    };
    options.node_key = &chain_.key("node");
    if (voter) options.finality_keys = {&chain_.key("node.cosign"), &chain_.key("node.log")};
    const ledger::Genesis& genesis = chain_.genesis();
    Replica::Restored restored;
    consensus::Log log(to_core(genesis.configuration()));
    restored.tip = {0, 0, genesis.chain_id(), genesis.message().time_ms()};
    for (const BlockPtr& block : blocks) {
      const ledger::BlockHeader& header = block->frame.header;
      disk[header.height] = block;
      log.append({{header.term}, 0, configuration_of(block->frame)});
      if (const Bytes& members = block->frame.configuration; !members.empty()) {
        restored.members.try_emplace(0, genesis.configuration());
        restored.members[header.height] = *ledger::parse_canonical<MemberLog::Configuration>(members);
      }
      restored.tip = {header.height, header.term, block->frame.hash, header.time_ms};
      restored.hard_state.term = {header.term};
    }
    restored.finality.promise = promise;
    restored.whole = whole;
    restored.lacks_past = lacks_past;
    if (whole) restored.log = std::move(log);
    restored.incarnation = kIncarnation;
    replica = std::make_unique<Replica>(genesis, std::move(options), std::move(restored));
    for (NodeNumber peer = 1; peer <= kLearner; ++peer) {
      if (peer != (voter ? 1 : kLearner)) replica->on_peer_up(peer);
    }
    now_ms = 1'000'000;
    wall_ms = chain_.genesis().message().time_ms() + 1'000;
    tick();
    if (voter && confirmed) {
      for (const NodeNumber other : {2, 3, 4}) receive(other, standing());
      tick(1'000);
    }
    (void)take();
  }
  // Another voter remembers that this node has spoken in `term`.
  static proto::PeerMessage standing(std::uint64_t term = 0) {
    proto::PeerMessage message;
    message.mutable_standing_answer()->set_incarnation(kIncarnation.number);
    message.mutable_standing_answer()->set_life(kIncarnation.life);
    message.mutable_standing_answer()->set_term(term);
    return message;
  }

  void tick(std::uint64_t ms = 10) {
    now_ms += ms;
    wall_ms += ms;
    replica->tick(now_ms, wall_ms);
  }
  void receive(NodeNumber from, const proto::PeerMessage& message) {
    replica->on_peer_message(from, crypto::as_bytes(message.SerializeAsString()));
  }

  // Everything since the last take(); blocks that are written stand in `disk` as well.
  ReplicaEffects take() {
    ReplicaEffects taken = replica->take_effects();
    for (const BlockWrite& write : taken.writes) {
      for (const BlockPtr& block : write.blocks) disk[block->frame.header.height] = block;
    }
    leadership_changes.insert(leadership_changes.end(), taken.leadership_changes.begin(),
                              taken.leadership_changes.end());
    return taken;
  }
  static std::vector<proto::PeerMessage> sent(const ReplicaEffects& effects, NodeNumber to) {
    std::vector<proto::PeerMessage> messages;
    for (const PeerOutput& output : effects.messages) {
      if (output.to != to) continue;
      proto::PeerMessage message;
      EXPECT_TRUE(message.ParseFromArray(output.frame->data(), static_cast<int>(output.frame->size())));
      messages.push_back(std::move(message));
    }
    return messages;
  }
  static std::size_t count(const ReplicaEffects& effects, NodeNumber to,
                           bool (*is)(const proto::PeerMessage&)) {
    const auto messages = sent(effects, to);
    return static_cast<std::size_t>(std::count_if(messages.begin(), messages.end(), is));
  }

  static bool is_evidence(const proto::PeerMessage& message) { return message.has_evidence(); }
  static bool is_refusal(const proto::PeerMessage& message) {
    return message.consensus().has_append_refused();
  }

  [[nodiscard]] ledger::ParentLink genesis() const {
    return {0, 0, chain_.genesis().chain_id(), chain_.genesis().message().time_ms()};
  }
  static ledger::ParentLink link(const BlockPtr& block) {
    const ledger::BlockHeader& header = block->frame.header;
    return {header.height, header.term, block->frame.hash, header.time_ms};
  }
  BlockPtr block(const ledger::ParentLink& parent, std::uint64_t term, NodeNumber proposer,
                 std::vector<ledger::EnvelopePtr> bodies = {}, std::int64_t time_after_ms = 1,
                 Bytes configuration = {}) {
    ledger::BlockHeader header;
    header.height = parent.height + 1;
    header.term = term;
    header.parent = parent.hash;
    header.time_ms = static_cast<std::uint64_t>(static_cast<std::int64_t>(parent.time_ms) + time_after_ms);
    header.proposer = proposer;
    if (!configuration.empty()) header.kind = ledger::BlockKind::kConfiguration;
    std::vector<Digest> hashes;
    for (const auto& body : bodies) hashes.push_back(body->body_hash());
    const std::string key = proposer == 1 ? "node" : "node-" + std::to_string(proposer);
    auto made = std::make_shared<ledger::Block>();
    made->frame = ledger::make_frame(header, hashes, std::move(configuration), chain_.genesis().chain_id(),
                                     chain_.key(key));
    made->bodies = std::move(bodies);
    return made;
  }
  // Node 2 leads `term`; its first block is appended and durable.
  BlockPtr follow_node_2(std::uint64_t term) {
    BlockPtr first = block(genesis(), term, 2);
    receive(2, append(term, genesis(), {first}));
    sync(take());
    (void)take();
    return first;
  }
  // The first blocks of a chain, by node 2 and without records.
  std::vector<BlockPtr> blocks(std::size_t count) {
    std::vector<BlockPtr> made;
    while (made.size() < count) made.push_back(block(made.empty() ? genesis() : link(made.back()), 1, 2));
    return made;
  }
  // Wins an election with the votes of nodes 2 and 3, whose clocks are `ahead_ms` of its own; the first block
  // of its term is durable.
  void lead(std::int64_t ahead_ms = 0) {
    for (int ticks = 0; ticks < 500 && !replica->is_leader(); ++ticks) {
      tick();
      for (const proto::PeerMessage& message : sent(take(), 2)) {
        const Term asked{message.consensus().term()};
        for (const NodeNumber voter : {2, 3}) {
          if (message.consensus().has_pre_vote_request())
            receive(voter, say(consensus::PreVoteResponse{asked, true}));
          if (!message.consensus().has_vote_request()) continue;
          proto::PeerMessage vote = say(consensus::VoteResponse{asked, true});
          vote.mutable_consensus()->set_wall_ms(wall_ms + static_cast<std::uint64_t>(ahead_ms));
          receive(voter, vote);
        }
      }
    }
    ASSERT_TRUE(replica->is_leader());
    sync(take());
  }
  // Nodes 2 and 3 have what it sent them as leader, up to this height.
  void acknowledge(std::uint64_t height) {
    for (const NodeNumber voter : {2, 3})
      receive(voter, say(consensus::AppendAccepted{replica->raft()->term(), {height}}));
  }
  ledger::EnvelopePtr envelope(std::size_t records = 1) { return envelope_of(records, "provider"); }
  // Of 30 kB a record: nearly a MiB.
  ledger::EnvelopePtr large_envelope(std::size_t records = 32) {
    return envelope_of(records, std::string(30'000, 'x'));
  }

  static proto::PeerMessage append(std::uint64_t term, const ledger::ParentLink& prev,
                                   const std::vector<BlockPtr>& blocks, std::uint64_t commit = 0) {
    consensus::Append append{Term{term}, {Term{prev.term}, Index{prev.height}}, {}, Index{commit}};
    std::vector<ledger::BlockFrame> frames;
    for (const BlockPtr& block : blocks) {
      append.entries.push_back({Term{block->frame.header.term}, 1'000, std::nullopt});
      frames.push_back(block->frame);
    }
    proto::PeerMessage message;
    *message.mutable_consensus() = encode_consensus(append, frames);
    return message;
  }
  static proto::PeerMessage say(const consensus::Message& said) {
    proto::PeerMessage message;
    *message.mutable_consensus() = encode_consensus(said, {});
    return message;
  }
  static proto::PeerMessage bodies(const std::vector<ledger::EnvelopePtr>& envelopes) {
    proto::PeerMessage message;
    for (const auto& one : envelopes)
      message.mutable_bodies()->add_bodies(std::string(crypto::as_text(one->bytes())));
    return message;
  }
  static void add_stored(const ledger::Block& block, proto::PeerMessage& message) {
    auto& stored = *message.mutable_blocks()->add_blocks();
    *stored.mutable_frame() = block.frame.message();
    for (const ledger::EnvelopePtr& body : block.bodies)
      stored.add_bodies(std::string(crypto::as_text(body->bytes())));
  }
  // Finishes every write of `effects`.
  void sync(const ReplicaEffects& effects) {
    for (const BlockWrite& write : effects.writes) replica->on_durable(write.ticket);
  }
  void verify(const ReplicaEffects& effects, const Payer& payer = {}) {
    for (const auto& one : effects.verify)
      replica->on_verified(one->body_hash(), EnvelopeVerdict::kGood, payer);
  }
  // Says that `block` was executed; its log has ten entries a block.
  static BlockCheckpoint checkpoint(std::uint64_t height) {
    return {height, height * 10, crypto::sha256("root of " + std::to_string(height))};
  }
  void executed(const BlockPtr& block, std::optional<ledger::Members> members = std::nullopt,
                std::vector<ledger::BodyCost> costs = {}) {
    const BlockCheckpoint reached = checkpoint(block->frame.header.height);
    ledger::ExecutedBlock done;
    done.height = reached.height;
    done.time_ms = block->frame.header.time_ms;
    done.log_size = reached.size;
    done.log_root = reached.root;
    done.members = std::move(members);
    done.costs = std::move(costs);
    replica->on_executed(done, std::nullopt);
  }
  // What voter `node` says of a block.
  proto::PeerMessage cosigned(NodeNumber node, const BlockCheckpoint& block) {
    const std::string name = node == 1 ? "node" : "node-" + std::to_string(node);
    Finality voter(chain_.genesis(), node, {&chain_.key(name + ".cosign"), &chain_.key(name + ".log")}, {},
                   std::make_shared<MemberLog>(MemberLog::ByHeight{{0, chain_.genesis().configuration()}}));
    (void)voter.executed(block);
    proto::PeerMessage message;
    (void)voter.begin_signing();
    *message.mutable_cosigned() = voter.promised(block, 1'700'000'000).to_send.at(0);
    return message;
  }
  // What nodes 2, 3 and 4 know to be final.
  proto::PeerMessage final_note(std::uint64_t height) {
    const auto members =
        std::make_shared<MemberLog>(MemberLog::ByHeight{{0, chain_.genesis().configuration()}});
    Finality two(chain_.genesis(), 2, {&chain_.key("node-2.cosign"), &chain_.key("node-2.log")}, {}, members);
    (void)two.begin_signing();
    (void)two.executed(checkpoint(height));
    (void)two.promised(checkpoint(height), 1'700'000'000);
    (void)two.cosigned(3, cosigned(3, checkpoint(height)).cosigned());
    const auto outcome = two.cosigned(4, cosigned(4, checkpoint(height)).cosigned());
    proto::PeerMessage message;
    message.mutable_final_note()->set_height(height);
    message.mutable_final_note()->set_note(outcome.finalised.value().note);
    return message;
  }

  std::unique_ptr<Replica> replica;
  static constexpr Incarnation kIncarnation{3, 77};
  std::optional<BlockCheckpoint> promise;  // that stands on the disk
  std::uint32_t rules_known;               // that its program has
  bool whole = true;                       // no block before the newest is missing
  bool lacks_past = false;                 // nor what is in index/ of those
  bool confirmed = true;                   // the other voters confirm what it remembers, at each start
  std::map<std::uint64_t, BlockPtr> disk;
  std::vector<consensus::LeadershipChange> leadership_changes;  // all that it told
  std::uint64_t now_ms = 0;
  std::uint64_t wall_ms = 0;

 private:
  ledger::testing::RecordSpec renaming(const std::string& name) {
    ledger::proto::Org body;
    body.mutable_update()->set_oid(chain_.oid("provider"));
    body.mutable_update()->mutable_profile()->set_name(name + " " + std::to_string(++envelopes_));
    chain_.set_time_ms(wall_ms);
    return ledger::testing::spec("provider", 1, body);
  }
  ledger::EnvelopePtr envelope_of(std::size_t records, const std::string& name) {
    std::vector<ledger::testing::RecordSpec> specs;
    while (specs.size() < records) specs.push_back(renaming(name));
    return chain_.envelope(specs);
  }

  TestChain& chain_;
  unsigned envelopes_ = 0;
  const MemoryChain::Handovers no_handovers_;
};

}  // namespace circula::node::testing
