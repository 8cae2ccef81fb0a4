// Decides which assets and catalogue entries are in use, and who holds them (node/views/unused_rows.h).
//
// The result is public. Its only private input is whether any request for an entry has been granted.
// Thread rule: as in view.h.
#pragma once

#include "node/api/backend.h"
#include "node/views/view.h"

namespace circula::node::api {

class UnusedView final : public views::View {
 public:
  // REQUIRES: the backend outlives this.
  explicit UnusedView(const Backend& backend) : backend_(backend) {}

  [[nodiscard]] std::string_view version() const override { return "unused 2"; }
  [[nodiscard]] bool follows(ledger::SubjectKind kind) const override;
  [[nodiscard]] bool follows_new(ledger::SubjectKind kind) const override {
    return kind != ledger::SubjectKind::kTitle && follows(kind);  // a new title has not lapsed
  }
  [[nodiscard]] ledger::Result<void> note(const views::Change& change, ledger::WriteBehind& rows) override;

 private:
  const Backend& backend_;
};

}  // namespace circula::node::api
