#include "cli/consortium/rules_readiness.h"

#include <boost/json.hpp>

#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "ledger/format/genesis.h"

namespace circula::cli {

Result<std::uint64_t> parse_rules_number(const std::string& text) {
  if (const auto number = crypto::u64_from_decimal(text)) return *number;
  return error(Code::E_USAGE, UserMessage("the rules version must be a number such as 3, not \"{}\"", text));
}

std::string first_release_of_rules(std::uint64_t number) {
  constexpr const char* kFirstReleases[] = {"0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0"};
  static_assert(std::size(kFirstReleases) == ledger::kNewestRules);
  return kFirstReleases[number - 1];
}

Result<void> check_rules_available(api::Status status, std::uint64_t number) {
  if (number > ledger::kNewestRules)
    return error(Code::E_FORMAT_VERSION,
                 UserMessage("this binary supports up to rules {}; install a version that supports rules {}",
                             ledger::kNewestRules, number));
  if (!ledger::are_production_rules(number) && !status.rehearsal())
    return error(Code::E_STATE, ledger::unapproved_rules_text(number));
  return {};
}

boost::json::array nodes_not_ready(api::Status status, const ledger::proto::RulesInForce& rules) {
  boost::json::array rows;
  for (const auto& node : status.nodes()) {
    if (node.rules() >= rules.number()) continue;
    const std::string what =
        !node.up()
            ? fmt::format("is down: install circula {} or newer before restarting it", rules.program())
            : fmt::format(
                  "runs an outdated version: it will stop with exit code 9 and need circula {} or newer",
                  rules.program());
    rows.push_back(boost::json::object{{"node_id", node.node_id()}, {"what", what}});
  }
  return rows;
}

std::string not_ready_text(const Terminal& terminal, const boost::json::array& nodes) {
  std::string text;
  for (const boost::json::value& node : nodes) {
    text += "  " + terminal.attention() + tr(" node {} ", text_at(object_in(node), "node_id")) +
            translated_report(text_at(object_in(node), "what")) + "\n";
  }
  return text;
}

}  // namespace circula::cli
