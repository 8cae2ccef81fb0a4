// A log as a monitor reads it: out of tiles and entry bundles (crypto/tiles.h).
#pragma once

#include <map>
#include <string>
#include <vector>

#include "crypto/encoding.h"
#include "crypto/merkle.h"
#include "crypto/tiles.h"

namespace circula::crypto {

// How many hashes a level holds in tiles of a tree of this size.
[[nodiscard]] inline std::uint64_t tile_hashes(std::uint64_t size, unsigned level) {
  return kTileHeight * level < 64 ? size >> kTileHeight * level : 0;
}
[[nodiscard]] inline std::uint64_t full_tiles(std::uint64_t size, unsigned level) {
  return tile_hashes(size, level) / kTileWidth;
}
// 0: there is no partial tile.
[[nodiscard]] inline unsigned partial_tile_width(std::uint64_t size, unsigned level) {
  return static_cast<unsigned>(tile_hashes(size, level) % kTileWidth);
}

// The bytes of a hash tile.
[[nodiscard]] inline Result<Bytes> make_tile(const HashSource& source, const TileName& name) {
  assert(name.level);
  Bytes tile;
  tile.reserve(name.width * Digest::kSize);
  for (unsigned i = 0; i < name.width; ++i) {
    const Result<Digest> hash = source.subtree(kTileHeight * *name.level, name.index * kTileWidth + i);
    if (!hash) return hash.error();
    put_bytes(tile, *hash);
  }
  return tile;
}

// Exactly `width` entries; the views live as long as `bundle`.
[[nodiscard]] inline Result<std::vector<ByteView>> parse_bundle(ByteView bundle, unsigned width) {
  Reader reader(bundle);
  std::vector<ByteView> entries;
  for (unsigned i = 0; i < width && reader.ok(); ++i) {
    const std::size_t length = reader.u16be();
    entries.push_back(reader.bytes(length));
  }
  if (auto done = reader.finish("entry bundle"); !done) return done.error();
  return entries;
}

// Where tiles are kept: files, a web server.
class TileStore {
 public:
  virtual ~TileStore() = default;
  // At least 32 * name.width bytes of the hash tile.
  [[nodiscard]] virtual Result<Bytes> hash_tile(const TileName& name) const = 0;
};

// The hashes of a tree of `size` leaves out of its tiles. Make one for each proof: it keeps the tiles it
// read.
class TiledSource final : public HashSource {
 public:
  TiledSource(const TileStore& store, std::uint64_t size) : store_(store), size_(size) {}
  [[nodiscard]] Result<Digest> subtree(unsigned level, std::uint64_t index) const override;

 private:
  [[nodiscard]] Result<const Bytes*> tile(unsigned level, std::uint64_t index) const;

  const TileStore& store_;
  std::uint64_t size_;
  mutable std::map<TileName, Bytes> read_;  // at most two tiles a level in a proof
};

inline Result<const Bytes*> TiledSource::tile(unsigned level, std::uint64_t index) const {
  const bool full = index < full_tiles(size_, level);
  const TileName name{level, index, full ? kTileWidth : partial_tile_width(size_, level)};
  if (!tile_exists(name, size_) || name.width == 0) {
    return Error{Fault::kOutOfRange, UserMessage("a tree of {} leaves has no tile {}", size_,
                                                 TileName{level, index, kTileWidth}.path())};
  }
  auto known = read_.find(name);
  if (known == read_.end()) {
    Result<Bytes> bytes = store_.hash_tile(name);
    if (!bytes) return bytes.error();
    if (bytes->size() < name.width * Digest::kSize)
      return malformed(UserMessage("tile {}: cut short", name.path()));
    known = read_.emplace(name, std::move(*bytes)).first;
  }
  return &known->second;
}

inline Result<Digest> TiledSource::subtree(unsigned level, std::uint64_t index) const {
  const unsigned tile_level = level / kTileHeight;
  const unsigned height = level % kTileHeight;  // above the tile's own hashes
  const std::uint64_t first = index << height;
  const std::uint64_t count = std::uint64_t{1} << height;
  const std::uint64_t hashes = tile_hashes(size_, tile_level);
  if (index > (hashes >> height) || first > hashes || count > hashes - first) {
    return Error{Fault::kOutOfRange, UserMessage("a tree of {} leaves has no perfect subtree {} at level {}",
                                                 size_, index, level)};
  }
  const Result<const Bytes*> bytes = tile(tile_level, first / kTileWidth);
  if (!bytes) return bytes.error();
  CompactRange range;
  for (std::uint64_t i = 0; i < count; ++i) {
    const auto at = static_cast<std::size_t>((first + i) % kTileWidth) * Digest::kSize;
    range.append(Digest::from(ByteView(**bytes).subspan(at, Digest::kSize)));
  }
  return range.root();
}

}  // namespace circula::crypto
