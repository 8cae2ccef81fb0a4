#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <regex>
#include <set>
#include <sstream>

#include "cli/shell/command_index.h"
#include "cli/shell/command_line.h"
#include "cli/shell/optimisation.h"
#include "client/text/columns.h"
#include "ledger/values/organisation_code.h"
#include "tests/cli/command_run.h"

namespace circula::cli::testing {
namespace {

TEST(Help, gives_every_command_an_example_that_parses) {
  for (const Command& command : all_commands()) {
    ASSERT_FALSE(command.example.empty()) << command.path;
    const std::string line = std::string(command.path) + " " + std::string(command.example);
    const auto parsed = parse_command_line(words_of_line(line.substr(0, line.find(" > "))));
    ASSERT_TRUE(parsed) << line << ": " << parsed.error().detail;
    ASSERT_NE(parsed->command, nullptr) << line;
    EXPECT_EQ(parsed->command->path, command.path) << line;
    for (const std::string& word : words_of_line(command.example))
      EXPECT_TRUE(!word.starts_with("9131") || ledger::check_oid(word)) << line;
    const CommandRun help = run({"help", line.substr(0, command.path.size())});
    if (command.path.find(' ') == std::string_view::npos) {
      EXPECT_NE(help.out.find("circula " + line), std::string::npos) << help.out;
    }
  }
}

TEST(Help, says_what_every_flag_is_for) {
  const auto explained = [](std::span<const Option> options, std::string_view where) {
    std::set<std::string_view> names;
    for (const Option& option : options) {
      EXPECT_FALSE(option.help.empty()) << where << " " << option.name;
      EXPECT_TRUE(names.insert(long_name(option)).second) << where << " " << option.name << " stands twice";
      const bool takes = option.take != Take::kFlag && !is_positional(option);
      EXPECT_EQ(takes, !option.value.empty()) << where << " " << option.name;
    }
  };
  explained(global_options(), "all commands");
  for (const Command& command : all_commands()) explained(command.options, command.path);
}

TEST(Help, names_every_first_word_once) {
  const CommandRun help = run({"help", "all"});
  EXPECT_EQ(help.exit, 0);
  std::set<std::string> words;
  for (const Command& command : all_commands())
    words.insert(std::string(command.path.substr(0, command.path.find(' '))));
  for (const std::string& word : words) {
    const std::string row = "\n  " + word + " ";
    const auto first = help.out.find(row);
    ASSERT_NE(first, std::string::npos) << word;
    EXPECT_EQ(help.out.find(row, first + 1), std::string::npos) << word;
  }
}

TEST(Help, fits_one_screen_in_both_languages) {
  for (const char* language : {"en", "zh"}) {
    const std::string help = run({"--help", "--lang", language}).out;
    EXPECT_NE(help.find("circula help all"), std::string::npos);
    EXPECT_LT(std::ranges::count(help, '\n'), 24) << help;
    std::istringstream lines(help + run({"help", "all", "--lang", language}).out);
    for (std::string line; std::getline(lines, line);) EXPECT_LE(display_width(line), 80U) << line;
  }
}

TEST(Help, starts_every_summary_with_a_verb_and_omits_numbers) {
  // Extend this list when a new command needs another verb.
  const std::regex summary(
      "(Abandon|Accept|Accredit|Acknowledge|Add|Admit|Advance|Agree|Apply|Appoint|Approve|Assemble|Attest|"
      "Back|Calculate|"
      "Cancel|Change|Check|Close|Compare|Compute|Confirm|Correct|Count|Create|Decide|Decline|Double|Download|"
      "Deliver|Draft|"
      "Enact|End|Explain|Export|File|Found|Freeze|Give|Grant|Group|Import|Invite|Issue|Lift|List|Make|"
      "Buy|Copy|Delete|Erase|Join|Leave|Let|Measure|Restore|Serve|"
      "Merge|Move|Object|Pay|Place|Plan|Pledge|Prepare|Print|Produce|Propose|Publish|Re-execute|Record|"
      "Refund|"
      "Refuse|Register|Reinstate|Reject|Release|Repay|Replace|Reply|Report|Request|Reserve|Restart|Resume|"
      "Retire|Review|Revoke|Run|Search|Select|Sell|Set|Settle|Show|Sign|Start|Stop|Submit|Summarise|"
      "Surrender|Suspend|Take|Transfer|Update|Upgrade|Use|Value|Verify|Veto|Withdraw|Write)"
      ",? [^0-9]*[^0-9.]");
  std::set<std::string> summaries;
  for (const Command& command : all_commands()) summaries.emplace(command.summary);
  for (const HelpTopic& topic : help_topics()) {
    for (const std::string_view word : topic.words()) summaries.emplace(word_summary(word));
  }
  for (const std::string& text : summaries) EXPECT_TRUE(std::regex_match(text, summary)) << text;
}

TEST(Version, is_one_line_as_an_option_and_the_same_json_either_way) {
  const std::string line = run({"--version"}).out;
  EXPECT_EQ(std::ranges::count(line, '\n'), 1);
  EXPECT_TRUE(run({"version"}).out.starts_with(line + "Record types\n"));
  EXPECT_EQ(run({"--version", "--json"}).out, run({"version", "--json"}).out);
}

TEST(Version, warns_of_an_unoptimised_build_on_stderr) {
  EXPECT_EQ(boost::json::parse(run({"version", "--json"}).out).at("optimised"), is_optimised());
  EXPECT_EQ(run({"version"}).err, is_optimised() ? "" : unoptimised_notice() + "\n");
  EXPECT_EQ(run({"--version"}).err, "");
}

TEST(Help, has_the_kinds_of_records_under_headings) {
  for (const char* group : {"submit", "draft"}) {
    const std::string help = run({group, "--help"}).out;
    std::size_t before = 0;
    for (const std::string part :
         {"\n\nRegister and transfer titles\n  ", " transfer ", "\n\nDeposit, reserve and pay out money\n  ",
          " funds-in ", "\n\nManage members and keys\n  ", "\n\nOther commands\n  ", " record "}) {
      const auto at = help.find(part, before);
      ASSERT_NE(at, std::string::npos) << group << part << "\n" << help;
      before = at;
    }
  }
}

}  // namespace
}  // namespace circula::cli::testing
