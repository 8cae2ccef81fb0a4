// An audit that goes on from where an earlier one has ended.
#include <gtest/gtest.h>

#include "ledger/audit/audit_directory.h"
#include "ledger/audit/audit_point.h"
#include "ledger/proof/chain_file.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/record_numbers.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::ledger {
namespace {

using testing::AuditSample;

std::string rules_of(const AuditReport& report) {
  std::string rules;
  for (const AuditFinding& finding : report.findings.kept()) rules += finding.rule + " ";
  return rules;
}

// The first `count` blocks as an exported chain, audited.
class Continued : public ::testing::Test {
 protected:
  Result<AuditReport> audit(std::size_t count, Bytes begin = {}) {
    return audit(sample_, count, std::move(begin));
  }
  Result<AuditReport> audit(const AuditSample& sample, std::size_t count, Bytes begin) {
    const std::string path = scratch_ / "chain.export";
    auto file =
        ChainFileWriter::create(path, sample.genesis, count == sample.blocks.size() ? sample.note : "");
    EXPECT_TRUE(file);
    for (std::size_t at = 0; at < count; ++at) EXPECT_TRUE((*file)->block(sample.blocks[at]));
    EXPECT_TRUE((*file)->finish());
    AuditOptions options;
    options.begin = std::move(begin);
    options.keeps_end = true;
    return audit_file(path, options);
  }

  test::ScratchDirectory scratch_;
  AuditSample sample_{6};
};

TEST_F(Continued, looks_at_what_is_new) {
  const auto first = audit(4);
  ASSERT_TRUE(first) << first.error().detail;
  const auto second = audit(6, first->end);
  ASSERT_TRUE(second) << second.error().detail;
  EXPECT_EQ(rules_of(*second), "");
  EXPECT_EQ(second->continued_from, 4U);
  EXPECT_EQ(second->blocks, 2U);
  EXPECT_EQ(second->checkpoint_size, second->log_size);
  const auto third = audit(6, second->end);
  ASSERT_TRUE(third) << third.error().detail;
  EXPECT_EQ(third->blocks, 0U);
  EXPECT_TRUE(third->good());
  EXPECT_EQ(third->end, second->end);
}

TEST_F(Continued, finds_a_chain_that_was_written_anew_or_cut_off) {
  const auto first = audit(4);
  ASSERT_TRUE(first);
  const auto shorter = audit(3, first->end);
  ASSERT_TRUE(shorter) << shorter.error().detail;
  EXPECT_EQ(rules_of(*shorter), "I37 ");
  EXPECT_TRUE(shorter->end.empty());
  AuditSample other(3);  // of the same genesis
  for (unsigned n = 0; n < 2; ++n)
    other.chain.execute({other.chain.envelope({other.rename("provider", 100 + n)})});
  other.blocks.clear();
  for (const Block& block : other.chain.blocks()) other.blocks.push_back(encode_block(block));
  other.note.clear();
  const auto rewritten = audit(other, 5, first->end);
  ASSERT_TRUE(rewritten) << rewritten.error().detail;
  EXPECT_EQ(rules_of(*rewritten), "I37 ");
}

TEST_F(Continued, tells_of_earlier_findings_once_and_keeps_them) {
  sample_.genesis.signatures.begin()->second = Signature{};
  const auto first = audit(4);
  ASSERT_TRUE(first);
  EXPECT_EQ(rules_of(*first), "I03 ");
  const auto second = audit(6, first->end);
  ASSERT_TRUE(second) << second.error().detail;
  EXPECT_EQ(second->earlier.count, 1U);
  EXPECT_EQ(second->earlier.kept.at(0).rule, "I03");
}

TEST_F(Continued, is_of_one_chain_and_of_a_whole_file) {
  const auto first = audit(4);
  ASSERT_TRUE(first);
  const std::string path = scratch_ / "last.audit";
  ASSERT_TRUE(write_audit_point(path, first->end));
  const auto read = read_audit_point(path);
  ASSERT_TRUE(read) << read.error().detail;
  EXPECT_EQ(*read, first->end);
  std::string bytes = test::read_text(path);
  bytes[bytes.size() / 2] ^= 1;
  test::write_text(path, bytes);
  EXPECT_EQ(read_audit_point(path).error().code, Code::E_FILE);
  test::write_text(path, "{}");
  EXPECT_EQ(read_audit_point(path).error().code, Code::E_FILE);
  // A sparse file above the size limit: only a reader that checks the first line first reports its kind.
  std::filesystem::resize_file(path, std::uintmax_t{65} << 30);
  EXPECT_NE(read_audit_point(path).error().detail.text().find("was not written by"), std::string::npos);

  const auto of_another = audit(AuditSample(1, {.voters = 3}), 1, first->end);
  ASSERT_FALSE(of_another);
  EXPECT_EQ(of_another.error().code, Code::E_CHAIN);
}

}  // namespace
}  // namespace circula::ledger
