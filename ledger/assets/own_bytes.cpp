#include "ledger/assets/own_bytes.h"

#include "crypto/hash.h"
#include "ledger/assets/product.pb.h"

namespace circula::ledger {

std::optional<ShortId> own_bytes_of(Execution& execution, const ShortId& product, std::uint32_t version) {
  if (version == 0) return std::nullopt;
  const auto made =
      execution.must_read<proto::ProductVersionState>(product_key(product, version)).description();
  if (made.inputs_size() != 1 || made.inputs(0).version() != 0) return std::nullopt;
  const ShortId asset = short_id(made.inputs(0).subject());
  const bool is_copy =
      made.process().digest() == crypto::sha256(kNoProcessing).text() ||
      made.title() == execution.must_read<proto::AssetState>(asset_key(asset)).description().title();
  return is_copy ? std::optional(asset) : std::nullopt;
}

}  // namespace circula::ledger
