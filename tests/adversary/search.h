// Plays a random sequence of moves, singly and in the workflows of ordinary business, which it interrupts and resumes.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "tests/adversary/world.h"

namespace circula::ledger::testing {

// The number of attempts, by move and outcome.
using Outcomes = std::map<std::string, std::map<Code, int>>;

// A chain with older rules than `last_rules` is upgraded at even intervals. At the end, the pending deadlines
// are processed.
void search(World& world, int moves, std::uint32_t last_rules, Outcomes& outcomes);
// The moves of a search alone. `observe` runs between them.
void play_moves(
    World& world, int moves, std::uint32_t last_rules, Outcomes& outcomes,
    const std::function<void()>& observe = [] {});

}  // namespace circula::ledger::testing
