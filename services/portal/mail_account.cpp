#include "services/portal/mail_account.h"

#include <boost/algorithm/string/trim.hpp>

#include "client/files/local_file.h"
#include "crypto/try.h"
#include "node/runtime/clock.h"
#include "node/runtime/event_log.h"

namespace circula::cli::portal {

Result<std::string> read_mail_password(const MailConfig& config) {
  if (config.password_file.empty()) return std::string();
  CIRCULA_TRY(const auto text, read_text(config.password_file, 1024));
  return boost::trim_right_copy_if(text, [](char c) { return c == '\r' || c == '\n'; });
}

std::optional<SendFailure> MailAccount::send(Transfer& transfer, const std::string& to,
                                             std::string_view message) {
  constexpr std::uint64_t kPauseMsMin = 30'000, kPauseMsMax = 900'000;
  std::string password;
  {
    const node::Lock lock(mutex_);
    if (pause_) {
      // The file can be missing or empty while it is being replaced.
      const auto current = read_mail_password(config_);
      const bool has_changed = current && !current->empty() && *current != password_;
      if (!has_changed && node::wall_ms() - pause_->began_ms < pause_->length_ms) return pause_->cause;
      if (has_changed) password_ = *current;
      // The other threads stay paused during this attempt.
      pause_->began_ms = node::wall_ms();
      pause_->length_ms = std::min(2 * pause_->length_ms, kPauseMsMax);
    }
    password = password_;
  }
  auto failure = transfer.send_mail(config_, password, to, message);
  const node::Lock lock(mutex_);
  if (!failure || failure->scope != SendFailure::Scope::kAccount) {
    pause_.reset();
    return failure;
  }
  pause_ = Pause{*failure, node::wall_ms(), pause_ ? pause_->length_ms : kPauseMsMin};
  node::log_event(node::LogLevel::kError, "mail_paused",
                  {{"seconds", pause_->length_ms / 1000}, {"detail", failure->detail}});
  return failure;
}

}  // namespace circula::cli::portal
