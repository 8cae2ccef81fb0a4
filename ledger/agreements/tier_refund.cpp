#include "ledger/agreements/tier_refund.h"

#include <algorithm>
#include <functional>
#include <set>

#include "crypto/try.h"
#include "ledger/agreements/agreement_terms.h"
#include "ledger/agreements/event.pb.h"
#include "ledger/agreements/income.h"
#include "ledger/agreements/interested_exchange.h"
#include "ledger/members/successors.h"

namespace circula::ledger {
namespace {

// Judged by the terms alone. The sale's lines cannot show who loses, because a sham sale can be sized to pay a payee nothing.
std::set<std::string> losers_of_tiers(const RevenueAgreement& terms) {
  std::set<std::string> losers;
  for (const RevenueStep& step : terms.steps) {
    const auto* tiered = std::get_if<TieredStep>(&step);
    if (tiered == nullptr) continue;
    const bool falls = !std::ranges::is_sorted(tiered->tiers, std::less(), &Tier::rate_ppm);
    const bool rises = !std::ranges::is_sorted(tiered->tiers, std::greater(), &Tier::rate_ppm);
    if (falls) losers.insert(tiered->payee);
    if (!rises) continue;
    losers.merge(payees_of(terms));
    losers.merge(royalty_products_of(terms));  // a product cannot sign, so the regulator must
  }
  return losers;
}

std::set<std::string> losers_of_tiers(Execution& execution, const ShortId& event) {
  const LedgerAgreements agreements(execution);
  std::set<std::string> losers;
  for (const IncomeNode& node : read_nodes(execution, event))
    losers.merge(
        losers_of_tiers(with_list(*agreements.version(node.agreement, node.version), node.is_royalty())));
  return losers;
}

}  // namespace

Result<void> require_tier_refund_approval(Execution& execution, const ShortId& event,
                                          const std::string& field) {
  if (!execution.rules().has(Feature::kTierRefunds)) return {};
  const auto sale = execution.read<proto::EventState>(event_key(event));
  std::set<std::string> losers = losers_of_tiers(execution, event);
  // These two sign anyway, but may not yet be among the signers of a dry run.
  losers.erase(sale->seller());
  losers.erase(exchange_of_deal(execution, sale->exchange(), sale->seller(), sale->buyer()));
  // A dry run suggests the regulator, because the payees may be confidential.
  if (!std::ranges::all_of(losers, [&](const auto& oid) { return execution.has_signed(oid, kBusiness); }))
    return require_exchange_regulator(
        execution, {sale->exchange(), sale->seller(), sale->buyer(), sale->product()},
        error(
            Code::E_POLICY,
            "this sale counted towards tiers, which a refund does not reopen, so the affected payees or the "
            "exchange's regulator must also sign; otherwise ask the forum for a ruling",
            field));
  for (const std::string& oid : losers) {
    CIRCULA_TRY(execution.require(oid, kBusiness, field));
  }
  return {};
}

}  // namespace circula::ledger
