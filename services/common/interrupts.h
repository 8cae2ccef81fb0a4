// Lets a process stop in order. Thread rule: any thread.
#pragma once

namespace circula::cli {

// From the first call on, SIGINT, SIGTERM and SIGHUP no longer end this process but are remembered.
void watch_for_interrupts();
[[nodiscard]] bool interrupted();

}  // namespace circula::cli
