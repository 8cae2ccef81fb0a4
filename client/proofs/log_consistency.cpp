#include "client/proofs/log_consistency.h"

#include <algorithm>
#include <map>

#include "crypto/tiles.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

// Requests each tile once.
class NodeTiles final : public crypto::HashSource {
 public:
  NodeTiles(NodeClient& client, std::uint64_t log_size) : client_(client), log_size_(log_size) {}

  crypto::Result<crypto::Digest> subtree(unsigned level, std::uint64_t index) const override {
    const unsigned tile_level = level / crypto::kTileHeight, height = level % crypto::kTileHeight;
    const std::uint64_t first = index << height, tile = first / crypto::kTileWidth;
    const std::uint64_t remaining = (log_size_ >> (level - height)) - tile * crypto::kTileWidth;
    const crypto::TileName name{
        tile_level, tile, static_cast<unsigned>(std::min<std::uint64_t>(remaining, crypto::kTileWidth))};
    const auto [hashes, is_new] = tiles_.try_emplace(name, name.width);
    if (is_new && fetched_) fetched_ = fetch(name, hashes->second);
    return crypto::tree_head(
        std::span(hashes->second).subspan(first % crypto::kTileWidth, std::size_t{1} << height));
  }
  // After a failure, the hashes are meaningless.
  [[nodiscard]] Result<void> fetched() const { return fetched_; }

 private:
  Result<void> fetch(const crypto::TileName& name, crypto::HashPath& hashes) const {
    CIRCULA_TRY(const auto bytes, client_.get_text("/" + name.path()));
    if (bytes.size() != hashes.size() * crypto::Digest::kSize)
      return error(Code::E_PROOF, "the node's tiles do not match its checkpoint");
    for (std::size_t at = 0; at < hashes.size(); ++at)
      hashes[at] = crypto::Digest::from(
          crypto::as_bytes(bytes).subspan(at * crypto::Digest::kSize, crypto::Digest::kSize));
    return {};
  }

  NodeClient& client_;
  std::uint64_t log_size_;
  mutable std::map<crypto::TileName, crypto::HashPath> tiles_;
  mutable Result<void> fetched_;
};

}  // namespace

Result<bool> extends(NodeClient& client, const LogRoot& newer, const LogRoot& older) {
  if (newer.size <= older.size) return newer.size == older.size && newer.root == older.root;
  const NodeTiles tiles(client, newer.size);
  const auto earlier = crypto::head_at(tiles, older.size);
  const auto path = crypto::prove_consistency(tiles, older.size, newer.size);
  CIRCULA_TRY(tiles.fetched());
  if (!earlier || !path || !crypto::verify_consistency(older.size, *earlier, newer.size, newer.root, *path))
    return error(Code::E_PROOF, "the node's tiles do not match its checkpoint");
  return *earlier == older.root;
}

}  // namespace circula::cli
