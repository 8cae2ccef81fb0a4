// Decides which standards and province each title and organisation counts towards (node/views/coverage_rows.h).
//
// Thread rule: as in view.h.
#pragma once

#include "node/api/backend.h"
#include "node/views/view.h"

namespace circula::node::api {

class CoverageView final : public views::View {
 public:
  // REQUIRES: the backend outlives this.
  explicit CoverageView(const Backend& backend) : backend_(backend) {}

  [[nodiscard]] std::string_view version() const override { return "coverage 1"; }
  [[nodiscard]] bool follows(ledger::SubjectKind kind) const override;
  [[nodiscard]] ledger::Result<void> note(const views::Change& change, ledger::WriteBehind& rows) override;

 private:
  const Backend& backend_;
};

}  // namespace circula::node::api
