// key new|import|link|list|move|show: the keys of the home in use.
#include <algorithm>
#include <boost/json.hpp>

#include "cli/shell/command.h"
#include "cli/shell/scheme_option.h"
#include "cli/shell/shell.h"
#include "cli/shell/staff_file.h"
#include "client/files/local_file.h"
#include "client/home/external_key.h"
#include "client/home/key_store.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/key_decoder.h"
#include "crypto/private_file.h"
#include "crypto/try.h"
#include "ledger/format/signing.h"
#include "ledger/values/organisation_code.h"

namespace circula::cli {
namespace {

boost::json::object key_json(const StoredKey& key) {
  return {
      {"name", key.name}, {"usage", key.usage}, {"key", crypto::to_hex(key.key.view())}, {"path", key.path}};
}

Result<std::string> usage_option(const Arguments& arguments) {
  std::string usage = arguments.text("usage", "officer");
  if (is_record_usage(usage)) return usage;
  return error(Code::E_USAGE,
               UserMessage("--usage must be officer, cdo, finance, system or audit, not \"{}\"", usage));
}

Result<int> make(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(const auto usage, usage_option(arguments));
  const std::string name = arguments.text("NAME");
  CIRCULA_TRY(const auto scheme, scheme_option(arguments));
  CIRCULA_TRY(auto key, make_key(shell, home, name, usage,
                                 arguments.has("encrypt") || shell.has_passphrase_source(), scheme));
  const StoredKey made{name, usage, key.public_key(), home.path("keys/" + name + ".pem")};
  shell.answer(
      "key", key_json(made),
      tr("{}\n{} contains the new {} key. Back it up, then register it with `circula submit key add {}`.\n",
         crypto::to_hex(made.key.view()), made.path, usage, name));
  return 0;
}

std::string registration_hint(const Shell& shell, const Home& home, const StoredKey& key) {
  if (home.settings.chain_id.empty()) return {};
  return tr("  To register it: {}\n", shell.next_command({"submit", "key", "add", key.name}));
}

// A passphrase file that is given for the home also serves for the source.
Result<std::string> source_passphrase(Shell& shell, const Arguments& arguments) {
  constexpr std::size_t kBytesMax = 4096;
  if (!arguments.has("source-passphrase-file")) {
    if (shell.has_passphrase_source()) return shell.passphrase();
    return shell.terminal().ask_secret(tr("Passphrase of {}", arguments.text("FILE")));
  }
  auto text = crypto::read_private_file(arguments.text("source-passphrase-file"), kBytesMax);
  if (!text) return error(Code::E_KEY_FILE, text.error().detail);
  return text->substr(0, text->find_last_not_of("\r\n") + 1);
}

Result<int> import_key_file(Shell& shell, const Arguments& arguments) {
  constexpr std::size_t kSourceBytesMax = std::size_t{1024} * 1024;  // PKCS#12 may include certificates
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(const auto usage, usage_option(arguments));
  std::optional<crypto::Scheme> stated;
  if (arguments.has("scheme")) {
    CIRCULA_TRY(stated, scheme_option(arguments));
  }
  const std::string file = arguments.text("FILE");
  CIRCULA_TRY(auto content, read_text(file, kSourceBytesMax));
  const crypto::Wiped wiped(content);
  crypto::enable_legacy_ciphers();
  auto key = crypto::decode_key(content, "", stated);
  const bool was_encrypted = !key && key.error().fault == crypto::Fault::kPassphrase;
  if (was_encrypted) {
    CIRCULA_TRY(const auto passphrase, source_passphrase(shell, arguments));
    key = crypto::decode_key(content, passphrase, stated);
  }
  if (!key) return error(Code::E_KEY_FILE, UserMessage("{}: {}", file, key.error().detail));
  const auto scheme =
      std::holds_alternative<crypto::Sm2Key>(*key) ? crypto::Scheme::kSm2 : crypto::Scheme::kEd25519;
  if (stated && stated != scheme)
    return error(Code::E_KEY_FILE,
                 UserMessage("{} contains an {} key; omit --scheme", file, crypto::to_string(scheme)));
  const bool encrypted = was_encrypted || arguments.has("encrypt") || shell.has_passphrase_source();
  CIRCULA_TRY(const auto stored, import_key(shell, home, arguments.text("NAME"), usage, encrypted, *key));
  shell.answer("key", key_json(stored),
               tr("{}\nImported the {} key to {}. Check that this is the public key that you expect.\n",
                  crypto::to_hex(stored.key.view()), crypto::to_string(scheme), stored.path) +
                   registration_hint(shell, home, stored));
  return 0;
}

Result<int> link_external(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(const auto usage, usage_option(arguments));
  ExternalKey wanted{arguments.text("signer"), arguments.text("id")};
  CIRCULA_TRY(wanted.timeout_s, arguments.number("timeout", wanted.timeout_s));
  CIRCULA_TRY(const auto key, link_key(home, arguments.text("NAME"), usage, wanted));
  shell.answer("key", key_json(key),
               tr("{}\nLinked the {} key in {}. Its test signature is valid.\n",
                  crypto::to_hex(key.key.view()), usage, key.path) +
                   registration_hint(shell, home, key));
  return 0;
}

Result<int> list_keys(Shell& shell, const Arguments&) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto keys, list_keys(home));
  boost::json::array rows;
  std::string text;
  for (const StoredKey& key : keys) {
    rows.push_back(key_json(key));
    std::string name = key.name;
    if (name.size() < 12) name.resize(12, ' ');
    std::string usage = key.usage;
    usage.resize(10, ' ');
    text += name + " " + usage + crypto::to_hex(key.key.view());
    text += is_external_key(key.path) ? tr("  (external signer)\n") : "\n";
  }
  if (text.empty()) text = tr("No keys in {}\n", home.path("keys"));
  shell.answer("keys", {{"keys", std::move(rows)}}, text);
  return 0;
}

Result<int> show_key(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto keys, list_keys(home));
  const std::string name = arguments.text("NAME");
  for (const StoredKey& key : keys) {
    if (key.name != name) continue;
    if (arguments.has("staff")) {
      CIRCULA_TRY(ledger::check_oid(arguments.id("staff")));
      CIRCULA_TRY(const auto signer, open_key(shell, key.path));
      CIRCULA_TRY(const auto file, make_staff_file(signer, arguments.id("staff"), home.settings.chain_id));
      shell.answer("staff", {{"file", file}}, pretty(file));
      return 0;
    }
    boost::json::object object = key_json(key);
    std::string text = crypto::to_hex(key.key.view()) + "\n";
    if (arguments.has("possession")) {
      // Shows to a chain that the holder of this key wants it in that organisation.
      auto chain = crypto::fixed_from_hex<crypto::Digest>(home.settings.chain_id, "chain id");
      if (!chain)
        return error(Code::E_USAGE,
                     "this home has no chain id; copy the trust policy into it, and run `circula context set "
                     "--trust policy.txt`");
      CIRCULA_TRY(const auto signer, open_key(shell, key.path));
      CIRCULA_TRY(const auto signature,
                  signer.sign(ledger::possession_statement(*chain, arguments.text("possession"))));
      const std::string proof = crypto::to_hex(signature.view());
      object["possession"] = proof;
      // Scripts read the two bare lines.
      text = shell.terminal().is_interactive()
                 ? tr("Public key\n  {}\nProof of possession for {}\n  {}\nSend both to the exchange. "
                      "Neither is secret.\n",
                      crypto::to_hex(key.key.view()), arguments.text("possession"), proof)
                 : text + proof + "\n";
    }
    shell.answer("key", object, text);
    return 0;
  }
  return error(Code::E_NOT_FOUND, UserMessage("no key \"{}\" in {}", name, home.path("keys")));
}

// What a member's home knows of its chain, for another person who signs there.
Result<void> found_home(const Home& home, const std::string& directory) {
  Settings settings = home.settings;
  settings.operator_url.clear();  // of whoever runs the node
  for (const auto& [path, name] :
       {std::pair(&settings.policy, "policy.txt"), std::pair(&settings.genesis, "genesis.json")}) {
    if (path->empty()) continue;
    CIRCULA_TRY(auto text, read_text(home.resolve(*path)));
    if (auto written = write_text(directory + "/" + name, text); !written) return written;
    *path = name;
  }
  if (exists(home.path("aliases.json"))) {
    CIRCULA_TRY(auto text, read_text(home.path("aliases.json")));
    if (auto written = write_text(directory + "/aliases.json", text); !written) return written;
  }
  return write_settings(directory, settings);
}

Result<int> move(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto home, shell.home());
  const std::string name = arguments.text("NAME"), directory = arguments.text("DIR");
  CIRCULA_TRY(auto other, open_home(directory, {}));
  if (other.has_settings && other.settings.oid != home.settings.oid)
    return error(Code::E_USAGE,
                 UserMessage("{} is the home of another organisation, {}", directory, other.settings.name));
  CIRCULA_TRY(auto keys, list_keys(home));
  const bool is_there = std::ranges::any_of(
      keys, [&](const StoredKey& key) { return key.name == name && is_record_usage(key.usage); });
  if (is_there && !other.has_settings) {
    CIRCULA_TRY(found_home(home, directory));
  }
  CIRCULA_TRY(auto moved, move_key(home, name, other));
  std::string text = tr("Moved the key {} from {} to {}\n", name, home.path("keys"), moved.path);
  if (moved.usage != "audit")
    text += tr("  To sign with it: {}\n", shell.terminal().command({"sign", "FILE", "--home", directory}));
  shell.answer("key", key_json(moved), text);
  return 0;
}

constexpr Option kKeyUsageOption = {"--usage", "USAGE",
                                    "Set the key usage: officer (default), cdo, finance, system or audit"};
constexpr Option kEncryptKeyOption = {
    "--encrypt", "", "Protect the key with a passphrase, typed or read from --passphrase-file", Take::kFlag};
constexpr Option kNewOptions[] = {
    {"NAME", "", "Name of the key file", Take::kValue, true},
    kKeyUsageOption,
    kSchemeOption,
    kEncryptKeyOption,
};
constexpr Option kKeyImportOptions[] = {
    {"NAME", "", "Name of the key file", Take::kValue, true},
    {"FILE", "", "The private key: PKCS#8, SEC 1, PKCS#12, hexadecimal or Base64", Take::kValue, true},
    kKeyUsageOption,
    {"--scheme", "SCHEME", "Specify the scheme of a bare 32-byte key: ed25519 or sm2"},
    kEncryptKeyOption,
    {"--source-passphrase-file", "FILE",
     "Read the passphrase of the imported file (default: --passphrase-file)"},
};
constexpr Option kLinkOptions[] = {
    {"NAME", "", "Name of the key", Take::kValue, true},
    {"--signer", "SIGNER", "Sign with the program circula-signer-SIGNER, found on PATH", Take::kValue, true},
    {"--id", "ID", "Select the key by this id, which is passed to the signer", Take::kValue, true},
    kKeyUsageOption,
    {"--timeout", "SECONDS", "Stop the signer after this time (default: 60; at most 3600)"},
};
constexpr Option kShowOptions[] = {
    {"NAME", "", "Name of the key", Take::kValue, true},
    {"--possession", "OID", "Also print the proof of possession for this organisation"},
    {"--staff", "OID", "Print the key's staff file for the deployment of this exchange"},
};

constexpr Option kMoveOptions[] = {
    {"NAME", "", "Name of the key", Take::kValue, true},
    {"DIR", "", "The colleague's home, created if necessary", Take::kValue, true},
};

const Command kKeyCommands[] = {
    {"key new", "Create a key that only you can read", kNewOptions, &make,
     "finance2 --usage finance --encrypt"},
    {"key import", "Add a key that another program created", kKeyImportOptions, &import_key_file,
     "director director.pfx --usage officer",
     "Reads SM2 and Ed25519 keys, and leaves the file unchanged. An encrypted key stays encrypted. For the "
     "formats, see docs/reference/keys.md."},
    {"key link", "Use a key held in an HSM or a USB token", kLinkOptions, &link_external,
     "treasury --signer hsm --id 01 --usage finance",
     "Reads the public key from the signer and verifies a test signature. The home stores neither the "
     "private key nor the PIN. To set up a signer, see docs/operations/hardware-keys.md."},
    {"key list", "List the keys in the current home", {}, &list_keys, "--json"},
    {"key move", "Move a key to a colleague's home", kMoveOptions, &move, "finance-2 homes/li",
     "When a record needs two signatures, give each signer a home with one of the keys. A home can be moved "
     "to another machine."},
    {"key show", "Print a public key", kShowOptions, &show_key, "officer --possession 91310000MA1FL5HN02"},
};

}  // namespace

std::span<const Command> key_commands() { return kKeyCommands; }

}  // namespace circula::cli
