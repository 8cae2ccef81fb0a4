// Counts the open exchange contracts that pin each agreement version, so that its parties cannot exit before they
// are paid.
//
// Invariant: a version's parties are released exactly once, when the version is both over and unpinned.
#pragma once

#include <map>
#include <string>

#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kPinsFamily;

// A contract's agreements, and the version of each.
struct PinnedVersions {
  const google::protobuf::RepeatedPtrField<std::string>& agreements;
  const google::protobuf::RepeatedField<std::uint32_t>& versions;
};

// Both ignore contracts signed before rules 3. REQUIRES, for pinning: the versions are in force.
void pin_versions(Execution& execution, const ShortId& contract, const PinnedVersions& pinned);
void unpin_versions(Execution& execution, const ShortId& contract, const PinnedVersions& pinned,
                    std::map<std::string, int>& open_items);

[[nodiscard]] bool is_pinned(Execution& execution, const ShortId& agreement, std::uint32_t version);

// Releases the version's parties, unless it is pinned. REQUIRES: the version is over.
void release_version_parties(Execution& execution, const ShortId& agreement, std::uint32_t version,
                             std::map<std::string, int>& open_items);

}  // namespace circula::ledger
