#include "ledger/agreements/interested_exchange.h"

#include <algorithm>

#include "ledger/assets/rights.h"
#include "ledger/attestations/parties.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/successors.h"

namespace circula::ledger {

Result<void> require_exchange_regulator(Execution& execution, const ExchangeSale& sale, Error refusal) {
  const std::string exchange = exchange_of_deal(execution, sale.exchange, sale.seller, sale.buyer);
  const auto can_approve = [&](const std::string& oid) {
    return oid != exchange && oid != sale.seller && oid != sale.buyer &&
           has_jurisdiction_over(execution, oid, exchange) && active_organisation(execution, oid, {});
  };
  for (const Signer& signer : execution.signers()) {
    if (can_approve(signer.oid)) return execution.require(signer.oid, kExecutive, refusal.field);
  }
  // In a dry run, this adds a regulator to the draft's signers.
  for (const std::string& regulator : execution.chain().chain.regulators()) {
    if (can_approve(regulator) && execution.require(regulator, kExecutive, refusal.field)) return {};
  }
  return refusal;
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
