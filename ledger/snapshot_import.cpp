#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/decisions/resolution.h"
#include "ledger/families.h"
#include "ledger/format/canonical.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/faults.h"
#include "ledger/members/govern.h"
#include "ledger/snapshot.h"
#include "ledger/state/state_rows.h"
#include "ledger/values/feature.h"

namespace circula::ledger {
namespace {

constexpr char kMarks = 'm';  // of parts that are here; gone when the state is whole
constexpr std::size_t kPartBytesMax = std::size_t{64} << 20;  // in memory: 4,000 of the largest subjects
constexpr std::size_t kRowOverheadBytes = 100;
constexpr std::size_t kBatchRows = 10'000;
constexpr std::string_view kReplayPrefix = "replay/";

// Whether the subject can be as it was when the work is done: a decision that too few agree to stays open.
bool may_change_nothing(const DueRow& due) {
  return due.rule == kDueVetoWindowOver || due.rule == kDueResolutionWindowOver;
}

Error lie(const UserMessage& detail) {
  return error(Code::E_PROOF, UserMessage("invalid snapshot: {}", detail));
}

Bytes part_mark(std::size_t part) {
  Bytes key = row_tag(kMarks);
  crypto::put_u32be(key, static_cast<std::uint32_t>(part));
  return key;
}

// What a mark says: the node, and of which level.
Bytes mark_of(const crypto::StateNode& node, unsigned part_bits) {
  Bytes bytes;
  crypto::put_u8(bytes, static_cast<std::uint8_t>(part_bits));
  crypto::put_u8(bytes, static_cast<std::uint8_t>(node.kind));
  crypto::put_bytes(bytes, node.hash.view());
  return bytes;
}

// The first key of the n-th of 2^bits equal ranges of subjects; past the last one the end of all.
Bytes part_begin(std::size_t part, unsigned bits) {
  if (part >> bits != 0) return row_tag(kSubjectRows + 1);
  Bytes key = row_tag(kSubjectRows);
  const std::uint32_t prefix = bits == 0 ? 0 : static_cast<std::uint32_t>(part << (32 - bits));
  crypto::put_u32be(key, prefix);
  return key;
}

KeyRange hour_range(std::uint32_t hour) {
  KeyRange range{row_tag(kSpentRows), row_tag(kSpentRows)};
  crypto::put_u32be(range.begin, hour);
  crypto::put_u32be(range.end, hour + 1);
  return range;
}

}  // namespace

Result<SnapshotImport> SnapshotImport::begin(Storage& state, proto::SnapshotHead head,
                                             const std::optional<NodeSecret>& secret) {
  SnapshotImport import(state);
  import.head_ = std::move(head);
  import.secret_ = secret;
  if (auto good = import.check_head(); !good) return good.error();
  if (auto dropped = import.drop_marks_of_other_parts(); !dropped) return dropped.error();
  if (auto begun = import.advance(); !begun) return begun.error();
  return import;
}

Result<void> SnapshotImport::check_head() {
  const auto entry = decode_entry(crypto::as_bytes(head_.entry()));
  const auto* block = entry ? std::get_if<BlockEntry>(&*entry) : nullptr;
  auto log = crypto::CompactRange::parse(crypto::as_bytes(head_.log()));
  if (block == nullptr || !log) return lie("the block entry or the log is missing or malformed");
  block_ = *block;
  log_ = std::move(*log);
  if (rule_book().find(block_.rules) == nullptr)
    return error(Code::E_FORMAT_VERSION, UserMessage("the chain requires rules {}, which this binary does "
                                                     "not support; install a newer version of circula",
                                                     block_.rules));
  if (block_.first + block_.entries + 1 != log_.size())
    return lie("the block entry is not the last entry of the log");
  const bool has_secret = has_feature(block_.rules, Feature::kBlinding);
  if (secret_.has_value() != has_secret || (has_secret && secret_->hash() != block_.secret_hash))
    return lie("the node secret does not match the block");

  // The tail completes the full tiles before it to the log.
  const std::uint64_t tail = log_.size() & ((std::uint64_t{1} << kStoredLevel) - 1);
  if (static_cast<std::uint64_t>(head_.tail_size()) != tail)
    return lie("the log's last tile has the wrong number of entries");
  crypto::CompactRange rebuilt = log_.full_subtrees(kStoredLevel);
  for (const std::string& leaf : head_.tail()) rebuilt.append(crypto::leaf_hash(crypto::as_bytes(leaf)));
  if (!(rebuilt == log_) || (tail > 0 && head_.tail(static_cast<int>(tail) - 1) != head_.entry()))
    return lie("the last tile does not match the log");

  if (head_.part_bits() > kSnapshotPartBitsMax || head_.parts().size() != crypto::StateNode::kSize
                                                                              << head_.part_bits())
    return lie("wrong number of parts");
  crypto::Reader in(crypto::as_bytes(head_.parts()));
  while (in.remaining() > 0) {
    const std::uint8_t kind = in.u8();
    if (kind > static_cast<std::uint8_t>(crypto::StateNode::Kind::kInner))
      return lie("a part has an unknown kind");
    parts_.push_back({static_cast<crypto::StateNode::Kind>(kind), in.fixed<Digest>()});
  }
  if (crypto::state_root_of(parts_) != block_.state_root) return lie("the parts do not match the state root");
  return {};
}

KeyRange SnapshotImport::part_range(std::size_t part) const {
  return {part_begin(part, head_.part_bits()), part_begin(part + 1, head_.part_bits())};
}

// Parts of another size overlap these: no mark would show which of them have been written over. So all marks
// are of one size.
Result<void> SnapshotImport::drop_marks_of_other_parts() {
  const KeyRange marks = KeyRange::prefix(row_tag(kMarks));
  auto mark = state_->first(marks);
  if (!mark) return mark.error();
  if (!*mark || (*mark)->value.front() == head_.part_bits()) return {};
  return replace(marks, {});
}

// Of this snapshot, or of an earlier one in which the part was the same.
Result<bool> SnapshotImport::has_part(std::size_t part) const {
  auto mark = state_->get(part_mark(part));
  if (!mark) return mark.error();
  return *mark && **mark == mark_of(parts_[part], head_.part_bits());
}

Result<void> SnapshotImport::advance() {
  wanted_.reset();
  received_.clear();
  received_bytes_ = 0;
  ids_.clear();
  for (; part_ < parts_.size(); ++part_) {
    auto here = has_part(part_);
    if (!here) return here.error();
    if (*here) continue;
    wanted_ = part_range(part_);
    return {};
  }
  if (!std::exchange(derived_, true)) {
    if (auto done = derive(); !done) return done;
  }
  if (hour_ < hours_.size()) wanted_ = hour_range(hours_[hour_].hour);
  return {};
}

Result<void> SnapshotImport::take(const proto::SnapshotRows& rows) {
  assert(wanted_);
  const bool is_part = part_ < parts_.size();
  WriteBatch ids;
  for (const proto::SnapshotRow& row : rows.rows()) {
    const ByteView key = crypto::as_bytes(row.key()), value = crypto::as_bytes(row.value());
    if (!wanted_->contains(key)) return lie("a row is outside the requested range");
    if (is_part) {
      received_.push_back({Bytes(key.begin(), key.end()), Bytes(value.begin(), value.end())});
      received_bytes_ += key.size() + value.size() + kRowOverheadBytes;
    } else {
      if (auto taken = take_id(key, value); !taken) return taken;
      ids.put(key, value);
    }
    wanted_->begin = {key.begin(), key.end()};
    wanted_->begin.push_back(0);  // the next possible key
  }
  if (received_bytes_ > kPartBytesMax) return lie("a part exceeds the size limit");
  if (!ids.empty()) {
    if (auto written = state_->write(ids); !written) return written;
  }
  if (rows.more())
    return rows.rows().empty() ? lie("an empty page claims that more rows follow") : Result<void>();
  if (auto kept = is_part ? keep_part() : check_hour(); !kept) return kept;
  return advance();
}

// All rows of the range become those of the batch.
Result<void> SnapshotImport::replace(const KeyRange& range, const WriteBatch& batch) {
  WriteBatch whole;
  auto scanned = state_->scan(range, Direction::kForward, [&](ByteView key, ByteView) {
    whole.remove(key);
    return true;
  });
  if (!scanned) return scanned;
  whole.append(batch);
  return state_->write(whole);
}

// There may be millions, and nothing is lost when only some are gone.
Result<void> SnapshotImport::clear(KeyRange range) {
  constexpr std::size_t kRowsAtOnce = 10'000;
  while (true) {
    WriteBatch batch;
    std::size_t rows = 0;
    auto scanned = state_->scan(range, Direction::kForward, [&](ByteView key, ByteView) {
      batch.remove(key);
      range.begin.assign(key.begin(), key.end());
      return ++rows < kRowsAtOnce;
    });
    if (!scanned || rows == 0) return scanned;
    if (auto written = state_->write(batch); !written) return written;
    range.begin.push_back(0);
  }
}

Result<void> SnapshotImport::keep_part() {
  std::vector<crypto::StateRow> hashed;
  WriteBatch batch;
  for (const Row& row : received_) {
    auto subject = decode_subject_row(row.value);
    if (!subject) return lie(subject.error().detail);
    const Digest key_hash = crypto::sha256(subject->key);
    if (row.key != subject_row_key(key_hash)) return lie("a subject is stored under the wrong key");
    hashed.push_back({key_hash, crypto::sha256(subject->value)});
    batch.put(row.key, row.value);
  }
  if (crypto::state_node(hashed, head_.part_bits()) != parts_[part_])
    return lie(UserMessage("part {} does not match the state root", part_));
  batch.put(part_mark(part_), mark_of(parts_[part_], head_.part_bits()));
  if (auto written = replace(part_range(part_), batch); !written) return written;
  ++part_;
  return {};
}

// What follows from the subjects: due work that lies ahead, and which spent ids are still of use.
Result<void> SnapshotImport::derive() {
  const Rules* rules = rule_book().find(block_.rules);
  for (const char tag : {kDueRows, kSpentRows, kHeadRows}) {  // of an earlier attempt
    if (auto cleared = clear(KeyRange::prefix(row_tag(tag))); !cleared) return cleared;
  }
  WriteBatch due;
  Result<void> outcome;
  const SubjectKey faults = faults_key();
  std::set<SubjectKey> failed;
  std::map<SubjectKey, SubjectKey> overdue;  // the subjects of expired deadlines, by failed_deadline_key()
  auto scanned = state_->scan(
      KeyRange::prefix(row_tag(kSubjectRows)), Direction::kForward, [&](ByteView, ByteView value) {
        auto row = decode_subject_row(value);
        if (!row) {
          outcome = row.error();
          return false;
        }
        for (const DueRow& each : rules->due_rows(row->key, row->subject.fields)) {
          if (each.time_ms > block_.time_ms) {
            due.put(due_row_key(each), {});
          } else if (!may_change_nothing(each)) {
            overdue.emplace(failed_deadline_key(each), row->key);
          }
        }
        if (row->key.starts_with(faults)) failed.insert(row->key);
        if (!row->key.starts_with(kReplayPrefix)) return true;
        const auto hour = crypto::u64_from_decimal(std::string_view(row->key).substr(kReplayPrefix.size()));
        if (hour && *hour >= expiry_hour(block_.time_ms))
          hours_.push_back({static_cast<std::uint32_t>(*hour), row->subject.history});
        return true;
      });
  if (!scanned) return scanned;
  if (!outcome) return outcome;
  // A processed deadline has changed its subject, or has failed. Any other waits for the next block.
  for (const auto& [marker, subject] : overdue) {
    if (!failed.contains(marker))
      return lie(UserMessage("an expired deadline of {} has not been processed", subject));
  }
  std::ranges::sort(hours_, {}, &SpentHour::hour);
  return state_->write(due);
}

// An hour may have millions: the rows are written as they come, and must come out right in the end.
Result<void> SnapshotImport::take_id(ByteView key, ByteView value) {
  if (key.size() != 5 + Digest::kSize || value.size() != 8) return lie("an executed record id is malformed");
  if (ids_.size() >= hours_[hour_].history.size())
    return lie("there are more record ids than executed records");
  ids_.emplace_back(crypto::Reader(value).u64be(), Digest::from(key.subspan(5)));
  return {};
}

// The history of an hour commits to its ids in the order of their entries.
Result<void> SnapshotImport::check_hour() {
  const SpentHour& hour = hours_[hour_];
  std::ranges::sort(ids_);
  crypto::CompactRange history;
  for (const auto& [log_index, id] : ids_)
    history.append(history_leaf(log_index, spent_effect(id, history.size())));
  if (!(history == hour.history))
    return lie(UserMessage("the ids of records expiring in hour {} do not match the state", hour.hour));
  ++hour_;
  return {};
}

Result<void> SnapshotImport::finish(Storage& index, const Digest& chain_id) {
  assert(!wanted_);
  IndexWriter rows;
  LogIndex writer(index);
  // Rows that execution has written, before the node skipped ahead, say more than these.
  auto first = writer.block(0);
  if (!first) return first.error();
  if (!*first) {
    proto::IndexedBlock genesis;
    genesis.set_block_hash(std::string(chain_id.text()));
    rows.add_block(0, genesis);
  }
  for (int at = 0; at < head_.tail_size(); ++at) {
    const std::uint64_t log_index = log_.size() - static_cast<std::uint64_t>(head_.tail_size() - at);
    auto known = writer.entry(log_index);
    if (!known) return known.error();
    if (*known) continue;
    proto::IndexedEntry entry;
    entry.set_entry(head_.tail(at));
    rows.add_entry(log_index, entry);
  }
  const auto add_head = [&](unsigned level, std::uint64_t n, const Digest& head) {
    rows.add_log_head(level, n, head);
  };
  crypto::CompactRange tiles = log_.full_subtrees(kStoredLevel);
  tiles.visit_frontier(add_head);
  for (const std::string& leaf : head_.tail())
    tiles.append(crypto::leaf_hash(crypto::as_bytes(leaf)), add_head);
  const auto add_subject = [&](ByteView value) -> Result<void> {
    CIRCULA_TRY(const auto row, decode_subject_row(value));
    if (kind_of(row.key) == SubjectKind::kReplay) return {};
    CIRCULA_TRY(const auto known, writer.history(row.key, 0, 1));
    if (known.empty()) rows.add_subject(row.key);
    return {};
  };
  std::size_t subjects = 0;
  Result<void> outcome;
  auto scanned = state_->scan(KeyRange::prefix(row_tag(kSubjectRows)), Direction::kForward,
                              [&](ByteView, ByteView value) {
                                outcome = add_subject(value);
                                if (!outcome) return false;
                                if (++subjects % kBatchRows != 0) return true;
                                writer.publish(std::exchange(rows, {}).rows());
                                outcome = writer.flush();
                                return outcome.has_value();
                              });
  if (!scanned) return scanned;
  if (!outcome) return outcome;
  proto::IndexedBlock row;
  row.set_first(block_.first);
  row.set_size_after(log_.size());
  row.set_root_after(std::string(log_.root().text()));
  row.set_block_hash(std::string(block_.block_hash.text()));
  row.set_time_ms(block_.time_ms);
  row.set_state_root(std::string(block_.state_root.text()));
  rows.add_block(block_.height, row);
  writer.publish(rows.rows());
  if (auto flushed = writer.flush(); !flushed) return flushed;

  WriteBatch last;
  last.put(row_tag(kPositionRow),
           Position{block_.height, block_.term, block_.time_ms, block_.block_hash, log_}.encode());
  if (secret_) last.put(row_tag(kSecretRow), secret_->value().view());
  return replace(KeyRange::prefix(row_tag(kMarks)), last);
}

}  // namespace circula::ledger
