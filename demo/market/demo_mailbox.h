// The demo's SMTP server, on loopback. It keeps the site's mailed codes, and discards all other mail.
// Thread rule: any thread.
#pragma once

#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "ledger/storage/durable_file.h"
#include "ledger/values/outcome.h"

namespace circula::cli {

struct MailedCode {
  std::string address;
  std::string code;
};

class DemoMailbox {
 public:
  [[nodiscard]] static ledger::Result<std::unique_ptr<DemoMailbox>> start();
  DemoMailbox(ledger::Descriptor listener, int port);

  [[nodiscard]] int port() const { return port_; }
  // Removes the oldest code, without waiting for one.
  [[nodiscard]] std::optional<MailedCode> take();

 private:
  struct Connection;

  void serve(const std::stop_token& stop);
  [[nodiscard]] bool receive(Connection& connection);
  void keep_code(const std::string& message);

  ledger::Descriptor listener_;
  int port_;
  std::mutex mutex_;
  std::deque<MailedCode> codes_;
  std::jthread server_;  // last, because it uses the other members
};

}  // namespace circula::cli
