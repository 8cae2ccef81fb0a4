// Exchanges found a chain as docs/operations/membership.md says: each makes its own keys, and only member files, the
// draft and the genesis travel. Nodes find each other by the genesis.
#include <wordexp.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <csignal>

#include "ledger/values/organisation_code.h"
#include "tests/e2e/consortium.h"
#include "tests/paths.h"

namespace circula::e2e {
namespace {

class Founding : public Consortium {
 protected:
  [[nodiscard]] Ended at_home(const std::string& member, std::vector<std::string> words) const {
    words.insert(words.end(), {"--home", file(member)});
    return run(words, {});
  }
  void TearDown() override {
    for (const pid_t node : nodes_) ::kill(node, SIGTERM);
    for (const pid_t node : nodes_) EXPECT_EQ(wait_for(node), 0);
  }

  std::vector<pid_t> nodes_;
};

// As 0.1 had it: everybody writes a node.toml that names the keys of the home.
TEST_F(Founding, by_hand_ends_with_a_record_that_is_final) {
  const std::vector<std::string> members{"a", "b", "c", "d"};
  std::set<std::uint16_t> taken;
  const std::uint16_t first = cli::take_free_ports(8, taken).value();
  const auto address = [&](std::size_t port) { return "127.0.0.1:" + std::to_string(first + port); };
  std::vector<std::string> assemble{"genesis", "assemble"};
  for (std::size_t at = 0; at < members.size(); ++at) {
    const std::string code = "9199000000000100" + std::to_string(at);
    const Ended made =
        at_home(members[at], {"org", "init", "--name", "Exchange " + members[at], "--oid",
                              code + *ledger::gb32100_check_character(code), "--kind", "exchange",
                              "--address", address(at), "-o", file(members[at] + ".member.json")});
    ASSERT_EQ(made.exit, 0) << made.err;
    assemble.push_back(file(members[at] + ".member.json"));
  }
  const std::string draft = file("genesis.draft.json");
  assemble.insert(assemble.end(), {"--voters", "a,b,c,d", "--origin", "ledger.example.org/main", "--rules",
                                   "1", "-o", draft});
  const Ended assembled = run(assemble, {});
  ASSERT_EQ(assembled.exit, 0) << assembled.err;
  for (const std::string& member : members) {
    const Ended done = at_home(member, {"sign", draft, "--yes"});
    ASSERT_EQ(done.exit, 0) << done.err;
  }
  const Ended finished = run({"genesis", "finish", draft, "-o", file("genesis.json"), "--json"}, {});
  ASSERT_EQ(finished.exit, 0) << finished.err;

  for (std::size_t at = 0; at < members.size(); ++at) {
    const std::string place = file("node-" + members[at]);
    std::filesystem::create_directories(place);
    std::filesystem::copy(file("genesis.json"), place + "/genesis.json");
    write_text(place + "/node.toml", "node_id = " + std::to_string(at + 1) + "\nkeys_dir = \"../" +
                                         members[at] + "/keys\"\n[listen]\npeers = \"" + address(at) +
                                         "\"\nhttp = \"" + address(at + members.size()) + "\"\n");
    nodes_.push_back(start_logged({"node", "run", "--config", place + "/node.toml"}, place + "/log"));
  }
  const std::string url = "http://" + address(members.size());
  EXPECT_TRUE(eventually([&] { return status(url, "/voters_up") == "4"; })) << read_text(file("node-a/log"));
  const Ended set = at_home("a", {"context", "set", "--node", url, "--chain", status(url, "/chain_id"),
                                  "--trust", file("policy.txt")});
  ASSERT_EQ(set.exit, 0) << set.err;
  const Ended submitted = at_home("a", {"submit", "org", "update", "--region", "3101", "--json"});
  EXPECT_EQ(submitted.exit, 0) << submitted.err;
  EXPECT_EQ(value_at(submitted.out, "/status"), "final") << submitted.out;
  EXPECT_EQ(status(url, "/rules/in_force"), "1");
}

// The first block of commands below a heading of the manual, without comments.
std::vector<std::string> commands_of(const std::string& page, const std::string& heading) {
  const std::string text = read_text(paths::source(page));
  const auto begin = text.find("```\n", text.find("\n" + heading + "\n")) + 4;
  std::istringstream block(text.substr(begin, text.find("```", begin) - begin));
  std::vector<std::string> commands;
  for (std::string line; std::getline(block, line);) {
    line = line.substr(0, line.find(" #"));
    if (!line.empty()) commands.push_back(line);
  }
  return commands;
}

void replace_all(std::string& text, const std::string& from, const std::string& to) {
  for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
}

// Types what stands there, on this host: what ends with `&` runs on.
class FoundingWalk : public Founding {
 protected:
  void SetUp() override {
    before_ = std::filesystem::current_path();
    std::filesystem::current_path(scratch_.path());
  }
  void TearDown() override {
    Founding::TearDown();
    std::filesystem::current_path(before_);
  }
  // As a shell takes the words of a line apart.
  static std::vector<std::string> words_of(const std::string& line) {
    wordexp_t found{};
    EXPECT_EQ(wordexp(line.c_str(), &found, WRDE_NOCMD), 0) << line;
    std::vector<std::string> words(found.we_wordv + 1, found.we_wordv + found.we_wordc);  // without "circula"
    wordfree(&found);
    return words;
  }
  void walk(const std::string& host) {
    std::set<std::uint16_t> taken;
    const std::uint16_t first = cli::take_free_ports(3, taken).value();
    for (std::string line : commands_of("docs/operations/membership.md", "## Founding a chain")) {
      SCOPED_TRACE(line);
      for (int at = 0; at < 3; ++at)
        replace_all(line, "127.0.0.1:740" + std::to_string(at + 1), host + ":" + std::to_string(first + at));
      const bool runs_on = line.find('&') != std::string::npos;
      auto words = words_of(line.substr(0, line.find('&')));
      if (runs_on) {
        nodes_.push_back(start_logged(words, file("node-" + std::to_string(nodes_.size()) + ".log")));
        continue;
      }
      if (words.front() == "status") {
        words.emplace_back("--json");
        EXPECT_TRUE(eventually([&] { return value_at(run(words, {}).out, "/ready") == "true"; }))
            << run(words, {}).out << read_text(file("node-0.log"));
        continue;
      }
      if (words.front() == "sign") words.emplace_back("--yes");
      const Ended ended = run(words, {});
      ASSERT_EQ(ended.exit, 0) << ended.out << ended.err;
    }
    ASSERT_EQ(nodes_.size(), 3u);
    for (const char* home : {"river", "harbour", "hill"}) {
      const auto is_ready = [&] {
        return value_at(run({"status", "--home", home, "--json"}, {}).out, "/ready") == "true";
      };
      EXPECT_TRUE(eventually(is_ready)) << home;
      EXPECT_EQ(value_at(run({"status", "--home", home, "--json"}, {}).out, "/rules/in_force"), "5");
      const Ended submitted =
          run({"submit", "org", "update", "--name", "Renamed", "--home", home, "--json"}, {});
      EXPECT_EQ(value_at(submitted.out, "/status"), "final") << home << submitted.out << submitted.err;
    }
  }

  std::filesystem::path before_;
};

TEST_F(FoundingWalk, of_the_manual_ends_with_records_that_are_final) { walk("127.0.0.1"); }

TEST_F(FoundingWalk, works_with_ipv6_addresses_in_brackets) {
  boost::asio::io_context io;
  boost::system::error_code failed;
  boost::asio::ip::tcp::acceptor acceptor(io);
  acceptor.open(boost::asio::ip::tcp::v6(), failed);
  if (!failed) acceptor.bind({boost::asio::ip::address_v6::loopback(), 0}, failed);
  if (failed) GTEST_SKIP() << "this machine has no address ::1: " << failed.message();
  walk("[::1]");
}

}  // namespace
}  // namespace circula::e2e
