#include "services/common/interrupts.h"

#include <atomic>
#include <csignal>
#include <initializer_list>

namespace circula::cli {
namespace {

std::atomic<bool> was_interrupted = false;
static_assert(std::atomic<bool>::is_always_lock_free, "a handler writes it, threads read it");
void remember(int) { was_interrupted = true; }

}  // namespace

void watch_for_interrupts() {
  struct sigaction action {};
  action.sa_handler = remember;
  sigemptyset(&action.sa_mask);
  for (const int number : {SIGINT, SIGTERM, SIGHUP}) sigaction(number, &action, nullptr);
}

bool interrupted() { return was_interrupted; }

}  // namespace circula::cli
