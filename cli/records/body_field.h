// The fields of a record's body. Each row defines a command-line option and a field of the SDK's forms.
#pragma once

#include <boost/json/fwd.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "cli/shell/command.h"
#include "client/nodes/names.h"

namespace google::protobuf {
class EnumDescriptor;
}  // namespace google::protobuf

namespace circula::cli {

// What the text behind an option stands for.
enum class Form : std::uint8_t {
  kText,          // itself; also a value of an enum, which is checked with the whole body
  kName,          // text without blanks around it, and with single spaces inside
  kNumber,        // a whole number, also of minor units
  kFlag,          // the option has no text: true
  kTime,          // a date or a time, from 1970 on
  kSeconds,       // the same, of any year: for a field that ends in _s
  kRight,         // H, U or O
  kOrganisation,  // @alias or oid
  kObject,        // the id of an object of the kind that the field is called after
  kAnyObject,     // the id of an object
  kFile,          // a file, by its digest
  kReference,     // what a bank calls something: a text or file:PATH, by its digest
  kAddress,       // a network address or file:PATH, by its digest
  kBody,          // a JSON file with the whole body, in place of all other options
  // Lists, whose option may stand several times. The first two stay in the order in which they were typed,
  // the others are put in that of the ledger.
  kTexts,
  kNumbers,
  kCodes,          // ascending
  kOrganisations,  // ascending by oid
  kEnums,          // values of the field's enum, each checked and named in the error
  kRights,         // H, U and O
  kShares,         // @org=PPM, ascending by oid
};

// An option, and the field that it fills.
struct Field {
  std::string_view name;   // "--title"; without dashes a positional: "ASSET"
  std::string_view value;  // how its value is called in the help; empty for a flag and a positional
  std::string_view help;
  // In the operation's object, "licence.acts", or from the root of the body, "/contract". Empty if the
  // option has no single field: the kind's function reads it, and forms omit it.
  std::string_view fills = {};
  Form form = Form::kText;
  std::string_view otherwise = {};  // what counts as typed when it was not given; of a list with commas
  bool custom = false;       // the kind's function fills the field; `fills` and `form` describe it for forms
  bool allows_zero = false;  // a required amount that can be 0
};

constexpr Field custom(Field field) {
  field.custom = true;
  return field;
}
constexpr Field or_zero(Field field) {
  field.allows_zero = true;
  return field;
}
// A field without an option, which the kind's function computes. Users of a form must supply it.
constexpr Field derived(std::string_view fills, Form form = Form::kText, std::string_view otherwise = {}) {
  return custom({"", "", "", fills, form, otherwise});
}

// Special values of `otherwise`.
inline constexpr std::string_view kChecked = "checked";    // required, but checked by the kind's function
inline constexpr std::string_view kNeeded = "needed";      // there is no record without this option
inline constexpr std::string_view kOwnOrganisation = "@";  // the organisation whose home it is

[[nodiscard]] bool is_required(const Field& field);
[[nodiscard]] Option option_of(const Field& field);
// "title" of --title, as the arguments call it.
[[nodiscard]] std::string_view argument_name(const Field& field);

// What the arguments say of the field, as ledger/format/json_view.h reads it. `type` is that of a field that
// is an enum, else null. E_USAGE names the option. REQUIRES the option was given.
[[nodiscard]] Result<boost::json::value> field_value(const Field& field,
                                                     const google::protobuf::EnumDescriptor* type,
                                                     const Arguments& arguments, Names& names);

// [{"oid", "ppm"}] of "@org=PPM", ascending by oid.
[[nodiscard]] Result<boost::json::array> shares_of(Names& names, std::string_view option,
                                                   const std::vector<std::string>& texts);

}  // namespace circula::cli
