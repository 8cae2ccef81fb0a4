// Exports the rows of cli/records/*_kinds.cpp for the SDK, which combines them with the message descriptors.
#include <fmt/core.h>
#include <google/protobuf/descriptor.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>

#include "cli/records/record_kind.h"
#include "cli/shell/end_option.h"
#include "client/text/language.h"
#include "node/messages/catalogue.h"
#include "tests/ledger/kept_text.h"
#include "tests/paths.h"

namespace circula::cli::testing {
namespace {

boost::json::object bilingual(std::string_view english) {
  return {{"en", english}, {"zh", node::chinese_catalogue().translate(english)}};
}

// Empty if the kind of value follows from the descriptor.
std::string_view exported_value_kind(Form form) {
  if (form == Form::kName) return "name";
  if (form == Form::kReference) return "reference";
  if (form == Form::kAddress) return "address";
  return form == Form::kOrganisation || form == Form::kOrganisations ? "organisation" : "";
}

boost::json::object exported_field(const RecordKind& kind, const Field& field, const std::string& name) {
  const std::string path = body_path(kind, field.fills);
  boost::json::object row{{"path", path.substr(0, path.rfind('.') + 1) + name}};
  if (const auto value_kind = exported_value_kind(field.form); !value_kind.empty()) row["kind"] = value_kind;
  if (field.form >= Form::kCodes || field.form == Form::kNumbers) row["sorted"] = true;
  if (is_required(field)) {
    row["required"] = true;
  } else if (field.otherwise == kOwnOrganisation) {
    row["defaultsToAuthor"] = true;
  } else if (!field.otherwise.empty()) {
    row["default"] = field.otherwise == "H,U,O" ? "holding,use,operation" : field.otherwise;
  }
  if (field.name.empty()) return row;
  row["option"] = field.name;
  boost::json::object help = bilingual(field.help);
  if (field.name == kThrough) {  // a form's plain date is the ledger's end
    help["en"].as_string() += "; exclusive, so give the following day";
    help["zh"].as_string() += "；不含所填日期，请填写其次日";
  }
  row["help"] = std::move(help);
  return row;
}

TEST(Reference, of_record_forms_is_current) {
  std::string kinds;
  for (const KindGroup& group : record_kinds()) {
    for (const RecordKind& kind : group.kinds) {
      if (kind.type.number == 0) continue;  // `record`, which takes any type
      std::string fields;
      for (const Field& field : kind.fields) {
        if (field.fills.empty()) continue;
        const auto* filled = find_field(kind, field.fills);
        ASSERT_NE(filled, nullptr) << kind.path << " " << field.fills;
        fields += fields.empty() ? "\n  " : ",\n  ";
        fields += boost::json::serialize(exported_field(kind, field, filled->name()));
      }
      kinds += kinds.empty() ? "\n" : ",\n";
      kinds += fmt::format(R"("{}":{{"type":{},"version":{},"operation":"{}","title":{},"fields":[{}]}})",
                           kind.path, kind.type.number, kind.type.version, kind.operation,
                           boost::json::serialize(bilingual(kind.summary)), fields);
    }
  }
  ledger::test::expect_kept_text(paths::source("sdk/js/record_forms.json"), "{" + kinds + "\n}\n");
}

}  // namespace
}  // namespace circula::cli::testing
