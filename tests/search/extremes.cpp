#include "tests/search/extremes.h"

#include <algorithm>
#include <limits>

#include "crypto/hash.h"
#include "ledger/format/canonical.h"
#include "ledger/format/new_message.h"
#include "tests/search/record_operations.h"
#include "tests/search/unsigned_envelope.h"

namespace circula::ledger::testing {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

void add_fields(Message& message, bool within_lists, std::vector<BodyField>& fields) {
  const auto& reflection = *message.GetReflection();
  for (int at = 0; at < message.GetDescriptor()->field_count(); ++at) {
    const FieldDescriptor* field = message.GetDescriptor()->field(at);
    fields.push_back({&message, field});
    if (field->message_type() == nullptr) continue;
    if (!field->is_repeated()) {
      if (reflection.HasField(message, field))
        add_fields(*reflection.MutableMessage(&message, field), within_lists, fields);
      continue;
    }
    for (int item = 0; within_lists && item < reflection.FieldSize(message, field); ++item)
      add_fields(*reflection.MutableRepeatedMessage(&message, field, item), true, fields);
  }
}

std::string rehashed(const std::string& bytes, int n) {
  return std::string(crypto::sha256(bytes + std::to_string(n)).text().substr(0, bytes.size()));
}

// The n-th other value of the same kind.
std::string variant_of(const std::string& value, const FieldDescriptor& field, int n,
                       const Inventory& inventory) {
  if (const auto& names = inventory.names_like(value); !names.empty())
    return names[static_cast<std::size_t>(std::ranges::find(names, value) - names.begin() + n) %
                 names.size()];
  if (field.type() == FieldDescriptor::TYPE_BYTES) return rehashed(value, n);
  const auto code = crypto::u64_from_decimal(value);
  return code ? std::to_string(*code + static_cast<unsigned>(n)) : fmt::format("{}{:04}", value, n);
}

// Turns a copy into the n-th variant of its model. It takes its shares and amounts from the model, to preserve sums.
void make_variant(Message& copy, Message& model, int n, const Inventory& inventory) {
  const std::vector<BodyField> fields = fields_of(copy), originals = fields_of(model);
  for (std::size_t at = 0; at < fields.size(); ++at) {
    const BodyField& field = fields[at];
    const std::string& name = field.descriptor->name();
    if (!field.is_set() || name == "suite" || name == "version") continue;
    if (field.is_string()) field.set_string(variant_of(field.string(), *field.descriptor, n, inventory));
    if (!field.is_number()) continue;
    if ((name.ends_with("ppm") || name == "amount_minor") && field.number() > 1) {
      originals[at].set_number(field.number() - 1);
      field.set_number(1);
    } else if (field.number() < std::numeric_limits<std::int64_t>::max() - n) {
      field.set_number(field.number() + n);
    }
  }
}

// Inserts variants of one element after it.
void lengthen_list(const BodyField& list, int model, int count, const Inventory& inventory) {
  const auto& reflection = *list.message->GetReflection();
  const FieldDescriptor* field = list.descriptor;
  for (int n = 1; n <= count; ++n) {
    if (field->message_type() != nullptr) {
      Message& original = *reflection.MutableRepeatedMessage(list.message, field, model);
      Message& copy = *reflection.AddMessage(list.message, field);
      copy.CopyFrom(original);
      make_variant(copy, original, n, inventory);
    } else if (field->enum_type() != nullptr) {
      reflection.AddEnumValue(list.message, field,
                              reflection.GetRepeatedEnumValue(*list.message, field, model) + n);
    } else if (field->cpp_type() == FieldDescriptor::CPPTYPE_STRING) {
      reflection.AddString(
          list.message, field,
          variant_of(reflection.GetRepeatedString(*list.message, field, model), *field, n, inventory));
    } else {
      reflection.AddUInt32(
          list.message, field,
          reflection.GetRepeatedUInt32(*list.message, field, model) + static_cast<unsigned>(n));
    }
    for (int at = reflection.FieldSize(*list.message, field) - 1; at > model + n; --at)
      reflection.SwapElements(list.message, field, at, at - 1);
  }
}

std::optional<Extreme> extreme_of(const BodyField& field) {
  if (field.descriptor->is_repeated()) return field.is_set() ? std::optional(Extreme::kList) : std::nullopt;
  if (field.is_number()) return field.is_amount() ? Extreme::kAmount : Extreme::kNumber;
  if (field.descriptor->type() == FieldDescriptor::TYPE_STRING) return Extreme::kText;
  return std::nullopt;
}

// The largest n up to `most` that holds, if all smaller ones do; 0 if none does. `likely` is tried first.
std::int64_t largest(std::int64_t most, std::int64_t likely, const std::function<bool(std::int64_t)>& holds) {
  if (most < 1 || !holds(1)) return 0;
  std::int64_t low = 1;
  const auto narrow = [&](std::int64_t n) {
    if (n <= low || n > most) return;
    if (holds(n)) {
      low = n;
    } else {
      most = n - 1;
    }
  };
  narrow(likely);
  narrow(low + 1);
  narrow(most);
  while (low < most) narrow(most - (most - low) / 2);
  return low;
}

// A change of one field by n steps, for n from 0 to `most`.
struct Stretch {
  std::int64_t most, likely;
  std::function<void(std::int64_t)> apply;
};

Stretch plan_stretch(const BodyField& field, Extreme kind, Draw& draw, const Inventory& inventory) {
  if (kind == Extreme::kList) {
    const int size = field.message->GetReflection()->FieldSize(*field.message, field.descriptor);
    const auto model = static_cast<int>(draw.one_in(2) ? size - 1 : draw.below(size));
    return {512, 64 - size,
            [=, &inventory](std::int64_t n) { lengthen_list(field, model, static_cast<int>(n), inventory); }};
  }
  if (kind == Extreme::kText) {
    const std::string_view character =
        draw.one_in(2) ? "a" : "𠀀";  // limits count characters, but subjects bytes
    return {kRecordBytesMax / 4, 400, [=](std::int64_t n) {
              std::string text = field.string();
              while (n-- > 0) text += character;
              field.set_string(text);
            }};
  }
  constexpr std::int64_t kMax = std::numeric_limits<std::int64_t>::max();
  const std::int64_t from = std::max<std::int64_t>(field.number(), 0);
  if (kind == Extreme::kNumber && draw.one_in(3)) {
    const bool is_signed = field.descriptor->cpp_type() == FieldDescriptor::CPPTYPE_INT64;
    return {is_signed ? kMax : from, from, [=](std::int64_t n) { field.set_number(from - n); }};
  }
  const bool is_narrow = field.descriptor->cpp_type() == FieldDescriptor::CPPTYPE_UINT32;
  return {(is_narrow ? std::int64_t{UINT32_MAX} : kMax) - from, kAmountMax - from,
          [=](std::int64_t n) { field.set_number(from + n); }};
}

}  // namespace

bool BodyField::is_set() const {
  const auto& reflection = *message->GetReflection();
  return descriptor->is_repeated() ? reflection.FieldSize(*message, descriptor) != 0
                                   : reflection.HasField(*message, descriptor);
}

bool BodyField::is_amount() const { return is_number() && descriptor->name().ends_with("_minor"); }

bool BodyField::is_number() const {
  const auto type = descriptor->cpp_type();
  return !descriptor->is_repeated() &&
         (type == FieldDescriptor::CPPTYPE_INT64 || type == FieldDescriptor::CPPTYPE_UINT64 ||
          type == FieldDescriptor::CPPTYPE_UINT32);
}

std::int64_t BodyField::number() const {
  const auto& reflection = *message->GetReflection();
  switch (descriptor->cpp_type()) {
    case FieldDescriptor::CPPTYPE_UINT32:
      return reflection.GetUInt32(*message, descriptor);
    case FieldDescriptor::CPPTYPE_UINT64:
      return static_cast<std::int64_t>(reflection.GetUInt64(*message, descriptor));
    default:
      return reflection.GetInt64(*message, descriptor);
  }
}

void BodyField::set_number(std::int64_t value) const {
  const auto& reflection = *message->GetReflection();
  switch (descriptor->cpp_type()) {
    case FieldDescriptor::CPPTYPE_UINT32:
      return reflection.SetUInt32(message, descriptor, static_cast<std::uint32_t>(value));
    case FieldDescriptor::CPPTYPE_UINT64:
      return reflection.SetUInt64(message, descriptor, static_cast<std::uint64_t>(value));
    default:
      return reflection.SetInt64(message, descriptor, value);
  }
}

bool BodyField::is_string() const {
  return !descriptor->is_repeated() && descriptor->cpp_type() == FieldDescriptor::CPPTYPE_STRING;
}

std::string BodyField::string() const { return message->GetReflection()->GetString(*message, descriptor); }

void BodyField::set_string(std::string value) const {
  message->GetReflection()->SetString(message, descriptor, std::move(value));
}

std::vector<BodyField> fields_of(Message& body) {
  std::vector<BodyField> fields;
  add_fields(body, true, fields);
  return fields;
}

std::optional<Extreme> stretch(proto::Record& record, Draw& draw, const Inventory& inventory,
                               const Accepts& accepts, std::optional<Extreme> only) {
  const auto body = parse_body(record);
  if (!body) return std::nullopt;
  std::vector<BodyField> fields = fields_of(*body);
  std::erase_if(fields, [&](const BodyField& field) {
    return !extreme_of(field) || (only && extreme_of(field) != only);
  });
  // Most fields admit no other value, so this tries several.
  for (int tries = 0; tries < 4 && !fields.empty(); ++tries) {
    const BodyField field = draw.of(fields);
    const Extreme kind = extreme_of(field).value();
    const Stretch plan = plan_stretch(field, kind, draw, inventory);
    const auto original = new_message(*field.message->GetDescriptor());
    const auto body_at = [&](std::int64_t n) {
      // The trial changes a copy, because `fields` points into the original.
      original->CopyFrom(*field.message);
      field.message->GetReflection()->Swap(field.message, original.get());
      plan.apply(n);
      std::string bytes = canonical_text(*body);
      field.message->GetReflection()->Swap(field.message, original.get());
      return bytes;
    };
    const std::int64_t steps =
        largest(plan.most, plan.likely, [&](std::int64_t n) { return accepts(body_at(n)); });
    if (steps == 0) continue;
    record.set_body(body_at(steps));
    return kind;
  }
  return std::nullopt;
}

proto::Record repetition(proto::Record record, int n) {
  record.set_nonce(rehashed(record.nonce(), n));
  record.clear_expects();
  const auto body = parse_body(record);
  if (!body) return record;
  std::vector<BodyField> fields;
  add_fields(*body, false, fields);
  for (const BodyField& field : fields) {
    if (field.descriptor->name() == "digest") field.set_string(rehashed(field.string(), n));
    if (field.descriptor->name() == "version" && field.is_number() && field.is_set())
      field.set_number(field.number() + n);
  }
  record.set_body(canonical_text(*body));
  return record;
}

std::vector<proto::Record> repeat_to_limit(const Ledger& ledger, const proto::Record& record,
                                           std::uint64_t time_ms, int most) {
  std::vector<proto::Record> records{record};
  for (const int size : {2, std::min(most, 70), most}) {
    if (std::ssize(records) == size) continue;
    while (std::ssize(records) < size)
      records.push_back(repetition(record, static_cast<int>(records.size())));
    const EnvelopePtr envelope = unsigned_envelope(ledger, records);
    if (!envelope) break;
    const std::vector<DryRun> runs = ledger.dry_run(*envelope, time_ms).value();
    const auto refused =
        std::ranges::find_if(runs, [](const DryRun& run) { return run.error.code != Code::E_OK; });
    if (refused == runs.end()) continue;
    if (refused - runs.begin() < 2) break;
    records.erase(records.begin() + (refused - runs.begin()), records.end());
    return records;
  }
  return {};
}

}  // namespace circula::ledger::testing
