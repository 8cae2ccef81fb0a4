#include "node/openapi/message_schemas.h"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <set>

#include "ledger/families.h"
#include "ledger/format/genesis.pb.h"
#include "ledger/format/json_field.h"

namespace circula::node::openapi {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::EnumDescriptor;
using google::protobuf::FieldDescriptor;
using Types = std::set<const Descriptor*>;

// The message and all that it contains.
void collect(const Descriptor& type, Types& types) {
  if (!types.insert(&type).second) return;
  for (int n = 0; n < type.field_count(); ++n) {
    if (const Descriptor* inner = type.field(n)->message_type()) collect(*inner, types);
  }
}

Schema bytes_schema(const FieldDescriptor& field) {
  const ledger::BytesForm form = ledger::bytes_form(field, {});
  if (form.object) return named("ObjectId");
  return form.text ? text() : hex();
}

Schema value_schema(const FieldDescriptor& field) {
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_INT64:
    case FieldDescriptor::CPPTYPE_UINT64:
      return decimal();
    case FieldDescriptor::CPPTYPE_BOOL:
      return flag();
    case FieldDescriptor::CPPTYPE_ENUM:
      return named(field.enum_type()->name());
    case FieldDescriptor::CPPTYPE_MESSAGE:
      return named(field.message_type()->name());
    case FieldDescriptor::CPPTYPE_STRING:
      return field.type() == FieldDescriptor::TYPE_BYTES ? bytes_schema(field) : text();
    default:
      return number();
  }
}

// `in_full`: every view of the message has the members that have a default.
Schema message_schema(const Descriptor& type, bool in_full) {
  Members members;
  for (int n = 0; n < type.field_count(); ++n) {
    const FieldDescriptor& field = *type.field(n);
    const Schema value = value_schema(field);
    members.push_back({field.name(), field.is_repeated() ? list_of(value) : value,
                       in_full && (field.is_repeated() || !field.has_presence())});
    if (const auto name = ledger::time_name(field)) members.push_back({*name, named("Time"), false});
  }
  return object({members});
}

Schema enum_schema(const EnumDescriptor& type) {
  boost::json::array words;
  for (int n = 0; n < type.value_count(); ++n) words.emplace_back(ledger::enum_text(*type.value(n)));
  return {{"type", "string"}, {"enum", std::move(words)}};
}

// The rows of all rules that this program has. Later rules say nothing else of a number than those before.
template <class Key, class Row>
std::map<Key, Row> rows_of(std::span<const Row> ledger::Family::*rows, Key (*key)(const Row&)) {
  std::map<Key, Row> all;
  for (std::uint32_t number = 1; const ledger::Rules* rules = ledger::rule_book().find(number); ++number) {
    for (const ledger::Family* family : rules->families()) {
      for (const Row& row : family->*rows) all.try_emplace(key(row), row);
    }
  }
  return all;
}

const auto& record_types() {
  static const auto rows = rows_of<std::pair<unsigned, unsigned>, ledger::RecordType>(
      &ledger::Family::records,
      [](const auto& row) { return std::pair<unsigned, unsigned>(row.number, row.version); });
  return rows;
}
const auto& effect_types() {
  static const auto rows = rows_of<unsigned, ledger::EffectType>(
      &ledger::Family::effects, [](const auto& row) -> unsigned { return row.number; });
  return rows;
}
const auto& subject_fields() {
  static const auto rows = rows_of<std::pair<std::string_view, unsigned>, ledger::SubjectFields>(
      &ledger::Family::subjects, [](const auto& row) { return std::pair(row.key_prefix, row.parts); });
  return rows;
}

// By its type and version. A record of a type that this program does not know stands in the log, too.
Schema record_bodies() {
  boost::json::array choices;
  for (const auto& [key, row] : record_types()) {
    choices.push_back(
        object({has("type", always(row.number)), has("type_version", always(row.version)),
                has("type_name", word_of({row.name})), may_have("body", named(row.body()->name()))}));
  }
  choices.push_back(object(
      {has("type", number()), has("type_version", number()), may_have("type_name", {{"type", "null"}})}));
  return {{"description", "The type and body of a signed record"}, {"anyOf", std::move(choices)}};
}

Schema effect_fields() {
  boost::json::array choices;
  for (const auto& [number, row] : effect_types()) {
    choices.push_back(object({has("type", always(number)), has("name", word_of({row.name})),
                              has("fields", named(row.fields()->name()))}));
  }
  return {{"description", "The type and fields of an effect"}, {"anyOf", std::move(choices)}};
}

// The keys for which Rules::find_subject_fields() selects the row.
Schema key_schema(const ledger::SubjectFields& row) {
  Schema key = text();
  std::string pattern = "^" + std::string(row.key_prefix);
  if (row.parts != 0) {
    pattern += "[^/]*";
    for (auto part = std::ranges::count(row.key_prefix, '/'); part < row.parts; ++part) pattern += "/[^/]*";
    pattern += '$';
  }
  key["pattern"] = pattern;
  return key;
}

// One alternative for each message that the kind's `fields` can be. Their properties overlap or are optional, so
// only the subject's key distinguishes them.
std::vector<Schema> alternatives_of(const ledger::SubjectKindRow& kind) {
  Members common{{"kind", word_of({kind.prefix})}};
  std::vector<ledger::SubjectFields> rows;
  for (const auto& [key, row] : subject_fields()) {
    if (row.kind == kind.kind) rows.push_back(row);
  }
  if (rows.size() == 1) common.push_back({"fields", named(rows[0].fields()->name()), false});
  if (kind.kind == ledger::SubjectKind::kLicence || kind.kind == ledger::SubjectKind::kGrant)
    common.push_back({"standing", word_of({"upcoming", "active", "expired", "terminated"}), false});
  using enum ledger::SubjectKind;
  if (kind.kind == kOrder || kind.kind == kContract || kind.kind == kListing || kind.kind == kShare ||
      kind.kind == kPayout)
    common.push_back({"standing", text(), false});
  if (kind.kind == kContract) common.push_back({"deal", named("Deal"), false});
  if (kind.kind == kContract || kind.kind == kLicence)
    common.push_back({"subscription", named("Subscription"), false});
  if (kind.kind == kShare)
    common.insert(common.end(),
                  {{"due", text(), false}, {"due_ms", decimal(), false}, {"overdue", flag(), false}});
  if (kind.kind == ledger::SubjectKind::kPayout) {
    common.push_back({"bank", text(), false});
    common.push_back({"paid_to", named("PaidTo"), false});
    common.push_back({"transfer_reference", text(), false});
    common.push_back({"frozen_by", named("FrozenBy"), false});
  }
  if (rows.size() <= 1) return {object({common})};
  std::vector<Schema> alternatives;
  alternatives.reserve(rows.size());
  for (const ledger::SubjectFields& row : rows)
    alternatives.push_back(
        object({common, has("subject", key_schema(row)), may_have("fields", named(row.fields()->name()))}));
  return alternatives;
}

void put_subjects(Schemas& schemas) {
  boost::json::array all;
  for (const ledger::SubjectKindRow& kind : ledger::subject_kinds()) {
    boost::json::array subjects;
    for (const Schema& alternative : alternatives_of(kind)) {
      all.push_back(alternative);
      subjects.push_back(together(alternative, {named("Subject")}));
    }
    schemas[subject_schema(kind.prefix)] =
        subjects.size() == 1 ? subjects[0].as_object() : Schema{{"anyOf", subjects}};
  }
  schemas["SubjectFields"] = {{"anyOf", std::move(all)}};
}

void put_messages(Schemas& schemas) {
  // Views of subjects have all members, those of bodies and effects only what was set.
  Types full, sparse;
  for (const auto& [key, row] : subject_fields()) collect(*row.fields(), full);
  for (const auto& [key, row] : record_types()) collect(*row.body(), sparse);
  for (const auto& [key, row] : effect_types()) collect(*row.fields(), sparse);
  collect(*ledger::proto::Genesis::descriptor(), sparse);
  for (const Types* types : {&full, &sparse}) {
    for (const Descriptor* type : *types) {
      schemas[type->name()] = message_schema(*type, !sparse.contains(type));
      for (int n = 0; n < type->field_count(); ++n) {
        if (const EnumDescriptor* words = type->field(n)->enum_type())
          schemas[words->name()] = enum_schema(*words);
      }
    }
  }
}

}  // namespace

std::string subject_schema(std::string_view kind) { return camel_case(kind) + "Subject"; }

Schemas message_schemas() {
  Schemas schemas{{"RecordBody", record_bodies()}, {"EffectFields", effect_fields()}};
  put_messages(schemas);
  put_subjects(schemas);
  return schemas;
}

}  // namespace circula::node::openapi
