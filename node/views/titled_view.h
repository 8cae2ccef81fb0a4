// Indexes each organisation's assets and products by title, and its assets by content, so that an import recognises
// them.
//
// Rows, after 't'
//   0 || id                                 the object's rows below, concatenated
//   1 || key || u8 has ended || id          nothing; the keys are those of node/imports/plan.h
//
// Thread rule: as in view.h.
#pragma once

#include "node/views/view.h"

namespace circula::node::views {

class TitledView final : public View {
 public:
  [[nodiscard]] std::string_view version() const override { return "titled 1"; }
  [[nodiscard]] bool follows(ledger::SubjectKind kind) const override {
    return kind == ledger::SubjectKind::kAsset || kind == ledger::SubjectKind::kProduct;
  }
  [[nodiscard]] ledger::Result<void> note(const Change& change, ledger::WriteBehind& rows) override;
};

// Concatenates the ids of at most two objects, which is enough to detect ambiguity. An ended object is returned only if
// there is no other.
[[nodiscard]] ledger::Result<std::string> titled_objects(const ledger::WriteBehind& rows,
                                                         std::string_view key);

}  // namespace circula::node::views
