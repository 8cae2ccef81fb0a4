#include "ledger/state/subject_page.h"

namespace circula::ledger {

Result<void> SubjectPage::read(const LogIndex& index, const State& state) {
  SubjectKey last = after_;
  while (read_.size() < limit_) {
    const auto keys = index.subjects(prefix_, last, limit_ - read_.size());
    if (!keys) return keys.error();
    if (keys->empty()) break;
    for (const SubjectKey& key : *keys) {
      auto subject = state.subject(key);
      if (!subject) return subject.error();
      // index/ is ahead of state/ while a block is published, and after a crash until its blocks are replayed.
      if (*subject) read_.emplace(key, std::move(**subject));
    }
    last = keys->back();
  }
  return {};
}

void SubjectPage::note(const StateChanges& changes) {
  for (const auto& [key, subject] : changes.subjects) {
    // index/ does not list the sets of spent ids.
    if (key.starts_with(prefix_) && key > after_ && subject.kind != SubjectKind::kReplay)
      changed_.insert_or_assign(key, subject);
  }
}

Subjects SubjectPage::take() {
  changed_.merge(read_);
  while (changed_.size() > limit_) changed_.erase(std::prev(changed_.end()));
  return std::move(changed_);
}

}  // namespace circula::ledger
