#include "cli/shell/command.h"

#include "cli/shell/command_line.h"
#include "client/text/typed_text.h"
#include "crypto/encoding.h"

namespace circula::cli {

namespace {

constexpr Option kGlobalOptions[] = {
    {"--json", "", "Print one JSON object; errors go to stderr as JSON", Take::kFlag},
    {"-o,--output", "FILE", "Write the output to FILE"},
    {"-q,--quiet", "", "Suppress progress messages", Take::kFlag},
    {"-y,--yes", "", "Answer yes to confirmation prompts", Take::kFlag},
    {"--color", "WHEN", "Use colour: auto, always or never (NO_COLOR)"},
    {"--ascii", "", "Print ok and FAIL instead of symbols", Take::kFlag},
    {"--lang", "LANG", "Set the language: en or zh (CIRCULA_LANG; default: the locale)"},
    {"--home", "DIR", "Use the keys and settings in DIR (CIRCULA_HOME; default: ./.circula)"},
    {"--ctx", "NAME", "Use a named context (CIRCULA_CTX)"},
    {"--url", "URL", "Connect to this node (CIRCULA_URL)"},
    {"--policy", "FILE", "Verify against this trust policy (CIRCULA_POLICY)"},
    {"--allow-stale", "", "Accept old state from a node that cannot prove that it is current", Take::kFlag},
    {"--accept-hazard", "NAME", "Go on despite this hazard, as a deliberate exception", Take::kList},
    {"--passphrase-file", "FILE",
     "Read the key passphrase from FILE, or - for stdin (CIRCULA_PASSPHRASE_FILE)"},
    {"-h,--help", "", "Show help", Take::kFlag},
};

}  // namespace

std::string Arguments::id(std::string_view name) const { return pasted_id(text(name)); }

std::string Arguments::text(std::string_view name, std::string_view otherwise) const {
  const auto found = values_.find(name);
  if (found == values_.end() || found->second.empty()) return std::string(otherwise);
  return found->second.front();
}

std::vector<std::string> Arguments::list(std::string_view name) const {
  const auto found = values_.find(name);
  return found == values_.end() ? std::vector<std::string>{} : found->second;
}

Result<std::uint64_t> Arguments::number(std::string_view name, std::uint64_t otherwise) const {
  if (!has(name)) return otherwise;
  auto value = crypto::u64_from_decimal(text(name));
  if (!value) {
    return error(Code::E_USAGE, UserMessage("--{} must be a whole number, not \"{}\"", name, text(name)));
  }
  return *value;
}

Result<void> at_most_one(const Arguments& arguments, std::initializer_list<std::string_view> names) {
  std::string_view first;
  for (const std::string_view name : names) {
    if (!arguments.has(name.starts_with("--") ? name.substr(2) : name)) continue;
    if (!first.empty())
      return error(Code::E_USAGE, UserMessage("use either {} or {}, not both", first, name));
    first = name;
  }
  return {};
}

Result<void> stands_alone(const Arguments& arguments, std::string_view name,
                          std::span<const Option> options) {
  for (const Option& option : options) {
    if (long_name(option) == name) continue;
    if (auto one = at_most_one(arguments, {name, long_name(option)}); !one) return one;
  }
  return {};
}

std::span<const Option> global_options() { return kGlobalOptions; }

std::span<const Command> all_commands() {
  static const std::vector<Command> all = [] {
    std::vector<Command> rows;
    for (const auto& group :
         {up_commands(),       demo_commands(),         node_query_commands(), voter_commands(),
          decide_commands(),   record_commands(),       query_commands(),      title_commands(),
          tax_commands(),      asset_report_commands(), operation_commands(),  sharing_report_commands(),
          draft_commands(),    sign_commands(),         approval_commands(),   usage_commands(),
          bill_run_commands(), sale_commands(),         connector_commands(),  portal_commands(),
          download_commands(), token_commands(),        import_commands(),     verify_commands(),
          audit_commands(),    dcat_commands(),         feed_commands(),       reconcile_commands(),
          policy_commands(),   digest_commands(),       org_commands(),        genesis_commands(),
          key_commands(),      node_commands(),         invite_commands(),     withhold_commands(),
          rules_commands(),    backup_commands(),       recover_commands(),    bench_commands(),
          deploy_commands(),   context_commands(),      about_commands()}) {
      rows.insert(rows.end(), group.begin(), group.end());
    }
    return rows;
  }();
  return all;
}

}  // namespace circula::cli
