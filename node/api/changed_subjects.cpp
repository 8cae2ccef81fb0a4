#include "node/api/changed_subjects.h"

#include <algorithm>
#include <utility>

#include "crypto/try.h"

namespace circula::node::api {

ledger::Result<void> each_effect(const ledger::LogIndex& index, std::uint64_t first, std::uint64_t end,
                                 const EffectVisitor& visit) {
  constexpr std::uint64_t kBatch = 1'000;  // unflushed entries are copied under a lock that execution needs
  ledger::Result<void> visited;
  const auto visit_entry = [&](std::uint64_t number, const ledger::proto::IndexedEntry& entry) {
    for (int n = 0; visited && n < entry.effects_size(); ++n) visited = visit(number, entry.effects(n));
    return visited.has_value();
  };
  for (; visited && first < end; first += kBatch) {
    CIRCULA_TRY(index.entries(first, visit_entry, std::min(end, first + kBatch)));
  }
  return visited;
}

// Each round reads only the changes made during the previous one, so the rounds get shorter.
ledger::Result<void> ChangedSubjects::catch_up(const Backend& backend) {
  constexpr int kRoundsMax = 100;
  std::map<ledger::SubjectKey, std::uint64_t> unread;  // with the entry of the last change
  const EffectVisitor note = [&](std::uint64_t entry, const auto& effect) -> ledger::Result<void> {
    if (is_wanted(effect.subject())) unread[effect.subject()] = entry;
    return {};
  };
  for (int round = 0; round < kRoundsMax; ++round) {
    CIRCULA_TRY(const auto latest, backend.index().height());
    height = latest.value_or(0);
    CIRCULA_TRY(const auto block, backend.index().block(height));
    if (!block) break;
    CIRCULA_TRY(each_effect(backend.index(), next_entry, block->size_after(), note));
    next_entry = block->size_after();
    for (const auto& [key, entry] : std::exchange(unread, {})) {
      CIRCULA_TRY(auto subject, backend.subject(key));
      if (subject && subject->newest_entry == entry) {
        subjects.insert_or_assign(key, std::move(*subject));
      } else {
        unread.emplace(key, entry);
      }
    }
    if (unread.empty()) return {};
  }
  return ledger::error(ledger::Code::E_UNAVAILABLE,
                       "this node is too busy to compute the report; retry, or use another node");
}

}  // namespace circula::node::api
