#include "ledger/audit/row_differences.h"

#include <fmt/core.h>

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/audit/audit_threads.h"
#include "ledger/members/chain_family.h"
#include "ledger/state/entry_row.h"
#include "ledger/state/state_rows.h"

namespace circula::ledger {
namespace {

using SortedRows = std::span<const WriteBatch::Change>;
using OptionalValue = std::optional<ByteView>;

std::vector<WriteBatch::Change> changes_in(const WriteBatch& batch) {
  std::vector<WriteBatch::Change> rows;
  rows.reserve(batch.size());
  for (std::size_t at = 0; at < batch.size(); ++at) rows.push_back(batch[at]);
  return rows;
}

std::string_view key_text(const WriteBatch::Change& row) { return crypto::as_text(row.key); }

// Calls visit(key, computed, stored) for each key in `range` that either side has. One scan costs far less than a
// lookup for each row.
template <class Visit>
Result<void> join_rows(SortedRows computed, const Reader& stored, const KeyRange& range, const Visit& visit) {
  auto next = computed.begin();
  const auto join = [&](ByteView key, ByteView value) {
    for (; next != computed.end() && key_text(*next) < crypto::as_text(key); ++next)
      visit(next->key, next->value, OptionalValue());
    const bool is_computed = next != computed.end() && key_text(*next) == crypto::as_text(key);
    visit(key, is_computed ? (next++)->value : OptionalValue(), OptionalValue(value));
    return true;
  };
  CIRCULA_TRY(stored.scan(range, Direction::kForward, join));
  for (; next != computed.end(); ++next) visit(next->key, next->value, OptionalValue());
  return {};
}

// Empty if the row is missing or malformed.
template <class Message>
Message row_message(OptionalValue row) {
  Message message;
  if constexpr (std::same_as<Message, proto::IndexedEntry>) {
    if (row && !decode_entry_row(*row, message)) message.Clear();
  } else if (row && !message.ParseFromArray(row->data(), static_cast<int>(row->size()))) {
    message.Clear();
  }
  return message;
}

std::uint64_t number_in_key(ByteView key) { return crypto::Reader(key.last(sizeof(std::uint64_t))).u64be(); }

// Decodes only the rows whose bytes differ.
class IndexComparison {
 public:
  IndexComparison(const Reader& stored, SortedRows computed) : stored_(stored), computed_(computed) {}

  RowDifferences run(SortedRows chunk) && {
    if (const auto read = compare_all(chunk); !read) found_.unreadable = read.error();
    return std::move(found_);
  }

 private:
  Result<void> compare_all(SortedRows rows) {
    while (!rows.empty()) {
      const char tag = tag_of(rows.front().key);
      const SortedRows alike(rows.begin(), std::ranges::find_if(rows, [tag](const auto& row) {
                               return tag_of(row.key) != tag;
                             }));
      rows = rows.subspan(alike.size());
      if (tag == kHeightTag) continue;
      CIRCULA_TRY(tag == kEntryTag || tag == kBlockTag ? compare_consecutive(alike)
                                                       : compare_scattered(alike));
    }
    return {};
  }

  Result<void> compare_consecutive(SortedRows rows) {
    KeyRange range;
    crypto::put_bytes(range.begin, rows.front().key);
    crypto::put_bytes(range.end, rows.back().key);
    crypto::put_u8(range.end, 0);
    return join_rows(rows, stored_, range, [this](ByteView key, OptionalValue ours, OptionalValue theirs) {
      if (ours) compare(key, *ours, theirs);
    });
  }

  Result<void> compare_scattered(SortedRows rows) {
    for (const WriteBatch::Change& row : rows) {
      CIRCULA_TRY(const auto theirs, stored_.get(row.key));
      compare(row.key, *row.value, theirs);
    }
    return {};
  }

  void compare(ByteView key, ByteView ours, OptionalValue theirs) {
    const char tag = tag_of(key);
    if (theirs && tag == kBlockTag) found_.roots_compared += 2;
    if (theirs && (tag == kEnvelopeTag || crypto::as_text(ours) == crypto::as_text(*theirs))) return;
    if (tag == kBlockTag) return compare_block(number_in_key(key), ours, theirs);
    if (tag == kEntryTag) return compare_entry(number_in_key(key), ours, theirs);
    if (tag == kEventTag) return report_event(key, crypto::Reader(ours).u64be());
    if (tag == kSubjectTag)
      return report_event(crypto::as_text(key.subspan(1)), 0, crypto::Reader(ours).u64be());
    found_.add_row("index", key, theirs ? "differs from re-execution" : "missing from the store");
  }

  void compare_block(std::uint64_t height, ByteView our_row, OptionalValue their_row) {
    if (!their_row) return report("I05", height, "index/ has no row for the block");
    const auto ours = row_message<proto::IndexedBlock>(our_row);
    const auto theirs = row_message<proto::IndexedBlock>(their_row);
    if (theirs.state_root() != ours.state_root())
      report("I05", height, "the node stored a different state root");
    if (theirs.root_after() != ours.root_after())
      report("I05", height, "the node stored a different root hash of the log");
    if (theirs.block_hash() != ours.block_hash() || theirs.first() != ours.first() ||
        theirs.size_after() != ours.size_after() || theirs.time_ms() != ours.time_ms())
      report("I05", height, "the node stored a different block hash, position or time");
  }

  void compare_entry(std::uint64_t index, ByteView our_row, OptionalValue their_row) {
    auto ours = row_message<proto::IndexedEntry>(our_row);
    auto theirs = row_message<proto::IndexedEntry>(their_row);
    // Another version may word its errors differently.
    for (proto::IndexedEntry* entry : {&ours, &theirs}) {
      entry->clear_error_detail();
      entry->clear_error_field();
    }
    if (!their_row || theirs.SerializeAsString() != ours.SerializeAsString())
      return report("I05", ours.height(), "the node stored a different entry or different effects", index);
    if (decode_entry_values(*their_row, theirs) != decode_entry_values(our_row, ours))
      report("I05", ours.height(), "the node stored different values for the change feed", index);
  }

  // The key has only the hash of the subject.
  void report_event(ByteView key, std::uint64_t index) {
    const auto entry = computed_row<proto::IndexedEntry>(kEntryTag, index);
    std::string subject;
    for (const proto::IndexedEffect& effect : entry.effects()) {
      if (crypto::sha256(effect.subject()) == Digest::from(key.subspan(1, Digest::kSize)))
        subject = effect.subject();
    }
    report_event(subject, number_in_key(key), index);
  }

  void report_event(std::string_view subject, std::uint64_t seq, std::uint64_t index) {
    report("I38", computed_row<proto::IndexedEntry>(kEntryTag, index).height(),
           fmt::format("the node stored a different event {} of {}", seq, subject), index);
  }

  void report(const char* rule, std::uint64_t height, std::string text,
              std::optional<std::uint64_t> entry = {}) {
    found_.findings.add({rule, height, entry, std::move(text),
                         computed_row<proto::IndexedBlock>(kBlockTag, height).time_ms()});
  }

  template <class Message>
  [[nodiscard]] Message computed_row(char tag, std::uint64_t number) const {
    Bytes key = row_tag(tag);
    crypto::put_u64be(key, number);
    const auto rows = std::ranges::equal_range(computed_, crypto::as_text(key), {}, key_text);
    return row_message<Message>(rows.empty() ? OptionalValue() : rows.front().value);
  }

  const Reader& stored_;
  const SortedRows computed_;
  RowDifferences found_;
};

// As join_rows(), for all rows of two stores.
template <class Visit>
Result<void> join_stores(const Reader& computed, const Reader& stored, const Visit& visit) {
  constexpr std::size_t kPageBytes = 1 << 20;
  KeyRange range;
  do {
    range.begin = std::exchange(range.end, {});
    WriteBatch page;
    const auto add = [&](ByteView key, ByteView value) {
      page.size_bytes() < kPageBytes ? page.put(key, value) : crypto::put_bytes(range.end, key);
      return range.end.empty();
    };
    CIRCULA_TRY(computed.scan(KeyRange{range.begin, {}}, Direction::kForward, add));
    CIRCULA_TRY(join_rows(changes_in(page), stored, range, visit));
  } while (!range.end.empty());
  return {};
}

}  // namespace

void RowDifferences::add_row(std::string_view instance, ByteView key, std::string_view what,
                             std::uint64_t height) {
  const std::string row = fmt::format("{}/: row {}", instance, crypto::to_hex(key));
  findings.add({"I05", height, {}, row + ": " + std::string(what)});
}

void RowDifferences::append(const RowDifferences& later) {
  if (unreadable) return;
  findings.append(later.findings);
  roots_compared += later.roots_compared;
  unreadable = later.unreadable;
}

RowDifferences compare_index_rows(const Reader& stored, const WriteBatch& computed) {
  const auto rows = changes_in(computed);
  const auto compare = [&](SortedRows chunk) { return IndexComparison(stored, rows).run(chunk); };
  RowDifferences all;
  for (const RowDifferences& found : map_chunks(rows, compare)) all.append(found);
  return all;
}

RowDifferences compare_state_rows(const Reader& stored, const Reader& computed, const Position& position) {
  const KeyRange expired{row_tag(kSpentRows), spent_row_key({expiry_hour(position.time_ms), {}})};
  RowDifferences found;
  const auto compare = [&](ByteView key, OptionalValue ours, OptionalValue theirs) {
    // A node checks its tree heads against the state root at each start, and its ids show how far it has dropped them.
    if (tag_of(key) == kHeadRows || (tag_of(key) == kDroppedRow && key.size() == 1)) return;
    const auto find = [&](const char* what) { found.add_row("state", key, what, position.height); };
    if (!ours) return find("not produced by re-execution");
    if (!theirs && !expired.contains(key)) find("missing from the store");
    if (theirs && crypto::as_text(*ours) != crypto::as_text(*theirs)) find("differs from re-execution");
  };
  if (const auto read = join_stores(computed, stored, compare); !read) found.unreadable = read.error();
  return found;
}

}  // namespace circula::ledger
