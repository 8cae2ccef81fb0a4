#include "cli/records/body_field.h"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <boost/json.hpp>

#include "cli/shell/time_option.h"
#include "client/files/data_digest_file.h"
#include "client/files/typed_reference.h"
#include "client/text/document_text.h"
#include "client/text/terms.h"
#include "client/text/typed_text.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/json_field.h"
#include "ledger/values/nearest_name.h"

namespace circula::cli {
namespace {

using Value = boost::json::value;
using google::protobuf::EnumDescriptor;

Result<Value> text_value(const Result<std::string>& text) {
  if (!text) return text.error();
  return Value(*text);
}

Result<Value> digest_value(const Result<crypto::Digest>& digest) {
  if (!digest) return digest.error();
  return Value{{"suite", 1}, {"digest", crypto::to_hex(digest->view())}};
}

Result<std::string> right_name(const std::string& text) {
  if (text == "H" || text == "h" || text == "holding") return std::string("holding");
  if (text == "U" || text == "u" || text == "use") return std::string("use");
  if (text == "O" || text == "o" || text == "operation") return std::string("operation");
  return error(Code::E_USAGE,
               UserMessage("the right must be H (holding), U (use) or O (operation), not \"{}\"", text));
}

std::vector<std::string> names_of(const EnumDescriptor& type) {
  std::vector<std::string> names;
  for (int at = 0; at < type.value_count(); ++at) {
    if (type.value(at)->number() != 0) names.push_back(ledger::enum_text(*type.value(at)));
  }
  return names;
}

Result<std::string> typed_enum_name(const EnumDescriptor& type, std::string_view option,
                                    const std::string& text) {
  const std::vector<std::string> known = names_of(type);
  if (std::ranges::find(known, text) != known.end()) return text;
  UserMessage hint = ledger::nearest_name_hint(text, known);
  if (hint.empty()) hint = UserMessage("expected one of {}", enumerated(known));
  return error(Code::E_USAGE, UserMessage("unknown value \"{}\" for --{}", text, option).followed_by(hint));
}

// Output shows the labels of purposes, so users type them in place of the codes.
Result<void> check_purpose_code(std::string_view option, const std::string& text) {
  if (text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789._-") == std::string::npos) return {};
  const Value words = boost::json::parse(document_file("words.json"));
  std::vector<std::string> all, matching;
  for (const auto& [code, english] : words.at("en").at("purposes").as_object()) {
    all.push_back(labelled_code("purposes", code));
    if (english.as_string() == text || word(Language::kChinese, "purposes", code) == text)
      matching.emplace_back(code);
  }
  return error(Code::E_FORMAT, UserMessage("--{} requires a lower-case code, not \"{}\"; use one such as {}",
                                           option, text, enumerated(matching.empty() ? all : matching)));
}

Result<Value> share_value(Names& names, std::string_view option, const std::string& text) {
  const auto equals = text.find('=');
  const auto ppm = crypto::u64_from_decimal(
      equals == std::string::npos ? std::string_view{} : std::string_view(text).substr(equals + 1));
  if (!ppm) {
    return error(Code::E_USAGE,
                 UserMessage("--{} must have the form @org=PPM (1000000 is 100%), not \"{}\"", option, text));
  }
  CIRCULA_TRY(const auto oid, names.oid(text.substr(0, equals)));
  return Value{{"oid", oid}, {"ppm", *ppm}};
}

// "order" for "sign.order", and "operation" for "operation_id".
std::string_view last_part(std::string_view path) {
  if (path.ends_with("_id")) path.remove_suffix(3);
  return path.substr(path.find_last_of("./") + 1);
}

// Of an option with one text.
Result<Value> one_value(const Field& field, const EnumDescriptor* type, const Arguments& arguments,
                        Names& names) {
  const std::string_view option = argument_name(field);
  const std::string text = arguments.text(option);
  if (option == "purpose" || option == "purposes") {
    CIRCULA_TRY(check_purpose_code(option, text));
  }
  switch (field.form) {
    case Form::kText:
    case Form::kTexts:
    case Form::kCodes:
      return Value(text);
    case Form::kName:
      return Value(typed_name(text));
    case Form::kNumber:
    case Form::kNumbers:
      return arguments.number(option);
    case Form::kFlag:
      return Value(true);
    case Form::kTime: {
      CIRCULA_TRY(check_time_options(arguments, {option}));
      return Value(text);
    }
    case Form::kSeconds:
      return time_option(arguments, option);
    case Form::kEnums:
      return text_value(typed_enum_name(*type, option, text));
    case Form::kRight:
    case Form::kRights:
      return text_value(right_name(text));
    case Form::kOrganisation:
    case Form::kOrganisations:
      return text_value(names.oid(text));
    case Form::kObject:
      if (last_part(field.fills) == "reg_order" && (text.starts_with("as-") || text.starts_with("pd-")))
        return error(Code::E_USAGE, UserMessage("{} is a title, not a regulatory order; use the order's id "
                                                "(ro-…), which `circula title {}` shows",
                                                text, text));
      return text_value(names.object(text, last_part(field.fills)));
    case Form::kAnyObject:
      return text_value(names.object(text));
    case Form::kFile:
      return digest_value(plain_digest(text));
    case Form::kReference:
      return digest_value(reference_digest(text));
    case Form::kAddress:
      return digest_value(address_digest(text));
    case Form::kShares:
      return share_value(names, option, text);
    case Form::kBody:  // which has no fields
      break;
  }
  return Value();
}

// As bodies have them: by their numbers, each once.
boost::json::array in_order_of(const EnumDescriptor& type, const boost::json::array& given) {
  boost::json::array ordered;
  for (const std::string& name : names_of(type)) {
    if (std::ranges::find(given, Value(name)) != given.end()) ordered.emplace_back(name);
  }
  return ordered;
}

void put_in_order(boost::json::array& list, Form form, const EnumDescriptor* type) {
  if (form == Form::kCodes || form == Form::kOrganisations)
    std::ranges::sort(list, {}, [](const Value& code) { return code.get_string(); });
  if (form == Form::kNumbers)
    std::ranges::sort(list, {}, [](const Value& number) { return number.to_number<std::uint64_t>(); });
  if (form == Form::kShares)
    std::ranges::sort(list, {}, [](const Value& share) { return share.at("oid").get_string(); });
  if (form == Form::kEnums || form == Form::kRights) list = in_order_of(*type, list);
}

Take take_of(Form form) {
  if (form == Form::kFlag) return Take::kFlag;
  return form >= Form::kTexts ? Take::kList : Take::kValue;
}

}  // namespace

bool is_required(const Field& field) { return field.otherwise == kNeeded || field.otherwise == kChecked; }

Option option_of(const Field& field) {
  return {field.name, field.value, field.help, take_of(field.form), field.otherwise == kNeeded};
}

std::string_view argument_name(const Field& field) {
  return field.name.starts_with("--") ? field.name.substr(2) : field.name;
}

Result<Value> field_value(const Field& field, const EnumDescriptor* type, const Arguments& arguments,
                          Names& names) {
  if (take_of(field.form) != Take::kList) return one_value(field, type, arguments, names);
  boost::json::array list;
  for (const std::string& text : arguments.list(argument_name(field))) {
    Arguments alone;
    alone.set(std::string(argument_name(field)), {text});
    CIRCULA_TRY(auto value, one_value(field, type, alone, names));
    list.push_back(std::move(value));
  }
  put_in_order(list, field.form, type);
  return Value(std::move(list));
}

Result<boost::json::array> shares_of(Names& names, std::string_view option,
                                     const std::vector<std::string>& texts) {
  boost::json::array shares;
  for (const std::string& text : texts) {
    CIRCULA_TRY(auto share, share_value(names, option, text));
    shares.push_back(std::move(share));
  }
  put_in_order(shares, Form::kShares, nullptr);
  return shares;
}

}  // namespace circula::cli
