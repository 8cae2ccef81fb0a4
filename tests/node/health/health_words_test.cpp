// The sentence with which an operator's day begins.
#include "node/health/health_words.h"

#include <gtest/gtest.h>

namespace circula::node {
namespace {

class HealthWords : public ::testing::Test {
 protected:
  static constexpr std::uint64_t kFinalHeight = 100;

  HealthWords() {
    status.role = "leader";
    status.leader = 1;
    for (std::uint16_t node = 1; node <= 4; ++node) {
      status.peers.push_back({.node_id = node,
                              .role = "voter",
                              .up = true,
                              .condition = Condition{.executed_height = kFinalHeight}});
    }
  }
  [[nodiscard]] Summary summary() const {
    return summarize(status, judge_health(status, {kFinalHeight, 3, 1'700'000'000'000}));
  }
  NodeStatus status;
};

TEST_F(HealthWords, a_chain_that_runs_says_how_many_failures_are_survived) {
  EXPECT_EQ(word_of(summary().state), "running");
  EXPECT_EQ(summary().words.english, "Running; tolerates one node failure");
  EXPECT_EQ(summary().words.chinese, "运行正常；还能承受 1 个节点故障");
}

TEST_F(HealthWords, when_the_next_failure_stops_it_the_sentence_says_what_to_do) {
  status.peers[2].up = false;
  EXPECT_EQ(word_of(summary().state), "at_risk");
  EXPECT_EQ(summary().words.english,
            "Running; one more voter failure would stop the chain. Node 3 is unreachable. Start it or "
            "correct its address; if its disk is lost, replace it with a new node");
}

TEST_F(HealthWords, a_chain_that_orders_nothing_does_not_call_itself_running) {
  status.peers[1].up = status.peers[2].up = false;
  EXPECT_EQ(word_of(summary().state), "stopped");
  EXPECT_TRUE(summary().words.english.starts_with("Ordering has stopped: one more voter is required. Node 2"))
      << summary().words.english;
  status.peers[1].up = status.peers[2].up = true;
  status.leader = 0;
  EXPECT_EQ(word_of(summary().state), "stopped");
}

TEST_F(HealthWords, without_a_majority_the_summary_points_to_recovery_instead_of_replacement) {
  status.peers[1].has_forgotten = status.peers[2].has_forgotten = true;
  EXPECT_NE(summary().words.english.find("circula recover"), std::string::npos);
  EXPECT_NE(summary().words.chinese.find("circula recover"), std::string::npos);
  EXPECT_EQ(summary().words.english.find("Replace"), std::string::npos);
}

TEST_F(HealthWords, a_finding_reports_that_the_chain_has_stopped_and_suggests_a_restart) {
  status.peers[2].up = status.peers[3].up = false;
  const Health health = judge_health(status, {kFinalHeight, 3, 1'700'000'000'000});
  const FindingWords words = words_of(health.findings.at(0), status.peers[2], health.margin);
  EXPECT_TRUE(words.impact.english.starts_with("The chain has stopped")) << words.impact.english;
  EXPECT_TRUE(words.action.english.starts_with("Start or reconnect")) << words.action.english;
  EXPECT_EQ(health.findings.at(0).command, "systemctl start circula");
}

TEST_F(HealthWords, what_ails_a_learner_or_a_certificate_is_not_what_to_do_first) {
  status.peers.push_back({.node_id = 5, .role = "learner", .up = false});
  status.peers[0].condition->certificate_ends_ms = 1;
  status.peers[3].condition->read_only = true;
  EXPECT_NE(summary().words.english.find("Node 4 is not accepting new blocks"), std::string::npos)
      << summary().words.english;
}

TEST_F(HealthWords, a_voter_that_has_forgotten_is_replaced_and_one_in_doubt_is_not) {
  status.peers[1].condition->in_doubt = true;
  EXPECT_TRUE(summary().words.english.ends_with("Start the other voters")) << summary().words.english;
  status.peers[1].has_forgotten = true;
  EXPECT_TRUE(summary().words.english.ends_with("Replace it with a new node")) << summary().words.english;
}

TEST_F(HealthWords, who_counts_could_take_part_in_the_next_block) {
  status.peers[0].condition->certificate_ends_ms = 1;
  status.peers[1].condition->executed_height = kFinalHeight - 1;
  status.peers[2].up = false;
  status.peers.push_back({.node_id = 5, .role = "learner", .up = true});
  const Health health = judge_health(status, {kFinalHeight, 3, 1'700'000'000'000});
  std::string counting;
  for (const NodeStatus::Peer& peer : status.peers)
    if (counts(peer, health)) counting += std::to_string(peer.node_id) + " ";
  EXPECT_EQ(counting, "1 4 ");
}

TEST_F(HealthWords, who_does_not_see_the_others_does_not_judge_them) {
  status.role = "guest";
  EXPECT_EQ(word_of(summary().state), "unknown");
}

TEST_F(HealthWords, a_learner_diagnoses_the_chain_only_while_it_sees_a_voter) {
  status.role = "learner";
  for (NodeStatus::Peer& voter : status.peers) voter.up = voter.node_id == 1;
  EXPECT_EQ(word_of(summary().state), "stopped");
  status.peers[0].up = false;
  for (const bool is_isolated : {false, true}) {
    status.is_isolated = is_isolated;
    EXPECT_EQ(word_of(summary().state), "unknown");
    EXPECT_EQ(summary().words.english.starts_with("This node has no contact with any voter"), is_isolated);
    EXPECT_EQ(summary().words.english.find("recover"), std::string::npos);
  }
}

// A page shows them beside each other, so none may be missing in one language.
TEST(FindingWordsTable, every_finding_has_all_its_words_in_both_languages) {
  for (int kind = 0; kind <= static_cast<int>(FindingKind::kCalendarEnds); ++kind) {
    for (const bool is_voter : {true, false}) {
      Finding finding;
      finding.kind = static_cast<FindingKind>(kind);
      finding.node = 7;
      const FindingWords words =
          words_of(finding, {.node_id = 7, .role = is_voter ? "voter" : "learner"}, {});
      EXPECT_TRUE(words.symptom.english.starts_with("Node 7 ")) << words.symptom.english;
      EXPECT_TRUE(words.symptom.chinese.starts_with("节点 7 ")) << words.symptom.chinese;
      for (const Words& one : {words.impact, words.cause, words.action}) {
        EXPECT_FALSE(one.english.empty()) << kind;
        EXPECT_FALSE(one.chinese.empty()) << kind;
      }
    }
  }
}

}  // namespace
}  // namespace circula::node
