// Recognises a product that is an asset without processing, such as `circula sell` registers. The rules treat the two as
// separate titles, so hazards carry the asset's restrictions over to the product. No rule depends on this.
#pragma once

#include "ledger/state/execution.h"

namespace circula::ledger {

// The processing description of such a product.
inline constexpr std::string_view kNoProcessing = "none\n";

// The version's only input, if that is an asset, and the version declares no processing or has the asset's name.
// Nothing for version 0, which stands for an asset.
[[nodiscard]] std::optional<ShortId> own_bytes_of(Execution& execution, const ShortId& product,
                                                  std::uint32_t version);

}  // namespace circula::ledger
