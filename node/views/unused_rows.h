// Counts and lists the assets and catalogue entries that have never been used, by holder.
//
// Rows, after 'u'. A group is holder || '/' || kind || '/' || province || '/'.
//   'i' || key             u8 is used || group, or no group while the item is not counted
//   't' || group           u32be total || u32be unused
//   'l' || group || key    nothing: the item is unused
//
// Thread rule: as in view.h.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "ledger/format/subject_key.h"
#include "ledger/storage/write_behind.h"

namespace circula::node::views {

struct UnusedGroup {
  std::string holder;
  std::string kind;      // "asset" or "catalogue"
  std::string province;  // empty for entries, which follow their provider's current region

  [[nodiscard]] std::string text() const { return holder + "/" + kind + "/" + province + "/"; }
};

// These two are idempotent and commute. A use is permanent.
[[nodiscard]] ledger::Result<void> set_unused_group(ledger::WriteBehind& rows, const ledger::SubjectKey& key,
                                                    const std::optional<UnusedGroup>& group);
// Does nothing if the item is in no group.
[[nodiscard]] ledger::Result<void> set_unused_holder(ledger::WriteBehind& rows, const ledger::SubjectKey& key,
                                                     const std::string& holder);
[[nodiscard]] ledger::Result<void> mark_used(ledger::WriteBehind& rows, const ledger::SubjectKey& key);

struct UnusedTotal {
  UnusedGroup group;
  std::uint32_t total = 0, unused = 0;
};
// `first` is the text of a group, or empty.
[[nodiscard]] ledger::Result<std::vector<UnusedTotal>> unused_totals(const ledger::WriteBehind& rows,
                                                                     std::string_view first,
                                                                     std::size_t limit);
// `first` is a subject key, or empty.
[[nodiscard]] ledger::Result<std::vector<ledger::SubjectKey>> unused_items(const ledger::WriteBehind& rows,
                                                                           const UnusedGroup& group,
                                                                           std::string_view first,
                                                                           std::size_t limit);

}  // namespace circula::node::views
