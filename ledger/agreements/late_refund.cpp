#include "ledger/agreements/late_refund.h"

#include <algorithm>

#include "ledger/agreements/agreement_terms.h"
#include "ledger/agreements/guarantee_period.h"
#include "ledger/agreements/income.h"
#include "ledger/agreements/interested_exchange.h"

namespace circula::ledger {
namespace {

bool undercuts_closed_guarantee(Execution& execution, const LedgerAgreements& agreements,
                                const EarningKey& key, Seconds earned_at_s, std::int64_t change_minor) {
  if (must(agreements.state(key.agreement)).closed().empty()) return false;
  const auto measured = guarantees_of_day(agreements, key.agreement, earned_at_s);
  if (!measured || must(measured->terms).guaranteed_at.empty() ||
      !is_period_closed(must(agreements.state(key.agreement)), {measured->days.to - 1, measured->days.to}))
    return false;
  return std::ranges::any_of(measured->terms->guarantees, [&](const Guarantee& guarantee) {
    return guarantee.party == key.party &&
           earned_between(execution, agreement_of(key.agreement), key.party, measured->days,
                          IncomeOrigin::kPosted) < guarantee.amount_minor - change_minor;
  });
}

}  // namespace

Result<void> require_late_refund_approval(Execution& execution, const proto::Refund& body,
                                          const std::string& field) {
  if (!execution.rules().has(Feature::kGuardedRefunds)) return {};
  const ShortId event = short_id(body.event());
  const auto sale = execution.must_read<proto::EventState>(event_key(event));
  const std::vector<IncomeNode> nodes = read_nodes(execution, event);
  const LedgerAgreements agreements(execution);
  const auto reversed =
      refund(nodes, body.amount_minor(), agreements, LedgerBook(execution, IncomeOrigin::kPosted));
  if (!reversed) return {};  // execute_refund() reports the error
  for (const auto& [key, change_minor] : earnings_of(*reversed, nodes)) {
    const Seconds earned_at_s =
        sale.time_s() + settlement_delay(execution, agreement_of(key.agreement), event);
    if (change_minor == 0 ||
        !undercuts_closed_guarantee(execution, agreements, key, earned_at_s, change_minor))
      continue;
    return require_exchange_regulator(
        execution, {sale.exchange(), sale.seller(), sale.buyer(), sale.product()},
        error(
            Code::E_POLICY,
            "this sale counted towards a guarantee whose period is closed, so the exchange's regulator must "
            "also sign the refund; otherwise ask the forum for a ruling",
            field));
  }
  return {};
}

}  // namespace circula::ledger
