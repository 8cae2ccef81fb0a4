// Preloaded to advance the wall clock of running processes, by one second for each byte of the file that
// SHIFTED_CLOCK_FILE names. It allocates nothing: libfaketime does, and deadlocks with jemalloc at startup.
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cstdlib>
#include <ctime>

extern "C" int clock_gettime(clockid_t clock, timespec* now) noexcept {
  if (::syscall(SYS_clock_gettime, clock, now) != 0) return -1;
  const char* path = clock == CLOCK_REALTIME ? std::getenv("SHIFTED_CLOCK_FILE") : nullptr;
  struct stat file = {};
  if (path != nullptr && ::stat(path, &file) == 0) now->tv_sec += file.st_size;
  return 0;
}
