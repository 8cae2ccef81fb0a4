// A node for tests of the interfaces: a TestChain that takes what is submitted as far as the test says, with
// real blocks, entries, proofs and checkpoints.
#pragma once

#include <condition_variable>
#include <list>
#include <mutex>
#include <thread>

#include "node/api/backend.h"
#include "tests/ledger/test_chain.h"

namespace circula::node::testing {

class FakeBackend final : public Backend {
 public:
  using Chain = ledger::testing::TestChain;
  // How far an envelope goes by itself.
  enum class Goes : std::uint8_t { kPool, kOrdered, kFinal };

  explicit FakeBackend(Chain& chain);
  FakeBackend(const FakeBackend&) = delete;
  FakeBackend& operator=(const FakeBackend&) = delete;
  ~FakeBackend() override;

  // The rest is for the test's thread, while the server runs.
  Goes goes = Goes::kFinal;
  std::optional<ledger::Error> refuses;  // every submission
  std::optional<UserMessage> why_not_ready;
  // The views' thread reads the status at any time, so change the next three only through this.
  void change_status(const std::function<void()>& change) {
    const std::lock_guard lock(mutex_);
    change();
  }
  std::string why_not_leader, why_not_final;
  std::vector<NodeStatus::Peer> peers{
      {.node_id = 1, .role = "voter", .up = true, .program = "1.2.3", .rules = 2},
      {.node_id = 2, .role = "learner", .up = true, .address = "127.0.0.1:7402"}};
  Health health_now;
  bool is_alive = true;
  std::atomic<std::uint64_t> history_lacks_before{0};
  std::vector<unsigned> cosigners;           // of the next checkpoints; empty: who votes
  std::atomic<bool> blocks_dry_runs{false};  // notify after clearing it
  mutable std::atomic<unsigned> dry_runs_begun{0};
  std::atomic<bool> fails_reads{false};  // of subjects and blocks
  mutable std::atomic<bool> state_damaged{false};
  std::atomic<bool> blocks_asset_lists{false};  // notify after clearing it
  mutable std::atomic<unsigned> asset_lists_begun{0};
  // Called on the reader's thread before each read of a subject.
  std::atomic<const std::function<void(const ledger::SubjectKey&)>*> before_read{nullptr};
  // Executes a block and makes a final checkpoint over it.
  ledger::ExecutedBlock run(const std::vector<ledger::EnvelopePtr>& bodies);
  void order_pool();
  void finalise();
  // Returns when a client waits for entries.
  void await_waiting() const;

  [[nodiscard]] std::size_t blocks_read() const;

  [[nodiscard]] const ledger::Genesis& genesis() const override { return chain_.genesis(); }
  [[nodiscard]] const ledger::LogIndex& index() const override { return chain_.ledger().index(); }
  [[nodiscard]] NodeStatus status() const override;
  [[nodiscard]] Health health() const override { return health_now; }
  [[nodiscard]] FinalCheckpoint final_checkpoint() const override;
  [[nodiscard]] std::vector<Rejection> rejections() const override;
  [[nodiscard]] std::vector<HeldEvidence> evidence() const override {
    return {{std::string(64, 'a'), "headers", 3, "signed two blocks for height 4 and term 2"}};
  }
  [[nodiscard]] ledger::Result<std::string> evidence_file(const std::string& id) const override {
    if (id != std::string(64, 'a')) return ledger::error(ledger::Code::E_NOT_FOUND, "there is none", "id");
    return std::string("{\"format\":\"circula-evidence-2\"}\n");
  }
  [[nodiscard]] ledger::Result<std::string> voters_file() const override;
  [[nodiscard]] ledger::Result<std::optional<Bytes>> stored_block(std::uint64_t height) const override;
  [[nodiscard]] std::string metrics() const override { return "circula_blocks_total 3\n"; }
  [[nodiscard]] bool alive() const override { return is_alive; }
  [[nodiscard]] std::optional<UserMessage> not_ready() const override { return why_not_ready; }
  [[nodiscard]] bool is_state_damaged() const override { return state_damaged; }
  [[nodiscard]] std::uint64_t lacks_before() const override { return history_lacks_before; }
  void submit(Bytes envelope, WaitFor wait, std::chrono::milliseconds timeout,
              std::function<void(EnvelopeStatus)> done) override;
  void agree_on_rules(ledger::proto::RulesInForce rules,
                      std::function<void(ledger::Result<void>)> done) override;
  void status_of(const Digest& id, std::function<void(EnvelopeStatus)> done) override;
  [[nodiscard]] ledger::Result<std::vector<ledger::DryRun>> dry_run(
      const ledger::Envelope& envelope, bool explains,
      const ledger::MonthlyContracts& monthly) const override;
  [[nodiscard]] Budgets& budgets() override { return budgets_; }
  [[nodiscard]] ledger::Result<std::optional<ledger::Subject>> subject(
      const ledger::SubjectKey& key) const override {
    if (const auto* hook = before_read.load()) (*hook)(key);
    if (!fails_reads) return chain_.ledger().subject(key);
    state_damaged = true;
    return ledger::error(ledger::Code::E_STORAGE_CORRUPT, "/srv/ledger/state/1.sst");
  }
  [[nodiscard]] ledger::SubjectReader reader() const override {
    return [this, read = chain_.ledger().reader()](const ledger::SubjectKey& key) {
      return subject(key) ? read(key) : subject(key);
    };
  }
  [[nodiscard]] ledger::Result<ledger::Subjects> subjects(std::string_view prefix, std::string_view after,
                                                          std::size_t limit) const override {
    if (prefix == "asset/") {
      ++asset_lists_begun;
      blocks_asset_lists.wait(true);
    }
    return chain_.ledger().subjects(prefix, after, limit);
  }
  void proven(std::vector<ledger::SubjectKey> keys, const Payer& payer, std::chrono::milliseconds timeout,
              std::function<void(ledger::Result<ProvenState>)> done) override;
  // Until it is told otherwise it is up to date.
  void catch_up(std::chrono::milliseconds /*timeout*/,
                std::function<void(ledger::Result<void>)> done) override {
    done(caught_up);
  }
  ledger::Result<void> caught_up;
  void wait_for_entries(std::uint64_t size, std::chrono::milliseconds timeout,
                        std::function<void(std::uint64_t)> done) override;

 private:
  struct Waiting {
    std::uint64_t size;
    std::chrono::steady_clock::time_point deadline;
    std::function<void(std::uint64_t)> done;
  };
  void note_executed();
  void finalise_locked();
  [[nodiscard]] EnvelopeStatus status_locked(const Digest& id) const;
  [[nodiscard]] EnvelopeStatus take_locked(Bytes bytes);
  void wake_waiting();

  Chain& chain_;
  mutable std::mutex mutex_;  // guards all below, and execution
  std::vector<ledger::EnvelopePtr> pool_;
  // As the node tells it. The test's thread may execute blocks of the chain itself, and then has finalise() note it.
  struct Executed {
    std::uint64_t height = 0, time_ms = 0, log_size = 0;
    unsigned rules = 0;
  };
  Executed executed_;
  FinalCheckpoint checkpoint_;
  std::optional<NodeStatus::AgreedRules> agreed_rules_;
  std::vector<Rejection> rejections_;
  std::list<Waiting> waiting_;
  Budgets budgets_;
  mutable std::size_t blocks_read_ = 0;
  bool stopping_ = false;
  std::condition_variable changed_;
  std::thread waker_;
};

}  // namespace circula::node::testing
