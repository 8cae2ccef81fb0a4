// The counters and histograms that the daemon updates as events happen. It computes the other metrics for each scrape.
#pragma once

#include <deque>
#include <map>

#include "ledger/ledger.h"
#include "node/runtime/metrics.h"

namespace circula::node {

// Times the envelopes that clients submit to this node, whether or not they wait for the result.
// Thread rule: belongs to the replica's thread.
class SubmissionTimer {
 public:
  explicit SubmissionTimer(prometheus::Registry& registry);

  // A resubmitted envelope keeps its first arrival time.
  void admitted(const crypto::Digest& envelope_id, Instant arrival);
  void expired(const crypto::Digest& envelope_id) { pending_.erase(envelope_id); }
  void ordered(const ledger::ExecutedBlock& block);
  void final_up_to(std::uint64_t height);

 private:
  static constexpr std::size_t kTimedMax = 65'536;  // in each stage; further envelopes go unmeasured
  struct Ordered {
    std::uint64_t height;
    Instant arrival;
  };

  prometheus::Histogram& to_order_;
  prometheus::Histogram& to_finality_;
  std::map<crypto::Digest, Instant> pending_;
  std::deque<Ordered> ordered_;
};

// Thread rule: any thread, except for `submissions`.
struct DaemonMetrics {
  DaemonMetrics();

  prometheus::Registry registry;
  prometheus::Counter& blocks_executed;
  prometheus::Counter& elections_won;
  prometheus::Histogram& chain_syncs;
  prometheus::Histogram& meta_syncs;
  SubmissionTimer submissions;
};

}  // namespace circula::node
