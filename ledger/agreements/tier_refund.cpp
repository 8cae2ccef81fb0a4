#include "ledger/agreements/tier_refund.h"

#include <algorithm>
#include <set>

#include "crypto/try.h"
#include "ledger/agreements/agreement_terms.h"
#include "ledger/agreements/event.pb.h"
#include "ledger/agreements/income.h"
#include "ledger/agreements/interested_exchange.h"
#include "ledger/members/successors.h"
#include "ledger/values/apportion.h"

namespace circula::ledger {
namespace {

// A tiered line is the difference of two rounded prices.
constexpr std::int64_t kTierRoundingMinor = 1;

std::int64_t base_at_step(const IncomeNode& node, std::size_t step, ShareBase base) {
  std::int64_t minor = node.gross_minor;
  for (const IncomeLine& line : node.lines) {
    if ((base == ShareBase::kNet && line.kind == IncomeKind::kTax) ||
        (base == ShareBase::kRemaining && line.step < step))
      minor -= line.amount_minor;
  }
  return minor;
}

// The refunded volume pushes as much real volume into the last tier, so the sale's rate is compared with that tier's.
std::set<std::string> losers_of_tiers(const IncomeNode& node, std::size_t step, const TieredStep& tiered) {
  const std::int64_t left = base_at_step(node, step + 1, ShareBase::kRemaining);
  const std::int64_t paid = base_at_step(node, step, ShareBase::kRemaining) - left;
  const std::int64_t premium =
      paid - part_of(base_at_step(node, step, tiered.base), tiered.tiers.back().rate_ppm);
  // If the money ran out, the line does not show which rate was used up.
  if (left == 0 || premium > kTierRoundingMinor) return {tiered.payee};
  std::set<std::string> losers;
  if (premium >= -kTierRoundingMinor) return losers;
  // The payee of a royalty is a product, which cannot sign.
  for (const IncomeLine& line : node.lines) {
    if (line.step > step) losers.insert(line.kind == IncomeKind::kWithhold ? line.for_party : line.payee);
  }
  return losers;
}

std::set<std::string> losers_of_tiers(Execution& execution, const ShortId& event) {
  const LedgerAgreements agreements(execution);
  std::set<std::string> losers;
  for (const IncomeNode& node : read_nodes(execution, event)) {
    const auto& steps = agreements.version(node.agreement, node.version)->list(node.is_royalty());
    for (std::size_t step = 0; step < steps.size(); ++step) {
      const auto* tiered = std::get_if<TieredStep>(&steps[step]);
      if (tiered != nullptr && tiered->tiers.size() > 1) losers.merge(losers_of_tiers(node, step, *tiered));
    }
  }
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
            "this sale used up part of a tier, which a refund does not reopen, so the affected payees or the "
            "exchange's regulator must also sign; otherwise ask the forum for a ruling",
            field));
  for (const std::string& oid : losers) {
    CIRCULA_TRY(execution.require(oid, kBusiness, field));
  }
  return {};
}

}  // namespace circula::ledger
