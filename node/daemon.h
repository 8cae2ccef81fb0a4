// One running node: the replica with disk, execution, verification and network around it.
//
//   replica thread    events in, effects out; owns Replica and Submissions
//   disk thread       chain/: several writes become one synced batch
//   promise thread    meta/: promises and final checkpoints
//   execution thread  Ledger: blocks, then questions about the state
//   state thread      state/ and index/: writes what execution has set aside
//   verifiers         signatures, a worker a core
//   work checks       dry runs of large envelopes before they are admitted
//   scrub thread      chain/ and meta/: looks for damage
//   network threads   peer transport and HTTP
//
// While the replica thread has nothing to do, the disk, promise and transport threads and the verifiers stand in for it
// with their own news (Worker::dispatch). Not execution, which is the slowest stage, and not HTTP, which must answer while
// the replica waits for a disk.
//
// Crash rule: a failed write or sync anywhere ends the process with its own exit code: 20 corruption, 21
// disk, 22 memory, 40 divergence. It never retries a sync.
#pragma once

#include <atomic>
#include <deque>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "ledger/members/faults.pb.h"
#include "ledger/storage/directory.h"
#include "ledger/storage/disk_reserve.h"
#include "node/api/backend.h"
#include "node/budget/budget_watch.h"
#include "node/chain/chain_scrub.h"
#include "node/chain/config.h"
#include "node/chain/invite.h"
#include "node/chain/node_files.h"
#include "node/chain/node_storage.h"
#include "node/chain/past_fill.h"
#include "node/chain/snapshot_join.h"
#include "node/chain/snapshot_service.h"
#include "node/daemon_metrics.h"
#include "node/final_reads.h"
#include "node/health/disk_forecast.h"
#include "node/health/health_watch.h"
#include "node/key_quota.h"
#include "node/key_recovery_watch.h"
#include "node/latest_reads.h"
#include "node/peers/peer_inbox.h"
#include "node/peers/peer_transport.h"
#include "node/replica/replica.h"
#include "node/runtime/fair_queue.h"
#include "node/runtime/mutex.h"
#include "node/runtime/worker.h"
#include "node/submissions.h"
#include "node/unverified.h"

namespace circula::node {

class Daemon final : public Backend {
 public:
  struct Beginning {
    bool skips_ahead = false;  // it is far behind, and takes a snapshot first
    // Called once, on the replica's thread, when that would be worth it: whoever owns the daemon stops it and
    // starts another one that does. Not for some time after one that did.
    std::function<void()> on_far_behind = {};
    // Called once after a read has met damage in state/ or index/. The next daemon rebuilds them.
    std::function<void()> on_state_damaged = {};
  };
  // Opens everything, recovers and starts to take part. `version` is the program's. `damage` outlives the daemon.
  [[nodiscard]] static ledger::Result<std::unique_ptr<Daemon>> start(const NodeConfig& config,
                                                                     std::string version, Beginning beginning,
                                                                     StorageDamage& damage);
  ~Daemon() override;

  // Hands leadership over, finishes what is under way, flushes.
  void stop();
  [[nodiscard]] std::uint16_t peer_port() const { return transport_->port(); }
  [[nodiscard]] const crypto::SigningKey& log_key() const { return keys_->log; }
  // In place of the `peers` of the configuration.
  void use_addresses(std::vector<PeerConfig> peers);
  // Replaces the `ignore_voters` of the configuration.
  void ignore_voters(std::set<NodeNumber> voters);
  // When that of the HTTP API ends, in ms since 1970: the other nodes are told. 0: it has none.
  void set_certificate_end(std::uint64_t at_ms) { certificate_ends_ms_ = at_ms; }

  [[nodiscard]] const ledger::Genesis& genesis() const override { return *genesis_; }
  [[nodiscard]] const ledger::LogIndex& index() const override { return ledger_->index(); }
  [[nodiscard]] NodeStatus status() const override;
  [[nodiscard]] Health health() const override;
  [[nodiscard]] FinalCheckpoint final_checkpoint() const override;
  [[nodiscard]] std::vector<Rejection> rejections() const override;
  [[nodiscard]] std::vector<HeldEvidence> evidence() const override;
  [[nodiscard]] ledger::Result<std::string> evidence_file(const std::string& id) const override;
  [[nodiscard]] ledger::Result<std::string> voters_file() const override;
  [[nodiscard]] ledger::Result<std::optional<Bytes>> stored_block(std::uint64_t height) const override;
  [[nodiscard]] std::string metrics() const override;
  [[nodiscard]] bool alive() const override;
  [[nodiscard]] std::optional<UserMessage> not_ready() const override;
  [[nodiscard]] bool is_state_damaged() const override { return rebuild_at_ms_ != 0; }
  [[nodiscard]] std::uint64_t lacks_before() const override { return lacks_before_; }
  void submit(Bytes envelope, WaitFor wait, std::chrono::milliseconds timeout,
              std::function<void(EnvelopeStatus)> done) override;
  void agree_on_rules(ledger::proto::RulesInForce rules,
                      std::function<void(ledger::Result<void>)> done) override;
  void status_of(const Digest& id, std::function<void(EnvelopeStatus)> done) override;
  [[nodiscard]] ledger::Result<EnvelopeStatus> executed_status(const Digest& id) const;
  [[nodiscard]] ledger::Result<std::vector<ledger::DryRun>> dry_run(
      const ledger::Envelope& envelope, bool explains,
      const ledger::MonthlyContracts& monthly) const override;
  [[nodiscard]] Budgets& budgets() override { return budgets_; }
  [[nodiscard]] ledger::Result<std::optional<ledger::Subject>> subject(
      const ledger::SubjectKey& key) const override;
  [[nodiscard]] ledger::SubjectReader reader() const override { return ledger_->reader(); }
  [[nodiscard]] ledger::Result<ledger::Subjects> subjects(std::string_view prefix, std::string_view after,
                                                          std::size_t limit) const override;
  void proven(std::vector<ledger::SubjectKey> keys, const Payer& payer, std::chrono::milliseconds timeout,
              std::function<void(ledger::Result<ProvenState>)> done) override;
  void catch_up(std::chrono::milliseconds timeout, std::function<void(ledger::Result<void>)> done) override;
  void wait_for_entries(std::uint64_t size, std::chrono::milliseconds timeout,
                        std::function<void(std::uint64_t)> done) override;

 private:
  // To the quota of the key that submits, once its signature is known to be good.
  struct Charge {
    crypto::PublicKey key;
    std::uint64_t records = 0;
  };
  // A client's envelope that is waiting for verification.
  struct Arrival {
    Digest envelope_id;
    Instant time;
    Charge charge;
  };
  struct Submission {
    ledger::EnvelopePtr envelope;
    Arrival arrival;
    WaitFor wait;
    std::uint64_t deadline_ms;
    std::function<void(EnvelopeStatus)> done;
  };

  Daemon(const NodeConfig& config, std::string version, Beginning beginning, StorageDamage& damage);

  // daemon.cpp: starting and stopping.
  [[nodiscard]] ledger::Result<void> open();
  [[nodiscard]] ledger::Result<std::unique_ptr<ledger::Storage>> open_storage(const std::string& name,
                                                                              ledger::StoreOptions options);
  void start_replica(Replica::Restored restored);
  [[nodiscard]] TransportOptions transport_options();
  [[nodiscard]] ledger::Result<void> start_transport();
  [[noreturn]] void end_process(int exit_code, const UserMessage& reason);

  // daemon_peers.cpp: who this node is, and to whom it talks.
  [[nodiscard]] ledger::Result<void> read_invitations();
  [[nodiscard]] ledger::Result<void> check_identity(const MemberLog::ByHeight& members) const;
  void connect();
  void apply_ignored_voters(const std::set<NodeNumber>& voters);
  [[nodiscard]] bool is_removed_learner(PeerId node) const;
  [[nodiscard]] std::optional<HostPort> address_of(PeerId node) const;

  // daemon_snapshots.cpp: how this node begins, and helps others to.
  [[nodiscard]] ledger::Result<void> begin_with_snapshot(const SnapshotJoin::Place& place,
                                                         const ChainStore::Recovered& present);
  void look_how_far_behind();
  [[nodiscard]] ledger::Result<void> start_history();
  [[nodiscard]] ledger::Result<void> begin_past(std::uint64_t base);
  void remove_past();
  void on_snapshot_frame(PeerId from, const crypto::Bytes& payload);
  [[nodiscard]] ledger::Result<void> fill_past();
  [[nodiscard]] PeerId next_peer_up(PeerId after) const;
  [[noreturn]] void end_over(const ledger::Error& failure);
  [[nodiscard]] std::filesystem::path past_directory() const { return config_.data_dir / "past"; }

  // daemon_evidence.cpp
  void keep_evidence(const proto::Evidence& evidence);
  void count_evidence();
  [[nodiscard]] std::filesystem::path evidence_directory() const { return config_.data_dir / "evidence"; }
  [[nodiscard]] ledger::Result<proto::Evidence> read_evidence(const std::string& id) const;

  // daemon_health.cpp: what is wrong with this node and the others.
  void log_disk() const;
  void watch_health(std::uint64_t now_ms);
  void look_at_links();
  void read_rule_faults();
  [[nodiscard]] std::optional<Finding> rule_fault_finding(const NodeStatus& status) const;
  [[nodiscard]] std::optional<Finding> calendar_finding(const NodeStatus& status) const;

  // daemon_damage.cpp: finding storage damage, and reacting to it.
  void on_read_failure(ledger::Instance store, const ledger::Error& failure);
  void rebuild_if_due();
  void start_scrub();

  // daemon_effects.cpp: the replica thread and what it hands out.
  void step();  // after each batch of events: ticks, effects
  void carry_out(ReplicaEffects effects);
  void settle_admission(Admission admission);
  void log_leadership(const consensus::LeadershipChange& change);
  void end_if_stuck();
  void take_frames();
  void write_blocks(std::vector<BlockWrite> writes);
  void execute(std::vector<BlockPtr> blocks);
  void verify(const std::vector<ledger::EnvelopePtr>& envelopes);
  void verify_waiting(std::size_t verifier);
  void publish_final(const FinalCheckpoint& checkpoint);
  void post_checkpoints();
  void save_checkpoints();
  void read_ahead();
  void flush_if_due();
  void on_frame(ReceivedFrame frame);
  void publish_status();
  void ask_for_latest(std::uint64_t token);
  void wait_for_final(FinalReads::Reader reader);  // which is answered on the answers' thread

  // daemon_admission.cpp: clients' envelopes, up to the replica.
  void reject(const ledger::Error& why, const Digest& envelope_id, const std::string& key);
  void refuse(const Submission& submission, const ledger::Error& why);
  [[nodiscard]] ledger::Result<Charge> check_rate(const ledger::Envelope& envelope);
  [[nodiscard]] ledger::Result<Payer> payer_of(const ledger::Envelope& envelope) const;
  [[nodiscard]] ledger::Result<void> check_by_dry_run(const ledger::Envelope& envelope, const Payer& payer);
  void screen(Submission submission, const Payer& payer);
  void hand_to_replica(Submission submission);
  // The ledger time at which the envelope would be executed now.
  [[nodiscard]] std::uint64_t present_ms(const ledger::Envelope& envelope) const;

  NodeConfig config_;
  const std::string version_;
  const bool skips_ahead_;
  std::uint64_t may_skip_from_ms_ = 0;
  std::function<void()> on_far_behind_;     // of the replica thread; none: it does not skip (any more)
  std::function<void()> on_state_damaged_;  // of the watching thread
  StorageDamage& damage_;
  std::atomic<std::uint64_t> rebuild_at_ms_{0};  // 0: no read of state/ or index/ has failed
  std::optional<ledger::Genesis> genesis_;
  std::optional<NodeKeys> keys_;
  NodeStorage storage_;
  ChainStore* store_ = nullptr;  // of storage_, as the next
  ledger::Ledger* ledger_ = nullptr;
  std::optional<ledger::DiskReserve> reserve_;

  std::optional<Replica> replica_;  // of the replica thread, as those up to guests_
  Submissions submissions_;
  LatestReads latest_reads_;
  FinalReads final_reads_;
  std::map<std::uint64_t, Arrival> arrivals_;  // by token
  std::uint64_t next_tick_ms_ = 0, last_housekeeping_ms_ = 0;
  std::optional<std::uint64_t> save_final_at_ms_;  // none: no final checkpoint waits for a promise
  DiskForecast disk_forecast_;
  HealthWatch health_watch_;
  BudgetWatch budget_watch_;
  std::uint64_t last_health_ms_ = 0;
  std::uint64_t next_calendar_ms_ = 0;
  std::optional<Finding> calendar_finding_;
  std::vector<ledger::proto::Member> members_;           // whom the chain lets this node talk to
  std::vector<ledger::proto::Member> removed_learners_;  // that may still fetch their removal
  std::optional<proto::Invite> invite_;                  // by which it follows the chain, or once did
  std::optional<Guests> guests_;

  std::uint64_t last_flush_ms_ = 0;        // of the execution thread
  std::uint64_t last_block_ms_ = 0;        // the same
  std::atomic<unsigned> state_writes_{0};  // that wait for the state thread, or are under way

  mutable Mutex published_;
  NodeStatus status_ CIRCULA_GUARDED_BY(published_);
  Health health_ CIRCULA_GUARDED_BY(published_);
  ledger::proto::RuleFaults rule_faults_ CIRCULA_GUARDED_BY(published_);
  struct Link {
    std::string address;
    std::string why_unreachable;
  };
  std::map<PeerId, Link> links_ CIRCULA_GUARDED_BY(published_);
  FinalCheckpoint final_ CIRCULA_GUARDED_BY(published_);
  std::deque<Rejection> rejections_ CIRCULA_GUARDED_BY(published_);
  std::map<std::string, std::uint64_t> rejected_by_code_ CIRCULA_GUARDED_BY(published_);

  Mutex writes_mutex_;
  std::vector<BlockWrite> writes_ CIRCULA_GUARDED_BY(writes_mutex_);  // waiting for the disk thread
  std::uint64_t writes_begun_ = 0;                                    // of the disk thread
  std::atomic<std::uint64_t> writing_{0};  // the number of the write that is under way; 0: none is

  Mutex promises_mutex_;
  std::vector<BlockCheckpoint> promises_waiting_
      CIRCULA_GUARDED_BY(promises_mutex_);  // for the promise thread
  std::optional<FinalCheckpoint> final_waiting_
      CIRCULA_GUARDED_BY(promises_mutex_);  // the newest one, as above

  mutable Mutex voters_mutex_;
  mutable std::string voters_file_ CIRCULA_GUARDED_BY(voters_mutex_);
  mutable std::chrono::steady_clock::time_point voters_made_ CIRCULA_GUARDED_BY(voters_mutex_){};

  // Of the watching thread: what was under way when it last looked, and how often it has been since.
  std::uint64_t watched_write_ = 0, watched_step_ms_ = 0, stuck_looks_ = 0;

  KeyRecoveryWatch key_recoveries_;  // polled by the history thread
  KeyQuota quota_;
  Budgets budgets_{config_.budget};
  FairQueue work_checks_{"work-check", 2, 128};
  DaemonMetrics metrics_;
  std::atomic<std::uint64_t> last_step_ms_{0};
  std::atomic<std::uint64_t> current_until_ms_{0};  // of latest_reads_
  std::atomic<std::uint64_t> records_executed_{0}, log_size_{0}, state_keys_{0}, evidence_kept_{0};
  std::atomic<std::uint64_t> certificate_ends_ms_{0};
  std::uint64_t evidence_bytes_ = 0;  // of the replica thread
  std::atomic<bool> started_{false}, stopping_{false};
  std::atomic<std::uint64_t> lacks_before_{0};  // blocks before this one are being filled in; 0: none is

  PeerInbox inbox_;  // of the replica

  mutable Mutex members_mutex_;  // the transport asks on its own thread
  std::map<crypto::PublicKey, PeerId> members_by_key_ CIRCULA_GUARDED_BY(members_mutex_);
  std::set<PeerId> removed_learner_ids_ CIRCULA_GUARDED_BY(members_mutex_);
  std::unique_ptr<PeerTransport> transport_;
  std::vector<std::unique_ptr<Worker>> verifiers_;
  std::unique_ptr<Unverified> unverified_;
  std::unique_ptr<Worker> disk_, promises_, state_writer_, execution_, replica_thread_, history_;
  std::unique_ptr<Worker> watch_;    // it touches no disk
  std::unique_ptr<Worker> answers_;  // builds the responses to submissions, and wakes waiting reads
  std::optional<ChainScrub> scrub_;
  std::unique_ptr<Worker> scrub_thread_;

  // Of the history thread.
  struct PastQuestion {
    PeerId peer = 0;
    bool answered = false;
    std::uint64_t again_ms = 0;  // when somebody is asked next
  };
  std::optional<SnapshotService> service_;
  std::unique_ptr<ledger::Storage> past_state_;
  std::optional<PastFill> past_;
  PastQuestion past_asked_;
  bool past_complete_ = false;  // as far as blocks go
};

// Signals are blocked until the node runs (run_node.cpp); a long beginning must be stopped all the same.
[[nodiscard]] bool told_to_stop();

// With what a node ends that cannot use state/ or index/: rot there is noted, and the next start makes both
// again.
[[nodiscard]] int exit_code_of_state(const ledger::Error& failure);

}  // namespace circula::node
