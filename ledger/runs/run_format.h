// The file of a run: the rows of some consecutive writes, ascending by key, each key once. It never changes.
//
//   FIRST-LAST.run = section || ... || top page || u64be(FIRST) || u64be(LAST) || place(top page)
//   section        = page of rows || ... || list page || filter page
//   place          = u64be(offset) || u32be(bytes) || u64be(XXH3 of those bytes)
//
// Each page is compressed (page_codec.h). The top page has a row for each section: its last key, and the places of its list and its filter. A list has a row
// for each page of rows: its last key, and its place. A filter page has one row, whose value is LevelDB's Bloom
// filter of the section's keys. So every byte is under a checksum that stands elsewhere: good bytes in a wrong
// place are found, too.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crypto/encoding.h"
#include "ledger/runs/page.h"

namespace circula::ledger::runs {

// The writes of a store are numbered from 1.
struct Writes {
  std::uint64_t first = 0;
  std::uint64_t last = 0;
  bool operator==(const Writes&) const = default;
};

inline constexpr std::string_view kUnfinished =
    ".new";  // behind the name, until the file is whole and synced
[[nodiscard]] std::string file_name(Writes writes);
[[nodiscard]] std::optional<Writes> writes_of(std::string_view name);

struct Place {
  static constexpr std::size_t kBytes = 20;
  std::uint64_t offset = 0;
  std::uint32_t bytes = 0;
  std::uint64_t checksum = 0;

  void put(Bytes& out) const;
  [[nodiscard]] static Place read(crypto::Reader& in);
};

inline constexpr std::size_t kFooterBytes = 16 + Place::kBytes;

[[nodiscard]] std::uint64_t checksum_of(ByteView page);

[[nodiscard]] std::string filter_of(const WriteBatch& keys);
[[nodiscard]] bool may_hold(ByteView filter, ByteView key);

}  // namespace circula::ledger::runs
