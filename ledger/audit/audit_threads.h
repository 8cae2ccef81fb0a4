// Spreads the independent parts of an audit over the machine's cores.
#pragma once

#include <algorithm>
#include <atomic>
#include <future>
#include <span>
#include <thread>
#include <vector>

namespace circula::ledger {

// For each stage. Execution is sequential, and cannot keep more threads busy.
[[nodiscard]] inline std::size_t audit_threads() {
  return std::clamp(std::thread::hardware_concurrency(), 2U, 8U);
}

// Calls work(chunk) for consecutive chunks of `items`, in parallel, and returns the results in order. The chunks do not
// depend on the number of threads, so neither does an audit's report.
template <class Item, class Work>
[[nodiscard]] auto map_chunks(const std::vector<Item>& items, const Work& work) {
  constexpr std::size_t kChunk = 2048;
  std::vector<decltype(work(std::span(items)))> results((items.size() + kChunk - 1) / kChunk);
  std::atomic<std::size_t> next = 0;
  const auto take_chunks = [&] {
    for (std::size_t chunk = next++; chunk < results.size(); chunk = next++) {
      const auto rest = std::span(items).subspan(chunk * kChunk);
      results[chunk] = work(rest.first(std::min(rest.size(), std::size_t{kChunk})));
    }
  };
  std::vector<std::future<void>> others;
  while (others.size() + 1 < std::min(audit_threads(), results.size()))
    others.push_back(std::async(take_chunks));
  take_chunks();
  for (std::future<void>& other : others) other.get();
  return results;
}

}  // namespace circula::ledger
