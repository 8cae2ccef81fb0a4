#include "node/messages/message_json.h"

#include <boost/json.hpp>
#include <optional>

#include "ledger/values/text.h"
#include "node/messages/stored_text.h"

namespace circula::node {
namespace {

std::optional<UserMessage> parse_user_message(const boost::json::value* value, int levels_left) {
  if (value == nullptr || !value->is_object() || levels_left == 0) return std::nullopt;
  const boost::json::value* id = value->get_object().if_contains("id");
  const boost::json::value* given = value->get_object().if_contains("arguments");
  if (id == nullptr || !id->is_string() || given == nullptr || !given->is_array()) return std::nullopt;
  std::vector<UserMessage::Argument> arguments;
  for (const boost::json::value& argument : given->get_array()) {
    if (argument.is_string())
      arguments.emplace_back(std::string(argument.get_string()));
    else if (const auto inner = parse_user_message(&argument, levels_left - 1))
      arguments.emplace_back(*inner);
    else
      return std::nullopt;
  }
  return UserMessage::of(id->get_string(), std::move(arguments));
}

}  // namespace

void put_detail(boost::json::object& object, const UserMessage& detail) {
  object["detail"] = detail.text();
  object["message"] = message_json(detail);
}

UserMessage detail_at(const boost::json::object& object, std::string_view text_field,
                      std::string_view message_field) {
  constexpr int kLevelsMax = 8;
  const boost::json::value* given = object.if_contains(text_field);
  if (given == nullptr || !given->is_string()) return {};
  const std::string text = ledger::shown_text(given->get_string());
  const auto message = parse_user_message(object.if_contains(message_field), kLevelsMax);
  return message && message->text() == text ? *message : identify_stored(text);
}

}  // namespace circula::node
