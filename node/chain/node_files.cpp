#include "node/chain/node_files.h"

#include <algorithm>
#include <optional>

#include "crypto/key_file.h"
#include "ledger/format/genesis_file.h"
#include "ledger/format/membership.h"
#include "node/runtime/whole_file.h"

namespace circula::node {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr const char* kNodeKeyFiles[] = {"node.pem", "cosign.pem", "log.pem", "transport.pem"};

bool has_keys(const ledger::proto::Member& member, const NodeKeys& keys) {
  const crypto::SigningKey* own[] = {&keys.node, &keys.cosigning, &keys.log, &keys.transport};
  return std::ranges::equal(ledger::keys_of(member), own, [](const std::string* key, const auto* other) {
    return *key == other->public_key().text();
  });
}

}  // namespace

Result<ledger::Genesis> load_genesis(const std::filesystem::path& file) {
  const auto text = read_whole(file);
  if (!text)
    return error(Code::E_FILE,
                 UserMessage("{}; use the file written by `circula genesis finish`", unreadable_file(file)),
                 "genesis");
  const auto named = [&](const ledger::Error& problem) {
    return error(problem.code, UserMessage("{}: {}", file.string(), problem.detail), problem.field);
  };
  auto signed_genesis = ledger::read_genesis_file(*text);
  if (!signed_genesis) return named(signed_genesis.error());
  auto genesis = ledger::Genesis::decode(signed_genesis->genesis);
  if (!genesis) return named(genesis.error());
  if (auto good = genesis->check_signatures(signed_genesis->signatures); !good) return named(good.error());
  return genesis;
}

Result<NodeKeys> load_node_keys(const std::filesystem::path& directory) {
  std::optional<crypto::SigningKey> keys[std::size(kNodeKeyFiles)];
  std::string missing;
  UserMessage faults;
  for (std::size_t at = 0; at < std::size(kNodeKeyFiles); ++at) {
    const std::filesystem::path file = directory / kNodeKeyFiles[at];
    std::error_code failed;
    if (!std::filesystem::exists(file, failed)) {
      missing += std::string(missing.empty() ? "" : ", ") + kNodeKeyFiles[at];
      continue;
    }
    auto key = crypto::read_key_file(file);
    if (key)
      keys[at].emplace(std::move(*key));
    else
      faults = faults.followed_by(UserMessage("{}: {}", file.string(), key.error().detail));
  }
  if (!missing.empty())
    faults = UserMessage("{} lacks {}; create node keys with `circula org init` or `circula node init`",
                         directory.string(), missing)
                 .followed_by(faults);
  if (!faults.empty()) return error(Code::E_KEY_FILE, faults, "keys_dir");
  return NodeKeys{std::move(*keys[0]), std::move(*keys[1]), std::move(*keys[2]), std::move(*keys[3])};
}

std::filesystem::path directory_of_node_keys(const std::filesystem::path& keys_dir) {
  std::error_code failed;
  if (std::filesystem::exists(keys_dir / kNodeKeyFiles[0], failed)) return keys_dir;
  const std::filesystem::path apart = keys_dir.parent_path() / "node" / "keys";
  return std::filesystem::exists(apart / kNodeKeyFiles[0], failed) ? apart : keys_dir;
}

Result<void> check_own_keys(const ledger::proto::Member& self, const NodeKeys& keys,
                            const std::filesystem::path& directory, const ledger::proto::Configuration& all) {
  if (has_keys(self, keys)) return {};
  const std::string id = std::to_string(self.node_id());
  for (const ledger::proto::Member& member : all.members()) {
    if (!has_keys(member, keys)) continue;
    const std::string other = std::to_string(member.node_id());
    return error(Code::E_KEY_FILE,
                 UserMessage("{} contains the keys of node {}, not node {}; to use them, set node_id to {}",
                             directory.string(), other, id, other),
                 "keys_dir");
  }
  return error(Code::E_KEY_FILE,
               UserMessage("a key in {} does not match the chain's key for node {}: either the keys belong "
                           "to another node, or the genesis to another chain",
                           directory.string(), id),
               "keys_dir");
}

}  // namespace circula::node
