// `circula explain --all`: every code, and for programs the test that provokes it.
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/json.hpp>

#include "cli/shell/command.h"
#include "ledger/values/outcome.h"
#include "tests/cli/command_run.h"

namespace circula::cli::testing {
namespace {

TEST(Explain, lists_each_code_with_the_test_that_provokes_it) {
  const CommandRun done = run({"explain", "--all", "--json"});
  ASSERT_EQ(done.exit, 0) << done.err;
  const boost::json::value answer = boost::json::parse(done.out);
  const boost::json::array& rows = answer.at("errors").as_array();
  ASSERT_EQ(rows.size(), ledger::outcome_table().size());
  for (const boost::json::value& row : rows) {
    const bool reserved = row.at("reserved").as_bool();
    EXPECT_EQ(row.at("test").is_null(), reserved) << row;
    EXPECT_EQ(row.at("test").is_string(), !reserved) << row;
    if (reserved) continue;
    const boost::json::string& code = row.at("code").as_string();
    const bool of_a_record = row.at("stage") != "node" && row.at("stage") != "client" && code != "E_OK";
    // Of `circula revenue evaluate`; of periods that a rehearsal does not have; and of planted bugs.
    if (!of_a_record || code == "E_DUP_EVENT" || code == "E_TOO_SOON" || code == "E_RULE_FAULT") continue;
    EXPECT_EQ(row.at("test").as_string(), "node_test.Codes." + std::string(code));
  }
}

TEST(Explain, names_only_commands_that_are_there) {
  const auto is_there = [](const std::string& words) {
    return std::ranges::any_of(all_commands(), [&](const Command& command) {
      return (words + " ").starts_with(std::string(command.path) + " ") ||
             (std::string(command.path) + " ").starts_with(words + " ");
    });
  };
  constexpr std::string_view kBegin = "`circula ";
  for (const ledger::OutcomeRow& row : ledger::outcome_table()) {
    const std::string text(row.remedy);
    for (auto at = text.find(kBegin); at != std::string::npos; at = text.find(kBegin, at + 1)) {
      const auto begin = at + kBegin.size();
      const std::string words = text.substr(begin, text.find('`', begin) - begin);
      EXPECT_TRUE(is_there(words)) << row.name << ": " << words;
    }
  }
}

TEST(Explain, shows_people_every_code_and_no_test) {
  const CommandRun done = run({"explain", "--all"});
  for (const ledger::OutcomeRow& row : ledger::outcome_table())
    EXPECT_NE(done.out.find(std::string(row.name) + " ("), std::string::npos) << row.name;
  EXPECT_EQ(done.out.find("node_test"), std::string::npos);
}

}  // namespace
}  // namespace circula::cli::testing
