// The corpora's chains under rules whose deadlines fault, so that later records and the audit meet unprocessed subjects.
#include <gtest/gtest.h>

#include <deque>

#include "crypto/ed25519.h"
#include "ledger/audit/audit.h"
#include "ledger/decisions/resolution.h"
#include "ledger/members/govern.h"
#include "tests/corpus/corpus.h"
#include "tests/corpus/released_rules.h"
#include "tests/expected_faults.h"

namespace circula::corpus {
namespace {

using ledger::DueRule;
using ledger::Family;
using ledger::Rules;

class FaultingDeadlines {
 public:
  FaultingDeadlines() {
    for (const Family* family : ledger::rule_book().newest().families()) {
      for (const DueRule& rule : family->due_rules) {
        // The chains' configuration blocks rely on the decisions that these enact.
        if (rule.execute == nullptr || rule.number == ledger::kDueVetoWindowOver ||
            rule.number == ledger::kDueResolutionWindowOver)
          continue;
        due_rules_.push_back({rule.number, rule.name, fault, {}, rule.after_fault});
      }
    }
    family_.due_rules = due_rules_;
    for (std::uint16_t number = 1; const Rules* released = ledger::rule_book().find(number); ++number) {
      auto& families = families_.emplace_back(1, &family_);  // lookups find the first
      families.insert(families.end(), released->families().begin(), released->families().end());
      versions_.push_back(&rules_.emplace_back(number, families, released->limits()));
    }
  }
  [[nodiscard]] ledger::RuleBook book() const { return ledger::RuleBook(versions_); }

 private:
  static void fault(ledger::Execution&, const ledger::SubjectKey&) { ledger::assume(false, "planted"); }

  std::vector<DueRule> due_rules_;
  Family family_{};
  std::deque<std::vector<const Family*>> families_;
  std::deque<Rules> rules_;
  std::vector<const Rules*> versions_;
};

class FailedDeadlines : public ::testing::TestWithParam<std::uint32_t> {};
INSTANTIATE_TEST_SUITE_P(Rules, FailedDeadlines, ::testing::ValuesIn(kReleasedVersions),
                         ::testing::PrintToStringParamName());

TEST_P(FailedDeadlines, cause_no_finding_and_no_further_fault) {
  ASSERT_TRUE(crypto::init());
  const ExpectedFaults expected;
  ledger::set_fault_listener([](std::string_view activity, std::string_view cause) {
    EXPECT_TRUE(cause.ends_with("planted")) << activity << ": " << cause;
  });
  const FaultingDeadlines rules;
  const ledger::RuleBook book = rules.book();
  ledger::AuditOptions options;
  options.rules = &book;
  std::ptrdiff_t failed = 0;
  for (const Chain& chain : read_corpus(corpus_file(GetParam()))) {
    ChainBlocks blocks(chain);
    const auto report = ledger::audit_chain({chain.genesis, blocks, ""}, options);
    ASSERT_TRUE(report) << report.error().detail;
    EXPECT_TRUE(report->good()) << report->findings.kept().front().rule << ": "
                                << report->findings.kept().front().text;
    failed += std::ranges::count(report->findings.observed().kept, "rule_fault", &ledger::AuditFinding::rule);
  }
  EXPECT_GT(failed, 0);
}

}  // namespace
}  // namespace circula::corpus
