// One node's deterministic core: consensus, pool, gossip of envelopes, block building, hand-over to
// execution, finality. Events in, effects out; no thread, clock, socket or file. The daemon runs one with
// Asio, LevelDB and workers around it; the simulator runs many in one thread.
//
// How a shell drives it: construct; then forever call an event function and carry out take_effects():
//   1. `save`, `standing` and `handovers` are synced before anything else of the batch or of a later one
//      leaves or is written;
//   2. `writes` go to chain/ in order, each atomic and synced, then on_durable(ticket);
//   3. the last of `promises` is synced in meta/, then on_promised() for each, in order;
//   4. `messages` may be lost; `verify` and `execute` may take their time, `execute` in order;
//   5. a failed write, or `stop`, ends the process.
//
// Invariants
//  1. a block is handed to the core for appending only when all its envelopes are here, verified, and it is
//     valid;
//  2. blocks execute in order of height, each once, after commit;
//  3. nothing is signed before its promise is synced (finality.h);
//  4. `log_` is the core's log: a block enters it when the core appends it, and by no other way;
//  5. every queue here has a bound, and what one peer can make this node send, verify or keep has one too.
// A learner has no core: it pulls blocks and executes those that are proven to be final. It gets one when a
// leader calls it to vote, as a decision of the members says.
//
// Thread rule: one thread. Crash rule: as the core's; pool and envelopes in flight are lost and come again.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "consensus/raft.h"
#include "ledger/format/block.h"
#include "ledger/format/genesis.h"
#include "ledger/format/recovery.h"
#include "ledger/ledger.h"
#include "node/finality/cosigning_pace.h"
#include "node/finality/finality.h"
#include "node/finality/node_status.h"
#include "node/replica/block_log.h"
#include "node/replica/block_pull.h"
#include "node/replica/censorship.h"
#include "node/replica/dissent.h"
#include "node/replica/envelope_exchange.h"
#include "node/replica/evidence_book.h"
#include "node/replica/held_blocks.h"
#include "node/replica/learner_log.h"
#include "node/replica/pace.h"
#include "node/replica/pacing.h"
#include "node/replica/peers.h"
#include "node/replica/pool.h"
#include "node/replica/relayed_reads.h"
#include "node/replica/replica_effects.h"
#include "node/replica/replica_options.h"
#include "node/replica/standing.h"
#include "node/replica/stuck_block.h"
#include "node/replica/tenure.h"
#include "node/replica/verify_queue.h"
#include "node/replica/wall_clock.h"

namespace circula::node {

class Replica {
 public:
  using Options = ReplicaOptions;
  using Restored = RestoredReplica;

  Replica(const ledger::Genesis& genesis, Options options, Restored restored);
  Replica(const Replica&) = delete;  // its parts refer to one another

  // Events.
  void tick(std::uint64_t mono_ms, std::uint64_t wall_ms);
  void on_peer_message(NodeNumber from, ByteView frame);
  void on_peer_up(NodeNumber peer);
  void on_peer_down(NodeNumber peer);
  void submit(std::uint64_t token, const ledger::EnvelopePtr& envelope, Hurry hurry = Hurry::kForFinality);
  void on_verified(const Digest& envelope_hash, EnvelopeVerdict verdict, const Payer& payer = {});
  void on_durable(const consensus::AppendTicket& ticket);
  void on_promised(const BlockCheckpoint& promise);
  void on_executed(const ledger::ExecutedBlock& block, std::optional<std::uint64_t> next_due_ms);
  // No block is missing any more: now the node may be called to vote. `log` is that of chain/, up to some
  // block.
  void complete_history(consensus::Log log);
  void on_past_executed() { lacks_past_ = false; }
  // Officers have signed them: they come into force when the voters are ready. E_STATE, or what judge_rules()
  // finds; the plan is kept and passed on otherwise.
  [[nodiscard]] ledger::Result<void> agree_on_rules(const ledger::proto::RulesInForce& rules);
  void set_read_only(bool read_only);  // disk reserve reached: nothing is appended
  // Replaces the set of voters that this node excludes from consensus. To Raft they are partitioned away.
  void ignore_voters(const std::set<NodeNumber>& voters);
  // What it tells the others of its disk and its certificate; the rest it knows itself.
  void set_condition(const Condition& condition) { own_condition_ = condition; }
  // Asks a quorum how high a read has to see to miss nothing that was acknowledged before; the answer is
  // among the effects. False when there is nobody to ask. REQUIRES: token < 2^63.
  [[nodiscard]] bool ask_for_latest(std::uint64_t token);
  // Hands leadership over before a shutdown; true while it is under way.
  [[nodiscard]] bool hand_over();

  [[nodiscard]] ReplicaEffects take_effects();

  // Views.
  [[nodiscard]] bool is_leader() const { return raft_ && raft_->is_leader(); }
  [[nodiscard]] NodeNumber leader() const;
  [[nodiscard]] std::uint64_t committed_height() const { return log_.committed_height(); }
  [[nodiscard]] std::uint64_t executed_height() const { return log_.executed_height(); }
  [[nodiscard]] std::uint64_t executed_time_ms() const { return log_.executed_time_ms(); }
  [[nodiscard]] const Finality& finality() const { return finality_; }
  [[nodiscard]] const RecordPool& pool() const { return pool_; }
  [[nodiscard]] const consensus::Raft* raft() const { return raft_ ? &*raft_ : nullptr; }
  [[nodiscard]] NodeStatus status() const;
  // It was a member, and its removal is complete.
  [[nodiscard]] bool has_left() const;
  // The newest rules of execution that the program of this node has, or that of another one by its last word.
  [[nodiscard]] std::uint32_t rules_known_by(NodeNumber node) const;
  // Whether an envelope with this intent waits in the pool or in a block that is not executed.
  [[nodiscard]] bool is_pending(const Digest& envelope_id) const;
  // What an envelope that is not final here waits for, in words.
  [[nodiscard]] std::string waits_for(const Digest& envelope_id) const;
  // Whether an envelope with this intent was executed lately: it never waits for a block again.
  [[nodiscard]] bool was_executed(const Digest& envelope_id) const { return log_.was_executed(envelope_id); }

 private:
  // replica.cpp
  [[nodiscard]] ReplicaEffects last_words();
  void pump();  // takes the core's effects until it has none
  void carry_out(consensus::Effects effects);
  // The bytes of the message.
  std::size_t send(NodeNumber to, const proto::PeerMessage& message);
  enum class Audience : std::uint8_t { kVoters, kLearners, kAll };
  void broadcast(const proto::PeerMessage& message, Audience audience);
  void send_final_note(NodeNumber to, const FinalCheckpoint& checkpoint);
  void send_consensus(const consensus::Outgoing& outgoing);
  std::size_t push_old_envelopes(NodeNumber to, const BlockPtr& block);
  void write_blocks(const consensus::AppendEffect& append);
  void on_cosigned(NodeNumber from, const proto::Cosigned& message);
  void send_cosigned(proto::Cosigned own, std::optional<NodeNumber> to = std::nullopt);  // absent: all voters
  void apply_finality(Finality::Outcome outcome);
  void repeat_unfinished();
  void ask_for_final_note();

  // replica_log.cpp: what follows from a change of the log.
  void execute_committed();
  void commit_as_learner();
  void place_block(const BlockPtr& block);
  void reopen(const ledger::Block& gone);

  // replica_handover.cpp: leaders that know a better one.
  using Candidates = std::set<std::pair<std::uint64_t, NodeNumber>>;  // the best first
  [[nodiscard]] bool are_most(const Candidates& voters) const;
  [[nodiscard]] bool hand_over_to_first(const Candidates& candidates);
  void hand_over_for_clock();
  void hand_over_when_slow();
  void hand_over_when_stuck();
  void ask_for_pace();
  void on_pace_question(NodeNumber from, const proto::PaceQuestion& question);
  void on_pace_answer(NodeNumber from, const proto::PaceAnswer& answer);

  // replica_reads.cpp: linearizable reads.
  [[nodiscard]] NodeNumber newest_proposer() const;
  [[nodiscard]] NodeNumber peer_for_reads(NodeNumber asker) const;
  [[nodiscard]] bool start_read(std::uint64_t token, NodeNumber asker);
  void finish_relayed_read(const RelayedReads::Read& read, std::uint64_t height);
  void on_latest_request(NodeNumber from, const proto::LatestRequest& request);
  void finish_read(const consensus::ReadOutcome& outcome);
  void send_latest(const RelayedReads::Read& read, std::uint64_t height);
  void on_latest_response(NodeNumber from, const proto::LatestResponse& response);
  void expire_reads();

  // replica_programs.cpp: which program each node runs.
  [[nodiscard]] proto::PeerMessage about() const;
  void on_about(NodeNumber from, const proto::About& message);

  // replica_condition.cpp: how each node is.
  [[nodiscard]] Condition condition() const;
  [[nodiscard]] proto::PeerMessage condition_message() const;
  void on_condition(NodeNumber from, const proto::Condition& message);

  // replica_rules.cpp: how the chain goes over to new rules.
  [[nodiscard]] ledger::Result<void> take_plan(ledger::proto::RulesInForce rules);
  void on_agreed_rules(NodeNumber from, const ledger::proto::RulesInForce& rules);
  [[nodiscard]] std::uint64_t time_of_step_ms() const;
  [[nodiscard]] std::string rules_wait_for(const ledger::proto::RulesInForce& rules) const;
  [[nodiscard]] std::string plan_waits_for() const;
  [[nodiscard]] std::optional<MemberLog::Configuration> planned_step() const;
  [[nodiscard]] bool is_still_agreed(const MemberLog::Configuration& step);
  [[nodiscard]] bool allows_rules(const ledger::BlockFrame& frame,
                                  const ledger::proto::RulesInForce& rules) const;
  void warn_of_unapproved_rules();
  [[nodiscard]] const ledger::BlockFrame* block_beyond_rules() const;
  void end_before(const ledger::BlockFrame& frame);
  void ask_whether_final();
  void hear_whether_final(const proto::Blocks& message);
  void hand_over_for_rules();

  // replica_members.cpp: who votes, and how that changes.
  void join_consensus(consensus::HardState hard_state, consensus::Log log);
  [[nodiscard]] bool is_fit_to_vote() const;
  [[nodiscard]] bool is_called_to_vote(const proto::Consensus& message) const;
  void begin_to_vote();
  // Of a configuration that is in force, was, or is authorised: a leader may know more than this node.
  [[nodiscard]] bool is_voter(NodeNumber node) const;
  void say_joining();
  [[nodiscard]] bool takes_part(NodeNumber node) const;
  [[nodiscard]] bool is_ready(const MemberLog::Configuration& next) const;
  [[nodiscard]] std::optional<MemberLog::Configuration> next_step() const;
  [[nodiscard]] std::optional<MemberLog::Configuration> due_change() const;
  [[nodiscard]] bool change_members();
  [[nodiscard]] bool waits_for_decision(const ledger::BlockFrame& frame) const;
  // A majority was lost and the operator has accepted a recovery, whose block has not come yet.
  [[nodiscard]] bool follows_survivor() const;
  [[nodiscard]] bool waits_for_operator(const ledger::BlockFrame& frame);

  // replica_exclusion.cpp: ignored voters and removed learners.
  [[nodiscard]] bool accepts(NodeNumber from, const proto::PeerMessage& message) const;
  [[nodiscard]] std::uint64_t removal_height(NodeNumber learner) const;  // 0: it was not removed
  [[nodiscard]] std::uint64_t ledger_clock_ms() const;
  void admit_removed_learners();
  void keep_removal_checkpoints(const FinalCheckpoint& finalised);

  // replica_standing.cpp: whether this voter's word counts.
  [[nodiscard]] std::set<NodeNumber> voters() const;
  [[nodiscard]] bool is_confirmed() const;
  void ask_for_standing(NodeNumber peer);
  void on_standing_question(NodeNumber from, const proto::StandingQuestion& question);
  void on_standing_answer(NodeNumber from, const proto::StandingAnswer& answer);
  void judge_standing();
  void keep_standing();
  [[nodiscard]] Said said() const;

  // replica_leader.cpp: building blocks.
  void build_first_block(const consensus::FirstBlockNeeded& needed);
  void build_blocks();
  [[nodiscard]] std::vector<ledger::EnvelopePtr> choose_envelopes() const;
  [[nodiscard]] bool may_propose() const;
  [[nodiscard]] bool only_own_disk_lags() const;
  [[nodiscard]] std::uint64_t block_clock_ms() const;
  [[nodiscard]] bool due_work_waits() const;
  [[nodiscard]] bool new_members_wait() const;
  [[nodiscard]] bool propose(ledger::BlockKind kind, std::vector<ledger::EnvelopePtr> envelopes,
                             std::uint64_t clock_ms, Bytes configuration = {});

  // replica_follower.cpp: appends that wait for their envelopes.
  void on_consensus(NodeNumber from, const proto::Consensus& message);
  void on_append(NodeNumber from, const proto::Consensus& message);
  [[nodiscard]] bool take_frames(NodeNumber from, const proto::Consensus& message);
  [[nodiscard]] std::optional<std::size_t> count_known(consensus::EntryId prev,
                                                       const std::vector<ledger::BlockFrame>& frames);
  [[nodiscard]] bool hold(ledger::BlockFrame frame, std::uint32_t envelope_bytes);
  void advance_held();
  [[nodiscard]] std::vector<BlockPtr> take_complete(ledger::ParentLink parent);
  [[nodiscard]] BlockPtr complete_front(const ledger::ParentLink& parent);
  void offer_to_core(const HeldBlocks::Source& source, consensus::Append append,
                     const std::vector<BlockPtr>& blocks);
  void write_as_learner(std::vector<BlockPtr> blocks);
  [[nodiscard]] bool is_covered(const ledger::BlockFrame& frame) const;
  [[nodiscard]] bool is_ahead(const ledger::BlockFrame& frame) const;
  [[nodiscard]] bool is_far_behind() const;
  [[nodiscard]] bool is_early(const ledger::BlockFrame& frame, const ledger::ParentLink& parent) const;
  void tell_core_what_precedes(const ledger::ParentLink& parent);
  void need_envelopes(const ledger::BlockFrame& frame);
  void need_envelope(const Digest& hash);
  void report_held();
  void ask_for_stuck_block();
  void forget_held();
  void forget_wanted();

  // replica_refusal.cpp: held blocks that are not as they should be.
  [[nodiscard]] bool judge_held(const ledger::Block& block, const ledger::ParentLink& parent);
  void refuse_held(const ledger::Block& block, const ledger::ParentLink& parent, const ledger::Error& reason);
  void leave_held();
  void refuse_leader(NodeNumber leader, consensus::Term term);
  void watch_refused();
  [[nodiscard]] bool holds_other_than(const std::vector<BlockPtr>& proven);

  // replica_evidence.cpp: what shows that a member broke the rules.
  void note_two_headers(const ledger::BlockFrame& known, const ledger::BlockFrame& other);
  bool keep_evidence(proto::Evidence evidence);
  [[nodiscard]] bool report(const proto::Evidence& found);
  void report_invalid_block(const ledger::Block& block, const ledger::ParentLink& parent,
                            const ledger::Error& reason);
  void tell_evidence(const proto::Evidence& evidence);
  void tell_missed_evidence(NodeNumber peer);
  [[nodiscard]] bool names_other_block(NodeNumber cosigner, const proto::Cosigned& message);
  void count_other_block(NodeNumber cosigner, const ledger::BlockFrame& other);
  void on_evidence(NodeNumber from, const proto::Evidence& evidence);
  void watch_leader();
  void on_acknowledgement_request(NodeNumber from, const proto::AcknowledgementRequest& request);
  void on_acknowledgement(NodeNumber from, const proto::Acknowledgement& acknowledgement);

  // replica_admission.cpp: envelopes on their way into the pool.
  [[nodiscard]] std::optional<ledger::Error> judge_submission(const ledger::Envelope& envelope) const;
  [[nodiscard]] std::optional<ledger::Error> judge_orderable(const ledger::Envelope& envelope) const;
  void take_envelope(const ledger::EnvelopePtr& envelope, NodeNumber from);
  [[nodiscard]] ledger::EnvelopePtr find_envelope(const Digest& hash) const;
  void keep_envelope(const ledger::EnvelopePtr& envelope);
  void verify_envelope(const ledger::EnvelopePtr& envelope, NodeNumber from);
  [[nodiscard]] std::optional<ledger::Error> add_to_pool(const ledger::EnvelopePtr& envelope,
                                                         const Payer& payer = {});
  void account_for(const ledger::Block& block, std::span<const ledger::BodyCost> costs);
  void count_failure(NodeNumber peer);

  // replica_gossip.cpp: envelopes and blocks between peers.
  void on_bodies(NodeNumber from, const proto::Bodies& message);
  void on_announcement(NodeNumber from, const proto::Announcement& message);
  void on_body_request(NodeNumber from, const proto::BodyRequest& message);
  [[nodiscard]] proto::PeerMessage empty_bodies() const;
  void flush_gossip();
  void announce_pool(NodeNumber to, int hashes_max);
  void remind_leader();
  void request_envelopes();
  void on_block_request(NodeNumber from, const proto::BlockRequest& message);
  [[nodiscard]] const proto::BlockProof* proof_for(std::uint64_t height, const FinalCheckpoint& covering,
                                                   std::size_t& cost);

  // replica_pull.cpp: blocks that this node asks for.
  void on_blocks(NodeNumber from, const proto::Blocks& message);
  [[nodiscard]] std::optional<ledger::BlockEntry> check_proof(const proto::BlockProof& proof);
  [[nodiscard]] bool settle_proof(const ledger::BlockEntry& block);
  void leave_liar();
  void drop_unproven();
  void take_envelopes_of(const proto::Blocks& message, NodeNumber from);
  [[nodiscard]] bool hears_no_leader() const;
  [[nodiscard]] bool is_isolated() const;
  void pull_blocks();

  ledger::Genesis genesis_;
  Options options_;
  ledger::AcceptedRecoveries recoveries_;
  Digest recovery_told_{};                                   // the last one that an alarm was about
  std::optional<ledger::proto::RulesInForce> agreed_rules_;  // the last plan; it may have been carried out

  // The chain: who makes it, which blocks there are, and what is final.
  std::shared_ptr<MemberLog> members_;
  Finality finality_;
  CosigningPace cosigning_;
  BlockLog log_;
  std::optional<consensus::Raft> raft_;  // absent: `learner_` stands in for it
  LearnerLog learner_;
  HeldBlocks held_;
  StuckBlock stuck_;
  BlockPull pull_;

  // Envelopes on their way into a block.
  VerifyQueue verifying_;
  RecordPool pool_;
  Pacing pacing_;
  EnvelopeExchange exchange_;
  std::vector<ledger::EnvelopePtr> to_gossip_;  // since the last take_effects(): pushed in one message
  NodeNumber reminded_ = 0;                     // of what waits here, when there is no leader

  // The other nodes, and what this one thinks of them and of itself.
  Peers peers_;
  Standing standing_;
  Pace pace_;
  Tenure tenure_;
  CensorshipWatch censorship_;
  EvidenceBook evidence_;
  Dissent dissent_;
  RelayedReads sent_reads_, received_reads_;

  std::uint64_t now_ms_ = 0;
  WallClock wall_;
  std::uint64_t last_repeat_ms_ = 0;
  std::uint64_t due_from_voters_ = 0;  // who takes part has acknowledged this: committed up to a second ago
  std::optional<std::uint64_t> next_due_ms_;
  bool read_only_ = false;
  Condition own_condition_;
  bool lacks_past_ = false;  // in index/

  ReplicaEffects effects_;
  std::pair<std::uint64_t, bool> connected_;  // for which revision, and whether with leavers
  std::uint64_t farewell_ends_ms_ = 0;
  std::uint64_t admission_ends_ms_ = UINT64_MAX;  // of the next removed learner, by ledger_clock_ms()
  struct Proof {
    std::uint64_t height = 0;
    proto::BlockProof proof;
  };
  std::optional<Proof> proof_;  // the last one that was made
  struct Stop {
    std::string why;
    std::uint64_t at_ms = 0;
  };
  std::optional<Stop> stops_;
};

}  // namespace circula::node
