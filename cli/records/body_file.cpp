#include "cli/records/body_file.h"

#include <google/protobuf/descriptor.h>

#include <fmt/core.h>
#include <boost/json.hpp>

#include "cli/records/deal_amount.h"
#include "cli/shell/end_option.h"
#include "client/files/local_file.h"
#include "client/text/document_text.h"
#include "crypto/try.h"
#include "ledger/families.h"

namespace circula::cli {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

Error two_spellings(const std::string& prefix, std::string_view one, std::string_view other) {
  return error(Code::E_FORMAT, UserMessage("use either {} or {}, not both", one, other),
               prefix + std::string(one));
}

// A double preserves 15 significant digits, of which a currency needs up to 4 as decimal places.
Result<std::string> json_amount_text(const boost::json::value& value) {
  constexpr double kExactBelow = 1e11;
  if (value.is_string()) return std::string(value.get_string());
  if (!value.is_double()) return boost::json::serialize(value);
  if (value.get_double() < kExactBelow) return fmt::format("{:.15g}", value.get_double());
  return error(Code::E_FORMAT, "a JSON number of this size loses digits; put the amount in quotes");
}

Result<void> convert_json_amount(boost::json::object& object, const std::string& minor_key,
                                 const std::string& currency, const std::string& prefix, Names& names) {
  const std::string key = minor_key.substr(0, minor_key.rfind('_'));
  if (!object.contains(key)) return {};
  if (object.contains(minor_key)) return two_spellings(prefix, key, minor_key);
  if (currency.empty())
    return error(Code::E_FORMAT,
                 UserMessage("the amount has no currency; add \"currency\" if the record has one, or use {}",
                             minor_key),
                 prefix + key);
  const auto text = json_amount_text(object.at(key));
  const auto minor = text ? amount_in_currency(names, currency, *text, true) : text.error();
  if (!minor) {
    const Code code = minor.error().code;
    return error(code == Code::E_USAGE ? Code::E_FORMAT : code, minor.error().detail, prefix + key);
  }
  object.erase(key);
  object[minor_key] = *minor;
  return {};
}

Result<void> convert_json_end(boost::json::object& object, const std::string& end_key,
                              const std::string& prefix) {
  const std::string key(kThrough.substr(2));
  if (!object.contains(key)) return {};
  for (const std::string& other : {end_key, end_key + "_s"}) {
    if (object.contains(other)) return two_spellings(prefix, key, other);
  }
  const auto end = end_after(text_at(object, key));
  if (!end)
    return error(Code::E_FORMAT,
                 UserMessage("expected a day such as \"2023-05-31\", found {}",
                             boost::json::serialize(object.at(key))),
                 prefix + key);
  object.erase(key);
  object[end_key] = ledger::format_time(*end);
  return {};
}

// Leaves values of the wrong type to the reader of the body, which reports them.
Result<void> convert_json_value(boost::json::value& value, const Descriptor& message, std::string currency,
                                const std::string& path, Names& names) {
  if (auto* list = value.if_array()) {
    for (std::size_t at = 0; at < list->size(); ++at) {
      CIRCULA_TRY(convert_json_value((*list)[at], message, currency, fmt::format("{}[{}]", path, at), names));
    }
  }
  auto* object = value.if_object();
  if (object == nullptr) return {};
  if (object->contains("currency")) currency = text_at(*object, "currency");
  const std::string prefix = path.empty() ? "" : path + ".";
  for (int at = 0; at < message.field_count(); ++at) {
    const FieldDescriptor& field = *message.field(at);
    const std::string& name = field.name();
    const std::string stem = name.substr(0, name.rfind('_'));
    if (name.ends_with("_minor")) {
      CIRCULA_TRY(convert_json_amount(*object, name, currency, prefix, names));
    } else if (name.ends_with("_s") && is_exclusive_end(stem)) {
      CIRCULA_TRY(convert_json_end(*object, stem, prefix));
    } else if (field.message_type() != nullptr && object->contains(name)) {
      CIRCULA_TRY(
          convert_json_value(object->at(name), *field.message_type(), currency, prefix + name, names));
    }
  }
  return {};
}

}  // namespace

Result<boost::json::object> body_from_file(const std::string& path, Names& names) {
  CIRCULA_TRY(auto value, read_json(path));
  if (!value.is_object())
    return error(Code::E_FORMAT, UserMessage("{}: the record body must be a JSON object", path));
  CIRCULA_TRY(names.resolve_aliases(value));
  return std::move(value.get_object());
}

Result<void> convert_amounts_and_ends(RecordInput& record, Names& names) {
  const ledger::RecordType* type = ledger::rule_book().find_record_type(record.type, record.version);
  if (type == nullptr) return {};  // drafting reports it
  boost::json::value body = record.body;
  CIRCULA_TRY(convert_json_value(body, *type->body(), {}, {}, names));
  record.body = std::move(body.get_object());
  return {};
}

}  // namespace circula::cli
