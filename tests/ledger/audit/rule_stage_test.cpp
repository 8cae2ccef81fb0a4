// The audit's rules run while the ledger is ahead of them.
#include "ledger/audit/rule_stage.h"

#include <gtest/gtest.h>

#include "tests/ledger/audit_sample.h"

namespace circula::ledger {
namespace {

std::string version_in(const AuditedState& state, const SubjectKey& key) {
  const auto subject = state.subject(key).value();
  return subject ? std::to_string(subject->newest_entry) + " " + subject->fields : "absent";
}

// Reports what it sees of one subject at every entry.
class SubjectWatcher final : public AuditRule {
 public:
  explicit SubjectWatcher(SubjectKey key) : key_(std::move(key)) {}
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    findings.add(key_, entry.height, version_in(*entry.state, key_));
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory&) override {}

 private:
  SubjectKey key_;
};

TEST(RuleStage, shows_each_block_its_own_state_wherever_a_batch_ends) {
  testing::AuditSample sample;
  const std::vector<SubjectKey> keys{org_key(sample.chain.oid("buyer")), config_key("voters"),
                                     org_key("none")};
  AuditRules rules;
  for (const SubjectKey& key : keys) rules.push_back(std::make_unique<SubjectWatcher>(key));
  for (std::uint64_t boundary = 0; boundary <= sample.blocks.size(); ++boundary) {
    MemoryStorage state, index;
    const auto ledger = Ledger::open(sample.chain.ledger().genesis(), state, index).value();
    std::map<std::uint64_t, std::map<SubjectKey, std::string>> expected;
    std::vector<BlockToCheck> first, second;
    for (std::uint64_t height = 0; height <= sample.blocks.size(); ++height) {
      BlockToCheck block{height, &ledger->rules(), {}, {}};
      if (height > 0) {
        ASSERT_TRUE(ledger->execute(sample.chain.blocks().at(height - 1)));
        block.bodies = sample.chain.blocks().at(height - 1).bodies;
      }
      (height <= boundary ? first : second).push_back(std::move(block));
      for (const SubjectKey& key : keys) expected[height][key] = version_in(*ledger, key);
      ASSERT_TRUE(height != boundary || ledger->set_aside());
    }
    GuaranteeAudit guarantees;
    RuleStage stage(*ledger, state, rules, guarantees);
    ASSERT_TRUE(stage.check(first));
    ASSERT_TRUE(ledger->write_aside());
    ASSERT_TRUE(stage.check(second));
    AuditReport report;
    stage.finish(report);
    EXPECT_EQ(report.findings.count(), keys.size() * ledger->position().log.size());
    for (const AuditFinding& seen : report.findings.kept())
      EXPECT_EQ(seen.text, expected.at(seen.height).at(seen.rule))
          << seen.rule << " in block " << seen.height;
  }
}

}  // namespace
}  // namespace circula::ledger
