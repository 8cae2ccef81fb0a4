// The clocks of this machine, in milliseconds. The replica has none: it is told the time
// (docs/internals/architecture.md).
//
// Any thread.
#pragma once

#include <time.h>

#include <chrono>
#include <cstdint>

namespace circula::node {

template <class Clock>
[[nodiscard]] std::uint64_t clock_ms() {
  const auto now = Clock::now().time_since_epoch();
  return static_cast<std::uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(now).count());
}

// Never set back; for durations.
[[nodiscard]] inline std::uint64_t mono_ms() { return clock_ms<std::chrono::steady_clock>(); }
// Since 1970-01-01 UTC.
[[nodiscard]] inline std::uint64_t wall_ms() { return clock_ms<std::chrono::system_clock>(); }
// The processor time that the calling thread has used. Waiting for a disk or for other processes does not count.
[[nodiscard]] inline std::chrono::nanoseconds thread_cpu_time() {
  timespec used{};
  (void)clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return std::chrono::seconds(used.tv_sec) + std::chrono::nanoseconds(used.tv_nsec);
}

}  // namespace circula::node
