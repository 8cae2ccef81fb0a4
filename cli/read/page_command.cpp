#include "cli/read/page_command.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <boost/json.hpp>

#include "cli/shell/program.h"
#include "cli/shell/write_web_file.h"
#include "client/files/local_file.h"
#include "client/home/key_store.h"
#include "client/nodes/node_client.h"
#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/key_file.h"
#include "crypto/try.h"
#include "node/http/session.h"
#include "services/portal/token.h"

namespace circula::cli {
namespace {

constexpr std::string_view kUsage = "audit";

Result<std::vector<StoredKey>> audit_keys(const Home& home) {
  auto keys = list_keys(home);
  if (!keys) return keys.error();
  std::erase_if(*keys, [](const StoredKey& key) { return key.usage != kUsage; });
  return keys;
}

// The link's query, with a token for each portal that the node lists.
Result<std::string> portals_parameter(NodeClient& client, const ledger::KeyHandle& key) {
  CIRCULA_TRY(const auto status, api::as<api::Status>(client.get("/v1/status")));
  std::string query;
  for (const std::string& origin : status.portals()) {
    CIRCULA_TRY(const auto token, portal::sign_token(origin, key));
    query += (query.empty() ? "?portals=" : ",") + token;
  }
  return query;
}

// The address that a browser will open is signed, not the one that the node names.
Result<std::string> link_of(Shell& shell, NodeClient& client, const std::string& origin,
                            const StoredKey& stored) {
  CIRCULA_TRY(auto challenge, api::as<api::Challenge>(client.get("/v1/session/challenge")));
  const auto chain = crypto::fixed_from_hex<crypto::Digest>(challenge.chain_id(), "chain id");
  const auto nonce = crypto::fixed_from_hex<node::SessionNonce>(challenge.nonce(), "nonce");
  if (!chain || !nonce) return error(Code::E_SESSION, "the node's challenge is malformed");
  CIRCULA_TRY(const auto key, open_key(shell, stored.path));
  const auto statement = node::session_statement(*chain, origin, *nonce, challenge.expires_ms());
  CIRCULA_TRY(const auto signature, key.sign(statement));
  const std::string claim =
      boost::json::serialize(boost::json::object{{"key", crypto::to_hex(stored.key.view())},
                                                 {"nonce", crypto::to_hex(nonce->view())},
                                                 {"expires_ms", std::to_string(challenge.expires_ms())},
                                                 {"origin", origin},
                                                 {"signature", crypto::to_hex(signature.view())}});
  CIRCULA_TRY(auto opened, api::as<api::Session>(client.post_bytes("/v1/session", crypto::as_bytes(claim))));
  CIRCULA_TRY(const auto portals, portals_parameter(client, key));
  return origin + "/#/sign-in/" + opened.token() + portals;
}

// An audit key that an interrupted run left unregistered, or else an unused name. A revoked or expired key can
// never be registered again.
Result<std::string> name_to_register(NodeClient& client, const Home& home,
                                     const std::vector<StoredKey>& keys) {
  for (const StoredKey& key : keys) {
    const auto registered = client.get("/v1/subjects/key/" + crypto::to_hex(key.key.view()));
    if (registered) continue;
    if (registered.error().code != Code::E_NOT_FOUND) return registered.error();
    return key.name;
  }
  std::string name(kUsage);
  for (unsigned number = 2; exists(home.path("keys/" + name + ".pub")); ++number)
    name = std::string(kUsage) + "-" + std::to_string(number);
  return name;
}

// Unwraps a key error, such as a wrong PIN, from the problem document that run_command() quotes.
Error key_error_within(const Error& failure) {
  const Error quoted =
      error_of_problem(400, failure.detail.text().substr(failure.detail.text().find('\n') + 1));
  return quoted.code == Code::E_KEY_FILE ? quoted : failure;
}

// Empty unless the key is an encrypted file. The inner command cannot ask for it.
Result<std::string> passphrase_of(Shell& shell, const StoredKey& key) {
  const auto is_encrypted = crypto::key_file_is_encrypted(key.path);
  if (is_external_key(key.path) || !is_encrypted || !*is_encrypted) return std::string();
  return shell.passphrase();
}

// Makes the key unless it is there, and registers it.
Result<void> register_key(Shell& shell, const Home& home, const std::string& name, const std::string& url) {
  const std::string officer[] = {"officer"};
  CIRCULA_TRY(const auto signer, key_for(home, officer));
  CIRCULA_TRY(auto agreed,
              shell.terminal().confirm_typed(tr("This home has no active audit (read-only) key. One will "
                                                "be created in {} and registered with an officer key.\n",
                                                home.path("keys")),
                                             tr("Continue?")));
  if (!agreed) return declined("no key was registered");
  CIRCULA_TRY(const auto officer_key, open_key(shell, signer.path));
  CIRCULA_TRY(const auto passphrase, passphrase_of(shell, signer));
  if (!exists(home.path("keys/" + name + ".pub"))) {
    CIRCULA_TRY(make_key_once(shell, home, name, kUsage, false, officer_key.scheme()));
  }
  const auto registered = run_command({"submit", "key", "add", name, "--home", home.directory, "--url", url,
                                       "--json", "--quiet", "--passphrase-file", "-"},
                                      passphrase);
  if (registered) return {};
  const Error cause = key_error_within(registered.error());
  return error(cause.code,
               UserMessage("the key \"{}\" was created but not registered (register it with `{}`): {}", name,
                           shell.next_command({"submit", "key", "add", name}), cause.detail),
               cause.field);
}

Result<std::string> sign_in_link(Shell& shell) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto url, shell.url());
  const std::string first = url.substr(0, url.find(','));  // each node has sessions of its own
  node::HttpClientOptions options;
  options.url = first;
  CIRCULA_TRY(auto address, node::HttpClient::make(std::move(options)));
  CIRCULA_TRY(auto client, NodeClient::make_for(shell, first));
  auto keys = audit_keys(home);
  if (!keys) return keys.error();
  for (const StoredKey& key : *keys) {
    auto link = link_of(shell, client, address.origin(), key);
    if (link || link.error().code != Code::E_KEY_UNKNOWN) return link;
  }
  CIRCULA_TRY(const auto name, name_to_register(client, home, *keys));
  CIRCULA_TRY(register_key(shell, home, name, first));
  keys = audit_keys(home);
  if (!keys) return keys.error();
  const auto key = std::ranges::find(*keys, name, &StoredKey::name);
  if (key == keys->end())
    return error(Code::E_KEY_FILE, UserMessage("no key \"{}\" in {}", name, home.path("keys")));
  return link_of(shell, client, address.origin(), *key);
}

// Everybody on this machine can read the words that a browser is started with. So these name a file that only its
// owner reads, and the browser goes on from there to the link.
Result<std::string> write_redirection(Shell& shell, const std::string& link) {
  CIRCULA_TRY(auto home, shell.home());
  auto file = absolute_path(home.path("sign-in.html"));
  if (!file) return file.error();
  const mode_t usual = umask(S_IRWXG | S_IRWXO);
  const auto written = write_text(*file,
                                  "<!doctype html><meta charset=\"utf-8\"><title>Circula</title>"
                                  "<meta http-equiv=\"refresh\" content=\"0; url=" +
                                      link + "\">\n");
  umask(usual);
  return written ? file : written.error();
}

// It may run for as long as the browser does, so nobody waits for it.
Result<void> open_in_browser(std::string file) {
  posix_spawnattr_t attributes;
  posix_spawn_file_actions_t streams;
  posix_spawnattr_init(&attributes);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
  posix_spawn_file_actions_init(&streams);
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
    posix_spawn_file_actions_addopen(&streams, stream, "/dev/null", O_RDWR, 0);
  std::string program = "xdg-open";
  char* const words[] = {program.data(), file.data(), nullptr};
  pid_t started = 0;
  const int failed = posix_spawnp(&started, program.c_str(), &streams, &attributes, words, environ);
  posix_spawn_file_actions_destroy(&streams);
  posix_spawnattr_destroy(&attributes);
  if (failed == 0) return {};
  return error(Code::E_FILE,
               "cannot start a browser because xdg-open is not installed; open the link manually");
}

}  // namespace

Result<int> page(Shell& shell, const Arguments& arguments) {
  if (arguments.has("app")) {
    CIRCULA_TRY(stands_alone(arguments, "--app", kPageOptions));
    return write_web_file(shell, arguments, "circula.html", "app");
  }
  CIRCULA_TRY(auto link, sign_in_link(shell));
  shell.answer("page", {{"link", link}}, link + "\n");
  if (!arguments.has("open")) return 0;
  CIRCULA_TRY(auto file, write_redirection(shell, link));
  auto opened = open_in_browser(std::move(file));
  return opened ? Result<int>(0) : opened.error();
}

}  // namespace circula::cli
