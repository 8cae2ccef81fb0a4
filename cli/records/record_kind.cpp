#include "cli/records/record_kind.h"

#include <google/protobuf/descriptor.h>

#include <fmt/core.h>
#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <sstream>

#include "cli/records/deal_amount.h"
#include "cli/shell/amount.h"
#include "cli/shell/local_file.h"
#include "cli/shell/shell.h"
#include "cli/shell/typed_text.h"
#include "crypto/try.h"
#include "ledger/families.h"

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

// An amount in minor units, --price-minor, can be typed as people write it, too: --price 12000.00.
constexpr std::string_view kMinorSuffix = "-minor";
bool is_amount(const Field& field) {
  return field.name.starts_with("--") && field.name.ends_with(kMinorSuffix);
}
std::string_view readable_name(const Field& field) {
  return field.name.substr(0, field.name.size() - kMinorSuffix.size());
}

// "--amount 9000000.00" in place of --amount-minor.
Result<std::uint64_t> amount_value(const Field& field, const RecordKind& kind, Names& names,
                                   const Arguments& arguments) {
  const std::string text = arguments.text(readable_name(field).substr(2));
  const bool has_currency = std::ranges::find(kind.fields, "--currency", &Field::name) != kind.fields.end();
  if (has_currency) {
    CIRCULA_TRY(const auto minor, parse_amount(text, arguments.text("currency", "CNY"), field.allows_zero));
    return static_cast<std::uint64_t>(minor);
  }
  CIRCULA_TRY(const auto deal, names.object(arguments.text(argument_name(kind.fields.front()))));
  return amount_of_deal(names, deal, text, field.allows_zero);
}

Result<void> fill_amounts(const RecordKind& kind, Names& names, const Arguments& arguments,
                          boost::json::object& body) {
  for (const Field& field : kind.fields) {
    if (!is_amount(field) || !arguments.has(readable_name(field).substr(2))) continue;
    CIRCULA_TRY(const auto value, amount_value(field, kind, names, arguments));
    put(body, body_path(kind, field.fills), value);
  }
  return {};
}

Result<void> fill_body(const RecordKind& kind, Names& names, const Arguments& arguments,
                       boost::json::object& body) {
  for (const Field& field : kind.fields) {
    if (field.custom || field.fills.empty() || !arguments.has(argument_name(field))) continue;
    const FieldDescriptor* filled = find_field(kind, field.fills);
    const EnumDescriptor* type = filled == nullptr ? nullptr : filled->enum_type();
    CIRCULA_TRY(auto value, field_value(field, type, arguments, names));
    put(body, body_path(kind, field.fills), std::move(value));
  }
  return fill_amounts(kind, names, arguments, body);
}

}  // namespace

std::span<const KindGroup> record_kinds() {
  static const std::array kGroups{
      asset_kinds(),    title_kinds(),      certificate_kinds(), registrar_kinds(),
      attest_kinds(),   security_kinds(),   licence_kinds(),     purchased_licence_kinds(),
      pledge_kinds(),   share_kinds(),      operation_kinds(),   market_kinds(),
      order_kinds(),    trade_kinds(),      metering_kinds(),    money_kinds(),
      clearing_kinds(), income_kinds(),     dispute_kinds(),     member_kinds(),
      control_kinds(),  regulation_kinds(), recall_kinds(),      govern_kinds(),
      other_kinds()};
  return kGroups;
}

std::vector<Option> options_of(const RecordKind& kind) {
  std::vector<Option> options;
  for (const Field& field : kind.fields) {
    if (field.name.empty()) continue;
    Option option = option_of(field);
    if (is_amount(field)) {
      options.push_back({readable_name(field), "AMOUNT",
                         option.required
                             ? "Decimal amount, such as 12000.00 (this option or the next is required)"
                             : "Decimal amount, such as 12000.00 (alternative to the next option)"});
      option.required = false;  // either will do
    }
    options.push_back(option);
  }
  return options;
}

Result<void> check_amounts(const RecordKind& kind, const Arguments& arguments) {
  for (const Field& field : kind.fields) {
    if (!is_amount(field)) continue;
    const std::string_view readable = readable_name(field);
    CIRCULA_TRY(at_most_one(arguments, {readable, field.name}));
    if (field.otherwise != kNeeded || arguments.has(argument_name(field)) ||
        arguments.has(readable.substr(2)))
      continue;
    return error(Code::E_USAGE, fmt::format("the amount is missing; use {} 12000.00, or {} in minor units",
                                            readable, field.name));
  }
  return {};
}

Result<RecordInput> make_record(Shell& shell, Names& names, const RecordKind& kind, const Arguments& given) {
  RecordInput record{kind.type.number, kind.type.version, {}, kind.signing.author, kind.signing.others};
  if (const Field* file = whole_body(kind, given)) {
    CIRCULA_TRY(stands_alone(given, file->name, options_of(kind)));
    CIRCULA_TRY(auto body, body_from_file(given.text(argument_name(*file)), names));
    if (kind.version_for != nullptr) record.version = kind.version_for(body);
    record.body = std::move(body);
    return record;
  }
  CIRCULA_TRY(const auto home, shell.home());
  const Arguments arguments = with_defaults(kind, given, home.settings.oid);
  CIRCULA_TRY(fill_body(kind, names, arguments, record.body));
  for (const Field& field : kind.fields) {
    if (field.form == Form::kName)
      warn_if_flattened(shell.terminal(), field.name, arguments.text(argument_name(field)));
  }
  // `making.body` points into this object, which must therefore not reallocate when the kind adds a field.
  record.body.reserve(record.body.size() + kind.fields.size() + 2);
  Making making{shell, names, arguments, record, object_below(record.body, kind.operation), given};
  if (kind.complete == nullptr) return record;
  CIRCULA_TRY(kind.complete(making));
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

Result<boost::json::object> body_from_file(const std::string& path, Names& names) {
  CIRCULA_TRY(auto value, read_json(path));
  if (!value.is_object())
    return error(Code::E_FORMAT, fmt::format("{}: the record body must be a JSON object", path));
  CIRCULA_TRY(names.resolve_aliases(value));
  return std::move(value.get_object());
}

}  // namespace circula::cli
