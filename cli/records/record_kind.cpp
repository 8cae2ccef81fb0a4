// Fields are defined by rows rather than Protobuf options, because several commands share a message. Their
// export, sdk/js/record_forms.json, is checked in so that the SDK builds without a C++ compiler.
#include "cli/records/record_kind.h"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <sstream>

#include "cli/records/body_file.h"
#include "cli/records/deal_amount.h"
#include "cli/shell/end_option.h"
#include "cli/shell/shell.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "client/text/typed_text.h"
#include "crypto/try.h"
#include "ledger/families.h"
#include "ledger/format/json_field.h"

namespace circula::cli {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::EnumDescriptor;
using google::protobuf::FieldDescriptor;

// The object at a dotted path, made where there is none.
boost::json::object& object_below(boost::json::object& body, std::string_view path) {
  if (path.empty()) return body;
  const auto dot = path.find('.');
  boost::json::value& next = body[path.substr(0, dot)];
  if (!next.is_object()) next.emplace_object();
  return object_below(next.get_object(), dot == std::string_view::npos ? "" : path.substr(dot + 1));
}

void put(boost::json::object& body, std::string_view path, boost::json::value value) {
  const auto dot = path.rfind('.');
  boost::json::object& place = dot == std::string_view::npos ? body : object_below(body, path.substr(0, dot));
  place[path.substr(dot + 1)] = std::move(value);  // all of it when there is no dot
}

std::vector<std::string> apart_by_commas(std::string_view text) {
  std::vector<std::string> parts;
  std::istringstream in{std::string(text)};
  for (std::string part; std::getline(in, part, ',');) parts.push_back(part);
  return parts;
}

Arguments with_defaults(const RecordKind& kind, Arguments arguments, const std::string& own_oid) {
  for (const Field& field : kind.fields) {
    const std::string name(argument_name(field));
    if (name.empty() || field.otherwise.empty() || is_required(field) || arguments.has(name)) continue;
    const bool is_own = field.otherwise == kOwnOrganisation;
    arguments.set(name, is_own ? std::vector{own_oid} : apart_by_commas(field.otherwise));
  }
  return arguments;
}

// The JSON file that the arguments name in place of all other options.
const Field* whole_body(const RecordKind& kind, const Arguments& arguments) {
  const auto file = std::ranges::find(kind.fields, Form::kBody, &Field::form);
  return file == kind.fields.end() || !arguments.has(argument_name(*file)) ? nullptr : &*file;
}

constexpr std::string_view kMinorSuffix = "-minor";
bool is_amount(const Field& field) {
  return field.name.starts_with("--") && field.name.ends_with(kMinorSuffix);
}

// Without --currency, a kind's amounts are in the currency of the deal that its first argument names.
bool has_currency_option(const RecordKind& kind) {
  return std::ranges::find(kind.fields, "--currency", &Field::name) != kind.fields.end();
}
Result<std::string> deal_argument(const RecordKind& kind, Names& names, const Arguments& arguments) {
  return names.object(arguments.text(argument_name(kind.fields.front())));
}

Result<std::uint64_t> amount_value(const Field& field, const RecordKind& kind, Names& names,
                                   const Arguments& arguments) {
  const std::string text = arguments.text(preferred_spelling(field).substr(2));
  const bool allows_zero = field.allows_zero || !is_required(field);
  if (has_currency_option(kind))
    return amount_in_currency(names, arguments.text("currency", "CNY"), text, allows_zero);
  CIRCULA_TRY(const auto deal, deal_argument(kind, names, arguments));
  return amount_of_deal(names, deal, text, allows_zero);
}

Result<void> fill_amounts(const RecordKind& kind, Names& names, const Arguments& arguments,
                          boost::json::object& body) {
  for (const Field& field : kind.fields) {
    if (!is_amount(field) || field.fills.empty() || !arguments.has(preferred_spelling(field).substr(2)))
      continue;
    CIRCULA_TRY(const auto value, amount_value(field, kind, names, arguments));
    put(body, body_path(kind, field.fills), value);
  }
  return {};
}

Result<std::string> currency_of_amounts(const RecordKind& kind, Names& names, const Arguments& arguments) {
  if (has_currency_option(kind)) return arguments.text("currency", "CNY");
  CIRCULA_TRY(const auto deal, deal_argument(kind, names, arguments));
  return currency_of_deal(names, deal);
}

// Not every record has a signing summary, and --quiet hides it.
Result<void> note_minor_units(Shell& shell, Names& names, const RecordKind& kind, const Arguments& typed) {
  for (const Field& field : kind.fields) {
    if (!is_amount(field) || !typed.has(argument_name(field)) || shell.json()) continue;
    CIRCULA_TRY(const auto minor, typed.number(argument_name(field)));
    shell.terminal().complain(
        shell.terminal().attention() + " " +
        tr("{} {} is {}. For an amount in yuan or another major unit, use {}.", field.name, minor,
           minor_amount_text(minor, currency_of_amounts(kind, names, typed)), preferred_spelling(field)) +
        "\n");
  }
  return {};
}

// The reader of the body would name neither the option nor the value.
Result<void> check_choice(const RecordKind& kind, const Field& field, const EnumDescriptor& type,
                          const std::string& text) {
  std::string choices;
  for (int at = 0; at < type.value_count(); ++at) {
    const std::string name = ledger::enum_text(*type.value(at));
    if (name == text) return {};
    if (type.value(at)->number() != 0) choices += (choices.empty() ? "" : ", ") + name;
  }
  return error(Code::E_FORMAT, UserMessage("{} must be one of {}, not \"{}\"", field.name, choices, text),
               body_path(kind, field.fills));
}

Result<void> fill_body(const RecordKind& kind, Names& names, const Arguments& arguments,
                       boost::json::object& body) {
  for (const Field& field : kind.fields) {
    if (field.custom || field.fills.empty() || !arguments.has(argument_name(field))) continue;
    const FieldDescriptor* filled = find_field(kind, field.fills);
    const EnumDescriptor* type = filled == nullptr ? nullptr : filled->enum_type();
    if (type != nullptr && field.form == Form::kText && field.name.starts_with("--")) {
      CIRCULA_TRY(check_choice(kind, field, *type, arguments.text(argument_name(field))));
    }
    CIRCULA_TRY(auto value, field_value(field, type, arguments, names));
    put(body, body_path(kind, field.fills), std::move(value));
  }
  return fill_amounts(kind, names, arguments, body);
}

}  // namespace

std::span<const KindGroup> record_kinds() {
  static const std::array kGroups{
      asset_kinds(),  title_kinds(),    certificate_kinds(), registrar_kinds(),
      attest_kinds(), security_kinds(), licence_kinds(),     purchased_licence_kinds(),
      pledge_kinds(), share_kinds(),    operation_kinds(),   market_kinds(),
      offer_kinds(),  order_kinds(),    trade_kinds(),       metering_kinds(),
      money_kinds(),  clearing_kinds(), income_kinds(),      dispute_kinds(),
      member_kinds(), control_kinds(),  regulation_kinds(),  recall_kinds(),
      govern_kinds(), other_kinds()};
  return kGroups;
}

std::string_view preferred_spelling(const Field& field) {
  return is_amount(field) ? field.name.substr(0, field.name.size() - kMinorSuffix.size())
                          : std::string_view();
}

std::vector<Option> options_of(const RecordKind& kind) {
  std::vector<Option> options;
  for (const Field& field : kind.fields) {
    if (is_amount(field)) {
      options.push_back({preferred_spelling(field), "AMOUNT", field.help});
      options.push_back({field.name, field.value, field.help});
    } else if (!field.name.empty()) {
      options.push_back(option_of(field));
    }
  }
  return options;
}

Result<void> check_spellings(const RecordKind& kind, const Arguments& arguments) {
  for (const Field& field : kind.fields) {
    const std::string_view preferred = preferred_spelling(field);
    if (preferred.empty()) continue;
    CIRCULA_TRY(at_most_one(arguments, {preferred, field.name}));
    if (field.otherwise == kNeeded && !arguments.has(argument_name(field)) &&
        !arguments.has(preferred.substr(2)))
      return error(Code::E_USAGE, UserMessage("{} is required", preferred));
  }
  return {};
}

Result<RecordInput> make_record(Shell& shell, Names& names, const RecordKind& kind, const Arguments& given) {
  RecordInput record{kind.type.number, kind.type.version, {}, kind.signing.author, kind.signing.others};
  if (const Field* file = whole_body(kind, given)) {
    CIRCULA_TRY(stands_alone(given, file->name, options_of(kind)));
    CIRCULA_TRY(auto body, body_from_file(given.text(argument_name(*file)), names));
    record.body = std::move(body);
    if (kind.complete_file != nullptr) {
      CIRCULA_TRY(kind.complete_file(names, record));
    }
    CIRCULA_TRY(convert_amounts_and_ends(record, names));
    return record;
  }
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(const auto arguments,
              with_exclusive_end(with_defaults(kind, given, home.settings.oid), "through"));
  CIRCULA_TRY(fill_body(kind, names, arguments, record.body));
  for (const Field& field : kind.fields) {
    if (field.form == Form::kName)
      warn_if_flattened(shell.terminal(), field.name, arguments.text(argument_name(field)));
  }
  // `making.body` points into this object, which must therefore not reallocate when the kind adds a field.
  record.body.reserve(record.body.size() + kind.fields.size() + 2);
  Making making{shell, names, arguments, record, object_below(record.body, kind.operation), given};
  if (kind.complete != nullptr) {
    CIRCULA_TRY(kind.complete(making));
  }
  CIRCULA_TRY(note_minor_units(shell, names, kind, given));
  return record;
}

std::string body_path(const RecordKind& kind, std::string_view fills) {
  if (fills.starts_with('/')) return std::string(fills.substr(1));
  return std::string(kind.operation) + (kind.operation.empty() ? "" : ".") + std::string(fills);
}

const FieldDescriptor* find_field(const RecordKind& kind, std::string_view fills) {
  const ledger::RecordType* record =
      ledger::rule_book().find_record_type(kind.type.number, kind.type.version);
  const Descriptor* message = record == nullptr ? nullptr : record->body();
  const FieldDescriptor* field = nullptr;
  std::istringstream path(body_path(kind, fills));
  for (std::string name; std::getline(path, name, '.');) {
    field = message == nullptr ? nullptr : message->FindFieldByName(name);
    if (message != nullptr && field == nullptr) field = message->FindFieldByName(name + "_s");
    message = field == nullptr ? nullptr : field->message_type();
  }
  return field;
}

}  // namespace circula::cli
