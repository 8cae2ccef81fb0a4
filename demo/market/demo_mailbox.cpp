#include "demo/market/demo_mailbox.h"

#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include <re2/re2.h>
#include <array>
#include <cerrno>
#include <list>
#include <system_error>

#include "client/result.h"
#include "crypto/encoding.h"

namespace circula::cli {

struct DemoMailbox::Connection {
  ledger::Descriptor socket;
  std::string input = {};
  bool is_in_message = false;

  void reply(int status) const {
    const std::string line = std::to_string(status) + " \r\n";
    ::send(socket.number(), line.data(), line.size(), MSG_NOSIGNAL);
  }
};

Result<std::unique_ptr<DemoMailbox>> DemoMailbox::start() {
  ledger::Descriptor listener(ledger::system_disk(),
                              ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
  auto* name = reinterpret_cast<sockaddr*>(&address);
  socklen_t size = sizeof address;
  if (!listener.is_open() || ::bind(listener.number(), name, size) != 0 ||
      ::listen(listener.number(), SOMAXCONN) != 0 || ::getsockname(listener.number(), name, &size) != 0)
    return error(Code::E_FILE, UserMessage("cannot start the demo's mail server: {}",
                                           std::generic_category().message(errno)));
  return std::make_unique<DemoMailbox>(std::move(listener), ntohs(address.sin_port));
}

DemoMailbox::DemoMailbox(ledger::Descriptor listener, int port)
    : listener_(std::move(listener)),
      port_(port),
      server_([this](const std::stop_token& stop) { serve(stop); }) {}

std::optional<MailedCode> DemoMailbox::take() {
  const std::lock_guard lock(mutex_);
  if (codes_.empty()) return std::nullopt;
  MailedCode oldest = std::move(codes_.front());
  codes_.pop_front();
  return oldest;
}

void DemoMailbox::serve(const std::stop_token& stop) {
  constexpr int kStopCheckMs = 100;
  std::list<Connection> connections;  // the portal keeps several open
  while (!stop.stop_requested()) {
    std::vector<pollfd> sockets{{listener_.number(), POLLIN, 0}};
    for (const Connection& connection : connections)
      sockets.push_back({connection.socket.number(), POLLIN, 0});
    if (::poll(sockets.data(), sockets.size(), kStopCheckMs) <= 0) continue;
    for (auto at = connections.begin(); at != connections.end();)
      at = receive(*at) ? std::next(at) : connections.erase(at);
    const int accepted = ::accept4(listener_.number(), nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (accepted >= 0) connections.emplace_back(Connection{{ledger::system_disk(), accepted}}).reply(220);
  }
}

// Returns false to close the connection. No pipelining is offered, so the input is one command or one message.
bool DemoMailbox::receive(Connection& connection) {
  constexpr std::size_t kInputBytesMax = 1 << 20;
  std::array<char, 4096> buffer;
  const ssize_t count = ::recv(connection.socket.number(), buffer.data(), buffer.size(), 0);
  if (count <= 0) return count < 0 && errno == EAGAIN;
  std::string& input = connection.input.append(buffer.data(), static_cast<std::size_t>(count));
  if (!input.ends_with(connection.is_in_message ? "\r\n.\r\n" : "\r\n")) return input.size() < kInputBytesMax;
  if (connection.is_in_message) keep_code(input);
  connection.is_in_message = input == "DATA\r\n";
  connection.reply(connection.is_in_message ? 354 : input == "QUIT\r\n" ? 221 : 250);
  input.clear();
  return true;
}

// Reads the format of services/portal/mail.h.
void DemoMailbox::keep_code(const std::string& message) {
  MailedCode mailed;
  std::string encoded;
  if (!RE2::PartialMatch(message, R"((?s)\nTo: ([!-~]+).*?\r\n\r\n([^.]*))", &mailed.address, &encoded))
    return;
  RE2::GlobalReplace(&encoded, R"(\s)", "");
  const auto body = crypto::from_base64(encoded);
  if (!body || !RE2::PartialMatch(std::string(crypto::as_text(*body)), R"(\b(\d{6}|\d{16})\b)", &mailed.code))
    return;
  const std::lock_guard lock(mutex_);
  codes_.push_back(std::move(mailed));
}

}  // namespace circula::cli
