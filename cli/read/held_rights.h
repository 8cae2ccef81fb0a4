// The current certificate of an asset or a product.
#pragma once

#include <optional>
#include <string>

#include "cli/display/title_text.h"
#include "client/nodes/names.h"
#include "crypto/policy.h"

namespace circula::cli {

// The certificate of "asset/as-…", "product/pd-…" or "right/as-…/O"; nothing when
// there is none. With a policy it is proven: E_PROOF.
[[nodiscard]] Result<std::optional<Certificate>> certificate_of(NodeClient& client, Names& names,
                                                                const std::string& path,

                                                                const std::optional<crypto::Policy>& policy);

}  // namespace circula::cli
