// The program circula-sim as people and scripts call it.
#include <gtest/gtest.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include <cstdio>
#include <regex>

#include "tests/paths.h"

namespace circula::sim {
namespace {

struct Ended {
  int code = -1;
  std::string said;
  long cpu_s = 0;
};

long cpu_s_of_children() {
  rusage used{};
  return getrusage(RUSAGE_CHILDREN, &used) == 0 ? used.ru_utime.tv_sec + used.ru_stime.tv_sec : 0;
}

Ended run(const std::string& arguments) {
  Ended ended;
  const long before_s = cpu_s_of_children();
  std::FILE* out = popen((paths::binary("circula-sim") + " " + arguments + " 2>&1").c_str(), "r");
  if (out == nullptr) return ended;
  for (int next = 0; (next = std::fgetc(out)) != EOF;) ended.said += static_cast<char>(next);
  const int status = pclose(out);
  if (WIFEXITED(status)) ended.code = WEXITSTATUS(status);
  ended.cpu_s = cpu_s_of_children() - before_s;
  return ended;
}

// A minute is what one core may take: how long that is beside other tests nobody knows.
TEST(Program, runs_a_seed_within_a_minute_and_says_what_it_came_to) {
  const Ended ended = run("--seed 7 --nodes 3");
  EXPECT_EQ(ended.code, 0) << ended.said;
  EXPECT_TRUE(std::regex_search(
      ended.said, std::regex("(^|\\n)trace_hash [0-9a-f]{64} virtual_s [1-9][0-9]* commits [1-9][0-9]*\\n$")))
      << ended.said;
  EXPECT_LT(ended.cpu_s, 60);
}

TEST(Program, names_the_invariant_that_breaks_and_how_to_repeat_it) {
  const Ended ended = run("--seed 1 --nodes 3 --seconds 20 --plant early-acknowledgement");
  EXPECT_EQ(ended.code, 1);
  EXPECT_TRUE(ended.said.starts_with("VIOLATED durable-quorum: ")) << ended.said;
  EXPECT_TRUE(
      ended.said.ends_with("\nreplay: circula-sim --seed 1 --nodes 3 --learners 0 --seconds 20 "
                           "--plant early-acknowledgement --trace\n"))
      << ended.said;
}

TEST(Program, names_an_option_that_it_does_not_know) {
  const Ended ended = run("--nodes 3 --sed 7");
  EXPECT_EQ(ended.code, 2);
  EXPECT_TRUE(ended.said.starts_with("circula-sim: --sed 7 is not understood\nusage: circula-sim --seed N"))
      << ended.said;
}

}  // namespace
}  // namespace circula::sim
