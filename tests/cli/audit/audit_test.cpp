// `circula audit` of a node's directory.
#include "cli/audit/audit_text.h"
#include "cli/documents/audit_sheet.h"
#include "client/text/language.h"
#include "ledger/proof/trust_policy.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/paths.h"

#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <filesystem>
#include <sstream>

#include "cli/shell/shell.h"
#include "ledger/audit/audit_about.h"
#include "tests/ledger/provoked_error.h"
#include "tests/ledger/test_chain.h"

namespace circula::cli::testing {
namespace {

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

// The option was ignored: a forged chain with a genesis of its own passed for the founders'.
TEST(AuditCommand, holds_an_exported_chain_against_the_genesis_that_it_is_given) {
  const ledger::testing::AuditSample sample(3);
  const ledger::test::ScratchDirectory scratch;
  sample.store(scratch / "node");
  ledger::test::write_text(scratch / "genesis.json", ledger::write_genesis_file(sample.genesis));
  ledger::GenesisFile other = sample.genesis;
  other.genesis.back() ^= 1;
  ledger::test::write_text(scratch / "other.json", ledger::write_genesis_file(other));
  const std::string file = scratch / "chain.export";
  ASSERT_EQ(run({"export", "chain", "--dir", scratch / "node", "-o", file}).exit, 0);
  EXPECT_EQ(run({"audit", file, "--genesis", scratch / "genesis.json"}).exit, 0);
  const CommandRun forged = run({"audit", file, "--genesis", scratch / "other.json"});
  EXPECT_EQ(forged.exit, 4);
  EXPECT_NE(forged.err.find("E_CHAIN"), std::string::npos) << forged.err;
}

// tests/vectors/audit was written by 0.2.0: a chain on which a rival derives from exclusively licensed data, and its saved audit.
TEST(AuditCommand, keeps_reporting_a_legacy_violation_without_failing) {
  const ledger::test::ScratchDirectory scratch;
  for (const char* pass : {"from genesis", "resumed"}) {
    const CommandRun audit =
        run({"audit", paths::source("tests/vectors/audit/chain.export"), "--continue", scratch / "saved"});
    EXPECT_EQ(audit.exit, 0) << pass << audit.err;
    EXPECT_NE(audit.out.find("exclusivity/derived  block"), std::string::npos) << pass << audit.out;
  }
}

TEST(AuditCommand, resumes_a_released_audit_and_warns_that_guarantees_are_unchecked) {
  const ledger::test::ScratchDirectory scratch;
  const std::string released = ledger::test::read_text(paths::source("tests/vectors/audit/saved.audit"));
  ledger::test::write_text(scratch / "saved", released);
  const CommandRun audit =
      run({"audit", paths::source("tests/vectors/audit/chain.export"), "--continue", scratch / "saved"});
  EXPECT_EQ(audit.exit, 0) << audit.err;
  EXPECT_NE(audit.out.find("The guarantees were not checked"), std::string::npos) << audit.out;
  EXPECT_TRUE(ledger::test::read_text(scratch / "saved") == released) << "the released layout has changed";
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

TEST(AuditText, labels_overdue_duties_and_explains_observations) {
  ledger::AuditReport report;
  report.findings.observe(
      "overdue", 1,
      "X has not fulfilled the duty erase_after_recall/ro-1 on gr-2, which was due by 2023-05-19", 0);
  std::stringstream stream;
  const Terminal terminal{Streams{stream, stream, stream}};
  const LanguageScope chinese(Language::kChinese);
  const std::string text = audit_text(terminal, report, 0);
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
