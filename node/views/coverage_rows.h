// Counts of titles and organisations by standard or province, where each item counts until its own end.
//
// Expiry writes no ledger entry. The totals therefore count the items that end after a watermark, and a query
// subtracts those that have ended since. Each update advances the watermark.
//
// Rows, after 's'. A group is u8 is province || code || 0 || u8 figure.
//   0                                  u64be watermark
//   1 || key                           (u64be end || group)*
//   2 || group                         u64be total
//   3 || u64be end || group || key     nothing
//   4 || group || u64be ~end || key    nothing
//
// Thread rule: as in view.h.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "ledger/format/subject_key.h"
#include "ledger/storage/write_behind.h"
#include "ledger/values/calendar.h"

namespace circula::node::views {

enum class CoverageFigure : std::uint8_t { kClaimed, kAttested, kMembers, kWithCdo };
enum class CoverageBy : std::uint8_t { kStandard, kProvince };

struct CoverageGroup {
  std::string code;  // of a standard or a province
  CoverageFigure figure{};
  auto operator<=>(const CoverageGroup&) const = default;
};

// The groups of one title or organisation, each with an exclusive end.
using CoverageEnds = std::map<CoverageGroup, ledger::Seconds>;

// Whether put_coverage() was ever called for the key.
[[nodiscard]] ledger::Result<bool> has_coverage(const ledger::WriteBehind& rows,
                                                const ledger::SubjectKey& key);
// Replaces the key's groups. REQUIRES: the ledger has reached `time`.
[[nodiscard]] ledger::Result<void> put_coverage(ledger::WriteBehind& rows, const ledger::SubjectKey& key,
                                                const CoverageEnds& ends, ledger::Seconds time);

struct CoverageTotals {
  std::map<std::string, std::map<CoverageFigure, std::uint64_t>> by_code;  // without zeros
  std::string next;                                                        // the first code of the next page
};
[[nodiscard]] ledger::Result<CoverageTotals> coverage_totals(const ledger::WriteBehind& rows, CoverageBy by,
                                                             const std::string& first_code, std::size_t limit,
                                                             ledger::Seconds now);

struct CoverageItems {
  std::vector<ledger::SubjectKey> keys;  // the latest end first
  ledger::Bytes next;                    // the start of the next page
};
[[nodiscard]] ledger::Result<CoverageItems> coverage_items(const ledger::WriteBehind& rows,
                                                           const CoverageGroup& group, ledger::ByteView start,
                                                           std::size_t limit, ledger::Seconds now);

}  // namespace circula::node::views
