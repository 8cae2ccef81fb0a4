#include "cli/services/service_start.h"

#include "cli/shell/program.h"
#include "client/home/key_store.h"
#include "crypto/try.h"

namespace circula::cli::service {
namespace {

Result<void> prepare_system_key(Shell& shell, const Home& home, const std::string& name) {
  const std::vector<std::string> usages{"system"};
  if (!key_for(home, usages) && home.settings.profile == "rehearsal") {
    const std::string stem = home.path("keys/" + name);
    CIRCULA_TRY(run_command({"key", "new", name, "--usage", "system", "--home", home.directory}));
    const auto added = run_command({"submit", "key", "add", name, "--yes", "--home", home.directory});
    if (!added) {
      for (const char* extension : {".pem", ".pub"}) std::remove((stem + extension).c_str());
      return added.error();
    }
    shell.terminal().note(tr("Created and registered the system key {}", stem + ".pem"));
  }
  const auto key = key_for(home, usages);
  if (!key)
    return error(Code::E_KEY_FILE,
                 UserMessage("{} has no system key; create one with `circula key new {} --usage "
                             "system`, and register it with `circula submit key add {}`",
                             home.directory, name, name));
  CIRCULA_TRY(open_key(shell, key->path));
  return {};
}

}  // namespace

Result<Launch> prepare(Shell& shell, const Home& home, const Config& config, const std::string& key_name) {
  if (home.settings.oid.empty())
    return error(Code::E_USAGE,
                 "this home has no organisation; set it with `circula context set --oid CODE`");
  CIRCULA_TRY(shell.trust_policy());
  CIRCULA_TRY(auto nodes, config.nodes.empty() ? shell.url() : config.nodes);
  CIRCULA_TRY(auto policy_path, shell.policy_path());
  CIRCULA_TRY(prepare_system_key(shell, home, key_name));
  return Launch{home, std::move(nodes), std::move(policy_path), shell.known_passphrase(),
                [&shell](std::string_view line) {
                  shell.terminal().print(line);
                  return shell.terminal().finish();
                }};
}

}  // namespace circula::cli::service
