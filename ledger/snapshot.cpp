#include "ledger/snapshot.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/state/state_rows.h"

namespace circula::ledger {
namespace {

std::string text(ByteView bytes) { return std::string(crypto::as_text(bytes)); }

bool travels(const KeyRange& range) {
  return !range.begin.empty() && !range.end.empty() &&
         (range.begin.front() == kSubjectRows || range.begin.front() == kSpentRows) &&
         range.end <= row_tag(static_cast<char>(range.begin.front() + 1));
}

}  // namespace

Result<proto::SnapshotRows> StateSnapshot::read(const KeyRange& range) const {
  if (!travels(range))
    return error(Code::E_FORMAT, "a snapshot range can cover only subjects or executed record ids", "range");
  proto::SnapshotRows answer;
  std::size_t bytes = 0;
  auto scanned = rows->scan(range, Direction::kForward, [&](ByteView key, ByteView value) {
    if (bytes >= kSnapshotMessageBytes) {
      answer.set_more(true);
      return false;
    }
    proto::SnapshotRow& row = *answer.add_rows();
    row.set_key(text(key));
    row.set_value(text(value));
    bytes += key.size() + value.size();
    return true;
  });
  if (!scanned) return scanned.error();
  return answer;
}

Result<StateSnapshot> take_snapshot(Ledger& ledger, std::uint64_t rows_per_part) {
  const Position& position = ledger.position();
  auto due_ms = ledger.next_due_ms();
  if (!due_ms) return due_ms.error();
  if (*due_ms && **due_ms <= position.time_ms)
    return error(Code::E_UNAVAILABLE, "cannot take a snapshot while deadline processing is pending");
  if (auto flushed = ledger.flush(); !flushed) return flushed.error();

  StateSnapshot snapshot;
  snapshot.secret = ledger.secret();
  const std::uint64_t size = position.log.size();
  auto entry = ledger.index().entry(size - 1);
  if (!entry) return entry.error();
  if (!*entry) return error(Code::E_STORAGE_CORRUPT, "index/ is missing the entry of the latest block");
  snapshot.head.set_entry((*entry)->entry());
  snapshot.head.set_log(text(position.log.serialise()));
  const std::uint64_t tail = size & ~((std::uint64_t{1} << kStoredLevel) - 1);
  auto read = ledger.index().entries(tail, [&](std::uint64_t index, const proto::IndexedEntry& row) {
    if (index < size) snapshot.head.add_tail(row.entry());
    return index + 1 < size;
  });
  if (!read) return read.error();

  const crypto::StateTree& tree = ledger.state_tree();
  static_assert(kSnapshotPartBitsMax <= crypto::StateTree::kLevels);
  unsigned bits = 0;
  while (bits < kSnapshotPartBitsMax && (tree.size() >> bits) > rows_per_part) ++bits;
  snapshot.head.set_part_bits(bits);
  Bytes parts;
  for (const crypto::StateNode& node : tree.level(bits)) {
    crypto::put_u8(parts, static_cast<std::uint8_t>(node.kind));
    crypto::put_bytes(parts, node.hash.view());
  }
  snapshot.head.set_parts(text(parts));
  auto rows = ledger.state_rows();
  if (!rows) return rows.error();
  snapshot.rows = std::move(*rows);
  return snapshot;
}

}  // namespace circula::ledger
