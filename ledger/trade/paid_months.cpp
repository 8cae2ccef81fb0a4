#include "ledger/trade/paid_months.h"

#include "ledger/assets/product.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/trade/monthly.h"
#include "ledger/trade/subscription.h"
#include "ledger/values/apportion.h"

namespace circula::ledger {

std::optional<Seconds> paid_until(Execution& execution, const LiveContract& contract, Seconds from_s) {
  if (!contract.is_purchase() || contract.is_free() || is_metered(contract.state.milestones(0)))
    return std::nullopt;
  const auto licence = execution.must_read<proto::LicenceState>(licence_key(contract.id));
  const Seconds start = end_of_day_after(contract.state.signed_at_s(), 0);
  const auto version = execution.must_read<proto::ProductVersionState>(
      product_key(short_id(licence.product()), licence.product_version()));
  if (version.description().unit() != proto::PRODUCT_UNIT_MONTH ||
      !ends_with_paid_months((licence.terms().to_s() - start) / kSecondsPerDay))
    return std::nullopt;
  Wide delivered_minor = 0;
  for (const proto::MilestoneState& milestone : contract.state.milestones()) {
    if (!has_standing_delivery(milestone)) break;
    delivered_minor += milestone.amount_minor();
  }
  const std::uint32_t quantity = execution.must_read<proto::OrderState>(order_key(contract.id)).quantity();
  return same_day_months_later(
      std::max(start, from_s),
      static_cast<std::uint64_t>(delivered_minor * quantity / contract.state.total_minor()));
}

}  // namespace circula::ledger
