// Tells a person at a terminal how far long work has come: first after 2 seconds, and then every 2 seconds.
//
// Thread rule: one thread.
#pragma once

#include "client/home/client_context.h"
#include "node/runtime/clock.h"

namespace circula::cli {

class ProgressNotes {
 public:
  explicit ProgressNotes(ClientContext& context) : context_(context) {}

  // `line()` is called only when a line is due.
  void tell(const auto& line) {
    if (node::mono_ms() < due_ms_ || !context_.shows_progress()) return;
    context_.note(line());
    due_ms_ = node::mono_ms() + kIntervalMs;
  }

 private:
  static constexpr std::uint64_t kIntervalMs = 2'000;

  ClientContext& context_;
  std::uint64_t due_ms_ = node::mono_ms() + kIntervalMs;
};

}  // namespace circula::cli
