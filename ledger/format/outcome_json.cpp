#include "ledger/format/outcome_json.h"

#include <boost/json.hpp>

namespace circula::ledger {

boost::json::object outcome_json(const OutcomeRow& row) {
  boost::json::value test;  // null: reserved
  if (!row.reserved()) test = row.test;
  return {{"number", static_cast<std::uint16_t>(row.code)},
          {"code", row.name},
          {"stage", name(row.stage)},
          {"http_status", row.http_status},
          {"retryable", row.retryable},
          {"exit_code", row.exit_code},
          {"cause", row.cause},
          {"remedy", row.remedy},
          {"en", row.english},
          {"zh", row.chinese},
          {"test", std::move(test)},
          {"reserved", row.reserved()}};
}

boost::json::object message_json(const UserMessage& message) {
  boost::json::array arguments;
  for (const UserMessage::Argument& argument : message.arguments()) {
    if (const auto* inner = std::get_if<UserMessage>(&argument))
      arguments.emplace_back(message_json(*inner));
    else
      arguments.emplace_back(std::get<std::string>(argument));
  }
  return {{"id", message.id()}, {"arguments", std::move(arguments)}};
}

}  // namespace circula::ledger
