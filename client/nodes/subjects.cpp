#include "client/nodes/subjects.h"

#include <google/protobuf/message.h>

#include "ledger/families.h"
#include "ledger/format/json_field.h"
#include "ledger/values/text.h"
#include "node/chain/withheld_list.h"

namespace circula::cli {
namespace {

using google::protobuf::FieldDescriptor;

bool is_amount_key(std::string_view key) {
  return key.ends_with("_minor") || key.ends_with("_micros") || key.ends_with("_units") || key == "units";
}

// Effects and record bodies omit an amount of 0. Only subjects, whose `type` is given, must contain every amount.
// An amount that equals a withheld text is marked too. It passes, so that one text cannot make a whole list unreadable.
Result<void> check_amounts(const boost::json::value& value,
                           const google::protobuf::Descriptor* type = nullptr) {
  if (value.is_array()) {
    for (const boost::json::value& item : value.get_array()) {
      CIRCULA_TRY(check_amounts(item, type));
    }
    return {};
  }
  const boost::json::object& object = object_in(value);
  for (int at = 0; type != nullptr && at < type->field_count(); ++at) {
    const auto& field = *type->field(at);
    if (is_amount_key(field.name()) && !field.has_presence() && text_at(object, field.name()).empty())
      return malformed_field(field.name());
  }
  for (const auto& [key, member] : object) {
    if (member.is_structured()) {
      const auto* field = type == nullptr ? nullptr : type->FindFieldByName(std::string(key));
      CIRCULA_TRY(check_amounts(member, field == nullptr ? nullptr : field->message_type()));
    } else if (is_amount_key(key) && text_at(object, key) != node::kWithheldMark && !amount_at(object, key) &&
               !(key.ends_with("units") && count_at(object, key))) {
      return malformed_field(ledger::shown_text(key));
    }
  }
  return {};
}

Result<void> check_subject_amounts(const boost::json::object& view) {
  const auto* state = ledger::rule_book().find_subject_fields(text_at(view, "subject"));
  if (state == nullptr || !view.contains("fields")) return {};
  return check_amounts(view.at("fields"), state->fields());
}

bool is_unreadable(const boost::json::value& value, const FieldDescriptor& field, Amounts amounts) {
  const boost::json::string* text = value.if_string();
  if (text == nullptr || field.type() == FieldDescriptor::TYPE_STRING) return false;
  if (is_amount_key(field.name())) return amounts == Amounts::kUnused;
  if (field.enum_type() == nullptr) return *text == node::kWithheldMark;
  for (int at = 0; at < field.enum_type()->value_count(); ++at) {
    if (ledger::enum_text(*field.enum_type()->value(at)) == *text) return false;
  }
  return true;
}

boost::json::value readable_part(const boost::json::value& value, const google::protobuf::Descriptor* type,
                                 Amounts amounts) {
  if (type == nullptr || !value.is_object()) return value;
  boost::json::object kept;
  for (const auto& [key, member] : value.get_object()) {
    const FieldDescriptor* field = type->FindFieldByName(std::string(key));
    if (field == nullptr || is_unreadable(member, *field, amounts)) continue;
    kept[key] =
        member.is_array() ? boost::json::array() : readable_part(member, field->message_type(), amounts);
    for (const boost::json::value& item : array_at(value.get_object(), key)) {
      if (!is_unreadable(item, *field, amounts))
        kept[key].get_array().push_back(readable_part(item, field->message_type(), amounts));
    }
  }
  return kept;
}

}  // namespace

Result<void> check_reported_amounts(const boost::json::value& answer) {
  CIRCULA_TRY(check_amounts(answer));
  for (const boost::json::value& listed : array_at(object_in(answer), "subjects")) {
    CIRCULA_TRY(check_subject_amounts(object_in(listed)));
  }
  return check_subject_amounts(object_in(answer));
}

// Decoding the JSON into the ledger's types needs no route of its own, so it works with every release.
// Unknown fields and enum values are skipped, because nodes are upgraded before their clients.
Result<void> decode_subject_into(const boost::json::object& subject, google::protobuf::Message& state,
                                 Amounts amounts) {
  const boost::json::value* fields = subject.if_contains("fields");
  if (fields == nullptr || !fields->is_object()) return malformed_field("fields");
  CIRCULA_TRY(check_amounts(*fields, state.GetDescriptor()));
  const auto read = ledger::message_from_json(readable_part(*fields, state.GetDescriptor(), amounts), state);
  return read ? read : malformed_field(read.error().field);
}

}  // namespace circula::cli
