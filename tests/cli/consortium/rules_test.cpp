// How officers agree on new rules: a plan that travels, is signed, and is handed to a node.
#include <gtest/gtest.h>

#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "crypto/key_file.h"
#include "ledger/format/genesis.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/node/api_server.h"

namespace circula::cli::testing {
namespace {

using ledger::test::read_text;
using ledger::test::write_text;

// Only a chain on rules 1 is upgraded by a signed plan.
class NewRules : public node::testing::ApiServer {
 protected:
  NewRules() : ApiServer({.rules = 1}) {}

  CommandRun ask(std::vector<std::string> words) {
    words.insert(words.end(), {"--home", home_, "--url", server->origin()});
    return run(words);
  }
  // An organisation's officer, in a home on the chain.
  CommandRun sign(const std::string& organisation, const std::string& plan) {
    const std::string home = scratch_ / organisation;
    const std::string id = crypto::to_hex(chain.genesis().chain_id().view());
    EXPECT_EQ(run({"context", "set", "--chain", id, "--home", home}).exit, 0);
    const std::string key = home + "/officer.pem";
    (void)crypto::write_key_file(key, chain.key(organisation), std::nullopt);  // once
    return run({"sign", plan, "--yes", "--home", home, "--key", key});
  }
  std::string planned() {
    const CommandRun made = ask({"rules", "plan", "2", "-o", plan_});
    EXPECT_EQ(made.exit, 0) << made.err;
    return made.out;
  }

  ledger::test::ScratchDirectory scratch_;
  std::string home_ = scratch_ / "home";
  std::string plan_ = scratch_ / "rules.json";
};

TEST_F(NewRules, are_planned_signed_and_handed_to_a_node) {
  const std::string before = ask({"rules"}).out;
  EXPECT_TRUE(before.starts_with(
      "in force   rules 1; the node supports up to rules 2\nagreed     no pending upgrade\n"
      "next       rules 2: start the upgrade with `circula rules upgrade "))
      << before;
  (void)planned();
  const CommandRun first = sign("exchange", plan_);
  ASSERT_EQ(first.exit, 0) << first.err;
  EXPECT_NE(first.err.find("this chain goes on with rules 2,\nwhich circula 0.2.0 or newer has"),
            std::string::npos)
      << first.err;
  const CommandRun early = ask({"submit", plan_});
  EXPECT_EQ(early.exit, 5) << early.err;
  EXPECT_NE(early.err.find("must also sign"), std::string::npos) << early.err;
  ASSERT_EQ(sign("regulator", plan_).exit, 0);
  const CommandRun taken = ask({"submit", plan_});
  EXPECT_EQ(taken.exit, 0) << taken.err;
  EXPECT_NE(taken.out.find("agreed     rules 2 from 2023-"), std::string::npos) << taken.out;
  EXPECT_NE(taken.out.find("waits for  the scheduled time\n"), std::string::npos) << taken.out;
  EXPECT_EQ(ask({"rules"}).out, taken.out);
  EXPECT_EQ(boost::json::parse(ask({"rules", "--json"}).out).at("agreed").at("number"), 2);
}

TEST_F(NewRules, are_signed_on_copies_that_are_merged) {
  (void)planned();
  const std::string copy = scratch_ / "copy.json";
  write_text(copy, read_text(plan_));
  ASSERT_EQ(sign("exchange", plan_).exit, 0);
  ASSERT_EQ(sign("regulator", copy).exit, 0);
  ASSERT_EQ(run({"draft", "merge", plan_, copy}).exit, 0);
  const CommandRun shown = run({"draft", "show", plan_});
  for (const char* officer : {"exchange", "regulator"}) {
    const std::string key = crypto::to_hex(chain.key(officer).public_key().view());
    EXPECT_NE(shown.out.find("signed   " + key), std::string::npos) << shown.out << shown.err;
  }
  EXPECT_EQ(ask({"submit", plan_}).exit, 0);

  chain.advance_ms(1'000);
  (void)backend.run({});
  ASSERT_EQ(ask({"rules", "plan", "2", "-o", copy}).exit, 0);
  const CommandRun other = run({"draft", "merge", plan_, copy});
  EXPECT_EQ(other.exit, 4);
  EXPECT_NE(other.err.find("copy.json: the plans are for different rules, times or chains"),
            std::string::npos)
      << other.err;
}

// Officers would sign for nothing: no node takes it.
TEST_F(NewRules, are_not_planned_for_another_century) {
  const CommandRun far = ask({"rules", "plan", "2", "--from", "2126-10-01", "-o", plan_});
  EXPECT_NE(far.exit, 0);
  EXPECT_NE(far.err.find(" or earlier, because"), std::string::npos) << far.err;
  EXPECT_FALSE(std::filesystem::exists(plan_));
}

TEST_F(NewRules, are_planned_with_a_word_on_each_node_that_is_not_ready) {
  backend.change_status([&] {
    backend.peers = {{.node_id = 1, .role = "voter", .up = true, .program = "0.2.0", .rules = 2},
                     {.node_id = 3, .role = "voter"},
                     {.node_id = 4, .role = "voter", .up = true, .program = "0.1.9", .rules = 1}};
  });
  const std::string text = planned();
  EXPECT_EQ(text.find("node 1"), std::string::npos) << text;
  for (const char* line :
       {"node 3 is down: install circula 0.2.0 or newer before restarting it\n",
        "node 4 runs an outdated version: it will stop with exit code 9 and need circula 0.2.0 or newer\n"}) {
    EXPECT_NE(text.find(line), std::string::npos) << text;
  }
}

TEST_F(NewRules, are_later_ones_that_this_program_has) {
  const auto refused = [&](const char* number) {
    const CommandRun done = ask({"rules", "plan", number, "-o", plan_});
    EXPECT_NE(done.exit, 0);
    EXPECT_FALSE(std::filesystem::exists(plan_));
    return done.err;
  };
  EXPECT_NE(refused("9").find("this binary supports up to"), std::string::npos);
  EXPECT_NE(refused("two").find("a number such as 3"), std::string::npos);
  (void)chain.step_to_rules_2();
  backend.finalise();
  EXPECT_NE(refused("2").find("the chain uses rules 2, so the new version must be higher, not 2"),
            std::string::npos);
  EXPECT_NE(refused("3").find("use `circula rules upgrade`"), std::string::npos);
}

TEST_F(NewRules, are_signed_unaltered_and_for_the_home_s_own_chain) {
  (void)planned();
  ASSERT_EQ(sign("exchange", plan_).exit, 0);
  boost::json::object altered = boost::json::parse(read_text(plan_)).as_object();
  altered["chain_id"] = std::string(64, 'a');
  write_text(plan_, boost::json::serialize(altered));
  const CommandRun forged = sign("regulator", plan_);
  EXPECT_NE(forged.err.find("E_SIG"), std::string::npos) << forged.err;
  altered["signatures"] = boost::json::array();
  write_text(plan_, boost::json::serialize(altered));
  const CommandRun foreign = sign("regulator", plan_);
  EXPECT_NE(foreign.err.find("E_CHAIN"), std::string::npos) << foreign.err;
}

}  // namespace
}  // namespace circula::cli::testing
