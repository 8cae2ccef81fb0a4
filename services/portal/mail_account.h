// The portal's account on its mail server. A refused login or sender pauses all mail, because providers lock an account
// after repeated failures.
//
// Thread rule: any thread.
#pragma once

#include "node/runtime/mutex.h"
#include "services/portal/transfer.h"

namespace circula::cli::portal {

// Empty without mail.password_file.
[[nodiscard]] Result<std::string> read_mail_password(const MailConfig& config);

class MailAccount {
 public:
  MailAccount(const MailConfig& config, std::string password)
      : config_(config), password_(std::move(password)) {}

  // During a pause, returns the last refusal without contacting the server. A changed password file ends the pause.
  [[nodiscard]] std::optional<SendFailure> send(Transfer& transfer, const std::string& to,
                                                std::string_view message);

 private:
  struct Pause {
    SendFailure cause;
    std::uint64_t began_ms = 0, length_ms = 0;
  };

  const MailConfig& config_;
  node::Mutex mutex_;
  std::string password_ CIRCULA_GUARDED_BY(mutex_);
  std::optional<Pause> pause_ CIRCULA_GUARDED_BY(mutex_);
};

}  // namespace circula::cli::portal
