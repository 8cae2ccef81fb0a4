// Makes a long scan of the state consistent without a lock: the subjects that changed since the scan began, as of
// one height, replace the values that it read.
#pragma once

#include "node/api/backend.h"

namespace circula::node::api {

// Visits the effects of the log entries [first, end), in order.
using EffectVisitor =
    std::function<ledger::Result<void>(std::uint64_t entry, const ledger::proto::IndexedEffect& effect)>;
[[nodiscard]] ledger::Result<void> each_effect(const ledger::LogIndex& index, std::uint64_t first,
                                               std::uint64_t end, const EffectVisitor& visit);

struct ChangedSubjects {
  std::function<bool(const ledger::SubjectKey&)> is_wanted;
  std::uint64_t next_entry = 0;
  std::uint64_t height = 0;
  ledger::Subjects subjects = {};

  // Advances to the latest executed block. E_UNAVAILABLE if execution keeps overtaking the reads.
  [[nodiscard]] ledger::Result<void> catch_up(const Backend& backend);
};

}  // namespace circula::node::api
