#include "ledger/proof/chain_source.h"

#include "crypto/encoding.h"

namespace circula::ledger {

Bytes chain_key(std::uint64_t height) {
  Bytes key;
  crypto::put_u64be(key, height);
  return key;
}

Bytes final_note_key() {
  const ByteView key = crypto::as_bytes("final");
  return {key.begin(), key.end()};
}

Result<std::optional<Bytes>> ChainSource::go_to(std::uint64_t height) {
  for (std::uint64_t at = 1; at < height; ++at) {
    auto passed = next();
    if (!passed || !*passed) return passed;
  }
  return next();
}

Result<std::optional<Bytes>> StoredChain::go_to(std::uint64_t height) {
  height_ = height;
  return chain_.get(chain_key(height));
}

Result<std::optional<Bytes>> StoredChain::next() {
  // The row after the last one, whatever its key: so no row stands unseen between two blocks.
  KeyRange rest = KeyRange::all();
  if (height_ > 0) {
    rest.begin = chain_key(height_);
    crypto::put_u8(rest.begin, 0);
  }
  auto row = chain_.first(rest);
  if (!row) return row.error();
  if (!*row) return std::optional<Bytes>();
  if ((*row)->key != chain_key(height_ + 1)) {
    return error(Code::E_STORAGE_CORRUPT,
                 UserMessage("block {} is missing from chain/, but later rows exist", height_ + 1));
  }
  ++height_;
  return std::optional(std::move((*row)->value));
}

}  // namespace circula::ledger
