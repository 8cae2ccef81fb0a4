// Keeps the figures of the market, each in the month in which it changed on the ledger (at UTC+8).
#pragma once

#include <map>

#include "ledger/members/identity.pb.h"
#include "node/views/view.h"

namespace circula::node::views {

class MarketView final : public View {
 public:
  using Roles = std::map<std::string, ledger::proto::OrgKind>;

  // Whether subjects of this kind affect the public counts.
  [[nodiscard]] static bool counts(ledger::SubjectKind kind);

  [[nodiscard]] std::string_view version() const override { return "market 4"; }
  [[nodiscard]] bool follows(ledger::SubjectKind kind) const override;
  [[nodiscard]] ledger::Result<void> note(const Change& change, ledger::WriteBehind& rows) override;

 private:
  Roles roles_;  // of payees, as first registered
};

}  // namespace circula::node::views
