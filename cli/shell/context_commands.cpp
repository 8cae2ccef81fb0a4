// context list|use|show|add|set: whose keys act and which node is asked (client/home/home.h).
#include <boost/json.hpp>

#include "cli/shell/command.h"
#include "cli/shell/passwords.h"
#include "cli/shell/shell.h"
#include "client/files/local_file.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

boost::json::object settings_json(const Home& home) {
  const Settings& settings = home.settings;
  const std::string url = with_passwords_masked(settings.url);
  return {{"context", home.context},
          {"home", home.directory},
          {"name", settings.name},
          {"oid", settings.oid},
          {"url", url},
          {"chain_id", settings.chain_id},
          {"origin", settings.origin},
          {"clock", settings.clock},
          {"profile", settings.profile},
          {"policy", home.resolve(settings.policy)}};
}

Result<int> show(Shell& shell, const Arguments&) {
  CIRCULA_TRY(auto home, shell.home());
  auto object = settings_json(home);
  std::string text;
  for (const auto& [key, value] : object) {
    std::string line(key);
    line.resize(10, ' ');
    const auto& shown = value.get_string();
    text += line + (shown.empty() ? "-" : std::string(shown)) + "\n";
  }
  shell.answer("context", object, text);
  return 0;
}

Result<int> list(Shell& shell, const Arguments&) {
  CIRCULA_TRY(auto contexts, read_contexts(shell.base_directory()));
  boost::json::array rows;
  std::string text;
  for (std::size_t at = 0; at < contexts.entries.size(); ++at) {
    const ContextEntry& entry = contexts.entries[at];
    const bool current = contexts.current == at;
    rows.push_back(
        boost::json::object{{"name", entry.display()}, {"home", entry.home}, {"current", current}});
    text += std::string(current ? "* " : "  ") + entry.display() + "  " + entry.home + "\n";
  }
  if (text.empty()) text = tr("No contexts are defined. The home is {}\n", shell.base_directory());
  shell.answer("contexts", {{"contexts", std::move(rows)}}, text);
  return 0;
}

Result<int> use(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto contexts, read_contexts(shell.base_directory()));
  CIRCULA_TRY(auto found, contexts.find(arguments.text("NAME")));
  contexts.current = found;
  CIRCULA_TRY(write_contexts(shell.base_directory(), contexts));
  const ContextEntry& entry = contexts.entries[found];
  shell.answer("context_used", {{"context", entry.display()}, {"home", entry.home}},
               tr("Selected context {}\n", entry.display()));
  return 0;
}

Result<int> add(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto contexts, read_contexts(shell.base_directory()));
  CIRCULA_TRY(auto directory, absolute_path(arguments.text("DIR")));
  ContextEntry entry{"", arguments.text("NAME"), directory};
  for (const ContextEntry& known : contexts.entries) {
    if (known.display() == entry.name) {
      return error(Code::E_USAGE,
                   UserMessage("the context {} already exists, with the home {}", entry.name, known.home));
    }
  }
  contexts.entries.push_back(entry);
  contexts.current = contexts.entries.size() - 1;
  CIRCULA_TRY(write_contexts(shell.base_directory(), contexts));
  shell.answer("context_added", {{"context", entry.name}, {"home", entry.home}},
               tr("Added and selected context {}\n", entry.name));
  return 0;
}

// From the comment that ledger::policy_file() writes. Empty if the file or that line is missing.
std::string chain_named_in(const std::string& policy_path) {
  constexpr std::string_view kLabel = "\n# chain ";
  const auto text = read_text(policy_path, crypto::Policy::kMaxBytes);
  const std::size_t at = text ? text->find(kLabel) : std::string::npos;
  if (at == std::string::npos) return {};
  const std::string id = text->substr(at + kLabel.size(), 2 * crypto::Digest::kSize);
  return crypto::fixed_from_hex<crypto::Digest>(id) ? id : std::string();
}

Result<int> set(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto home, shell.home());
  Settings settings = home.settings;
  for (const auto& [option, field] :
       {std::pair("node", &settings.url), std::pair("trust", &settings.policy),
        std::pair("chain", &settings.chain_id), std::pair("oid", &settings.oid),
        std::pair("name", &settings.name), std::pair("clock", &settings.clock)}) {
    if (arguments.has(option)) *field = arguments.text(option);
  }
  const std::string policy = arguments.text("trust").empty() ? "" : home.resolve(settings.policy);
  const std::string named = policy.empty() ? "" : chain_named_in(policy);
  if (settings.chain_id.empty()) settings.chain_id = named;
  CIRCULA_TRY(write_settings(home.directory, settings));
  home.settings = settings;
  if (!named.empty() && named != settings.chain_id)
    shell.terminal().complain(
        tr("{} {} is for the chain {}, but this home uses {}. Correct --trust or --chain\n",
           shell.terminal().attention(), policy, named, settings.chain_id));
  if (!policy.empty() && !exists(policy))
    shell.terminal().complain(
        tr("{} {} does not exist. Copy the trust policy there, or give --trust an absolute path\n",
           shell.terminal().attention(), policy));
  shell.answer("context", settings_json(home), tr("Saved {}\n", home.path("settings.json")));
  return 0;
}

constexpr Option kUseOptions[] = {{"NAME", "", "Name of the context", Take::kValue, true}};
constexpr Option kAddOptions[] = {{"NAME", "", "Name of the context", Take::kValue, true},
                                  {"DIR", "", "Home directory of the context", Take::kValue, true}};
constexpr Option kSetOptions[] = {
    {"--node", "URL", "Set the node's URL, such as http://127.0.0.1:8401"},
    {"--trust", "FILE", "Set the trust policy; the path is relative to the home"},
    {"--chain", "HEX", "Set the chain id (default: the one in the trust policy)"},
    {"--oid", "OID", "Set the organisation's id"},
    {"--name", "NAME", "Set the organisation's name"},
    {"--clock", "CLOCK", "Set the chain's clock type: wall or scripted"},
};

const Command kContextCommands[] = {
    {"context show", "Show the current home, node, chain and organisation", {}, &show, "--ctx regulator"},
    {"context list", "List all contexts", {}, &list, "--home D/cli"},
    {"context use", "Select a context", kUseOptions, &use, "D/regulator"},
    {"context add", "Add a context for a home, and select it", kAddOptions, &add, "vendor homes/vendor"},
    {"context set", "Change the settings of the current home", kSetOptions, &set,
     "--node http://127.0.0.1:8401 --trust policy.txt"},
};

}  // namespace

std::span<const Command> context_commands() { return kContextCommands; }

}  // namespace circula::cli
