#include "ledger/trade/operated_deals.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/market/price_cap.h"
#include "ledger/trade/licence.h"

namespace circula::ledger {

Result<void> check_public_licence(Execution& execution, const proto::OrderState& order,
                                  const proto::LicenceTerms& terms) {
  if (!is_public_purpose(order.purpose()) || !operated_product(execution, short_id(order.product())))
    return {};
  if (!std::ranges::all_of(terms.purposes(), is_public_purpose))
    return error(Code::E_PURPOSE,
                 "a free licence for a public purpose can list only public-governance and public-interest; "
                 "order other purposes separately",
                 "sign.licence.purposes");
  for (const auto act :
       {proto::LICENCE_ACT_DERIVE, proto::LICENCE_ACT_REDISTRIBUTE, proto::LICENCE_ACT_OPERATE}) {
    if (has_act(terms, act))
      return error(
          Code::E_SCOPE_EXCEEDS,
          "a free licence for a public purpose cannot include the acts derive, redistribute or operate",
          "sign.licence.acts");
  }
  return {};
}

Result<void> check_operated_report(Execution& execution, const proto::ContractReport& report) {
  const ShortId product = short_id(report.product());
  const auto operated = operated_product(execution, product);
  if (!operated) return {};
  CIRCULA_TRY(check_operation_currency(execution, product, report.currency(), "report.currency"));
  return require_each(execution, {operation_of(execution, operated->operation_id()).department()}, kExecutive,
                      "signers", Code::E_POLICY);
}

}  // namespace circula::ledger
