// Any record, from a body that somebody has written as JSON.
#include <boost/json.hpp>

#include "cli/records/body_file.h"
#include "cli/records/record_kind.h"
#include "crypto/encoding.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

Result<void> take_body(Making& making) {
  const Arguments& arguments = making.arguments;
  const auto type = crypto::u64_from_decimal(arguments.text("TYPE"));
  CIRCULA_TRY(const auto version, arguments.number("type-version"));
  constexpr std::uint64_t kNumberMax = 65'535;  // both are u16 in the log
  if (!type || *type > kNumberMax || version > kNumberMax)
    return error(
        Code::E_USAGE,
        "TYPE and --type-version must be numbers up to 65535; `circula version` lists the record types");
  CIRCULA_TRY(auto body, body_from_file(arguments.text("FILE"), making.names));
  making.record.type = static_cast<std::uint32_t>(*type);
  making.record.version = static_cast<std::uint32_t>(version);
  making.record.author_usages = arguments.list("author-usage");
  making.body = std::move(body);
  return convert_amounts_and_ends(making.record, making.names);
}

constexpr Field kRecordFields[] = {
    {"TYPE", "", "Number of the record type", "", Form::kText, kNeeded},
    {"FILE", "", "JSON file with the record body; an @alias can replace an oid", "", Form::kText, kNeeded},
    {"--type-version", "N", "Version of the record type (default: 1)", "", Form::kNumber, "1"},
    {"--author-usage", "USAGE", "Key usages for the author, in order of preference (default: cdo,officer)",
     "", Form::kTexts, "cdo,officer"},
};

constexpr RecordKind kOtherKinds[] = {
    {"record", "Create a record of any type from a JSON body", 0, "", kCdoFirst, kRecordFields,
     "11 body.json --author-usage cdo", &take_body},
};

}  // namespace

KindGroup other_kinds() { return {"", kOtherKinds}; }

}  // namespace circula::cli
