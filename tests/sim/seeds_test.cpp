#include <gtest/gtest.h>
#include <sys/resource.h>

#include "crypto/ed25519.h"
#include "crypto/sanitized.h"
#include "tests/patience.h"
#include "tests/sim/shrink.h"
#include "tests/sim/sim_options.h"

namespace circula::sim {
namespace {

// Seeds a test, so that two cores share the work.
const std::uint64_t kShare = kSanitized ? 2 : soaks() ? 50 : 10;

// Of each fifty one on LevelDB, and one that signs with Ed25519: the same, byte for byte.
bool runs_twice(std::uint64_t seed) { return seed % 50 == 33 || seed % 40 == 0; }

void run_seeds(std::uint64_t first, unsigned nodes, unsigned learners) {
  ASSERT_TRUE(crypto::init());
  SimReport all;
  bool leveldb_twice = false;
  bool ed25519_twice = false;
  for (std::uint64_t seed = first; seed < first + kShare; ++seed) {
    SimOptions options;
    options.seed = seed;
    options.nodes = nodes;
    options.learners = learners;
    options.virtual_s = 60;
    try {
      World world(options);
      const SimReport report = world.run();
      EXPECT_GT(report.acknowledged, 0U) << "seed " << seed;
      if (runs_twice(seed)) {
        EXPECT_EQ(World(options).run().trace_hash, report.trace_hash) << "seed " << seed;
        leveldb_twice = leveldb_twice || report.on_leveldb;
        ed25519_twice = ed25519_twice || report.with_ed25519;
      }
      all.acknowledged_during_faults += report.acknowledged_during_faults;
      all.elections += report.elections;
      all.crashes += report.crashes;
      all.messages_lost += report.messages_lost;
      all.overwritten += report.overwritten;
      all.settled += report.settled;
      all.disks_replaced += report.disks_replaced;
      all.members_changed += report.members_changed;
      all.ended_by_disk += report.ended_by_disk;
      all.joined_by_snapshot += report.joined_by_snapshot;
      all.rules_changed += report.rules_changed;
      all.decided += report.decided;
      all.clocks_set += report.clocks_set;
      all.pauses += report.pauses;
    } catch (const Violation& violation) {
      ADD_FAILURE() << violation.what() << "\nreplay: " << command_of(options);
    }
  }
  // What the seeds are for did happen in them.
  EXPECT_GT(all.acknowledged_during_faults, 0U);
  EXPECT_GT(all.settled, 0U);
  if (soaks()) {  // a few seeds may have little or none of it
    EXPECT_TRUE(leveldb_twice);
    EXPECT_TRUE(ed25519_twice);
    EXPECT_GT(all.acknowledged_during_faults, kShare);
    EXPECT_GT(all.settled, 5 * kShare);
    EXPECT_GT(all.elections, 2 * kShare);
    EXPECT_GT(all.crashes, kShare);
    EXPECT_GT(all.messages_lost, kShare);
    EXPECT_GT(all.overwritten, 0U);
    EXPECT_GT(all.disks_replaced, 0U);
    EXPECT_GT(all.members_changed, kShare / 2);
    EXPECT_GT(all.ended_by_disk, 0U);
    EXPECT_GT(all.joined_by_snapshot, 0U);
    EXPECT_GT(all.rules_changed, kShare / 5);
    EXPECT_GT(all.decided, kShare);
    EXPECT_GT(all.clocks_set, kShare / 10);
    EXPECT_GT(all.pauses, kShare);
  }
}

TEST(Seeds, three_nodes_a) { run_seeds(1, 3, 0); }
TEST(Seeds, three_nodes_and_a_learner) { run_seeds(1101, 3, 1); }
TEST(Seeds, four_nodes) { run_seeds(2001, 4, 0); }
TEST(Seeds, five_nodes) { run_seeds(3001, 5, 0); }

TEST(Seeds, records_of_rules_3_at_a_month_end) {
  ASSERT_TRUE(crypto::init());
  std::map<std::string, std::uint64_t> finished;
  for (std::uint64_t seed = 6001; seed < 6001 + std::max<std::uint64_t>(kShare, 10); ++seed) {
    const SimOptions options{.seed = seed, .learners = 1, .virtual_s = 90, .ends_month = true};
    try {
      const SimReport report = World(options).run();
      for (const auto& [script, times] : report.scripts_finished)
        finished[script] += report.crashes > 0 ? times : 0;
    } catch (const Violation& violation) {
      ADD_FAILURE() << violation.what() << "\nreplay: " << command_of(options);
    }
  }
  EXPECT_FALSE(finished.empty());
  for (const auto& [script, times] : finished)
    EXPECT_GT(times, 0U) << script << " never finished in a run with crashes";
}

// The largest consortium that is meant: everybody gossips, and the leader's load does not grow with the
// learners.
TEST(Seeds, nine_voters_and_forty_eight_learners) {
  if (kSanitized) GTEST_SKIP() << "twenty seconds without a sanitizer";
  ASSERT_TRUE(crypto::init());
  SimOptions options;
  options.seed = 4001;
  options.nodes = 9;
  options.learners = 48;
  options.virtual_s = soaks() ? 60 : 5;
  try {
    World world(options);
    EXPECT_GT(world.run().acknowledged, options.virtual_s);
    rusage used{};
    ASSERT_EQ(getrusage(RUSAGE_SELF, &used), 0);
    EXPECT_LT(used.ru_maxrss, 8 * 1024 * 1024) << "KiB at most, of all 57";
  } catch (const Violation& violation) {
    FAIL() << violation.what() << "\nreplay: " << command_of(options);
  }
}

// Too few voters were right to hold the ledger's time back, and enough to hold up finality: they go on with
// what the others have executed, and do not wait for their clocks to get there.
TEST(Seeds, most_clocks_ahead_hold_up_nobody_once_they_are_right) {
  ASSERT_TRUE(crypto::init());
  for (std::uint64_t seed = 5001; seed < 5001 + (soaks() ? 3 : 1); ++seed) {
    SimOptions options;
    options.seed = seed;
    options.nodes = 5;
    options.learners = 1;
    options.virtual_s = 40;
    options.most_clocks_were_ahead = true;
    try {
      World world(options);
      EXPECT_GT(world.run().commits, 300U) << "seed " << seed;
    } catch (const Violation& violation) {
      ADD_FAILURE() << violation.what() << "\nreplay: " << command_of(options);
    }
  }
}

// The same seed twice gives the same trace, byte for byte; another seed another one.
TEST(Seeds, a_seed_replays_exactly) {
  ASSERT_TRUE(crypto::init());
  const auto trace_of = [](std::uint64_t seed) {
    SimOptions options;
    options.seed = seed;
    World world(options);
    return world.run().trace_hash;
  };
  EXPECT_EQ(trace_of(5), trace_of(5));
  EXPECT_EQ(trace_of(8), trace_of(8)) << "with LevelDB";
  EXPECT_EQ(trace_of(20), trace_of(20)) << "with Ed25519";
  EXPECT_NE(trace_of(5), trace_of(8));
}

// A simulator that finds nothing may be looking at nothing: bugs that are put into the shell are found.
std::string first_violation(Plant plant, std::uint64_t seeds_max) {
  for (std::uint64_t seed = 1; seed <= seeds_max; ++seed) {
    SimOptions options;
    options.seed = seed;
    options.plant = plant;
    if (const std::string broken = broken_by(options); !broken.empty()) return broken;
  }
  return "";
}

class PlantedBugs : public ::testing::Test {
 protected:
  void SetUp() override {
    if (kSanitized) GTEST_SKIP() << "it takes many seeds, and no sanitizer";
    ASSERT_TRUE(crypto::init());
  }
};

TEST_F(PlantedBugs, an_acknowledgement_before_the_sync_is_found) {
  EXPECT_EQ(first_violation(Plant::kAcknowledgeBeforeSync, 5), "durable-quorum");
}

// Of all faults of its seed this one needs none.
TEST_F(PlantedBugs, is_shrunk_to_what_it_needs) {
  SimOptions options;
  options.plant = Plant::kAcknowledgeBeforeSync;
  while (broken_by(options) != "durable-quorum") ++options.seed;
  const SimOptions smallest = shrink(options);
  EXPECT_EQ(smallest.without.size(), std::size(kFaultFamilies));
  EXPECT_EQ(smallest.virtual_s, 1U);
  EXPECT_EQ(broken_by(smallest), "durable-quorum");

  // As the scenario that it ends in.
  auto again = read_scenario(write_scenario(smallest, "Told a writer that it was done."));
  ASSERT_TRUE(again);
  EXPECT_EQ(broken_by(*again), "durable-quorum");
  EXPECT_FALSE(read_scenario("# prose alone\n"));
  EXPECT_FALSE(read_scenario("seed 1 nodes 500\n"));
}

TEST_F(PlantedBugs, a_vote_that_is_forgotten_in_a_power_cut_is_found) {
  EXPECT_NE(first_violation(Plant::kForgetVote, 20), "");
}

TEST_F(PlantedBugs, a_voter_that_ignores_what_others_remember_of_it_is_found) {
  EXPECT_NE(first_violation(Plant::kHearNoContradiction, 100), "");
}

}  // namespace
}  // namespace circula::sim
