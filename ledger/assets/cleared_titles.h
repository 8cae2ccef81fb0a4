// Keeps an entry from examining an upstream title once for every input that derives from it.
//
// Invariant: a title is skipped only if the same check has found nothing on it, in the same entry, and the entry has
// changed no subject since. So the results and the subjects that count as read stay the same.
#pragma once

#include <array>
#include <utility>

#include "ledger/state/execution.h"

namespace circula::ledger {

// Takes effect while it lives. Without one, every title is examined each time.
class ClearedTitles {
 public:
  enum class Of : std::uint8_t { kSources, kFreezes, kOperations, kRoyalties, kCount };

  explicit ClearedTitles(Execution& execution)
      : execution_(execution), outer_(std::exchange(execution.memo<ClearedTitles*>(), this)) {}
  ~ClearedTitles() { execution_.memo<ClearedTitles*>() = outer_; }
  ClearedTitles(const ClearedTitles&) = delete;
  ClearedTitles& operator=(const ClearedTitles&) = delete;

  // Calls `is_clear` unless that has returned true for the title. It must not change a subject.
  template <class IsClear>
  static void examine(Execution& execution, Of check, const ShortId& title, const IsClear& is_clear) {
    ClearedTitles* all = execution.memo<ClearedTitles*>();
    if (all == nullptr || &all->execution_ != &execution) return (void)is_clear();
    const std::size_t effects = execution.effects().size();
    if (std::exchange(all->effects_, effects) != effects) all->cleared_ = {};
    std::set<ShortId>& cleared = all->cleared_.at(static_cast<std::size_t>(check));
    if (!cleared.contains(title) && is_clear()) cleared.insert(title);
  }

 private:
  Execution& execution_;
  ClearedTitles* outer_;
  std::size_t effects_ = 0;
  std::array<std::set<ShortId>, static_cast<std::size_t>(Of::kCount)> cleared_;
};

}  // namespace circula::ledger
