// The life of one HTTP connection: requests in, answers out, each step with its deadline.
#include <boost/asio/post.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/status.hpp>
#include <boost/beast/http/vector_body.hpp>
#include <ctime>

#include "node/http/header_fields.h"
#include "node/http/http_server_state.h"
#include "node/http/signing_app.h"
#include "node/runtime/coroutine.h"
#include "node/runtime/event_log.h"

namespace circula::node {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using asio::ip::tcp;
using ledger::Code;
using RequestParser = http::request_parser<http::vector_body<std::uint8_t>>;

constexpr std::size_t kReadBytes = std::size_t{16} * 1024;
// An answer whose body is no larger goes out in one write with its header.
constexpr std::size_t kOneWriteBytes = std::size_t{32} * 1024;
// After a refusal the rest of what the client sends is read and dropped for a moment: closing at once would
// reset the connection, and the client would not see the answer.
constexpr std::chrono::milliseconds kLingerDeadline{1'000};
// A client that sends a body just over the limit must be able to finish, or it never reads the refusal.
constexpr std::size_t kLingerBytes = std::size_t{4} << 20;
// For the handshake and request of somebody who finds no room: others wait to hear the same.
constexpr std::chrono::milliseconds kTurnedAwayDeadline{1'000};

// The end of each header. What a browser may do with any answer: run our pages with what this node serves, and nothing
// else. HttpOptions::page_connections go between the two parts.
constexpr std::string_view kBrowserRules =
    "X-Content-Type-Options: nosniff\r\n"
    "X-Frame-Options: DENY\r\n"
    "Referrer-Policy: no-referrer\r\n"
    "Cross-Origin-Resource-Policy: same-origin\r\n"
    "Cross-Origin-Opener-Policy: same-origin\r\n"
    "Content-Security-Policy: "
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'";
constexpr std::string_view kLastBrowserRules =
    "; worker-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'\r\n"
    "\r\n";

constexpr const char* kStreamsFull =
    "the limit on event streams and long polls for this node or your address has been reached; close a "
    "stream, or send the request without waiting";

bool is_header_safe(std::string_view text) {
  return std::none_of(text.begin(), text.end(), [](unsigned char c) { return c < 0x20 || c == 0x7F; });
}

std::string header_of(const Response& response, bool keep_alive, bool chunked, const HttpOptions& options) {
  std::string head = "HTTP/1.1 " + std::to_string(response.status) + " ";
  head += std::string_view(http::obsolete_reason(http::int_to_status(response.status)));
  head += "\r\n";
  const auto add = [&head](std::string_view name, std::string_view value) {
    if (!is_header_safe(name) || !is_header_safe(value)) return;  // text of ours that holds a client's words
    head.append(name).append(": ").append(value).append("\r\n");
  };
  if (response.is_bare && keep_alive) {
    for (const auto& [name, value] : response.headers) add(name, value);
    return head + "\r\n";
  }
  add("Date", http_date(std::time(nullptr)));
  if (!response.content_type.empty()) add("Content-Type", response.content_type);
  const bool has_content = response.status != 204 && response.status != 304;  // RFC 9110, 8.6
  if (!response.stream && has_content) add("Content-Length", std::to_string(response.body.size()));
  if (response.stream_bytes) add("Content-Length", std::to_string(*response.stream_bytes));
  if (chunked) add("Transfer-Encoding", "chunked");
  add("Connection", keep_alive ? "keep-alive" : "close");
  bool has_cache_rule = false;
  for (const auto& [name, value] : response.headers) {
    add(name, value);
    has_cache_rule = has_cache_rule || name == "Cache-Control";
  }
  if (!has_cache_rule) add("Cache-Control", "no-store");
  head += kBrowserRules;
  for (const std::string& origin : options.page_connections) head.append(" ").append(origin);
  head += kLastBrowserRules;
  return head;
}

ArrivedRequest take_request(RequestParser& parser) {
  ArrivedRequest request;
  auto& message = parser.get();
  request.method = std::string(message.method_string());
  request.target = std::string(message.target());
  request.keep_alive = message.keep_alive();
  request.http_1_0 = message.version() < 11;
  for (const auto& field : message) {
    std::string& value = request.headers[lower_case(std::string_view(field.name_string()))];
    if (!value.empty()) value += ", ";
    value += std::string(field.value());
  }
  request.body = std::move(message.body());
  return request;
}

Response refusal(Arrival arrival) {
  switch (arrival) {
    case Arrival::kSlow:
      return Response::problem(ledger::error(Code::E_TOO_SLOW, ""), "");
    case Arrival::kTooLarge:
      return Response::problem(
          ledger::error(Code::E_SIZE,
                        "the request exceeds the limit of 8 KiB for headers or 1.5 MiB for the body"),
          "");
    case Arrival::kNoRoom:
      return Response::problem(ledger::error(Code::E_CONNECTIONS, "too many large requests are under way"),
                               "");
    default:
      return Response::problem(ledger::error(Code::E_REQUEST, "this is not an HTTP/1.1 request"), "");
  }
}

// What a body takes of the memory for all bodies together.
class BodyShare {
 public:
  explicit BodyShare(std::atomic<std::size_t>& total) : total_(total) {}
  BodyShare(const BodyShare&) = delete;
  BodyShare& operator=(const BodyShare&) = delete;
  ~BodyShare() { total_ -= held_; }
  void give_back() { total_ -= std::exchange(held_, 0); }
  // Returns the bytes of all bodies.
  std::size_t grow_to(std::size_t bytes) {
    const std::size_t more = bytes - std::min(bytes, held_);
    held_ += more;
    return total_ += more;
  }

 private:
  std::atomic<std::size_t>& total_;
  std::size_t held_ = 0;
};

}  // namespace

void HttpServer::State::begin_window(HttpConnection& connection) const {
  connection.window_bytes = 0;
  connection.deadline = steady_now() + options.limits.rate_window;
}

// A window's deadline moves on when the bytes of a window have moved.
void HttpServer::State::moved(HttpConnection& connection, std::size_t bytes) const {
  connection.window_bytes += bytes;
  const auto needed = static_cast<std::size_t>(options.limits.rate_window.count()) *
                      options.limits.rate_bytes_per_second / 1000;
  if (connection.window_bytes >= needed) begin_window(connection);
}

void HttpServer::State::count_status(std::uint16_t status) {
  const Lock lock(mutex);
  ++counters.requests;
  if (status >= 500) {
    ++counters.status_5xx;
  } else if (status >= 400) {
    ++counters.status_4xx;
  } else if (status >= 300) {
    ++counters.status_3xx;
  } else {
    ++counters.status_2xx;
  }
}

asio::awaitable<void> HttpServer::State::serve(HttpShard& shard, HttpConnectionPtr connection) {
  shard.connections.insert(connection);
  connection->closed = shard.stopping;
  const bool has_room = connection->share != &turned_away;
  connection->deadline = steady_now() + (has_room ? options.limits.header_deadline : kTurnedAwayDeadline);
  bool good = !connection->closed;
  if (good && connection->stream->tls() != nullptr) {
    const StreamResult shaken = co_await connection->stream->handshake(asio::ssl::stream_base::server);
    good = !shaken.failed && !connection->late;
  }
  if (good && !has_room) {
    co_await turn_away(shard, connection);
    good = false;
  }
  bool first = true;
  while (good && !connection->closed) {
    good = co_await serve_one(shard, connection, first);
    first = false;
  }
  if (!connection->closed && !connection->late) {
    connection->deadline = steady_now() + kLingerDeadline;
    (void)co_await connection->stream->end();
  }
  boost::system::error_code ignored;
  connection->stream->socket().close(ignored);
  shard.connections.erase(connection);
  leave(*connection);
}

// Who found no room hears so. A probe is answered all the same: a node that is busy would be taken for a sick
// one, and be started again.
asio::awaitable<void> HttpServer::State::turn_away(HttpShard& shard, HttpConnectionPtr connection) {
  ArrivedRequest arrived = co_await read_brief_request(connection);
  Dispatched dispatched = dispatch(*connection, arrived);
  Response response = Response::problem(ledger::error(Code::E_CONNECTIONS, ""), dispatched.request.trace);
  if (dispatched.route != nullptr && dispatched.route->is_probe) {
    response = co_await answer_of(shard, connection, *dispatched.route, std::move(dispatched.request));
  }
  const bool told = co_await write_response(shard, connection, std::move(response), arrived, false);
  if (told) co_await linger(connection);
}

asio::awaitable<bool> HttpServer::State::serve_one(HttpShard& shard, HttpConnectionPtr connection,
                                                   bool first) {
  ArrivedRequest arrived;
  const Arrival arrival = co_await read_request(connection, arrived, first);
  if (connection->closed || arrival == Arrival::kClosed) co_return false;
  if (arrival != Arrival::kComplete) {
    {
      const Lock lock(mutex);
      if (arrival == Arrival::kSlow) ++counters.slow;
      if (arrival == Arrival::kMalformed) ++counters.malformed;
      if (arrival == Arrival::kTooLarge) ++counters.too_large;
    }
    Response refused = refusal(arrival);
    const bool told = co_await write_response(shard, connection, std::move(refused), arrived, false);
    if (told) co_await linger(connection);
    co_return false;
  }
  BodyShare share(bodies_bytes);
  share.grow_to(arrived.body.size());
  Dispatched dispatched = dispatch(*connection, arrived);
  const std::string trace = dispatched.request.trace;
  Response response = std::move(dispatched.answer);
  const bool lacks_room = dispatched.is_stream && !become_stream(*connection);
  if (lacks_room) {
    response = Response::problem(ledger::error(Code::E_CONNECTIONS, kStreamsFull), trace);
  } else if (dispatched.route != nullptr) {
    response = co_await answer_of(shard, connection, *dispatched.route, std::move(dispatched.request));
  }
  share.give_back();  // the body is gone, and a stream of events never ends
  // A client may take its time with an answer, and that stays in memory as long.
  BodyShare answer_share(answers_bytes);
  if (response.body.size() > kOneWriteBytes &&
      answer_share.grow_to(response.body.size()) > options.limits.answers_bytes)
    response = Response::problem(ledger::error(Code::E_CONNECTIONS, "too many large responses are under way"),
                                 trace);
  response.is_bare = response.is_bare && !arrived.http_1_0;
  if (!response.is_bare) response.headers.emplace_back("Trace-Id", trace);
  // Who may not listen would otherwise wait among those who ask, and take their room.
  const bool keep_alive = arrived.keep_alive && !lacks_room && !(response.stream && arrived.http_1_0);
  const std::function<void()> on_sent = std::move(response.on_sent);
  const bool written = co_await write_response(shard, connection, std::move(response), arrived, keep_alive);
  if (written && on_sent) on_sent();
  co_return written&& keep_alive;
}

// A request without a body, within the connection's deadline; of any other nothing.
asio::awaitable<ArrivedRequest> HttpServer::State::read_brief_request(HttpConnectionPtr connection) const {
  RequestParser parser;
  parser.header_limit(static_cast<std::uint32_t>(options.limits.header_bytes));
  parser.body_limit(0);
  parser.eager(true);
  std::string chunk(kReadBytes, '\0');
  while (!parser.is_done()) {
    const StreamResult read = co_await connection->stream->read(asio::buffer(chunk));
    if (read.failed || connection->late) co_return ArrivedRequest{};
    connection->received.append(chunk, 0, read.bytes);
    boost::system::error_code failed;
    const std::size_t used = parser.put(asio::buffer(connection->received), failed);
    connection->received.erase(0, used);
    if (failed && failed != http::error::need_more) co_return ArrivedRequest{};
  }
  co_return take_request(parser);
}

asio::awaitable<Arrival> HttpServer::State::read_request(HttpConnectionPtr connection,
                                                         ArrivedRequest& request, bool first) {
  RequestParser parser;
  parser.header_limit(static_cast<std::uint32_t>(options.limits.header_bytes));
  parser.body_limit(options.limits.body_bytes);
  parser.eager(true);
  BodyShare share(bodies_bytes);
  std::shared_ptr<void> reservation;
  bool begun = false;
  if (!first) connection->deadline = steady_now() + options.limits.idle_deadline;
  const auto chunk = std::make_unique_for_overwrite<std::array<char, kReadBytes>>();
  for (;;) {
    while (!connection->received.empty()) {
      if (!begun) {
        begun = true;
        connection->deadline = steady_now() + options.limits.header_deadline;
      }
      const bool had_header = parser.is_header_done();
      boost::system::error_code failed;
      const std::size_t used = parser.put(asio::buffer(connection->received), failed);
      connection->received.erase(0, used);
      if (parser.is_header_done() && !had_header) begin_window(*connection);
      if (had_header) moved(*connection, used);
      if (failed == http::error::header_limit || failed == http::error::body_limit ||
          failed == http::error::buffer_overflow) {
        co_return Arrival::kTooLarge;
      }
      if (failed && failed != http::error::need_more) co_return Arrival::kMalformed;
      if (share.grow_to(parser.get().body().size()) > options.limits.bodies_bytes) co_return Arrival::kNoRoom;
      if (parser.is_header_done() && !had_header && options.reserve_body) {
        const std::size_t announced =
            parser.chunked() ? options.limits.body_bytes : parser.content_length().value_or(0);
        if (announced > kSmallBodyBytes) {
          reservation = options.reserve_body(parser.get()[http::field::authorization], announced);
          if (!reservation) co_return Arrival::kNoRoom;
        }
      }
      if (parser.is_done()) {
        request = take_request(parser);
        request.reservation = std::move(reservation);
        connection->deadline = SteadyTime::max();
        co_return Arrival::kComplete;
      }
      if (parser.is_header_done() && !had_header &&
          boost::beast::iequals(parser.get()[http::field::expect], "100-continue")) {
        const bool told = co_await write_all(connection, "HTTP/1.1 100 Continue\r\n\r\n");
        if (!told) co_return Arrival::kClosed;
        begin_window(*connection);
      }
      if (failed == http::error::need_more || used == 0) break;
    }
    // The parser limits headers and bodies, but neither the line of a chunk nor the trailers.
    if (connection->received.size() > options.limits.header_bytes) co_return Arrival::kTooLarge;
    const StreamResult read = co_await connection->stream->read(asio::buffer(*chunk));
    if (connection->late) co_return begun ? Arrival::kSlow : Arrival::kClosed;
    if (read.failed) co_return Arrival::kClosed;
    connection->received.append(chunk->data(), read.bytes);
  }
}

asio::awaitable<Response> HttpServer::State::answer_of(HttpShard& shard, HttpConnectionPtr connection,
                                                       const Route& route, Request request) {
  const std::string trace = request.trace;
  // Shared with whoever answers; detached when this coroutine ends.
  auto mailbox = std::make_shared<Mailbox<Response>>(
      [&io = shard.io, connection] { asio::post(io, [connection] { connection->answered.cancel(); }); });
  const MailboxOwner owner(mailbox);
  try {
    route.handler(std::move(request),
                  Respond([mailbox](Response response) { mailbox->put(std::move(response)); }));
  } catch (const std::exception& thrown) {
    log_event(LogLevel::kError, "handler_threw", {{"route", route.pattern}, {"what", thrown.what()}});
    mailbox->put(Response::problem(
        ledger::error(Code::E_UNAVAILABLE, "the node could not process the request"), trace));
  }
  const SteadyTime end = steady_now() + options.limits.handler_deadline;
  std::optional<Response> answer = mailbox->take();
  while (!answer && !connection->closed && steady_now() < end) {
    connection->answered.expires_at(end);
    co_await connection->answered.async_wait(kAwait);
    answer = mailbox->take();
  }
  if (answer) co_return std::move(*answer);
  co_return Response::problem(ledger::error(Code::E_TIMEOUT, "the node did not respond in time"), trace);
}

asio::awaitable<bool> HttpServer::State::write_response(HttpShard& shard, HttpConnectionPtr connection,
                                                        Response response, const ArrivedRequest& request,
                                                        bool keep_alive) {
  connection->late = false;
  count_status(response.status);
  if (!request.allowed_origin.empty()) expose_to_app(response, request.allowed_origin);
  const bool head_only = request.method == "HEAD";
  const bool chunked = response.stream && !response.stream_bytes && !request.http_1_0;
  std::string head = header_of(response, keep_alive, chunked, options);
  const bool in_one = !head_only && !response.stream && response.body.size() <= kOneWriteBytes;
  if (in_one) head += response.body;
  // A short stream goes out with its header too.
  const bool is_short = !head_only && response.stream_bytes && *response.stream_bytes <= kOneWriteBytes;
  bool good = true;
  if (!is_short) {
    good = co_await write_all(connection, head);
    head.clear();
  }
  if (head_only || in_one || !good) co_return good;
  if (response.stream) {
    connection->is_withdrawn = std::move(response.is_withdrawn);
    good = co_await write_stream(shard, connection, std::move(response), chunked, std::move(head));
    connection->is_withdrawn = nullptr;
  } else {
    good = co_await write_all(connection, response.body);
  }
  co_return good;
}

asio::awaitable<bool> HttpServer::State::write_stream(HttpShard& shard, HttpConnectionPtr connection,
                                                      Response response, bool chunked, std::string unsent) {
  const bool events = response.content_type == "text/event-stream";
  std::uint64_t sent = 0;
  // Shared with the source's callbacks; what comes after the client is gone is dropped.
  using Piece = std::optional<std::string>;
  auto mailbox = std::make_shared<Mailbox<Piece>>(
      [&io = shard.io, connection] { asio::post(io, [connection] { connection->answered.cancel(); }); });
  const MailboxOwner owner(mailbox);
  bool good = true, ended = false;
  while (good && !ended && !connection->closed) {
    response.stream([mailbox](Piece piece) { mailbox->put(std::move(piece)); });
    std::optional<Piece> piece = mailbox->take();
    while (!piece && good && !connection->closed) {
      connection->answered.expires_after(options.limits.heartbeat_interval);
      auto [woken] = co_await connection->answered.async_wait(kAwait);
      piece = mailbox->take();
      if (piece || woken || !events) continue;
      const std::string beat = chunked ? "3\r\n:\n\n\r\n" : ":\n\n";
      good = co_await write_all(connection, beat);
    }
    if (!piece) continue;
    ended = !piece->has_value();
    std::string bytes;
    if (!ended) sent += (*piece)->size();
    if (!ended && !chunked) bytes = std::move(**piece);
    if (!ended && chunked && !(*piece)->empty()) {
      char size[20];
      std::snprintf(size, sizeof size, "%zx\r\n", (*piece)->size());
      bytes = size + **piece + "\r\n";
    }
    if (ended && chunked) bytes = "0\r\n\r\n";
    if (!unsent.empty()) bytes.insert(0, std::exchange(unsent, {}));
    if (good && !bytes.empty()) good = co_await write_all(connection, bytes);
  }
  mailbox->detach();
  co_return good&& ended&& sent == response.stream_bytes.value_or(sent);
}

asio::awaitable<bool> HttpServer::State::write_all(HttpConnectionPtr connection, std::string_view bytes) {
  begin_window(*connection);
  while (!bytes.empty()) {
    const StreamResult written = co_await connection->stream->write(asio::buffer(bytes));
    if (connection->late) {
      // What the client does not take would stay in the kernel for minutes after we close.
      boost::system::error_code ignored;
      connection->stream->socket().set_option(asio::socket_base::linger(true, 0), ignored);
    }
    if (written.failed || connection->late || connection->closed) co_return false;
    bytes.remove_prefix(written.bytes);
    moved(*connection, written.bytes);
  }
  connection->deadline = SteadyTime::max();
  co_return true;
}

asio::awaitable<void> HttpServer::State::linger(HttpConnectionPtr connection) {
  connection->deadline = steady_now() + kLingerDeadline;
  boost::system::error_code ignored;
  if (connection->stream->tls() == nullptr)
    connection->stream->socket().shutdown(tcp::socket::shutdown_send, ignored);
  std::string dropped(kReadBytes, '\0');
  std::size_t total = 0;
  while (total < kLingerBytes && !connection->late && !connection->closed) {
    const StreamResult read = co_await connection->stream->read(asio::buffer(dropped));
    if (read.failed) break;
    total += read.bytes;
  }
}

}  // namespace circula::node
