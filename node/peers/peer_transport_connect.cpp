// How a connection comes to be: accepting, dialling, the TLS handshake, and the deadlines of all stages.
#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>

#include "node/peers/peer_transport_state.h"
#include "node/runtime/coroutine.h"
#include "node/runtime/event_log.h"

namespace circula::node {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using Stage = PeerConnection::Stage;

// A pause after an accept that failed (no descriptors left): trying at once would spin.
constexpr std::chrono::milliseconds kPeerAcceptPause{100};
// Deadlines are looked at this many times within the shortest of them.
constexpr int kSweepsPerHandshake = 5;

// In words, for whoever has to find the mistake.
std::string why_unreachable(const PeerConnection& connection, bool has_endpoint) {
  if (!has_endpoint) return "cannot resolve the host name";
  if (connection.failure == asio::error::operation_aborted) return "the connection timed out";
  if (connection.failure) return connection.failure.message();
  switch (connection.verdict.refusal) {
    case TlsRefusal::kWrongChain:
      return "the address belongs to a node of another chain";
    case TlsRefusal::kWrongPeer:
    case TlsRefusal::kUnknownKey:
      return "the address belongs to another node";
    case TlsRefusal::kNone:
    case TlsRefusal::kCertificate:
      break;
  }
  return "the peer rejected this node or is not a Circula node";
}

}  // namespace

PeerTransport::State::Connection PeerTransport::State::make_connection(tcp::socket socket) {
  auto connection = std::make_shared<PeerConnection>(std::move(socket), context);
  connection->since = steady_now();
  tls.watch(connection->stream.native_handle(), connection->verdict);
  connections.insert(connection);
  return connection;
}

// Makes room for a stranger, or refuses it. When the table is full the oldest handshake gives way: an honest
// one is done in milliseconds, so those that are old are the slow ones.
bool PeerTransport::State::admit(const asio::ip::address& remote) {
  std::size_t strangers = 0, from_address = 0;
  Connection oldest;
  for (const Connection& connection : connections) {
    if (!connection->inbound || connection->stage != Stage::kHandshake) continue;
    ++strangers;
    if (connection->remote == remote) ++from_address;
    if (!oldest || connection->since < oldest->since) oldest = connection;
  }
  const bool crowded = !remote.is_loopback() && from_address >= options.handshakes_per_address_max;
  if (!crowded && strangers < options.handshakes_max) return true;
  {
    const Lock lock(mutex);
    ++counters.connections_refused;
  }
  refusals.note("too_many_handshakes", remote, steady_now());
  if (crowded || !oldest) return false;
  close(oldest);
  return true;
}

// A peer that connects again and again without a word has few connections at a time. An honest one has two:
// both sides may dial at once.
void PeerTransport::State::leave_one_of(const std::shared_ptr<PeerLink>& link) {
  constexpr std::ptrdiff_t kSilentMax = 4;
  const auto is_silent = [&](const Connection& connection) {
    return connection->link == link &&
           (connection->stage == Stage::kGreeting || connection->stage == Stage::kDraining);
  };
  if (std::ranges::count_if(connections, is_silent) < kSilentMax) return;
  Connection oldest;
  for (const Connection& connection : connections) {
    if (is_silent(connection) && (!oldest || connection->since < oldest->since)) oldest = connection;
  }
  close(oldest);
}

asio::awaitable<void> PeerTransport::State::accept_connections() {
  asio::steady_timer pause(io);
  while (!stopping) {
    auto [failed, socket] = co_await acceptor.async_accept(kAwait);
    if (stopping) co_return;
    if (failed) {
      pause.expires_after(kPeerAcceptPause);
      co_await pause.async_wait(kAwait);
      continue;
    }
    boost::system::error_code gone;
    const tcp::endpoint remote = socket.remote_endpoint(gone);
    if (gone || !admit(remote.address())) continue;
    Connection connection = make_connection(std::move(socket));
    connection->inbound = true;
    connection->remote = remote.address();
    asio::co_spawn(io, serve(connection), asio::detached);
  }
}

asio::awaitable<void> PeerTransport::State::serve(Connection connection) {
  const bool known = co_await handshake(connection);
  if (!known) co_return;
  co_await converse(connection);
}

asio::awaitable<bool> PeerTransport::State::handshake(Connection connection) {
  boost::system::error_code ignored;
  connection->stream.next_layer().set_option(tcp::no_delay(true), ignored);
  const auto role = connection->inbound ? asio::ssl::stream_base::server : asio::ssl::stream_base::client;
  auto [failed] = co_await connection->stream.async_handshake(role, kAwait);
  if (connection->stage == Stage::kClosed) co_return false;
  Link link;
  if (connection->verdict.peer) {
    const Lock lock(mutex);
    if (const auto found = links.find(*connection->verdict.peer); found != links.end()) link = found->second;
  }
  if (failed || !link) {
    if (!failed) connection->verdict.refusal = TlsRefusal::kUnknownKey;
    count_refusal(*connection);
    close(connection);
    co_return false;
  }
  connection->link = std::move(link);
  leave_one_of(connection->link);
  co_return true;
}

void PeerTransport::State::count_refusal(const PeerConnection& connection) {
  const char* reason = "handshake_failed";
  {
    const Lock lock(mutex);
    switch (connection.verdict.refusal) {
      case TlsRefusal::kUnknownKey:
        reason = "unknown_key";
        ++counters.refused_unknown_key;
        break;
      case TlsRefusal::kWrongChain:
        reason = "wrong_chain";
        ++counters.refused_wrong_chain;
        break;
      case TlsRefusal::kWrongPeer:
        reason = "wrong_peer";
        ++counters.refused_wrong_peer;
        break;
      case TlsRefusal::kNone:
      case TlsRefusal::kCertificate:
        ++counters.handshakes_failed;
        break;
    }
  }
  refusals.note(reason, connection.remote, steady_now());
}

bool PeerTransport::State::busy(const PeerLink& link) const { return link.channel || has_greeting(link); }

// xorshift: only spreads the redialling of nodes that lost the same peer at the same time.
std::chrono::milliseconds PeerTransport::State::jittered(std::chrono::milliseconds delay) {
  jitter_state ^= jitter_state << 13;
  jitter_state ^= jitter_state >> 7;
  jitter_state ^= jitter_state << 17;
  const auto half = std::max<std::int64_t>(delay.count() / 2, 1);
  return std::chrono::milliseconds(
      half + static_cast<std::int64_t>(jitter_state % static_cast<std::uint64_t>(half)));
}

asio::awaitable<void> PeerTransport::State::dial(Link link) {
  while (!stopping && !link->removed) {
    if (!link->address.dial || busy(*link)) {
      link->changed.expires_at(SteadyTime::max());
      co_await link->changed.async_wait(kAwait);
      continue;
    }
    const std::vector<tcp::endpoint> endpoints = co_await look_up(link->address);
    if (stopping || link->removed || busy(*link)) continue;
    // Only now: names are looked up one after the other, each for as long as the resolver likes.
    Connection connection = make_connection(tcp::socket(io));
    connection->verdict.expected = link->address.id;
    const bool known = co_await connect(connection, endpoints);
    if (known) {
      co_await converse(connection);
    } else {
      const Lock lock(mutex);
      if (!link->up) link->why_unreachable = why_unreachable(*connection, !endpoints.empty());
    }
    if (stopping || link->removed || busy(*link)) continue;
    link->changed.expires_after(jittered(link->backoff));
    link->backoff = std::min(link->backoff * 2, options.redial_max);
    co_await link->changed.async_wait(kAwait);
  }
}

// Nothing when the name is not known.
asio::awaitable<std::vector<tcp::endpoint>> PeerTransport::State::look_up(PeerAddress address) {
  std::vector<tcp::endpoint> endpoints;
  boost::system::error_code failed;
  const auto literal = asio::ip::make_address(address.host, failed);
  if (!failed) {
    endpoints.emplace_back(literal, address.port);
    co_return endpoints;
  }
  tcp::resolver resolver(io);
  const std::string port_text = std::to_string(address.port);
  auto [unresolved, results] = co_await resolver.async_resolve(address.host, port_text, kAwait);
  for (const auto& result : results) endpoints.push_back(result.endpoint());
  co_return endpoints;
}

asio::awaitable<bool> PeerTransport::State::connect(Connection connection,
                                                    std::vector<tcp::endpoint> endpoints) {
  tcp::socket& socket = connection->stream.next_layer();
  for (const tcp::endpoint& endpoint : endpoints) {
    if (stopping || connection->stage == Stage::kClosed) break;
    connection->remote = endpoint.address();
    boost::system::error_code ignored;
    socket.close(ignored);
    auto [refused] = co_await socket.async_connect(endpoint, kAwait);
    connection->failure = refused;
    if (refused) continue;
    if (connection->stage == Stage::kClosed) break;
    co_return co_await handshake(connection);
  }
  close(connection);
  co_return false;
}

// Ends what is late or silent, and pings where nothing else was written.
asio::awaitable<void> PeerTransport::State::sweep() {
  const auto shortest = std::min({options.handshake_deadline, options.ping_interval, options.idle_deadline});
  const auto interval =
      std::max<std::chrono::milliseconds>(shortest / kSweepsPerHandshake, std::chrono::milliseconds(1));
  while (!stopping) {
    sweeper.expires_after(interval);
    co_await sweeper.async_wait(kAwait);
    const SteadyTime time = steady_now();
    const std::set<Connection> open = connections;
    for (const Connection& connection : open) {
      if (connection->stage == Stage::kClosed) continue;
      if (connection->stage != Stage::kChannel) {
        if (time - connection->since < options.handshake_deadline) continue;
        if (connection->inbound && connection->stage == Stage::kHandshake) {
          {
            const Lock lock(mutex);
            ++counters.handshakes_late;
          }
          refusals.note("handshake_late", connection->remote, time);
        }
        close(connection);
      } else if (!connection->paused && time - connection->last_in > options.idle_deadline) {
        {
          const Lock lock(mutex);
          ++counters.peers_silent;
        }
        log_event(LogLevel::kInfo, "peer_silent", {{"peer", connection->link->address.id}});
        close(connection);
      } else if (time - connection->last_out > options.ping_interval) {
        ping(*connection);
      }
    }
  }
}

}  // namespace circula::node
