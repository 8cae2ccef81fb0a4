// `circula audit` of a node's directory.
#include "cli/audit/audit_text.h"
#include "cli/audit/turnover_page.h"
#include "cli/documents/audit_sheet.h"
#include "cli/documents/sheet.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "ledger/audit/audit_point.h"
#include "ledger/proof/chain_file.h"
#include "ledger/proof/trust_policy.h"
#include "ledger/values/calendar.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/paths.h"

#include <gmock/gmock.h>

#include <boost/json.hpp>
#include <filesystem>
#include <sstream>

#include "cli/shell/shell.h"
#include "ledger/audit/audit_about.h"
#include "tests/ledger/provoked_error.h"
#include "tests/ledger/test_chain.h"

namespace circula::cli::testing {
namespace {

using ::testing::HasSubstr;

TEST(AuditCommand, has_a_code_for_what_it_finds) {
  const ledger::testing::AuditSample sample(3);
  const ledger::test::ScratchDirectory scratch;
  sample.store(scratch / "whole");
  sample.store(scratch / "broken");
  ledger::test::write_text(scratch / "genesis.json", ledger::write_genesis_file(sample.genesis));
  EXPECT_EQ(run({"audit", "--dir", scratch / "whole"}).exit, 0);
  for (const auto& file : std::filesystem::directory_iterator(scratch / "broken/chain")) {
    if (file.path().extension() != ".log") continue;
    std::string bytes = ledger::test::read_text(file.path());
    bytes[bytes.size() / 3] ^= 1;
    ledger::test::write_text(file.path(), bytes);
  }
  const CommandRun found = run({"audit", "--dir", scratch / "broken", "--json"});
  EXPECT_EQ(found.exit, 8);
  EXPECT_NE(found.err.find("\"code\":\"E_FINDINGS\""), std::string::npos) << found.err;
  ledger::test::expect_provoked_in(found.err);
  EXPECT_EQ(found.out.find("\"findings\":0"), std::string::npos) << found.out;
}

class AuditedChain : public ::testing::Test {
 protected:
  AuditedChain() {
    sample.store(scratch / "node");
    for (const auto& [name, one] :
         {std::pair<std::string, const ledger::testing::AuditSample*>("own", &sample), {"other", &other}}) {
      std::filesystem::create_directories(scratch / name);
      ledger::test::write_text(scratch / (name + "/genesis.json"), ledger::write_genesis_file(one->genesis));
      ledger::test::write_text(scratch / (name + "/policy.txt"), ledger::policy_file(one->chain.genesis()));
    }
    std::filesystem::copy(scratch / "own/genesis.json", scratch / "genesis.json");
    EXPECT_EQ(run({"export", "chain", "--dir", scratch / "node", "-o", exported}).exit, 0);
  }

  // Every way to name the chain of `name`.
  std::vector<std::vector<std::string>> trusting(const std::string& name, const ledger::Genesis& genesis) {
    const std::string directory = scratch / name;
    std::vector<std::vector<std::string>> ways{{"--policy", directory + "/policy.txt"}};
    for (const auto& [setting, value] : {std::pair<std::string, std::string>("genesis", "../genesis.json"),
                                         {"policy", "../policy.txt"},
                                         {"chain_id", crypto::to_hex(genesis.chain_id().view())}}) {
      const std::string home = directory + "/" + setting;
      std::filesystem::create_directories(home);
      ledger::test::write_text(home + "/settings.json",
                               boost::json::serialize(boost::json::object{{setting, value}}));
      ways.push_back({"--home", home});
    }
    return ways;
  }

  const ledger::testing::AuditSample sample{3}, other{3, {.voters = 3}};
  const ledger::test::ScratchDirectory scratch;
  const std::string exported = scratch / "chain.export";
};

TEST_F(AuditedChain, must_be_the_one_that_the_home_or_the_policy_names) {
  for (const auto& [name, one, exit] : {std::tuple("own", &sample, 0), {"other", &other, 4}}) {
    for (const std::vector<std::string>& way : trusting(name, one->chain.genesis())) {
      EXPECT_EQ(run({"audit", exported, way[0], way[1]}).exit, exit) << way[1];
      EXPECT_EQ(run({"audit", "--dir", scratch / "node", way[0], way[1]}).exit, exit) << way[1];
      EXPECT_EQ(run({"audit", exported, way[0], way[1], "--genesis", scratch / "genesis.json"}).exit, 0)
          << way[1];
    }
  }
}

TEST_F(AuditedChain, requires_a_genesis_for_an_export_and_names_that_of_a_directory) {
  const CommandRun alone = run({"audit", exported});
  EXPECT_EQ(alone.exit, 2);
  EXPECT_NE(alone.err.find("--genesis"), std::string::npos) << alone.err;
  const CommandRun forged = run({"audit", exported, "--genesis", scratch / "other/genesis.json"});
  EXPECT_NE(forged.err.find("E_CHAIN"), std::string::npos) << forged.err;
  const CommandRun stored = run({"audit", "--dir", scratch / "node"});
  EXPECT_NE(stored.out.find(scratch / "genesis.json"), std::string::npos) << stored.out;
}

TEST_F(AuditedChain, is_headed_with_its_checkpoint_and_marks_later_blocks_as_unverified) {
  EXPECT_EQ(run({"audit", "--dir", scratch / "node", "--json"}).out.find("unverified"), std::string::npos);
  ledger::testing::AuditSample shorter(2);
  const ledger::Position& last_final = shorter.chain.ledger().position();
  ledger::testing::AuditSample longer(3);
  longer.note = shorter.note;
  longer.store(scratch / "longer");
  const std::string height = std::to_string(last_final.height),
                    time = ledger::format_time_ms(last_final.time_ms);
  const std::string text = run({"audit", "--dir", scratch / "longer"}).out;
  EXPECT_TRUE(text.starts_with("Ledger as of " + time + " (block " + height + ")\n")) << text;
  EXPECT_NE(text.find("up to block " + height + "\n"), std::string::npos) << text;
  EXPECT_NE(text.find("unverified"), std::string::npos) << text;
  const auto json = boost::json::parse(run({"audit", "--dir", scratch / "longer", "--json"}).out);
  EXPECT_EQ(json.at_pointer("/checkpoint/height").as_string(), height);
  EXPECT_EQ(json.at_pointer("/unverified/0"), "height");
}

// Resumes the audit of the released chain from `scratch`/saved.
CommandRun audit_released_chain(const ledger::test::ScratchDirectory& scratch) {
  const std::string chain = paths::source("tests/vectors/audit/chain.export");
  ledger::test::write_text(
      scratch / "genesis.json",
      ledger::write_genesis_file(ledger::ChainFileReader::open(chain).value()->genesis()));
  return run({"audit", chain, "--genesis", scratch / "genesis.json", "--continue", scratch / "saved"});
}

// tests/vectors/audit was written by 0.2.0: a chain on which a rival derives from exclusively licensed data, and its saved audit.
TEST(AuditCommand, keeps_reporting_a_legacy_violation_without_failing) {
  const ledger::test::ScratchDirectory scratch;
  for (const char* pass : {"from genesis", "resumed"}) {
    const CommandRun audit = audit_released_chain(scratch);
    EXPECT_EQ(audit.exit, 0) << pass << audit.err;
    EXPECT_NE(audit.out.find("exclusivity/derived  block"), std::string::npos) << pass << audit.out;
  }
}

TEST(AuditCommand, restarts_a_released_audit_from_genesis_once) {
  const ledger::test::ScratchDirectory scratch;
  std::filesystem::copy(paths::source("tests/vectors/audit/saved.audit"), scratch / "saved");
  const CommandRun audit = audit_released_chain(scratch);
  EXPECT_EQ(audit.exit, 0) << audit.err;
  EXPECT_NE(audit.err.find("started from genesis"), std::string::npos) << audit.err;
  EXPECT_NE(audit.out.find("exclusivity/derived  block"), std::string::npos) << audit.out;
  EXPECT_NE(audit_released_chain(scratch).out.find("Resumed after block"), std::string::npos);
}

TEST(AuditCommand, finds_that_the_last_block_of_a_released_audit_is_gone) {
  const ledger::test::ScratchDirectory scratch;
  auto saved = ledger::read_audit_point(paths::source("tests/vectors/audit/saved.audit")).value();
  // The last block's three digests follow the version, the chain id, the height and their length.
  for (const std::size_t digest : {0, 1, 2}) saved.at(8 + 32 + 8 + 8 + 34 * digest + 10) ^= 1;
  ledger::write_audit_point(scratch / "saved", saved).value();
  const CommandRun audit = audit_released_chain(scratch);
  EXPECT_EQ(audit.exit, 8);
  EXPECT_NE(audit.out.find("of the earlier audit is not in the chain"), std::string::npos) << audit.out;
}

TEST(AuditCommand, writes_a_report_when_it_resumes_without_new_blocks) {
  const ledger::testing::AuditSample sample(3);
  const ledger::test::ScratchDirectory scratch;
  const std::string policy = scratch / "policy.txt";
  sample.store(scratch / "node");
  ledger::test::write_text(scratch / "genesis.json", ledger::write_genesis_file(sample.genesis));
  ledger::test::write_text(policy, ledger::policy_file(sample.chain.genesis()));
  for (const char* file : {"first.html", "resumed.html"}) {
    const CommandRun audit = run({"audit", "--dir", scratch / "node", "--continue", scratch / "saved", "-o",
                                  scratch / file, "--policy", policy});
    ASSERT_EQ(audit.exit, 0) << file << audit.err;
    EXPECT_EQ(run({"verify", scratch / file, "--policy", policy, "--home", scratch / "none"}).exit, 0);
  }
}

TEST_F(AuditedChain, reads_affiliates_as_a_spreadsheet_saves_them_and_names_a_bad_line) {
  const std::string list = scratch / "list.csv", outsider = ledger::testing::test_oid(999);
  const auto audit = [&](const std::string& content) {
    ledger::test::write_text(list, content);
    return run({"audit", "--dir", scratch / "node", "--affiliates", list});
  };
  const CommandRun read = audit("\xEF\xBB\xBF名单;\r\n机构;集团\r\n" + outsider + ";港口\r\n");
  EXPECT_EQ(read.exit, 0) << read.err;
  EXPECT_THAT(read.err, HasSubstr(outsider + " in the list of affiliates is not a member"));
  EXPECT_THAT(read.err, HasSubstr("has only one organisation"));
  EXPECT_THAT(
      audit("group,organisation\nPorts," + outsider + "\nｐｏｒｔｓ," + sample.chain.oid("buyer") + "\n").err,
      ::testing::Not(HasSubstr("only one")));
  EXPECT_THAT(audit("group,organisation\n\nPorts,9.199E+17\n").err, HasSubstr("line 3"));
  EXPECT_THAT(audit("group,organisation\n," + outsider + "\n").err, HasSubstr("line 2"));
  EXPECT_THAT(audit("Ports," + outsider + "\n").err, HasSubstr("the headings"));
}

TEST_F(AuditedChain, keeps_the_rest_of_its_results_if_turnover_is_refused) {
  const CommandRun refused = run({"audit", "--dir", scratch / "node", "--policy", scratch / "own/policy.txt",
                                  "--from", "2099-01", "--json", "--continue", scratch / "saved", "-o",
                                  scratch / "a,b.html", "-o", scratch / "a.csv", "-o", scratch / "a.prom"});
  EXPECT_THAT(refused.err, HasSubstr("turnover was not classified"));
  EXPECT_THAT(refused.out, HasSubstr(R"("findings":0,)"));
  EXPECT_THAT(refused.out, HasSubstr(R"("turnover":null)"));
  EXPECT_THAT(ledger::test::read_text(scratch / "a.prom"), HasSubstr("circula_audit_complete 0"));
  EXPECT_TRUE(std::filesystem::exists(scratch / "saved"));
  EXPECT_TRUE(std::filesystem::exists(scratch / "a,b.html"));
  EXPECT_FALSE(std::filesystem::exists(scratch / "a.csv"));
}

TEST_F(AuditedChain, refuses_options_that_would_mislead) {
  for (const std::vector<std::string>& options : {std::vector<std::string>{"--from", "2023"},
                                                  {"--notify", "true"},
                                                  {"--at", "1", "--continue", scratch / "saved"},
                                                  {"--at", "0"},
                                                  {"--for", sample.chain.oid("buyer")}}) {
    std::vector<std::string> words{"audit", "--dir", scratch / "node"};
    words.append_range(options);
    EXPECT_EQ(run(words).exit, 2) << options[0];
  }
}

TEST(TurnoverPage, lists_the_largest_1000_sales_and_counts_the_others) {
  ledger::Turnover turnover;
  turnover.groups = ledger::Groups({"a", "b"}, {});
  turnover.from = turnover.to = "2027-01";
  turnover.names = {{"a", "<script>"}, {"b", "B"}, {"x", "X"}};
  for (std::int64_t minor = 1; minor <= 1002; ++minor)
    turnover.sales.push_back({.currency = "CNY",
                              .exchange = "x",
                              .seller = "a",
                              .buyer = "b",
                              .gross_minor = minor,
                              .lines = {{"a", minor}}});
  ledger::classify(turnover, {}).value();
  const Sheet sheet = turnover_sheet({{"page", turnover_page(turnover)}}, Language::kEnglish);
  const boost::json::value values = sheet.values, kind = values.at_pointer("/exchanges/0/classes/0");
  EXPECT_EQ(kind.at_pointer("/pairs/0/sales").as_array().size(), 1000U);
  EXPECT_EQ(kind.at("others"), "2");
  EXPECT_EQ(kind.at("others_amount"), "0.03 CNY");
  EXPECT_THAT(filled("turnover.html", sheet.values), HasSubstr("<q>&lt;script&gt;</q>"));
}

TEST(TurnoverPage, takes_only_the_templates_shape_from_an_untrusted_report) {
  const auto report =
      boost::json::parse(R"({"page": {"en": true, "from": 1, "bars": [{}, 2], "audit": "<b>"}})");
  const boost::json::object values = turnover_sheet(report.as_object(), Language::kChinese).values;
  EXPECT_FALSE(values.contains("en"));
  EXPECT_EQ(values.at("from"), "");
  EXPECT_EQ(values.at("bars"), boost::json::array());
  EXPECT_NE(values.at("audit"), "<b>");
}

TEST(AuditText, labels_overdue_duties_and_explains_observations) {
  ledger::AuditReport report;
  report.findings.observe(
      "overdue", 1,
      "X has not fulfilled the duty erase_after_recall/ro-1 on gr-2, which was due by 2023-05-19", 0);
  std::stringstream stream;
  const Terminal terminal{Streams{stream, stream, stream}};
  const LanguageScope chinese(Language::kChinese);
  const std::string text = audit_text(terminal, report, "", 0);
  for (const char* part : {"删除", "ro-1", "不影响审计结论"})
    EXPECT_NE(text.find(part), std::string::npos) << text;
}

TEST(AuditReportInDocument, lists_at_most_1000_findings_and_observations) {
  for (const char* list : {"details", "observed"}) {
    const auto report = [list](std::size_t items) {
      return boost::json::serialize(boost::json::object{{list, boost::json::array(items)}});
    };
    EXPECT_TRUE(read_audit_report(report(1000))) << list;
    EXPECT_FALSE(read_audit_report(report(1001))) << list;
  }
}

TEST(AuditNames, include_an_organisation_before_a_colon) {
  ledger::testing::TestChain chain;
  std::map<std::string, std::string> names;
  ledger::add_names("at " + chain.oid("exchange") + ": 3 deals", chain.ledger(), names);
  EXPECT_TRUE(names.contains(chain.oid("exchange")));
}

}  // namespace
}  // namespace circula::cli::testing
