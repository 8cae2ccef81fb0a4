// A deterministic world for replicas: virtual time, one thread, one seed. Whole replicas with the real ledger
// and real frames run over a network and disks that fail as the seed says.
//
// Invariants are checked after every step; the first that breaks ends the run with its name:
//   election-safety      at most one leader a term
//   term-and-vote        what a node saved never goes back, and it votes once a term, across restarts
//   log-matching         one block for a (height, term) in all logs, each on its parent
//   leader-completeness  who comes to lead has every block that was executed in an earlier term
//   state-safety         one block hash, state root and log root a height, for ever
//   durable-quorum       what is executed is on the disks of a majority, what is final on those of a
//                        finality quorum
//   block-time           block times never fall and are not ahead of the clock
//   one-final            one root a checkpoint size
//   nothing-lost         an acknowledged record stands at its index with its outcome on every node
//   exactly-once         every record of a client has at most one entry that decided
//   money-and-rights     no balance below zero, nothing made or lost, every table of holders whole
//   disk-keeps           what a node had written is there when it starts again
//   honest-blamed        evidence is against who lied, and there is none while nobody does
//   in-doubt             a voter whose disk was replaced finds out, and its word counts no more
//   bounds               of the pool, of bodies for blocks that are held back, of blocks in memory
//   decisions            what the members decided came about once and stays, what was vetoed never does, and
//                        nothing that could count waits
//   reads-see-all        a read that asks for the latest misses nothing that was executed before it
//   latency              with one member gone, its disk hung, or its disk or links a hundred times slower,
//                        the slowest order takes less than ten times as long as before it, some elections
//                        later
//   converges            after healing, all nodes reach one height and one final checkpoint in a bound; also
//                        when as many voters as finality can do without never come back
// A seed in which nothing became final before the first fault is no seed. Planted bugs (Plant) must be found.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "crypto/hash.h"
#include "tests/ledger/trade_chain.h"
#include "tests/sim/liar.h"
#include "tests/sim/link_faults.h"
#include "tests/sim/market_rules.h"
#include "tests/sim/node_times.h"
#include "tests/sim/officers.h"
#include "tests/sim/random.h"
#include "tests/sim/scripted_clients.h"
#include "tests/sim/sim_node.h"
#include "tests/sim/trade_clients.h"

namespace circula::sim {

// A broken invariant: its name, and what was seen.
struct Violation : std::runtime_error {
  Violation(std::string invariant, const std::string& what)
      : std::runtime_error(invariant + ": " + what), name(std::move(invariant)) {}
  std::string name;
};

// A bug in the shell that the invariants must find.
enum class Plant : std::uint8_t {
  kNone,
  kAcknowledgeBeforeSync,  // a write is called durable when it begins
  kForgetVote,             // term and vote are not on disk when the power is cut
  kHearNoContradiction,    // a node whose disk was replaced takes every answer for a good one
  kIgnoreNobody,           // ignore_voters does not reach the replica
};

inline constexpr std::pair<std::string_view, Plant> kPlants[] = {
    {"early-acknowledgement", Plant::kAcknowledgeBeforeSync},
    {"forgotten-vote", Plant::kForgetVote},
    {"deaf-voter", Plant::kHearNoContradiction},
    {"nobody-ignored", Plant::kIgnoreNobody}};

// What `without` may name.
inline constexpr std::string_view kFaultFamilies[] = {"clocks",     "pauses",      "loss",      "duplicates",
                                                      "members",    "rush",        "crashes",   "clogs",
                                                      "partitions", "slow-disks",  "lost-disk", "leveldb",
                                                      "slow-links", "gone-voters", "rules",     "decisions"};

struct SimOptions {
  std::uint64_t seed = 1;
  unsigned nodes = 3;
  unsigned learners = 0;
  unsigned spares = 2;                 // nodes that are no members yet
  std::uint64_t virtual_s = 120;       // of the phase with faults
  std::set<std::string> without = {};  // fault families that the seed would have drawn
  bool trace = false;
  Plant plant = Plant::kNone;
  // Instead of all other faults, but for those of links beside a lie:
  Lie lie = Lie::kNone;                 // of one voter
  bool most_clocks_were_ahead = false;  // by kAheadMs, for half of the time

  bool ends_month = false;  // a minute after genesis, under the newest rules and with ScriptedClients
};

struct SimReport {
  crypto::Digest trace_hash{};
  std::map<std::string, std::uint64_t> scripts_finished;  // by ScriptedClients
  bool on_leveldb = false;
  bool with_ed25519 = false;
  std::uint64_t virtual_s = 0;
  std::uint64_t commits = 0;  // blocks executed by the furthest node
  std::uint64_t acknowledged = 0;
  std::uint64_t elections = 0;
  std::uint64_t crashes = 0;
  std::uint64_t messages_lost = 0;
  std::uint64_t overwritten = 0;                 // writes that replaced blocks of a deposed leader
  std::uint64_t acknowledged_during_faults = 0;  // of those acknowledged
  std::uint64_t settled = 0;                     // sales, by clients that trade
  std::uint64_t disks_replaced = 0;              // and found out
  std::uint64_t members_changed = 0;             // configurations that came into force
  std::uint64_t ended_by_disk = 0;               // processes
  std::uint64_t joined_by_snapshot = 0;
  std::uint64_t rules_changed = 0;                       // worlds that went over to rules 2
  std::uint64_t decided = 0;                             // by the members, but for who runs nodes
  std::uint64_t clocks_set = 0;                          // to a wrong time
  std::uint64_t pauses = 0;                              // of processes
  bool had_traffic = false;                              // something was acknowledged before the first fault
  std::map<std::string, std::set<NodeNumber>> evidence;  // against the liar: who has it, by kind
  bool victim_stopped = false;                           // who was given another block than the others
};

// Faults of one seed: each family is off entirely in half of the seeds (swarm testing).
struct FaultPlan {
  std::uint64_t delay_min_us = 100;
  std::uint64_t delay_mean_us = 1'000;
  std::uint64_t loss_ppm = 0;
  std::uint64_t duplicate_ppm = 0;
  std::uint64_t crash_every_ms = 0;      // mean; 0: never
  std::uint64_t partition_every_ms = 0;  // mean
  bool changes_members = false;
  std::uint64_t rush_ends_us = 0;  // of clients; 0: none
  std::uint64_t disk_mean_us = 300;
  std::uint64_t disk_stall_ppm = 0;  // of writes
  bool replaces_disk = false;        // of one voter, once: by an older copy or an empty one
  std::optional<DiskPlan> files;     // all nodes but one run on LevelDB
  bool loses_voters = false;         // for good: they are not healed with the others
  bool changes_rules = false;        // while some nodes still have a program without the new ones
  bool decides = false;              // as soon as rules 2 are in force
};

inline constexpr std::uint64_t kAheadMs = 120'000;
inline constexpr std::uint64_t kHourMs = 3'600'000;

inline constexpr std::uint64_t kHungWriteUs = 5'000'000;
inline constexpr std::uint64_t kWarmUpUs = 15'000'000;  // before the first fault

class World {
 public:
  explicit World(SimOptions options);
  ~World();

  // The whole seed: warm-up, faults, healing, audit. Throws Violation.
  SimReport run();

  [[nodiscard]] std::uint64_t now_us() const { return now_us_; }
  [[nodiscard]] std::uint64_t wall_ms() const {
    return chain_.genesis().message().time_ms() + now_us_ / 1000;
  }
  [[nodiscard]] ledger::testing::TradeChain& chain() { return chain_; }
  [[nodiscard]] Random& random() { return random_; }
  [[nodiscard]] const FaultPlan& plan() const { return plan_; }
  [[nodiscard]] bool voter(NodeNumber node) const { return members_.votes(node); }
  [[nodiscard]] bool hears_majority(NodeNumber node) const;
  // Of all clients; in every other seed voters pass blocks over.
  [[nodiscard]] node::Hurry hurry() const {
    return options_.seed % 2 == 0 ? node::Hurry::kNone : node::Hurry::kForFinality;
  }
  [[nodiscard]] Plant plant() const { return options_.plant; }
  [[nodiscard]] std::size_t size() const { return nodes_.size(); }
  [[nodiscard]] bool is_forgetful(NodeNumber node) const { return node == forgetful_; }
  // No member when the chain begins; on LevelDB it starts some time later.
  [[nodiscard]] bool comes_late(NodeNumber node) const { return node > options_.nodes + options_.learners; }
  [[nodiscard]] bool faults_on() const { return faults_on_; }
  [[nodiscard]] NodeTimes& times() { return times_; }
  [[nodiscard]] bool has_hung_disk(NodeNumber node) const { return node == hung_disk_; }
  [[nodiscard]] std::uint64_t disk_mean_us(NodeNumber node) const {
    return plan_.disk_mean_us * (node == slow_disk_ ? kSlowFactor : 1);
  }
  // How long a write stalls: none outlasts the faults for long.
  [[nodiscard]] std::uint64_t disk_stall_us();
  // Now, or when the node's process goes on.
  void when_running(NodeNumber node, std::function<void()> event);

  void at(std::uint64_t delay_us, std::function<void()> event);
  void send(NodeNumber from, NodeNumber to, std::shared_ptr<const crypto::Bytes> frame);
  void trace(NodeNumber node, std::string_view kind, crypto::ByteView bytes);

  // What nodes tell of themselves.
  void saw_leader(const SimNode& node, std::uint64_t term);
  void saw_saved(NodeNumber node, const consensus::HardState& before, const consensus::HardState& saved);
  void saw_appended(NodeNumber node, const ledger::BlockFrame& frame, bool overwrites);
  void saw_executed(SimNode& executor, const ledger::ExecutedBlock& block, const ledger::BlockFrame& frame);
  void saw_members();  // a node lets in others than before
  void saw_final(NodeNumber node, const node::FinalCheckpoint& checkpoint);
  void saw_end(NodeNumber node);  // of its process, by itself
  void saw_outdated(NodeNumber node);
  [[nodiscard]] std::uint32_t rules_known_by(NodeNumber node) const {
    return old_.contains(node) ? 1 : ledger::kNewestRules;
  }
  // What another node answers to one that begins; sometimes something false.
  [[nodiscard]] std::optional<node::proto::SnapshotMessage> ask_somebody(
      NodeNumber beginner, const node::proto::SnapshotMessage& question);
  void saw_joined() { ++report_.joined_by_snapshot; }
  [[nodiscard]] std::uint64_t newest_height() const { return report_.commits; }
  void saw_refused(std::uint64_t token) { waiting_.erase(sent_[token - 1].envelope_id); }
  void saw_evidence(NodeNumber node, const node::proto::Evidence& evidence);
  void saw_stop(NodeNumber node, const std::string& why);
  [[nodiscard]] const Liar* liar() const { return liar_ ? &*liar_ : nullptr; }
  // Who executes what only it was given.
  [[nodiscard]] bool is_cheated(NodeNumber node) const { return liar_ && liar_->victim() == node; }
  [[nodiscard]] bool is_liar(NodeNumber node) const { return liar_ && liar_->self() == node; }
  // And who as leader has others than it sent.
  [[nodiscard]] bool has_own_blocks(NodeNumber node) const {
    return is_cheated(node) || (is_liar(node) && liar_->sends_no_block_as_it_is());
  }

 private:
  struct Sent {
    crypto::Digest record_id{};
    crypto::Digest envelope_id{};
    std::optional<std::uint64_t> acknowledged_index;
    std::uint16_t outcome = 0;
  };
  struct Fingerprint {
    crypto::Digest block_hash{};
    crypto::Digest state_root{};
    crypto::Digest log_root{};
    std::uint64_t time_ms = 0;
    bool operator==(const Fingerprint&) const = default;
  };

  [[nodiscard]] std::uint64_t faults_end_us() const { return kWarmUpUs + options_.virtual_s * 1'000'000; }
  void draw_plan();
  void leave_out(const std::set<std::string>& families);
  void run_until(std::uint64_t end_us);
  void tick_all();
  [[nodiscard]] ledger::EnvelopePtr signed_again(const ledger::EnvelopePtr& envelope) const;
  void client_turn();
  void reader_turn();
  void watch_message(const crypto::Bytes& frame);
  [[nodiscard]] ledger::EnvelopePtr renaming();
  void watch_acknowledgements();
  [[nodiscard]] std::size_t count_stored(std::uint64_t height,
                                         const ledger::proto::Configuration& voters) const;
  void check_proposer(const ledger::BlockFrame& frame) const;
  void check_ordered(std::uint64_t height) const;
  void check_final(std::uint64_t height) const;
  [[nodiscard]] ledger::EnvelopePtr change_of_members();
  [[nodiscard]] std::optional<ledger::EnvelopePtr> decision();
  void restart_turn();
  void fault_turn();
  void connect(NodeNumber started);
  [[nodiscard]] bool knows(const SimNode& node, NodeNumber other) const;
  void settle_links();
  [[nodiscard]] bool others_know(NodeNumber down) const;
  [[nodiscard]] std::uint64_t newest_heard_promise(NodeNumber of) const;
  void lose_voters();
  // sim_rules.cpp: a consortium that is upgraded node by node, and goes over to rules 2.
  void begin_upgrades();
  void upgrade(NodeNumber node);
  void agree_on_rules();
  void check_rules();
  void heal();
  [[nodiscard]] std::uint64_t slowest_us(std::uint64_t for_us);
  void check_latency();
  void begin_lying();
  void remove_censor();
  void set_most_clocks_ahead();
  void set_clocks_right_in_turn();
  void remove_healthy_voter();
  void check_acknowledged(SimNode& one) const;
  void audit_undisturbed();
  [[nodiscard]] SimReport finish_report();
  void audit();
  void check_proofs(SimNode& node);
  void execute_anew(SimNode& node);
  void restart_all();
  [[nodiscard]] bool connected(NodeNumber from, NodeNumber to) const;
  [[nodiscard]] SimNode& node(NodeNumber id) { return *nodes_[id - 1]; }
  // Members that have not gone for good.
  [[nodiscard]] std::vector<SimNode*> members();

  SimOptions options_;
  Random random_;
  FaultPlan plan_;
  NodeTimes times_;
  LinkFaults link_faults_;
  ledger::testing::TradeChain chain_;
  Officers officers_{chain_};
  TradeClients trade_{chain_, officers_.banks()};
  ScriptedClients scripted_{chain_, officers_.banks()};
  MarketRules market_;
  std::vector<std::unique_ptr<SimNode>> nodes_;
  std::multimap<std::pair<std::uint64_t, std::uint64_t>, std::function<void()>>
      events_;  // by time, then order
  std::uint64_t now_us_ = 0;
  std::uint64_t next_order_ = 0;
  bool faults_on_ = false;
  bool clients_on_ = true;
  std::set<std::pair<NodeNumber, NodeNumber>> cut_;    // from, to
  std::set<std::pair<NodeNumber, NodeNumber>> links_;  // channels that are up, the lower id first
  std::uint64_t partition_ends_us_ = 0;
  std::map<NodeNumber, std::uint64_t> restart_at_us_;
  std::map<NodeNumber, std::uint64_t> crashed_at_us_;
  std::uint64_t calm_until_us_ = 0;
  NodeNumber forgetful_ = 0;   // whose disk was replaced; 0: nobody's
  NodeNumber to_leave_ = 0;    // a healthy voter whose removal was proposed after healing
  std::set<NodeNumber> gone_;  // for good
  std::set<NodeNumber> old_;   // whose program lacks rules 2
  std::optional<Liar> liar_;

  node::MemberLog members_;  // as executed
  std::map<std::uint64_t, NodeNumber> leaders_;
  std::map<std::pair<NodeNumber, std::uint64_t>, NodeNumber> votes_;               // by node and term
  std::map<std::pair<std::uint64_t, std::uint64_t>, crypto::Digest> blocks_made_;  // by height and term
  std::map<std::uint64_t, Fingerprint> executed_;
  std::map<std::uint64_t, std::uint64_t> newest_executed_;  // by the newest term that anybody led by then
  std::map<std::uint64_t, crypto::Digest> finals_;
  std::vector<Sent> sent_;
  std::uint64_t requests_ = 0;
  std::map<crypto::Digest, std::uint64_t> waiting_;  // since when, by envelope
  std::uint64_t slowest_us_ = 0;  // from sending to the first execution, of those that came
  static constexpr std::uint64_t kSlowFactor = 100;
  NodeNumber slow_links_ = 0;
  NodeNumber slow_disk_ = 0;
  NodeNumber hung_disk_ = 0;
  std::pair<std::string, crypto::Bytes> renamed_;  // by whom, and the last such record
  crypto::Sha256 trace_;
  SimReport report_;
};

}  // namespace circula::sim
