// How much a store gives the disk to do at once in the background. The sync of a block may have to wait for it: for
// what is unsynced in other files, and for room that is being freed.
#pragma once

#include <cstdint>

namespace circula::ledger {

inline constexpr std::uint64_t kUnsyncedBytesMax = 4 << 20;  // of a file
inline constexpr std::uint64_t kFreedBytesMax = 1 << 20;

}  // namespace circula::ledger
