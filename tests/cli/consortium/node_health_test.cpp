// What `status` and `voter list` say when something is wrong with a node.
#include <gtest/gtest.h>

#include "tests/cli/command_run.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/api_server.h"

namespace circula::cli::testing {
namespace {

class NodeHealth : public node::testing::ApiServer {
 protected:
  std::string ask(std::vector<std::string> words) {
    words.insert(words.end(), {"--home", scratch_ / "home", "--url", server->origin()});
    const CommandRun done = run(words);
    EXPECT_EQ(done.exit, 0) << done.err;
    return done.out;
  }
  void find(std::uint16_t node) {
    backend.health_now = {
        {{.kind = node::FindingKind::kDoesNotCount,
          .node = node,
          .text = UserMessage("node {} does not count as a voter", node),
          .remedy =
              "replace it by a new node with a sentence that is longer than a terminal of eighty columns",
          .command = "circula voter replace 1 NEW.invite.json"}},
        {0, 0, "one more voter failure would stop the chain"}};
  }

  ledger::test::ScratchDirectory scratch_;
};

TEST_F(NodeHealth, findings_stand_first_with_the_command_that_mends_them) {
  find(2);
  const std::string status = ask({"status"});
  EXPECT_TRUE(
      status.starts_with("! Running; one more voter failure would stop the chain\n✔ ready  node 1 (leader)"))
      << status;
  EXPECT_NE(status.find("\n! node 2 does not count as a voter\n    replace it by"), std::string::npos)
      << status;
  EXPECT_NE(status.find("\n      circula voter replace 1 NEW.invite.json\norigin "), std::string::npos)
      << status;
}

TEST_F(NodeHealth, a_voter_that_does_not_count_is_not_called_ready) {
  find(1);
  EXPECT_NE(ask({"status"}).find("\n✘ excluded from the quorum  node 1 (leader)"), std::string::npos);
  const std::string list = ask({"voter", "list"});
  EXPECT_NE(list.substr(0, list.find('\n')).find("  ✘ excluded from the quorum"), std::string::npos) << list;
  EXPECT_NE(list.find("circula voter replace 1 NEW.invite.json\n"), std::string::npos) << list;
}

}  // namespace
}  // namespace circula::cli::testing
