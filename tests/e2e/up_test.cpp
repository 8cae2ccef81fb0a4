// `up`, `down` and `demo` as processes: what they leave running, what they leave alone.
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <functional>
#include <future>
#include <memory>
#include <thread>

#include "crypto/encoding.h"
#include "crypto/sanitized.h"
#include "node/http/http_client.h"
#include "tests/e2e/consortium.h"

namespace circula::e2e {
namespace {

using std::chrono::milliseconds;

// A zombie has ended: where nothing reaps orphans it stays in /proc.
bool is_running(pid_t process) {
  const std::string path = "/proc/" + std::to_string(process) + "/stat";
  std::ifstream file(path);
  std::string line;
  return std::getline(file, line) && line.find(") Z") == std::string::npos;
}

// Somebody else on a port of 127.0.0.1; port 0 is any free one.
class ListeningSocket {
 public:
  explicit ListeningSocket(std::uint16_t port) : number_(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    const int yes = 1;
    setsockopt(number_, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    listens_ = bind(number_, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0 &&
               listen(number_, 1) == 0;
  }
  ListeningSocket(const ListeningSocket&) = delete;
  ListeningSocket& operator=(const ListeningSocket&) = delete;
  ~ListeningSocket() { close(number_); }

  [[nodiscard]] bool listens() const { return listens_; }
  [[nodiscard]] std::uint16_t port() const {
    sockaddr_in address{};
    socklen_t size = sizeof address;
    getsockname(number_, reinterpret_cast<sockaddr*>(&address), &size);
    return ntohs(address.sin_port);
  }

 private:
  int number_;
  bool listens_ = false;
};

class Up : public Consortium {
 protected:
  // The processes of all nodes, when each has its pid file.
  static std::vector<pid_t> nodes_of(const std::string& cluster, int count) {
    std::vector<pid_t> nodes;
    for (int node = 1; node <= count; ++node) {
      const std::string file = cluster + "/" + std::to_string(node) + "/node.pid";
      std::ifstream stream(file);
      pid_t process = 0;
      if (stream >> process) nodes.push_back(process);
    }
    return nodes;
  }
  static bool none_runs(const std::vector<pid_t>& nodes) {
    return std::none_of(nodes.begin(), nodes.end(), &is_running);
  }
  // One voter is enough for what is not about consensus.
  [[nodiscard]] Ended up_alone(const std::vector<std::string>& more = {}) {
    std::vector<std::string> words{"up", "--dir", net()};
    words.insert(words.end(), more.begin(), more.end());
    Ended ended = run(words, variables());
    up_ = up_ || ended.exit == 0;
    return ended;
  }
};

TEST_F(Up, in_the_foreground_stops_its_nodes_when_it_is_told_to) {
  const pid_t parent =
      start({"up", "--dir", net(), "--voters", "2", "--learners", "0", "--foreground"}, variables());
  ASSERT_TRUE(eventually([&] { return std::filesystem::exists(scratch_ / "home/contexts.json"); }));
  const auto nodes = nodes_of(net(), 2);
  ASSERT_EQ(nodes.size(), 2u);
  kill(parent, SIGTERM);
  EXPECT_EQ(wait_for(parent), 130);
  EXPECT_TRUE(none_runs(nodes));
}

TEST_F(Up, in_the_foreground_leaves_no_node_behind_when_it_is_killed) {
  const pid_t parent =
      start({"up", "--dir", net(), "--voters", "2", "--learners", "0", "--foreground"}, variables());
  ASSERT_TRUE(eventually([&] { return std::filesystem::exists(scratch_ / "home/contexts.json"); }));
  const auto nodes = nodes_of(net(), 2);
  ASSERT_EQ(nodes.size(), 2u);
  kill(parent, SIGKILL);
  EXPECT_EQ(wait_for(parent), 128 + SIGKILL);
  EXPECT_TRUE(eventually([&] { return none_runs(nodes); }));
}

TEST_F(Up, founds_a_chain_with_the_official_holidays) {
  const Ended ended = up_alone({"--voters", "1", "--learners", "0", "--clock", "scripted", "--time",
                                "2026-01-01", "--holidays", "official"});
  ASSERT_EQ(ended.exit, 0) << ended.err;
  const Ended again = as("exchange-a", {"decide", "holidays", "2026", "official"});
  EXPECT_NE(again.err.find("already follows the official calendar"), std::string::npos) << again.err;

  const auto must_propose = [this](const char* who) {
    return as(who, {"tasks", "--json"}).out.find("propose_holidays") != std::string::npos;
  };
  EXPECT_FALSE(must_propose("exchange-a"));
  ASSERT_EQ(as("exchange-a", {"clock", "advance", "--to", "2027-10-10"}).exit, 0);
  EXPECT_TRUE(must_propose("exchange-a"));
  EXPECT_FALSE(must_propose("buyer"));
}

// The demo has no way left to stop its nodes: the system tells them.
TEST_F(Up, a_killed_demo_leaves_no_node_behind) {
  const std::string demo = file("demo");
  const pid_t parent = start({"demo", "--dir", demo}, variables());
  ASSERT_TRUE(eventually([&] { return nodes_of(demo, 5).size() == 5; }));
  const auto nodes = nodes_of(demo, 5);
  kill(parent, SIGKILL);
  EXPECT_EQ(wait_for(parent), 128 + SIGKILL);
  EXPECT_TRUE(eventually([&] { return none_runs(nodes); }));
}

TEST_F(Up, has_pages_and_signs_a_vendor_in_by_a_link_that_only_reads) {
  ASSERT_EQ(up_alone({"--voters", "1", "--learners", "0"}).exit, 0);
  const Ended ended = as("vendor-b", {"page"});
  ASSERT_EQ(ended.exit, 0) << ended.err;
  const std::string before_token = "/#/sign-in/";
  const std::size_t at = ended.out.find(before_token);
  ASSERT_NE(at, std::string::npos) << ended.out;
  const std::string token = ended.out.substr(at + before_token.size(), 43);
  EXPECT_EQ(ended.out, ended.out.substr(0, at) + before_token + token + "\n");

  node::HttpClientOptions options;
  options.url = ended.out.substr(0, at);
  auto browser = node::HttpClient::make(std::move(options)).value();
  const auto page = browser.get("/", {{"Accept", "text/html"}}).value();
  EXPECT_EQ(page.headers.at("content-type"), "text/html; charset=utf-8");
  const auto whose = browser.get("/v1/whoami", {{"Authorization", "Bearer " + token}}).value();
  EXPECT_EQ(value_at(whose.body, "/name"), "vendor-b");
  EXPECT_EQ(value_at(whose.body, "/usage"), "audit");

  // The key is there now.
  const std::string keys = as("vendor-b", {"key", "list"}).out;
  EXPECT_EQ(as("vendor-b", {"page"}).exit, 0);
  EXPECT_EQ(as("vendor-b", {"key", "list"}).out, keys);

  // A revoked key cannot be registered again, so each revocation leads to a new one.
  std::string envelope_id;
  for (const char* name : {"audit", "audit-2"}) {
    const std::string key = value_at(as("vendor-b", {"key", "show", name, "--json"}).out, "/key");
    const Ended revoked = as("vendor-b", {"submit", "key", "revoke", key, "--reason", "leaked", "--json"});
    ASSERT_EQ(revoked.exit, 0) << revoked.err;
    envelope_id = value_at(revoked.out, "/envelope");
    const Ended renewed = as("vendor-b", {"page"});
    EXPECT_EQ(renewed.exit, 0) << renewed.err;
  }

  // Resubmitting a final envelope returns its result only with valid signatures.
  const Ended shown = as("vendor-b", {"show", envelope_id, "--json"});
  std::string envelope(crypto::as_text(crypto::from_base64url(value_at(shown.out, "/bytes")).value()));
  const auto resubmit = [&] {
    return browser.post("/v1/records", "application/octet-stream", envelope).value();
  };
  EXPECT_EQ(resubmit().status, 200);
  envelope.back() ^= 1;  // the last byte of the signature
  EXPECT_EQ(value_at(resubmit().body, "/code"), "E_SIG");
}

// An operator's edits were lost at each start: the files were written again from cluster.json.
TEST_F(Up, keeps_what_an_operator_wrote) {
  ASSERT_EQ(up_alone({"--voters", "2", "--learners", "0"}).exit, 0);
  ASSERT_EQ(run({"down", "--dir", net()}, variables()).exit, 0);
  const std::string config = net() + "/1/node.toml";
  const std::string peer_port = value_at(read_text(net() + "/cluster.json"), "/nodes/0/peers_port");
  const std::string peer_config = read_text(net() + "/2/node.toml");
  ASSERT_NE(peer_config.find("\"127.0.0.1:" + peer_port + "\""), std::string::npos) << peer_config;
  write_text(config, read_text(config) + "\n[log]\nlevel = \"warn\"  # less of it\n");
  const std::string aliases = net() + "/homes/provider/aliases.json";
  write_text(aliases, "{\"me\": \"919900000000000091\"}");

  const Ended again = up_alone({"--voters", "2"});
  ASSERT_EQ(again.exit, 0) << again.err;
  EXPECT_NE(read_text(config).find("level = \"warn\"  # less of it"), std::string::npos);
  EXPECT_EQ(read_text(net() + "/2/node.toml"), peer_config);
  EXPECT_EQ(read_text(aliases), "{\"me\": \"919900000000000091\"}");
}

// A port that somebody else took meanwhile, and one that the operator chose: files and homes follow.
TEST_F(Up, moves_ports_and_nothing_else) {
  ASSERT_EQ(up_alone({"--voters", "2", "--learners", "0"}).exit, 0);
  ASSERT_EQ(run({"down", "--dir", net()}, variables()).exit, 0);
  const std::string cluster = read_text(net() + "/cluster.json");
  const auto address = [&](const std::string& pointer) {
    return "\"127.0.0.1:" + value_at(cluster, pointer) + "\"";
  };
  const std::string config = net() + "/1/node.toml";
  std::string text = "# mine\n" + read_text(config);

  const ListeningSocket taken(
      static_cast<std::uint16_t>(std::stoul(value_at(cluster, "/nodes/1/peers_port"))));
  ASSERT_TRUE(taken.listens());
  const std::string chosen = std::to_string(ListeningSocket(0).port());
  const std::string http = address("/nodes/0/http_port");
  text.replace(text.find(http), http.size(), "\"127.0.0.1:" + chosen + "\"");
  write_text(config, text);

  const Ended again = up_alone();
  ASSERT_EQ(again.exit, 0) << again.err;
  const std::string moved = read_text(config);
  EXPECT_TRUE(moved.starts_with("# mine\n"));
  EXPECT_NE(moved.find("\"127.0.0.1:" + chosen + "\""), std::string::npos);
  EXPECT_EQ(moved.find(address("/nodes/1/peers_port")), std::string::npos) << moved;
  const Ended status = run({"status", "--json"}, variables("exchange-a"));
  EXPECT_EQ(value_at(status.out, "/node"), "1") << status.err;
}

TEST_F(Up, gives_more_learners_to_provincial_regulators) {
  if (kSanitized) GTEST_SKIP() << "eleven processes, and no sanitizer finds more in them than in five";
  ASSERT_EQ(up_alone({"--voters", "5", "--learners", "6"}).exit, 0);
  const std::string asset = submit_asset("Bus GPS");
  EXPECT_FALSE(asset.empty());
  const Ended status = run({"status", "--json"}, variables("provider"));
  EXPECT_EQ(value_at(status.out, "/voters_up"), "5") << status.err;
  EXPECT_EQ(value_at(status.out, "/learners_up"), "6");
  EXPECT_TRUE(eventually([&] {
    return run({"show", asset, "--json"}, variables("regulator-04")).exit == 0;
  }));
}

// Somebody who is quicker than the last node: it is told from the log of the first that ports were settled.
TEST_F(Up, moves_a_port_that_was_taken_while_nodes_started) {
  constexpr int kTries = 10;
  ASSERT_EQ(up_alone({"--voters", "3", "--learners", "1"}).exit, 0);
  for (int tried = 0; tried < kTries; ++tried) {
    ASSERT_EQ(run({"down", "--dir", net()}, variables()).exit, 0);
    const std::string first_log = net() + "/1/node.log";
    const auto port = static_cast<std::uint16_t>(
        std::stoul(value_at(read_text(net() + "/cluster.json"), "/nodes/3/http_port")));
    std::filesystem::remove(first_log);
    auto taken = std::async(std::launch::async, [&] {
      EXPECT_TRUE(eventually([&] { return std::filesystem::exists(first_log); }));
      return std::make_unique<ListeningSocket>(port);
    });
    const Ended again = up_alone();
    ASSERT_EQ(again.exit, 0) << again.err;
    if (!taken.get()->listens()) continue;  // the node was quicker
    EXPECT_NE(again.err.find("port " + std::to_string(port) + " changed to "), std::string::npos)
        << again.err;
    return;
  }
  GTEST_SKIP() << "the node was quicker each time";
}

TEST_F(Up, founds_in_an_empty_directory_only) {
  std::filesystem::create_directory(net());
  write_text(net() + "/letter.txt", "mine");
  const Ended refused = up_alone();
  EXPECT_EQ(refused.exit, 9);
  EXPECT_NE(refused.err.find("letter.txt"), std::string::npos) << refused.err;
  const auto names = std::filesystem::directory_iterator(net());
  EXPECT_EQ(std::distance(begin(names), end(names)), 1) << "nothing was put beside it";
}

// It failed half-way, for want of a name that `up` has no option for.
TEST_F(Up, founds_nothing_that_could_be_taken_for_business) {
  const Ended refused = up_alone({"--profile", "production"});
  EXPECT_EQ(refused.exit, 2);
  EXPECT_NE(refused.err.find("--clock scripted"), std::string::npos) << refused.err;
  EXPECT_FALSE(std::filesystem::exists(net()));
}

TEST_F(Up, interrupted_while_it_founds_takes_back_what_it_made) {
  constexpr int kTriesMax = 50;
  bool founds = false;  // it takes a tenth of a second, and may be done before the signal comes
  for (int tries = 0; tries < kTriesMax && !founds; ++tries) {
    std::filesystem::remove_all(net());
    const pid_t founding = start({"up", "--dir", net()}, variables());
    while (!std::filesystem::exists(net() + "/genesis.draft.json") && is_running(founding)) {
    }
    kill(founding, SIGINT);
    EXPECT_EQ(wait_for(founding), 130);
    founds = !std::filesystem::exists(net() + "/cluster.json");
  }
  ASSERT_TRUE(founds);
  EXPECT_FALSE(std::filesystem::exists(net() + "/homes"));
  EXPECT_EQ(up_alone({"--voters", "1", "--learners", "0"}).exit, 0) << "and the next one founds";
}

// Who tries it where a home is goes on to act in that one; what is suggested next went to its chain.
TEST_F(Up, leaves_the_home_of_whoever_tries_it_selected) {
  std::filesystem::create_directories(variables().at("CIRCULA_HOME"));
  write_text(variables().at("CIRCULA_HOME") + "/settings.json", R"({"name": "Somebody", "oid": "x"})");
  const Ended up = up_alone({"--voters", "1", "--learners", "0"});
  ASSERT_EQ(up.exit, 0) << up.err;
  EXPECT_NE(up.err.find("still use your existing home"), std::string::npos) << up.err;
  EXPECT_NE(up.out.find("--home " + net() + "/homes/provider"), std::string::npos) << up.out;
  EXPECT_EQ(read_text(variables().at("CIRCULA_HOME") + "/contexts.json").find("current"), std::string::npos);
}

TEST_F(Up, does_not_found_a_consortium_twice) {
  ASSERT_EQ(up_alone({"--voters", "1", "--learners", "0"}).exit, 0);
  const Ended other = up_alone({"--voters", "4"});
  EXPECT_EQ(other.exit, 2);
  EXPECT_NE(other.err.find("founded with --voters 1, not 4"), std::string::npos) << other.err;
  const Ended same = up_alone({"--voters", "1"});
  EXPECT_EQ(same.exit, 0) << same.err;
  for (const char* stopped : {"1 node", "0 nodes"}) {
    const Ended down = run({"down", "--dir", net()}, variables());
    EXPECT_EQ(down.exit, 0);
    EXPECT_TRUE(down.out.starts_with(std::string(stopped))) << down.out;
  }
}

}  // namespace
}  // namespace circula::e2e
