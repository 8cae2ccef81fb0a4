// SM2 signatures (GB/T 32918.2) and SM3 hashes, computed by OpenSSL. The acceptance rule is in
// docs/reference/formats.md, "SM2 signatures".
//
// Invariants
//  1. No verdict depends on the host's OpenSSL configuration, because the library context is private.
//  2. A failure of the library throws LibraryFailure (openssl.h), and never counts as an invalid signature.
// Thread rule: any thread; an Sm2Key may be shared for signing.
#pragma once

#include <openssl/types.h>

#include <memory>

#include "crypto/member_signature.h"

namespace circula::crypto {

// The default signer's identifier of GB/T 35276.
inline constexpr std::string_view kSm2Identifier = "1234567812345678";

// RFC 9162 section 2.1.1, with SM3.
[[nodiscard]] Digest sm3_leaf_hash(ByteView entry);
[[nodiscard]] Digest sm3_node_hash(const Digest& left, const Digest& right);

class Sm2Key {
 public:
  [[nodiscard]] static Sm2Key generate();
  // Empty unless it is a valid private key on the SM2 curve.
  [[nodiscard]] static std::optional<Sm2Key> from_openssl(const EVP_PKEY& key);

  [[nodiscard]] const PublicKey& public_key() const { return public_key_; }
  // Randomised: each call returns another signature.
  [[nodiscard]] Sm2Signature sign(ByteView message) const;
  // Contains the secret; for key files only.
  [[nodiscard]] const EVP_PKEY& openssl() const { return *key_; }

 private:
  explicit Sm2Key(std::shared_ptr<EVP_PKEY> key);

  std::shared_ptr<EVP_PKEY> key_;
  PublicKey public_key_{};
  Bytes point_;  // uncompressed
};

[[nodiscard]] bool verify_sm2(const PublicKey& key, ByteView message, const Sm2Signature& signature);

// Converts a device's signature, in DER or as r || s. Empty unless it is valid.
[[nodiscard]] std::optional<Sm2Signature> import_sm2_signature(const PublicKey& key, ByteView message,
                                                               ByteView encoded);
// Empty unless the key is on the SM2 curve.
[[nodiscard]] std::optional<PublicKey> sm2_public_key(const EVP_PKEY& key);

// A known-answer test of the library: kEnvironment.
[[nodiscard]] Result<void> test_sm2();

}  // namespace circula::crypto
