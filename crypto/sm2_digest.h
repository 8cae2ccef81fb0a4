// The digest that an SM2 key signs, for devices that cannot hash a message themselves. Defined in sm2.cpp.
#pragma once

#include <optional>

#include "crypto/bytes.h"

namespace circula::crypto {

// SM3(Z || message), where Z covers both coordinates of the key. Empty unless `x` belongs to a point of the curve.
[[nodiscard]] std::optional<Digest> sm2_digest(const PublicKey& x, bool has_odd_y, ByteView message);

}  // namespace circula::crypto
