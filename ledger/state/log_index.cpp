#include "ledger/state/log_index.h"

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/state/entry_row.h"

namespace circula::ledger {
namespace {

Bytes tagged(char tag) {
  Bytes key;
  crypto::put_u8(key, static_cast<std::uint8_t>(tag));  // makes room for the rest
  return key;
}

Bytes number_key(char tag, std::uint64_t number) {
  Bytes key = tagged(tag);
  crypto::put_u64be(key, number);
  return key;
}

Bytes digest_key(char tag, const Digest& digest) {
  Bytes key = tagged(tag);
  crypto::put_bytes(key, digest.view());
  return key;
}

Bytes history_key(const Digest& key_hash, std::uint64_t seq) {
  Bytes key = digest_key('h', key_hash);
  crypto::put_u64be(key, seq);
  return key;
}

Bytes head_key(Bytes prefix, unsigned level, std::uint64_t n) {
  crypto::put_u8(prefix, static_cast<std::uint8_t>(level));
  crypto::put_u64be(prefix, n);
  return prefix;
}

constexpr std::size_t kNumberBytes = 8;

// REQUIRES: at least 8 bytes; whoever reads rows has checked the size.
std::uint64_t last_u64(ByteView bytes) { return crypto::Reader(bytes.last(kNumberBytes)).u64be(); }

Error corrupt(const UserMessage& what) {
  return error(Code::E_STORAGE_CORRUPT, UserMessage("index/: cannot parse {}", what));
}

template <class Message>
Result<std::optional<Message>> parse_row(const Result<std::optional<Bytes>>& row, const UserMessage& what) {
  if (!row) return row.error();
  if (!*row) return std::optional<Message>();
  Message message;
  if (!message.ParseFromArray((*row)->data(), static_cast<int>((*row)->size()))) return corrupt(what);
  return std::optional(std::move(message));
}

// Rows whose keys end with consecutive numbers, `count` of them at the most. A scan reads in every file of the store,
// and sorts the rows in memory. A look-up reads only where the row is.
Result<void> visit_numbered(const WriteBehind& rows, KeyRange range, std::uint64_t count,
                            const RowVisitor& visit) {
  constexpr std::uint64_t kLookedUpMax = 8;
  const bool looks_up = count <= kLookedUpMax || rows.is_in_memory(range.begin);
  for (; count > 0 && looks_up; --count) {
    const auto row = rows.get(range.begin);
    if (!row) return row.error();
    if (!*row && count > 1) break;  // a scan finds those behind a gap
    if (!*row || !visit(range.begin, **row)) return {};
    const std::uint64_t next = last_u64(range.begin) + 1;
    range.begin.resize(range.begin.size() - kNumberBytes);
    crypto::put_u64be(range.begin, next);
  }
  return count == 0 ? Result<void>() : rows.scan(range, Direction::kForward, visit);
}

Bytes subject_key(std::string_view key) {
  Bytes listed = tagged('k');
  crypto::put_bytes(listed, key);
  return listed;
}

Result<std::optional<HistoryRow>> first_event(const LogIndex& index, const SubjectKey& key) {
  CIRCULA_TRY(const auto first, index.first_entry(key));
  if (!first) return std::optional<HistoryRow>();
  const auto& [log_index, entry] = *first;
  const auto effect = std::ranges::find(entry.effects(), key, &proto::IndexedEffect::subject);
  if (effect == entry.effects().end()) return corrupt("an event");
  return std::optional(HistoryRow{0, log_index, Bytes(std::from_range, crypto::as_bytes(effect->effect()))});
}

// Heads of one tree: stored from `level` on, computed from leaves below.
class StoredHashes final : public crypto::HashSource {
 public:
  using Leaves = std::function<Result<std::vector<Digest>>(std::uint64_t begin, std::uint64_t end)>;
  StoredHashes(const WriteBehind& rows, Bytes head_prefix, unsigned level, Leaves leaves)
      : rows_(rows), head_prefix_(std::move(head_prefix)), level_(level), leaves_(std::move(leaves)) {}

  crypto::Result<Digest> subtree(unsigned level, std::uint64_t index) const override {
    if (level >= level_) {
      auto row = rows_.get(head_key(head_prefix_, level, index));
      if (!row || !*row || (*row)->size() != Digest::kSize) return missing("a subtree hash");
      return Digest::from(**row);
    }
    const std::uint64_t begin = index << level;
    const std::uint64_t end = (index + 1) << level;
    auto leaves = leaves_(begin, end);
    if (!leaves || leaves->size() != end - begin) return missing("a leaf hash");
    return crypto::tree_head(*leaves);
  }

 private:
  static crypto::Error missing(const UserMessage& what) {
    return {crypto::Fault::kEnvironment, UserMessage("index/: {} is missing", what)};
  }

  const WriteBehind& rows_;
  Bytes head_prefix_;
  unsigned level_;
  Leaves leaves_;
};

}  // namespace

Bytes HistoryRow::leaf() const {
  Bytes out;
  out.reserve(kNumberBytes + effect.size());
  crypto::put_u64be(out, log_index);
  crypto::put_bytes(out, effect);
  return out;
}

void LogIndex::publish(const WriteBatch& rows) {
  if (keeps_height_) return rows_.publish(rows);
  WriteBatch others;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (!std::ranges::equal(rows[i].key, tagged('p'))) others.put(rows[i].key, *rows[i].value);
  }
  rows_.publish(others);
}

Result<std::optional<std::uint64_t>> LogIndex::height() const {
  auto row = rows_.get(tagged('p'));
  if (!row) return row.error();
  if (*row && (*row)->size() != kNumberBytes) return corrupt("the block height");
  if (*row) return std::optional(last_u64(**row));
  // The height is written with the rows: without it there are none.
  bool any = false;
  auto scanned = rows_.scan(KeyRange::all(), Direction::kForward, [&](ByteView, ByteView) {
    any = true;
    return false;
  });
  if (!scanned) return scanned.error();
  if (any) return error(Code::E_STORAGE_CORRUPT, "index/ contains rows but no block height");
  return std::optional<std::uint64_t>();
}

Result<std::optional<proto::IndexedEntry>> LogIndex::entry(std::uint64_t index) const {
  CIRCULA_TRY(const auto row, rows_.get(number_key('e', index)));
  std::optional<proto::IndexedEntry> entry;
  if (row && !decode_entry_row(*row, entry.emplace())) return corrupt("an entry");
  return entry;
}

Result<std::optional<std::pair<std::uint64_t, proto::IndexedEntry>>> LogIndex::first_entry(
    const SubjectKey& key) const {
  CIRCULA_TRY(const auto listed, rows_.get(subject_key(key)));
  if (!listed || listed->empty()) return std::optional<std::pair<std::uint64_t, proto::IndexedEntry>>();
  if (listed->size() != kNumberBytes) return corrupt("an event");
  CIRCULA_TRY(auto row, entry(last_u64(*listed)));
  if (!row) return corrupt("an event");
  return std::optional(std::pair(last_u64(*listed), std::move(*row)));
}

Result<void> LogIndex::entries(std::uint64_t first,
                               const std::function<bool(std::uint64_t, const proto::IndexedEntry&)>& visit,
                               std::uint64_t end) const {
  // What is not flushed yet is copied before it is looked at: no more of it than is wanted.
  const KeyRange range{number_key('e', first), end == kToTheEnd ? tagged('e' + 1) : number_key('e', end)};
  Result<void> outcome;
  proto::IndexedEntry row;  // reuses its memory
  auto scanned =
      visit_numbered(rows_, range, end > first ? end - first : 0, [&](ByteView key, ByteView value) {
        if (key.size() != 1 + kNumberBytes || !decode_entry_row(value, row)) {
          outcome = corrupt("an entry");
          return false;
        }
        return visit(last_u64(key), row);
      });
  return scanned ? outcome : scanned;
}

Result<std::vector<std::string>> LogIndex::new_values(std::uint64_t index,
                                                      const proto::IndexedEntry& entry) const {
  CIRCULA_TRY(const auto row, rows_.get(number_key('e', index)));
  auto values = row ? decode_entry_values(*row, entry) : std::nullopt;
  if (!values) return corrupt("an entry");
  return std::move(*values);
}

Result<std::optional<proto::IndexedBlock>> LogIndex::block(std::uint64_t height) const {
  return parse_row<proto::IndexedBlock>(rows_.get(number_key('B', height)), "a block");
}

// Block times never fall, so the newest block of a time is found by halving.
Result<std::optional<proto::IndexedBlock>> LogIndex::last_block_at(std::uint64_t time_ms) const {
  auto top = height();
  if (!top) return top.error();
  std::optional<proto::IndexedBlock> found;
  if (!*top) return found;
  std::uint64_t low = 0;
  std::uint64_t high = **top + 1;  // blocks below `low` are in time, from `high` on too late
  while (low < high) {
    const std::uint64_t middle = low + (high - low) / 2;
    auto row = block(middle);
    if (!row) return row.error();
    if (!*row) return corrupt("a block");
    if ((*row)->time_ms() <= time_ms) {
      found = std::move(*row);
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return found;
}

Result<std::optional<std::uint64_t>> LogIndex::record(const Digest& record_id) const {
  auto row = rows_.get(digest_key('r', record_id));
  if (!row) return row.error();
  if (!*row || (*row)->size() != 8) return std::optional<std::uint64_t>();
  return std::optional(last_u64(**row));
}

Result<std::optional<proto::IndexedEnvelope>> LogIndex::envelope(const Digest& envelope_id) const {
  return parse_row<proto::IndexedEnvelope>(rows_.get(digest_key('v', envelope_id)), "an envelope");
}

Result<std::vector<HistoryRow>> LogIndex::history(const SubjectKey& key, std::uint64_t begin,
                                                  std::uint64_t end) const {
  const Digest key_hash = crypto::sha256(key);
  constexpr std::size_t kBytesMax = std::size_t{24} << 20;
  std::vector<HistoryRow> rows;
  if (begin == 0 && end > 0) {
    CIRCULA_TRY(auto first, first_event(*this, key));
    if (first) rows.push_back(std::move(*first));
    begin = 1;
  }
  if (begin >= end) return rows;
  std::size_t bytes = 0;
  Result<void> outcome;
  const KeyRange range{history_key(key_hash, begin), history_key(key_hash, end)};
  auto scanned = visit_numbered(rows_, range, end - begin, [&](ByteView row_key, ByteView value) {
    if (row_key.size() != 1 + Digest::kSize + kNumberBytes || value.size() < kNumberBytes) {
      outcome = corrupt("an event");
      return false;
    }
    if ((bytes += value.size()) > kBytesMax) {
      outcome = error(Code::E_LIMIT, "the events exceed 24 MiB; request a shorter period");
      return false;
    }
    crypto::Reader in(value);
    HistoryRow row{last_u64(row_key), in.u64be(), {}};
    const ByteView effect = in.bytes(in.remaining());
    row.effect.assign(effect.begin(), effect.end());
    rows.push_back(std::move(row));
    return true;
  });
  if (!scanned) return scanned.error();
  if (!outcome) return outcome.error();
  return rows;
}

Result<std::uint64_t> LogIndex::history_size_at(const SubjectKey& key, std::uint64_t count,
                                                std::uint64_t log_size) const {
  std::uint64_t low = 0;
  std::uint64_t high = count;
  while (low < high) {
    const std::uint64_t middle = low + (high - low) / 2;
    auto rows = history(key, middle, middle + 1);
    if (!rows) return rows.error();
    if (rows->empty()) return corrupt("a subject's history");
    if (rows->front().log_index < log_size) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

Result<std::vector<SubjectKey>> LogIndex::subjects(std::string_view prefix, std::string_view after,
                                                   std::size_t limit) const {
  KeyRange range = KeyRange::prefix(subject_key(prefix));
  if (!after.empty()) {
    range.begin = subject_key(after);
    crypto::put_u8(range.begin, 0);
  }
  std::vector<SubjectKey> keys;
  if (limit == 0) return keys;
  auto scanned = rows_.scan(range, Direction::kForward, [&](ByteView key, ByteView) {
    keys.emplace_back(crypto::as_text(key.subspan(1)));
    return keys.size() < limit;
  });
  if (!scanned) return scanned.error();
  return keys;
}

Result<std::vector<Digest>> LogIndex::records_with_prefix(ByteView prefix, std::size_t limit) const {
  return ids_with_prefix('r', prefix, limit);
}

Result<std::vector<Digest>> LogIndex::envelopes_with_prefix(ByteView prefix, std::size_t limit) const {
  return ids_with_prefix('v', prefix, limit);
}

Result<std::vector<Digest>> LogIndex::ids_with_prefix(char tag, ByteView prefix, std::size_t limit) const {
  Bytes whole = tagged(tag);
  crypto::put_bytes(whole, prefix);
  std::vector<Digest> ids;
  auto scanned = rows_.scan(KeyRange::prefix(whole), Direction::kForward, [&](ByteView key, ByteView) {
    if (key.size() == 1 + Digest::kSize) ids.push_back(Digest::from(key.subspan(1)));
    return ids.size() < limit;
  });
  if (!scanned) return scanned.error();
  return ids;
}

class LogIndex::LogHashes final : public crypto::HashSource {
 public:
  explicit LogHashes(const LogIndex& index) : index_(index) {}

  crypto::Result<Digest> subtree(unsigned level, std::uint64_t n) const override {
    constexpr std::size_t kHeadsMax = 1 << 17;          // about 8 MiB
    const std::uint64_t number = (2 * n + 1) << level;  // of the node, counted from left to right
    std::unique_lock lock(index_.heads_mutex_);
    if (const auto known = index_.heads_.find(number); known != index_.heads_.end()) return known->second;
    lock.unlock();
    CIRCULA_TRY(const Digest head, stored_.subtree(level, n));
    lock.lock();
    if (index_.heads_.size() == kHeadsMax) index_.heads_.clear();
    return index_.heads_[number] = head;
  }

 private:
  [[nodiscard]] Result<std::vector<Digest>> leaves(std::uint64_t begin, std::uint64_t end) const {
    std::vector<Digest> hashes;
    const auto add = [&hashes](std::uint64_t, const proto::IndexedEntry& row) {
      hashes.push_back(crypto::leaf_hash(crypto::as_bytes(row.entry())));
      return true;
    };
    CIRCULA_TRY(index_.entries(begin, add, end));
    return hashes;
  }

  const LogIndex& index_;
  const StoredHashes stored_{index_.rows_, tagged('t'), kLogHeadLevel,
                             std::bind_front(&LogHashes::leaves, this)};
};

std::unique_ptr<crypto::HashSource> LogIndex::log_hashes() const {
  return std::make_unique<LogHashes>(*this);
}

std::unique_ptr<crypto::HashSource> LogIndex::history_hashes(const SubjectKey& key) const {
  return std::make_unique<StoredHashes>(
      rows_, digest_key('T', crypto::sha256(key)), kStoredLevel,
      [this, key](std::uint64_t begin, std::uint64_t end) -> Result<std::vector<Digest>> {
        auto rows = history(key, begin, end);
        if (!rows) return rows.error();
        std::vector<Digest> leaves;
        for (const HistoryRow& row : *rows) leaves.push_back(crypto::leaf_hash(row.leaf()));
        return leaves;
      });
}

Result<Bytes> LogIndex::log_tile(unsigned level, std::uint64_t n, std::uint64_t width) const {
  const auto source = log_hashes();
  Bytes tile;
  for (std::uint64_t hash = 0; hash < width; ++hash) {
    auto head = source->subtree(level * kStoredLevel, (n << kStoredLevel) + hash);
    if (!head) return error(Code::E_NOT_FOUND, head.error().detail);
    crypto::put_bytes(tile, head->view());
  }
  return tile;
}

void IndexWriter::add_entry(std::uint64_t log_index, const proto::IndexedEntry& row, std::string values) {
  rows_.put(number_key('e', log_index), crypto::as_bytes(encode_entry_row(row, std::move(values))));
}

// A subject's first event is stored only in its entry, because most subjects have few events. Later ones are
// also stored by subject, or a statement would decompress a page for each of its lines.
void IndexWriter::add_history(const SubjectKey& key, const HistoryRow& row) {
  if (row.seq > 0) return rows_.put(history_key(crypto::sha256(key), row.seq), row.leaf());
  Bytes index;
  crypto::put_u64be(index, row.log_index);
  rows_.put(subject_key(key), index);
}

void IndexWriter::add_subject(const SubjectKey& key) { rows_.put(subject_key(key), {}); }

void IndexWriter::add_record(const Digest& record_id, std::uint64_t log_index) {
  Bytes index;
  crypto::put_u64be(index, log_index);
  rows_.put(digest_key('r', record_id), index);
}

void IndexWriter::add_envelope(const Digest& envelope_id, const proto::IndexedEnvelope& row) {
  rows_.put(digest_key('v', envelope_id), crypto::as_bytes(row.SerializeAsString()));
}

void IndexWriter::add_block(std::uint64_t height, const proto::IndexedBlock& row) {
  rows_.put(number_key('B', height), crypto::as_bytes(row.SerializeAsString()));
  Bytes mark;
  crypto::put_u64be(mark, height);
  rows_.put(tagged('p'), mark);
}

void IndexWriter::add_log_head(unsigned level, std::uint64_t n, const Digest& head) {
  if (level < kLogHeadLevel) return;
  rows_.put(head_key(tagged('t'), level, n), head.view());
}

void IndexWriter::add_history_head(const SubjectKey& key, unsigned level, std::uint64_t n,
                                   const Digest& head) {
  if (level < kStoredLevel) return;
  rows_.put(head_key(digest_key('T', crypto::sha256(key)), level, n), head.view());
}

}  // namespace circula::ledger
