// Decodes private keys as other programs save them (docs/reference/keys.md). OpenSSL does all parsing of ASN.1 and all
// cryptography.
//
// Invariants: 1. the scheme of a bare secret is never guessed; 2. kPassphrase is returned only if the encryption is
// supported, and the passphrase is missing or wrong. Thread rule: any thread.
#pragma once

#include "crypto/key_file.h"

namespace circula::crypto {

// Wipes a buffer with key material when it goes.
class Wiped {
 public:
  explicit Wiped(std::span<std::uint8_t> bytes) : bytes_(bytes) {}
  explicit Wiped(std::string& text) : Wiped({reinterpret_cast<std::uint8_t*>(text.data()), text.size()}) {}
  Wiped(const Wiped&) = delete;
  Wiped& operator=(const Wiped&) = delete;
  ~Wiped();

 private:
  std::span<std::uint8_t> bytes_;
};

struct PemBlock {
  std::string label;
  std::string header;  // specifies OpenSSL's traditional encryption
  Bytes der;
};

// Removes the first block, and any text before it, from `text`.
[[nodiscard]] std::optional<PemBlock> take_pem_block(std::string_view& text);

// `scheme` is used only if the content states none. Without a passphrase, no key derivation runs.
[[nodiscard]] Result<MemberKey> decode_key(std::string_view content,
                                           std::optional<std::string_view> passphrase,
                                           std::optional<Scheme> scheme = std::nullopt);

// Enables RC2, RC4 and DES for the whole process, if OpenSSL's legacy provider is installed.
void enable_legacy_ciphers();

}  // namespace circula::crypto
