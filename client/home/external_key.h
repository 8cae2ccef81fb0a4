// Keys held by an external signer: the program circula-signer-NAME (docs/operations/hardware-keys.md).
//
// Invariants
//  1. Homes are passed between people, so a key's file cannot specify a path, an option or a command. It can
//     only select a signer that the user has installed on PATH.
//  2. Every signature is verified before it is used.
//  3. A process never runs a signer again after it has failed, because repeating a wrong PIN locks the device.
// Thread rule: runs of signers are serialised.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "client/home/client_context.h"
#include "ledger/format/key_handle.h"

namespace circula::cli {

// The field of an E_KEY_FILE error that a signer caused.
inline constexpr std::string_view kExternalSignerField = "external_signer";

struct ExternalKey {
  std::string signer;
  std::string id;  // identifies the key to the signer
  std::uint64_t timeout_s = 60;
  crypto::PublicKey public_key{};
  crypto::Scheme scheme = crypto::Scheme::kEd25519;
  std::optional<bool> has_odd_y = {};  // of an SM2 key, unless release 0.4.0 linked it
};

// Fills in the public key and its scheme from the signer, and checks it with a test signature.
[[nodiscard]] ledger::Result<ExternalKey> probe_external_key(ExternalKey key);

[[nodiscard]] std::string external_key_text(const ExternalKey& key);
[[nodiscard]] ledger::Result<ExternalKey> read_external_key(const std::string& path);

// Announces each signature to the context, which must outlive the result.
[[nodiscard]] ledger::KeyHandle external_signer(ClientContext& context, const ExternalKey& key);

}  // namespace circula::cli
