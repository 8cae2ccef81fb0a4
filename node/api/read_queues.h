// The queues on which reads run (docs/reference/api.md, "Read queues"). Each has its own threads, so a scan delays neither the
// network threads nor the small reads that precede a submission. A read's processor time is charged to its payer.
//
// Thread rule: as FairQueue.
#pragma once

#include <deque>

#include "node/api/backend.h"
#include "node/http/http_message.h"
#include "node/runtime/fair_queue.h"

namespace circula::node::api {

enum class ReadQueue : std::uint8_t {
  kLookup,     // one subject, record, receipt or entry
  kDirectory,  // the lists of organisations and keys, which clients need to draft a record
  kScan,       // all other lists, histories and blocks
  kEvents,     // event streams and long polls
  kReport,     // aggregates over much of the ledger
  kViews,      // searches, lists and figures from the views
  kTasks,      // reads that start from the views, and then run rules or the import planner
  kDryRun,
};

[[nodiscard]] Payer payer_of(const Backend& backend, const Request& request);

class ReadQueues {
 public:
  explicit ReadQueues(Backend& backend);

  // Runs `read`, or responds with E_QUOTA if the queue is full or the payer's budget is exhausted, and with
  // E_UNAVAILABLE if `read` throws. A budget never refuses an urgent read, nor a lookup: a revocation needs them.
  void post(ReadQueue queue, const Request& request, const std::function<void(Response)>& respond,
            std::function<void()> read, bool is_urgent = false);
  void stop();
  [[nodiscard]] std::string metrics() const;  // Prometheus text format

 private:
  Backend& backend_;
  std::deque<FairQueue> queues_;  // indexed by ReadQueue
};

}  // namespace circula::node::api
