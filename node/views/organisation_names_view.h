// Indexes organisations by every name that they have had, so that an import recognises the payer of a transfer.
//
// Rows, after 'o'
//   stem || 0 || name || 0 || oid    nothing. The name is in one_form(), and its stem lacks punctuation and the legal form
//
// Thread rule: as in view.h.
#pragma once

#include "node/views/view.h"

namespace circula::node::views {

class OrganisationNamesView final : public View {
 public:
  [[nodiscard]] std::string_view version() const override { return "organisation names 1"; }
  [[nodiscard]] bool follows(ledger::SubjectKind kind) const override {
    return kind == ledger::SubjectKind::kOrg;
  }
  [[nodiscard]] ledger::Result<void> note(const Change& change, ledger::WriteBehind& rows) override;
};

// The fact of a key with kNamedPrefix or kSimilarPrefix (node/imports/plan.h). A name is similar if its stem starts with
// that of the given name, which a bank may have cut short.
[[nodiscard]] ledger::Result<std::string> named_organisations(const ledger::WriteBehind& rows,
                                                              std::string_view key);

}  // namespace circula::node::views
