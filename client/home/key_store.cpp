#include "client/home/key_store.h"

#include <algorithm>
#include <filesystem>
#include <iterator>

#include "client/files/local_file.h"
#include "client/home/external_key.h"
#include "crypto/encoding.h"
#include "crypto/key_file.h"
#include "crypto/private_file.h"
#include "crypto/try.h"
#include "ledger/storage/durable_file.h"
#include "ledger/values/nearest_name.h"

namespace circula::cli {
namespace {

constexpr std::size_t kPublicFileBytesMax = 256;  // 64 hex characters and a usage
constexpr std::size_t kKeyFileBytesMax = 16 * 1024;
constexpr const char* kExternalKeySuffix = ".signer";

Error key_error(const crypto::Error& found) { return error(Code::E_KEY_FILE, found.detail); }

bool is_key_name(std::string_view name) {
  constexpr std::size_t kNameMax = 64;
  return !name.empty() && name.size() <= kNameMax && name.front() != '.' &&
         std::all_of(name.begin(), name.end(), [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' ||
                  c == '_' || c == '.';
         });
}

// `stem` is the path without its suffix.
std::string key_path(const std::string& stem) {
  return stem + (exists(stem + kExternalKeySuffix) ? kExternalKeySuffix : ".pem");
}

Result<void> check_key_absent(const Home& home, const std::string& name) {
  const std::string path = key_path(home.path("keys/" + name));
  if (!exists(path)) return {};
  return error(Code::E_KEY_FILE,
               UserMessage("{} already exists, and keys are never overwritten; choose another name", path));
}

Result<void> check_new_key_name(const Home& home, const std::string& name) {
  if (is_key_name(name)) return check_key_absent(home, name);
  return error(Code::E_USAGE,
               UserMessage("invalid key name \"{}\"; use only letters, digits, '-', '_' and '.'", name));
}

Result<void> make_keys_directory(const Home& home) {
  if (auto made = ledger::create_directory(ledger::system_disk(), home.path("keys")); !made)
    return error(Code::E_FILE, made.error().detail);
  return {};
}

Result<StoredKey> read_public(const std::string& directory, const std::string& name) {
  const std::string path = directory + "/" + name;
  CIRCULA_TRY(auto text, read_text(path + ".pub", kPublicFileBytesMax));
  const auto space = text.find(' ');
  auto key = crypto::fixed_from_hex<crypto::PublicKey>(text.substr(0, space), "public key");
  if (!key || space == std::string::npos) {
    return error(Code::E_KEY_FILE,
                 UserMessage("{}.pub must contain 64 hex digits, a space and the key's usage", path));
  }
  std::string usage = text.substr(space + 1);
  while (!usage.empty() && usage.back() == '\n') usage.pop_back();
  return StoredKey{name, usage, *key, key_path(path)};
}

Result<void> write_public(const Home& home, const std::string& name, const crypto::PublicKey& key,
                          std::string_view usage) {
  const std::string line = crypto::to_hex(key.view()) + " " + std::string(usage) + "\n";
  return write_text(home.path("keys/" + name + ".pub"), line);
}

// A .pub file of the same name is left from an interrupted command, or from a lost key file.
const StoredKey* same_key(const std::vector<StoredKey>& keys, const std::string& name,
                          const crypto::PublicKey& key) {
  const auto found =
      std::ranges::find_if(keys, [&](const StoredKey& one) { return one.key == key && one.name != name; });
  return found == keys.end() ? nullptr : &*found;
}

// Empty unless the key file is encrypted.
Result<std::string> passphrase_for(ClientContext& context, const std::string& path) {
  const auto encrypted = crypto::key_file_is_encrypted(path);
  if (!encrypted) return key_error(encrypted.error());
  return *encrypted ? context.passphrase() : std::string();
}

}  // namespace

bool is_record_usage(std::string_view usage) {
  return std::find(std::begin(kRecordUsages), std::end(kRecordUsages), usage) != std::end(kRecordUsages);
}

bool is_external_key(std::string_view path) { return path.ends_with(kExternalKeySuffix); }

Result<void> require_private_key(const std::string& path) {
  if (!is_external_key(path)) return {};
  return error(Code::E_KEY_FILE, UserMessage("{} refers to a key in an external signer, but this command "
                                             "needs the private key; use a .pem key file",
                                             path));
}

Result<ledger::KeyHandle> make_key(ClientContext& context, const Home& home, const std::string& name,
                                   std::string_view usage, bool encrypted, crypto::Scheme scheme) {
  CIRCULA_TRY(check_new_key_name(home, name));
  std::optional<std::string> passphrase;
  if (encrypted) {
    CIRCULA_TRY(passphrase, context.new_passphrase());
  }
  CIRCULA_TRY(make_keys_directory(home));
  const auto save = [&](auto made) -> Result<ledger::KeyHandle> {
    if (auto written = crypto::write_key_file(home.path("keys/" + name + ".pem"), made, passphrase); !written)
      return key_error(written.error());
    return ledger::KeyHandle(std::move(made));
  };
  CIRCULA_TRY(auto key, scheme == crypto::Scheme::kSm2 ? save(crypto::Sm2Key::generate())
                                                       : save(crypto::SigningKey::generate()));
  CIRCULA_TRY(write_public(home, name, key.public_key(), usage));
  return key;
}

Result<ledger::KeyHandle> make_key_once(ClientContext& context, const Home& home, const std::string& name,
                                        std::string_view usage, bool encrypted, crypto::Scheme scheme) {
  const std::string path = key_path(home.path("keys/" + name));
  if (!exists(path)) return make_key(context, home, name, usage, encrypted, scheme);
  if (encrypted && !is_external_key(path)) {
    const auto is_encrypted = crypto::key_file_is_encrypted(path);
    if (!is_encrypted) return key_error(is_encrypted.error());
    if (!*is_encrypted)
      return error(Code::E_KEY_FILE,
                   UserMessage("{} already exists without a passphrase; use a new home", path));
  }
  CIRCULA_TRY(auto key, open_key(context, path));
  if (key.scheme() != scheme && !is_external_key(path))
    return error(Code::E_KEY_FILE,
                 UserMessage("{} already exists and is an {} key; use that scheme or a new home", path,
                             crypto::to_string(key.scheme())));
  CIRCULA_TRY(write_public(home, name, key.public_key(), usage));
  return key;
}

Result<StoredKey> import_key(ClientContext& context, const Home& home, const std::string& name,
                             std::string_view usage, bool encrypted, const crypto::MemberKey& key) {
  CIRCULA_TRY(check_new_key_name(home, name));
  CIRCULA_TRY(const auto keys, list_keys(home));
  const crypto::PublicKey public_key = std::visit([](const auto& one) { return one.public_key(); }, key);
  if (const StoredKey* other = same_key(keys, name, public_key))
    return error(Code::E_KEY_FILE, UserMessage("this home already has that key as \"{}\"", other->name));
  std::optional<std::string> passphrase;
  if (encrypted) {
    CIRCULA_TRY(passphrase, context.new_passphrase());
  }
  CIRCULA_TRY(make_keys_directory(home));
  const std::string path = home.path("keys/" + name + ".pem");
  // The key file comes first, because it is never replaced: a concurrent command cannot then change the .pub file.
  const auto written =
      std::visit([&](const auto& one) { return crypto::write_key_file(path, one, passphrase); }, key);
  if (!written) return key_error(written.error());
  CIRCULA_TRY(write_public(home, name, public_key, usage));
  return StoredKey{name, std::string(usage), public_key, path};
}

Result<StoredKey> link_key(const Home& home, const std::string& name, std::string_view usage,
                           const ExternalKey& wanted) {
  CIRCULA_TRY(check_new_key_name(home, name));
  CIRCULA_TRY(const auto keys, list_keys(home));
  CIRCULA_TRY(const auto key, probe_external_key(wanted));
  if (const StoredKey* other = same_key(keys, name, key.public_key)) {
    return error(Code::E_KEY_FILE,
                 UserMessage("this home already has that key as \"{}\"; choose another --id", other->name));
  }
  CIRCULA_TRY(make_keys_directory(home));
  const std::string path = home.path("keys/" + name + kExternalKeySuffix);
  // In this order, an interrupted command can be repeated.
  CIRCULA_TRY(write_public(home, name, key.public_key, usage));
  if (auto written = crypto::write_private_file(path, external_key_text(key)); !written)
    return key_error(written.error());
  return StoredKey{name, std::string(usage), key.public_key, path};
}

Result<ledger::proto::Member> make_node_keys(ClientContext& context, const std::string& node_directory) {
  Home place;
  place.directory = node_directory;
  ledger::proto::Member node;
  for (const std::string_view name : kNodeKeyNames) {
    CIRCULA_TRY(auto key, make_key_once(context, place, std::string(name), name, false));
    const std::string bytes(key.public_key().text());
    if (name == "node") node.set_node_key(bytes);
    if (name == "cosign") node.set_cosign_key(bytes);
    if (name == "log") node.set_log_key(bytes);
    if (name == "transport") node.set_transport_key(bytes);
  }
  return node;
}

Result<StoredKey> move_key(const Home& home, const std::string& name, const Home& other) {
  CIRCULA_TRY(auto keys, list_keys(home));
  std::vector<std::string> names;
  for (const StoredKey& key : keys) names.push_back(key.name);
  const auto key = std::ranges::find(keys, name, &StoredKey::name);
  if (key == keys.end() || !is_record_usage(key->usage))
    return error(Code::E_KEY_FILE, UserMessage("no personal key \"{}\" in {}", name, home.path("keys"))
                                       .followed_by(ledger::nearest_name_hint(name, names)));
  auto content = crypto::read_private_file(key->path, kKeyFileBytesMax);
  if (!content) return key_error(content.error());
  CIRCULA_TRY(auto line, read_text(home.path("keys/" + name + ".pub"), kPublicFileBytesMax));
  CIRCULA_TRY(check_key_absent(other, name));
  CIRCULA_TRY(make_keys_directory(other));
  const char* key_suffix = is_external_key(key->path) ? kExternalKeySuffix : ".pem";
  StoredKey moved = *key;
  moved.path = other.path("keys/" + name + key_suffix);
  // There before it is gone here.
  if (auto written = crypto::write_private_file(moved.path, *content); !written)
    return key_error(written.error());
  CIRCULA_TRY(write_text(other.path("keys/" + name + ".pub"), line));
  std::error_code failed;
  for (const char* suffix : {".pub", key_suffix}) {
    const std::string path = home.path("keys/" + name + suffix);
    if (!std::filesystem::remove(path, failed) || failed)
      return error(Code::E_FILE, UserMessage("the key was copied to {}, but you must delete {} yourself: {}",
                                             moved.path, path, failed.message()));
  }
  return moved;
}

Result<std::vector<StoredKey>> list_keys(const Home& home) {
  std::vector<StoredKey> keys;
  for (const std::string& directory : {home.path("keys"), home.path("node/keys")}) {
    std::vector<std::string> names;
    ledger::system_disk().list(directory, names);  // without the directory there are none
    for (const std::string& file : names) {
      constexpr std::string_view kSuffix = ".pub";
      if (!file.ends_with(kSuffix)) continue;
      CIRCULA_TRY(auto key, read_public(directory, file.substr(0, file.size() - kSuffix.size())));
      keys.push_back(std::move(key));
    }
  }
  return keys;
}

Result<ledger::KeyHandle> open_key(ClientContext& context, const std::string& path) {
  if (is_external_key(path)) {
    CIRCULA_TRY(const auto external, read_external_key(path));
    return external_signer(context, external);
  }
  CIRCULA_TRY(const auto passphrase, passphrase_for(context, path));
  auto key = crypto::read_member_key_file(path, passphrase);
  if (!key) return key_error(key.error());
  return ledger::KeyHandle::owning(std::move(*key));
}

Result<crypto::SigningKey> open_key_file(ClientContext& context, const std::string& path) {
  CIRCULA_TRY(const auto passphrase, passphrase_for(context, path));
  auto key = crypto::read_key_file(path, passphrase);
  if (!key) return key_error(key.error());
  return std::move(*key);
}

Result<ledger::KeyHandle> find_key(ClientContext& context, const Home& home, const std::string& wanted) {
  CIRCULA_TRY(auto keys, list_keys(home));
  std::vector<std::string> names;
  for (const StoredKey& key : keys) {
    if (key.name == wanted || crypto::to_hex(key.key.view()) == wanted) return open_key(context, key.path);
    names.push_back(key.name);
  }
  if (exists(wanted)) return open_key(context, wanted);
  return error(Code::E_KEY_FILE, UserMessage("no key \"{}\" in {}", wanted, home.path("keys"))
                                     .followed_by(ledger::nearest_name_hint(wanted, names)));
}

Result<std::vector<StoredKey>> keys_for(const Home& home, std::span<const std::string> usages) {
  CIRCULA_TRY(auto keys, list_keys(home));
  std::vector<StoredKey> found;
  std::string wanted;
  for (const std::string& usage : usages) {
    std::ranges::copy_if(keys, std::back_inserter(found),
                         [&](const StoredKey& key) { return key.usage == usage; });
    wanted += (wanted.empty() ? "" : "/") + usage;
  }
  if (!found.empty()) return found;
  return error(
      Code::E_KEY_FILE,
      UserMessage("no {} key in {}; create one with `circula key new`, or select a context that has one",
                  wanted, home.path("keys")));
}

Result<StoredKey> key_for(const Home& home, std::span<const std::string> usages) {
  CIRCULA_TRY(auto keys, keys_for(home, usages));
  return std::move(keys.front());
}

}  // namespace circula::cli
