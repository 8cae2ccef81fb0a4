// What a demonstration does before and after its cluster runs: the directory that it makes, the commands that
// it suggests. The rest is tests/e2e/demo_test.cpp.
#include <gtest/gtest.h>

#include <filesystem>
#include <future>
#include <sstream>

#include "cli/shell/command_line.h"
#include "demo/market/demo_directory.h"
#include "demo/market/demo_report.h"
#include "demo/market/demo_suggestions.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::cli::testing {
namespace {

TEST(DemoDirectory, is_the_next_free_one) {
  const ledger::test::ScratchDirectory scratch;
  for (const char* name : {"circula-demo", "circula-demo-2", "circula-demo-3"})
    EXPECT_EQ(make_demo_directory("", scratch.path()).value(), scratch / name);
  std::filesystem::remove(scratch / "circula-demo-2");
  EXPECT_EQ(make_demo_directory("", scratch.path()).value(), scratch / "circula-demo-2");
}

// A demonstration that took one which was there removed it in the end, with the other's nodes in it.
TEST(DemoDirectory, is_never_one_that_was_there) {
  const ledger::test::ScratchDirectory scratch;
  const std::string place = scratch / "by/name";
  EXPECT_EQ(make_demo_directory(place).value(), place);
  const auto again = make_demo_directory(place);
  ASSERT_FALSE(again);
  EXPECT_EQ(again.error().code, Code::E_FILE);
}

TEST(DemoDirectory, is_removed_by_nobody_else) {
  constexpr int kDemos = 200;
  const ledger::test::ScratchDirectory scratch;
  const auto find_missing = [&] {
    int missing = 0;
    for (int demo = 0; demo < kDemos; ++demo)
      missing += std::filesystem::remove(make_demo_directory("", scratch.path()).value()) ? 0 : 1;
    return missing;
  };
  auto others = std::async(std::launch::async, find_missing);
  EXPECT_EQ(find_missing(), 0);
  EXPECT_EQ(others.get(), 0);
}

TEST(DemoReport, lists_every_check_once_one_fails) {
  std::istringstream in;
  std::ostringstream out, err;
  Terminal terminal(Streams{in, out, err});
  const Arguments globals;
  Shell shell(
      terminal, [](const std::string&) { return std::nullopt; }, globals);
  DemoReport report(shell, false);
  report.compare({"a", "First"}, "1", "1");
  EXPECT_EQ(out.str(), "");
  report.compare({"b", "Second"}, "1", "2");
  report.compare({"c", "Third"}, "3", "3");
  EXPECT_EQ(out.str(), terminal.good() + " First: 1\n" + terminal.bad() + " Second: found 1, expected 2\n" +
                           terminal.good() + " Third: 3\n");
}

TEST(DemoSuggestions, can_be_pasted_where_folders_have_spaces) {
  Cluster cluster;
  cluster.directory = "/srv/my data/circula-demo";
  GeneratorTruth truth;
  truth.moves[{ledger::ShortId{}, 'O'}] = 3;
  std::istringstream in;
  std::ostringstream out, err;
  Streams streams{in, out, err};
  streams.program = "build/my release/circula";

  std::istringstream lines(demo_suggestions(Terminal(streams), cluster, truth, "pd-3c9x2m"));
  std::vector<std::string_view> paths;
  for (std::string purpose, line; std::getline(lines, purpose) && std::getline(lines, line);) {
    ASSERT_TRUE(line.starts_with("  ")) << line;
    std::vector<std::string> words = words_of_line(line.substr(2));
    EXPECT_EQ(words.front(), streams.program) << line;
    words.erase(words.begin());
    const auto parsed = parse_command_line(words);
    ASSERT_TRUE(parsed) << line << ": " << parsed.error().detail;
    paths.push_back(parsed->command->path);
    const std::string where = parsed->arguments.text("home", parsed->arguments.text("FILE"));
    EXPECT_TRUE(where.starts_with(cluster.directory + "/")) << line;
  }
  EXPECT_EQ(paths, (std::vector<std::string_view>{"history", "token", "statement", "statement", "overdue",
                                                  "report sharing", "report assets", "verify", "page",
                                                  "clock advance"}));
}

}  // namespace
}  // namespace circula::cli::testing
