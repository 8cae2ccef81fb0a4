#include "demo/bench/bench_connection.h"

#include <netdb.h>
#include <netinet/tcp.h>
#include <unistd.h>

#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <boost/url/parse.hpp>

namespace circula::cli {

void BenchConnection::connect() {
  const auto url = boost::urls::parse_uri(client_.origin());
  if (!url) return;
  const std::string port = url->has_port() ? std::string(url->port()) : "80";
  addrinfo hints{}, *found = nullptr;
  hints.ai_socktype = SOCK_STREAM;
  if (getaddrinfo(url->host_address().c_str(), port.c_str(), &hints, &found) != 0) return;
  for (const addrinfo* address = found; address != nullptr && socket_ < 0; address = address->ai_next) {
    socket_ = ::socket(address->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const timeval limit{timeout_.count(), 0};
    for (const int option : {SO_SNDTIMEO, SO_RCVTIMEO})
      setsockopt(socket_, SOL_SOCKET, option, &limit, sizeof limit);
    const int on = 1;
    setsockopt(socket_, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    if (::connect(socket_, address->ai_addr, address->ai_addrlen) != 0) disconnect();
  }
  freeaddrinfo(found);
}

void BenchConnection::disconnect() {
  if (socket_ >= 0) ::close(std::exchange(socket_, -1));
}

std::optional<node::HttpReply> BenchConnection::post(std::string_view target, std::string_view body) {
  namespace http = boost::beast::http;
  constexpr std::string_view kType = "application/octet-stream", kPlain = "http://";
  if (!client_.origin().starts_with(kPlain)) {
    auto reply = client_.request("POST", target, kType, body, {}, timeout_);
    return reply ? std::optional(std::move(*reply)) : std::nullopt;
  }
  const bool is_kept = socket_ >= 0;
  if (!is_kept) connect();
  const std::string request =
      fmt::format("POST {} HTTP/1.1\r\nHost:{}\r\nContent-Type:{}\r\nContent-Length:{}\r\n\r\n{}", target,
                  client_.origin().substr(kPlain.size()), kType, body.size(), body);
  ::send(socket_, request.data(), request.size(), MSG_NOSIGNAL);  // recv() reports a failure
  http::response_parser<http::string_body> parser;
  parser.eager(true);
  std::string received;
  char buffer[65'536];
  ssize_t size = 0;
  boost::system::error_code failed;
  while (!parser.is_done() && (!failed || failed == http::error::need_more) &&
         (size = ::recv(socket_, buffer, sizeof buffer, 0)) > 0) {
    received.append(buffer, static_cast<std::size_t>(size));
    received.erase(0, parser.put(boost::asio::buffer(received), failed));
  }
  const bool was_closed = is_kept && !parser.got_some() && (size == 0 || errno != EAGAIN);
  if (!parser.is_done() || !parser.keep_alive()) disconnect();
  if (!parser.is_done()) return was_closed ? post(target, body) : std::nullopt;
  return node::HttpReply{
      static_cast<std::uint16_t>(parser.get().result_int()), {}, std::move(parser.get().body())};
}

}  // namespace circula::cli
