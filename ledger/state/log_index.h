// index/: what queries and proofs need and execution never reads. It is written behind, in one batch a flush
// with its height in it, and rebuilt by executing the chain again.
//
// Rows
//   'e' || be64(log index)                       IndexedEntry and new values (entry_row.h)
//   'B' || be64(height)                          IndexedBlock
//   'r' || record id                             be64(log index), first entry that decided
//   'v' || envelope id                           IndexedEnvelope
//   'h' || SHA-256(subject key) || be64(seq)     be64(log index) || effect; from seq 1
//   't' || u8 level || be64(n)                   head of the main log's n-th full subtree, level 4 and above
//   'T' || SHA-256(subject key) || u8 level || be64(n)   the same of a history, level 8 and above
//   'k' || subject key                           be64(log index) of its first event, which only that entry stores;
//                                                nothing if it came with a snapshot, until the backfill
//   'p'                                          be64(height)
//
// Heads of smaller subtrees are computed from their leaves when a proof asks for them. The set of spent ids
// (replay/...) has no history rows: state/ holds it.
//
// Threads: publish(), flush(), set_aside() and write_aside() as write_behind.h says; everything else from any.
#pragma once

#include <functional>
#include <mutex>
#include <optional>
#include <unordered_map>
#include <vector>

#include "crypto/merkle.h"
#include "ledger/format/entry.h"
#include "ledger/state/execution.h"
#include "ledger/state/index.pb.h"
#include "ledger/storage/storage.h"
#include "ledger/storage/write_behind.h"

namespace circula::ledger {

struct HistoryRow {
  std::uint64_t seq = 0;
  std::uint64_t log_index = 0;
  Bytes effect;

  [[nodiscard]] Bytes leaf() const;  // u64be(log index) || effect
};

class LogIndex {
 public:
  // `keeps_height`: not of one that fills in, beside another one, the rows of earlier blocks.
  explicit LogIndex(Storage& storage, bool keeps_height = true)
      : rows_(storage), keeps_height_(keeps_height) {}

  // The height up to which the rows are there; none when nothing was ever written.
  [[nodiscard]] Result<std::optional<std::uint64_t>> height() const;

  [[nodiscard]] Result<std::optional<proto::IndexedEntry>> entry(std::uint64_t index) const;
  // The entry that created the subject, with its index. Nothing if it came with a snapshot, until the backfill.
  [[nodiscard]] Result<std::optional<std::pair<std::uint64_t, proto::IndexedEntry>>> first_entry(
      const SubjectKey& key) const;
  static constexpr std::uint64_t kToTheEnd = UINT64_MAX;
  // Entries [first, end), in order; stops when `visit` returns false.
  [[nodiscard]] Result<void> entries(
      std::uint64_t first, const std::function<bool(std::uint64_t, const proto::IndexedEntry&)>& visit,
      std::uint64_t end = kToTheEnd) const;
  // For each effect of the entry at `index`, the fields of its subject afterwards.
  [[nodiscard]] Result<std::vector<std::string>> new_values(std::uint64_t index,
                                                            const proto::IndexedEntry& entry) const;
  [[nodiscard]] Result<std::optional<proto::IndexedBlock>> block(std::uint64_t height) const;
  [[nodiscard]] Result<std::optional<proto::IndexedBlock>> last_block_at(std::uint64_t time_ms) const;
  [[nodiscard]] Result<std::optional<std::uint64_t>> record(const Digest& record_id) const;
  [[nodiscard]] Result<std::optional<proto::IndexedEnvelope>> envelope(const Digest& envelope_id) const;
  // Rows [begin, end) of a subject's history.
  [[nodiscard]] Result<std::vector<HistoryRow>> history(const SubjectKey& key, std::uint64_t begin,
                                                        std::uint64_t end) const;
  // The number of rows with a log index below `log_size`: a binary search over the history's `count` rows.
  [[nodiscard]] Result<std::uint64_t> history_size_at(const SubjectKey& key, std::uint64_t count,
                                                      std::uint64_t log_size) const;
  // Subject keys with a prefix, in order, after `after`.
  [[nodiscard]] Result<std::vector<SubjectKey>> subjects(std::string_view prefix, std::string_view after,
                                                         std::size_t limit) const;
  // Ids for people may be shortened: record or envelope ids that begin with these bytes, at most `limit`.
  [[nodiscard]] Result<std::vector<Digest>> records_with_prefix(ByteView prefix, std::size_t limit) const;
  [[nodiscard]] Result<std::vector<Digest>> envelopes_with_prefix(ByteView prefix, std::size_t limit) const;

  // Hashes for proofs.
  [[nodiscard]] std::unique_ptr<crypto::HashSource> log_hashes() const;
  [[nodiscard]] std::unique_ptr<crypto::HashSource> history_hashes(const SubjectKey& key) const;
  // The first `width` hashes of tile `n` of the main log, at tile level `level`.
  [[nodiscard]] Result<Bytes> log_tile(unsigned level, std::uint64_t n, std::uint64_t width) const;

  void publish(const WriteBatch& rows);
  [[nodiscard]] Result<void> flush() { return rows_.flush(); }
  void set_aside() { rows_.set_aside(); }
  [[nodiscard]] Result<void> write_aside() { return rows_.write_aside(); }
  [[nodiscard]] std::size_t pending_bytes() const { return rows_.pending_bytes(); }

 private:
  class LogHashes;

  [[nodiscard]] Result<std::vector<Digest>> ids_with_prefix(char tag, ByteView prefix,
                                                            std::size_t limit) const;

  WriteBehind rows_;
  bool keeps_height_;
  // Recently used heads of the log's full subtrees, which never change. Proofs under one checkpoint share most of them.
  mutable std::mutex heads_mutex_;
  mutable std::unordered_map<std::uint64_t, Digest> heads_;
};

// Collects one block's rows.
class IndexWriter {
 public:
  // `values` comes from encode_entry_values().
  void add_entry(std::uint64_t log_index, const proto::IndexedEntry& row, std::string values = {});
  void add_history(const SubjectKey& key, const HistoryRow& row);
  void add_subject(const SubjectKey& key);
  void add_record(const Digest& record_id, std::uint64_t log_index);
  void add_envelope(const Digest& envelope_id, const proto::IndexedEnvelope& row);
  void add_block(std::uint64_t height, const proto::IndexedBlock& row);
  // The head of a full subtree, of the main log or of a history; small ones are not stored.
  void add_log_head(unsigned level, std::uint64_t n, const Digest& head);
  void add_history_head(const SubjectKey& key, unsigned level, std::uint64_t n, const Digest& head);

  [[nodiscard]] const WriteBatch& rows() const { return rows_; }  // all are put, none is removed

 private:
  WriteBatch rows_;
};

}  // namespace circula::ledger
