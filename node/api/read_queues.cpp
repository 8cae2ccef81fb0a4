#include "node/api/read_queues.h"

#include <prometheus/counter.h>
#include <prometheus/gauge.h>
#include <prometheus/registry.h>
#include <prometheus/text_serializer.h>

#include <algorithm>

#include "node/http/http_server.h"
#include "node/runtime/clock.h"
#include "node/runtime/event_log.h"

namespace circula::node::api {
namespace {

struct ReadQueueRow {
  const char* name;
  unsigned threads_min, threads_max;  // between them, half of the cores
  std::size_t capacity;
};

// In the order of ReadQueue. A full queue drains within seconds, and every stream connection has a place.
constexpr ReadQueueRow kReadQueueRows[] = {
    {"lookup", 2, 4, 512}, {"directory", 1, 1, 128},
    {"scan", 1, 4, 64},    {"events", 1, 1, HttpLimits{}.streams + HttpLimits{}.operator_streams},
    {"report", 1, 1, 8},   {"views", 2, 4, 64},
    {"tasks", 2, 4, 64},   {"dryrun", 2, 4, 64},
};

}  // namespace

Payer payer_of(const Backend& backend, const Request& request) {
  const auto read = [&backend](const ledger::SubjectKey& key) { return backend.subject(key); };
  if (request.caller) {
    if (auto payer = payer_of_session(read, *request.caller)) return std::move(*payer);
  }
  return {Allowance::kAnonymous, request.remote};
}

ReadQueues::ReadQueues(Backend& backend) : backend_(backend) {
  const unsigned threads = std::thread::hardware_concurrency() / 2;
  for (const ReadQueueRow& row : kReadQueueRows)
    queues_.emplace_back(std::string("read-") + row.name,
                         std::clamp(threads, row.threads_min, row.threads_max), row.capacity);
}

void ReadQueues::post(ReadQueue queue, const Request& request, const std::function<void(Response)>& respond,
                      std::function<void()> read, bool is_urgent) {
  const Payer payer = payer_of(backend_, request);
  if (!is_urgent && queue != ReadQueue::kLookup && queue != ReadQueue::kDirectory) {
    if (const auto room = backend_.budgets().check(payer, 0, mono_ms()); !room)
      return respond(Response::problem(room.error(), request.trace));
  }
  const auto number = static_cast<std::size_t>(queue);
  FairQueue::Task task;
  task.run = [this, payer, read = std::move(read), respond, path = request.path, trace = request.trace] {
    const auto began = thread_cpu_time();
    try {
      read();
    } catch (const std::exception& thrown) {
      log_event(LogLevel::kError, "handler_threw", {{"route", path}, {"what", thrown.what()}});
      respond(Response::problem(
          ledger::error(ledger::Code::E_UNAVAILABLE, "the read failed; see the node's log"), trace));
    }
    backend_.budgets().charge(payer, 0, thread_cpu_time() - began, mono_ms());
  };
  task.reject = [number, respond, trace = request.trace] {
    const ReadQueueRow& row = kReadQueueRows[number];
    const UserMessage detail = UserMessage(
        "the {} queue of this node is full ({} reads); retry, or use another node", row.name, row.capacity);
    respond(Response::problem(ledger::error(ledger::Code::E_QUOTA, detail), trace));
  };
  queues_[number].post(payer.name, std::move(task));
}

void ReadQueues::stop() {
  for (FairQueue& queue : queues_) queue.stop();
}

std::string ReadQueues::metrics() const {
  prometheus::Registry registry;
  auto& waiting = prometheus::BuildGauge()
                      .Name("circula_reads_waiting")
                      .Help("Reads waiting in a queue.")
                      .Register(registry);
  auto& rejected = prometheus::BuildCounter()
                       .Name("circula_reads_rejected_total")
                       .Help("Reads rejected with 429 because their queue was full.")
                       .Register(registry);
  for (std::size_t number = 0; number < queues_.size(); ++number) {
    const prometheus::Labels labels{{"queue", kReadQueueRows[number].name}};
    const FairQueue::Counters counters = queues_[number].counters();
    waiting.Add(labels).Set(static_cast<double>(counters.waiting));
    rejected.Add(labels).Increment(static_cast<double>(counters.rejected));
  }
  return prometheus::TextSerializer().Serialize(registry.Collect());
}

}  // namespace circula::node::api
