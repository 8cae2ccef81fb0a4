// The signatures in a file that travels from one signer to the next: [{"key": hex, "signature": base64}].
#pragma once

#include <boost/json/fwd.hpp>

#include "ledger/format/signing.h"
#include "ledger/values/outcome.h"

namespace circula::cli {

using ledger::Signatures;

[[nodiscard]] boost::json::array write_signatures(const Signatures& signatures);
// Of the file's "signatures"; none when it has no such list. E_DRAFT.
[[nodiscard]] ledger::Result<Signatures> read_signatures(const boost::json::object& file);

}  // namespace circula::cli
