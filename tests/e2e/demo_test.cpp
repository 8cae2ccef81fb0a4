// `circula demo`, as a newcomer runs it: twice at once, and stopped in the middle of it by each signal that a
// terminal sends.
#include <gtest/gtest.h>

#include <csignal>
#include <filesystem>
#include <fstream>

#include "cli/shell/process.h"
#include "tests/e2e/circula_process.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/patience.h"

namespace circula::e2e {
namespace {

using ledger::test::read_text;

constexpr int kNodes = 5;
constexpr std::size_t kChecksMin = 20;

std::string last_line(const std::string& path) {
  std::ifstream file(path);
  std::string last;
  for (std::string line; std::getline(file, line);) last = line;
  return last;
}

// "N passed, 0 failed", and N.
std::size_t passed_of(const std::string& line) {
  const auto at = line.find(" passed, 0 failed");
  return at == std::string::npos || at + std::string(" passed, 0 failed").size() != line.size()
             ? 0
             : std::stoul(line.substr(0, at));
}

class Demo : public ::testing::Test {
 protected:
  [[nodiscard]] std::string directory(const std::string& name) const { return scratch_ / name; }
  [[nodiscard]] std::string log(const std::string& name) const { return scratch_ / (name + ".log"); }
  ledger::test::ScratchDirectory scratch_;
};

// As two people would start them who share a clone: in one working directory, and neither names another one.
TEST_F(Demo, two_at_once_in_one_place_pass_every_check) {
  const std::string place = directory("place");
  std::filesystem::create_directory(place);
  std::filesystem::current_path(place);
  const pid_t first = start_logged({"demo", "--once", "--seed", "1"}, log("first"));
  const pid_t second = start_logged({"demo", "--once", "--seed", "2", "--json"}, log("second"));
  std::filesystem::current_path(scratch_.path());
  EXPECT_EQ(wait_for(first), 0) << read_text(log("first"));
  EXPECT_EQ(wait_for(second), 0) << read_text(log("second"));
  EXPECT_GE(passed_of(last_line(log("first"))), kChecksMin);
  EXPECT_NE(read_text(log("first")).find("Receipt verifies offline"), std::string::npos);
  const std::string answer = last_line(log("second"));
  EXPECT_EQ(value_at(answer, "/failed"), "0");
  EXPECT_EQ(value_at(answer, "/checks/" + std::to_string(kChecksMin) + "/passed"), "true");
  EXPECT_EQ(value_at(answer, "/checks/0/check"), "data set loaded over HTTP");
  EXPECT_TRUE(std::filesystem::is_empty(place));
}

class StoppedDemo : public Demo, public ::testing::WithParamInterface<int> {
 protected:
  // Of all nodes, once the load is under way; fewer when that does not come.
  std::vector<cli::ProcessName> wait_for_nodes(const std::string& name) {
    std::vector<cli::ProcessName> nodes;
    (void)eventually([&] {
      nodes.clear();
      if (!std::filesystem::exists(directory(name) + "/acknowledged")) return false;
      for (int node = 1; node <= kNodes; ++node) {
        const auto process = cli::read_pid_file(directory(name) + "/" + std::to_string(node) + "/node.pid");
        if (process) nodes.push_back(*process);
      }
      return nodes.size() == kNodes;
    });
    return nodes;
  }
};

TEST_P(StoppedDemo, leaves_no_process_and_no_directory) {
  const pid_t demo = start_logged({"demo", "--dir", directory("stopped")}, log("stopped"));
  const std::vector<cli::ProcessName> nodes = wait_for_nodes("stopped");
  ASSERT_EQ(nodes.size(), std::size_t{kNodes}) << read_text(log("stopped"));
  kill(demo, GetParam());
  EXPECT_EQ(wait_for(demo), 130);
  EXPECT_NE(read_text(log("stopped")).find("Stopping the demo"), std::string::npos);
  for (const cli::ProcessName& node : nodes) EXPECT_FALSE(cli::is_running(node)) << node.pid;
  EXPECT_FALSE(std::filesystem::exists(directory("stopped")));
}

INSTANTIATE_TEST_SUITE_P(Signals, StoppedDemo, ::testing::Values(SIGINT, SIGTERM, SIGHUP),
                         [](const auto& signal) { return std::string(sigabbrev_np(signal.param)); });

}  // namespace
}  // namespace circula::e2e
