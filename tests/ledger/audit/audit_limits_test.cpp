// An audit whose state does not fit in memory.
#include <gmock/gmock.h>
#include <sys/resource.h>

#include <csignal>

#include "crypto/encoding.h"
#include "ledger/audit/audit_point.h"
#include "ledger/audit/row_differences.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::ledger {
namespace {

class AuditOnDisk : public ::testing::Test {
 protected:
  AuditOnDisk() {
    options_.limits = {0, 0, 0, 0, 0};
    options_.scratch_directory = scratch_ / "temporary";
    std::filesystem::create_directory(options_.scratch_directory);
  }

  test::ScratchDirectory scratch_;
  testing::AuditSample sample_;
  AuditOptions options_;
};

TEST_F(AuditOnDisk, saves_the_same_file_and_never_leaves_another) {
  options_.point_file = options_.next_point_file = scratch_ / "last.audit";
  options_.on_no_scratch = [](const std::string&) { ADD_FAILURE(); };
  EXPECT_TRUE(sample_.audit(options_).value().is_saved);
  EXPECT_TRUE(std::filesystem::is_empty(options_.scratch_directory));
  AuditOptions in_memory;
  in_memory.keeps_end = true;
  EXPECT_EQ(read_audit_point(options_.point_file).value(), sample_.audit(in_memory).value().end);
  EXPECT_EQ(sample_.audit(options_).value().continued_from, 5U);
}

TEST_F(AuditOnDisk, names_the_subject_block_and_time_of_a_missing_event) {
  const SubjectKey buyer = org_key(sample_.chain.oid("buyer"));
  IndexWriter event;
  event.add_history(buyer, {3, 0, {}});
  WriteBatch removal;
  removal.remove(event.rows()[0].key);
  ASSERT_TRUE(sample_.chain.index().write(removal));
  const AuditReport report = sample_.audit(options_).value();
  const AuditFinding& found = report.findings.kept().at(0);
  EXPECT_THAT(found.text, ::testing::HasSubstr(sample_.chain.oid("buyer")));
  EXPECT_EQ(found.height, 3U);
  EXPECT_EQ(found.time_ms, sample_.chain.blocks().at(2).frame.header.time_ms);
}

TEST_F(AuditOnDisk, resumes_beyond_the_end_of_the_stored_index) {
  options_.point_file = options_.next_point_file = scratch_ / "last.audit";
  ASSERT_EQ(sample_.findings(options_), "none");
  sample_.chain.execute({sample_.chain.envelope({sample_.rename("buyer", 9)})});  // and not flushed
  sample_.blocks.push_back(encode_block(sample_.chain.blocks().back()));
  EXPECT_EQ(sample_.findings(options_), "none");
}

TEST_F(AuditOnDisk, warns_once_and_continues_without_a_temporary_directory) {
  options_.scratch_directory = scratch_ / "missing";
  std::vector<std::string> warnings;
  options_.on_no_scratch = [&](const std::string& directory) { warnings.push_back(directory); };
  EXPECT_EQ(sample_.findings(options_), "none");
  EXPECT_THAT(warnings, ::testing::ElementsAre(options_.scratch_directory));
}

TEST_F(AuditOnDisk, fails_instead_of_blaming_the_chain_when_its_files_cannot_grow) {
  rlimit before{};
  getrlimit(RLIMIT_FSIZE, &before);
  const rlimit small{200, before.rlim_max};
  const auto handler = std::signal(SIGXFSZ, SIG_IGN);
  setrlimit(RLIMIT_FSIZE, &small);
  const auto report = sample_.audit(options_);
  setrlimit(RLIMIT_FSIZE, &before);
  std::signal(SIGXFSZ, handler);
  ASSERT_FALSE(report);
  EXPECT_THAT(report.error().detail, ::testing::HasSubstr("TMPDIR"));
}

WriteBatch numbered_rows(char tag, std::uint64_t first, std::uint64_t step) {
  WriteBatch rows;
  for (std::uint64_t number = first; number < 10'000; number += step) {
    Bytes key{static_cast<std::uint8_t>(tag)};
    crypto::put_u64be(key, number);
    rows.put(key, Bytes(500));
  }
  return rows;
}

TEST(RowDifferences, cover_every_row_once_across_chunks_and_pages) {
  for (const char tag : {'e', 'r'}) {
    MemoryStorage even, odd;
    ASSERT_TRUE(even.write(numbered_rows(tag, 0, 2)));
    ASSERT_TRUE(odd.write(numbered_rows(tag, 1, 2)));
    EXPECT_EQ(compare_index_rows(even, numbered_rows(tag, 0, 2)).findings.count, 0U);
    EXPECT_EQ(compare_index_rows(even, numbered_rows(tag, 0, 1)).findings.count, 5'000U);
    EXPECT_EQ(compare_index_rows(odd, numbered_rows(tag, 0, 1)).findings.count, 5'000U);
    EXPECT_EQ(compare_state_rows(even, even, {}).findings.count, 0U);
    EXPECT_EQ(compare_state_rows(even, odd, {}).findings.count, 10'000U);
    EXPECT_EQ(compare_state_rows(odd, even, {}).findings.count, 10'000U);
  }
}

}  // namespace
}  // namespace circula::ledger
