// `circula rules upgrade`, with and without the signers' homes. upgrade.py runs it on released clusters under load.
#include <boost/json.hpp>

#include "tests/e2e/consortium.h"

namespace circula::e2e {
namespace {

class RulesUpgrade : public Consortium {
 protected:
  // Copies a home out of the cluster, as if it were on the member's own machine.
  void use_remote_home(const std::string& member) {
    home_ = file(member);
    std::filesystem::copy(net() + "/homes/" + member, home_, std::filesystem::copy_options::recursive);
    ASSERT_EQ(run({"context", "set", "--home", home_, "--trust", net() + "/policy.txt"}, variables()).exit,
              0);
  }
  Ended upgrade(std::vector<std::string> words = {"--yes"}) {
    words.insert(words.begin(), {"rules", "upgrade", "--json", "--home", home_, "--drafts", file("drafts")});
    return run(words, variables());
  }
  // The status, the rules in force and the number of missing signatures.
  std::string progress(const std::vector<std::string>& words = {"--yes"}) {
    const Ended ended = upgrade(words);
    if (ended.exit != 0) return ended.out + ended.err;
    const boost::json::object result = boost::json::parse(ended.out).as_object();
    return value_at(ended.out, "/status") + " " + value_at(ended.out, "/in_force") +
           (result.contains("missing") ? " " + std::to_string(result.at("missing").as_array().size()) : "");
  }
  void expect_refusal(const std::vector<std::string>& words, const std::string& reason) {
    const std::string output = progress(words);
    EXPECT_NE(output.find(reason), std::string::npos) << output;
  }
  void advance(const std::string& by) {
    const Ended ended = run({"clock", "advance", "--by", by, "--yes", "--home", home_}, variables());
    ASSERT_EQ(ended.exit, 0) << ended.err;
  }

  std::string home_ = net() + "/homes/provider";
};

TEST_F(RulesUpgrade, completes_in_a_local_cluster) {
  bring_up({"--rules", "1"});
  expect_refusal({}, "use --yes to confirm");
  expect_refusal({"99"}, "this binary supports up to");
  expect_refusal({"--signer", "@buyer"}, "@buyer has no officer who can approve");
  expect_refusal({"--from", "2126-01-01"}, "or earlier");
  EXPECT_EQ(progress({"1"}), "complete 1");
  EXPECT_EQ(progress(), "complete 5");
  EXPECT_EQ(progress({}), "complete 5");
  expect_refusal({"2"}, "cannot return to rules 2");
  EXPECT_FALSE(std::filesystem::exists(file("drafts")));
}

TEST_F(RulesUpgrade, advances_a_local_scripted_clock_unless_a_time_is_given) {
  bring_up({"--rules", "1", "--clock", "scripted", "--profile", "production", "--time",
            "2027-03-01T09:00:00+08:00"});
  EXPECT_EQ(progress({"--yes", "--from", "2027-03-20"}), "scheduled 1");
  expect_refusal({"2"}, "rules 5 are already scheduled");
  EXPECT_EQ(progress(), "complete 5");
}

TEST_F(RulesUpgrade, collects_signatures_by_file_and_resumes) {
  bring_up({"--rules", "1", "--clock", "scripted", "--profile", "production"});
  use_remote_home("exchange-a");
  const std::string plan = file("drafts/rules-2.json"), resolution = file("drafts/rules-3.json");
  ASSERT_EQ(progress({"2", "--yes"}), "signatures_required 1 3");
  for (const char* officer : {"exchange-d", "regulator"}) sign(officer, plan);
  ASSERT_EQ(progress({"2", "--yes"}), "signatures_required 1 1");
  sign("exchange-b", plan);
  ASSERT_EQ(progress({"2", "--yes"}), "scheduled 1");
  ASSERT_EQ(progress(), "scheduled 1") << "the plan for rules 2 goes first";
  advance("7d");

  ASSERT_EQ(progress(), "signatures_required 2 3");
  sign("regulator", resolution);
  ASSERT_EQ(progress(), "signatures_required 2 2");
  expect_refusal({"--signer", "@exchange-d"}, "the required signers have changed");
  advance("25h");
  ASSERT_EQ(progress({"--yes", "--signer", "@exchange-d"}), "signatures_required 2 3") << "the draft expired";
  for (const char* officer : {"exchange-b", "exchange-d", "regulator"}) sign(officer, resolution);
  ASSERT_EQ(progress(), "scheduled 2");
  EXPECT_TRUE(eventually([&] {
    return run({"rules", "--home", home_}, variables())
        .out.ends_with("decided by the members\nwaits for  the scheduled time\n");
  }));
  EXPECT_EQ(progress({}), "scheduled 2");
  advance("8d");
  EXPECT_EQ(progress({"3"}), "complete 3");
  EXPECT_EQ(progress(), "signatures_required 3 3");
}

TEST_F(RulesUpgrade, neither_signs_nor_overwrites_another_file) {
  bring_up({"--rules", "2"});
  const std::string path = file("drafts/rules-3.json");
  ASSERT_EQ(as("exchange-a", {"decide", "release", "@auditor", "-o", path}).exit, 0);
  for (const std::string& content : {read_text(path), std::string("notes")}) {
    write_text(path, content);
    expect_refusal({"--yes"}, "is not a valid upgrade of this chain");
    EXPECT_EQ(read_text(path), content);
  }
}

}  // namespace
}  // namespace circula::e2e
