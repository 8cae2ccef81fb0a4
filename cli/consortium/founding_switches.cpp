#include "cli/consortium/founding_switches.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/summaries/chain_parameter.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/try.h"
#include "ledger/members/genesis_switches.h"
#include "ledger/values/feature.h"

namespace circula::cli {
namespace {

struct FoundingSwitch {
  std::string name;  // of its ChainParameter
  std::string effect;
};

std::vector<FoundingSwitch> founding_switches() {
  return {
      {"risk-required", tr("Important data requires a risk assessment for each recipient and each year.")},
      {"compliance-required", tr("Listing a product requires an assessor's compliance assessment.")},
      {"operation-required", tr("Public data resources can be used only through authorised operations.")}};
}

}  // namespace

Result<void> check_switch_names(const std::vector<std::string>& names) {
  const std::vector<FoundingSwitch> switches = founding_switches();
  for (const std::string& name : names) {
    if (names.size() == 1 && (name == "all" || name == "none")) continue;
    if (std::ranges::count(switches, name, &FoundingSwitch::name) != 0) continue;
    std::string known;
    for (const FoundingSwitch& each : switches) known += (known.empty() ? "" : ", ") + each.name;
    return error(Code::E_USAGE,
                 UserMessage("invalid switch {}; use all, none, or a list of: {}", quoted_text(name), known));
  }
  return {};
}

Result<boost::json::object> choose_switches(Shell& shell, const Arguments& arguments,
                                            ledger::proto::Genesis& genesis) {
  const std::vector<std::string> names = arguments.list("switches");
  CIRCULA_TRY(check_switch_names(names));
  const auto is_given = [&](std::string_view name) { return std::ranges::count(names, name) != 0; };
  boost::json::object chosen;
  if (!has_feature(genesis.rules(), ledger::Feature::kTerms)) {
    if (names.empty() || is_given("none")) return chosen;
    return error(Code::E_USAGE,
                 UserMessage("rules {} have no switches; omit --rules or --switches", genesis.rules()));
  }
  Terminal& terminal = shell.terminal();
  const bool asks = names.empty() && terminal.is_interactive() && !shell.json();
  if (asks)
    terminal.complain(tr("Compliance switches. Changing one later requires a vote of the members.\n"));
  if (names.empty() && !asks && genesis.profile() == ledger::proto::PROFILE_PRODUCTION)
    return error(Code::E_USAGE,
                 "a production chain must choose its compliance switches; add --switches all (recommended), "
                 "or --switches none");
  if (names.empty() && !asks)
    terminal.note(tr("The compliance switches are off. Recommended for production: --switches all"));
  for (const auto& [name, effect] : founding_switches()) {
    bool is_on = is_given("all") || is_given(name);
    if (asks) {
      CIRCULA_TRY(is_on, terminal.recommend("\n" + effect, tr("Turn on {} (recommended)?", name)));
    }
    const std::string field(std::ranges::find(chain_parameters(), name, &ChainParameter::name)->field);
    if (is_on) ledger::add_genesis_switch(genesis, field);
    chosen[field] = is_on;
  }
  return chosen;
}

}  // namespace circula::cli
