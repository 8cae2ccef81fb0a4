// Digests of files that stay off the ledger.
#pragma once

#include <string>

#include "crypto/bytes.h"
#include "ledger/values/outcome.h"

namespace circula::cli {

[[nodiscard]] ledger::Result<crypto::Digest> plain_digest(const std::string& path);
// HMAC-SHA-256 of the file under the 32 bytes that stand in `salt_path` in hex.
[[nodiscard]] ledger::Result<crypto::Digest> salted_digest(const std::string& path,
                                                           const std::string& salt_path);
[[nodiscard]] ledger::Result<crypto::Digest> salted_digest(const std::string& path,
                                                           const crypto::Digest& salt);
// The salt in the file, which is created if missing.
[[nodiscard]] ledger::Result<crypto::Digest> kept_salt(const std::string& salt_path);
// Makes the salt's file, for its owner only.
[[nodiscard]] ledger::Result<crypto::Digest> make_salted_digest(const std::string& path,
                                                                const std::string& salt_path);

struct ApiDigest {
  crypto::Digest digest;
  std::string salt_path;  // empty unless it is salted
};
// Of an API's normalised address. The salt's file is in the working directory and named after the address; it is
// created if missing.
[[nodiscard]] ledger::Result<ApiDigest> api_digest(const std::string& address, bool is_salted);

}  // namespace circula::cli
