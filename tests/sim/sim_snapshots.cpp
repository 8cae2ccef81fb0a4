// Simulated nodes that come late, or were away for long: they go on from a snapshot of another node's, and
// fill in what came before it. The questions take no virtual time; all else is as between nodes
// (node/chain/snapshot_join.h, node/chain/past_fill.h).
#include <google/protobuf/stubs/logging.h>

#include "tests/sim/sim_world.h"
#include "tests/sim/sometimes.h"

namespace circula::sim {
namespace {

using ledger::Result;
using node::proto::SnapshotMessage;

constexpr std::uint64_t kBlocksMin = 20;  // of a chain that is worth a snapshot
constexpr std::uint64_t kSkippedMin = 5;  // blocks
constexpr int kQuestionsMax = 2'000;
constexpr std::uint64_t kFalsePpm = 100'000;  // of answers

// One bit of it is another one.
void falsify(SnapshotMessage& message, Random& random) {
  const google::protobuf::LogSilencer silent;  // about text that is none
  std::string bytes = message.SerializeAsString();
  bytes[random.below(bytes.size())] ^= static_cast<char>(1U << random.below(8));
  if (!message.ParseFromString(bytes)) message.Clear();
}

}  // namespace

std::optional<SnapshotMessage> SimNode::help(NodeNumber beginner, const SnapshotMessage& question) {
  return service_->answer(beginner, question, world_.now_us() / 1000);
}

std::optional<SnapshotMessage> World::ask_somebody(NodeNumber beginner, const SnapshotMessage& question) {
  std::vector<SimNode*> helpers;
  for (const auto& one : nodes_) {
    if (one->id() != beginner && one->can_help()) helpers.push_back(one.get());
  }
  if (helpers.empty()) return std::nullopt;
  auto answer = helpers[random_.below(helpers.size())]->help(beginner, question);
  if (answer && random_.chance(kFalsePpm)) {
    sometimes<"an answer to a node that begins is false">();
    falsify(*answer, random_);
  }
  return answer;
}

// Not with a disk that rots: a node that loses its state, too, before it has the blocks needs a new id.
bool SimNode::wants_to_skip() {
  return !disk_.chain.empty() && !files_->rots() &&
         disk_.chain.rbegin()->first + kSkippedMin <= world_.newest_height() &&
         world_.random().chance(500'000);
}

Result<void> SimNode::begin_with_snapshot(const node::SnapshotJoin::Place& place,
                                          const node::ChainStore::Recovered& present) {
  const bool skips = present.tip.height != 0;
  if (!skips) {
    // It has no block, or lost the state that the blocks before its first one would have made again.
    disk_.chain.clear();
    disk_.final_checkpoint = {};
    disk_.handovers.clear();
  }
  sometimes<"a beginning that broke off is made again">(!skips && life_ > 1);
  node::SnapshotJoin join(place, {skips ? present.tip.height + kSkippedMin : kBlocksMin});
  for (int questions = 0; questions < kQuestionsMax && join.state() == node::SnapshotJoin::State::kAsking;
       ++questions) {
    const auto answer = world_.ask_somebody(id_, join.question());
    if (!answer) break;
    auto helped = join.on_answer(*answer);
    if (!helped) return helped.error();
    sometimes<"a node that begins changes its helper">(!*helped);
    if (!*helped) join.change_donor();
  }
  const bool joined = join.state() == node::SnapshotJoin::State::kJoined;
  sometimes<"a node begins with a snapshot">(joined && !skips);
  sometimes<"a node skips ahead to a snapshot">(joined && skips);
  return {};  // else with all blocks
}

// What is durable after that: its own final blocks, and the one that the snapshot is of.
Result<void> SimNode::take_skip() {
  auto base = files_->store().base();
  if (!base) return base.error();
  if (*base == 0 || disk_.chain.contains(*base)) return {};
  auto kept = files_->store().kept();
  if (!kept) return kept.error();
  auto block = files_->store().block(*base);
  if (!block) return block.error();
  disk_.chain.erase(disk_.chain.upper_bound(*kept), disk_.chain.end());
  disk_.chain[*base] = std::move(*block);
  return {};
}

void SimNode::begin_service() {
  service_ = std::make_unique<node::SnapshotService>(node::SnapshotService::Source{
      world_.chain().genesis(), ledger_->index(), files_->store(),
      [this] { return replica_->finality().newest(); },
      [this] { service_->on_taken(ledger::take_snapshot(*ledger_), world_.now_us() / 1000); }});
}

Result<void> SimNode::begin_past() {
  auto base = files_->store().base();
  if (!base) return base.error();
  if (*base == 0) return {};
  auto state = files_->open_past();
  if (!state) return state.error();
  past_state_ = std::move(*state);
  auto fill =
      node::PastFill::begin({world_.chain().genesis(), files_->store(), files_->index(), *past_state_});
  if (!fill) return fill.error();
  past_.emplace(std::move(*fill));
  past_complete_ = false;
  return {};
}

// The blocks that were fetched are durable now.
Result<void> SimNode::take_past() {
  for (std::uint64_t height = past_->base(); --height > 0 && !disk_.chain.contains(height);) {
    auto block = files_->store().block(height);
    if (!block) return block.error();
    disk_.chain[height] = std::move(*block);
  }
  return {};
}

// A step a tick, beside the living ledger.
Result<void> SimNode::fill_past() {
  if (!past_) return {};
  if (past_->wants_blocks()) {
    const auto answer = world_.ask_somebody(id_, past_->question());
    if (!answer) return {};
    const auto helped = past_->on_answer(*answer);
    return helped ? Result<void>() : Result<void>(helped.error());
  }
  if (!std::exchange(past_complete_, true)) {
    auto log = files_->store().complete();
    if (!log) return log.error();
    if (auto taken = take_past(); !taken) return taken;
    replica_->complete_history(std::move(*log));
    return {};
  }
  auto done = past_->execute_some();
  if (!done) return done.error();
  if (!*done) return {};
  if (auto forgotten = files_->store().forget_base(); !forgotten) return forgotten;
  sometimes<"the past of a node is filled in">();
  past_.reset();
  past_state_.reset();
  replica_->on_past_executed();
  world_.saw_joined();
  return {};
}

}  // namespace circula::sim
