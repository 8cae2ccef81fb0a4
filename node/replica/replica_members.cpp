// Who votes, and how that changes: an executed decision authorises a set of members, the leader carries it
// out with configuration blocks, and a learner that is to vote gets a core.
#include "consensus/quorum.h"

#include <fmt/core.h>

#include "ledger/format/canonical.h"
#include "node/replica/replica.h"

namespace circula::node {
namespace {

constexpr std::uint64_t kJoiningLagMax = 64;  // blocks that a node may lack when it begins to vote

}  // namespace

void Replica::join_consensus(consensus::HardState hard_state, consensus::Log log) {
  raft_.emplace(options_.raft,
                consensus::Restored{hard_state, std::move(log), {log_.committed_height()}, false});
  raft_->release_leavers({finality_.newest().height});
  raft_->set_may_lead(!read_only_);
  if (raft_->in_doubt()) standing_.distrust("its stored state is inconsistent");
  keep_standing();
}

// Everything of this node's own is on its disk. What is not proven it took as a voter, and died before it had
// the configuration that made it one.
bool Replica::is_fit_to_vote() const {
  return learner_.is_complete() && !follows_survivor() && !learner_.is_writing() &&
         learner_.durable_height() == log_.tip().height;
}

// By a leader that has the joint configuration in its log, or by one that has it and cannot win without this
// node.
bool Replica::is_called_to_vote(const proto::Consensus& message) const {
  const bool calls = message.has_append() || message.has_heartbeat() || message.has_pre_vote_request() ||
                     message.has_vote_request();
  return calls && is_voter(options_.self) && is_fit_to_vote() && message.term() >= log_.tip().term;
}

// In doubt until others have confirmed it.
void Replica::begin_to_vote() {
  forget_held();
  effects_.save = learner_.saved();
  join_consensus(learner_.saved(), learner_.take());
  judge_standing();
}

void Replica::complete_history(consensus::Log log) {
  if (raft_) return;  // it knew
  for (std::uint64_t height = log.last_index().value + 1; height <= log_.tip().height; ++height) {
    const BlockPtr block = log_.block(height);
    if (block == nullptr) return;  // the disk has failed, which ends the node
    log.append({{block->frame.header.term}, consensus::Log::kUnknownBytes, configuration_of(block->frame)});
  }
  learner_.complete(std::move(log));
  judge_standing();
}

bool Replica::is_voter(NodeNumber node) const {
  const ledger::proto::Member* found = members_->member(node);
  const bool authorised = members_->next() && ledger::is_voter(*members_->next(), node);
  return authorised || (found != nullptr && ledger::votes(*found));
}

// Until the leader has made it a voter. One whose disk has forgotten what it once said as a voter would hold
// everybody up.
void Replica::say_joining() {
  if (members_->votes(options_.self) || !is_voter(options_.self) || (!raft_ && !learner_.is_complete()))
    return;
  if (!standing_.word_counts()) return;
  proto::PeerMessage message;
  message.mutable_joining()->set_height(log_.executed_height());
  broadcast(message, Audience::kVoters);
}

// Whether a member takes its part in what is ordered next. Who is to vote says so itself.
bool Replica::takes_part(NodeNumber node) const {
  if (node == options_.self) return true;
  if (!peers_.is_up(node)) return false;
  const auto progress = raft_->progress().find({node});
  if (!members_->votes(node) || progress == raft_->progress().end()) return true;
  return progress->second.counts() && progress->second.counted_match().value >= due_from_voters_;
}

// Whether the change can begin without stopping the chain: the new voters have nearly caught up, and enough
// of the next voters take part to make blocks final. Without finality no later change could repair it.
bool Replica::is_ready(const MemberLog::Configuration& next) const {
  const auto there =
      static_cast<std::uint32_t>(std::ranges::count_if(next.members(), [this](const auto& member) {
        return ledger::votes(member) && takes_part(static_cast<NodeNumber>(member.node_id()));
      }));
  const std::uint32_t needed =
      ledger::finality_quorum(ledger::voter_count(next), genesis_.message().parameters().finality_extra());
  if (there < needed) return false;
  return std::ranges::all_of(next.members(), [this](const ledger::proto::Member& member) {
    const auto node = static_cast<NodeNumber>(member.node_id());
    if (!ledger::votes(member) || members_->votes(node)) return true;
    if (!peers_.is_up(node)) return false;
    const auto& joining = peers_.find(node)->joining;
    return joining && *joining + kJoiningLagMax >= log_.committed_height();
  });
}

// What follows the newest configuration, by a decision or by officers.
std::optional<MemberLog::Configuration> Replica::next_step() const {
  const MemberLog::Configuration& now = members_->newest();
  if (ledger::is_joint(now)) return ledger::members_after(now);
  const std::optional<MemberLog::Configuration>& next = members_->next();
  if (!next) return planned_step();
  MemberLog::Configuration step = ledger::next_step(now, *next);
  if (ledger::serialise_canonical(step) == ledger::serialise_canonical(now)) return std::nullopt;
  return step;
}

std::optional<MemberLog::Configuration> Replica::due_change() const {
  // One at a time: committed, and where others cosign from then on, handed over.
  if (members_->newest_height() > log_.committed_height() ||
      members_->handover_after(finality_.newest().height))
    return std::nullopt;
  std::optional<MemberLog::Configuration> step = next_step();
  if (!step) return std::nullopt;
  if (ledger::rules_of(*step) != ledger::rules_of(members_->newest())) {
    const bool can = ledger::rules_of(*step) <= options_.rules && rules_wait_for(step->rules()).empty();
    return can ? step : std::nullopt;
  }
  if (ledger::is_joint(*step) && !is_ready(*members_->next())) return std::nullopt;
  return step;
}

// True when a change is due: records wait for it. A decision is carried out when everything before its block
// is executed, so that all nodes judge the block by the same state.
bool Replica::change_members() {
  const std::optional<MemberLog::Configuration> step = due_change();
  if (!step) return false;
  if (!ledger::is_joint(members_->newest()) && log_.executed_height() != log_.tip().height) return true;
  const bool same_voters = ledger::rules_of(*step) != ledger::rules_of(members_->newest());
  if (same_voters && !is_still_agreed(*step)) return false;
  // Who votes by a configuration may not have told its clock yet, and has to take it.
  const std::uint64_t clock_ms = same_voters ? block_clock_ms() : 0;
  if (propose(ledger::BlockKind::kConfiguration, {}, clock_ms, ledger::serialise_canonical(*step))) pump();
  return true;
}

// A configuration that this node's state does not authorise is neither invalid nor evidence: it is held back,
// and a leader that goes on with it finds no quorum.
bool Replica::waits_for_decision(const ledger::BlockFrame& frame) const {
  if (!raft_ || frame.configuration.empty()) return false;
  const MemberLog::Configuration& now = members_->before(frame.header.height);
  if (ledger::is_joint(now)) return false;
  if (log_.executed_height() + 1 != frame.header.height) return true;
  const auto proposed = ledger::parse_canonical<MemberLog::Configuration>(frame.configuration);
  if (!proposed) return true;
  const std::optional<MemberLog::Configuration>& next = members_->next();
  if (ledger::rules_of(*proposed) != ledger::rules_of(now)) {
    if (!allows_rules(frame, proposed->rules())) return true;
    if (!proposed->rules().approvals().empty()) return next.has_value();
  }
  return !next || ledger::serialise_canonical(ledger::next_step(now, *next)) != frame.configuration;
}

bool Replica::follows_survivor() const {
  return !recoveries_.empty() && recoveries_.rbegin()->first > log_.tip().height;
}

// Which voter goes on without the others is for people to say, at each node (ledger/format/recovery.h).
bool Replica::waits_for_operator(const ledger::BlockFrame& frame) {
  if (frame.header.kind != ledger::BlockKind::kRecovery) return false;
  const auto accepted = recoveries_.find(frame.header.height);
  if (accepted != recoveries_.end() && accepted->second.block_hash == frame.hash) return false;
  if (recovery_told_ == frame.hash) return true;
  if (!is_signed_by_proposer(frame, *members_)) return false;  // invalid, as judge() will say
  recovery_told_ = frame.hash;
  effects_.alarms.push_back(
      fmt::format("block {} is a recovery by node {}; this node is paused until its operator runs `circula "
                  "recover accept`",
                  frame.header.height, frame.header.proposer));
  return true;
}

}  // namespace circula::node
