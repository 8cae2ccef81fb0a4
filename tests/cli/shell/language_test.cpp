#include "cli/shell/language.h"

#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <regex>
#include <set>

#include "cli/shell/command.h"
#include "tests/cli/command_run.h"
#include "tests/corpus/corpus.h"
#include "tests/paths.h"

namespace circula::cli::testing {
namespace {

bool help_is_chinese(std::string_view line, const Variables& variables = {}) {
  const CommandRun help = run(words_of_line(line), variables);
  EXPECT_EQ(help.exit, 0) << help.err;
  return help.out.find("用法") != std::string::npos;
}

// Whether the translation is Chinese and has no two English words in a row, outside quotes, commands and
// the reason for a veto, which is user text.
::testing::AssertionResult translates_fully(std::string_view english) {
  static const std::regex literal(R"(`[^`]*`|"[^"]*"|“.*?”|否决该决议：.*|circula[ -~]*|--[a-z-]+)");
  static const std::regex prose("\\b[A-Za-z][a-z]+ [a-z]{2,}\\b");
  const LanguageScope chinese(Language::kChinese);
  const std::string text = translated(english);
  if (english.empty() ||
      (text != english && !std::regex_search(std::regex_replace(text, literal, "_"), prose)))
    return ::testing::AssertionSuccess();
  return ::testing::AssertionFailure() << english << " => " << text;
}

TEST(Language, follows_the_option_then_the_environment) {
  for (const char* line :
       {"--help --lang zh", "--lang=zh help all", "help all --lang zh", "--lang zh_CN help sign"})
    EXPECT_TRUE(help_is_chinese(line)) << line;
  EXPECT_TRUE(help_is_chinese("--help", {{"LC_ALL", ""}, {"LANG", "zh_CN.UTF-8"}}));
  EXPECT_TRUE(help_is_chinese("--help", {{"LC_ALL", ""}, {"LC_MESSAGES", "zh_CN.utf8"}, {"LANG", "C"}}));
  EXPECT_TRUE(help_is_chinese("--help", {{"CIRCULA_LANG", "zh"}, {"LC_ALL", "C"}}));
  EXPECT_FALSE(help_is_chinese("--help", {{"LC_ALL", "C"}, {"LANG", "zh_CN.UTF-8"}}));
  EXPECT_FALSE(help_is_chinese("--help", {{"LC_ALL", "zh_CN.GBK"}}));
  EXPECT_FALSE(help_is_chinese("--help --lang en", {{"CIRCULA_LANG", "zh"}}));
  EXPECT_EQ(output_language(), Language::kEnglish);
}

TEST(Language, changes_only_the_title_of_a_json_error) {
  auto english = boost::json::parse(run({"explain", "E_NO_RIGT", "--json"}).err);
  const auto chinese = boost::json::parse(run({"explain", "E_NO_RIGT", "--json", "--lang", "zh"}).err);
  EXPECT_NE(english.at("title"), chinese.at("title"));
  english.at("title") = chinese.at("title");
  EXPECT_EQ(english, chinese);
}

TEST(Language, covers_all_help_and_explanations) {
  std::set<std::string_view> texts;
  for (const Option& option : global_options()) texts.insert(option.help);
  for (const Command& command : all_commands()) {
    texts.insert({command.summary, command.details, command.heading});
    for (const Option& option : command.options) texts.insert(option.help);
  }
  for (const ledger::OutcomeRow& row : ledger::outcome_table()) texts.insert({row.cause, row.remedy});
  for (const std::string_view text : texts) EXPECT_TRUE(translates_fully(text));
}

// These are real errors, with their values and nested messages, for every code that a rule can return.
TEST(Language, covers_every_rejection_in_the_corpora) {
  std::set<std::string> details;
  for (const char* file : {"tests/corpus/rules-1.pb", "tests/corpus/rules-2.pb"}) {
    for (const corpus::Chain& chain : corpus::read_corpus(paths::source(file))) {
      corpus::Execution execution(chain.genesis);
      for (const auto& block : chain.blocks) (void)execution.execute(block.stored());
      details.insert(execution.rejections().begin(), execution.rejections().end());
    }
  }
  ASSERT_GT(details.size(), 100U);
  for (const std::string& detail : details) EXPECT_TRUE(translates_fully(detail));
}

}  // namespace
}  // namespace circula::cli::testing
