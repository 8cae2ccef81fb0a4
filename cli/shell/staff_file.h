// A staff file: the public half of one person's key, which that person gives to the operator of an exchange.
//
//   {"format": "circula-staff-1", "oid", "public_key", "founding_possession", "possession"}
//
// The first proof is for a founding, whose chain id is zeros. The second is for its maker's chain, if there is one.
#pragma once

#include <boost/json/object.hpp>

#include "client/result.h"
#include "ledger/format/key_handle.h"

namespace circula::cli {

struct StaffFile {
  std::string oid;
  crypto::PublicKey key{};
  std::vector<std::string> proofs;

  // Empty if no proof is valid for that chain.
  [[nodiscard]] std::string possession_on(const crypto::Digest& chain_id) const;
};

// `chain_id` is in hex, or empty.
[[nodiscard]] Result<boost::json::object> make_staff_file(const ledger::KeyHandle& key,
                                                          const std::string& oid,
                                                          const std::string& chain_id);
[[nodiscard]] Result<StaffFile> read_staff_file(const std::string& path);

}  // namespace circula::cli
