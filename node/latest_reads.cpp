#include "node/latest_reads.h"

#include <algorithm>

namespace circula::node {

using ledger::Code;
using ledger::error;

std::uint64_t LatestReads::add(std::uint64_t now_ms, std::uint64_t timeout_ms, Done done) {
  if (readers_.size() >= kReadersMax) {
    done(error(Code::E_QUOTA, "too many reads are waiting; retry later"));
    return 0;
  }
  if (has_probe_failed_ && now_ms >= current_until_ms_) timeout_ms = std::min(timeout_ms, kStaleTimeoutMs);
  readers_.emplace(next_token_, Reader{now_ms + timeout_ms, std::move(done)});
  return next_token_++;
}

void LatestReads::confirmed(std::uint64_t token, std::optional<std::uint64_t> height) {
  const auto reader = readers_.find(token);
  if (reader == readers_.end()) return;  // out of time
  reader->second.must_ask = !height;
  if (!height) return;
  reader->second.height = *height;
  by_height_.emplace(*height, token);
}

void LatestReads::reached(std::uint64_t executed_height, std::uint64_t final_height) {
  executed_height_ = executed_height;
  while (!by_height_.empty() && by_height_.begin()->first <= std::min(executed_height, final_height))
    answer(by_height_.begin()->second, {});
}

std::vector<std::uint64_t> LatestReads::tick(std::uint64_t now_ms) {
  if (now_ms >= next_probe_ms_) {
    next_probe_ms_ = now_ms + kProbeIntervalMs;
    readers_.emplace(next_token_++, Reader{now_ms + kProbeTimeoutMs, {}, 0, true});
  }
  std::vector<std::uint64_t> late, to_ask;
  for (auto& [token, reader] : readers_) {
    if (reader.deadline_ms <= now_ms) {
      late.push_back(token);
    } else if (std::exchange(reader.must_ask, false)) {
      to_ask.push_back(token);
    }
  }
  for (const std::uint64_t token : late) answer(token, timeout_error(readers_.at(token)));
  return to_ask;
}

ledger::Error LatestReads::timeout_error(const Reader& reader) const {
  if (reader.height == 0) return error(Code::E_UNAVAILABLE, "no leader could confirm the latest block");
  if (reader.height > executed_height_)
    return error(Code::E_UNAVAILABLE, "timed out waiting for this node to reach the latest block");
  return error(Code::E_FINALITY_STALLED,
               "timed out waiting for the latest entries to become final on this node");
}

void LatestReads::answer(std::uint64_t token, const ledger::Result<void>& result) {
  const Reader reader = std::move(readers_.extract(token).mapped());
  by_height_.erase({reader.height, token});
  if (reader.done) return reader.done(result);
  has_probe_failed_ = !result;
  // Until the next probe would time out.
  if (result) current_until_ms_ = std::max(current_until_ms_, reader.deadline_ms + kProbeIntervalMs);
}

}  // namespace circula::node
