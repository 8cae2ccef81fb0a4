#include "client/text/language.h"

#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <regex>
#include <set>

#include "cli/display/fields_text.h"
#include "cli/shell/command.h"
#include "cli/shell/command_line.h"
#include "client/text/quoted_text.h"
#include "ledger/storage/directory.h"
#include "ledger/storage/durable_file.h"
#include "node/chain/config.h"
#include "node/chain/node_files.h"
#include "node/http/http_server.h"
#include "node/messages/message_json.h"
#include "node/messages/stored_text.h"
#include "tests/cli/command_run.h"
#include "tests/corpus/corpus.h"
#include "tests/corpus/released_rules.h"
#include "tests/ledger/provoked_error.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::cli::testing {
namespace {

bool help_is_chinese(std::string_view line, const Variables& variables = {}) {
  const CommandRun help = run(words_of_line(line), variables);
  EXPECT_EQ(help.exit, 0) << help.err;
  return help.out.find("用法") != std::string::npos;
}

// Two English words in a row, outside quotes, commands and the reason for a veto, which is user text.
bool has_english_prose(const std::string& text) {
  static const std::regex literal(R"(`[^`]*`|"[^"]*"|“.*?”|否决该决议：.*|circula[ -~]*|--[a-z-]+)");
  static const std::regex prose("\\b[A-Za-z][a-z]+ [a-z]{2,}\\b");
  return std::regex_search(std::regex_replace(text, literal, "_"), prose);
}

::testing::AssertionResult translates_fully(const UserMessage& english) {
  const LanguageScope chinese(Language::kChinese);
  const std::string text = translated(english);
  if (english.empty() || (text != english.text() && !has_english_prose(text)))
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
  std::set<std::string_view> seen;
  const auto check = [&](std::string_view text, const UserMessage* composed = nullptr) {
    if (!seen.insert(text).second) return;
    EXPECT_TRUE(translates_fully(composed != nullptr ? *composed : text));
  };
  for (const Option& option : global_options()) check(option.help);
  for (const Command& command : all_commands()) {
    check(command.summary);
    check(command.heading);
    check(command.details, command.details_message);
    for (const Option& option : command.options) check(option.help, option.help_message);
  }
  for (const ledger::OutcomeRow& row : ledger::outcome_table()) {
    check(row.cause);
    check(row.remedy);
  }
}

// Real errors with their arguments, as a dry run returns them and as the node recovers them from index/.
TEST(Language, covers_every_rejection_in_the_corpora) {
  std::map<std::string, UserMessage> details;
  for (const std::uint32_t rules : corpus::kReleasedVersions) {
    for (const corpus::Chain& chain : corpus::read_corpus(corpus::corpus_file(rules))) {
      corpus::Execution execution(chain.genesis);
      for (const auto& block : chain.blocks) (void)execution.execute(block.stored());
      for (const UserMessage& detail : execution.rejections()) details.emplace(detail.text(), detail);
    }
  }
  ASSERT_GT(details.size(), 100U);
  for (const auto& [stored, detail] : details) {
    EXPECT_TRUE(translates_fully(detail));
    EXPECT_TRUE(translates_fully(node::identify_stored(stored)));
  }
}

// The other codes are recorded by the tests that ledger/values/outcome_tests.inc names.
TEST(Language, records_the_errors_of_local_files_and_options) {
  for (const char* line : {"explain --jsno", "draft show missing.draft"})
    ledger::test::expect_provoked_in(run(words_of_line(std::string(line) + " --json")).err);
  ledger::test::expect_provoked_error(node::parse_config("node_id = 1\nveiws = true", "/").error());
  for (const int number : {ENOSPC, EIO}) {
    errno = number;
    ledger::test::expect_provoked_error(ledger::disk_error("cannot open {}", "chain/LOG"));
  }
  const ledger::test::ScratchDirectory scratch;
  ledger::test::expect_provoked_error(node::load_node_keys("keys").error());
  std::ofstream(scratch / "VERSION") << "garbage";
  ledger::test::expect_provoked_error(
      ledger::claim_directory(ledger::system_disk(), scratch.path().string(), {1, 1}).error());
  // A node exits with this code, and gives no detail.
  ledger::test::expect_provoked_in(node::Response::problem(error(Code::E_OUT_OF_MEMORY, ""), "").body);
}

TEST(Language, prints_every_error_code_without_english) {
  const auto errors = ledger::test::provoked_errors();
  std::atomic<const boost::json::object*> served = nullptr;
  const auto refuse = [&](const node::Request&, const node::Respond& respond) {
    respond(node::Response::json(400, boost::json::serialize(*served.load())));
  };
  std::vector<node::Route> routes;
  routes.push_back({node::Method::get, "/v1/status", node::Visibility::public_, "", refuse});
  const auto server = node::HttpServer::start({}, node::RouteTable::make(std::move(routes)).value()).value();
  const ledger::test::ScratchDirectory scratch;
  for (const ledger::OutcomeRow& row : ledger::outcome_table()) {
    if (row.reserved() || row.code == Code::E_OK) continue;
    SCOPED_TRACE(row.name);
    ASSERT_TRUE(errors.contains(std::string(row.name)));
    served = &errors.at(std::string(row.name));
    EXPECT_TRUE(translates_fully(node::detail_at(*served.load())));
    const CommandRun shown =
        run({"status", "--url", server->origin(), "--lang", "zh"}, {{"HOME", scratch / "home"}});
    EXPECT_NE(shown.err.find(row.chinese), std::string::npos) << shown.err;
    EXPECT_FALSE(has_english_prose(shown.err)) << shown.err;
  }
}

TEST(Language, fills_chinese_rows_and_keeps_a_number_with_its_unit) {
  const LanguageScope chinese(Language::kChinese);
  EXPECT_EQ(sentence_rows("将 A 登记为数据资产并公示", {0, 0, 20}), "将 A 登记为数据资产\n↳ 并公示");
  EXPECT_EQ(sentence_rows("数据的安全级别为 1 级", {0, 0, 20}), "数据的安全级别为 \n↳ 1 级");
}

TEST(Language, accepts_chinese_notation_except_in_free_text) {
  const auto parsed = [](const std::string& line) {
    return parse_command_line(words_of_line(line)).value().arguments;
  };
  const Arguments sale = parsed("sell 1元 --price 1,000元 --with a，b、c --title 2027年1月，5元");
  EXPECT_EQ(sale.text("price"), "1,000 CNY");
  EXPECT_EQ(sale.list("with"), (std::vector<std::string>{"a", "b", "c"}));
  EXPECT_EQ(sale.text("title"), "2027年1月，5元");
  EXPECT_EQ(sale.text("DATA"), "1元");
  for (const std::string unchanged : {"6万元", "5美元", "1元5角"})
    EXPECT_EQ(parsed("sell a --price " + unchanged).text("price"), unchanged);
  for (const auto& [typed, standard] :
       {std::pair("2027年1月", "2027-01"), std::pair("2026年12月3日", "2026-12-03"),
        std::pair("'2027年1月2日 08:30:00'", "2027-01-02T08:30:00+08:00")})
    EXPECT_EQ(parsed(std::string("history a --through ") + typed).text("through"), standard);
}

TEST(Language, omits_no_time_and_uses_the_nearest_currency) {
  const LanguageScope chinese(Language::kChinese);
  const auto fields =
      boost::json::parse(R"({"until_ms": "999999999999999999", "currency": "JPY", "amount_minor": "700"})");
  const std::string text = fields_text(fields.as_object(), 80, 0, "CNY", std::identity());
  for (const char* shown : {"999999999999999999", "700 JPY"})
    EXPECT_NE(text.find(shown), std::string::npos) << text;
}

}  // namespace
}  // namespace circula::cli::testing
