#include "ledger/agreements/interested_exchange.h"

#include <algorithm>

#include "ledger/assets/rights.h"
#include "ledger/members/affiliation.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/successors.h"

namespace circula::ledger {

Result<void> require_exchange_regulator(Execution& execution, const ExchangeSale& sale, Error refusal) {
  const std::string exchange = exchange_of_deal(execution, sale.exchange, sale.seller, sale.buyer);
  return require_any_authority(
      execution, {.except = {exchange, sale.seller, sale.buyer}, .over = {exchange}, .is_active = true},
      std::move(refusal));
}

Result<void> require_neutral_approval(Execution& execution, const ExchangeSale& sale,
                                      const std::string& field) {
  if (!execution.rules().has(Feature::kNeutralReductions)) return {};
  const std::string exchange = exchange_of_deal(execution, sale.exchange, sale.seller, sale.buyer);
  const auto is_affiliate = [&](const std::string& oid) { return are_affiliated(execution, exchange, oid); };
  const proto::RightState table = right_table(execution, short_id(sale.product), proto::RIGHT_KIND_OPERATION);
  if (!is_affiliate(sale.seller) && !is_affiliate(sale.buyer) &&
      std::ranges::none_of(table.holders(), is_affiliate, &proto::Holder::oid))
    return {};
  return require_exchange_regulator(
      execution, sale,
      error(Code::E_POLICY,
            "the exchange has an interest in this sale, so its regulator must also sign a reduction; "
            "otherwise open a dispute",
            field));
}

}  // namespace circula::ledger
