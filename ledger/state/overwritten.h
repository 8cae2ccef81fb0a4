// The values that blocks have overwritten, kept for as long as a reader of an earlier height needs them. With them,
// another thread reads the state as of one height without delaying execution.
//
// A reader holds the link of the first block after its height. Links form a list towards the newest block, so that each
// is freed with its last reader.
// Threads: the caller's lock excludes note() from everything else.
#pragma once

#include <memory>
#include <optional>

#include "ledger/state/state.h"

namespace circula::ledger {

class Overwritten {
 public:
  struct Link {
    boost::unordered_flat_map<SubjectKey, SubjectPtr, SeededHash> before;
    std::shared_ptr<Link> next;  // null until the block is published
  };
  using Since = std::shared_ptr<const Link>;

  [[nodiscard]] Since from_now() const { return newest_; }
  // REQUIRES: the block is published under the same lock.
  void note(const StateChanges& changes);
  // The subject's value when `since` was taken; nothing if no block has changed it.
  [[nodiscard]] static std::optional<SubjectPtr> find(const Since& since, const SubjectKey& key);

 private:
  std::shared_ptr<Link> newest_ = std::make_shared<Link>();
};

}  // namespace circula::ledger
