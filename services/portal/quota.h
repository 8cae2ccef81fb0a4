// Counts each client's requests in a window that starts with its first one. Thread rule: any thread.
#pragma once

#include <chrono>
#include <unordered_map>

#include "client/result.h"
#include "node/runtime/mutex.h"

namespace circula::cli::portal {

[[nodiscard]] Error exceeded(UserMessage detail, std::uint64_t wait_ms);

class Quota {
 public:
  Quota(std::uint64_t limit, std::chrono::milliseconds window, UserMessage refusal)
      : limit_(limit), window_ms_(static_cast<std::uint64_t>(window.count())), refusal_(std::move(refusal)) {}

  // E_QUOTA.
  [[nodiscard]] Result<void> take(const std::string& client, std::uint64_t now_ms);

 private:
  struct Window {
    std::uint64_t end_ms = 0, taken = 0;
  };

  const std::uint64_t limit_, window_ms_;
  const UserMessage refusal_;
  node::Mutex mutex_;
  std::unordered_map<std::string, Window> windows_ CIRCULA_GUARDED_BY(mutex_);
};

}  // namespace circula::cli::portal
