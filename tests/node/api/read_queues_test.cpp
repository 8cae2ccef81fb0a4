// Lists once ran on the network threads, where 32 readers delayed submissions and /livez by many seconds.
#include <pthread.h>

#include <algorithm>
#include <latch>

#include "crypto/encoding.h"
#include "tests/node/api_server.h"
#include "tests/patience.h"

namespace circula::node {
namespace {

// Every scan thread that one client may use is blocked, and 64 more lists wait.
class FullScanQueue : public testing::ApiServer {
 protected:
  void SetUp() override {
    const unsigned threads = std::clamp(std::thread::hardware_concurrency() / 2, 2U, 4U) - 1;
    backend.blocks_asset_lists = true;
    start_readers(threads);
    ASSERT_TRUE(eventually([&] { return backend.asset_lists_begun == threads; }));
    start_readers(64);
    ASSERT_TRUE(eventually([&] { return has_metric("circula_reads_waiting{queue=\"scan\"} 64"); }));
  }
  void TearDown() override {
    backend.blocks_asset_lists = false;
    backend.blocks_asset_lists.notify_all();
    for (std::thread& reader : readers_) reader.join();
  }
  bool has_metric(const std::string& line) {
    return get_as_operator("/metrics").body.find(line) != std::string::npos;
  }

  const std::string organisation = "org/" + chain.oid("exchange");

 private:
  void start_readers(unsigned count) {
    for (unsigned n = 0; n < count; ++n) {
      readers_.emplace_back([this] {
        auto client = HttpClient::make({.url = server->origin(), .timeout = kPatience}).value();
        EXPECT_EQ(client.get("/v1/subjects?prefix=asset/&view=1").value().status, 200);
      });
    }
  }

  std::vector<std::thread> readers_;
};

TEST_F(FullScanQueue, rejects_every_kind_of_scan_with_429) {
  for (const std::string& path :
       std::vector<std::string>{"/v1/subjects?prefix=product/", "/v1/entries", "/v1/entries/0/proof",
                                "/v1/events?type=33", "/v1/blocks/0", "/tile/0/000.p/1", "/v1/voters",
                                "/v1/history/" + organisation, "/v1/proofs/" + organisation + "?history=1"}) {
    const Reply reply = get(path);
    ASSERT_EQ(reply.status, 429) << path;
    EXPECT_EQ(reply.headers.at("retry-after"), "1");
  }
  EXPECT_EQ(get("/v1/entries", "", {{"Ledger-Min-Seq", "latest"}}).code(), "E_QUOTA");
  EXPECT_TRUE(has_metric("circula_reads_rejected_total{queue=\"scan\"} 10"));
}

TEST_F(FullScanQueue, does_not_delay_probes_subscribers_or_any_step_of_a_submission) {
  for (const std::string& path :
       std::vector<std::string>{"/livez", "/readyz", "/v1/status", "/v1/clock", "/v1/events?wait_ms=1",
                                "/v1/subjects?prefix=org/&view=1", "/v1/subjects?prefix=key/&view=1",
                                "/v1/subjects/" + organisation, "/v1/proofs/" + organisation})
    EXPECT_EQ(get(path).status, 200) << path;
  const ledger::EnvelopePtr envelope = chain.envelope({registration("newcomer", 500)});
  EXPECT_EQ(post("/v1/dryrun", envelope->bytes(), "exchange").status, 200);
  EXPECT_EQ(post("/v1/records", envelope->bytes()).status, 201);
  const std::string path = "/v1/records/" + crypto::to_hex(envelope->id().view());
  EXPECT_EQ(get(path + "/status").status, 200);
  EXPECT_EQ(get(path + "/receipt", "exchange").status, 200);
}

class ViewQueries : public testing::ApiServer {
 protected:
  // The hook runs before each read of a subject on the queue of tasks.
  void hook_into_tasks(const std::function<void(const ledger::SubjectKey&)>& hook) {
    hook_ = [hook](const ledger::SubjectKey& key) {
      std::array<char, 16> thread{};
      pthread_getname_np(pthread_self(), thread.data(), thread.size());
      if (std::string_view(thread.data()) == "read-tasks") hook(key);
    };
    backend.before_read = &hook_;
  }
  void TearDown() override { serve(false); }  // ends the threads that can call the hook

 private:
  std::function<void(const ledger::SubjectKey&)> hook_;
};

TEST_F(ViewQueries, a_slow_task_rule_delays_neither_the_views_nor_other_clients) {
  std::atomic<int> begun = 0;
  std::latch released(1);
  hook_into_tasks([&](const ledger::SubjectKey& key) {
    const bool starts_rules = key == ledger::config_key("chain");
    if (starts_rules && ++begun == 1) released.wait();
  });
  const std::jthread slow([this] {
    auto client = HttpClient::make({.url = server->origin(), .timeout = kPatience}).value();
    EXPECT_EQ(client.get("/v1/tasks").value().status, 200);
  });
  EXPECT_TRUE(eventually([&] { return begun > 0; }));
  (void)record(registration("newcomer", 500));
  EXPECT_EQ(get("/v1/browse").status, 200);
  EXPECT_EQ(get("/v1/tasks", "exchange").status, 200);
  released.count_down();
}

TEST_F(ViewQueries, an_exception_fails_only_its_request) {
  hook_into_tasks([](const ledger::SubjectKey&) { throw std::runtime_error("planted"); });
  EXPECT_EQ(get("/v1/tasks", "exchange").code(), "E_UNAVAILABLE");
  backend.before_read = nullptr;
  (void)record(registration("newcomer", 500));
  EXPECT_EQ(get("/v1/tasks").status, 200);
}

}  // namespace
}  // namespace circula::node
