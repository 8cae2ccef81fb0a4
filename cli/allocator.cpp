// The allocator is jemalloc, because it is faster than glibc's and retains less memory.
// jemalloc reads this when the program starts. Free memory goes back to the system within 10 seconds: else the process
// would stay as large as its worst moment, which may have been an attack. A shorter time would make the kernel clear the
// pages of every flush again. In an idle process that requires the
// background thread, which only a node starts (node/runtime/allocator.h).
extern "C" {
extern const char* const malloc_conf;
const char* const malloc_conf =
#if defined(__x86_64__)
    "thp:always,"  // Huge pages speed up lookups in a large state. They take 2 MiB here, but up to 512 MiB on ARM.
#endif
    "narenas:2,dirty_decay_ms:10000,muzzy_decay_ms:0,max_background_threads:1";
}
