// While clients write all the time, a voter is added, one removed and one replaced. No write fails, none is
// lost, and the pauses are told.
#include <algorithm>

#include "cli/consortium/cluster.h"
#include "crypto/key_file.h"
#include "demo/bench/bench_workload.h"
#include "node/http/http_client.h"
#include "tests/e2e/client_load.h"
#include "tests/e2e/consortium.h"
#include "tests/patience.h"

namespace circula::e2e {
namespace {

using std::chrono::milliseconds;

class ChangingMembers : public Consortium {
 protected:
  // A load that saturates a busy machine keeps the new nodes from catching up.
  static inline const std::size_t kClients = soaks() ? 8 : 3;
  static inline const milliseconds kPace{soaks() ? 50 : 200};
  static inline const std::uint64_t kBetween = soaks() ? 300 : 30;  // records acknowledged around each change
  static constexpr milliseconds kPauseMax{3'000};  // as after the leader's end, where speed is judged

  void SetUp() override {
    bring_up();
    std::vector<ledger::KeyHandle> keys;
    for (const std::string& file : cli::key_files_of_cluster(net())) {
      auto key = crypto::read_key_file(file, "");
      ASSERT_TRUE(key) << file;
      keys.push_back(std::move(*key));
    }
    const auto cluster = cli::read_cluster(net());
    ASSERT_TRUE(cluster);
    stays_ = {cluster->nodes[0].url(), cluster->nodes[1].url()};
    auto client = node::HttpClient::make({.url = stays_[0]});
    ASSERT_TRUE(client);
    auto made = cli::BenchWorkload::make(std::move(keys), "asset", 1, *client);
    ASSERT_TRUE(made) << made.error().detail;
    workload_.emplace(std::move(*made));
    load_.emplace(stays_, *workload_, scratch_.path().string(), ClientPlan{kClients, 1, kPace, soaks()});
  }
  void TearDown() override {
    if (load_) load_->stop();
    Consortium::TearDown();
  }

  // A change of members as its officers make it; until it is in force.
  void change(std::vector<std::string> words, const std::vector<std::string>& officers,
              const std::string& member, bool votes) {
    const std::string draft = file("change.json");
    words.insert(words.end(), {"-o", draft});
    for (const std::string& officer : officers) {
      if (officer != officers.front()) words.insert(words.end(), {"--signer", "@" + officer});
    }
    const Ended drafted = as(officers.front(), words);
    ASSERT_EQ(drafted.exit, 0) << drafted.err;
    for (const std::string& officer : officers) sign(officer, draft);
    const Ended sent = as(officers.front(), {"submit", draft, "--json"});
    ASSERT_EQ(sent.exit, 0) << sent.err << sent.out;
    const std::string line = "  " + member + "  voter";
    ASSERT_TRUE(eventually([&] {
      const Ended listed = run({"voter", "list"}, variables());
      return (listed.out.find(line) != std::string::npos) == votes &&
             listed.out.find("Pending change") == std::string::npos;
    })) << run({"voter", "list"}, variables()).out;
    ASSERT_TRUE(load_->wait_for_acknowledgements(kBetween, kPatience));
  }

  std::vector<std::string> stays_;
  std::optional<cli::BenchWorkload> workload_;
  std::optional<ClientLoad> load_;
};

TEST_F(ChangingMembers, under_load_fails_no_write) {
  ASSERT_TRUE(load_->wait_for_acknowledgements(kBetween, kPatience));
  const Invited added = invite_and_join("exchange-d");
  const Invited replacement = invite_and_join("exchange-d");
  // Or the two would never find each other.
  const std::string address = value_at(read_text(added.invite), "/view/address");
  EXPECT_FALSE(address.empty());
  EXPECT_NE(value_at(read_text(replacement.invite), "/view/neighbours").find(address), std::string::npos);
  for (const Invited& node : {added, replacement}) {
    ASSERT_TRUE(eventually([&] { return status(node.url, "/ready") == "true"; })) << read_text(node.log);
  }
  ASSERT_NO_FATAL_FAILURE(change({"voter", "add", added.invite, "--vote"},
                                 {"exchange-d", "exchange-a", "exchange-b"}, status(added.url, "/node"),
                                 true));
  ASSERT_NO_FATAL_FAILURE(
      change({"voter", "remove", "3"}, {"exchange-a", "exchange-b", "exchange-c", "exchange-d"}, "3", false));
  ASSERT_NO_FATAL_FAILURE(change({"voter", "replace", "4", replacement.invite}, {"exchange-d", "exchange-a"},
                                 status(replacement.url, "/node"), true));
  load_->stop();

  EXPECT_TRUE(load_->problems().empty()) << load_->problems().front();
  std::vector<Acknowledgement> heard = load_->acknowledgements();
  std::ranges::sort(heard, {}, &Acknowledgement::heard);
  auto longest = SteadyTime::duration::zero();
  for (std::size_t at = 1; at < heard.size(); ++at)
    longest = std::max(longest, heard[at].heard - heard[at - 1].heard);
  const auto pause = std::chrono::duration_cast<milliseconds>(longest);
  std::printf("%zu records, the longest pause %lld ms\n", heard.size(),
              static_cast<long long>(pause.count()));
  if (soaks()) {
    EXPECT_LE(pause, kPauseMax);
  }

  const auto sent = read_sent(load_->sent_files());
  const auto acknowledged = read_acknowledged(load_->acknowledged_files());
  EXPECT_EQ(sent.size(), acknowledged.size()) << "a write has failed";
  const std::uint64_t newest = load_->newest()->line.index;
  for (const std::string& url : {stays_[0], stays_[1], added.url, replacement.url}) {
    ASSERT_TRUE(eventually([&] { return std::stoull("0" + status(url, "/checkpoint/size")) > newest; }));
    const LogFindings findings = compare(read_log(url, newest + 1), acknowledged, sent);
    EXPECT_EQ(findings.count, 0U) << url << ": " << findings.first.front();
  }
}

}  // namespace
}  // namespace circula::e2e
