#include "client/text/json_fields.h"

#include <boost/json.hpp>
#include <charconv>

#include "crypto/encoding.h"

namespace circula::cli {

Error malformed_field(std::string_view key) {
  return error(
      Code::E_UNAVAILABLE,
      UserMessage("the node's response has a missing or malformed {}; choose another node with --url", key));
}

Result<std::int64_t> amount_at(const boost::json::object& object, std::string_view key) {
  const std::string text = text_at(object, key);
  std::int64_t amount = 0;
  std::from_chars(text.data(), text.data() + text.size(), amount);
  if (std::to_string(amount) == text) return amount;
  return malformed_field(key);
}

Result<std::uint64_t> count_at(const boost::json::object& object, std::string_view key) {
  if (const auto count = crypto::u64_from_decimal(text_at(object, key))) return *count;
  return malformed_field(key);
}

std::string scalar_text(const boost::json::value& value) {
  if (value.is_string()) return std::string(value.get_string());
  return value.is_structured() || value.is_null() ? std::string{} : boost::json::serialize(value);
}

std::uint64_t scalar_number(const boost::json::value& value) {
  const auto number = crypto::u64_from_decimal(scalar_text(value));
  return number ? *number : 0;
}

std::int64_t scalar_signed(const boost::json::value& value) {
  const std::string text = scalar_text(value);
  const bool negative = text.starts_with('-');
  auto number = crypto::u64_from_decimal(std::string_view(text).substr(negative ? 1 : 0));
  if (!number) return 0;
  return static_cast<std::int64_t>(negative ? 0 - *number : *number);
}

const boost::json::value& value_at(const boost::json::object& object, std::string_view key) {
  static const boost::json::value kNothing;
  const boost::json::value* value = object.if_contains(key);
  return value == nullptr ? kNothing : *value;
}

std::string text_at(const boost::json::object& object, std::string_view key) {
  return scalar_text(value_at(object, key));
}

std::uint64_t number_at(const boost::json::object& object, std::string_view key) {
  return scalar_number(value_at(object, key));
}

std::int64_t signed_at(const boost::json::object& object, std::string_view key) {
  return scalar_signed(value_at(object, key));
}

bool flag_at(const boost::json::object& object, std::string_view key) {
  const boost::json::value* value = object.if_contains(key);
  return value != nullptr && value->is_bool() && value->get_bool();
}

const boost::json::object& object_at(const boost::json::object& object, std::string_view key) {
  return object_in(value_at(object, key));
}

const boost::json::object& object_in(const boost::json::value& item) {
  static const boost::json::object kNone;
  const boost::json::object* object = item.if_object();
  return object == nullptr ? kNone : *object;
}

const boost::json::array& array_at(const boost::json::object& object, std::string_view key) {
  static const boost::json::array kNone;
  const boost::json::value* value = object.if_contains(key);
  return value != nullptr && value->is_array() ? value->get_array() : kNone;
}

}  // namespace circula::cli
