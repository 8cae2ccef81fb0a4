#include "node/views/coverage_rows.h"

#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::node::views {
namespace {

using ledger::Bytes;
using ledger::ByteView;
using ledger::Result;
using ledger::Seconds;

enum class CoverageTable : std::uint8_t { kWatermark, kSubjects, kTotals, kByEnd, kByGroup };
using CoverageDeltas = std::map<CoverageGroup, std::int64_t>;

void put_coverage_part(Bytes& out, std::string_view text) { crypto::put_bytes(out, text); }
void put_coverage_part(Bytes& out, std::int64_t number) {
  crypto::put_u64be(out, static_cast<std::uint64_t>(number));
}
void put_coverage_part(Bytes& out, CoverageBy by) { crypto::put_u8(out, static_cast<std::uint8_t>(by)); }
void put_coverage_part(Bytes& out, const CoverageGroup& group) {
  put_coverage_part(out,
                    group.figure < CoverageFigure::kMembers ? CoverageBy::kStandard : CoverageBy::kProvince);
  crypto::put_bytes(out, group.code);
  crypto::put_u8(out, 0);
  crypto::put_u8(out, static_cast<std::uint8_t>(group.figure));
}

template <class... Parts>
Bytes coverage_row(CoverageTable table, const Parts&... parts) {
  Bytes row{'s', static_cast<std::uint8_t>(table)};
  (put_coverage_part(row, parts), ...);
  return row;
}

constexpr std::size_t kCoveragePrefixBytes = 2;

CoverageGroup read_coverage_group(crypto::Reader& in) {
  CoverageGroup group;
  (void)in.u8();
  for (std::uint8_t byte = in.u8(); in.ok() && byte != 0; byte = in.u8())
    group.code += static_cast<char>(byte);
  group.figure = static_cast<CoverageFigure>(in.u8());
  return group;
}

Result<std::int64_t> coverage_number(const ledger::WriteBehind& rows, const Bytes& row) {
  CIRCULA_TRY(const auto stored, rows.get(row));
  return stored ? static_cast<std::int64_t>(crypto::Reader(*stored).u64be()) : std::int64_t{0};
}

void set_coverage_number(ledger::WriteBatch& batch, const Bytes& row, std::int64_t number) {
  if (number == 0) return batch.remove(row);
  Bytes value;
  put_coverage_part(value, number);
  batch.put(row, value);
}

// Subtracts the items that ended between the watermark and `time`. Returns the later of the two.
Result<Seconds> subtract_ended(const ledger::WriteBehind& rows, Seconds time, CoverageDeltas& deltas) {
  CIRCULA_TRY(const Seconds watermark, coverage_number(rows, coverage_row(CoverageTable::kWatermark)));
  if (time <= watermark) return watermark;
  const ledger::KeyRange range{coverage_row(CoverageTable::kByEnd, watermark + 1),
                               coverage_row(CoverageTable::kByEnd, time + 1)};
  const auto subtract = [&deltas](ByteView row, ByteView) {
    crypto::Reader in(row.subspan(kCoveragePrefixBytes + sizeof(Seconds)));
    --deltas[read_coverage_group(in)];
    return true;
  };
  CIRCULA_TRY(rows.scan(range, ledger::Direction::kForward, subtract));
  return time;
}

}  // namespace

Result<bool> has_coverage(const ledger::WriteBehind& rows, const ledger::SubjectKey& key) {
  CIRCULA_TRY(const auto stored, rows.get(coverage_row(CoverageTable::kSubjects, key)));
  return stored.has_value();
}

Result<void> put_coverage(ledger::WriteBehind& rows, const ledger::SubjectKey& key, const CoverageEnds& ends,
                          Seconds time) {
  using enum CoverageTable;
  CoverageDeltas deltas;
  CIRCULA_TRY(const Seconds watermark, subtract_ended(rows, time, deltas));
  CIRCULA_TRY(const auto stored, rows.get(coverage_row(kSubjects, key)));
  ledger::WriteBatch batch;
  for (crypto::Reader in(stored ? ByteView(*stored) : ByteView()); in.ok() && in.remaining() > 0;) {
    const auto end = static_cast<Seconds>(in.u64be());
    const CoverageGroup group = read_coverage_group(in);
    batch.remove(coverage_row(kByEnd, end, group, key));
    batch.remove(coverage_row(kByGroup, group, ~end, key));
    if (end > watermark) --deltas[group];
  }
  Bytes current;
  for (const auto& [group, end] : ends) {
    if (end <= watermark) continue;
    put_coverage_part(current, end);
    put_coverage_part(current, group);
    batch.put(coverage_row(kByEnd, end, group, key), {});
    batch.put(coverage_row(kByGroup, group, ~end, key), {});
    ++deltas[group];
  }
  batch.put(coverage_row(kSubjects, key), current);
  for (const auto& [group, delta] : deltas) {
    const Bytes row = coverage_row(kTotals, group);
    CIRCULA_TRY(const std::int64_t total, coverage_number(rows, row));
    set_coverage_number(batch, row, total + delta);
  }
  set_coverage_number(batch, coverage_row(kWatermark), watermark);
  rows.publish(batch);
  return {};
}

Result<CoverageTotals> coverage_totals(const ledger::WriteBehind& rows, CoverageBy by,
                                       const std::string& first_code, std::size_t limit, Seconds now) {
  CoverageDeltas deltas;
  CIRCULA_TRY(subtract_ended(rows, now, deltas));
  ledger::KeyRange range = ledger::KeyRange::prefix(coverage_row(CoverageTable::kTotals, by));
  range.begin = coverage_row(CoverageTable::kTotals, by, first_code);
  CoverageTotals totals;
  const auto add = [&](ByteView row, ByteView value) {
    crypto::Reader in(row.subspan(kCoveragePrefixBytes));
    const CoverageGroup group = read_coverage_group(in);
    const std::int64_t total = static_cast<std::int64_t>(crypto::Reader(value).u64be()) + deltas[group];
    if (total == 0) return true;
    if (totals.by_code.size() == limit && !totals.by_code.contains(group.code)) {
      totals.next = group.code;
      return false;
    }
    totals.by_code[group.code][group.figure] = static_cast<std::uint64_t>(total);
    return true;
  };
  CIRCULA_TRY(rows.scan(range, ledger::Direction::kForward, add));
  return totals;
}

Result<CoverageItems> coverage_items(const ledger::WriteBehind& rows, const CoverageGroup& group,
                                     ByteView start, std::size_t limit, Seconds now) {
  const Bytes prefix = coverage_row(CoverageTable::kByGroup, group);
  ledger::KeyRange range = ledger::KeyRange::prefix(prefix);
  crypto::put_bytes(range.begin, start);
  CoverageItems items;
  const auto add = [&](ByteView row, ByteView) {
    const ByteView place = row.subspan(prefix.size());
    crypto::Reader in(place);
    if (static_cast<Seconds>(~in.u64be()) <= now) return false;
    if (items.keys.size() == limit) {
      items.next.assign(place.begin(), place.end());
      return false;
    }
    items.keys.emplace_back(crypto::as_text(in.bytes(in.remaining())));
    return true;
  };
  CIRCULA_TRY(rows.scan(range, ledger::Direction::kForward, add));
  return items;
}

}  // namespace circula::node::views
