// One voter of four lies. The others go on, nothing final is ever contradicted, nobody honest is blamed, and
// where signatures prove the lie the others have the evidence.
#include <gtest/gtest.h>

#include "crypto/ed25519.h"
#include "tests/patience.h"
#include "tests/sim/sim_options.h"

namespace circula::sim {
namespace {

const std::uint64_t kLyingSeeds = soaks() ? 2 : 1;

// How many of the seeds left evidence of this kind with so many others at the least.
std::uint64_t convicted(Lie lie, const std::string& kind, std::uint64_t* stopped = nullptr,
                        std::size_t witnesses = 2) {
  std::uint64_t seeds = 0;
  for (std::uint64_t seed = 1; seed <= kLyingSeeds; ++seed) {
    SimOptions options;
    options.seed = seed;
    options.nodes = 4;
    options.learners = 1;
    options.virtual_s = 60;
    options.lie = lie;
    try {
      World world(options);
      SimReport report = world.run();
      EXPECT_GT(report.commits, 300U) << "seed " << seed;
      if (report.evidence[kind].size() >= witnesses) ++seeds;
      if (stopped != nullptr && report.victim_stopped) ++*stopped;
    } catch (const Violation& violation) {
      ADD_FAILURE() << violation.what() << "\nreplay: " << command_of(options);
    }
  }
  return seeds;
}

class Liars : public ::testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(crypto::init()); }
};

TEST_F(Liars, a_leader_with_two_blocks_for_one_place_is_convicted) {
  std::uint64_t stopped = 0;
  EXPECT_EQ(convicted(Lie::kTwoBlocks, "headers", &stopped), kLyingSeeds);
  EXPECT_EQ(stopped, kLyingSeeds) << "who has the other block does not go on with it";
}
// Who it cheated contradicts the others as well. They must not take the two for the quorum, and stop.
TEST_F(Liars, a_leader_that_also_denies_its_blocks_stops_nobody_but_its_victim) {
  std::uint64_t stopped = 0;
  EXPECT_EQ(convicted(Lie::kTwoWorlds, "headers", &stopped), kLyingSeeds);
  EXPECT_EQ(stopped, kLyingSeeds);
}
TEST_F(Liars, a_leader_that_makes_time_go_back_is_left) {
  // Also the learner, which is never sent such a block.
  EXPECT_EQ(convicted(Lie::kInvalidBlock, "block", nullptr, 4), kLyingSeeds);
}
TEST_F(Liars, a_leader_ahead_of_all_clocks_is_left) { (void)convicted(Lie::kHourAhead, ""); }
TEST_F(Liars, a_leader_that_censors_is_convicted) {
  EXPECT_EQ(convicted(Lie::kCensorship, "censorship"), kLyingSeeds);
}
TEST_F(Liars, a_leader_that_omits_its_removal_is_ignored_and_removed) {
  (void)convicted(Lie::kOmitsGovern, "");
}
TEST_F(Liars, a_leader_that_omits_its_removal_stays_without_ignore_voters) {
  World world({.nodes = 4, .plant = Plant::kIgnoreNobody, .lie = Lie::kOmitsGovern});
  try {
    (void)world.run();
    ADD_FAILURE() << "the leader was removed";
  } catch (const Violation& violation) {
    EXPECT_STREQ(violation.what(), "decisions: the censoring leader is still a voter");
  }
}
TEST_F(Liars, a_cosigner_of_another_root_is_convicted) {
  EXPECT_EQ(convicted(Lie::kFalseRoot, "cosignature"), kLyingSeeds);
}
TEST_F(Liars, forged_blocks_are_not_executed) { (void)convicted(Lie::kForgedBlocks, ""); }
TEST_F(Liars, one_vote_too_many_elects_nobody) { (void)convicted(Lie::kVotesForEverybody, ""); }

}  // namespace
}  // namespace circula::sim
