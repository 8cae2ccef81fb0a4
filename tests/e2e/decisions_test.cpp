// A consortium that was founded with little decides for the rest: a registrar, holidays, another bank, one
// more voter.
#include <boost/json.hpp>
#include <csignal>

#include "ledger/values/organisation_code.h"
#include "tests/e2e/consortium.h"

namespace circula::e2e {
namespace {

using Words = std::vector<std::string>;

class Decisions : public Consortium {
 protected:
  [[nodiscard]] Ended at_home(const std::string& member, Words words) const {
    words.insert(words.end(), {"--home", file(member)});
    return run(words, {});
  }
  // What it printed.
  std::string done(const std::string& member, const Words& words) const {
    const Ended ended = at_home(member, words);
    EXPECT_EQ(ended.exit, 0) << member << " " << words[0] << " " << words[1] << ": " << ended.err;
    return ended.out;
  }
  void init(const std::string& name, const Words& more) {
    const std::string code = "9199000000000100" + std::to_string(oids_.size());
    oids_[name] = code + *ledger::gb32100_check_character(code);
    Words words{"org", "init", "--name", name, "--oid", oids_[name], "-o", file(name + ".member.json")};
    words.insert(words.end(), more.begin(), more.end());
    (void)done(name, words);
  }
  // So that its commands find the chain, and know the others.
  void connect(const std::string& name) {
    (void)done(name, {"context", "set", "--node", url_, "--chain", status(url_, "/chain_id"), "--trust",
                      file("policy.txt")});
    boost::json::object aliases;
    for (const auto& [other, oid] : oids_) aliases[other] = oid;
    write_text(file(name) + "/aliases.json", boost::json::serialize(aliases));
  }
  // Three exchanges run the voters.
  void found() {
    const Words voters{"a", "b", "c"};
    std::set<std::uint16_t> taken;
    const std::uint16_t first = cli::take_free_ports(8, taken).value();
    const auto address = [&](std::size_t port) { return "127.0.0.1:" + std::to_string(first + port); };
    for (std::size_t at = 0; at < voters.size(); ++at)
      init(voters[at], {"--kind", "exchange", "--address", address(at)});
    newcomer_address_ = address(7);
    for (const char* bank : {"bank", "bank-2"}) init(bank, {"--kind", "bank"});
    init("provider", {"--kind", "provider"});
    const std::string draft = file("genesis.draft.json");
    Words assemble{"genesis",           "assemble",   "--voters", "a,b,c",
                   "--settlement-bank", "a=bank/CNY", "--rules",  "2",
                   "--profile",         "rehearsal",  "-o",       draft};
    for (const auto& [name, oid] : oids_) assemble.push_back(file(name + ".member.json"));
    const Ended assembled = run(assemble, {});
    ASSERT_EQ(assembled.exit, 0) << assembled.err;
    EXPECT_NE(assembled.out.find("No certificate can be issued"), std::string::npos) << assembled.out;
    for (const std::string& voter : voters) (void)done(voter, {"sign", draft, "--yes"});
    ASSERT_EQ(run({"genesis", "finish", draft, "-o", file("genesis.json")}, {}).exit, 0);
    for (std::size_t at = 0; at < voters.size(); ++at) {
      const std::string place = file("node-" + voters[at]);
      std::filesystem::create_directories(place);
      write_text(place + "/node.toml", "node_id = " + std::to_string(at + 1) +
                                           "\ngenesis = \"../genesis.json\"\n" + "keys_dir = \"../" +
                                           voters[at] + "/keys\"\n[listen]\npeers = \"" + address(at) +
                                           "\"\nhttp = \"" + address(at + voters.size()) + "\"\n");
      nodes_.push_back(start_logged({"node", "run", "--config", place + "/node.toml"}, place + "/log"));
    }
    url_ = "http://" + address(voters.size());
    ASSERT_TRUE(eventually([&] { return status(url_, "/voters_up") == "3"; }))
        << read_text(file("node-a/log"));
    for (const auto& [name, oid] : oids_) connect(name);
  }
  void TearDown() override {
    for (const pid_t node : nodes_) ::kill(node, SIGTERM);
    for (const pid_t node : nodes_) EXPECT_EQ(wait_for(node), 0);
  }
  // Exchange a drafts it, and all sign; the last signature sends it.
  void decide(Words words, const Words& officers) {
    const std::string draft = file("decision.json");
    words.insert(words.end(), {"-o", draft});
    ASSERT_NE(done("a", words).find("the record would succeed"), std::string::npos);
    for (const std::string& officer : officers) (void)done(officer, {"sign", draft, "--yes", "--submit"});
    EXPECT_EQ(done("a", {"decide", "list"}), "No proposals are open.\n");
  }
  std::string submit(const std::string& name, Words words) {
    words.insert(words.begin(), "submit");
    words.push_back("--json");
    return value_at(done(name, words), "/id");
  }
  void deposit(const std::string& bank, const std::string& reference) {
    (void)submit(bank, {"funds-in", "@provider", "--exchange", "@a", "--amount-minor", "1000", "--reference",
                        reference, "--value-date", "2020-01-01"});
  }
  std::string order_payout() {
    return submit("provider", {"payout", "order", "--exchange", "@a", "--amount-minor", "500", "--account",
                               "7", "--again"});
  }

  std::map<std::string, std::string> oids_;
  std::string url_, newcomer_address_;
  std::vector<pid_t> nodes_;
};

TEST_F(Decisions, give_a_consortium_what_it_was_founded_without) {
  ASSERT_NO_FATAL_FAILURE(found());

  init("registrar", {"--kind", "registrar", "--registrar-code", "FJ"});
  ASSERT_NO_FATAL_FAILURE(decide({"decide", "admit", file("registrar.member.json")}, {"a", "b"}));
  connect("registrar");
  write_text(file("data.csv"), "1,2,3");
  const std::string asset =
      submit("provider", {"asset", "--title", "Bus GPS", "--content", file("data.csv")});
  (void)submit("registrar", {"certify", "notice", asset});
  (void)submit("registrar", {"certify", "issue", asset, "--through", "2089-12-31", "--holders",
                             oids_["provider"] + "=1000000"});
  EXPECT_NE(done("provider", {"show", asset}).find("FJ"), std::string::npos)
      << done("provider", {"show", asset});

  ASSERT_NO_FATAL_FAILURE(
      decide({"decide", "holidays", "2090", "2090-01-02,2090-10-02/2090-10-06"}, {"a", "b"}));

  // A payout is under way while another bank is appointed.
  deposit("bank", "T-1");
  const std::string before = order_payout();
  ASSERT_NO_FATAL_FAILURE(decide({"decide", "bank", "a", "CNY", "bank-2"}, {"a", "b", "bank-2"}));
  ASSERT_TRUE(eventually([&] {  // from the next second on
    return at_home("bank-2", {"submit", "funds-in", "@provider", "--exchange", "@a", "--amount-minor", "1000",
                              "--reference", "T-1", "--value-date", "2020-01-01"})
               .exit == 0;
  }));
  const std::string after = order_payout();
  EXPECT_NE(at_home("bank-2", {"submit", "payout", "paid", before, "--reference", "T-2"}).exit, 0);
  (void)submit("bank", {"payout", "paid", before, "--reference", "T-2"});
  (void)submit("bank-2", {"payout", "paid", after, "--reference", "T-2"});

  // An exchange that joins runs a voter, too.
  init("d", {"--kind", "exchange", "--address", newcomer_address_});
  ASSERT_NO_FATAL_FAILURE(decide({"decide", "admit", file("d.member.json")}, {"a", "b"}));
  connect("d");
  const std::string invite = file("d.invite.json");
  (void)done("a",
             {"node", "invite", file("d.member.json"), "--config", file("node-a/node.toml"), "-o", invite});
  write_text(file("d.log"), "");
  nodes_.push_back(start_logged({"node", "join", invite, "--dir", file("d")}, file("d.log")));
  ASSERT_TRUE(eventually([&] { return read_text(file("d.log")).find("ready http=") != std::string::npos; }))
      << read_text(file("d.log"));
  const std::string draft = file("voter.json");
  (void)done("d", {"voter", "add", invite, "--vote", "-o", draft});
  for (const char* officer : {"d", "a", "b"}) (void)done(officer, {"sign", draft, "--yes", "--submit"});
  EXPECT_TRUE(eventually([&] { return status(url_, "/voters_up") == "4"; })) << status(url_, "/voters");

  for (const pid_t node : nodes_) ::kill(node, SIGTERM);
  for (const pid_t node : nodes_) EXPECT_EQ(wait_for(node), 0);
  nodes_.clear();
  const Ended audited =
      run({"audit", "--dir", file("node-a/data"), "--genesis", file("genesis.json"), "--json"}, {});
  EXPECT_EQ(audited.exit, 0) << audited.err;
  EXPECT_EQ(value_at(audited.out, "/findings"), "0") << audited.out;
}

}  // namespace
}  // namespace circula::e2e
