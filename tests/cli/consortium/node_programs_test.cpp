// What `status` and `voter list` show while a consortium is upgraded node by node.
#include <gtest/gtest.h>

#include <boost/json.hpp>

#include "cli/consortium/node_programs.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/api_server.h"

namespace circula::cli::testing {
namespace {

class NodePrograms : public node::testing::ApiServer {
 protected:
  CommandRun ask(std::vector<std::string> words) {
    words.insert(words.end(), {"--home", scratch_ / "home", "--url", server->origin()});
    return run(words);
  }

  ledger::test::ScratchDirectory scratch_;
};

TEST_F(NodePrograms, those_that_are_behind_stand_last_and_are_marked) {
  backend.change_status([&] {
    backend.peers = {{.node_id = 1, .role = "voter", .up = true, .program = "0.3.0", .rules = 3},
                     {.node_id = 3, .role = "voter", .up = true, .program = "0.3.0", .rules = 3},
                     {.node_id = 4, .role = "voter", .up = true, .program = "0.2.0", .rules = 2},
                     {.node_id = 5, .role = "voter"}};
  });
  const CommandRun status = ask({"status"});
  EXPECT_EQ(status.exit, 0) << status.err;
  EXPECT_NE(status.out.find("versions    0.3.0, supports rules 3: nodes 1, 3\n"
                            "            unknown (offline): nodes 5\n"
                            "            0.2.0, supports rules 2: nodes 4  ! needs an upgrade\n"),
            std::string::npos)
      << status.out;
}

TEST_F(NodePrograms, one_line_is_enough_when_all_are_the_same) {
  backend.change_status([&] {
    for (node::NodeStatus::Peer& peer : backend.peers) peer.program = "0.3.0", peer.rules = 3;
  });
  const CommandRun status = ask({"status"});
  EXPECT_NE(status.out.find("versions    0.3.0, supports rules 3: all nodes\n"), std::string::npos)
      << status.out;
}

TEST(NodeProgramsOfAGuest, are_not_taken_for_old_because_only_its_host_talks_to_it) {
  const auto status = boost::json::parse(R"({"role": "guest", "nodes": [
      {"node_id": 1, "up": true, "rules": 1}, {"node_id": 2, "up": false, "rules": 1}]})");
  for (const auto& [id, program] : node_programs(status.as_object())) {
    EXPECT_EQ(program.text, "not visible to a guest");
    EXPECT_FALSE(program.is_behind);
  }
}

TEST_F(NodePrograms, an_answer_of_an_older_node_has_none) {
  backend.change_status([&] { backend.peers.clear(); });
  EXPECT_EQ(ask({"status"}).out.find("versions"), std::string::npos);
  EXPECT_TRUE(ask({"voter", "list"}).out.starts_with("  1  voter    ")) << ask({"voter", "list"}).out;
}

TEST_F(NodePrograms, stand_in_the_list_of_voters) {
  backend.change_status([&] {
    backend.peers[1].program = "0.3.0";
    backend.peers[1].rules = 3;
  });
  const CommandRun list = ask({"voter", "list"});
  EXPECT_EQ(list.exit, 0) << list.err;
  EXPECT_TRUE(list.out.starts_with("  1  voter  1.2.3, supports rules 2  ")) << list.out;
  EXPECT_NE(list.out.find("  ! needs an upgrade\n"), std::string::npos) << list.out;
  const boost::json::object answer = boost::json::parse(ask({"voter", "list", "--json"}).out).as_object();
  EXPECT_EQ(answer.at("nodes").at(1).at("program"), "0.3.0");
  EXPECT_EQ(answer.at("members").at(0).at("node_id"), 1) << "as released";
}

}  // namespace
}  // namespace circula::cli::testing
