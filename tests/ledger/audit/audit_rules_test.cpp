#include <gtest/gtest.h>

#include "ledger/assets/rights.h"
#include "ledger/audit/audit_memory.h"
#include "ledger/audit/audit_rule.h"
#include "tests/ledger/test_chain.h"

namespace circula::ledger {
namespace {

using testing::TestChain;

TEST(AuditRules, find_a_gap_in_versions_and_effects_that_the_entry_does_not_commit) {
  TestChain chain;
  AuditFindings findings;
  const auto rules = audit_rules();
  const Entry entry = RecordEntry{.effects = 1};
  const std::vector<AppliedEffect> effects = {{"org/x", encode(Effect{102, 3, "fields"})}};
  const Bytes seed = {1, 2, 3};
  SignedRecord record;
  record.fields.set_expires_at_ms(1);
  for (const auto& rule : rules) rule->entry({7, 1, 0, entry, &record, seed, effects}, findings);
  ASSERT_EQ(findings.count(), 2U);
  EXPECT_EQ(findings.kept()[0].rule, "I04");
  EXPECT_EQ(findings.kept()[1].rule, "I38");
  // Once more the same record: it took effect twice; and the state has no such subject.
  for (const auto& rule : rules) rule->entry({8, 1, 0, entry, &record, seed, {}}, findings);
  for (const auto& rule : rules) rule->entry({9, 1, 1, entry, &record, seed, {}}, findings);
  for (const auto& rule : rules) rule->finish(chain.ledger(), findings);
  const auto has = [&](std::string_view rule, std::string_view text) {
    return std::any_of(findings.kept().begin(), findings.kept().end(), [&](const AuditFinding& finding) {
      return finding.rule == rule && finding.text.find(text) != std::string::npos;
    });
  };
  EXPECT_TRUE(has("I02", "twice"));
  EXPECT_TRUE(has("I02", "after it had expired"));
  EXPECT_TRUE(has("I38", "org/x"));
  EXPECT_TRUE(has("I38", "state root"));
}

TEST(AuditRules, find_one_history_that_differs_from_the_state) {
  TestChain chain;
  ASSERT_TRUE(chain.ledger().flush());
  const auto findings_at_the_end = [&](std::string_view altered) {
    const auto rules = audit_rules();
    AuditRule& histories = *rules[1];
    AuditFindings earlier, findings;
    EXPECT_TRUE(chain.ledger().index().entries(0, [&](std::uint64_t index, const proto::IndexedEntry& row) {
      std::vector<AppliedEffect> effects;
      for (const proto::IndexedEffect& effect : row.effects()) {
        effects.push_back({effect.subject(), Bytes(std::from_range, crypto::as_bytes(effect.effect()))});
        if (effect.subject() == altered) effects.back().bytes.back() ^= 1U;
      }
      histories.entry({index, 0, 0, RecordEntry{}, nullptr, {}, effects}, earlier);
      return true;
    }));
    histories.finish(chain.ledger(), findings);
    return findings.kept();
  };
  EXPECT_TRUE(findings_at_the_end("").empty());
  const auto found = findings_at_the_end("config/voters");
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found.front().text, "the state commits to a different history of config/voters");
}

TEST(AuditRules, find_shares_that_come_from_nowhere) {
  proto::RightOpened opened;
  proto::Holder& whole = *opened.add_holders();
  whole.set_oid("a");
  whole.set_ppm(1'000'000);
  const auto moved = [](std::uint32_t given, std::uint32_t taken) {
    proto::RightTransferred move;
    move.set_from("a");
    move.set_ppm(given);
    move.add_to()->set_oid("b");
    move.mutable_to(0)->set_ppm(taken);
    return move.SerializeAsString();
  };
  const auto findings = [&](const std::vector<Effect>& events) {
    AuditFindings found;
    const auto rule = make_holders_rule();
    const Entry entry = RecordEntry{};
    for (const Effect& event : events) {
      const std::vector<AppliedEffect> effects = {{"right/x/O", encode(event)}};
      rule->entry({event.seq, 1, 0, entry, nullptr, {}, effects}, found);
    }
    std::string rules;
    for (const AuditFinding& finding : found.kept()) rules += finding.rule + " ";
    return rules;
  };
  const Effect open{kEffectRightOpened, 0, opened.SerializeAsString()};
  EXPECT_EQ(findings({open, {kEffectRightTransferred, 1, moved(400'000, 400'000)}}), "");
  EXPECT_EQ(findings({open, {kEffectRightTransferred, 1, moved(400'000, 400'001)}}), "I19 I18 ");
  EXPECT_EQ(findings({open,
                      {kEffectRightTransferred, 1, moved(600'000, 600'000)},
                      {kEffectRightTransferred, 2, moved(600'000, 600'000)}}),
            "I19 ");
  EXPECT_EQ(findings({open, {kEffectRightOpened, 1, opened.SerializeAsString()}}), "I19 ");
  EXPECT_EQ(findings({{kEffectRightTransferred, 0, moved(1, 1)}}), "I19 I18 ");
}

class NamedMemoryRule final : public AuditRule {
 public:
  explicit NamedMemoryRule(std::set<std::string>& seen) : seen_(seen) {}
  void entry(const AuditedEntry&, AuditFindings&) override {}
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(seen_); }
  [[nodiscard]] std::string memory_name() const override { return "later"; }

 private:
  std::set<std::string>& seen_;
};

TEST(AuditRules, of_later_releases_extend_a_saved_audit_only_once_they_have_state) {
  std::set<std::string> seen;
  AuditRules rules;
  rules.push_back(make_money_rule());
  rules.push_back(std::make_unique<NamedMemoryRule>(seen));
  const auto save = [&] {
    AuditMemory memory;
    remember_named(rules, memory);
    return memory.take();
  };
  const auto restore = [&](ByteView bytes) {
    AuditMemory memory(bytes);
    return remember_named(rules, memory);
  };
  EXPECT_TRUE(save().empty());
  EXPECT_TRUE(restore({}));

  seen = {"title"};
  const Bytes saved = save();
  seen.clear();
  EXPECT_TRUE(restore(saved));
  EXPECT_EQ(seen, std::set<std::string>{"title"});
  EXPECT_FALSE(restore(ByteView(saved).first(saved.size() - 1)));
  rules.pop_back();
  EXPECT_FALSE(restore(saved));
}

}  // namespace
}  // namespace circula::ledger
