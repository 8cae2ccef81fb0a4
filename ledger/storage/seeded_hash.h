// For tables in memory whose keys authors of records choose, wholly or in part. The seed is drawn at each start, so
// nobody can crowd one place; and so the order of such a table must decide nothing.
#pragma once

#include "crypto/bytes.h"

namespace circula::ledger {

struct SeededHash {
  using is_avalanching = void;  // Boost's tables need not mix it again

  [[nodiscard]] std::size_t operator()(crypto::ByteView key) const;
  [[nodiscard]] std::size_t operator()(std::string_view key) const { return (*this)(crypto::as_bytes(key)); }
};

}  // namespace circula::ledger
