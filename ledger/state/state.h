// The executed state: subjects and the tree over them, due work, spent record ids, and the position that
// they belong to. It is the content of state/; execution reads nothing else.
//
// Rows
//   's' || SHA-256(subject key)          u16be(key length) || key || u32be(value length) || value ||
//                                        u64be(newest entry) || frontier
//   'd' || u64be(time_ms) || key || 0x00 || u16be(rule)     due work; no value
//                                        a row with an owner has owner || 0x01 before the key
//   'x' || u32be(expiry hour) || record id                   u64be(log index)
//   'w'                                                      the key below which no 'x' row is left
//   'p'                                                      position
//   'n'                                                      the nodes' secret[32], from rules 2 on
//   't' ...                                                  heads of the tree (subject_tree.h)
//
// Invariants: 1. all rows of a position are published together, so a crash leaves one whole position;
// 2. tree() is the tree over exactly the subjects of position(); 3. after a storage fault nothing is applied;
// 4. a subject that is kept in memory, or its row, is the published one: execution reads it.
// Threads: time_ms(), subject(), is_spent() and may_be_spent() may be called from any, write_aside() as
// write_behind.h says; all else belongs to the execution thread.
#pragma once

#include <atomic>
#include <boost/unordered/unordered_flat_map.hpp>
#include <boost/unordered/unordered_map.hpp>
#include <map>
#include <memory>
#include <optional>
#include <shared_mutex>
#include <vector>

#include "ledger/format/subject.h"
#include "ledger/state/node_secret.h"
#include "ledger/state/spent_filter.h"
#include "ledger/state/subject_cache.h"
#include "ledger/state/subject_tree.h"
#include "ledger/storage/seeded_hash.h"
#include "ledger/storage/storage.h"
#include "ledger/storage/write_behind.h"

namespace circula::ledger {

struct DueRow {
  std::uint64_t time_ms = 0;
  SubjectKey subject;
  std::uint16_t rule = 0;
  std::string owner = {};  // since rules 4: the member that is charged for it, if any (due_queue.h)
  auto operator<=>(const DueRow&) const = default;
};

// Where in the chain the state stands.
struct Position {
  std::uint64_t height = 0;
  std::uint64_t term = 0;
  std::uint64_t time_ms = 0;
  Digest block_hash{};
  crypto::CompactRange log;  // the main log up to and with the block entry

  [[nodiscard]] Bytes encode() const;
  [[nodiscard]] static Result<Position> decode(ByteView bytes);
};

using SubjectPtr = std::shared_ptr<const Subject>;  // null: there is no such subject

// What one block changes.
struct StateChanges {
  boost::unordered_map<SubjectKey, Subject, SeededHash> subjects;  // each stays where it is
  std::map<DueRow, bool> due;                                      // true: added; false: gone
  std::map<SpentId, std::uint64_t> spent;                          // with the log index of the entry
  std::optional<NodeSecret> secret;                                // none before rules 2
  std::vector<std::pair<SubjectKey, SubjectPtr>> before;           // each of `subjects` before the block
};

struct StateStart {
  // The state root of a block, as index/ has it. Without it all subjects are read.
  std::function<Result<std::optional<Digest>>(std::uint64_t height)> root_of = {};
  SubjectTree::Progress progress = {};
  std::size_t spent_in_memory_max = SpentFilter::kIdsMax;
  std::size_t cached_bytes_max = SubjectCache::kBytesMax;
  TreeSpill spill = {};
};

class State {
 public:
  // An empty storage gives a state without position.
  [[nodiscard]] static Result<std::unique_ptr<State>> open(Storage& storage, const StateStart& start = {});

  [[nodiscard]] const std::optional<Position>& position() const { return position_; }
  [[nodiscard]] const crypto::StateTree& tree() const { return tree_.nodes(); }
  [[nodiscard]] std::uint64_t time_ms() const { return time_ms_; }  // of the position; 0: there is none
  [[nodiscard]] const std::optional<NodeSecret>& secret() const { return secret_; }
  // With which a chain begins that has had none. Reads all subjects, once in the life of a chain.
  [[nodiscard]] Result<NodeSecret> first_secret() const;

  [[nodiscard]] Result<std::optional<Subject>> subject(const SubjectKey& key) const;
  [[nodiscard]] Result<bool> is_spent(const SpentId& id) const;
  // From memory: false only when it is not.
  [[nodiscard]] bool may_be_spent(const SpentId& id) const { return spent_.may_hold(id); }
  // The first rows with a time up to `time_ms`, in order.
  [[nodiscard]] Result<std::vector<DueRow>> due_until(std::uint64_t time_ms, std::size_t limit) const;
  // The first such row whose key is at least `from`.
  [[nodiscard]] Result<std::optional<DueRow>> due_from(Bytes from, std::uint64_t time_ms) const;
  [[nodiscard]] Result<std::optional<std::uint64_t>> next_due_ms() const;

  // Reads a little of what open() has left on the disk, parts of the tree and spent ids; false: nothing is left.
  // Answers are the same before, and take longer.
  [[nodiscard]] Result<bool> read_ahead();

  // As subject(), without a copy; and without a look at the disk when there is none.
  [[nodiscard]] Result<SubjectPtr> find(const SubjectKey& key);
  [[nodiscard]] Result<crypto::StateProof> prove(const SubjectKey& key) { return tree_.prove(key); }
  // The state root with these changes: updates the tree, which must then be followed by publish().
  [[nodiscard]] Result<Digest> apply(const StateChanges& changes);
  void publish(const StateChanges& changes, const Position& position);
  void set_aside();
  [[nodiscard]] Result<void> write_aside() { return rows_.write_aside(); }
  [[nodiscard]] Result<void> flush();  // both
  [[nodiscard]] std::size_t pending_bytes() const { return rows_.pending_bytes(); }
  [[nodiscard]] Result<std::unique_ptr<Snapshot>> rows() const { return rows_.stored(); }

 private:
  State(Storage& storage, const StateStart& start)
      : storage_(storage),
        rows_(storage),
        spent_(start.spent_in_memory_max),
        cache_(start.cached_bytes_max),
        tree_(storage, rows_, &cache_, start.spill) {}
  [[nodiscard]] Result<void> load(const StateStart& start);
  [[nodiscard]] Result<void> read_some_ids();
  [[nodiscard]] SubjectPtr kept(const SubjectKey& key) const;
  // Of a row that was read after so many publications.
  [[nodiscard]] Result<Subject> subject_in(const SubjectKey& key, ByteView bytes,
                                           std::uint64_t publications) const;
  // Ids that expired before `time_ms` can only be E_EXPIRED now: their rows go, some with each block.
  void drop_expired(std::uint64_t time_ms, WriteBatch& rows);

  Storage& storage_;
  WriteBehind rows_;
  SpentFilter spent_;
  std::optional<KeyRange> unread_ids_;  // rows of spent ids that the filter lacks
  SubjectCache cache_;
  SubjectTree tree_;
  std::optional<Position> position_;
  std::optional<NodeSecret> secret_;
  std::atomic<std::uint64_t> time_ms_{0};

  // Each block asks what is due and what has expired. A scan seeks in every file of the store, and steps over each
  // row that was removed: so what it found is remembered, for the millions of ids also over a start.
  Bytes dropped_below_;                    // no id stands there any more
  std::uint32_t dropped_hour_ = 0;         // nor any of an earlier hour
  mutable std::uint64_t due_from_ms_ = 0;  // nothing is due earlier
  mutable bool is_due_then_ = false;       // and something is then; at kNever nothing is at all
  static constexpr std::uint64_t kNever = UINT64_MAX;

  // Subjects that are asked for with every record. When there are too many all go, and whoever is busy is
  // there again with the next one. Some MB; 64 MiB if each were as large as it may be.
  static constexpr std::size_t kKeptMax = 4096;
  mutable std::shared_mutex kept_mutex_;  // guards kept_, and changes of publications_
  mutable boost::unordered_flat_map<SubjectKey, SubjectPtr, SeededHash> kept_;
  std::atomic<std::uint64_t> publications_{0};
};

}  // namespace circula::ledger
