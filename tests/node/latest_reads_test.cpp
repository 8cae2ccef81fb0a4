#include "node/latest_reads.h"

#include <gtest/gtest.h>

#include <vector>

namespace circula::node {
namespace {

using ledger::Code;

class LatestReadsTest : public ::testing::Test {
 protected:
  std::uint64_t add() {
    return reads.add(now_ms, 5'000, [this](const ledger::Result<void>& result) {
      answers.push_back(result ? Code::E_OK : result.error().code);
    });
  }
  // Every read that the node sends meanwhile is confirmed at `height`, or refused.
  void pass(std::uint64_t ms, std::optional<std::uint64_t> height) {
    for (const std::uint64_t end_ms = now_ms + ms; now_ms < end_ms;) {
      for (const std::uint64_t token : reads.tick(now_ms += 100)) reads.confirmed(token, height);
      reads.reached(kExecuted, kFinal);
    }
  }
  [[nodiscard]] bool is_current() const { return now_ms < reads.current_until_ms(); }

  static constexpr std::uint64_t kExecuted = 8, kFinal = 7;
  LatestReads reads;
  std::uint64_t now_ms = 1'000;
  std::vector<Code> answers;
};

TEST_F(LatestReadsTest, a_reader_is_answered_when_the_confirmed_height_is_executed_and_final) {
  reads.confirmed(add(), 9);
  reads.reached(8, 9);
  reads.reached(9, 8);
  EXPECT_TRUE(answers.empty());
  reads.reached(9, 9);
  reads.reached(10, 10);
  EXPECT_EQ(answers, std::vector{Code::E_OK});
}

TEST_F(LatestReadsTest, a_reader_outlasts_an_election_also_on_a_node_that_has_just_started) {
  for (int election = 0; election < 2; ++election) {
    reads.confirmed(add(), std::nullopt);
    pass(3'000, std::nullopt);
    EXPECT_EQ(is_current(), election == 1);
    pass(100, kFinal);
  }
  EXPECT_EQ(answers, (std::vector{Code::E_OK, Code::E_OK}));
}

TEST_F(LatestReadsTest, a_node_is_stale_and_fails_promptly_without_a_quorum_or_execution_or_finality) {
  const std::pair<std::optional<std::uint64_t>, Code> causes[] = {{std::nullopt, Code::E_UNAVAILABLE},
                                                                  {kExecuted + 1, Code::E_UNAVAILABLE},
                                                                  {kExecuted, Code::E_FINALITY_STALLED}};
  for (const auto& [height, code] : causes) {
    pass(10'000, kFinal);
    EXPECT_TRUE(is_current());
    pass(6'000, height);
    EXPECT_FALSE(is_current());
    reads.confirmed(add(), height);
    pass(500, height);
    EXPECT_EQ(std::exchange(answers, {}), std::vector{code});
  }
}

TEST_F(LatestReadsTest, a_reader_is_answered_once_also_when_the_height_comes_late) {
  const std::uint64_t reader = add();
  pass(5'000, std::nullopt);
  reads.confirmed(reader, kFinal);
  pass(100, kFinal);
  EXPECT_EQ(answers, std::vector{Code::E_UNAVAILABLE});
}

TEST_F(LatestReadsTest, readers_beyond_the_limit_are_turned_away) {
  for (std::size_t reader = 0; reader < LatestReads::kReadersMax; ++reader) EXPECT_NE(add(), 0U);
  EXPECT_EQ(add(), 0U);
  EXPECT_EQ(answers, std::vector{Code::E_QUOTA});
}

}  // namespace
}  // namespace circula::node
