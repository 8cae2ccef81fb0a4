#include "ledger/state/state.h"

#include <mutex>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/state/state_rows.h"

namespace circula::ledger {
namespace {

constexpr std::uint64_t kHourMs = 3600ULL * 1000;
constexpr std::size_t kIdsAtOnce = 4096;  // read in a few milliseconds

// An hour that ends may leave millions of ids. Five go for every four entries of the log, which has one for each id
// that is spent: so they get fewer, and no block takes much longer than it would. They go in portions, since finding
// the first one seeks in every file of the store.
constexpr std::uint64_t kEntriesAPortion = 256;
constexpr std::size_t kIdsAPortion = 320;

// Ids that expire in an earlier hour than this have expired.
std::uint32_t hour_of(std::uint64_t time_ms) { return static_cast<std::uint32_t>(time_ms / kHourMs); }

// Organisations, keys and the chain's configuration: admission and execution ask for them with every record.
bool is_kept(SubjectKind kind) {
  return kind == SubjectKind::kOrg || kind == SubjectKind::kKey || kind == SubjectKind::kConfig;
}

}  // namespace

Bytes Position::encode() const {
  Bytes out;
  crypto::put_u64be(out, height);
  crypto::put_u64be(out, term);
  crypto::put_u64be(out, time_ms);
  crypto::put_bytes(out, block_hash.view());
  crypto::put_bytes(out, log.serialise());
  return out;
}

Result<Position> Position::decode(ByteView bytes) {
  crypto::Reader in(bytes);
  Position position;
  position.height = in.u64be();
  position.term = in.u64be();
  position.time_ms = in.u64be();
  position.block_hash = in.fixed<Digest>();
  auto log = crypto::CompactRange::parse(in.bytes(in.remaining()));
  if (!in.ok() || !log) return error(Code::E_STORAGE_CORRUPT, "the stored chain position is malformed");
  position.log = std::move(*log);
  return position;
}

Result<std::unique_ptr<State>> State::open(Storage& storage, const StateStart& start) {
  std::unique_ptr<State> state(new State(storage, start));
  if (auto loaded = state->load(start); !loaded) return loaded.error();
  return state;
}

Result<void> State::load(const StateStart& start) {
  dropped_below_ = row_tag(kSpentRows);
  auto stored = storage_.get(row_tag(kPositionRow));
  if (!stored) return stored.error();
  if (!*stored) {
    // The position is written with the rows: without it there are none, or they are not to be built upon.
    auto any = storage_.first(KeyRange::all());
    if (!any) return any.error();
    if (*any) return error(Code::E_STORAGE_CORRUPT, "state/ contains rows but no chain position");
    spent_.set_whole();
    return {};
  }
  auto position = Position::decode(**stored);
  if (!position) return position.error();
  position_ = std::move(*position);
  time_ms_ = position_->time_ms;
  auto secret = storage_.get(row_tag(kSecretRow));
  if (!secret) return secret.error();
  if (*secret) {
    if ((*secret)->size() != Digest::kSize)
      return error(Code::E_STORAGE_CORRUPT, "the stored node secret is malformed");
    secret_ = NodeSecret(Digest::from(**secret));
  }

  auto dropped = storage_.get(row_tag(kDroppedRow));
  if (!dropped) return dropped.error();
  // Whatever the row says, nothing but ids is dropped.
  dropped_below_ = std::max(dropped->value_or(Bytes()), dropped_below_);

  Result<std::optional<Digest>> root = std::optional<Digest>();
  if (start.root_of) root = start.root_of(position_->height);
  if (!root) return root.error();
  if (auto loaded = tree_.load(*root, start.progress); !loaded) return loaded;

  spent_.drop_before(hour_of(time_ms_));
  unread_ids_ = KeyRange::prefix(row_tag(kSpentRows));
  crypto::put_u32be(unread_ids_->begin, hour_of(time_ms_));
  return read_some_ids();
}

// From the last hour down to the present one, or to the one at which there is no more room. What has been spent since
// the start is in the filter already.
Result<void> State::read_some_ids() {
  std::size_t count = 0;
  std::optional<KeyRange> rest;
  auto scanned = storage_.scan(*unread_ids_, Direction::kReverse, [&](ByteView key, ByteView) {
    crypto::Reader in(key.subspan(1));
    const std::uint32_t hour = in.u32be();
    if (!spent_.add({hour, in.fixed<Digest>()})) return false;
    if (++count == kIdsAtOnce) rest = KeyRange{unread_ids_->begin, {key.begin(), key.end()}};
    return !rest;
  });
  if (!scanned) return scanned;
  unread_ids_ = std::move(rest);
  if (!unread_ids_) spent_.set_whole();
  return {};
}

// The tree first: a block waits much longer for a part of it than for the row of an id.
Result<bool> State::read_ahead() {
  if (auto has_read = tree_.read_ahead(); !has_read || *has_read) return has_read;
  if (!unread_ids_) return false;
  if (auto done = read_some_ids(); !done) return done.error();
  return true;
}

Result<std::optional<Subject>> State::subject(const SubjectKey& key) const {
  if (const SubjectPtr known = kept(key)) return std::optional(*known);
  const std::uint64_t publications = publications_;
  const auto row = rows_.get(subject_row_key(crypto::sha256(key)));
  if (!row) return row.error();
  if (!*row) return std::optional<Subject>();
  auto subject = subject_in(key, **row, publications);
  if (!subject) return subject.error();
  return std::optional(std::move(*subject));
}

// Most new records ask for what is not there yet, and the tree knows that.
Result<SubjectPtr> State::find(const SubjectKey& key) {
  if (SubjectPtr known = kept(key)) return known;
  const auto shared = [&](ByteView row) -> Result<SubjectPtr> {
    auto subject = subject_in(key, row, publications_);
    if (!subject) return subject.error();
    return std::make_shared<const Subject>(std::move(*subject));
  };
  if (const auto cached = cache_.find(key)) return shared(*cached);
  const Digest key_hash = crypto::sha256(key);
  const auto there = tree_.contains(key_hash);
  if (!there) return there.error();
  if (!*there) return SubjectPtr();
  const auto stored = rows_.get(subject_row_key(key_hash));
  if (!stored) return stored.error();
  if (!*stored) return error(Code::E_STORAGE_CORRUPT, UserMessage("state/ is missing the row of {}", key));
  auto subject = shared(**stored);
  if (subject) cache_.put(key, **stored);
  return subject;
}

SubjectPtr State::kept(const SubjectKey& key) const {
  const std::shared_lock lock(kept_mutex_);
  const auto found = kept_.find(key);
  return found == kept_.end() ? nullptr : found->second;
}

Result<Subject> State::subject_in(const SubjectKey& key, ByteView bytes, std::uint64_t publications) const {
  auto row = decode_subject_row(bytes);
  if (!row) return row.error();
  if (is_kept(row->subject.kind)) {
    const std::unique_lock lock(kept_mutex_);
    // What was published meanwhile may have changed it.
    if (publications == publications_) {
      if (kept_.size() >= kKeptMax) kept_.clear();
      kept_.emplace(key, std::make_shared<const Subject>(row->subject));
    }
  }
  return std::move(row->subject);
}

Result<bool> State::is_spent(const SpentId& id) const {
  if (!may_be_spent(id)) return false;
  auto stored = rows_.get(spent_row_key(id));
  if (!stored) return stored.error();
  return stored->has_value();
}

Result<std::vector<DueRow>> State::due_until(std::uint64_t time_ms, std::size_t limit) const {
  std::vector<DueRow> due;
  if (time_ms < due_from_ms_) return due;
  KeyRange range{row_tag(kDueRows), row_tag(kDueRows)};
  crypto::put_u64be(range.begin, due_from_ms_);
  crypto::put_u64be(range.end, time_ms + 1);
  Result<void> outcome;
  auto scanned = rows_.scan(range, Direction::kForward, [&](ByteView key, ByteView) {
    auto row = decode_due_row(key);
    if (!row) {
      outcome = row.error();
      return false;
    }
    due.push_back(std::move(*row));
    return due.size() < limit;
  });
  if (!scanned) return scanned.error();
  if (!outcome) return outcome.error();
  return due;
}

Result<std::optional<DueRow>> State::due_from(Bytes from, std::uint64_t time_ms) const {
  KeyRange range{std::move(from), row_tag(kDueRows)};
  crypto::put_u64be(range.end, time_ms + 1);
  Bytes first;
  CIRCULA_TRY(rows_.scan(range, Direction::kForward, [&](ByteView key, ByteView) {
    first.assign(key.begin(), key.end());
    return false;
  }));
  if (first.empty()) return std::optional<DueRow>();
  CIRCULA_TRY(auto row, decode_due_row(first));
  return std::optional(std::move(row));
}

Result<std::optional<std::uint64_t>> State::next_due_ms() const {
  if (!is_due_then_) {
    auto rows = due_until(kNever - 1, 1);
    if (!rows) return rows.error();
    due_from_ms_ = rows->empty() ? kNever : rows->front().time_ms;
    is_due_then_ = true;
  }
  return due_from_ms_ == kNever ? std::nullopt : std::optional(due_from_ms_);
}

// Over the values themselves: their hashes stand in proofs. A node that began with a snapshot has the same
// ones, while what stands beside them in a row is bound to no root. Whoever can guess all of them knows as
// much as the nodes, until the first record comes that it does not hold.
Result<NodeSecret> State::first_secret() const {
  crypto::Sha256 hash;
  auto scanned =
      rows_.scan(KeyRange::prefix(row_tag(kSubjectRows)), Direction::kForward, [&](ByteView, ByteView row) {
        crypto::Reader in(row);
        (void)in.bytes(in.u16be());
        const std::uint32_t size = in.u32be();
        Bytes length;
        crypto::put_u32be(length, size);
        hash.update(length).update(in.bytes(size));
        return true;
      });
  if (!scanned) return scanned.error();
  return NodeSecret(hash.finish());
}

Result<Digest> State::apply(const StateChanges& changes) {
  std::vector<crypto::HashedStateChange> hashed;
  hashed.reserve(changes.subjects.size());
  for (const auto& [key, subject] : changes.subjects) {
    hashed.push_back({crypto::sha256(key), crypto::sha256(subject.value())});
  }
  if (auto applied = tree_.apply(hashed); !applied) return applied.error();
  return tree().root();
}

void State::set_aside() {
  rows_.publish(tree_.take_heads());
  rows_.set_aside();
}

Result<void> State::flush() {
  if (auto earlier = write_aside(); !earlier) return earlier;
  set_aside();
  return write_aside();
}

void State::publish(const StateChanges& changes, const Position& position) {
  constexpr std::size_t kUsualRowBytes = 256;
  WriteBatch rows;
  const std::size_t count = changes.subjects.size() + changes.due.size() + changes.spent.size() + 2;
  rows.reserve(count, count * kUsualRowBytes);
  for (const auto& [key, subject] : changes.subjects) {
    const Bytes row = encode_subject_row(key, subject);
    rows.put(subject_row_key(crypto::sha256(key)), row);
    cache_.renew(key, row);
  }
  for (const auto& [row, added] : changes.due) {
    added ? rows.put(due_row_key(row), {}) : rows.remove(due_row_key(row));
    if (row.time_ms > due_from_ms_) continue;
    due_from_ms_ = row.time_ms;
    is_due_then_ = added;
  }
  for (const auto& [id, log_index] : changes.spent) {
    Bytes index;
    crypto::put_u64be(index, log_index);
    rows.put(spent_row_key(id), index);
    spent_.add(id);
  }
  spent_.drop_before(hour_of(position.time_ms));
  const std::uint64_t portions =
      position_ ? position.log.size() / kEntriesAPortion - position_->log.size() / kEntriesAPortion : 0;
  for (std::uint64_t done = 0; done < portions; ++done) drop_expired(position.time_ms, rows);
  rows.put(row_tag(kPositionRow), position.encode());
  if (changes.secret) rows.put(row_tag(kSecretRow), changes.secret->value().view());
  position_ = position;
  secret_ = changes.secret;
  time_ms_ = position.time_ms;
  const std::unique_lock lock(kept_mutex_);
  rows_.publish(rows);
  ++publications_;
  for (const auto& [key, subject] : changes.subjects) {
    if (is_kept(subject.kind)) kept_.erase(key);
  }
}

void State::drop_expired(std::uint64_t time_ms, WriteBatch& rows) {
  if (hour_of(time_ms) <= dropped_hour_) return;
  KeyRange range{dropped_below_, row_tag(kSpentRows)};
  crypto::put_u32be(range.end, hour_of(time_ms));
  std::size_t dropped = 0;
  // A row that cannot be read now is dropped with a later block; nothing that executes looks at it.
  const auto scanned = rows_.scan(range, Direction::kForward, [&](ByteView key, ByteView) {
    rows.remove(key);
    dropped_below_.assign(key.begin(), key.end());
    dropped_below_.push_back(0);  // behind it: scans see it until the block is published
    return ++dropped < kIdsAPortion;
  });
  if (scanned && dropped < kIdsAPortion) dropped_hour_ = hour_of(time_ms);
  if (dropped > 0) rows.put(row_tag(kDroppedRow), dropped_below_);
}

}  // namespace circula::ledger
