// The ledger as a library: executes blocks in order and answers from the executed state. It has no threads,
// no clock and no network; what it answers depends on genesis and the blocks alone.
//
// Executing a block: due work first, then each record of each body, then the block entry. Every entry is
// appended to the main log; a record whose rule fails leaves an entry with its code, and its id is spent. A rule
// fault fails only its own record or deadline (rule_fault.h).
//
// Invariants
//  1. equal genesis and equal blocks give equal entries, state root and log root on every node: each block is
//     executed by the rules that the newest configuration up to its own names;
//  2. execute() takes the block after position().height and nothing else; after a storage fault, which it
//     returns, or an exception such as std::bad_alloc, the object must not be used any more;
//  3. state/ and index/ are flushed index first, so index/ is never behind; a crash is answered by executing
//     the blocks after position() again;
//  4. a reader that has seen a block in index() also sees it in subject(), and the other way round, once the
//     blocks after a crash are executed again.
// Threads: one thread executes, flushes and asks for proofs of the state; write_aside(), index(), subject(),
// subjects(), reader(), dry_run(), explain(), time_ms(), is_listed() and is_spent() may be used from any.
#pragma once

#include <chrono>
#include <functional>
#include <list>
#include <memory>
#include <mutex>
#include <optional>
#include <shared_mutex>
#include <vector>

#include "ledger/consequences/consequence.h"
#include "ledger/families.h"
#include "ledger/format/block.h"
#include "ledger/format/entry.h"
#include "ledger/format/genesis.h"
#include "ledger/hazards/hazard.h"
#include "ledger/state/execution.h"
#include "ledger/state/log_index.h"
#include "ledger/state/overwritten.h"
#include "ledger/state/state.h"
#include "ledger/state/subject_page.h"
#include "ledger/trade/monthly_contracts.h"

namespace circula::ledger {

// How a record came out.
struct RecordOutcome {
  std::uint64_t log_index = 0;
  Digest envelope_id{};
  Digest record_id{};
  std::uint32_t position = 0;
  Error error;           // E_OK, or the code with what was found
  bool decides = false;  // spent the id: neither out of time nor a replay
};

// Who runs nodes, as executed.
struct Members {
  proto::Configuration now;                  // config/voters
  std::optional<proto::Configuration> next;  // what an enacted decision makes of it
};

// Names an entry for an operator. With neither a record nor a deadline, it is the block's own work.
struct EntryName {
  std::uint64_t log_index = 0;
  std::optional<Digest> record_id = {};
  std::optional<DueRow> deadline = {};
};

struct ContainedFault {
  EntryName entry;
  std::string cause;  // differs between binaries, so it is not stored
};

// The resources that an envelope has used on this node. Not part of consensus.
struct BodyCost {
  std::size_t stored_bytes = 0;  // the envelope, and its rows in index/
  std::chrono::nanoseconds time{};
};
using Stopwatch = std::chrono::nanoseconds (*)();

struct ExecutedBlock {
  std::uint64_t height = 0;
  std::uint64_t first = 0;  // log size before it
  std::uint64_t time_ms = 0;
  std::uint64_t log_size = 0;  // after its block entry: the size of its checkpoint
  Digest log_root{};
  Digest state_root{};
  std::vector<RecordOutcome> outcomes;
  std::optional<Members> members;  // when the block changed them
  std::vector<ContainedFault> faults = {};
  std::vector<BodyCost> costs = {};  // in the order of the block's bodies
};

// Signatures are named in a dry run, not checked: its answer is for who may read `of_parties`, or must sign.
struct DryRun {
  Error error;
  std::vector<Requirement> requirements;
  std::vector<AppliedEffect> effects;
  std::vector<SubjectKey> of_parties;  // read or changed, and for their parties only
  // The signatures that approval policies add. Set if the rule succeeded and any signer has a policy.
  std::optional<std::vector<Requirement>> by_policies = {};
  std::size_t accesses = 0;                    // see Execution::accesses()
  std::vector<Consequence> consequences = {};  // only from Ledger::explain()
  Hazards hazards = {};                        // the same
  std::string missing_expectation = {};        // the reviewed state, if the record must bind it and does not
};

// A subject of the executed state with its proof, as of block `height`.
struct StateAnswer {
  std::uint64_t height = 0;
  SubjectKey key;
  std::optional<Bytes> value;  // state value; none: the key is absent
  crypto::StateProof proof;
};

class Ledger {
 public:
  // Opens state/ and index/ and executes genesis if they are empty. E_STORAGE_CORRUPT when they do not
  // belong to this genesis or to each other: the caller removes both and replays the chain. E_FORMAT_VERSION
  // when their rules are not in the book. `progress` is told when it must read all subjects, and may stop that.
  [[nodiscard]] static Result<std::unique_ptr<Ledger>> open(const Genesis& genesis, Storage& state,
                                                            Storage& index,
                                                            const RuleBook& book = rule_book(),
                                                            const SubjectTree::Progress& progress = {},
                                                            std::size_t cache_bytes = SubjectCache::kBytesMax,
                                                            const TreeSpill& spill = {});

  // A ledger that fills in what `index` lacks before a snapshot, while another one goes on with both: its own
  // state/ is empty at first and not needed afterwards.
  [[nodiscard]] static Result<std::unique_ptr<Ledger>> open_past(
      const Genesis& genesis, Storage& state, Storage& index, const RuleBook& book = rule_book(),
      std::size_t cache_bytes = SubjectCache::kBytesMax);

  [[nodiscard]] const Position& position() const { return *state_->position(); }
  [[nodiscard]] const LogIndex& index() const { return index_; }
  [[nodiscard]] const Genesis& genesis() const { return genesis_; }
  // By which the next block executes, unless it brings others.
  [[nodiscard]] const Rules& rules() const { return *rules_; }
  [[nodiscard]] std::uint64_t time_ms() const { return state_->time_ms(); }

  // A start leaves most of a large state on the disk, and the first blocks wait for what they need of it. This reads some
  // of it, for a few milliseconds; false: all is here.
  [[nodiscard]] Result<bool> read_ahead() { return state_->read_ahead(); }
  // E_FORMAT_VERSION when the block brings rules that are not in the book; nothing has changed then.
  // Without a stopwatch, the times of ExecutedBlock::costs are 0.
  [[nodiscard]] Result<ExecutedBlock> execute(const Block& block, Stopwatch stopwatch = nullptr);
  // The entry that execute() is working on, or on which it failed.
  [[nodiscard]] const EntryName& current_entry() const { return current_entry_; }
  // Returns when everything that was executed is on the disk.
  [[nodiscard]] Result<void> flush();
  // A flush in two halves, so that blocks are executed while another thread writes. set_aside() first waits until
  // what was set aside before is written, or writes it: so no more than two flushes are in memory.
  [[nodiscard]] Result<void> set_aside();
  [[nodiscard]] Result<void> write_aside();
  // No more than this waits to be set aside.
  static constexpr std::size_t kFlushBytes = std::size_t{32} * 1024 * 1024;
  [[nodiscard]] std::size_t pending_bytes() const { return state_->pending_bytes() + index_.pending_bytes(); }

  // What each record would come to on the present state, one after the other; nothing is kept.
  [[nodiscard]] Result<std::vector<DryRun>> dry_run(const Envelope& envelope, std::uint64_t time_ms) const {
    return dry_run(envelope.records(), time_ms);
  }
  // Ends early after a record for which `goes_on` returns false.
  [[nodiscard]] Result<std::vector<DryRun>> dry_run(std::span<const SignedRecord> records,
                                                    std::uint64_t time_ms,
                                                    const std::function<bool(const DryRun&)>& goes_on = {},
                                                    bool explains = false,
                                                    const MonthlyContracts& monthly = {}) const;
  // A dry run that also derives the consequences of each record.
  [[nodiscard]] Result<std::vector<DryRun>> explain(const Envelope& envelope, std::uint64_t time_ms,
                                                    const MonthlyContracts& monthly = {}) const {
    return dry_run(envelope.records(), time_ms, {}, true, monthly);
  }
  // Reads the present state, also after later blocks. It keeps what they overwrite in memory, so drop it soon.
  [[nodiscard]] SubjectReader reader() const;
  [[nodiscard]] Result<StateAnswer> prove(const SubjectKey& key) const;
  [[nodiscard]] Result<std::optional<Subject>> subject(const SubjectKey& key) const;
  // The first `limit` subjects with this prefix after the key `after`, all as of one height.
  [[nodiscard]] Result<Subjects> subjects(std::string_view prefix, std::string_view after,
                                          std::size_t limit) const;
  // Whether index/ knows a block with it: a client that sends an envelope again gets the same answer for
  // ever. When all its records are in time and none is spent, that is known without a look at the disk. It
  // may have entries all the same, of a dishonest leader's block: with nothing but records too early or too
  // long-lived. As they decided nothing, it counts as new.
  [[nodiscard]] Result<bool> is_listed(const Envelope& envelope) const;
  // Whether one of its records has an entry, maybe of another envelope, and each other one, too, or it has
  // expired by `time_ms`: a block with it would decide nothing. Answers also for what is older than the rows
  // of index/.
  [[nodiscard]] Result<bool> is_spent(const Envelope& envelope, std::uint64_t time_ms) const;
  [[nodiscard]] Result<std::optional<std::uint64_t>> next_due_ms() const { return state_->next_due_ms(); }
  // After execute(): when an idle chain needs its next block, for a deadline or to show that it has no outage.
  [[nodiscard]] Result<std::optional<std::uint64_t>> next_block_ms() const;
  [[nodiscard]] std::uint64_t state_keys() const { return state_->tree().size(); }
  [[nodiscard]] const Digest& state_root() const { return state_->tree().root(); }
  [[nodiscard]] const crypto::StateTree& state_tree() const { return state_->tree(); }
  // For snapshots alone; none before rules 2.
  [[nodiscard]] const std::optional<NodeSecret>& secret() const { return state_->secret(); }
  // The rows of state/ as they stand on the disk. REQUIRES: flush() was the last thing done.
  [[nodiscard]] Result<std::unique_ptr<Snapshot>> state_rows() const { return state_->rows(); }
  [[nodiscard]] Result<Members> members() const;

 private:
  Ledger(const Genesis& genesis, std::unique_ptr<State> state, Storage& index, const RuleBook& book,
         bool keeps_height)
      : genesis_(genesis), book_(book), state_(std::move(state)), index_(index, keeps_height) {}
  [[nodiscard]] static Result<std::unique_ptr<Ledger>> open_stores(const Genesis& genesis, Storage& state,
                                                                   Storage& index, const RuleBook& book,
                                                                   StateStart start, bool keeps_height);
  [[nodiscard]] Result<const Rules*> find_rules(const proto::Configuration& configuration) const;
  [[nodiscard]] Result<void> check_consistency() const;
  [[nodiscard]] Result<void> execute_genesis();
  [[nodiscard]] SubjectReader reader_since(Overwritten::Since since) const;
  void publish(const WriteBatch& rows, const StateChanges& changes, const Position& position);

  Genesis genesis_;
  const RuleBook& book_;
  const Rules* rules_ = nullptr;  // in force; set by open()
  std::optional<std::uint64_t> outage_gap_ms_;
  std::unique_ptr<State> state_;
  LogIndex index_;
  std::mutex aside_mutex_;  // index/ and state/ are set aside together, and written in this order
  // Held while a block is published to index/ and state/. Readers never hold it while they read.
  mutable std::shared_mutex publish_mutex_;
  mutable std::list<SubjectPage> open_pages_;  // guarded by publish_mutex_
  Overwritten overwritten_;                    // guarded by publish_mutex_
  EntryName current_entry_;
};

}  // namespace circula::ledger
