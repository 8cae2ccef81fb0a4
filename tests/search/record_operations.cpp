#include "tests/search/record_operations.h"

#include <fmt/core.h>

#include "crypto/encoding.h"
#include "ledger/format/canonical.h"
#include "ledger/format/new_message.h"

namespace circula::ledger::testing {
namespace {

// A body's oneof selects the operation. A nested oneof does so only if its message has no other field.
const google::protobuf::OneofDescriptor* selector_of(const google::protobuf::Descriptor& message,
                                                     bool nested) {
  const auto* choice = message.real_oneof_decl_count() == 0 ? nullptr : message.oneof_decl(0);
  return choice != nullptr && nested && choice->field_count() != message.field_count() ? nullptr : choice;
}

void list_operations(const std::string& name, const RecordOperation& operation,
                     const google::protobuf::Descriptor& message,
                     std::map<std::string, RecordOperation>& all) {
  const auto* choice = selector_of(message, !operation.path.empty());
  if (choice == nullptr) {
    all.emplace(name, operation);
    return;
  }
  for (int at = 0; at < choice->field_count(); ++at) {
    const auto* field = choice->field(at);
    RecordOperation inner = operation;
    inner.path.push_back(field);
    list_operations(name + " " + field->name(), inner, *field->message_type(), all);
  }
}

std::string name_of(const RecordType& type) { return fmt::format("{} {}", type.name, type.version); }

}  // namespace

const std::map<std::string, RecordOperation>& record_operations() {
  static const auto operations = [] {
    std::map<std::string, RecordOperation> all;
    for (const Family* family : rule_book().newest().families()) {
      for (const RecordType& type : family->records)
        list_operations(name_of(type), {&type, {}}, *type.body(), all);
    }
    return all;
  }();
  return operations;
}

std::unique_ptr<google::protobuf::Message> parse_body(const proto::Record& record) {
  const RecordType* type = rule_book().find_record_type(record.type(), record.version());
  if (type == nullptr) return nullptr;
  auto body = new_message(*type->body());
  if (!parse_canonical_into(crypto::as_bytes(record.body()), *body)) return nullptr;
  return body;
}

std::string operation_of(const proto::Record& record) {
  const auto body = parse_body(record);
  if (!body) return {};
  std::string name = name_of(*rule_book().find_record_type(record.type(), record.version()));
  const google::protobuf::Message* part = body.get();
  while (const auto* choice = selector_of(*part->GetDescriptor(), part != body.get())) {
    const auto* field = part->GetReflection()->GetOneofFieldDescriptor(*part, choice);
    name += " " + field->name();
    part = &part->GetReflection()->GetMessage(*part, field);
  }
  return name;
}

}  // namespace circula::ledger::testing
