// What four voters and a learner find wrong with one another.
#include "node/health/finding.h"

#include <gtest/gtest.h>

namespace circula::node {
namespace {

constexpr std::uint64_t kFoundAtMs = 1'700'000'000'000;
constexpr std::uint64_t kFindingDayMs = 24ULL * 3600 * 1000;
constexpr std::uint64_t kFinalHeight = 100;

class Findings : public ::testing::Test {
 protected:
  Findings() {
    for (std::uint16_t node = 1; node <= 5; ++node) {
      status.peers.push_back({.node_id = node,
                              .role = node <= 4 ? "voter" : "learner",
                              .up = true,
                              .program = "0.2.0",
                              .rules = 2,
                              .condition = Condition{.executed_height = kFinalHeight},
                              .clock_ahead_ms = 0});
    }
  }
  NodeStatus::Peer& node(std::size_t id) { return status.peers.at(id - 1); }
  [[nodiscard]] Health health() const { return judge_health(status, {kFinalHeight, 3, kFoundAtMs}); }
  // "does_not_count 2", the most urgent first.
  [[nodiscard]] std::string found() const {
    std::string all;
    for (const Finding& one : health().findings)
      all += (all.empty() ? "" : ", ") + std::string(word_of(one.kind)) + " " + std::to_string(one.node);
    return all;
  }

  NodeStatus status;
};

TEST_F(Findings, nothing_is_wrong_when_all_are_well) {
  EXPECT_EQ(found(), "");
  EXPECT_EQ(health().margin.ordering, 1);
  EXPECT_EQ(health().margin.finality, 1);
  EXPECT_EQ(health().margin.text, "tolerates the failure of one more voter");
}

TEST_F(Findings, a_voter_whose_disk_forgot_is_named_with_the_command_that_replaces_it) {
  node(2).has_forgotten = true;
  ASSERT_EQ(found(), "does_not_count 2");
  const Finding finding = health().findings.front();
  EXPECT_EQ(finding.text, "node 2 lost durable state and can no longer vote");
  EXPECT_EQ(finding.command, "circula voter replace 2 NEW.invite.json");
  EXPECT_EQ(health().margin.text, "one more voter failure would stop the chain; fix first: node 2");
}

TEST_F(Findings, a_damaged_chain_requires_replacement_and_a_rebuilt_store_does_not) {
  node(1).condition->store_rebuilt = true;
  node(2).condition->chain_damaged = true;
  ASSERT_EQ(found(), "chain_damaged 2, store_rebuilt 1");
  EXPECT_EQ(health().findings.front().command, "circula voter replace 2 NEW.invite.json");
  EXPECT_EQ(health().findings.back().command, "");
}

TEST_F(Findings, a_guest_that_sees_only_its_host_raises_no_alarm_about_the_others) {
  node(2).up = false;
  node(3).up = false;
  ASSERT_EQ(health().margin.ordering, -1);
  status.role = "guest";
  EXPECT_EQ(found(), "");
  EXPECT_EQ(health().margin.text, "");
}

TEST_F(Findings, who_counts_is_who_could_make_the_next_block) {
  node(1).up = false;
  EXPECT_EQ(health().margin.ordering, 0);
  node(1).up = true;
  node(1).condition->read_only = true;
  EXPECT_EQ(health().margin.ordering, 0);
  node(2).condition->in_doubt = true;
  EXPECT_EQ(health().margin.ordering, -1);
  EXPECT_EQ(health().margin.text, "ordering has stopped and requires one more voter; fix first: node 1, 2");
  node(3).condition->executed_height = kFinalHeight - 1;
  EXPECT_EQ(health().margin.ordering, -2);
}

TEST_F(Findings, finality_needs_more_than_ordering_from_five_voters_on) {
  status.peers[4].role = "voter";
  EXPECT_EQ(judge_health(status, {kFinalHeight, 4, kFoundAtMs}).margin.text,
            "tolerates the failure of one more voter");
  node(5).up = false;
  EXPECT_EQ(judge_health(status, {kFinalHeight, 4, kFoundAtMs}).margin.text,
            "one more voter failure would stop finality; fix first: node 5");
  node(4).up = false;
  EXPECT_EQ(judge_health(status, {kFinalHeight, 4, kFoundAtMs}).margin.text,
            "finality has stopped and requires one more voter; fix first: node 4, 5");
}

TEST_F(Findings, who_is_not_reached_is_shown_with_what_was_tried) {
  node(3).up = false;
  node(3).address = "[::1]:7400";
  node(3).why_unreachable = "Connection refused";
  ASSERT_EQ(found(), "unreachable 3");
  EXPECT_EQ(health().findings.front().text, "node 3 is unreachable at [::1]:7400: Connection refused");
  node(5).up = false;
  EXPECT_EQ(health().findings.back().command, "systemctl start circula") << "a learner is started again";
}

TEST_F(Findings, nobody_is_told_to_replace_a_voter_while_nothing_can_become_final) {
  node(2).has_forgotten = true;
  node(3).up = false;
  ASSERT_EQ(found(), "does_not_count 2, unreachable 3");
  for (const Finding& finding : health().findings) {
    EXPECT_EQ(finding.command, finding.kind == FindingKind::kUnreachable ? "systemctl start circula" : "");
    EXPECT_TRUE(finding.remedy.text().ends_with(
        "follow docs/operations/runbook.md: too few voters are left to replace it"));
  }
}

TEST_F(Findings, of_a_node_that_is_down_its_last_words_on_disk_and_clock_say_nothing) {
  node(3).condition->disk_low = true;
  node(3).clock_ahead_ms = 60'000;
  EXPECT_EQ(found(), "disk_low 3, clock_off 3");
  node(3).up = false;
  EXPECT_EQ(found(), "unreachable 3");
}

TEST_F(Findings, a_member_with_an_older_program_is_judged_by_what_it_signed) {
  node(2).condition.reset();
  node(2).clock_ahead_ms.reset();
  EXPECT_EQ(found(), "") << "it has signed nothing since this node began";
  node(2).cosigned_height = kFinalHeight - 1;
  EXPECT_EQ(found(), "behind 2");
}

TEST_F(Findings, certificates_are_to_be_renewed_a_month_ahead) {
  node(2).condition->certificate_ends_ms = kFoundAtMs + 31 * kFindingDayMs;
  EXPECT_EQ(found(), "");
  node(2).condition->certificate_ends_ms = kFoundAtMs + 5 * kFindingDayMs;
  ASSERT_EQ(found(), "certificate_ends 2");
  EXPECT_EQ(health().findings.front().text, "node 2's HTTPS certificate expires in 5 days");
  EXPECT_EQ(health().findings.front().until_ms, kFoundAtMs + 5 * kFindingDayMs);
  node(2).condition->certificate_ends_ms = kFoundAtMs;
  EXPECT_EQ(found(), "certificate_ended 2");
}

TEST_F(Findings, a_disk_has_one_finding_at_a_time) {
  node(4).condition->disk_full_ms = kFoundAtMs + 31 * kFindingDayMs;
  EXPECT_EQ(found(), "");
  node(4).condition->disk_full_ms = kFoundAtMs + 12 * kFindingDayMs;
  ASSERT_EQ(found(), "disk_full_soon 4");
  EXPECT_EQ(health().findings.front().text, "node 4's disk is expected to be full in 12 days");
  node(4).condition->disk_low = true;
  EXPECT_EQ(found(), "disk_low 4");
  node(4).condition->read_only = true;
  EXPECT_EQ(found(), "disk_full 4");
}

TEST_F(Findings, only_the_wrong_clock_is_named) {
  node(2).clock_ahead_ms = -90'000;
  ASSERT_EQ(found(), "clock_off 2");
  EXPECT_EQ(health().findings.front().text, "node 2's clock is 90 s behind the other voters");
  // This node's own is the wrong one: all others seem to be ahead.
  for (const std::size_t other : {2, 3, 4, 5}) node(other).clock_ahead_ms = 20'000;
  EXPECT_EQ(found(), "clock_off 1");
  node(4).role = "learner";
  EXPECT_EQ(found(), "clock_off 1") << "of three voters, too";
  for (const std::size_t other : {2, 3, 4, 5}) node(other).clock_ahead_ms = 3'000;
  EXPECT_EQ(found(), "");
}

TEST_F(Findings, a_program_is_too_old_for_the_next_rules_or_beside_those_of_most) {
  node(3).rules = 1;
  EXPECT_EQ(found(), "program_too_old 3");
  for (const std::size_t other : {1, 2, 4}) node(other).rules = 1;
  EXPECT_EQ(found(), "") << "the first one that was upgraded accuses nobody";
  status.agreed_rules.emplace();
  status.agreed_rules->rules.set_number(2);
  EXPECT_EQ(found(), "program_too_old 1, program_too_old 2, program_too_old 3, program_too_old 4");
}

TEST_F(Findings, an_ignored_voter_counts_as_failed) {
  node(2).is_ignored = true;
  ASSERT_EQ(found(), "voter_ignored 2");
  EXPECT_EQ(health().findings.front().command, "circula voter remove 2");
  EXPECT_EQ(health().margin.text, "one more voter failure would stop the chain; fix first: node 2");
}

TEST_F(Findings, a_learner_that_sees_no_voter_reports_only_its_own_isolation) {
  status.node_id = 5;
  status.role = "learner";
  for (const std::size_t voter : {1, 2, 3, 4}) node(voter).up = false;
  node(2).why_unreachable = "Connection refused";
  EXPECT_EQ(found(), "") << "it follows through another learner";
  status.is_isolated = true;
  ASSERT_EQ(found(), "isolated 5");
  EXPECT_EQ(health().findings.front().text,
            "node 5 has no contact with any voter; node 2 is unreachable: Connection refused");
  EXPECT_EQ(health().margin.text, "");
}

TEST_F(Findings, who_has_left_finds_nothing) {
  node(2).up = false;
  status.role = "left";
  EXPECT_EQ(found(), "");
}

}  // namespace
}  // namespace circula::node
