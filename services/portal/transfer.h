// One libcurl handle, which keeps its connection between messages. Thread rule: one thread.
#pragma once

#include <atomic>
#include <memory>
#include <string>

#include "services/portal/config.h"

namespace circula::cli::portal {

struct SendFailure {
  // The other messages that would fail too.
  enum class Scope : std::uint8_t {
    kMessage,  // none
    kChannel,  // those to the same address
    kServer,
    kAccount,  // all mail, because the server refused the portal's login or sender
  };

  UserMessage reason;  // shown to the member, so it names no internal host
  bool may_have_arrived = false;
  Scope scope = Scope::kChannel;
  std::string detail = {};  // for the operator's log
  bool is_permanent = false;
};

struct HttpAnswer {
  long status = 0;
  std::string body = {};
  std::optional<SendFailure> failure = {};
};

class Transfer {
 public:
  // A transfer in progress ends when `is_stopping` becomes true.
  explicit Transfer(const std::atomic<bool>& is_stopping);

  [[nodiscard]] std::optional<SendFailure> send_mail(const MailConfig& config, const std::string& password,
                                                     const std::string& to, std::string_view message,
                                                     bool reconnects = false);
  // Follows no redirect, and reads at most 16 KiB.
  [[nodiscard]] HttpAnswer post_json(const std::string& url, const std::string& body,
                                     const std::string& ca_file);

 private:
  void prepare(const std::string& url, const char* protocols, const std::string& ca_file, bool is_loopback);

  const std::atomic<bool>& is_stopping_;
  std::string detail_;
  std::string refusal_;                            // the mail server's negative replies
  std::unique_ptr<void, void (*)(void*)> handle_;  // refers to both
};

}  // namespace circula::cli::portal
