#include "ledger/state/overwritten.h"

namespace circula::ledger {

void Overwritten::note(const StateChanges& changes) {
  if (newest_.use_count() == 1) return;  // no reader
  newest_->before.insert(changes.before.begin(), changes.before.end());
  newest_->next = std::make_shared<Link>();
  newest_ = newest_->next;
}

std::optional<SubjectPtr> Overwritten::find(const Since& since, const SubjectKey& key) {
  for (const Link* link = since.get(); link != nullptr; link = link->next.get()) {
    if (const auto found = link->before.find(key); found != link->before.end()) return found->second;
  }
  return std::nullopt;
}

}  // namespace circula::ledger
