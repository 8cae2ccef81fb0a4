#include "tests/corpus/coverage.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>

#include "crypto/encoding.h"
#include "ledger/format/membership.h"
#include "ledger/format/new_message.h"
#include "ledger/members/faults.h"

namespace circula::corpus {
namespace {

using ledger::Code;

// The rules versions in which a code can occur, where that is not all of them.
struct CodeVersions {
  Code code;
  std::uint32_t first;
  std::uint32_t last = UINT32_MAX;
};
constexpr CodeVersions kCodeVersions[] = {
    // Only a scenario file can give two events one id. On the ledger an event has the id of its record.
    {Code::E_DUP_EVENT, 0, 0},      {Code::E_FROZEN, 2},        {Code::E_OBJECTION_OPEN, 2},
    {Code::E_RIGHT_SOURCE, 2},      {Code::E_ROYALTY_BELOW, 2}, {Code::E_STANDING, 2},
    {Code::E_STOPPED, 2},           {Code::E_EXPORT, 3},        {Code::E_ROUTE, 3},
    {Code::E_ASSESSOR_ROTATION, 3}, {Code::E_CRED, 3},          {Code::E_ASSESS_MISSING, 3},
    {Code::E_ENCUMBERED, 3},        {Code::E_DISPUTED, 3},      {Code::E_NOT_SHARED, 3},
    {Code::E_PUBLIC_ASSET, 3},      {Code::E_PRICE_GUIDE, 3},   {Code::E_REDEVELOP, 3},
};

constexpr const char* kConfigurationCase = "block configuration";
constexpr const char* kRecoveryCase = "block recovery";
constexpr const char* kUpgradeCase = "upgrade";

std::string case_of(const ledger::RecordType& type) {
  return "record " + std::string(type.name) + " " + std::to_string(type.version);
}
std::string case_of(Code code) { return "code " + std::string(ledger::name(code)); }
std::string case_of(const ledger::DueRule& rule) { return "due " + std::string(rule.name); }
std::string case_of(const ledger::EffectType& type) { return "effect " + std::string(type.name); }
std::string case_of(const google::protobuf::FieldDescriptor& field) { return "field " + field.full_name(); }

// The operations of a record type, and the proposal types of a decision: the fields of nested oneofs.
void add_operations(const google::protobuf::Descriptor& body, Cases& cases) {
  for (int at = 0; at < body.field_count(); ++at) {
    const google::protobuf::FieldDescriptor& field = *body.field(at);
    if (field.real_containing_oneof() == nullptr) continue;
    cases.insert(case_of(field));
    if (field.message_type() != nullptr) add_operations(*field.message_type(), cases);
  }
}

bool is_amount(const google::protobuf::FieldDescriptor& field) {
  return !field.is_repeated() && field.cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_INT64;
}

// Whether an even split had a unit left over.
bool differ_by_one(const google::protobuf::Message& one, const google::protobuf::Message& next) {
  const auto* amount = one.GetDescriptor()->FindFieldByName("amount_minor");
  return amount != nullptr && is_amount(*amount) &&
         std::abs(one.GetReflection()->GetInt64(one, amount) -
                  next.GetReflection()->GetInt64(next, amount)) == 1;
}

// The fields that the message has, the values of enumerations, and amounts that are not round or an uneven
// part of something: there rounding shows.
void add_fields(const google::protobuf::Message& message, Cases& cases) {
  const google::protobuf::Reflection& reflection = *message.GetReflection();
  std::vector<const google::protobuf::FieldDescriptor*> fields;
  reflection.ListFields(message, &fields);
  for (const auto* field : fields) {
    cases.insert(case_of(*field));
    if (is_amount(*field) && reflection.GetInt64(message, field) % 10 != 0)
      cases.insert("odd " + field->full_name());
    const int items = field->is_repeated() ? reflection.FieldSize(message, field) : 1;
    for (int item = 0; item < items; ++item) {
      if (field->enum_type() != nullptr) {
        const auto* value = field->is_repeated() ? reflection.GetRepeatedEnum(message, field, item)
                                                 : reflection.GetEnum(message, field);
        cases.insert("value " + value->full_name());
      } else if (field->message_type() != nullptr) {
        if (item > 0 && differ_by_one(reflection.GetRepeatedMessage(message, field, item - 1),
                                      reflection.GetRepeatedMessage(message, field, item)))
          cases.insert("remainder " + field->full_name());
        add_fields(field->is_repeated() ? reflection.GetRepeatedMessage(message, field, item)
                                        : reflection.GetMessage(message, field),
                   cases);
      }
    }
  }
}

// Of a message of this type; other bytes have none.
void add_fields(const google::protobuf::Descriptor* type, crypto::ByteView bytes, Cases& cases) {
  const auto message = ledger::new_message(*type);
  if (message->ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) add_fields(*message, cases);
}

// "shares[3].ppm" and "shares[0].ppm" are the same check.
std::string without_digits(std::string field) {
  std::erase_if(field, [](unsigned char character) { return std::isdigit(character) != 0; });
  return field;
}

void add_record(const ledger::Rules& rules, const ledger::proto::Record& record, const ledger::Error& outcome,
                Cases& cases) {
  cases.insert(case_of(outcome.code));
  const ledger::RecordType* type = rules.find_record_type(record.type(), record.version());
  if (type == nullptr) return;
  if (outcome.code != Code::E_OK) {
    cases.insert(case_of(*type) + " " + case_of(outcome.code) + " " + without_digits(outcome.field));
    return;
  }
  cases.insert(case_of(*type));
  add_fields(type->body(), crypto::as_bytes(record.body()), cases);
}

// Deadline processing and effects, from log index `first` on.
void add_entries(const ledger::Ledger& ledger, std::uint64_t first, Cases& cases) {
  const ledger::Rules& rules = ledger.rules();
  const auto add = [&](std::uint64_t, const ledger::proto::IndexedEntry& row) {
    const ledger::Entry entry = ledger::decode_entry(crypto::as_bytes(row.entry())).value();
    if (const auto* due = std::get_if<ledger::DueEntry>(&entry))
      cases.insert(case_of(*rules.find_due_rule(due->rule)));
    for (const auto& effect : row.effects()) {
      const auto applied = ledger::decode_effect(crypto::as_bytes(effect.effect())).value();
      const ledger::EffectType& type = *rules.find_effect_type(applied.type);
      cases.insert(case_of(type));
      add_fields(type.fields(), crypto::as_bytes(applied.fields), cases);
    }
    return true;
  };
  ledger.index().entries(first, add).value();
}

}  // namespace

Cases cases_of(const ledger::Ledger& ledger, const ledger::Block& block,
               const ledger::ExecutedBlock& executed) {
  Cases cases;
  if (block.frame.header.kind == ledger::BlockKind::kConfiguration) cases.insert(kConfigurationCase);
  if (block.frame.header.kind == ledger::BlockKind::kRecovery) cases.insert(kRecoveryCase);
  auto outcome = executed.outcomes.begin();
  for (const ledger::EnvelopePtr& body : block.bodies) {
    for (const ledger::SignedRecord& record : body->records())
      add_record(ledger.rules(), record.fields, (outcome++)->error, cases);
  }
  add_entries(ledger, executed.first, cases);
  if (ledger::rules_of(ledger.genesis().configuration()) == ledger.rules().number()) return cases;
  // Objects that older rules created take other paths through the code.
  Cases upgraded = {kUpgradeCase};
  for (const std::string& one : cases) upgraded.insert({one, one + ", after an upgrade"});
  return upgraded;
}

Cases cases_of_genesis(const ledger::Ledger& ledger) {
  Cases cases;
  add_entries(ledger, 0, cases);
  return cases;
}

Cases required_cases(const ledger::Rules& rules) {
  Cases cases = {kConfigurationCase, kRecoveryCase};
  if (rules.number() > 1) cases.insert(kUpgradeCase);
  for (const ledger::Family* family : rules.families()) {
    for (const ledger::RecordType& type : family->records) {
      cases.insert(case_of(type));
      // The corpus of rules 1 is older than this requirement.
      if (rules.number() > 1) add_operations(*type.body(), cases);
    }
    for (const ledger::EffectType& type : family->effects) cases.insert(case_of(type));
    for (const ledger::DueRule& rule : family->due_rules) cases.insert(case_of(rule));
  }
  // Codes of the other stages leave no log entry.
  for (const ledger::OutcomeRow& row : ledger::outcome_table()) {
    if (row.stage == ledger::Stage::kExecution && !row.reserved()) cases.insert(case_of(row.code));
  }
  for (const std::string& impossible : impossible_cases(rules)) cases.erase(impossible);
  return cases;
}

Cases impossible_cases(const ledger::Rules& rules) {
  // A corpus contains no rule fault.
  Cases cases = {case_of(Code::E_RULE_FAULT), case_of(*rules.find_effect_type(ledger::kEffectRuleFault)),
                 case_of(*rules.find_due_rule(ledger::kDueFailed))};
  for (const CodeVersions& row : kCodeVersions) {
    if (rules.number() < row.first || rules.number() > row.last) cases.insert(case_of(row.code));
  }
  return cases;
}

}  // namespace circula::corpus
