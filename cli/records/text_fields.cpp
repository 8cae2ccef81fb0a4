#include "cli/records/text_fields.h"

#include <fmt/core.h>
#include <algorithm>
#include <boost/json.hpp>

#include "client/text/web_files.h"
#include "ledger/families.h"

namespace circula::cli {
namespace {

const boost::json::value& text_fields() {
  static const boost::json::value table = boost::json::parse(web_file("text_fields.json").value());
  return table;
}

std::string_view name_in(std::string_view path) { return path.substr(path.find_last_of("./") + 1); }

// By the field's name, because a kind's function may nest it or choose a later version of the record for it.
const boost::json::object* find_limit(const RecordKind& kind, const Field& field) {
  std::string name(name_in(field.fills.empty() ? argument_name(field) : field.fills));
  std::ranges::replace(name, '-', '_');
  for (auto version = kind.type.version;; ++version) {
    const auto* type = ledger::rule_book().find_record_type(kind.type.number, version);
    if (type == nullptr) return nullptr;
    for (const auto& limit :
         object_at(text_fields().at("records").as_object(), fmt::format("{} {}", type->name, version))) {
      if (limit.key() == name || (limit.key().starts_with(kind.operation) && name_in(limit.key()) == name))
        return limit.value().if_object();
    }
  }
}

}  // namespace

UserMessage help_with_limit(const RecordKind& kind, const Field& field) {
  const auto* limit = find_limit(kind, field);
  if (limit == nullptr) return field.help;
  if (!limit->contains("bytes"))
    return UserMessage("{} (at most {} characters)", field.help, number_at(*limit, "characters"));
  const auto bytes = number_at(*limit, "bytes");
  if (field.form == Form::kTexts) return UserMessage("{} (at most {} bytes each)", field.help, bytes);
  return UserMessage("{} (at most {} bytes)", field.help, bytes);
}

bool is_free_text(std::string_view name) {
  for (const auto& record : text_fields().at("records").as_object()) {
    for (const auto& field : record.value().as_object()) {
      if (name_in(field.key()) == name) return true;
    }
  }
  return std::ranges::count(text_fields().at("copies").as_array(), boost::json::value(name)) != 0;
}

}  // namespace circula::cli
