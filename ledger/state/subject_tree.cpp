#include "ledger/state/subject_tree.h"

#include <algorithm>
#include <bit>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/state/state_rows.h"

namespace circula::ledger {
namespace {

using crypto::StatePartHead;
using crypto::StateRow;
using crypto::StateTree;

// A seek in state/ takes as long as some hundred rows, so small parts are read together with their neighbours.
constexpr std::size_t kRowsPerSeek = 256;
// Read ahead between two blocks, in a few milliseconds.
constexpr std::size_t kRowsAhead = 2'048;
// When all are read: some 5 MB at a time, a quarter of a second.
constexpr std::size_t kRowsAtOnce = 65'536;

Bytes head_row_key(std::size_t group) {
  Bytes key = row_tag(kHeadRows);
  crypto::put_u16be(key, static_cast<std::uint16_t>(group));
  return key;
}

KeyRange subjects_of(std::size_t first_part, std::size_t end_part) {
  const auto begin_of = [](std::size_t part) {
    if (part == StateTree::kParts) return row_tag(kSubjectRows + 1);
    Bytes key = row_tag(kSubjectRows);
    crypto::put_u16be(key, static_cast<std::uint16_t>(part << (16 - StateTree::kLevels)));
    return key;
  };
  return {begin_of(first_part), begin_of(end_part)};
}

// What stands behind the value is compared with it whenever the subject itself is read.
Result<StateRow> hashed(ByteView key, ByteView row) {
  crypto::Reader in(row);
  const ByteView subject = in.bytes(in.u16be());
  const ByteView value = in.bytes(in.u32be());
  if (!in.ok()) return error(Code::E_STORAGE_CORRUPT, "a subject row is malformed");
  const Digest key_hash = crypto::sha256(subject);
  if (!std::ranges::equal(key.subspan(1), key_hash.view()))
    return error(Code::E_STORAGE_CORRUPT,
                 UserMessage("the row of {} is stored under the wrong key", crypto::as_text(subject)));
  return StateRow{key_hash, crypto::sha256(value)};
}

// Until `visit` answers with an error.
template <class Visit>
Result<void> scan_subjects(const WriteBehind& rows, const KeyRange& range, Visit visit) {
  Result<void> outcome;
  auto scanned = rows.scan(range, Direction::kForward, [&](ByteView key, ByteView value) {
    const auto row = hashed(key, value);
    outcome = row ? visit(*row, value) : Result<void>(row.error());
    return outcome.has_value();
  });
  return scanned ? outcome : scanned;
}

}  // namespace

SubjectTree::SubjectTree(Storage& storage, const WriteBehind& rows, SubjectCache* cache,
                         const TreeSpill& spill)
    : storage_(storage), rows_(rows), cache_(cache), part_rows_max_(spill.part_rows) {
  if (spill.store != nullptr) spilled_.emplace(*spill.store, spill.buffer_bytes);
}

Result<void> SubjectTree::load(const std::optional<Digest>& root, const Progress& progress) {
  if (root) {
    if (auto loaded = load_heads(); !loaded) return loaded;
    if (nodes_.root() == *root) return {};
  }
  return read_all(progress);
}

// What cannot be a head is left out: then the root is another one.
Result<void> SubjectTree::load_heads() {
  std::vector<StatePartHead> heads(StateTree::kParts);
  auto scanned = rows_.scan(
      KeyRange::prefix(row_tag(kHeadRows)), Direction::kForward, [&](ByteView key, ByteView value) {
        const std::size_t first = kPartsPerGroup * crypto::Reader(key.subspan(1)).u16be();
        for (crypto::Reader in(value); in.ok() && in.remaining() > 0;) {
          const std::size_t part = first + in.u8();
          const std::uint32_t subjects = in.u32be();
          const Digest hash = in.fixed<Digest>();
          if (in.ok() && part < heads.size()) heads[part] = {subjects, hash};
        }
        return true;
      });
  if (scanned) nodes_ = StateTree(heads);
  return scanned;
}

Result<void> SubjectTree::read_all(const Progress& progress) {
  nodes_ = StateTree();
  changed_.set();  // also those that should have no row
  std::vector<crypto::HashedStateChange> read;
  std::size_t evicted = 0;
  auto scanned = scan_subjects(
      rows_, KeyRange::prefix(row_tag(kSubjectRows)), [&](const StateRow& row, ByteView) -> Result<void> {
        read.push_back({row.key_hash, row.value_hash});
        if (read.size() < kRowsAtOnce) return {};
        nodes_.apply(read);
        read.clear();
        // A bounded tree keeps only the heads of complete parts. need() rereads the rows.
        while (spilled_ && evicted < StateTree::part_of(row.key_hash)) nodes_.evict(evicted++);
        if (!progress || progress(nodes_.size())) return {};
        return error(Code::E_UNAVAILABLE, "interrupted while loading the subjects in state/");
      });
  nodes_.apply(read);
  return scanned;
}

Result<void> SubjectTree::need(std::size_t part) {
  if (part < whole_below_ || !is_unread(part)) return {};
  const std::uint64_t as_many = kRowsPerSeek * StateTree::kParts / nodes_.size();
  const std::size_t together = std::bit_floor(std::clamp<std::uint64_t>(as_many, 1, StateTree::kParts));
  const std::size_t begin = part / together * together;
  std::vector<StateRow> rows;
  std::vector<Bytes> to_cache;
  auto scanned = scan_subjects(rows_, subjects_of(begin, begin + together),
                               [&](const StateRow& row, ByteView stored) -> Result<void> {
                                 rows.push_back(row);
                                 if (cache_ != nullptr) to_cache.emplace_back(stored.begin(), stored.end());
                                 return {};
                               });
  if (!scanned) return scanned;
  auto row = rows.cbegin();
  for (std::size_t at = begin; at < begin + together; ++at) {
    const auto end = std::find_if(
        row, rows.cend(), [at](const StateRow& next) { return StateTree::part_of(next.key_hash) != at; });
    if (is_unread(at) && !nodes_.fill(at, {row, end})) return misfit(at);
    CIRCULA_TRY(spill_if_large(at));
    row = end;
  }
  // Filling the cache only on demand would slow trading long after a restart.
  for (Bytes& stored : to_cache) cache_->offer(std::move(stored));
  return {};
}

// Without this row the heads lead to another root, and so they do when no more are written.
Error SubjectTree::misfit(std::size_t part) {
  fits_ = false;
  WriteBatch batch;
  batch.remove(head_row_key(part / kPartsPerGroup));
  if (auto written = storage_.write(batch); !written) return written.error();
  return error(Code::E_STORAGE_CORRUPT,
               UserMessage("the subjects in part {} of state/ do not match the state root", part));
}

Result<bool> SubjectTree::read_ahead() {
  bool has_read = false;
  for (std::size_t rows = 0; whole_below_ < StateTree::kParts && (!has_read || rows < kRowsAhead);
       ++whole_below_) {
    has_read = has_read || is_unread(whole_below_);
    if (auto there = need(whole_below_); !there) return there.error();
    rows += nodes_.head(whole_below_).rows;
  }
  return has_read;
}

Result<bool> SubjectTree::contains(const Digest& key_hash) {
  const std::size_t part = StateTree::part_of(key_hash);
  if (auto there = need(part); !there) return there.error();
  if (is_spilled(part)) return spilled_->contains(key_hash);
  return nodes_.contains_hash(key_hash);
}

Result<crypto::StateProof> SubjectTree::prove(std::string_view key) {
  if (spilled_) return error(Code::E_STATE, "a state tree in a temporary store cannot prove subjects");
  if (auto there = need(nodes_.part_to_prove(crypto::sha256(key))); !there) return there.error();
  return nodes_.prove(key);
}

Result<void> SubjectTree::apply(std::span<const crypto::HashedStateChange> changes) {
  for (const crypto::HashedStateChange& change : changes) {
    const std::size_t part = StateTree::part_of(change.key_hash);
    if (auto there = need(part); !there) return there;
    changed_.set(part / kPartsPerGroup);
  }
  if (spilled_) return apply_with_spill(changes);
  nodes_.apply(changes);
  return {};
}

Result<void> SubjectTree::apply_with_spill(std::span<const crypto::HashedStateChange> changes) {
  std::vector<crypto::HashedStateChange> in_memory;
  std::map<std::size_t, StatePartHead> heads;
  for (const crypto::HashedStateChange& change : changes) {
    assert(change.value_hash);
    if (const std::size_t part = StateTree::part_of(change.key_hash); is_spilled(part)) {
      CIRCULA_TRY(heads[part], spilled_->put({change.key_hash, *change.value_hash}));
    } else {
      in_memory.push_back(change);
    }
  }
  nodes_.set_heads(heads);
  nodes_.apply(in_memory);
  for (const crypto::HashedStateChange& change : in_memory) {
    CIRCULA_TRY(spill_if_large(StateTree::part_of(change.key_hash)));
  }
  return {};
}

Result<void> SubjectTree::spill_if_large(std::size_t part) {
  if (!spilled_ || nodes_.lacks(part) || nodes_.head(part).rows <= part_rows_max_) return {};
  return spilled_->add(part, nodes_.evict(part).rows());
}

WriteBatch SubjectTree::take_heads() {
  WriteBatch rows;
  if (!fits_) return rows;
  for (std::size_t group = 0; group < kGroups; ++group) {
    if (!changed_.test(group)) continue;
    Bytes heads;
    for (std::size_t place = 0; place < kPartsPerGroup; ++place) {
      const StatePartHead head = nodes_.head(group * kPartsPerGroup + place);
      if (head.rows == 0) continue;
      crypto::put_u8(heads, static_cast<std::uint8_t>(place));
      crypto::put_u32be(heads, head.rows);
      crypto::put_bytes(heads, head.hash.view());
    }
    heads.empty() ? rows.remove(head_row_key(group)) : rows.put(head_row_key(group), heads);
  }
  changed_.reset();
  return rows;
}

}  // namespace circula::ledger
