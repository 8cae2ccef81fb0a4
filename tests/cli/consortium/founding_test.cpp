// Four members found a chain, each in a home of its own.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <filesystem>

#include "cli/consortium/founding_gaps.h"
#include "crypto/policy.h"
#include "ledger/format/genesis.h"
#include "ledger/format/genesis_file.h"
#include "ledger/state/parameters.h"
#include "ledger/values/calendar.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/scratch_directory.h"

namespace circula::cli::testing {
namespace {

using ledger::test::read_text;
using ledger::test::write_text;

class Founding : public ::testing::Test {
 protected:
  [[nodiscard]] std::string at(const std::string& name) const { return scratch_ / name; }

  void init_members() {
    unsigned number = 0;
    for (const std::string name : {"a", "b", "c", "d"}) {
      ++number;
      const CommandRun done =
          run({"org", "init", "--home", at(name), "--name", "Exchange " + name, "--oid", test_oid(number),
               "--kind", "exchange", "--address", "127.0.0.1:700" + std::to_string(number)});
      ASSERT_EQ(done.exit, 0) << done.err;
    }
  }
  void assemble(const std::vector<std::string>& more = {}) {
    std::vector<std::string> words{"genesis", "assemble"};
    for (const char* name : {"a", "b", "c", "d"}) words.push_back(at(name) + "/member.json");
    words.insert(words.end(), {"--voters", "a,b,c,d", "--origin", "test.example/chain", "--switches", "none",
                               "-o", draft()});
    words.insert(words.end(), more.begin(), more.end());
    const CommandRun done = run(words);
    ASSERT_EQ(done.exit, 0) << done.err;
  }
  CommandRun sign(const std::string& name) {
    return run({"sign", draft(), "--home", at(name), "--yes", "-q"});
  }
  CommandRun finish() { return run({"genesis", "finish", draft(), "-o", at("genesis.json"), "--json"}); }
  [[nodiscard]] std::string draft() const { return at("genesis.draft.json"); }

  ledger::test::ScratchDirectory scratch_;
};

TEST_F(Founding, makes_a_signed_genesis_and_its_policy) {
  init_members();
  assemble();
  for (const char* name : {"a", "b", "c", "d"}) EXPECT_EQ(sign(name).exit, 0) << name;
  const CommandRun done = finish();
  ASSERT_EQ(done.exit, 0) << done.err;
  const auto file = ledger::read_genesis_file(read_text(at("genesis.json")));
  ASSERT_TRUE(file);
  const auto genesis = ledger::Genesis::decode(file->genesis);
  ASSERT_TRUE(genesis);
  EXPECT_TRUE(genesis->check_signatures(file->signatures));
  EXPECT_EQ(genesis->founders().size(), 4u);
  const auto policy = crypto::Policy::parse(read_text(at("policy.txt")));
  ASSERT_TRUE(policy);
  EXPECT_EQ(policy->witnesses.size(), 4u);
  const auto answer = boost::json::parse(done.out).as_object();
  EXPECT_EQ(answer.at("fingerprint").as_string(), genesis->fingerprint());
}

TEST_F(Founding, defaults_to_rules_5_and_refuses_rules_2_in_production) {
  init_members();
  const auto rules = [&](const std::vector<std::string>& more) {
    assemble(more);
    const auto file = ledger::read_genesis_file(read_text(draft()));
    return ledger::Genesis::decode(file.value().genesis).value().message().rules();
  };
  EXPECT_EQ(rules({}), 5u);
  EXPECT_EQ(rules({"--rules", "3"}), 3u);
  EXPECT_EQ(rules({"--rules", "1"}), 1u);
  EXPECT_EQ(rules({"--profile", "rehearsal"}), 5u);
  EXPECT_EQ(rules({"--profile", "rehearsal", "--rules", "2"}), 2u);
  EXPECT_EQ(rules({"--clock", "scripted", "--rules", "2"}), 2u);
  std::vector<std::string> words{"genesis", "assemble", at("a") + "/member.json", "--voters",
                                 "a",       "--origin", "test.example/chain",     "--rules"};
  for (const auto& [number, reason] : {std::pair("2", "rules 2 are not approved for production"),
                                       std::pair("9", "--rules must be 1 to 5, not 9")}) {
    words.emplace_back(number);
    const CommandRun refused = run(words);
    EXPECT_EQ(refused.exit, 2);
    EXPECT_NE(refused.err.find(reason), std::string::npos) << refused.err;
    words.pop_back();
  }
}

// 3 October 2026 is a Saturday: a range covers the days that it changes.
TEST_F(Founding, takes_days_as_a_decision_does) {
  init_members();
  assemble({"--holidays", "2026-05-01,2026-10-01/2026-10-05", "--workdays", "2026-10-09/2026-10-10"});
  const auto file = ledger::read_genesis_file(read_text(draft()));
  const auto parameters = ledger::Genesis::decode(file.value().genesis).value().message().parameters();
  const auto dates = [](const auto& days) {
    std::string text;
    for (const auto day : days) text += ledger::format_date(static_cast<ledger::DayNumber>(day)) + " ";
    return text;
  };
  EXPECT_EQ(dates(parameters.holidays()), "2026-05-01 2026-10-01 2026-10-02 2026-10-05 ");
  EXPECT_EQ(dates(parameters.workdays()), "2026-10-10 ");
}

TEST_F(Founding, adds_official_holidays_from_the_founding_year) {
  init_members();
  assemble({"--clock", "scripted", "--time", "2025-06-01", "--holidays", "official,2090-01-02"});
  const auto file = ledger::read_genesis_file(read_text(draft()));
  const auto calendar =
      ledger::work_calendar(ledger::Genesis::decode(file.value().genesis).value().message().parameters());
  for (const auto& [date, is_worked] : {std::pair("2024-10-01", true),
                                        {"2025-10-08", false},
                                        {"2026-02-14", true},
                                        {"2026-02-23", false},
                                        {"2090-01-02", false}})
    EXPECT_EQ(calendar.is_working_day(ledger::parse_date(date).value()), is_worked) << date;

  const CommandRun refused =
      run({"genesis", "assemble", at("a") + "/member.json", "--voters", "a", "--clock", "scripted", "--time",
           "2021-06-01", "--holidays", "official", "-o", draft()});
  EXPECT_EQ(refused.exit, 2);
  EXPECT_NE(refused.err.find("but not of 2021"), std::string::npos) << refused.err;
}

TEST_F(Founding, by_up_reports_an_unknown_year_as_a_usage_error) {
  const CommandRun refused = run(
      {"up", "--dir", at("net"), "--clock", "scripted", "--time", "2090-01-01", "--holidays", "official"});
  EXPECT_EQ(refused.exit, 2);
  EXPECT_NE(refused.err.find("but not of 2090"), std::string::npos) << refused.err;
}

TEST_F(Founding, needs_every_founder) {
  init_members();
  assemble();
  for (const char* name : {"a", "b"}) EXPECT_EQ(sign(name).exit, 0);
  const CommandRun done = finish();
  EXPECT_EQ(done.exit, 4);
  for (const unsigned missing : {3, 4})
    EXPECT_NE(done.err.find(test_oid(missing)), std::string::npos) << done.err;
  EXPECT_FALSE(std::filesystem::exists(at("genesis.json")));
}

TEST_F(Founding, merges_drafts_that_were_signed_apart) {
  init_members();
  assemble();
  const std::string unsigned_draft = read_text(draft());
  std::vector<std::string> words{"genesis", "finish"};
  for (const std::string name : {"a", "b", "c", "d"}) {
    write_text(at(name + ".draft.json"), unsigned_draft);
    ASSERT_EQ(run({"sign", at(name + ".draft.json"), "--home", at(name), "-y", "-q"}).exit, 0);
    words.push_back(at(name + ".draft.json"));
  }
  words.insert(words.end(), {"-o", at("genesis.json")});
  EXPECT_EQ(run(words).exit, 0);
}

TEST_F(Founding, a_signature_is_for_these_bytes_only) {
  init_members();
  assemble();
  ASSERT_EQ(sign("a").exit, 0);
  const auto signed_first = ledger::read_genesis_file(read_text(draft()));
  ASSERT_TRUE(signed_first);
  assemble({"--finality-extra", "1"});  // the same members agree on something else
  auto changed = ledger::read_genesis_file(read_text(draft()));
  ASSERT_TRUE(changed);
  changed->signatures = signed_first->signatures;
  write_text(draft(), ledger::write_genesis_file(*changed));
  for (const char* name : {"b", "c", "d"}) EXPECT_EQ(sign(name).exit, 0);
  const CommandRun done = finish();
  EXPECT_NE(done.err.find("E_SIG"), std::string::npos) << done.err;
}

TEST_F(Founding, keys_are_private_and_never_replaced) {
  init_members();
  for (const char* name : {"keys/officer", "keys/cdo", "keys/finance", "keys/finance-2", "node/keys/node",
                           "node/keys/cosign", "node/keys/log", "node/keys/transport"}) {
    const auto mode = std::filesystem::status(at("a") + "/" + name + ".pem").permissions();
    EXPECT_EQ(mode, std::filesystem::perms::owner_read | std::filesystem::perms::owner_write) << name;
  }
  const std::string before = read_text(at("a") + "/keys/officer.pem");
  const CommandRun again =
      run({"org", "init", "--home", at("a"), "--name", "Again", "--oid", test_oid(9), "--kind", "exchange"});
  EXPECT_EQ(again.exit, 2);
  EXPECT_EQ(run({"key", "new", "officer", "--home", at("a")}).exit, 9);
  EXPECT_EQ(read_text(at("a") + "/keys/officer.pem"), before);
}

// Its keys were there and could not be replaced: the home was lost.
TEST_F(Founding, an_organisation_that_was_broken_off_is_finished_with_its_keys) {
  write_text(at("file"), "");
  std::vector<std::string> init{"org", "init",  "--home",    at("a"),  "--name",
                                "A",   "--oid", test_oid(1), "--kind", "exchange"};
  std::vector<std::string> broken = init;
  broken.insert(broken.end(), {"-o", at("file/member.json")});
  EXPECT_EQ(run(broken).exit, 9);
  const std::string before = read_text(at("a") + "/keys/officer.pem");
  const CommandRun again = run(init);
  EXPECT_EQ(again.exit, 0) << again.err;
  EXPECT_EQ(read_text(at("a") + "/keys/officer.pem"), before);
}

TEST_F(Founding, a_new_home_says_how_it_gets_to_a_node) {
  init_members();
  const CommandRun asked = run({"decide", "list", "--home", at("a")});
  EXPECT_NE(asked.err.find("context set --node URL"), std::string::npos) << asked.err;
  EXPECT_NE(asked.err.find("node join genesis.json --home " + at("a")), std::string::npos) << asked.err;
}

TEST_F(Founding, member_files_hold_no_secret) {
  init_members();
  const std::string member = read_text(at("a") + "/member.json");
  for (const char* name : {"keys/officer", "node/keys/node"}) {
    const std::string pem = read_text(at("a") + "/" + name + ".pem");
    EXPECT_EQ(member.find(pem.substr(28, 40)), std::string::npos);
  }
  EXPECT_EQ(member.find("PRIVATE"), std::string::npos);
}

TEST_F(Founding, a_rehearsal_says_so_in_its_name) {
  init_members();
  assemble({"--profile", "rehearsal"});
  const auto file = ledger::read_genesis_file(read_text(draft()));
  ASSERT_TRUE(file);
  const auto genesis = ledger::Genesis::decode(file->genesis);
  ASSERT_TRUE(genesis);
  EXPECT_NE(genesis->message().origin().find("REHEARSAL"), std::string::npos);
}

TEST_F(Founding, appoints_settlement_banks_by_the_names_of_members) {
  init_members();
  ASSERT_EQ(
      run({"org", "init", "--home", at("bank"), "--name", "Bank", "--oid", test_oid(5), "--kind", "bank"})
          .exit,
      0);
  std::vector<std::string> words{"genesis", "assemble"};
  for (const char* name : {"a", "b", "c", "d", "bank"}) words.push_back(at(name) + "/member.json");
  words.insert(words.end(), {"--voters", "a,b,c,d", "--origin", "test.example/chain", "--switches", "none",
                             "-o", draft()});
  const auto with_banks = [&](const std::vector<std::string>& banks) {
    std::vector<std::string> all = words;
    for (const std::string& bank : banks) all.insert(all.end(), {"--settlement-bank", bank});
    return run(all);
  };
  const CommandRun done = with_banks({"b=bank/CNY", "Exchange a=bank/CNY", "a=" + test_oid(5) + "/USD"});
  ASSERT_EQ(done.exit, 0) << done.err;
  EXPECT_NE(done.out.find(R"("Bank" settles USD for "Exchange a")"), std::string::npos) << done.out;
  const auto file = ledger::read_genesis_file(read_text(draft()));
  ASSERT_TRUE(file);
  const auto genesis = ledger::Genesis::decode(file->genesis);
  ASSERT_TRUE(genesis);
  std::vector<std::string> appointed;
  for (const auto& each : genesis->message().settlement_banks())
    appointed.push_back(each.exchange() + " " + each.currency() + " " + each.bank());
  EXPECT_EQ(appointed, (std::vector<std::string>{test_oid(1) + " CNY " + test_oid(5),
                                                 test_oid(1) + " USD " + test_oid(5),
                                                 test_oid(2) + " CNY " + test_oid(5)}));
  EXPECT_EQ(with_banks({"a=bank"}).exit, 2);
  EXPECT_EQ(with_banks({"a=bank/CNY", "a=bank/CNY"}).exit, 2) << "one bank for a currency";
  EXPECT_EQ(with_banks({"a=banc/CNY"}).exit, 3);
  EXPECT_NE(with_banks({"a=b/CNY"}).err.find("E_ROLE"), std::string::npos) << "an exchange is no bank";
}

TEST_F(Founding, says_what_the_consortium_cannot_do_yet) {
  init_members();
  const std::string regulator = at("regulator"), registrar = at("registrar");
  ASSERT_EQ(
      run({"org", "init", "--home", regulator, "--name", "R", "--oid", test_oid(5), "--kind", "regulator"})
          .exit,
      0);
  ASSERT_EQ(run({"org", "init", "--home", registrar, "--name", "Harbour", "--oid", test_oid(6), "--kind",
                 "registrar"})
                .exit,
            0);
  const auto gaps = [&](const std::vector<std::string>& members, const std::string& voters,
                        const std::vector<std::string>& more) {
    std::vector<std::string> words{"genesis", "assemble"};
    for (const std::string& name : members) words.push_back(at(name) + "/member.json");
    words.insert(words.end(), {"--voters", voters, "--time", "2026-05-01", "--clock", "scripted",
                               "--switches", "none", "-o", draft(), "--json"});
    words.insert(words.end(), more.begin(), more.end());
    const CommandRun done = run(words);
    EXPECT_EQ(done.exit, 0) << done.err;
    std::string text;
    const boost::json::value answer = boost::json::parse(done.out);
    for (const auto& gap : answer.at("gaps").as_array())
      text += std::string(gap.at("what").as_string()) + "\n";
    return text;
  };
  EXPECT_EQ(gaps({"a", "b", "c"}, "a,b,c", {}).find("Every weekday"), std::string::npos);
  const std::string bare = gaps({"a", "b", "c"}, "a,b,c", {"--holidays", "none"});
  for (const char* gap : {"No certificate can be issued", "No money can be paid in or out",
                          "No deal can be settled", "No contract can be signed", "cannot be vetoed", "audit",
                          "Every weekday of 2026", "Every weekday of 2027", "if two voters are down"}) {
    EXPECT_NE(bare.find(gap), std::string::npos) << gap << " in\n" << bare;
  }
  const std::string more =
      gaps({"a", "b", "c", "d", "regulator", "registrar"}, "a,b,c,d", {"--holidays", "2026-10-01"});
  for (const char* gap : {"\"Harbour\" cannot issue certificates", "Every weekday of 2027"}) {
    EXPECT_NE(more.find(gap), std::string::npos) << gap << " in\n" << more;
  }
  for (const char* gap : {"No certificate", "vetoed", "2026", "voters are down", "of 4 voters"})
    EXPECT_EQ(more.find(gap), std::string::npos) << gap << " in\n" << more;
}

TEST(FoundingGaps, tell_of_an_organisation_with_a_third_of_the_voters) {
  ledger::proto::Genesis genesis;
  for (const unsigned owner : {1, 1, 2, 3, 4, 5}) {
    auto& voter = *genesis.mutable_configuration()->add_members();
    voter.set_role(ledger::proto::MEMBER_ROLE_VOTER);
    voter.set_oid(test_oid(owner));
  }
  for (const unsigned owner : {1, 2}) {
    auto& organisation = *genesis.add_organisations();
    organisation.set_oid(test_oid(owner));
    organisation.mutable_profile()->set_name("E" + std::to_string(owner));
  }
  const auto gaps = founding_gaps(genesis);
  ASSERT_FALSE(gaps.empty());
  EXPECT_EQ(gaps.back().what, R"(Finality depends on "E1": it runs 2 of 6 voters)");
  EXPECT_EQ(std::ranges::count(gaps, gaps.back().decision, &Gap::decision), 1) << "E2 runs one of six";
}

TEST_F(Founding, nobody_signs_without_being_asked) {
  init_members();
  assemble();
  const CommandRun done = run({"sign", draft(), "--home", at("a")});
  EXPECT_EQ(done.exit, 2);  // no terminal and no --yes
  for (const char* said :
       {"3 of 4 voters. Tolerated faults: 1 (Byzantine: 1)",
        "Two finance signatures required: above 1,000,000.00 CNY", "Confirm by telephone"}) {
    EXPECT_NE(done.err.find(said), std::string::npos) << said << " in\n" << done.err;
  }
  const CommandRun shown = run({"draft", "show", draft()});
  EXPECT_EQ(shown.exit, 0) << shown.err;
  EXPECT_NE(shown.out.find("generated_keys: false"), std::string::npos) << "every field";
}

// What a founder signs fits a screen, and says in words what is not as usual.
TEST_F(Founding, is_one_screen_of_sentences) {
  init_members();
  assemble({"--holidays", "2026-10-01/2026-10-07", "--finality-extra", "1"});
  const CommandRun asked = run({"sign", draft(), "--home", at("a")});
  EXPECT_LE(std::ranges::count(asked.err, '\n'), 40) << asked.err;
  EXPECT_NE(asked.err.find("2026-10-01, 2026-10-02, 2026-10-05, 2026-10-06, 2026-10-07"), std::string::npos)
      << asked.err;
  EXPECT_NE(asked.err.find("4 of 4 voters. Tolerated faults: 0"), std::string::npos) << asked.err;
}

TEST_F(Founding, shows_title_terms_only_under_rules_that_have_them) {
  init_members();
  const auto shown = [&] { return run({"sign", draft(), "--home", at("a")}).err; };
  assemble({"--rules", "1"});
  EXPECT_EQ(shown().find("a title"), std::string::npos) << shown();
  assemble({"--profile", "rehearsal", "--rules", "2"});
  EXPECT_NE(shown().find("Maximum term of a title: 1827 days"), std::string::npos) << shown();
}

TEST_F(Founding, gives_each_founder_a_node_that_could_start) {
  init_members();
  assemble();
  for (const char* name : {"a", "b", "c", "d"}) EXPECT_EQ(sign(name).exit, 0);
  const CommandRun finished =
      run({"genesis", "finish", draft(), "-o", at("genesis.json"), "--home", at("a"), "--json"});
  ASSERT_EQ(finished.exit, 0) << finished.err;
  EXPECT_EQ(boost::json::parse(finished.out).at("config").as_string(), at("a") + "/node/node.toml");
  const std::vector<std::string> join{"node", "join", at("genesis.json"), "--no-run", "--home"};
  const auto joined_by = [&](const std::string& name) {
    std::vector<std::string> words = join;
    words.push_back(at(name));
    return run(words);
  };
  EXPECT_EQ(joined_by("b").exit, 0);
  for (const std::string name : {"a", "b"}) {
    const CommandRun checked = run({"config", "check", "--home", at(name)});
    EXPECT_EQ(checked.exit, 0) << checked.out;
    EXPECT_NE(checked.out.find(name == "a" ? "node 1" : "node 2"), std::string::npos) << checked.out;
    const std::string settings = read_text(at(name) + "/settings.json");
    EXPECT_NE(settings.find("node/policy.txt"), std::string::npos) << settings;
    const CommandRun status = run({"status", "--home", at(name)});
    EXPECT_NE(status.err.find("node run --home " + at(name) + "`"), std::string::npos) << status.err;
  }
  const std::string before = read_text(at("b") + "/node/node.toml");
  const CommandRun again = joined_by("b");
  EXPECT_EQ(again.exit, 9);
  EXPECT_NE(again.err.find("already exists"), std::string::npos) << again.err;
  EXPECT_EQ(read_text(at("b") + "/node/node.toml"), before);
  const CommandRun stranger = joined_by("nobody");
  EXPECT_EQ(stranger.exit, 9);
  EXPECT_NE(stranger.err.find("uses the keys in"), std::string::npos) << stranger.err;
}

// The two finance keys are there so that two people sign.
TEST_F(Founding, a_key_moves_to_the_home_of_another_person) {
  init_members();
  const std::string key = read_text(at("a") + "/keys/finance-2.pem");
  const CommandRun moved = run({"key", "move", "finance-2", at("li"), "--home", at("a")});
  ASSERT_EQ(moved.exit, 0) << moved.err;
  EXPECT_EQ(read_text(at("li") + "/keys/finance-2.pem"), key);
  EXPECT_FALSE(std::filesystem::exists(at("a") + "/keys/finance-2.pem"));
  EXPECT_NE(run({"context", "show", "--home", at("li")}).out.find(test_oid(1)), std::string::npos);
  EXPECT_EQ(run({"key", "move", "finance-2", at("li"), "--home", at("a")}).exit, 9) << "it is gone";
  EXPECT_EQ(run({"key", "move", "finance", at("b"), "--home", at("a")}).exit, 2)
      << "another organisation's home";
  EXPECT_EQ(run({"key", "move", "node", at("li"), "--home", at("a")}).exit, 9) << "no person's key";
}

TEST_F(Founding, only_a_moved_key_that_can_sign_is_offered_for_signing) {
  init_members();
  ASSERT_EQ(run({"key", "new", "nightly", "--usage", "audit", "--home", at("a")}).exit, 0);
  for (const std::string name : {"nightly", "finance-2"}) {
    const CommandRun moved = run({"key", "move", name, at("li"), "--home", at("a")});
    ASSERT_EQ(moved.exit, 0) << moved.err;
    EXPECT_EQ(moved.out.contains("To sign with it"), name != "nightly") << moved.out;
  }
}

TEST_F(Founding, takes_only_addresses_that_others_can_call) {
  const auto with_address = [&](const std::string& address) {
    return run({"org", "init", "--home", at("a"), "--name", "A", "--oid", test_oid(1), "--kind", "exchange",
                "--address", address});
  };
  for (const auto& [address, reason] :
       {std::pair("0.0.0.0:7400", "other nodes cannot connect to"),
        std::pair("[::]:7400", "other nodes cannot connect to"),
        std::pair("127.0.0.1:0", "cannot connect to port 0"), std::pair("127.0.0.1", "the port is missing"),
        std::pair("http://127.0.0.1:80", "a URL is not allowed")}) {
    const CommandRun refused = with_address(address);
    EXPECT_EQ(refused.exit, 2) << address;
    EXPECT_NE(refused.err.find(reason), std::string::npos) << refused.err;
    EXPECT_FALSE(std::filesystem::exists(at("a"))) << "nothing is made";
  }
  EXPECT_EQ(with_address("::1:7400").exit, 0);
  EXPECT_NE(read_text(at("a") + "/member.json").find("[::1]:7400"), std::string::npos) << "the standard form";
}

}  // namespace
}  // namespace circula::cli::testing
