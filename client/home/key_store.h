// The keys of a home: NAME.pem, a PKCS#8 file that only its owner reads, and beside it NAME.pub, one line
// "<hex> <usage>", so that a key is found without its passphrase. A key held by an external signer has
// NAME.signer (external_key.h) instead of NAME.pem.
//
// keys/ has those of people, who sign records; their usage is officer, cdo, finance, system or audit. The
// four of the home's node, called node, cosign, log and transport, sign no records and are in node/keys/:
// whoever runs the node needs nothing else. Homes that 0.1 made have all of them in keys/.
// Invariant: a key file is never replaced.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/home/client_context.h"
#include "crypto/ed25519.h"
#include "ledger/format/genesis.pb.h"
#include "ledger/format/key_handle.h"

namespace circula::cli {

inline constexpr std::string_view kNodeKeyNames[] = {"node", "cosign", "log", "transport"};
inline constexpr std::string_view kRecordUsages[] = {"officer", "cdo", "finance", "system", "audit"};

struct ExternalKey;

struct StoredKey {
  std::string name;
  std::string usage;  // of a record key; of a node's key its name
  crypto::PublicKey key{};
  std::string path;
};

[[nodiscard]] bool is_record_usage(std::string_view usage);
[[nodiscard]] bool is_external_key(std::string_view path);
// E_KEY_FILE if the path refers to an external key.
[[nodiscard]] Result<void> require_private_key(const std::string& path);

// Makes keys/NAME.pem; encrypted when `encrypted`, with the context's passphrase. E_KEY_FILE when it is there.
[[nodiscard]] Result<ledger::KeyHandle> make_key(ClientContext& context, const Home& home,
                                                 const std::string& name, std::string_view usage,
                                                 bool encrypted,
                                                 crypto::Scheme scheme = crypto::Scheme::kEd25519);
// The same, but reuses a key that was linked, or left by an interrupted command.
[[nodiscard]] Result<ledger::KeyHandle> make_key_once(ClientContext& context, const Home& home,
                                                      const std::string& name, std::string_view usage,
                                                      bool encrypted,
                                                      crypto::Scheme scheme = crypto::Scheme::kEd25519);
// Writes keys/NAME.pem for an existing key. E_KEY_FILE if the home already has the name or the key.
[[nodiscard]] Result<StoredKey> import_key(ClientContext& context, const Home& home, const std::string& name,
                                           std::string_view usage, bool encrypted,
                                           const crypto::MemberKey& key);
// Probes the signer and writes keys/NAME.signer. E_KEY_FILE if the home already has the name or the key.
[[nodiscard]] Result<StoredKey> link_key(const Home& home, const std::string& name, std::string_view usage,
                                         const ExternalKey& wanted);
// The four keys of a node, in keys/ of its directory, without a passphrase, since it starts by itself;
// returns their public halves.
// Those that are there stay.
[[nodiscard]] Result<ledger::proto::Member> make_node_keys(ClientContext& context,
                                                           const std::string& node_directory);
// Out of the home into that of another person of the organisation. E_KEY_FILE when a key is there already.
[[nodiscard]] Result<StoredKey> move_key(const Home& home, const std::string& name, const Home& other);
// By name, ascending; then those of the node.
[[nodiscard]] Result<std::vector<StoredKey>> list_keys(const Home& home);
// Opens a key of either kind. An external signer does not run until a signature is requested.
[[nodiscard]] Result<ledger::KeyHandle> open_key(ClientContext& context, const std::string& path);
// For callers that need an Ed25519 private key itself.
[[nodiscard]] Result<crypto::SigningKey> open_key_file(ClientContext& context, const std::string& path);

// `wanted` is a key's name in the home, a path, or a public key in hex that the home has.
[[nodiscard]] Result<ledger::KeyHandle> find_key(ClientContext& context, const Home& home,
                                                 const std::string& wanted);

// The home's keys with one of these usages, in the order of these; the first of them. E_KEY_FILE without any.
[[nodiscard]] Result<std::vector<StoredKey>> keys_for(const Home& home, std::span<const std::string> usages);
[[nodiscard]] Result<StoredKey> key_for(const Home& home, std::span<const std::string> usages);

}  // namespace circula::cli
