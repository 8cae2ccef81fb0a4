#include "services/portal/quota.h"

namespace circula::cli::portal {

Error exceeded(UserMessage detail, std::uint64_t wait_ms) {
  Error refusal = error(Code::E_QUOTA, std::move(detail));
  refusal.retry_after_s = static_cast<unsigned>((wait_ms + 999) / 1000);
  return refusal;
}

Result<void> Quota::take(const std::string& client, std::uint64_t now_ms) {
  constexpr std::size_t kClientsMax = 50'000;
  const node::Lock lock(mutex_);
  if (windows_.size() >= kClientsMax) {
    std::erase_if(windows_, [&](const auto& entry) { return entry.second.end_ms <= now_ms; });
    // Refusing new clients instead would let a flood of addresses lock everybody out.
    if (windows_.size() > kClientsMax / 2) windows_.clear();
  }
  Window& window = windows_[client];
  if (window.end_ms <= now_ms) window = {now_ms + window_ms_, 0};
  if (window.taken == limit_) return exceeded(refusal_, window.end_ms - now_ms);
  ++window.taken;
  return {};
}

}  // namespace circula::cli::portal
