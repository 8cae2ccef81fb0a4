#include "client/nodes/subjects.h"

#include <google/protobuf/message.h>

#include "ledger/format/json_field.h"
#include "node/chain/withheld_list.h"

namespace circula::cli {
namespace {

using google::protobuf::FieldDescriptor;

bool is_unreadable(const boost::json::value& value, const FieldDescriptor& field) {
  const boost::json::string* text = value.if_string();
  if (text == nullptr) return false;
  if (field.enum_type() == nullptr)
    return field.type() == FieldDescriptor::TYPE_BYTES && *text == node::kWithheldMark;
  for (int at = 0; at < field.enum_type()->value_count(); ++at) {
    if (ledger::enum_text(*field.enum_type()->value(at)) == *text) return false;
  }
  return true;
}

boost::json::value readable_value(const boost::json::value& value, const FieldDescriptor& field);

// Nodes write every amount, even 0. A missing one becomes null, which the decoder refuses.
boost::json::object readable_fields(const boost::json::object& fields,
                                    const google::protobuf::Descriptor& type) {
  boost::json::object kept;
  for (int at = 0; at < type.field_count(); ++at) {
    const FieldDescriptor& field = *type.field(at);
    if (const boost::json::value* value = fields.if_contains(field.name())) {
      if (!is_unreadable(*value, field)) kept[field.name()] = readable_value(*value, field);
    } else if (field.name().ends_with("_minor") && !field.has_presence()) {
      kept[field.name()] = nullptr;
    }
  }
  return kept;
}

boost::json::value readable_value(const boost::json::value& value, const FieldDescriptor& field) {
  if (value.is_object() && field.message_type() != nullptr)
    return readable_fields(value.get_object(), *field.message_type());
  if (!value.is_array()) return value;
  boost::json::array kept;
  for (const boost::json::value& item : value.get_array()) {
    if (!is_unreadable(item, field)) kept.push_back(readable_value(item, field));
  }
  return kept;
}

}  // namespace

Result<void> decode_subject_into(const boost::json::object& subject, google::protobuf::Message& state) {
  const boost::json::value* fields = subject.if_contains("fields");
  if (fields == nullptr || !fields->is_object()) return malformed_field("fields");
  const auto read =
      ledger::message_from_json(readable_fields(fields->get_object(), *state.GetDescriptor()), state);
  return read ? read : malformed_field(read.error().field);
}

}  // namespace circula::cli
