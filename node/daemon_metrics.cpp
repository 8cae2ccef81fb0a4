#include "node/daemon_metrics.h"

namespace circula::node {
namespace {

prometheus::Histogram& sync_series(prometheus::Registry& registry, const char* store) {
  return duration_series(
      histogram_family(registry, "circula_sync_duration_seconds", "Duration of synced writes."),
      {{"store", store}});
}

}  // namespace

DaemonMetrics::DaemonMetrics()
    : blocks_executed(counter_family(registry, "circula_blocks_executed_total", "Executed blocks.").Add({})),
      elections_won(counter_family(registry, "circula_elections_won_total",
                                   "Terms in which this node became the leader.")
                        .Add({})),
      chain_syncs(sync_series(registry, "chain")),
      meta_syncs(sync_series(registry, "meta")),
      submissions(registry) {}

SubmissionTimer::SubmissionTimer(prometheus::Registry& registry)
    : to_order_(duration_series(
          histogram_family(registry, "circula_time_to_order_seconds", "Time from submission to execution."))),
      to_finality_(duration_series(histogram_family(registry, "circula_time_to_finality_seconds",
                                                    "Time from submission to finality."))) {}

void SubmissionTimer::admitted(const crypto::Digest& envelope_id, Instant arrival) {
  // Evict rather than skip, so that envelopes that are never ordered cannot occupy the table for good.
  if (pending_.size() == kTimedMax) {
    const auto neighbour = pending_.upper_bound(envelope_id);
    pending_.erase(neighbour == pending_.end() ? pending_.begin() : neighbour);
  }
  pending_.emplace(envelope_id, arrival);
}

void SubmissionTimer::ordered(const ledger::ExecutedBlock& block) {
  for (const ledger::RecordOutcome& outcome : block.outcomes) {
    const auto timed = pending_.extract(outcome.envelope_id);
    if (timed.empty()) continue;
    to_order_.Observe(seconds_since(timed.mapped()));
    if (ordered_.size() < kTimedMax) ordered_.push_back({block.height, timed.mapped()});
  }
}

void SubmissionTimer::final_up_to(std::uint64_t height) {
  for (; !ordered_.empty() && ordered_.front().height <= height; ordered_.pop_front())
    to_finality_.Observe(seconds_since(ordered_.front().arrival));
}

}  // namespace circula::node
