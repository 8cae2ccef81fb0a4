// Allocator settings for a long-running process.
#pragma once

namespace circula::node {

// jemalloc normally returns freed memory only during later allocations, so an idle node would stay at its peak
// size. Starts the thread that returns it on a timer. Does nothing with another allocator.
void release_memory_in_background();

}  // namespace circula::node
