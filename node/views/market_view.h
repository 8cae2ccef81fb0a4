// Keeps the figures of the market, each in the month in which it changed on the ledger (at UTC+8). They are defined as
// `circula market` (cli/read/market_figures.h) has them, which adds up the present state.
#pragma once

#include "node/views/view.h"

namespace circula::node::views {

class MarketView final : public View {
 public:
  [[nodiscard]] std::string_view version() const override { return "market 4"; }
  [[nodiscard]] bool follows(ledger::SubjectKind kind) const override;
  [[nodiscard]] ledger::Result<void> note(const Change& change, ledger::WriteBehind& rows) override;
};

}  // namespace circula::node::views
