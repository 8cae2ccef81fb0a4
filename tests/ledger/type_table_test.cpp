// Exports the rule book's records, effects and subjects for sdk/js/scripts/generate.mjs.
#include <google/protobuf/descriptor.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>

#include "ledger/families.h"
#include "tests/ledger/kept_text.h"
#include "tests/paths.h"

namespace circula::ledger::test {
namespace {

boost::json::object exported_types(const Family& family) {
  boost::json::object types;
  const auto add = [&types](std::string_view list, boost::json::array row) {
    types.emplace(list, boost::json::array()).first->value().as_array().push_back(std::move(row));
  };
  for (const RecordType& row : family.records)
    add("records", {row.number, row.version, row.name, row.body()->name()});
  for (const EffectType& row : family.effects) add("effects", {row.number, row.fields()->name()});
  for (const SubjectFields& row : family.subjects)
    add("subjects", {row.key_prefix, row.parts, row.fields()->name()});
  return types;
}

TEST(TypeTable, is_current) {
  std::string text;
  for (const Family* family : rule_book().newest().families()) {
    const boost::json::object types = exported_types(*family);
    if (!types.empty()) text += (text.empty() ? "[\n" : ",\n") + boost::json::serialize(types);
  }
  expect_kept_text(paths::source("definitions/ledger_types.json"), text + "\n]\n");
}

}  // namespace
}  // namespace circula::ledger::test
