// What the released program made of its chains, this one makes of them, too.
#include <gtest/gtest.h>

#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "ledger/audit/audit.h"
#include "tests/corpus/corpus.h"
#include "tests/corpus/released_rules.h"

namespace circula::corpus {
namespace {

class Corpus : public ::testing::TestWithParam<std::uint32_t> {
 protected:
  static std::vector<Chain> released_chains() {
    EXPECT_TRUE(crypto::init());
    return read_corpus(corpus_file(GetParam()));
  }
};
INSTANTIATE_TEST_SUITE_P(Rules, Corpus, ::testing::ValuesIn(kReleasedVersions),
                         ::testing::PrintToStringParamName());

// One line for each thing that can differ.
std::string came_of_it(const proto::ExecutedBlock& block) {
  std::string text = "outcomes";
  for (const std::uint32_t outcome : block.outcomes()) text += " " + std::to_string(outcome);
  return text + "\nlog size " + std::to_string(block.log_size()) + "\nstate root " +
         crypto::to_hex(crypto::as_bytes(block.state_root())) + "\nlog root " +
         crypto::to_hex(crypto::as_bytes(block.log_root()));
}

TEST_P(Corpus, replays_to_the_released_roots_and_covers_every_case) {
  Cases covered;
  int number = 0;
  for (const Chain& chain : released_chains()) {
    ++number;
    int height = 0;
    Execution execution(chain.genesis);
    for (const proto::ExecutedBlock& block : chain.blocks) {
      ++height;
      // What comes after a difference differs as well.
      ASSERT_EQ(came_of_it(execution.execute(block.stored())), came_of_it(block))
          << "chain " << number << ", block " << height;
    }
    covered.insert(execution.covered(GetParam()).begin(), execution.covered(GetParam()).end());
  }
  const ledger::Rules& rules = *ledger::rule_book().find(GetParam());
  for (const std::string& one : required_cases(rules)) EXPECT_TRUE(covered.contains(one)) << one;
  for (const std::string& one : impossible_cases(rules)) EXPECT_FALSE(covered.contains(one)) << one;
}

TEST_P(Corpus, an_audit_finds_no_fault_with_it) {
  for (const Chain& chain : released_chains()) {
    ChainBlocks blocks(chain);
    const auto report = ledger::audit_chain({chain.genesis, blocks, ""});
    ASSERT_TRUE(report) << report.error().detail;
    EXPECT_TRUE(report->good()) << ledger::audit_json(*report);
  }
}

// A saved audit up to the named memory, or all of it.
ledger::Bytes before_memory(const std::string& name, const ledger::Bytes& saved) {
  ledger::Bytes label;
  crypto::put_u64be(label, name.size());
  crypto::put_bytes(label, name);
  const std::string_view text = crypto::as_text(saved);
  const std::string_view before = text.substr(0, text.find(crypto::as_text(label)));
  return {before.begin(), before.end()};
}

// Each of them learns what the whole one does, and the second one needs nothing else.
TEST_P(Corpus, two_audits_one_after_the_other_come_to_what_one_does) {
  for (Chain chain : released_chains()) {
    ledger::AuditOptions options;
    const auto audit = [&](ledger::Bytes begin) {
      ChainBlocks blocks(chain);
      options.begin = std::move(begin);
      options.keeps_end = true;
      auto report = ledger::audit_chain({chain.genesis, blocks, ""}, options);
      EXPECT_TRUE(report) << report.error().detail;
      return report ? std::move(*report) : ledger::AuditReport();
    };
    const ledger::AuditReport whole = audit({});
    EXPECT_FALSE(whole.turnover_error) << whole.turnover_error->detail;
    for (const auto& rule : ledger::audit_rules()) {
      const std::string name = rule->memory_name();
      if (name.empty() || GetParam() >= 3) continue;
      EXPECT_EQ(before_memory(name, whole.end), whole.end) << "0.2.0 cannot read the memory of " << name;
    }
    options.limits = {.batch_bytes = 16 << 10, .cache_bytes = 0, .table_rows = 0};  // must make no difference
    const auto blocks = chain.blocks;
    chain.blocks.resize(blocks.size() / 2);
    if (chain.blocks.empty()) continue;
    const ledger::AuditReport first = audit({});
    chain.blocks = blocks;
    const ledger::AuditReport second = audit(first.end);
    EXPECT_EQ(second.continued_from, blocks.size() / 2);
    EXPECT_EQ(first.blocks + second.blocks, whole.blocks);
    EXPECT_TRUE(second.good()) << ledger::audit_json(second);
    // So that 0.2.0 can read it, an audit of earlier rules omits the gates' facts. The second audit then lacks them.
    if (before_memory("gates", first.end) == first.end) {
      EXPECT_EQ(before_memory("gates", second.end), before_memory("gates", whole.end));
    } else {
      EXPECT_EQ(second.end, whole.end);
    }
  }
}

}  // namespace
}  // namespace circula::corpus
