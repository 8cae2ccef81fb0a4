// Keeps the figures of the market, each in the month in which it changed on the ledger (at UTC+8).
#pragma once

#include "node/views/view.h"

namespace circula::node::views {

class MarketView final : public View {
 public:
  // Whether subjects of this kind affect the public counts.
  [[nodiscard]] static bool counts(ledger::SubjectKind kind);

  [[nodiscard]] std::string_view version() const override { return "market 4"; }
  [[nodiscard]] bool follows(ledger::SubjectKind kind) const override;
  [[nodiscard]] ledger::Result<void> note(const Change& change, ledger::WriteBehind& rows) override;
};

}  // namespace circula::node::views
