// Ports on loopback that nobody uses.
#pragma once

#include <cstdint>
#include <set>

#include "ledger/values/outcome.h"

namespace circula::cli {

[[nodiscard]] bool is_free_port(std::uint16_t port);
// So many in a row, none of `taken`; they are added to it. From a range that the system does not give to
// outgoing connections, in rows of 16 that are free as a whole, drawn at random: two clusters that are founded
// at once seldom meet, and nobody takes the place of a node that is down while others of its row run.
[[nodiscard]] ledger::Result<std::uint16_t> take_free_ports(std::uint16_t count,
                                                            std::set<std::uint16_t>& taken);

}  // namespace circula::cli
