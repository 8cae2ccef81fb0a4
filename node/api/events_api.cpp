// GET /v1/events: the final log as a cursor, by long poll or as a stream (docs/reference/api.md). The server keeps
// nothing for a subscriber: where it stands is in its request.
#include <boost/json/serialize.hpp>
#include <limits>

#include "crypto/try.h"
#include "node/api/context.h"
#include "node/api/parameters.h"
#include "node/api/views.h"
#include "node/http/header_fields.h"

namespace circula::node::api {
namespace {

namespace json = boost::json;
using ledger::Code;
using ledger::proto::IndexedEntry;

// Entries looked at for one answer, so that a rare type does not hold up a thread; the client goes on from
// where it ended. All streams share one.
constexpr std::uint64_t kScannedMax = 10'000;
constexpr std::uint64_t kScannedForStreamMax = 500;
constexpr std::size_t kStreamedAtOnce = 100;
constexpr std::chrono::milliseconds kStreamWait{kTimeoutMaxMs};

struct Cursor {
  std::uint64_t next = 0;  // index of the entry to come
  std::optional<std::uint64_t> type;
  std::size_t limit = kLimitDefault;
  std::uint64_t scanned_max = kScannedMax;
};

struct Batch {
  json::array events;
  std::uint64_t final_size = 0;
};

// Takes the entries that are there and moves the cursor behind them.
ledger::Result<Batch> take(const Backend& backend, Cursor& cursor) {
  Batch batch;
  batch.final_size = backend.final_checkpoint().size;
  if (cursor.next >= batch.final_size) return batch;
  const std::uint64_t end = std::min(batch.final_size, cursor.next + cursor.scanned_max);
  std::uint64_t height = std::numeric_limits<std::uint64_t>::max(), time_ms = 0;
  auto read = backend.index().entries(
      cursor.next,
      [&](std::uint64_t index, const IndexedEntry& row) {
        cursor.next = index + 1;
        const auto record = record_entry(row);
        if (cursor.type && (!record || record->type != *cursor.type)) return true;
        json::object event = entry_view(index, row);
        if (row.height() != height) {
          height = row.height();
          time_ms = block_time(backend, height);
        }
        put_time(event, "time", time_ms);
        batch.events.push_back(std::move(event));
        return batch.events.size() < cursor.limit;
      },
      end);
  if (!read) return read.error();
  return batch;
}

ledger::Result<Cursor> read_cursor(const Backend& backend, const Request& request) {
  Cursor cursor;
  auto limit = limit_parameter(request);
  if (!limit) return limit.error();
  cursor.limit = *limit;
  if (request.query.contains("type")) {
    auto type = number_parameter(request, "type", 0, UINT16_MAX);
    if (!type) return type.error();
    cursor.type = *type;
  }
  // A browser that connects again asks the same address, and says in the header how far it came.
  std::string after(request.header("last-event-id"));
  if (after.empty()) after = request.query_value("after").value_or("");
  CIRCULA_TRY(cursor.next, entry_after(backend, after));
  return cursor;
}

Response batch_answer(const Cursor& cursor, Batch batch) {
  json::object answer;
  answer["events"] = std::move(batch.events);
  if (cursor.next > 0) answer["after"] = number_text(cursor.next - 1);
  answer["log_size"] = number_text(batch.final_size);
  return json_answer(answer);
}

// Answers with the next events, or at the deadline without any.
void poll(const ContextPtr& context, Cursor cursor, std::chrono::steady_clock::time_point deadline,
          const Request& request, const Respond& respond) {
  auto batch = take(context->backend, cursor);
  if (!batch) return respond(Response::problem(batch.error(), request.trace));
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(deadline - std::chrono::steady_clock::now());
  if (!batch->events.empty() || left.count() <= 0 || cursor.next < batch->final_size) {
    return respond(batch_answer(cursor, std::move(*batch)));
  }
  context->backend.wait_for_entries(batch->final_size, left, [=](std::uint64_t) {
    context->read_queues.post(ReadQueue::kEvents, request, respond,
                              [=] { poll(context, cursor, deadline, request, respond); });
  });
}

std::string stream_text(const json::array& events) {
  std::string text;
  for (const json::value& event : events) {
    const json::object& object = event.get_object();
    text += "id: " + std::string(object.at("index").get_string());
    text += "\nevent: " + std::string(object.at("kind").get_string());
    text += "\ndata: " + json::serialize(event) + "\n\n";
  }
  return text;
}

// One client's stream: asked for the next piece, it waits for entries as often as it takes.
class EventStream : public std::enable_shared_from_this<EventStream> {
 public:
  EventStream(ContextPtr context, Request request, Cursor cursor)
      : context_(std::move(context)), request_(std::move(request)), cursor_(cursor) {
    cursor_.limit = std::min(cursor_.limit, kStreamedAtOnce);
    cursor_.scanned_max = kScannedForStreamMax;
  }

  void next(const Deliver& deliver) {
    // An id without an event: whoever loses the connection before the first one comes back to this place.
    if (!begun_) {
      begun_ = true;
      if (cursor_.next > 0) return deliver("id: " + std::to_string(cursor_.next - 1) + "\n\n");
    }
    const auto end_stream = [deliver](const Response&) { deliver(std::nullopt); };
    context_->read_queues.post(ReadQueue::kEvents, request_, end_stream,
                               [self = shared_from_this(), deliver] { self->read_batch(deliver); });
  }

 private:
  void read_batch(const Deliver& deliver) {
    auto batch = take(context_->backend, cursor_);
    if (!batch || context_->backend.is_state_damaged()) return deliver(std::nullopt);
    if (!batch->events.empty()) return deliver(stream_text(batch->events));
    // Below the end only entries of other types were met: go on at once.
    const std::uint64_t known = cursor_.next < batch->final_size ? cursor_.next : batch->final_size;
    context_->backend.wait_for_entries(known, kStreamWait, [self = weak_from_this(), deliver](std::uint64_t) {
      if (const auto stream = self.lock()) stream->next(deliver);
    });
  }

  ContextPtr context_;
  Request request_;
  Cursor cursor_;
  bool begun_ = false;
};

bool wants_stream(const Request& request) {
  return lists_as_acceptable(request.header("accept"), "text/event-stream");
}

bool waits_for_entries(const Request& request) {
  return wants_stream(request) || request.query_value("wait_ms").value_or("0") != "0";
}

void events(const ContextPtr& context, const Request& request, const Respond& respond) {
  auto cursor = read_cursor(context->backend, request);
  if (!cursor) return respond(Response::problem(cursor.error(), request.trace));
  auto wait = timeout_parameter(request, "wait_ms", 0);
  if (!wait) return respond(Response::problem(wait.error(), request.trace));
  if (!wants_stream(request)) {
    return poll(context, *cursor, std::chrono::steady_clock::now() + *wait, request, respond);
  }
  Response response{200, "text/event-stream", {}, {}, nullptr};
  // Owned by the source and its queued read; the callback of a wait only asks whether it is still there.
  const auto stream = std::make_shared<EventStream>(context, request, *cursor);
  response.stream = [stream](const Deliver& deliver) { stream->next(deliver); };
  response.headers.emplace_back("X-Accel-Buffering", "no");  // nginx would wait until it has a page full
  respond(std::move(response));
}

Handler events_handler(const ContextPtr& context) {
  const Handler handler = [context](const Request& r, const Respond& respond) {
    events(context, r, respond);
  };
  const Handler subscription = queued(context, ReadQueue::kEvents, handler, Reads::kFinal);
  const Handler scan = queued(context, ReadQueue::kScan, handler, Reads::kFinal);
  return [subscription, scan](const Request& request, const Respond& respond) {
    (waits_for_entries(request) ? subscription : scan)(request, respond);
  };
}

}  // namespace

Routes event_routes(const ContextPtr& context) {
  return {
      {Method::get,
       "/v1/events",
       Visibility::public_,
       {"listEvents", "Follow final log entries by long polling or as server-sent events (text/event-stream)",
        "Events"},
       events_handler(context),
       {{"after",
         "the index of the last entry received, or `latest` for new entries only; omit it to start at the "
         "first entry"},
        {"limit", "the page size", "Limit"},
        {"wait_ms", "how long to wait for the next entry, in milliseconds (default: 0)", "Patience"},
        {"type", "return only the entries of records with this type number"}},
       {},
       {Code::E_CONNECTIONS},
       waits_for_entries}};
}

}  // namespace circula::node::api
