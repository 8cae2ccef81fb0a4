#include "crypto/tiles.h"

#include "crypto/encoding.h"

namespace circula::crypto {
namespace {

constexpr std::string_view kTilePrefix = "tile/";
constexpr std::string_view kEntriesPrefix = "entries/";

std::string three_digits(std::uint64_t group) {
  const std::string digits = std::to_string(group);
  return std::string(3 - digits.size(), '0') + digits;
}

// Groups of three digits, all but the last marked with x: 1234067 is x001/x234/067.
std::string index_path(std::uint64_t index) {
  std::string path = three_digits(index % 1000);
  for (index /= 1000; index != 0; index /= 1000) path = "x" + three_digits(index % 1000) + "/" + path;
  return path;
}

Result<std::uint64_t> parse_index(std::string_view path) {
  std::uint64_t index = 0;
  bool more = true;
  while (more) {
    more = path.starts_with('x');
    if (more) path.remove_prefix(1);
    if (path.size() < 3) return malformed("tile path: expected groups of three digits");
    for (int i = 0; i < 3; ++i) {
      const auto digit = static_cast<unsigned>(path[i] - '0');
      if (digit > 9) return malformed("tile path: expected groups of three digits");
      if (index > (UINT64_MAX - digit) / 10) return malformed("tile path: the tile number is too large");
      index = index * 10 + digit;
    }
    path.remove_prefix(3);
    if (more && !path.starts_with('/')) return malformed("tile path: the last group must not begin with x");
    if (more) path.remove_prefix(1);
  }
  if (!path.empty()) return malformed("tile path: unexpected text after the tile number");
  return index;
}

// `text` up to the next slash, which is taken away with it.
std::string_view take_part(std::string_view& text) {
  const std::size_t slash = text.find('/');
  const std::string_view part = text.substr(0, slash);
  text.remove_prefix(slash == std::string_view::npos ? text.size() : slash + 1);
  return part;
}

// How many hashes a level holds in tiles of a tree of this size: floor(size / 256^level).
std::uint64_t tile_hashes(std::uint64_t size, unsigned level) {
  const unsigned shift = kTileHeight * level;
  return shift < 64 ? size >> shift : 0;
}

}  // namespace

std::string TileName::path() const {
  std::string path{kTilePrefix};
  path += level ? std::to_string(*level) + "/" : std::string(kEntriesPrefix);
  path += index_path(index);
  if (width < kTileWidth) path += ".p/" + std::to_string(width);
  return path;
}

Result<TileName> TileName::parse(std::string_view path) {
  std::string_view rest = path;
  if (!rest.starts_with(kTilePrefix)) return malformed("tile path: expected the prefix tile/");
  rest.remove_prefix(kTilePrefix.size());
  TileName name;
  if (rest.starts_with(kEntriesPrefix)) {
    rest.remove_prefix(kEntriesPrefix.size());
  } else {
    const auto level = u64_from_decimal(take_part(rest));
    if (!level || *level > kMaxTileLevel)
      return malformed("tile path: the level must be 0 to 63, or entries");
    name.level = static_cast<unsigned>(*level);
  }
  if (const std::size_t mark = rest.find(".p/"); mark != std::string_view::npos) {
    const auto width = u64_from_decimal(rest.substr(mark + 3));
    if (!width || *width == 0 || *width >= kTileWidth)
      return malformed("tile path: a partial width must be 1 to 255");
    name.width = static_cast<unsigned>(*width);
    rest = rest.substr(0, mark);
  }
  const auto index = parse_index(rest);
  if (!index) return index.error();
  name.index = *index;
  if (name.path() != path) return malformed(UserMessage("tile path: expected {}", name.path()));
  return name;
}

bool tile_exists(const TileName& name, std::uint64_t size) {
  const std::uint64_t hashes = tile_hashes(size, name.level.value_or(0));
  if (name.index < hashes / kTileWidth) return true;
  return name.index == hashes / kTileWidth && name.width <= hashes % kTileWidth;
}

void put_bundle_entry(Bytes& bundle, ByteView entry) {
  assert(entry.size() <= kMaxTileEntryBytes);
  put_u16be(bundle, static_cast<std::uint16_t>(entry.size()));
  put_bytes(bundle, entry);
}

}  // namespace circula::crypto
