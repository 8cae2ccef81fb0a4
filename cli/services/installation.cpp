#include "cli/services/installation.h"

#include "client/text/quoted_text.h"
#include "crypto/try.h"

namespace circula::cli::connector {

Result<Installation> installation_of(Shell& shell, const Arguments& arguments) {
  CIRCULA_TRY(auto home, shell.home());
  CIRCULA_TRY(auto config, read_config(home, arguments.text("config")));
  CIRCULA_TRY(auto client,
              config.nodes.empty() ? NodeClient::make(shell) : NodeClient::make_for(shell, config.nodes));
  return Installation{std::move(home), std::move(config), std::move(client)};
}

Result<std::uint32_t> ordinal_option(const Arguments& arguments, std::string_view name) {
  CIRCULA_TRY(const auto number, arguments.number(name));
  if (arguments.has(name) && (number == 0 || number > UINT32_MAX))
    return error(Code::E_USAGE, UserMessage("--{} counts from 1, and cannot be {}", name, number));
  return static_cast<std::uint32_t>(number);
}

Result<PublishTarget> publish_target(Names& names, const Arguments& arguments) {
  CIRCULA_TRY(at_most_one(arguments, {"--month", "--date"}));
  PublishTarget target;
  CIRCULA_TRY(target.id, names.object(arguments.id("for")));
  CIRCULA_TRY(target.version, ordinal_option(arguments, "product-version"));
  CIRCULA_TRY(target.milestone, ordinal_option(arguments, "milestone"));
  target.month = arguments.text("month");
  if (!arguments.has("date")) return target;
  const auto day = ledger::parse_date(arguments.text("date"));
  if (!day)
    return error(Code::E_USAGE, UserMessage("--date must be a day such as 2026-03-14, not {}",
                                            quoted_text(arguments.text("date"))));
  target.date = ledger::format_date(*day);
  return target;
}

}  // namespace circula::cli::connector
