#include "node/openapi/schema.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <cassert>

namespace circula::node::openapi {
namespace {

namespace json = boost::json;

Schema text_like(std::string_view says, std::string_view pattern) {
  return {{"type", "string"}, {"description", says}, {"pattern", pattern}};
}

Members times(std::string_view name, bool is_required) {
  return {{std::string(name) + "_ms", decimal(), is_required},
          {std::string(name), named("Time"), is_required}};
}

template <class List>
json::array array_of(const List& list) {
  json::array array;
  for (const auto& one : list) array.emplace_back(one);
  return array;
}

}  // namespace

Schema named(std::string_view name) { return {{"$ref", "#/components/schemas/" + std::string(name)}}; }
Schema list_of(Schema element) { return {{"type", "array"}, {"items", std::move(element)}}; }
Schema or_null(const Schema& schema) { return any_of({schema, {{"type", "null"}}}); }
Schema any_of(std::initializer_list<Schema> schemas) { return {{"anyOf", array_of(schemas)}}; }
Schema word_of(std::initializer_list<std::string_view> words) {
  return {{"type", "string"}, {"enum", array_of(words)}};
}
Schema always(const json::value& value) {
  assert(value.is_bool() || value.is_int64() || value.is_uint64());
  Schema schema = value.is_bool() ? flag() : number();
  schema["const"] = value;
  return schema;
}
Schema number() { return {{"type", "integer"}}; }
Schema flag() { return {{"type", "boolean"}}; }
Schema text() { return {{"type", "string"}}; }

Schemas value_schemas() {
  return {
      {"Decimal", text_like("A 64-bit integer as a decimal string", "^-?(0|[1-9][0-9]*)$")},
      {"Hex", text_like("Bytes in lower-case hex", R"(^(([0-9a-f]{2})*|\[withheld\])$)")},
      {"Base64", text_like("Bytes in base64, with padding", "^[A-Za-z0-9+/]*={0,2}$")},
      {"Base64url", text_like("Bytes in base64url, without padding", R"(^([A-Za-z0-9_-]*|\[withheld\])$)")},
      {"Time",
       {{"type", "string"}, {"format", "date-time"}, {"description", "A time in RFC 3339 format, at UTC+8"}}},
      {"ObjectId", text_like("The id of an object, such as as-…", "^([a-z]{2}-[0-9a-z]{26}|[0-9a-f]*)$")},
  };
}

Members has(std::string_view name, Schema schema) { return {{std::string(name), std::move(schema)}}; }
Members may_have(std::string_view name, Schema schema) {
  return {{std::string(name), std::move(schema), false}};
}
Members time(std::string_view name) { return times(name, true); }
Members may_have_time(std::string_view name) { return times(name, false); }

Schema object(std::string_view says, std::initializer_list<Members> members) {
  json::object properties;
  json::array required;
  for (const Members& group : members) {
    for (const Member& member : group) {
      properties[member.name] = member.schema;
      if (member.is_required && std::ranges::find(required, json::value(member.name)) == required.end())
        required.emplace_back(member.name);
    }
  }
  Schema schema{{"type", "object"}};
  if (!says.empty()) schema["description"] = says;
  schema["properties"] = std::move(properties);
  if (!required.empty()) schema["required"] = std::move(required);
  return schema;
}
Schema object(std::initializer_list<Members> members) { return object("", members); }

Schema together(Schema schema, std::initializer_list<Schema> others) {
  schema["allOf"] = array_of(others);
  return schema;
}

std::string camel_case(std::string_view name) {
  std::string text;
  bool is_first = true;
  for (const char c : name) {
    if (c != '_') text += is_first ? static_cast<char>(c - 'a' + 'A') : c;
    is_first = c == '_';
  }
  return text;
}

}  // namespace circula::node::openapi
