// What a replica may hold in memory (invariant 5 of node/replica/replica.h): looked at after every step.
#pragma once

#include <string>

#include "node/replica/replica.h"

namespace circula::sim {

// Small, so that seeds come to them: three keys fill it.
inline constexpr node::RecordPool::Limits kPoolLimits{
    .bytes_max = 300'000, .envelopes_max = 120, .share_divisor = 3};

// Which bound it breaks; empty: none.
[[nodiscard]] std::string broken_bound(const node::Replica& replica);

}  // namespace circula::sim
