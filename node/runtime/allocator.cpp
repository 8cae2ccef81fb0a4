#include "node/runtime/allocator.h"

#include <cstddef>

#include "node/runtime/event_log.h"

// Weak, because tests and sanitizer builds are linked without jemalloc.
extern "C" [[gnu::weak]] int mallctl(const char* name, void* old_value, std::size_t* old_size,
                                     void* new_value, std::size_t new_size);

namespace circula::node {

void release_memory_in_background() {
  bool enabled = true;
  if (mallctl != nullptr && mallctl("background_thread", nullptr, nullptr, &enabled, sizeof enabled) != 0)
    log_event(LogLevel::kWarn, "configuration", {{"warning", "cannot start jemalloc's background thread"}});
}

}  // namespace circula::node
