#include "tests/fuzz/execution/mutator.h"

#include <algorithm>
#include <set>

#include "ledger/format/canonical.h"
#include "ledger/format/new_message.h"
#include "ledger/values/calendar.h"
#include "tests/search/record_operations.h"

namespace circula::ledger::testing {
namespace {

using google::protobuf::FieldDescriptor;

constexpr std::int64_t kDaySeconds = 86'400;
constexpr std::int64_t kBoundaries[] = {0,          1,          2,          16,
                                        32,         64,         365,        9'999,
                                        1'000'000,  INT32_MAX,  UINT32_MAX, kAmountMax / 2,
                                        kAmountMax, kAmountMax, INT64_MAX,  INT64_MIN};
constexpr std::int64_t kDayCounts[] = {-400, -31, -1, 0, 0, 1, 7, 30, 90, 365, 400, 3'650};
constexpr std::string_view kTexts[] = {" ",    "/",   "a/b", "{}",  "\n",         "0",
                                       "数据", "CNY", "JPY", "BHD", "0001-01-01", "9999-12-31"};

template <class List>
auto any_of(Draw& draw, const List& list) {
  return list[draw.below(std::ssize(list))];
}

// Without overflow.
std::int64_t plus(std::int64_t value, std::int64_t more) {
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(value) + static_cast<std::uint64_t>(more));
}

}  // namespace

void normalise_signers(proto::Record& record) {
  std::set<std::string> signers(record.signers().begin(), record.signers().end());
  signers.erase(record.author());
  record.mutable_signers()->Assign(signers.begin(), signers.end());
}

void Mutator::mutate(proto::Record& record, std::uint64_t time_ms) {
  const auto body = parse_body(record);
  if (!body || body->GetDescriptor()->field_count() == 0 || draw_.one_in(5)) return mutate_header(record);
  for (auto count = draw_.one_in(3) ? draw_.between(2, 3) : 1; count > 0; --count) {
    const std::vector<BodyField> fields = fields_of(*body);
    BodyField field = draw_.of(fields);
    if (!field.is_set()) field = draw_.of(fields);
    mutate_field(field, time_ms);
  }
  record.set_body(canonical_text(*body));
}

proto::Record Mutator::transplant(std::uint64_t time_ms) {
  const auto& samples =
      std::next(samples_.accepted.begin(), draw_.below(std::ssize(samples_.accepted)))->second;
  proto::Record record = repetition(draw_.of(samples).record->fields, static_cast<int>(draw_.below(2)));
  const auto later_s = static_cast<std::int64_t>(time_ms - record.created_at_ms()) / 1000;
  const auto body = parse_body(record);
  replace_unknown_ids(*body);
  for (const BodyField& field : fields_of(*body)) {
    if (field.is_number() && field.is_set() && field.descriptor->name().ends_with("_s"))
      field.set_number(plus(field.number(), later_s));
  }
  record.set_body(canonical_text(*body));
  record.set_created_at_ms(time_ms);
  record.set_expires_at_ms(time_ms + 3'600'000);
  return record;
}

void Mutator::mutate_header(proto::Record& record) {
  switch (draw_.below(7)) {
    case 0:
      record.add_signers(any_name("key"));
      break;
    case 1:
      record.add_signers(record.author());
      [[fallthrough]];
    case 2:
      record.set_author(any_name("key"));
      break;
    case 3:
      record.clear_signers();
      break;
    case 4:
      record.set_on_behalf(any_name("org"));
      record.set_delegation(any_name("mandate"));
      break;
    case 5:
      record.set_created_at_ms(record.created_at_ms() -
                               static_cast<std::uint64_t>(draw_.below(29 * kDaySeconds * 1000)));
      break;
    default:
      record.clear_expects();
      record.add_expects()->set_subject(draw_.of(inventory_.subjects()));
      record.mutable_expects(0)->set_version(static_cast<std::uint64_t>(draw_.below(4)));
  }
  normalise_signers(record);
}

void Mutator::mutate_field(const BodyField& field, std::uint64_t time_ms) {
  const auto& reflection = *field.message->GetReflection();
  const FieldDescriptor* descriptor = field.descriptor;
  if (field.is_set() && descriptor->real_containing_oneof() == nullptr && draw_.one_in(8)) {
    reflection.ClearField(field.message, descriptor);
  } else if (descriptor->is_repeated() && field.is_set() && !draw_.one_in(3)) {
    mutate_list(field);
  } else if (descriptor->is_repeated() || descriptor->message_type() != nullptr || draw_.one_in(4)) {
    copy_from_sample(field);
  } else if (field.is_number()) {
    field.set_number(other_number(field, time_ms));
  } else if (field.is_string()) {
    field.set_string(other_string(field));
  } else if (const auto* values = descriptor->enum_type()) {
    reflection.SetEnum(field.message, descriptor,
                       values->value(static_cast<int>(draw_.below(values->value_count()))));
  } else if (descriptor->cpp_type() == FieldDescriptor::CPPTYPE_BOOL) {
    reflection.SetBool(field.message, descriptor, !field.is_set());
  }
}

// Drops, reorders or duplicates elements. stretch() grows lists.
void Mutator::mutate_list(const BodyField& field) {
  const auto& reflection = *field.message->GetReflection();
  const int size = reflection.FieldSize(*field.message, field.descriptor);
  const auto at = static_cast<int>(draw_.below(size));
  if (draw_.one_in(2)) reflection.SwapElements(field.message, field.descriptor, at, size - 1);
  if (draw_.one_in(3)) return reflection.RemoveLast(field.message, field.descriptor);
  if (field.descriptor->message_type() != nullptr) {
    const auto& element = reflection.GetRepeatedMessage(*field.message, field.descriptor, at);
    reflection.AddMessage(field.message, field.descriptor)->CopyFrom(element);
  } else if (field.descriptor->cpp_type() == FieldDescriptor::CPPTYPE_STRING) {
    const std::string element = reflection.GetRepeatedString(*field.message, field.descriptor, at);
    const auto& names = inventory_.names_like(element);
    reflection.AddString(field.message, field.descriptor, names.empty() ? element : draw_.of(names));
  }
}

// For a message field, this can also select another member of its oneof.
void Mutator::copy_from_sample(const BodyField& field) {
  const bool is_message = field.descriptor->message_type() != nullptr && !field.descriptor->is_repeated();
  const auto* type = is_message ? field.descriptor->message_type() : field.message->GetDescriptor();
  const auto sample = new_message(*type);
  if (const auto values = samples_.messages.find(type); values != samples_.messages.end())
    sample->ParseFromString(draw_.of(values->second));
  replace_unknown_ids(*sample);
  const auto& reflection = *field.message->GetReflection();
  if (is_message) {
    reflection.MutableMessage(field.message, field.descriptor)->CopyFrom(*sample);
  } else {
    reflection.SwapFields(field.message, sample.get(), {field.descriptor});
  }
}

void Mutator::replace_unknown_ids(google::protobuf::Message& message) {
  for (const BodyField& field : fields_of(message)) {
    if (field.is_string() && field.descriptor->type() == FieldDescriptor::TYPE_BYTES &&
        field.string().size() == ShortId::kSize && inventory_.names_like(field.string()).empty())
      field.set_string(id_for(field.descriptor->name()));
  }
}

std::int64_t Mutator::other_number(const BodyField& field, std::uint64_t time_ms) {
  const std::int64_t offset = draw_.one_in(2) ? 0 : draw_.between(-1, 1);
  const std::string& name = field.descriptor->name();
  if ((name.ends_with("_s") || name.ends_with("_ms")) && !draw_.one_in(4)) {
    const Seconds near = static_cast<Seconds>(time_ms / 1000) + any_of(draw_, kDayCounts) * kDaySeconds;
    const Seconds time = !draw_.one_in(5) ? near : draw_.one_in(3) ? kTimeMin : kTimeMax;
    return time * (name.ends_with("_ms") ? 1000 : 1) + offset;
  }
  switch (draw_.below(5)) {
    case 0:
      return plus(field.number(), draw_.one_in(2) ? 1 : -1);
    case 1:
      return field.number() / draw_.between(2, 7);
    case 2:
      return plus(field.number(), field.number());
    default:
      return plus(any_of(draw_, kBoundaries), offset);
  }
}

std::string Mutator::other_string(const BodyField& field) {
  const std::string value = field.string();
  if (const auto& names = inventory_.names_like(value); !names.empty() && !draw_.one_in(4))
    return draw_.of(names);
  if (field.descriptor->type() == FieldDescriptor::TYPE_STRING) {
    if (draw_.one_in(3)) return any_name("org");
    return (draw_.one_in(2) ? value : "") + std::string(any_of(draw_, kTexts));
  }
  if (draw_.one_in(5)) return draw_.one_in(2) ? value + "x" : value.substr(0, value.size() / 2);
  if (value.size() != Digest::kSize) return id_for(draw_.one_in(3) ? "" : field.descriptor->name());
  return draw_.one_in(2) ? any_name("data") : std::string(Digest::kSize, static_cast<char>(draw_.below(256)));
}

// Most id fields are named after the kind of their subject. Otherwise, this picks a title or any other object.
std::string Mutator::id_for(const std::string& field_name) {
  const std::string kind =
      field_name.ends_with("_id") ? field_name.substr(0, field_name.size() - 3) : field_name;
  if (!inventory_.names(kind).empty()) return any_name(kind);
  if (kind == "subject")
    return any_name(draw_.one_in(2) && !inventory_.names("product").empty() ? "product" : "asset");
  for (int tries = 0; tries < 16; ++tries) {
    const SubjectKey& key = draw_.of(inventory_.subjects());
    if (std::string name = any_name(key.substr(0, key.find('/'))); name.size() == ShortId::kSize) return name;
  }
  return std::string(ShortId::kSize, 'x');
}

std::string Mutator::any_name(const std::string& kind) {
  const auto& names = inventory_.names(kind);
  return names.empty() ? "" : draw_.of(names);
}

}  // namespace circula::ledger::testing
