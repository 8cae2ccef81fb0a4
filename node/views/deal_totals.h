// Adds up contracts, sales, live holds and payouts in transit for the market report. Deals with the same readers share a
// total, so a report checks access once for each such group. A reader of the whole ledger needs one row.
//
// Rows, after 'd'
//   0 || subject key    u16be length || group || what the subject contributes (MarketTotals)
//   1 || group          MarketTotals
//   2                   MarketTotals of all groups
//
// Thread rule: as in view.h.
#pragma once

#include <set>

#include "node/views/market_totals.h"
#include "node/views/view.h"

namespace circula::node::views {

// Whoever may read as one of the parties; and, if there is a subject, whoever may read that.
struct DealReaders {
  std::set<std::string> parties;
  ledger::SubjectKey subject = {};
};

class DealTotalsView final : public View {
 public:
  struct Seams {
    std::function<ledger::Result<std::optional<ledger::Subject>>(const ledger::SubjectKey&)> subject;
    // A contract's readers change only with its agents or disputes, and other subjects' only with the subject.
    std::function<DealReaders(const ledger::SubjectKey&)> readers;
  };
  explicit DealTotalsView(Seams seams) : seams_(std::move(seams)) {}

  [[nodiscard]] std::string_view version() const override { return "deals 2"; }
  [[nodiscard]] bool follows(ledger::SubjectKind kind) const override;
  [[nodiscard]] ledger::Result<void> note(const Change& change, ledger::WriteBehind& rows) override;

 private:
  [[nodiscard]] std::string find_group(const ledger::SubjectKey& key) const;
  [[nodiscard]] ledger::Result<void> count(const Change& cause, const ledger::SubjectKey& key,
                                           const ledger::Subject& subject, ledger::WriteBehind& rows) const;

  const Seams seams_;
};

[[nodiscard]] ledger::Result<MarketTotals> totals_of_all_deals(const ledger::WriteBehind& rows);

// A copy of the groups, so that access can be checked after the views are released.
class DealGroups {
 public:
  [[nodiscard]] static ledger::Result<DealGroups> read(const ledger::WriteBehind& rows);
  [[nodiscard]] MarketTotals totals(const std::function<bool(const DealReaders&)>& includes) const;

 private:
  std::vector<std::pair<std::string, ledger::Bytes>> groups_;
};

}  // namespace circula::node::views
