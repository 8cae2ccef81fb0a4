// Submits final checkpoints to outside witnesses, and provides their cosignatures to the API. Consensus never waits for it.
//
// Cosignatures combine only on the same checkpoint, so submission proceeds in rounds. A round offers one checkpoint to
// every witness that is not backing off, and waits for those that responded to their previous request. For the same
// reason, all witnesses share one interval.
//
// Thread rule: public functions may be called from any thread. One worker owns the state. Each HTTP request runs on a
// detached thread, because a DNS lookup cannot be cancelled and must not delay stop().
// Crash rule: cosignatures are saved after each round, at most once a second. Lost ones are requested again.
#pragma once

#include <prometheus/gauge.h>

#include <atomic>
#include <filesystem>
#include <functional>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "crypto/checkpoint.h"
#include "ledger/state/log_index.h"
#include "node/runtime/metrics.h"
#include "node/runtime/worker.h"
#include "node/witness/add_checkpoint.h"
#include "node/witness/backoff.h"
#include "node/witness/witnessed_notes.h"

namespace circula::node {

class WitnessService {
 public:
  // All of these must stay valid until stop() returns.
  struct Log {
    const ledger::LogIndex& index;
    const crypto::SigningKey& key;
    // The newest final checkpoint, with the voters' lines only. Empty while `index` does not cover it.
    std::function<std::string()> final_note;
  };
  using Done = std::function<void(const ledger::Result<std::string>& note)>;

  WitnessService(const std::vector<WitnessConfig>& witnesses, std::chrono::seconds interval, Log log,
                 std::filesystem::path file);
  ~WitnessService() { stop(); }
  WitnessService(const WitnessService&) = delete;
  WitnessService& operator=(const WitnessService&) = delete;

  void stop();
  [[nodiscard]] const std::vector<crypto::VerifierKey>& keys() const { return keys_; }
  [[nodiscard]] std::string metrics() const { return metrics_text(registry_); }
  // Calls back with a checkpoint of at least `size` entries that satisfies the quorum, or with E_UNAVAILABLE at the
  // timeout. E_QUOTA if too many callers are waiting.
  void wait_for(std::uint64_t size, WitnessQuorum quorum, std::chrono::milliseconds timeout, Done done);

 private:
  struct Witness {
    std::shared_ptr<HttpClient> client;  // shared with the request in flight
    std::string path;
    prometheus::Gauge& up;
    prometheus::Gauge& cosigned_size;
    std::vector<prometheus::Counter*> results = {};  // by WitnessResult
    std::uint64_t old_size = 0;                      // of its latest checkpoint, as far as this node knows
    std::optional<WitnessResult> last_result = {};
    WitnessBackoff backoff = {};
    bool is_busy = false;
  };
  struct Submission {
    std::size_t witness;
    crypto::Checkpoint checkpoint;
    crypto::Note final_note;
    unsigned attempt = 1;
  };
  struct Waiter {
    std::uint64_t size;
    WitnessQuorum quorum;
    std::uint64_t deadline_ms;
    Done done;
  };

  void add_witness(const WitnessConfig& config);
  void start_round_if_due();
  void submit(const Submission& submission);
  void on_response(Submission submission, const WitnessResponse& response);
  void report(std::size_t number, const WitnessResponse& response, std::uint64_t delay_s);
  void release_waiters();
  [[nodiscard]] ledger::Error timeout_error(const Waiter& waiter) const;
  [[nodiscard]] std::uint64_t cosigned_by(std::size_t witness) const;
  void load(std::uint64_t log_size);
  void save();

  const std::uint64_t interval_ms_;
  const Log log_;
  const std::filesystem::path file_;
  std::vector<crypto::VerifierKey> keys_;
  prometheus::Registry registry_;

  std::vector<Witness> witnesses_;
  WitnessedNotes notes_;
  bool is_loaded_ = false, is_saved_ = true;
  std::uint64_t next_round_ms_ = 0, next_save_ms_ = 0;

  Mutex waiters_mutex_;
  std::list<Waiter> waiters_ CIRCULA_GUARDED_BY(waiters_mutex_);

  std::atomic<bool> is_running_ = false;
  std::shared_ptr<Worker> worker_;  // shared with the requests in flight; it runs no task after stop()
};

}  // namespace circula::node
