#include "node/http/http_server.h"

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/post.hpp>

#include "node/http/http_server_state.h"
#include "node/http/public_tls.h"
#include "node/runtime/coroutine.h"
#include "node/runtime/worker.h"

namespace circula::node {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;

// A pause after an accept that failed (no descriptors left): trying at once would spin.
constexpr std::chrono::milliseconds kAcceptPause{100};
// Deadlines are looked at this many times within the shortest of them.
constexpr int kSweepsPerDeadline = 10;
constexpr std::chrono::seconds kStopPatience{2};

ledger::Error bad_config(UserMessage why) { return ledger::error(ledger::Code::E_CONFIG, std::move(why)); }

ledger::Result<asio::ssl::context> tls_context(const HttpTls& tls) {
  asio::ssl::context context(asio::ssl::context::tls_server);
  restrict_public_tls(context.native_handle());
  boost::system::error_code failed;
  context.use_certificate_chain(asio::buffer(tls.certificate_chain), failed);
  if (failed) return bad_config(UserMessage("the TLS certificate cannot be read: {}", failed.message()));
  context.use_private_key(asio::buffer(tls.private_key), asio::ssl::context::pem, failed);
  if (failed)
    return bad_config(
        UserMessage("the TLS key cannot be read, or does not match the certificate: {}", failed.message()));
  // A key of another type than the certificate's is taken until here.
  if (SSL_CTX_check_private_key(context.native_handle()) != 1)
    return bad_config("the TLS key does not match the certificate");
  return context;
}

}  // namespace

asio::ip::address counted_as(const asio::ip::address& remote) {
  if (!remote.is_v6() || remote.to_v6().is_v4_mapped()) return remote;
  asio::ip::address_v6::bytes_type bytes = remote.to_v6().to_bytes();
  std::fill(bytes.begin() + 8, bytes.end(), std::uint8_t{0});
  return asio::ip::address_v6(bytes);
}

bool ConnectionShare::take(const asio::ip::address& remote) {
  if (open_ >= most_) return false;
  std::size_t& from_address = open_by_address_[counted_as(remote)];
  if (from_address >= most_per_address_ && !remote.is_loopback()) return false;
  ++from_address;
  ++open_;
  return true;
}

void ConnectionShare::give_back(const asio::ip::address& remote) {
  const auto count = open_by_address_.find(counted_as(remote));
  if (--count->second == 0) open_by_address_.erase(count);
  --open_;
}

HttpServer::State::State(HttpOptions chosen, RouteTable table)
    : options(std::move(chosen)), routes(std::move(table)) {
  for (std::size_t n = 0; n < std::max<std::size_t>(options.threads, 1); ++n) {
    shards.push_back(std::make_unique<HttpShard>());
  }
}

HttpServer::State::~State() { stop(); }

ledger::Result<void> HttpServer::State::prepare() {
  boost::system::error_code failed;
  const auto address = asio::ip::make_address(options.public_listener.address, failed);
  if (failed) return bad_config(UserMessage("\"{}\" is not an IP address", options.public_listener.address));
  if (!address.is_loopback() && !options.tls) {
    return bad_config(
        UserMessage("HTTP on the non-loopback address {} requires a TLS certificate; set http.certificate "
                    "and http.private_key, or listen on 127.0.0.1 behind a local TLS proxy",
                    options.public_listener.address));
  }
  if (options.operator_listener) {
    const auto inner = asio::ip::make_address(options.operator_listener->address, failed);
    if (failed || !inner.is_loopback()) {
      return bad_config(UserMessage("the operator's listener must be on loopback, not on \"{}\"",
                                    options.operator_listener->address));
    }
  }
  if (options.tls) {
    if (auto done = renew_certificate(*options.tls); done.has_error()) return done;
  }
  public_acceptor.emplace(shards.front()->io);
  if (auto done = listen(*public_acceptor, options.public_listener); done.has_error()) return done;
  public_port = public_acceptor->local_endpoint().port();
  if (options.operator_listener) {
    operator_acceptor.emplace(shards.front()->io);
    if (auto done = listen(*operator_acceptor, *options.operator_listener); done.has_error()) return done;
    operator_port = operator_acceptor->local_endpoint().port();
  }
  collect_hosts();
  return {};
}

ledger::Result<void> HttpServer::State::listen(tcp::acceptor& acceptor, const HttpListener& where) {
  boost::system::error_code failed;
  const tcp::endpoint endpoint(asio::ip::make_address(where.address), where.port);
  acceptor.open(endpoint.protocol(), failed);
  if (!failed) acceptor.set_option(asio::socket_base::reuse_address(true), failed);
  if (!failed) acceptor.bind(endpoint, failed);
  if (!failed) acceptor.listen(asio::socket_base::max_listen_connections, failed);
  if (!failed) return {};
  return ledger::error(ledger::Code::E_CONNECT, UserMessage("cannot listen for HTTP on {}:{}: {}",
                                                            where.address, where.port, failed.message()));
}

ledger::Result<void> HttpServer::State::renew_certificate(const HttpTls& next) {
  auto context = tls_context(next);
  if (context.has_error()) return context.error();
  const Lock lock(mutex);
  tls = std::move(*context);  // OpenSSL keeps the old one for as long as a connection needs it
  return {};
}

void HttpServer::State::run() {
  asio::co_spawn(shards.front()->io, accept_connections(*public_acceptor, false), asio::detached);
  if (operator_acceptor) {
    asio::co_spawn(shards.front()->io, accept_connections(*operator_acceptor, true), asio::detached);
  }
  for (auto& shard : shards) {
    asio::co_spawn(shard->io, sweep(*shard), asio::detached);
    shard->thread = std::thread([running = shard.get()] {
      name_this_thread("http");
      running->io.run();
      running->ended.set_value();
    });
  }
}

void HttpServer::State::stop() {
  const Lock lock(stop_mutex);
  if (stopped) return;
  stopped = true;
  for (auto& shard : shards) {
    if (!shard->thread.joinable()) continue;
    asio::post(shard->io, [this, closing = shard.get()] {
      closing->stopping = true;
      boost::system::error_code ignored;
      if (closing == shards.front().get()) {
        public_acceptor->close(ignored);
        if (operator_acceptor) operator_acceptor->close(ignored);
      }
      closing->sweeper.cancel();
      for (const HttpConnectionPtr& connection : closing->connections) {
        connection->closed = true;
        connection->stream->socket().close(ignored);
        connection->answered.cancel();
      }
      closing->work.reset();
    });
  }
  for (auto& shard : shards) {
    if (!shard->thread.joinable()) continue;
    if (shard->ended.get_future().wait_for(kStopPatience) != std::future_status::ready) shard->io.stop();
    shard->thread.join();
  }
}

// The share in which a new connection counts; null when there is no room even among those turned away.
ConnectionShare* HttpServer::State::admit(const asio::ip::address& remote, bool is_operator) {
  const Lock lock(mutex);
  ConnectionShare& wanted = is_operator ? operator_requests : requests;
  if (wanted.take(remote)) {
    ++counters.connections;
    return &wanted;
  }
  ++counters.refused_connections;
  return turned_away.take(remote) ? &turned_away : nullptr;
}

// For good: all long polls end at once, with the next entry, and would take the room of those who ask then.
bool HttpServer::State::become_stream(HttpConnection& connection) {
  const Lock lock(mutex);
  ConnectionShare& wanted = connection.on_operator_listener ? operator_streams : streams;
  if (connection.share == &wanted) return true;
  if (!wanted.take(connection.remote)) return false;
  connection.share->give_back(connection.remote);
  connection.share = &wanted;
  return true;
}

void HttpServer::State::leave(const HttpConnection& connection) {
  const Lock lock(mutex);
  connection.share->give_back(connection.remote);
}

std::unique_ptr<HttpStream> HttpServer::State::stream_over(tcp::socket socket, bool is_operator) {
  const Lock lock(mutex);
  return tls && !is_operator ? HttpStream::secure(std::move(socket), *tls)
                             : HttpStream::plain(std::move(socket));
}

asio::awaitable<void> HttpServer::State::accept_connections(tcp::acceptor& acceptor, bool is_operator) {
  HttpShard& own = *shards.front();
  asio::steady_timer pause(own.io);
  while (!own.stopping) {
    // A gateway's many short requests cost fewer wake-ups on one thread.
    HttpShard& shard = is_operator ? *shards.back() : *shards[next_shard++ % shards.size()];
    auto [failed, socket] = co_await acceptor.async_accept(shard.io, kAwait);
    if (own.stopping) co_return;
    if (failed) {
      pause.expires_after(kAcceptPause);
      co_await pause.async_wait(kAwait);
      continue;
    }
    boost::system::error_code gone;
    const tcp::endpoint remote = socket.remote_endpoint(gone);
    if (gone) continue;
    socket.set_option(tcp::no_delay(true), gone);
    ConnectionShare* const share = admit(remote.address(), is_operator);
    if (share == nullptr) continue;
    auto connection = std::make_shared<HttpConnection>(stream_over(std::move(socket), is_operator));
    connection->remote = remote.address();
    connection->on_operator_listener = is_operator;
    connection->share = share;
    asio::co_spawn(shard.io, serve(shard, connection), asio::detached);
  }
}

asio::awaitable<void> HttpServer::State::sweep(HttpShard& shard) {
  const HttpLimits& limits = options.limits;
  const auto shortest = std::min({limits.header_deadline, limits.rate_window, limits.idle_deadline});
  const auto interval =
      std::max<std::chrono::milliseconds>(shortest / kSweepsPerDeadline, std::chrono::milliseconds(1));
  while (!shard.stopping) {
    shard.sweeper.expires_after(interval);
    co_await shard.sweeper.async_wait(kAwait);
    const SteadyTime time = std::chrono::steady_clock::now();
    for (const HttpConnectionPtr& connection : shard.connections) {
      if (time < connection->deadline && !(connection->is_withdrawn && connection->is_withdrawn())) continue;
      connection->late = true;
      boost::system::error_code ignored;
      connection->stream->socket().cancel(ignored);
    }
  }
}

ledger::Result<std::unique_ptr<HttpServer>> HttpServer::start(HttpOptions options, RouteTable routes) {
  auto state = std::make_unique<State>(std::move(options), std::move(routes));
  if (auto prepared = state->prepare(); prepared.has_error()) return prepared.error();
  state->run();
  return std::unique_ptr<HttpServer>(new HttpServer(std::move(state)));
}

HttpServer::HttpServer(std::unique_ptr<State> state) : state_(std::move(state)) {}
HttpServer::~HttpServer() = default;

ledger::Result<void> HttpServer::renew_certificate(const HttpTls& tls) {
  if (!state_->options.tls) return bad_config("enabling HTTPS requires a restart");
  return state_->renew_certificate(tls);
}

void HttpServer::stop() { state_->stop(); }
std::uint16_t HttpServer::port() const { return state_->public_port; }
std::uint16_t HttpServer::operator_port() const { return state_->operator_port; }
const RouteTable& HttpServer::routes() const { return state_->routes; }

std::string HttpServer::origin() const {
  const std::string& address = state_->options.public_listener.address;
  const bool is_v6 = address.find(':') != std::string::npos;
  return std::string(state_->options.tls ? "https://" : "http://") + (is_v6 ? "[" + address + "]" : address) +
         ":" + std::to_string(state_->public_port);
}

HttpCounters HttpServer::counters() const {
  const Lock lock(state_->mutex);
  HttpCounters now = state_->counters;
  now.open_streams = state_->streams.open() + state_->operator_streams.open();
  now.open_connections = now.open_streams + state_->requests.open() + state_->operator_requests.open();
  return now;
}

}  // namespace circula::node
