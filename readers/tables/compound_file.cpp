#include "readers/tables/compound_file.h"

#include <vector>

#include "readers/tables/refusal.h"

namespace circula::cli::tables {
namespace {

constexpr std::uint32_t kLastSector = 0xFFFFFFFA;  // higher numbers end a chain, or mark an absent entry
constexpr std::size_t kDirectoryEntryBytes = 128;

// Equal sectors, and the allocation table that chains them.
struct SectorChains {
  std::string_view data;
  std::size_t sector_bytes = 0;
  std::string table;

  // Some writers do not pad the last sector.
  [[nodiscard]] std::string_view sector(std::size_t number) const {
    if (number * sector_bytes >= data.size()) throw Refusal("workbook");
    return data.substr(number * sector_bytes, sector_bytes);
  }

  [[nodiscard]] std::string chain(std::size_t first, std::optional<std::size_t> size = {}) const {
    std::string bytes;
    for (std::size_t at = first; at <= kLastSector && (!size || bytes.size() < *size);
         at = little_endian(table, 4 * at, 4)) {
      bytes += sector(at);
      if (bytes.size() > data.size()) throw Refusal("workbook");  // a cycle
    }
    if (size && bytes.size() < *size) throw Refusal("workbook");
    bytes.resize(size.value_or(bytes.size()));
    return bytes;
  }
};

SectorChains file_sectors(std::string_view file) {
  const std::uint32_t shift = little_endian(file, 30, 2);
  if ((shift != 9 && shift != 12) || file.size() < (1U << shift)) throw Refusal("workbook");
  SectorChains sectors{file.substr(1U << shift), 1U << shift, {}};
  const std::size_t table_sectors = little_endian(file, 44, 4);
  if (table_sectors * sectors.sector_bytes > file.size()) throw Refusal("workbook");
  // The header lists the first 109 sectors of the table. Each further list ends with the number of the next.
  std::string list(file.substr(76, std::size_t{109} * 4));
  for (std::size_t next = little_endian(file, 68, 4); list.size() < 4 * table_sectors;) {
    const std::string_view more = sectors.sector(next);
    next = little_endian(more, sectors.sector_bytes - 4, 4);
    list += more.substr(0, sectors.sector_bytes - 4);
  }
  for (std::size_t at = 0; at < table_sectors; ++at)
    sectors.table += sectors.sector(little_endian(list, 4 * at, 4));
  return sectors;
}

bool is_entry_named(std::string_view entry, std::string_view name) {
  for (std::size_t at = 0; at <= name.size(); ++at) {
    const std::uint32_t unit = little_endian(entry, 2 * at, 2);
    const std::uint32_t upper = unit >= 'a' && unit <= 'z' ? unit - 'a' + 'A' : unit;
    if (upper != (at < name.size() ? static_cast<unsigned char>(name[at]) : 0U)) return false;
  }
  return true;
}

}  // namespace

std::optional<std::string> compound_stream(std::string_view file, std::string_view name) {
  const SectorChains sectors = file_sectors(file);
  const std::string directory = sectors.chain(little_endian(file, 48, 4));
  // Only the root's children count, because an embedded workbook has a stream of the same name.
  std::vector<std::size_t> pending{little_endian(directory, 76, 4)};
  for (std::size_t at = 0; at < pending.size(); ++at) {
    if (pending[at] > kLastSector) continue;
    const std::size_t entries = directory.size() / kDirectoryEntryBytes;
    if (pending[at] >= entries || pending.size() > 2 * entries) throw Refusal("workbook");
    const auto entry =
        std::string_view(directory).substr(pending[at] * kDirectoryEntryBytes, kDirectoryEntryBytes);
    pending.insert(pending.end(), {little_endian(entry, 68, 4), little_endian(entry, 72, 4)});
    if (!is_entry_named(entry, name)) continue;
    const std::size_t first = little_endian(entry, 116, 4), size = little_endian(entry, 120, 4);
    if (size >= little_endian(file, 56, 4)) return sectors.chain(first, size);
    // Small streams share the root's stream, in sectors of 64 bytes.
    const std::string shared = sectors.chain(little_endian(directory, 116, 4));
    return SectorChains{shared, 64, sectors.chain(little_endian(file, 60, 4))}.chain(first, size);
  }
  return std::nullopt;
}

std::uint32_t little_endian(std::string_view bytes, std::size_t offset, std::size_t size) {
  if (offset + size > bytes.size()) throw Refusal("workbook");
  std::uint32_t value = 0;
  for (std::size_t at = size; at > 0; --at)
    value = value << 8U | static_cast<unsigned char>(bytes[offset + at - 1]);
  return value;
}

}  // namespace circula::cli::tables
