// A scripted TCP server on loopback, which serves one connection at a time.
#pragma once

#include <gtest/gtest.h>

#include <atomic>
#include <csignal>

#include "tests/node/raw_peer.h"

namespace circula::node::testing {

class MockServer {
 public:
  explicit MockServer(const std::function<void(int socket)>& serve, const std::string& host = "127.0.0.1") {
    std::signal(SIGPIPE, SIG_IGN);
    sockaddr_in bound{};
    socklen_t size = sizeof bound;
    bound.sin_family = AF_INET;
    bound.sin_addr.s_addr = inet_addr(host.c_str());
    EXPECT_EQ(::bind(listener_, reinterpret_cast<sockaddr*>(&bound), size), 0);
    ::getsockname(listener_, reinterpret_cast<sockaddr*>(&bound), &size);
    port = ntohs(bound.sin_port);
    address = host + ":" + std::to_string(port);
    if (!serve) return;  // the port is reserved, and refuses connections
    ::listen(listener_, SOMAXCONN);
    thread_ = std::thread([this, serve] {
      for (int socket = 0; (socket = ::accept(listener_, nullptr, nullptr)) >= 0; ::close(socket)) {
        ++connections;
        serve(socket);
      }
    });
  }
  ~MockServer() {
    ::shutdown(listener_, SHUT_RDWR);
    if (thread_.joinable()) thread_.join();
    ::close(listener_);
  }

  static std::string read_header(int socket) {
    std::string header;
    for (char byte = 0; !header.ends_with("\r\n\r\n") && ::recv(socket, &byte, 1, 0) == 1;) header += byte;
    return header;
  }
  static void write(int socket, std::string_view bytes) { ::send(socket, bytes.data(), bytes.size(), 0); }
  static void await_close(int socket) {
    while (!read_header(socket).empty()) continue;
  }
  static std::function<void(int)> replying(const std::string& bytes) {
    return [bytes](int socket) {
      read_header(socket);
      write(socket, bytes);
    };
  }

  std::uint16_t port = 0;
  std::string address;
  std::atomic<int> connections = 0;

 private:
  int listener_ = ::socket(AF_INET, SOCK_STREAM, 0);
  std::thread thread_;
};

}  // namespace circula::node::testing
