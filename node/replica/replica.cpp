#include "node/replica/replica.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "node/finality/peer_message.h"
#include "node/replica/consensus_codec.h"

namespace circula::node {
namespace {

constexpr std::uint64_t kRepeatMs = 1'000;     // cosignatures that did not become final are sent again
constexpr int kAnnouncedAtOnceMax = 65'536;    // 2 MiB of hashes
constexpr std::uint64_t kLastWordsMs = 500;    // for evidence to reach the others before this node stops
constexpr std::uint64_t kFarewellMs = 10'000;  // for who has left, to ask for the note that says so

}  // namespace

bool ReplicaEffects::empty() const {
  return !save && !standing && !connect && writes.empty() && promises.empty() && messages.empty() &&
         verify.empty() && execute.empty() && admissions.empty() && costs.empty() && expired.empty() &&
         !finalised && handovers.empty() && reads.empty() && evidence.empty() && alarms.empty() &&
         leadership_changes.empty() && !agreed_rules && !stop && !outdated;
}

Replica::Replica(const ledger::Genesis& genesis, Options options, Restored restored)
    : genesis_(genesis),
      options_(std::move(options)),
      recoveries_(std::move(restored.recoveries)),
      agreed_rules_(std::move(restored.agreed_rules)),
      members_(std::make_shared<MemberLog>(restored.members.empty()
                                               ? MemberLog::ByHeight{{0, genesis.configuration()}}
                                               : std::move(restored.members),
                                           recoveries_)),
      finality_(genesis, options_.self, options_.finality_keys, std::move(restored.finality), members_),
      cosigning_(options_.quick_block_ms),
      log_({0, 0, genesis.chain_id(), genesis.message().time_ms()}, restored.tip, restored.executed,
           options_.read_block),
      learner_(restored.hard_state, restored.tip.height,
               std::max(restored.executed.height, finality_.newest().height)),
      pool_(options_.pool),
      standing_(options_.self, restored.incarnation, std::move(restored.standing)),
      evidence_(genesis_, members_),
      sent_reads_(restored.incarnation.life),
      received_reads_(restored.incarnation.life),
      lacks_past_(restored.lacks_past) {
  members_->authorise(std::move(restored.authorised));
  warn_of_unapproved_rules();
  options_.raft.self = {options_.self};
  options_.raft.random = options_.random;
  consensus::Log log =
      restored.log ? std::move(*restored.log) : consensus::Log(to_core(genesis.configuration()));
  // What was promised had been executed, and what a decision of the members stands on, so it is committed.
  // Without that nodes that lost power together would first have to agree on it again; and a voter without
  // the decision would wait for it for ever.
  const std::uint64_t known =
      std::min(std::max(finality_.promised_height(), members_->executed_height()), log_.tip().height);
  // One that leaves with a configuration that may not be committed is still needed to vote (B20).
  const std::uint64_t newest = members_->newest_height();
  const bool leaves = newest > log_.executed_height() && !recoveries_.contains(newest) &&
                      ledger::is_voter(members_->before(newest), options_.self);
  if (restored.whole) log_.commit(known);
  learner_.prove(log_.committed_height());  // no lie of a donor takes back what is being executed
  if (restored.whole && !follows_survivor() && (members_->votes(options_.self) || leaves)) {
    join_consensus(restored.hard_state, std::move(log));
  } else if (restored.whole) {
    learner_.complete(std::move(log));
  }
  execute_committed();
  if (restored.checkpoints.empty() && log_.executed_height() > 0)
    restored.checkpoints.push_back(
        {log_.executed_height(), restored.executed.log.size(), restored.executed.log.root()});
  for (const BlockCheckpoint& block : restored.checkpoints) apply_finality(finality_.executed(block));
  judge_standing();
  pump();
}

void Replica::tick(std::uint64_t mono_ms, std::uint64_t wall_ms) {
  wall_.advance(mono_ms - now_ms_, wall_ms, log_.executed_time_ms());
  now_ms_ = mono_ms;
  // A voter that had skipped ahead: without it there may be no majority, and no leader to call it.
  if (!raft_ && members_->votes(options_.self) && is_fit_to_vote()) begin_to_vote();
  if (raft_) raft_->tick();
  if (raft_ ? raft_->in_doubt() : !standing_.is_settled()) judge_standing();
  pump();
  expire_reads();
  request_envelopes();
  advance_held();
  ask_for_stuck_block();
  if (leader() != 0) pull_.heard_leader(now_ms_);
  if (!raft_ || hears_no_leader()) pull_blocks();
  if (cosigning_.takes_pause(now_ms_)) apply_finality(finality_.promise_newest());
  if (now_ms_ >= last_repeat_ms_ + kRepeatMs) repeat_unfinished();
  build_blocks();
}

// What a lost message held up is sent again: own cosignatures above the final height, and the newest note.
void Replica::repeat_unfinished() {
  last_repeat_ms_ = now_ms_;
  due_from_voters_ = log_.committed_height();
  // A leader that can write nothing holds everybody up until somebody takes over.
  if (read_only_) (void)hand_over();
  if (is_leader()) hand_over_for_clock();
  if (is_leader()) hand_over_when_slow();
  if (is_leader()) hand_over_when_stuck();
  if (is_leader()) hand_over_for_rules();
  ask_for_pace();
  for (const ledger::EnvelopePtr& gone : pool_.drop_expired(log_.executed_time_ms()))
    effects_.expired.push_back(gone->id());
  for (const proto::Cosigned& own : finality_.own_unfinished()) send_cosigned(own);
  ask_for_final_note();
  ask_whether_final();
  watch_leader();
  remind_leader();
  say_joining();
  // Also to whoever was no member yet when its channel came up.
  broadcast(about(), Audience::kAll);
  broadcast(condition_message(), Audience::kAll);
  keep_standing();
  for (const auto& [peer, view] : peers_) {
    if (view.up) ask_for_standing(peer);
  }
}

// When finality stands still here, or a block is held back, others may have gone on without this node's help:
// it may lack the note of a handover that it had no part in.
void Replica::ask_for_final_note() {
  const std::uint64_t height = finality_.newest().height;
  const NodeNumber to = pull_.ask_for_note(peers_, height, height < log_.executed_height() || held_.any());
  if (to == 0) return;
  proto::PeerMessage message;
  message.mutable_block_request()->set_from(UINT64_MAX);
  message.mutable_block_request()->set_final_height(height);
  send(to, message);
}

void Replica::on_peer_message(NodeNumber from, ByteView frame) {
  const std::optional<proto::PeerMessage> read = read_peer_message(frame);
  if (!read) return;
  const proto::PeerMessage& message = *read;
  if (!accepts(from, message)) return;
  if (members_->votes(from) && !peers_.is_ignored(from)) pull_.heard_voter(now_ms_);
  switch (message.kind_case()) {
    case proto::PeerMessage::kConsensus:
      on_consensus(from, message.consensus());
      break;
    case proto::PeerMessage::kBodies:
      on_bodies(from, message.bodies());
      break;
    case proto::PeerMessage::kAnnouncement:
      on_announcement(from, message.announcement());
      break;
    case proto::PeerMessage::kBodyRequest:
      on_body_request(from, message.body_request());
      break;
    case proto::PeerMessage::kCosigned:
      on_cosigned(from, message.cosigned());
      break;
    case proto::PeerMessage::kFinalNote:
      apply_finality(finality_.final_note(message.final_note()));
      break;
    case proto::PeerMessage::kBlockRequest:
      on_block_request(from, message.block_request());
      break;
    case proto::PeerMessage::kBlocks:
      on_blocks(from, message.blocks());
      break;
    case proto::PeerMessage::kEvidence:
      on_evidence(from, message.evidence());
      break;
    case proto::PeerMessage::kStandingQuestion:
      on_standing_question(from, message.standing_question());
      break;
    case proto::PeerMessage::kStandingAnswer:
      on_standing_answer(from, message.standing_answer());
      break;
    case proto::PeerMessage::kJoining:
      peers_[from].joining = message.joining().height();
      break;
    case proto::PeerMessage::kAcknowledgementRequest:
      on_acknowledgement_request(from, message.acknowledgement_request());
      break;
    case proto::PeerMessage::kAcknowledgement:
      on_acknowledgement(from, message.acknowledgement());
      break;
    case proto::PeerMessage::kPaceQuestion:
      on_pace_question(from, message.pace_question());
      break;
    case proto::PeerMessage::kPaceAnswer:
      on_pace_answer(from, message.pace_answer());
      break;
    case proto::PeerMessage::kAbout:
      on_about(from, message.about());
      break;
    case proto::PeerMessage::kCondition:
      on_condition(from, message.condition());
      break;
    case proto::PeerMessage::kAgreedRules:
      on_agreed_rules(from, message.agreed_rules());
      break;
    case proto::PeerMessage::kLatestRequest:
      on_latest_request(from, message.latest_request());
      break;
    case proto::PeerMessage::kLatestResponse:
      on_latest_response(from, message.latest_response());
      break;
    case proto::PeerMessage::KIND_NOT_SET:
      break;
  }
  pump();
}

void Replica::on_peer_up(NodeNumber peer) {
  PeerView& view = peers_[peer];
  view.up = true;
  // It may have come back with another program.
  view.program.clear();
  view.rules = PeerView().rules;
  view.messages = PeerView().messages;
  view.condition.reset();
  if (members_->member(peer) == nullptr || removal_height(peer) != 0) return;  // it asks
  send(peer, about());
  send(peer, condition_message());
  ask_for_standing(peer);
  announce_pool(peer, kAnnouncedAtOnceMax);
  for (const proto::Cosigned& own : finality_.own_unfinished()) send_cosigned(own, peer);
  send_final_note(peer, finality_.newest());
  tell_missed_evidence(peer);
}

void Replica::send_final_note(NodeNumber to, const FinalCheckpoint& checkpoint) {
  if (checkpoint.note.empty()) return;
  proto::PeerMessage message;
  message.mutable_final_note()->set_height(checkpoint.height);
  message.mutable_final_note()->set_note(checkpoint.note);
  send(to, message);
}

void Replica::send_cosigned(proto::Cosigned own, std::optional<NodeNumber> to) {
  proto::PeerMessage message;
  proto::Cosigned& cosigned = *message.mutable_cosigned() = std::move(own);
  if (const ledger::BlockFrame* block = log_.header(cosigned.height()); block != nullptr) {
    cosigned.set_header(std::string(crypto::as_text(block->header_bytes)));
    cosigned.set_header_signature(std::string(block->signature.text()));
  }
  to ? (void)send(*to, message) : broadcast(message, Audience::kVoters);
}

// Who still cosigns what is final here has missed the others' cosignatures, which nobody sends any more.
void Replica::on_cosigned(NodeNumber from, const proto::Cosigned& message) {
  if (!names_other_block(from, message)) apply_finality(finality_.cosigned(from, message));
  PeerView& peer = peers_[from];
  if (message.height() == 0 || message.height() > finality_.newest().height ||
      now_ms_ < peer.note_sent_ms + kRepeatMs)
    return;
  peer.note_sent_ms = now_ms_;
  send_final_note(from, finality_.next_for(message.height() - 1));
}

void Replica::on_peer_down(NodeNumber peer) {
  peers_[peer].up = false;
  peers_[peer].joining.reset();  // it may come back with another disk
  peers_[peer].clock_told_ms = 0;
  pace_.disconnected(peer);
  if (raft_) raft_->connection_lost({peer});
  pull_.disconnected(peer);
  pump();
}

void Replica::on_durable(const consensus::AppendTicket& ticket) {
  if (raft_) {
    pace_.write_ended(ticket.sequence, now_ms_);
    raft_->durable(ticket);
  } else {
    learner_.written(ticket);
    commit_as_learner();
  }
  pump();
  build_blocks();
}

void Replica::on_promised(const BlockCheckpoint& promise) {
  apply_finality(finality_.promised(promise, wall_.now_ms() / 1000));
}

void Replica::on_executed(const ledger::ExecutedBlock& block, std::optional<std::uint64_t> next_due_ms) {
  // A block that changes the members is always cosigned: a removed learner never receives the blocks of a
  // later checkpoint.
  const bool may_pass_over =
      cosigning_.passes_over(block.height, block.time_ms - log_.executed_time_ms(), now_ms_) &&
      !block.members;
  const BlockPtr done = log_.executed(block);
  next_due_ms_ = next_due_ms;
  if (block.members) {
    members_->authorise(block.members->next);
    warn_of_unapproved_rules();
    due_from_voters_ = log_.committed_height();
  }
  if (done != nullptr) {
    account_for(*done, block.costs);
    for (const ledger::EnvelopePtr& envelope : done->bodies) {
      held_.drop(envelope->body_hash());
      pool_.remove_intent(envelope->id());
    }
    censorship_.executed(done->frame);
  }
  for (const auto& [node, statement] : finality_.statements_of(block.height)) {
    if (names_other_block(node, statement)) finality_.drop_statement(block.height, node);
  }
  apply_finality(finality_.executed({block.height, block.log_size, block.log_root}, may_pass_over));
  execute_committed();
  pump();
  build_blocks();
}

void Replica::set_read_only(bool read_only) {
  if (raft_ && read_only_ && !read_only) {
    raft_->hold_back(raft_->term(), {0});  // what came meanwhile has to come again
    held_.forget_told();
    report_held();
  }
  read_only_ = read_only;
  if (raft_) raft_->set_may_lead(!read_only_);
  if (read_only_) (void)hand_over();
}

// A node that must not go on says why, and for half a second nothing else: what it has found out may be known
// to nobody but it.
ReplicaEffects Replica::last_words() {
  ReplicaEffects last;
  if (!stops_) {
    stops_ = Stop{std::move(*effects_.stop), now_ms_ + kLastWordsMs};
    last.evidence = std::move(effects_.evidence);
    effects_ = {};
    for (const proto::Evidence& evidence : last.evidence) tell_evidence(evidence);
    last.messages = std::move(effects_.messages);
  } else if (now_ms_ >= stops_->at_ms) {
    last.stop = stops_->why;
  }
  effects_ = {};
  return last;
}

ReplicaEffects Replica::take_effects() {
  if (effects_.stop || stops_) return last_words();
  flush_gossip();
  for (auto& [peer, view] : peers_) view.unsent_bytes = 0;
  const bool leaving = members_->handover_after(finality_.newest().height) || now_ms_ < farewell_ends_ms_;
  const std::pair connected(members_->revision(), leaving);
  if (connected != std::exchange(connected_, connected) || ledger_clock_ms() >= admission_ends_ms_) {
    effects_.connect = members_->connected(leaving);
    admit_removed_learners();
  }
  ReplicaEffects taken = std::move(effects_);
  effects_ = {};
  return taken;
}

void Replica::pump() {
  while (raft_) {
    consensus::Effects effects = raft_->take_effects();
    if (effects.empty()) return;
    carry_out(std::move(effects));
  }
}

void Replica::carry_out(consensus::Effects effects) {
  if (effects.save) effects_.save = effects.save;
  for (const consensus::AppendEffect& append : effects.appends) write_blocks(append);
  for (const consensus::Outgoing& outgoing : effects.messages) send_consensus(outgoing);
  for (const consensus::ReadOutcome& read : effects.reads) finish_read(read);
  for (std::string& alarm : effects.alarms) effects_.alarms.push_back(std::move(alarm));
  effects_.leadership_changes.insert(effects_.leadership_changes.end(), effects.leadership_changes.begin(),
                                     effects.leadership_changes.end());
  if (effects.leadership && held_.any() && held_.source().term != effects.leadership->term) forget_held();
  if (effects.leadership && is_leader()) tenure_.begin(now_ms_);
  if (effects.commit) {
    log_.commit(effects.commit->value);
    execute_committed();
  }
  if (effects.first_block) build_first_block(*effects.first_block);
}

void Replica::write_blocks(const consensus::AppendEffect& append) {
  BlockWrite write{append.ticket, std::nullopt, {}};
  pace_.write_began(append.ticket.sequence, now_ms_);
  if (append.truncate_from) write.truncate_from = append.truncate_from->value;
  for (std::uint64_t height = append.first.value; height <= append.last.value; ++height) {
    write.blocks.push_back(log_.take_offer(height));
    place_block(write.blocks.back());
  }
  effects_.writes.push_back(std::move(write));
}

void Replica::send_consensus(const consensus::Outgoing& outgoing) {
  // Without heartbeats it pulls final blocks, and so learns of its removal.
  if (peers_.is_ignored(outgoing.to.value)) return;
  std::vector<ledger::BlockFrame> frames;
  std::vector<BlockPtr> old_blocks;
  if (const auto* append = std::get_if<consensus::Append>(&outgoing.message); append != nullptr) {
    std::uint64_t height = append->first_index().value;
    for (const consensus::Entry& entry : append->entries) {
      const BlockPtr block = log_.block(height);
      if (block == nullptr || block->frame.header.term != entry.term.value) return;
      if (!log_.in_memory().contains(height++)) old_blocks.push_back(block);
      frames.push_back(block->frame);
    }
  }
  // What is not sent now is missed with the next heartbeat.
  if (!old_blocks.empty() && !peers_[outgoing.to.value].may_be_served(now_ms_)) return;
  proto::PeerMessage message;
  *message.mutable_consensus() = encode_consensus(outgoing.message, frames);
  if (message.consensus().has_vote_response() || message.consensus().has_heartbeat_response()) {
    message.mutable_consensus()->set_wall_ms(wall_.now_ms());
    message.mutable_consensus()->set_judge_ahead_ms(wall_.judge_ms() - wall_.now_ms());
    message.mutable_consensus()->set_takes_no_blocks(read_only_ || raft_->in_doubt());
  }
  send(outgoing.to.value, message);
  // A follower that is far behind was never sent these envelopes, and no pool holds them any more. They
  // follow the frames, so that they are wanted when they come.
  for (const BlockPtr& block : old_blocks)
    peers_[outgoing.to.value].served_bytes += push_old_envelopes(outgoing.to.value, block);
}

std::size_t Replica::push_old_envelopes(NodeNumber to, const BlockPtr& block) {
  proto::PeerMessage message = empty_bodies();
  for (const ledger::EnvelopePtr& envelope : block->bodies) {
    message.mutable_bodies()->add_bodies(std::string(crypto::as_text(envelope->bytes())));
  }
  return block->bodies.empty() ? 0 : send(to, message);
}

std::size_t Replica::send(NodeNumber to, const proto::PeerMessage& message) {
  constexpr std::size_t kUnsentBytesMax = 32UL * 1024 * 1024;  // twice what waits for a peer in its channel
  const std::size_t bytes = message.ByteSizeLong();
  std::size_t& unsent = peers_[to].unsent_bytes;
  // Its questions came faster than the answers can leave.
  if (unsent + bytes > kUnsentBytesMax) return bytes;
  unsent += bytes;
  auto frame = std::make_shared<Bytes>(bytes);
  message.SerializeToArray(frame->data(), static_cast<int>(bytes));
  effects_.messages.push_back({to, std::move(frame)});
  return bytes;
}

void Replica::broadcast(const proto::PeerMessage& message, Audience audience) {
  auto frame = std::make_shared<Bytes>(message.ByteSizeLong());
  message.SerializeToArray(frame->data(), static_cast<int>(frame->size()));
  for (const auto& [node, votes] : members_->peers()) {
    if (node == options_.self || (audience == Audience::kVoters && !votes) ||
        (audience == Audience::kLearners && votes)) {
      continue;
    }
    effects_.messages.push_back({node, frame});
  }
}

void Replica::apply_finality(Finality::Outcome outcome) {
  for (const BlockCheckpoint& promise : outcome.promises) effects_.promises.push_back(promise);
  for (proto::Cosigned& own : outcome.to_send) send_cosigned(std::move(own));
  for (proto::Evidence& evidence : outcome.evidence) {
    if (!evidence_.was_cheated(evidence) && keep_evidence(std::move(evidence)))
      tell_evidence(effects_.evidence.back());
  }
  if (!outcome.handovers.empty()) farewell_ends_ms_ = now_ms_ + kFarewellMs;
  for (FinalCheckpoint& handover : outcome.handovers) effects_.handovers.push_back(std::move(handover));
  if (outcome.finalised && raft_) raft_->release_leavers({outcome.finalised->height});
  if (outcome.finalised) keep_removal_checkpoints(*outcome.finalised);
  if (outcome.finalised) effects_.finalised = std::move(outcome.finalised);
  if (outcome.diverged) effects_.stop = std::move(outcome.diverged);
  if (!raft_) commit_as_learner();
  watch_refused();
}

}  // namespace circula::node
