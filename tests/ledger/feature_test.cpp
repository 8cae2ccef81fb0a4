#include "ledger/values/feature.h"

#include <fmt/core.h>
#include <gtest/gtest.h>
#include <boost/algorithm/string/replace.hpp>

#include "tests/ledger/kept_text.h"
#include "tests/paths.h"

namespace circula::ledger {
namespace {

TEST(Features, are_listed_in_the_manual) {
  const std::string heading = "| Topic | Changed in | Before | After |\n|---|---|---|---|";
  std::string table = heading;
#define CIRCULA_FEATURE(name, version, topic, before, after) \
  table += fmt::format("\n| {} | Rules {} | {} | {} |", topic, first_rules(Feature::name), before, after);
#include "ledger/values/features.inc"
#undef CIRCULA_FEATURE

  boost::algorithm::replace_all(table, "](#", "](README.md#");
  boost::algorithm::replace_all(table, "](", "](records/");

  const std::string path = paths::source("docs/reference/older-rules.md");
  std::string page = test::read_text(path);
  const std::size_t start = page.find(heading);
  ASSERT_NE(start, std::string::npos);
  test::expect_kept_text(path, page.replace(start, page.find("\n\n", start) - start, table));
}

}  // namespace
}  // namespace circula::ledger
