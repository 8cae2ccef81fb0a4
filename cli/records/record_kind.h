// Kinds of records that the command line can make: each is a row with the options that fill its body. `draft
// KIND` and `submit KIND` are made from these rows (record_commands.cpp), as is sdk/js/record_forms.json.
//
// A new kind is a row in the file of its room, and looks like its neighbours. Only what no option says alone
// needs a function: what follows from several, or comes from the node or the home.
#pragma once

#include <boost/json/fwd.hpp>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cli/records/body_field.h"
#include "cli/shell/command.h"
#include "cli/shell/shell.h"
#include "client/drafts/drafting.h"
#include "ledger/values/feature.h"

namespace google::protobuf {
class FieldDescriptor;
}  // namespace google::protobuf

namespace circula::cli {

// Whose keys sign: the first of these usages that is there.
struct Signing {
  std::vector<std::string> author;  // of the home
  std::vector<std::string> others = {"cdo", "officer"};
};
inline const Signing kCdoFirst{{"cdo", "officer"}};
inline const Signing kOfficerFirst{{"officer", "cdo"}};
inline const Signing kFinanceFirst{{"finance", "cdo", "officer"}};
inline const Signing kCdoOrFinance{{"cdo", "officer", "finance"}};
inline const Signing kOfficers{{"officer"}, {"officer"}};

// A record whose options have filled its body, for the function of its kind.
struct Making {
  Shell& shell;
  Names& names;
  const Arguments& arguments;  // with defaults
  RecordInput& record;
  boost::json::object& body;           // the operation's object in it
  const Arguments& typed = arguments;  // without defaults
};

// 8, or {8, 2} for version 2.
struct VersionedType {
  constexpr VersionedType(std::uint32_t type, std::uint32_t type_version = 1)
      : number(type), version(type_version) {}
  std::uint32_t number, version;
};

struct RecordKind {
  std::string_view path;  // "asset", "certify issue"
  std::string_view summary;
  VersionedType type;
  std::string_view operation;  // the object in its body that the options fill; empty: the body itself
  const Signing& signing;
  std::span<const Field> fields;
  std::string_view example;  // what may stand after the path
  Result<void> (*complete)(Making&) = nullptr;
  std::string_view details = {};
  // Completes a body that is read from a file, and chooses its record version.
  Result<void> (*complete_file)(Names&, RecordInput&) = nullptr;
};

// Related kinds, and their heading in the help of `draft` and `submit`. Adjacent groups may share a heading.
struct KindGroup {
  std::string_view heading;
  std::span<const RecordKind> kinds;
  std::optional<ledger::Feature> feature = {};  // required by the kinds in the group
};
[[nodiscard]] KindGroup asset_kinds();
[[nodiscard]] KindGroup title_kinds();
[[nodiscard]] KindGroup certificate_kinds();
[[nodiscard]] KindGroup registrar_kinds();
[[nodiscard]] KindGroup regulation_kinds();
[[nodiscard]] KindGroup recall_kinds();
[[nodiscard]] KindGroup attest_kinds();
[[nodiscard]] KindGroup security_kinds();
[[nodiscard]] KindGroup licence_kinds();
[[nodiscard]] KindGroup purchased_licence_kinds();
[[nodiscard]] KindGroup pledge_kinds();
[[nodiscard]] KindGroup share_kinds();
[[nodiscard]] KindGroup market_kinds();
[[nodiscard]] KindGroup operation_kinds();
[[nodiscard]] KindGroup order_kinds();
[[nodiscard]] KindGroup trade_kinds();
[[nodiscard]] KindGroup offer_kinds();
[[nodiscard]] KindGroup metering_kinds();
[[nodiscard]] KindGroup income_kinds();
[[nodiscard]] KindGroup dispute_kinds();
[[nodiscard]] KindGroup money_kinds();
[[nodiscard]] KindGroup clearing_kinds();
[[nodiscard]] KindGroup member_kinds();
[[nodiscard]] KindGroup control_kinds();
[[nodiscard]] KindGroup govern_kinds();
[[nodiscard]] KindGroup other_kinds();
[[nodiscard]] std::span<const KindGroup> record_kinds();

// A row with a released spelling that is easy to misread also has a preferred one, which its help describes: --price
// for --price-minor. Empty for other rows.
[[nodiscard]] std::string_view preferred_spelling(const Field& field);
// Includes both spellings. The parser requires neither, so check_spellings() does.
[[nodiscard]] std::vector<Option> options_of(const RecordKind& kind);
// E_USAGE if a row was given in both spellings, or a required row in neither.
[[nodiscard]] Result<void> check_spellings(const RecordKind& kind, const Arguments& arguments);
[[nodiscard]] Result<RecordInput> make_record(Shell& shell, Names& names, const RecordKind& kind,
                                              const Arguments& arguments);

// "sign.licence.acts" for "licence.acts" in the operation "sign"; "contract" for "/contract".
[[nodiscard]] std::string body_path(const RecordKind& kind, std::string_view fills);
// The field of the record's body that a row fills; a time may lack the unit in its name. Null: there is none.
[[nodiscard]] const google::protobuf::FieldDescriptor* find_field(const RecordKind& kind,
                                                                  std::string_view fills);

}  // namespace circula::cli
