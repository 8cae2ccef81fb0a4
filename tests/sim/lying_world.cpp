// The simulated world with a voter that lies: what the honest ones may not do, and what they must find out.
#include "ledger/members/govern.pb.h"
#include "tests/ledger/record_numbers.h"
#include "tests/sim/sim_world.h"
#include "tests/sim/sometimes.h"

namespace circula::sim {

// The leader, since it has most to lie about.
void World::begin_lying() {
  for (const auto& one : nodes_) {
    if (!one->alive() || !one->replica().is_leader()) continue;
    const auto victim = static_cast<NodeNumber>(1 + one->id() % options_.nodes);
    liar_.emplace(options_.lie, one->id(), victim, one->replica().raft()->log().last_index().value, chain_);
    return;
  }
  throw Violation("converges", "nobody leads after the warm-up");
}

// The runbook's "Censoring leader". The decision is submitted once, and the operators act one after another.
void World::remove_censor() {
  constexpr std::uint64_t kCensoredUs = 15'000'000;
  constexpr std::uint64_t kBetweenOperatorsUs = 4'000'000;
  constexpr std::uint64_t kRemovalUs = 30'000'000;
  const NodeNumber censor = liar_->self();
  ledger::proto::Govern body;
  body.mutable_propose()->mutable_members()->add_remove(censor);
  chain_.set_time_ms(wall_ms());
  const ledger::EnvelopePtr envelope =
      chain_.envelope({ledger::testing::spec("exchange", ledger::testing::kGovern, body)});
  sent_.push_back({envelope->records()[0].id, envelope->id(), std::nullopt, 0});
  std::vector<SimNode*> others = members();
  std::erase(others, &node(censor));
  for (SimNode* one : others) one->submit(sent_.size(), envelope);
  run_until(now_us_ + kCensoredUs);
  if (!voter(censor)) throw Violation("decisions", "the leader failed to censor its removal");
  for (SimNode* one : others) {
    if (plant() != Plant::kIgnoreNobody) one->replica().ignore_voters({censor});
    one->drain();
    run_until(now_us_ + random_.below(kBetweenOperatorsUs));
  }
  run_until(now_us_ + kRemovalUs);
  if (voter(censor)) throw Violation("decisions", "the censoring leader is still a voter");
}

void World::saw_evidence(NodeNumber node, const node::proto::Evidence& evidence) {
  if (!is_liar(static_cast<NodeNumber>(evidence.signer())))
    throw Violation("honest-blamed", "node " + std::to_string(evidence.signer()) + " by node " +
                                         std::to_string(node) + ": " + evidence.reason());
  trace(node, "evidence", crypto::as_bytes(evidence.kind()));
  if (!is_liar(node)) report_.evidence[evidence.kind()].insert(node);
  sometimes<"two blocks for one place are proven">(evidence.kind() == "headers");
  sometimes<"an invalid block is kept">(evidence.kind() == "block");
  sometimes<"a false root is proven">(evidence.kind() == "cosignature");
  sometimes<"censorship is proven">(evidence.kind() == "censorship");
}

void World::saw_stop(NodeNumber node, const std::string& why) {
  if (!is_cheated(node)) throw Violation("state-safety", "node " + std::to_string(node) + " stops: " + why);
  trace(node, "stops", crypto::as_bytes(why));
  report_.victim_stopped = true;
  sometimes<"a cheated node stops">();
  at(0, [this] { settle_links(); });
}

// One liar keeps nobody from what is final, and what is final is one: that is checked all along. Here that
// they have not been held up, and that nothing acknowledged is lost.
void World::audit_undisturbed() {
  constexpr std::uint64_t kBehindMax = 20;  // blocks that are under way
  constexpr std::uint64_t kMeasureUs = 5'000'000;
  constexpr std::uint64_t kBlocksMin = 10;
  const std::uint64_t height = report_.commits;
  run_until(now_us_ + kMeasureUs);
  if (report_.commits < height + kBlocksMin)
    throw Violation("converges", std::to_string(report_.commits - height) + " blocks in five seconds");
  for (const auto& one : nodes_) {
    if (one->alive() && !is_liar(one->id()) && !is_cheated(one->id())) check_acknowledged(*one);
  }
  if (options_.lie == Lie::kTwoWorlds) return;  // two of four cosign no more: nothing new is final
  for (const auto& one : nodes_) {
    if (is_liar(one->id()) || is_cheated(one->id())) continue;
    const std::uint64_t final_height = one->replica().finality().newest().height;
    if (final_height + kBehindMax < report_.commits)
      throw Violation("converges", "node " + std::to_string(one->id()) + " knows block " +
                                       std::to_string(final_height) + " to be final, the furthest is at " +
                                       std::to_string(report_.commits));
  }
}

}  // namespace circula::sim
