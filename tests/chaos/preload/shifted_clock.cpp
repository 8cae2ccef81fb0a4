// Preloaded into a node: its wall clock is off by the nanoseconds that stand, as a number of this machine, in
// the file named by SHIFTED_CLOCK, at any time. Clocks that only count on are left alone, as by an operator
// who sets the time.
#include <fcntl.h>
#include <pthread.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>
#include <ctime>

namespace {

constexpr std::int64_t kSecond = 1'000'000'000;

const volatile std::int64_t* open_shift() {
  static const std::int64_t none = 0;
  const char* path = std::getenv("SHIFTED_CLOCK");
  const int file = path == nullptr ? -1 : open(path, O_RDONLY | O_CLOEXEC);
  if (file < 0) return &none;
  void* const mapped = mmap(nullptr, sizeof(std::int64_t), PROT_READ, MAP_SHARED, file, 0);
  close(file);
  if (mapped == MAP_FAILED) std::abort();
  return static_cast<const volatile std::int64_t*>(mapped);
}

std::int64_t shift_ns() {
  static const volatile std::int64_t* const shift = open_shift();
  return *shift;
}

std::int64_t wall_ns() {
  timespec real{};
  syscall(SYS_clock_gettime, CLOCK_REALTIME, &real);
  return real.tv_sec * kSecond + real.tv_nsec + shift_ns();
}

}  // namespace

extern "C" int clock_gettime(clockid_t clock, timespec* time) noexcept {
  if (clock != CLOCK_REALTIME && clock != CLOCK_REALTIME_COARSE)
    return static_cast<int>(syscall(SYS_clock_gettime, clock, time));
  const std::int64_t now = wall_ns();
  *time = {now / kSecond, now % kSecond};
  return 0;
}

extern "C" int gettimeofday(timeval* time, void* /*zone*/) noexcept {
  const std::int64_t now = wall_ns();
  *time = {now / kSecond, now % kSecond / 1'000};
  return 0;
}

extern "C" time_t time(time_t* copy) noexcept {
  const time_t now = wall_ns() / kSecond;
  if (copy != nullptr) *copy = now;
  return now;
}

// The kernel compares a deadline with the real clock, so jemalloc's background thread would spin or never
// wake. A condition variable does not reveal its clock, but no monotonic deadline is 30 years after boot.
extern "C" int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                                      const timespec* deadline) {
  constexpr time_t kUptimeMax = 1'000'000'000;
  if (deadline->tv_sec < kUptimeMax)
    return pthread_cond_clockwait(condition, mutex, CLOCK_MONOTONIC, deadline);
  const std::int64_t real_ns = deadline->tv_sec * kSecond + deadline->tv_nsec - shift_ns();
  const timespec real{real_ns / kSecond, real_ns % kSecond};
  return pthread_cond_clockwait(condition, mutex, CLOCK_REALTIME, &real);
}
