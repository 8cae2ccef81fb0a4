// Keeps the lists of GET /v1/related (related_lists.h) and GET /v1/titles (title_lists.h).
//
// Invariants: 1. a subject is in the lists of every organisation that may read it as a party; 2. so is an
// open order in those of all who could accept it, and a payout in that of the bank that pays it, also when
// these change; 3. subjects that can have tasks are in kWithTasks. Thread rule: as in view.h.
#pragma once

#include <functional>
#include <set>
#include <vector>

#include "node/views/related_lists.h"
#include "node/views/view.h"

namespace circula::node::views {

class RelatedView final : public View {
 public:
  struct Seams {
    std::function<ledger::Result<std::optional<ledger::Subject>>(const ledger::SubjectKey&)> subject;
    // All that it names, and its parties.
    std::function<std::set<Name>(const Change&)> names;
  };
  explicit RelatedView(Seams seams) : seams_(std::move(seams)) {}

  // The kinds that are listed.
  [[nodiscard]] static const std::vector<ledger::SubjectKind>& kinds();

  [[nodiscard]] std::string_view version() const override { return "related 11"; }
  [[nodiscard]] bool follows(ledger::SubjectKind kind) const override;
  [[nodiscard]] ledger::Result<void> note(const Change& change, ledger::WriteBehind& rows) override;

 private:
  // Returns whether the subject names others than before.
  [[nodiscard]] ledger::Result<bool> put(const Change& change, ledger::WriteBehind& rows) const;
  // Returns whether the subject exists.
  [[nodiscard]] ledger::Result<bool> put_again(const ledger::SubjectKey& key, const ledger::LogIndex& index,
                                               ledger::WriteBehind& rows) const;
  [[nodiscard]] ledger::Result<void> note_holders(const Change& right, ledger::WriteBehind& rows) const;
  [[nodiscard]] ledger::Result<void> note_again(const RelatedList& list, const ledger::LogIndex& index,
                                                ledger::WriteBehind& rows) const;

  const Seams seams_;
};

}  // namespace circula::node::views
