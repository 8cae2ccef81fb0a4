// The values that an entry leaves in its subjects, which index/ stores before the IndexedEntry for the change feed:
//
//   tag || varint(size) || values || tag || 0
//   values   for each effect: u8 shared || be32(size) || value. A shared value is omitted: the effect ends with it
//
// The tag is that of IndexedEntry.error_detail. Protobuf keeps only the last occurrence of a field, so the whole row
// parses as the entry alone. A new field or kind of row would be simpler, but the audits of 0.1.0 and 0.2.0 would
// report it as damage after a rollback.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "ledger/state/index.pb.h"
#include "ledger/state/state.h"

namespace circula::ledger {

// Empty for an entry without effects. REQUIRES: its effects are the latest in `changes`.
[[nodiscard]] std::string encode_entry_values(const proto::IndexedEntry& entry, const StateChanges& changes);
// An empty list if the row has no values; nothing if they are malformed.
[[nodiscard]] std::optional<std::vector<std::string>> decode_entry_values(ByteView row,
                                                                          const proto::IndexedEntry& entry);

}  // namespace circula::ledger
