// `circula deploy write`, without a running chain. tests/deployment runs what it writes.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include <boost/algorithm/string/replace.hpp>
#include <boost/json.hpp>
#include <filesystem>
#include <sstream>

#include "ledger/format/genesis.h"
#include "ledger/format/genesis_file.h"
#include "tests/cli/command_run.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/paths.h"

namespace circula::cli::testing {
namespace {

using ledger::test::read_text;
using ledger::test::write_text;
using ::testing::HasSubstr;
using ::testing::Not;

class Deploying : public ::testing::Test {
 protected:
  using Files = std::map<std::string, std::string>;

  // Nothing listens on these ports.
  Deploying() {
    edit("node1.example.org", "localhost:1");
    edit("node2.example.org", "localhost:2");
    edit("node3.example.org", "localhost:3");
    edit("example.org", "harbour.test");
    edit("示例", "港城");
    edit("oid = \"\"", "oid = \"" + test_oid(1) + "\"");
    edit("= \"\"", "= \"X1\"");
    add_key("li");
    add_key("wang");
    write_text(secrets_ / "passphrase", "correct horse battery");
    std::filesystem::permissions(secrets_ / "passphrase", std::filesystem::perms::owner_read);
  }

  // In the person's own home.
  void add_key(const std::string& name, const std::string& scheme = "ed25519",
               const std::string& oid = test_oid(1)) {
    const std::string home = secrets_ / name, key = fmt::format("key-{}", ++keys_);
    ASSERT_EQ(run({"key", "new", key, "--usage", "finance", "--scheme", scheme, "--home", home}).exit, 0);
    write_text(secrets_ / (name + ".json"), run({"key", "show", key, "--staff", oid, "--home", home}).out);
    boost::replace_all(description_, "\"" + name + ".json", "\"" + secrets_ / (name + ".json"));
  }
  void remove_staff() {
    const std::size_t start = description_.find("\n[staff]");
    description_.erase(start, description_.find("\n\n", start) - start);
  }
  [[nodiscard]] std::map<ledger::proto::KeyUsage, int> founding_keys() const {
    std::map<ledger::proto::KeyUsage, int> counts;
    const auto founded = genesis();
    for (const auto& key : founded.organisations(0).keys()) ++counts[key.usage()];
    return counts;
  }

  void edit(const std::string& from, const std::string& to) {
    ASSERT_THAT(description_, HasSubstr(from));
    boost::replace_all(description_, from, to);
  }
  CommandRun deploy(const std::string& verb = "write", const std::vector<std::string>& more = {}) {
    write_text(scratch_ / "exchange.toml", description_);
    std::vector<std::string> words{"deploy",
                                   verb,
                                   scratch_ / "exchange.toml",
                                   "--home",
                                   scratch_ / home_,
                                   "--passphrase-file",
                                   secrets_ / "passphrase"};
    words.insert(words.end(), more.begin(), more.end());
    return run(words);
  }
  void add_institution(const std::string& kind, const std::string& settings = "") {
    ASSERT_EQ(run({"org", "init", "--home", scratch_ / kind, "--name", kind, "--oid",
                   test_oid(++institutions_), "--kind", kind, "--address", "10.0.1.1:7400"})
                  .exit,
              0);
    description_ += fmt::format("[institutions.{0}]\nmember = \"{0}/member.json\"\n{1}\n", kind, settings);
  }
  // Without the description.
  [[nodiscard]] Files files(const std::string& directory = "") const {
    Files all;
    const std::filesystem::path top = scratch_ / directory;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(top)) {
      if (entry.is_regular_file() && entry.path().filename() != "exchange.toml")
        all[entry.path().lexically_relative(top)] = read_text(entry.path());
    }
    return all;
  }
  [[nodiscard]] std::set<std::string> private_keys(const std::string& directory) const {
    std::set<std::string> keys;
    for (const auto& [path, text] : files(directory)) {
      if (path.ends_with(".pem")) keys.insert(text);
    }
    return keys;
  }
  [[nodiscard]] ledger::proto::Genesis genesis() const {
    const auto file = ledger::read_genesis_file(read_text(scratch_ / "deployment/genesis.json")).value();
    return ledger::Genesis::decode(file.genesis).value().message();
  }
  [[nodiscard]] std::string line_with(const std::string& text) const {
    const std::string before = description_.substr(0, description_.find(text));
    return fmt::format("line {}: ", std::ranges::count(before, '\n') + 1);
  }

  ledger::test::ScratchDirectory scratch_, secrets_;
  std::string description_ = read_text(paths::source("scripts/packaging/exchange.toml")), home_ = "home";
  unsigned institutions_ = 1, keys_ = 0;
};

TEST_F(Deploying, gives_each_host_only_its_own_keys) {
  ASSERT_EQ(deploy().exit, 0);
  EXPECT_EQ(private_keys("").size(), 18U) << "3 officer keys, a CDO key, 2 for services, and 4 for each node";
  EXPECT_EQ(private_keys("deployment/hosts/a").size(), 6U);
  EXPECT_EQ(private_keys("deployment/hosts/b"), private_keys("deployment/private/nodes/2"));
  EXPECT_EQ(std::filesystem::status(scratch_ / "deployment").permissions(),
            std::filesystem::perms::owner_all);
  const Files home = files("home/keys");
  for (const std::string& other :
       {home.at("second-officer.pub"), read_text(scratch_ / "deployment/spare/keys/spare.pub")})
    EXPECT_LT(home.at("officer.pub"), other) << "drafts name the lowest key";
}

TEST_F(Deploying, founds_with_the_staffs_own_keys_and_asks_for_the_policy) {
  const std::string text = deploy().out;
  EXPECT_THAT(text, HasSubstr("approval-policy set --rule funds_in:finance,finance"));
  EXPECT_EQ(founding_keys()[ledger::proto::KEY_USAGE_FINANCE], 2);
  EXPECT_EQ(private_keys("home").size(), 5U) << "2 officer keys, a CDO key, and 2 for services";
  const std::string key = read_text(secrets_ / "li/keys/key-1.pub").substr(0, 64);
  EXPECT_THAT(files().at("deployment/hosts/a/portal/portal.toml"), HasSubstr(key + " = \"港城财务甲\""));
}

TEST_F(Deploying, takes_at_most_12_commands_from_the_guide) {
  const std::string guide = read_text(paths::source("docs/operations/install.md"));
  const std::size_t start = guide.find("## Install");
  std::istringstream lines(guide.substr(start, guide.find("## Make changes") - start));
  std::vector<std::string> commands;
  bool is_code = false;
  for (std::string line; std::getline(lines >> std::ws, line);) {
    if (line.starts_with("```"))
      is_code = !is_code;
    else if (is_code)
      commands.push_back(line);
  }
  EXPECT_LE(commands.size(), 12U);
  const auto steps = boost::json::parse(deploy("write", {"--json"}).out).at("steps").as_array();
  ASSERT_EQ(steps.size(), 1U);
  const auto words = boost::json::value_to<std::vector<std::string>>(steps[0].at("command"));
  EXPECT_THAT(commands, ::testing::Contains(fmt::format("circula {}", fmt::join(words, " "))));
}

TEST_F(Deploying, never_leaves_the_officer_keys_of_staff_unencrypted) {
  write_text(scratch_ / "exchange.toml", description_);
  EXPECT_NE(run({"deploy", "write", scratch_ / "exchange.toml", "--home", scratch_ / "home"}).exit, 0);
  EXPECT_FALSE(files().contains("home/keys/officer.pem"));
}

TEST_F(Deploying, creates_finance_keys_only_for_an_explicit_pilot) {
  remove_staff();
  EXPECT_THAT(deploy().out, HasSubstr("or set one_person_pilot = true"));
  EXPECT_EQ(founding_keys()[ledger::proto::KEY_USAGE_FINANCE], 0);
  for (const char* directory : {"home", "deployment"}) std::filesystem::remove_all(scratch_ / directory);
  edit("# one_person_pilot", "one_person_pilot");
  EXPECT_THAT(deploy().out, Not(HasSubstr("The ledger needs")));
  EXPECT_EQ(founding_keys()[ledger::proto::KEY_USAGE_FINANCE], 2);
}

TEST_F(Deploying, adds_no_key_to_a_deployment_without_staff) {
  remove_staff();
  edit("# one_person_pilot", "one_person_pilot");
  ASSERT_EQ(deploy().exit, 0);
  const auto keys = private_keys("");
  edit("one_person_pilot = true", "");
  EXPECT_THAT(deploy().out, Not(HasSubstr("ledger needs")));
  EXPECT_EQ(private_keys(""), keys);
}

TEST_F(Deploying, refuses_staff_among_whom_one_person_could_move_money) {
  const std::string whole = description_;
  const std::vector<std::array<std::string, 3>> mistakes{
      {"wang = {", "# wang = {", "staff: deposits and payouts need two people in finance"},
      {"wang.json", "li.json", "staff.wang.key: staff.li.key has the same value"},
      {"港城财务乙", "港城管理员", "staff.wang.name: this person is listed twice"},
      {"chen = {", "# chen = {", "staff: list the person who runs this command"},
      {"role = \"officer\"", "role = \"finance\"", "staff.chen.key: a value is required"},
      {"role = \"officer\"", "role = \"boss\"", "staff.chen.role: invalid value"},
      {"wang.json", "wang/keys/key-2.pem", "is a private key"},
      {"wang.json", "wang/keys/key-2.pub", "is not a staff file"}};
  for (const auto& [right, wrong, message] : mistakes) {
    edit(right, wrong);
    EXPECT_THAT(deploy().err, HasSubstr(message));
    description_ = whole;
  }
  add_key("wang", "ed25519", test_oid(2));
  EXPECT_THAT(deploy().err, HasSubstr("staff.wang.key: this key was created for another credit code"));
  EXPECT_EQ(files(), Files());
  add_key("wang");
  std::filesystem::rename(secrets_ / "wang", scratch_ / "home");
  EXPECT_THAT(deploy().err, HasSubstr("staff.wang.key: this key is in the operator's home"));
}

TEST_F(Deploying, gives_no_key_to_a_successor_and_needs_a_later_key_to_know_the_chain) {
  ASSERT_EQ(deploy().exit, 0);
  edit("chen = {", "zhou = {");
  add_key("wang");
  const std::string text = deploy().err;
  EXPECT_THAT(text, HasSubstr("staff.zhou: this key belongs to staff.chen"));
  EXPECT_THAT(text, HasSubstr("staff.wang.key: this file is not valid for the chain"));
}

TEST_F(Deploying, again_changes_nothing_even_without_the_spare_key) {
  ASSERT_EQ(deploy().exit, 0);
  std::filesystem::remove_all(scratch_ / "deployment/spare");
  const Files before = files();
  EXPECT_THAT(deploy().out, HasSubstr("is up to date"));
  EXPECT_EQ(files(), before);
}

TEST_F(Deploying, shows_an_edit_but_no_secret) {
  ASSERT_EQ(deploy().exit, 0);
  const auto keys = private_keys("");
  edit("phone = \"X1\"", "phone = \"021-5555\"");
  edit("password = \"X1\"", "password = 'new \"$secret'");
  edit("AWS_ACCESS_KEY_ID = \"X1\"", "AWS_ACCESS_KEY_ID = 'a\"$`\\b'");
  const std::string text = deploy().out;
  EXPECT_THAT(text, HasSubstr("portal.toml\n    - phone = \"X1\"\n    + phone = \"021-5555\"\n"));
  EXPECT_THAT(text, HasSubstr("portal/mail.password_file\n"));
  EXPECT_THAT(text, Not(HasSubstr("$secret")));
  EXPECT_THAT(files().at("deployment/hosts/b/backup.conf"), HasSubstr(R"(AWS_ACCESS_KEY_ID="a\"\$\`\\b")"));
  EXPECT_EQ(private_keys(""), keys);
}

TEST_F(Deploying, tells_every_node_the_fee_which_can_change) {
  ASSERT_EQ(deploy().exit, 0);
  edit("fee = \"2%\"", "fee = \"0.35％\"");
  ASSERT_EQ(deploy().exit, 0);
  for (const char* host : {"a", "b", "c"}) {
    const auto config = node::read_config(scratch_ / fmt::format("deployment/hosts/{}/node/node.toml", host));
    EXPECT_THAT(config.value().fees_ppm, ::testing::ElementsAre(std::pair(test_oid(1), 3'500U)));
  }
  std::string earlier = "\"0.35％\"";
  for (const std::string unclear : {"\"2\"", "0.02", "\"100%\""}) {
    edit("fee = " + std::exchange(earlier, unclear), "fee = " + unclear);
    EXPECT_THAT(deploy().err, HasSubstr(line_with("fee = ") + "exchange.fee: expected a percentage"));
  }
}

TEST_F(Deploying, keeps_the_keys_of_a_host_that_was_deleted_by_mistake) {
  ASSERT_EQ(deploy().exit, 0);
  const Files before = files();
  const std::string whole = description_;
  edit("[hosts.c]\naddress = \"10.0.0.3\"\nnode = \"localhost:3\"", "");
  EXPECT_THAT(deploy().out, HasSubstr("removed " + (scratch_ / "deployment/hosts/c/install")));
  description_ = whole;
  ASSERT_EQ(deploy().exit, 0);
  EXPECT_EQ(files(), before);
}

TEST_F(Deploying, tells_the_other_nodes_only_of_a_moved_one) {
  ASSERT_EQ(deploy().exit, 0);
  const Files before = files("deployment/hosts/a");
  description_ += "[hosts.d]\naddress = \"10.0.0.4\"\nnode = \"localhost:4\"\n";
  ASSERT_EQ(deploy().exit, 0);
  EXPECT_EQ(files("deployment/hosts/a").at("node/node.toml"), before.at("node/node.toml"));
  edit("10.0.0.2", "10.0.0.22");
  ASSERT_EQ(deploy().exit, 0);
  EXPECT_THAT(files("deployment/hosts/a").at("node/node.toml"),
              HasSubstr("address = \"10.0.0.22:7400\"\nid = 2"));
}

TEST_F(Deploying, lists_every_mistake_with_its_line_and_writes_nothing) {
  const std::vector<std::array<std::string, 3>> mistakes{
      {"notice_days = 5", "notice_days = \"5\"", "chain.notice_days: expected a number without quotes"},
      {"\"bank\", ", "\"bnak\", ", "exchange.kinds: the kind must be one of"},
      {test_oid(1), "91310000MA1FL5HN0X", "exchange.oid: "},
      {"portal = \"www", "protal = \"www",
       "hosts.a.protal: unknown setting protal; did you mean \"portal\"?"},
      {"connector = \"data.harbour.test\"", "connector = \"a;b\"", "hosts.a.connector: expected a host name"},
      {"address = \"10.0.0.2\"", "address = '10.0.0.1'",
       "hosts.b.address: hosts.a.address has the same value"},
      {"node = \"localhost:3\"", "node = \"10.0.0.3\"", "hosts.c.node: certbot needs a host name"},
      {"s3:https://s3.harbour.test/circula", "backups", "backup.repository: expected an absolute path"},
      {"ops@harbour.test", "ops@example.org", "email: this is the sample's value"}};
  for (const auto& [right, wrong, message] : mistakes) edit(right, wrong);
  description_ += "[node]\nlisten.http = \"0.0.0.0:80\"\nlog.level = \"loud\"\n";
  const CommandRun done = deploy();
  for (const auto& [right, wrong, message] : mistakes)
    EXPECT_THAT(done.err, HasSubstr(line_with(wrong) + message));
  EXPECT_THAT(done.err,
              HasSubstr(line_with("listen.http") + "node.listen: `circula deploy` chooses this value"));
  EXPECT_THAT(done.err, HasSubstr(line_with("log.level") + "node.log.level: invalid value \"loud\""));
  EXPECT_NE(done.exit, 0);
  EXPECT_EQ(files(), Files());
}

TEST_F(Deploying, checks_the_portals_settings_and_files) {
  edit("smtps://", "https://");
  edit("# logo", "logo");
  edit("number = \"X1\"", "number = \"\"");
  const std::string text = deploy().err;
  EXPECT_THAT(text, HasSubstr(line_with("https://mail") + "portal.mail.url: expected smtp://"));
  EXPECT_THAT(text, HasSubstr(line_with("logo =") + "portal.identity.logo: "));
  EXPECT_THAT(text, HasSubstr(line_with("number =") + "portal.bank_accounts[0].number: "));
}

TEST_F(Deploying, takes_six_links_to_websites_for_the_foot_of_the_site) {
  std::string links;
  for (int more = 0; more < 6; ++more) links += R"({text = "Terms", url = "https://a.test"}, )";
  edit("# links = [", "links = [" + links);
  EXPECT_THAT(deploy().err, HasSubstr("portal.identity.links: expected a list of up to 6"));
  edit(R"({ text = "沪ICP备00000000号", url = "https://beian.miit.gov.cn" })", "");
  EXPECT_EQ(deploy().exit, 0);
  edit("https://a.test", "javascript:run()");
  EXPECT_THAT(deploy().err, HasSubstr("portal.identity.links: "));
}

TEST_F(Deploying, passes_a_whole_external_account_binding_to_the_hosts) {
  edit("# server = ", "eab_kid = 'first'\nserver = ");
  EXPECT_THAT(deploy().err, HasSubstr("set both eab_kid and eab_hmac_key"));
  edit("eab_kid", "eab_hmac_key = 'second'\neab_kid");
  ASSERT_EQ(deploy().exit, 0);
  EXPECT_THAT(files("deployment/hosts/b"),
              ::testing::Contains(::testing::Pair(::testing::_, HasSubstr("acme_key=\"second"))));
}

TEST_F(Deploying, reads_a_file_from_windows) {
  edit("\n", "\r\n");
  description_.insert(0, "\xEF\xBB\xBF");
  ASSERT_EQ(deploy().exit, 0);
  EXPECT_EQ(genesis().organisations(0).profile().name(), "港城数据交易所");
}

TEST_F(Deploying, explains_chinese_quotation_marks) {
  edit("\"港城数据交易所\"\noid", "“港城数据交易所”\noid");
  const std::string text = deploy().err;
  EXPECT_THAT(text, HasSubstr(line_with("“")));
  EXPECT_THAT(text, HasSubstr("with ASCII quotation marks"));
}

TEST_F(Deploying, encrypts_the_sm2_keys_of_staff_but_no_key_of_a_service) {
  edit("[exchange]\n", "[exchange]\nscheme = \"sm2\"\n");
  EXPECT_THAT(deploy().err, HasSubstr("staff.li.key: exchange.scheme requires an SM2 key"));
  add_key("li", "sm2");
  add_key("wang", "sm2");
  const CommandRun done = deploy();
  ASSERT_EQ(done.exit, 0) << done.err;
  EXPECT_TRUE(ledger::has_sm2_key(genesis().organisations(0)));
  const auto is_encrypted = [](const std::string& key) { return key.find("ENCRYPTED") != std::string::npos; };
  EXPECT_EQ(std::ranges::count_if(private_keys(""), is_encrypted), 4);
  EXPECT_EQ(std::ranges::count_if(private_keys("deployment/hosts"), is_encrypted), 0);
}

TEST_F(Deploying, never_founds_a_second_chain_or_renames_a_host) {
  ASSERT_EQ(deploy().exit, 0);
  const Files before = files();
  const std::string whole = description_;
  edit("notice_days = 5", "notice_days = 0");
  edit("[hosts.b]", "[hosts.second]");
  const std::string text = deploy().err;
  EXPECT_THAT(text, HasSubstr(line_with("notice_days") + "chain.notice_days: the chain was founded with 5"));
  EXPECT_THAT(text, HasSubstr("this is the address of hosts.b"));
  description_ = whole;
  home_ = "another";
  EXPECT_THAT(deploy().err, HasSubstr("is not the home of this deployment"));
  EXPECT_EQ(files(), before);
  home_ = "home";
  std::filesystem::remove_all(scratch_ / "deployment");
  EXPECT_THAT(deploy().err, HasSubstr("is already on a chain"));
}

TEST_F(Deploying, exchanges_one_file_each_way_with_another_founder) {
  add_institution("bank", "node = \"voter\"");
  add_institution("regulator");
  edit("notice_days = 5", "notice_days = 0\nsettlement_bank = \"bank\"");
  ASSERT_EQ(deploy().exit, 0);
  EXPECT_EQ(private_keys("deployment").size(), 15U) << "none for the others";
  EXPECT_EQ(files("deployment/institutions").size(), 3U);
  EXPECT_THAT(files("deployment/institutions").at("bank/settlement-bank.txt"),
              HasSubstr("approval-policy set"));
  EXPECT_EQ(genesis().organisations_size(), 3);
  EXPECT_EQ(genesis().settlement_banks(0).bank(), test_oid(2));
  EXPECT_EQ(genesis().parameters().notice_working_days(), 0U);
  const CommandRun joined = run({"node", "join", scratch_ / "deployment/institutions/bank/invite.json",
                                 "--no-run", "--home", scratch_ / "bank"});
  EXPECT_THAT(joined.out, HasSubstr("Node 100 is set up")) << joined.err;
}

TEST_F(Deploying, refuses_institutions_that_the_ledger_would) {
  add_institution("regulator", "node = \"voter\"");
  add_institution("buyer", "url = \"https://buyer.test\"");
  const std::string text = deploy().err;
  EXPECT_THAT(text, HasSubstr("institutions.regulator.node: only exchanges, banks and node operators"));
  EXPECT_THAT(text, HasSubstr("institutions.buyer.url: only a voter has a URL"));
  EXPECT_THAT(text, HasSubstr("institutions.buyer.member: this member is not an institution"));
}

TEST_F(Deploying, replaces_no_node_without_a_quorum_or_a_backup_of_all) {
  ASSERT_EQ(deploy().exit, 0);
  const Files before = files();
  EXPECT_THAT(deploy("replace", {"a"}).err, HasSubstr("no node has a quorum"));
  EXPECT_THAT(deploy("replace", {"a", "b", "--backup", "chain"}).err, HasSubstr("hosts.c is not named"));
  EXPECT_THAT(deploy("replace", {"d"}).err, HasSubstr("has no host"));
  EXPECT_EQ(files(), before);
}

}  // namespace
}  // namespace circula::cli::testing
