// node run, config check: a node as a process and its configuration.
#include <algorithm>
#include <boost/json.hpp>

#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "client/files/local_file.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/web_files.h"
#include "crypto/try.h"
#include "node/chain/node_check.h"
#include "node/chain/node_files.h"
#include "node/run_node.h"

namespace circula::cli {
namespace {

constexpr Option kRunOptions[] = {
    {"--config", "FILE", "Node configuration in TOML (default: node/node.toml in the home)"},
};

Result<int> run(Shell& shell, const Arguments& arguments) {
  if (arguments.has("config"))
    return node::run_node(arguments.text("config"), CIRCULA_VERSION, pages(), document_file("words.json"));
  CIRCULA_TRY(auto home, shell.home());
  const std::string config = home.path("node/node.toml");
  if (exists(config)) return node::run_node(config, CIRCULA_VERSION, pages(), document_file("words.json"));
  return error(Code::E_FILE, UserMessage("{} does not exist; create it with `circula node join "
                                         "genesis.json`, or select another file with --config",
                                         config));
}

constexpr std::string_view kRunDetails =
    "The node logs to stderr, one JSON object per line unless log.format selects another format. --json has "
    "no effect.";

std::string all_keys_text() {
  std::string text;
  std::size_t name_column = 0;
  for (const node::ConfigKey& key : node::config_keys())
    name_column = std::max(name_column, key.name.size() + 2);
  for (const node::ConfigKey& key : node::config_keys()) {
    std::string name(key.name);
    name.resize(name_column, ' ');
    text += "  " + name + translated(key.kind) +
            (key.fallback.empty() ? "" : ", " + std::string(key.fallback)) + ": " + translated(key.meaning) +
            "\n";
  }
  return text;
}

// Whether the node could start with it, and every key with its meaning.
Result<int> check(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto home, shell.home());
  const std::string path = arguments.text("FILE", home.path("node/node.toml"));
  const node::ConfigReading reading = node::read_whole_config(path);
  const node::NodeCheck checked = node::check_node(reading);
  boost::json::array keys, faults, warnings;
  for (const node::ConfigKey& key : node::config_keys()) {
    keys.push_back(boost::json::object{{"name", std::string(key.name)},
                                       {"kind", std::string(key.kind)},
                                       {"default", std::string(key.fallback)},
                                       {"meaning", std::string(key.meaning)}});
  }
  Terminal& terminal = shell.terminal();
  std::string text;
  for (const Error& fault : checked.faults) {
    faults.push_back(boost::json::object{{"code", std::string(ledger::name(fault.code))},
                                         {"field", fault.field},
                                         {"detail", fault.detail.text()}});
    text += terminal.bad() + " " + (fault.field.empty() ? "" : fault.field + ": ") +
            sentence_rows(translated(fault.detail), {fault.field.size() + 4, 2, terminal.width()}) + "\n";
  }
  for (const UserMessage& warning : checked.warnings) {
    warnings.emplace_back(warning.text());
    // Unfolded: it may end with a command to paste.
    text += terminal.attention() + " " + translated(warning) + "\n";
  }
  const bool is_valid = checked.faults.empty();
  text += is_valid ? tr("{} {} is valid: node {}\nSettings and defaults\n", terminal.good(), path,
                        reading.config.node_id) +
                         all_keys_text()
                   : tr("{}: the node would not start\n", path);
  shell.answer("config",
               {{"file", path},
                {"node_id", reading.config.node_id},
                {"valid", is_valid},
                {"faults", std::move(faults)},
                {"warnings", std::move(warnings)},
                {"keys", std::move(keys)}},
               text);
  return is_valid ? 0 : exit_code(checked.faults.front().code);
}

Result<int> show_log_key(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(const auto config, node::read_config(arguments.text("config", home.path("node/node.toml"))));
  CIRCULA_TRY(const auto genesis, node::load_genesis(config.genesis));
  CIRCULA_TRY(const auto keys, node::load_node_keys(config.keys_dir));
  const crypto::VerifierKey key{genesis.message().origin(), crypto::SignatureType::kEd25519,
                                keys.log.public_key()};
  shell.answer("log_key", {{"origin", key.name}, {"key", key.format()}}, key.format() + "\n");
  return 0;
}

constexpr Option kCheckOptions[] = {
    {"FILE", "", "Node configuration in TOML (default: node/node.toml in the home)"}};

const Command kNodeCommands[] = {
    {"config check", "Check a node's configuration and list all settings", kCheckOptions, check,
     "D/1/node.toml"},
    {"node run", "Run a node in the foreground", kRunOptions, run, "--config D/1/node.toml", kRunDetails},
    {"node log-key", "Print the public key that an outside witness needs", kRunOptions, show_log_key,
     "--config D/1/node.toml"},
};

}  // namespace

std::span<const Command> node_commands() { return kNodeCommands; }

}  // namespace circula::cli
