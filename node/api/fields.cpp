#include "node/api/fields.h"

#include <boost/json/object.hpp>
#include <map>

#include "ledger/families.h"
#include "ledger/format/new_message.h"
#include "ledger/values/organisation_code.h"

namespace circula::node::api {
namespace {

MessagePtr parse(const google::protobuf::Descriptor& type, const std::string& bytes) {
  MessagePtr message = ledger::new_message(type);
  if (!message->ParseFromString(bytes)) return nullptr;
  return message;
}

// Each version of a product names up to 256 titles, and a page can have 1,000 versions. The kind of an existing title
// never changes, so each thread remembers it.
ledger::ObjectKind kind_of_title(const Backend& backend, const ledger::ObjectId& id) {
  constexpr std::size_t kRememberedMax = 16'384;
  thread_local std::map<ledger::ObjectId, ledger::ObjectKind> remembered;
  if (const auto known = remembered.find(id); known != remembered.end()) return known->second;
  if (remembered.size() == kRememberedMax) remembered.clear();
  const auto exists = [&backend](const ledger::SubjectKey& key) {
    const auto subject = backend.subject(key);
    return subject && *subject;
  };
  if (exists(ledger::product_key(id))) return remembered[id] = ledger::ObjectKind::kProduct;
  if (exists(ledger::asset_key(id))) remembered[id] = ledger::ObjectKind::kAsset;
  return ledger::ObjectKind::kAsset;
}

}  // namespace

MessagePtr subject_message(std::string_view key, const std::string& fields) {
  const ledger::SubjectFields* row = ledger::rule_book().find_subject_fields(key);
  return row == nullptr ? nullptr : parse(*row->fields(), fields);
}

MessagePtr effect_message(std::uint16_t type, const std::string& fields) {
  const ledger::EffectType* row = ledger::rule_book().find_effect_type(type);
  return row == nullptr ? nullptr : parse(*row->fields(), fields);
}

MessagePtr body_message(std::uint32_t type, std::uint32_t version, const std::string& body) {
  const ledger::RecordType* row = ledger::rule_book().find_record_type(type, version);
  return row == nullptr ? nullptr : parse(*row->body(), body);
}

// Not by ListFields(), which asks every number whether it is set, and sorts.
void each_string(const google::protobuf::Message& message, const StringVisitor& visit,
                 const std::function<void(const google::protobuf::Message&)>& enter) {
  using google::protobuf::FieldDescriptor;
  if (enter) enter(message);
  const google::protobuf::Descriptor& type = *message.GetDescriptor();
  const google::protobuf::Reflection& reflection = *message.GetReflection();
  std::string unused;  // for strings that Protobuf keeps in pieces
  for (int number = 0; number < type.field_count(); ++number) {
    const FieldDescriptor* field = type.field(number);
    const bool is_message = field->cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE;
    if (!is_message && field->cpp_type() != FieldDescriptor::CPPTYPE_STRING) continue;
    const bool is_list = field->is_repeated();
    const int count = is_list ? reflection.FieldSize(message, field) : 1;
    for (int at = 0; at < count; ++at) {
      if (!is_message) {
        const std::string& value = is_list
                                       ? reflection.GetRepeatedStringReference(message, field, at, &unused)
                                       : reflection.GetStringReference(message, field, &unused);
        if (!value.empty()) visit(*field, value);
      } else if (is_list) {
        each_string(reflection.GetRepeatedMessage(message, field, at), visit, enter);
      } else if (reflection.HasField(message, field)) {
        each_string(reflection.GetMessage(message, field), visit, enter);
      }
    }
  }
}

bool is_organisation(const google::protobuf::FieldDescriptor& field, const std::string& value) {
  // Most texts are none, and check_oid() would word an error for each.
  const bool may_be = value.size() == ledger::kUsccCharacters || value.starts_with(ledger::kLeiPrefix);
  return may_be && field.type() == google::protobuf::FieldDescriptor::TYPE_STRING && ledger::check_oid(value);
}

boost::json::object message_view(const Backend& backend, const google::protobuf::Message& message,
                                 bool with_defaults) {
  const ledger::ObjectKindOf kind_of = [&backend](const ledger::ObjectId& id) {
    return kind_of_title(backend, id);
  };
  return ledger::json_view(message, {.with_defaults = with_defaults, .kinds = {}, .kind_of = &kind_of});
}

}  // namespace circula::node::api
