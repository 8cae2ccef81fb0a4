#include "node/latest_reads.h"

#include <vector>

namespace circula::node {

using ledger::Code;
using ledger::error;

std::uint64_t LatestReads::add(std::uint64_t deadline_ms, Done done) {
  if (readers_.size() >= kReadersMax) {
    done(error(Code::E_QUOTA, "too many reads are waiting; retry later"));
    return 0;
  }
  readers_.emplace(next_token_, Reader{deadline_ms, std::move(done)});
  return next_token_++;
}

void LatestReads::confirmed(std::uint64_t token, std::optional<std::uint64_t> height) {
  if (!height) return answer(token, error(Code::E_UNAVAILABLE, "no leader could confirm the latest block"));
  const auto reader = readers_.find(token);
  if (reader == readers_.end()) return;  // out of time
  reader->second.height = *height;
  by_height_.emplace(*height, token);
}

void LatestReads::executed(std::uint64_t height) {
  while (!by_height_.empty() && by_height_.begin()->first <= height) answer(by_height_.begin()->second, {});
}

void LatestReads::expire(std::uint64_t now_ms) {
  std::vector<std::uint64_t> late;
  for (const auto& [token, reader] : readers_) {
    if (reader.deadline_ms <= now_ms) late.push_back(token);
  }
  for (const std::uint64_t token : late)
    answer(token, error(Code::E_UNAVAILABLE, "timed out waiting for this node to reach the latest block"));
}

void LatestReads::answer(std::uint64_t token, const ledger::Result<void>& result) {
  const auto reader = readers_.extract(token);
  if (reader.empty()) return;
  by_height_.erase({reader.mapped().height, token});
  reader.mapped().done(result);
}

}  // namespace circula::node
