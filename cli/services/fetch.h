// Fetches from a connector, and tries again after passing failures.
#pragma once

#include "cli/services/recipient.h"

namespace circula::cli::connector {

// Attempts in a row, a second apart, that bring no byte.
inline constexpr int kAttemptsMax = 10;

[[nodiscard]] inline bool is_passing(const Error& failure) {
  return ledger::outcome_row(failure.code).retryable;
}

struct Fetch {
  std::string target;  // at the connector
  std::string path;    // of the partial file
  std::uint64_t bytes_max = 0;
  bool is_private = false;
};
// Appends the rest to the partial file, which it does not sync, and returns whether that had any bytes before.
[[nodiscard]] Result<bool> fetch_file(Recipient& recipient, const Fetch& wanted);
// Cut off after `bytes_max`.
[[nodiscard]] Result<std::string> fetch_text(Recipient& recipient, const std::string& target,
                                             std::size_t bytes_max);

}  // namespace circula::cli::connector
