// An entry's row in index/. It also has the values that the entry leaves in its subjects, for the change feed.
//
//   row      u32be(size of the IndexedEntry) || IndexedEntry || values
//   values   for each effect: u8 shared || u32be(size) || value. A shared value is omitted: the effect ends with it
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "ledger/state/index.pb.h"
#include "ledger/state/state.h"

namespace circula::ledger {

// These rows are large, so the log's subtrees have their heads stored from this level on, and a proof reads few leaves.
inline constexpr unsigned kLogHeadLevel = 4;

// REQUIRES: the entry's effects are the latest in `changes`.
[[nodiscard]] std::string encode_entry_values(const proto::IndexedEntry& entry, const StateChanges& changes);
[[nodiscard]] std::string encode_entry_row(const proto::IndexedEntry& entry, std::string values);

// False if the row is malformed.
[[nodiscard]] bool decode_entry_row(ByteView row, proto::IndexedEntry& entry);
[[nodiscard]] std::optional<std::vector<std::string>> decode_entry_values(ByteView row,
                                                                          const proto::IndexedEntry& entry);

}  // namespace circula::ledger
