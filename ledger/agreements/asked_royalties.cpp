#include "ledger/agreements/asked_royalties.h"

#include <fmt/core.h>

#include "ledger/agreements/agreement_terms.h"
#include "ledger/agreements/income.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/title.h"

namespace circula::ledger {
namespace {

std::int64_t royalty_to(const std::vector<RevenueStep>& steps, const std::string& product) {
  std::int64_t rate_ppm = 0;
  for (const RevenueStep& step : steps) {
    const auto* royalty = std::get_if<RoyaltyStep>(&step);
    if (royalty == nullptr || royalty->base != ShareBase::kGross) continue;
    for (const RoyaltyItem& item : royalty->items) rate_ppm += item.product == product ? item.rate_ppm : 0;
  }
  return rate_ppm;
}

}  // namespace

Result<void> check_asked_royalties(Execution& execution, const ShortId& product,
                                   const RevenueAgreement& agreement, const std::string& field) {
  if (!execution.rules().has(Feature::kStandaloneLicences)) return {};
  const auto registered = read_registered(execution, product);
  if (!registered) return {};
  const proto::TitleState title = title_of(execution, *registered);
  for (const proto::LicensedInput& licensed : title.licensed()) {
    const std::string input = product_name(short_id(licensed.input()));
    const std::int64_t paid_ppm =
        std::min(royalty_to(agreement.list(false), input), royalty_to(agreement.list(true), input));
    if (paid_ppm >= std::int64_t{licensed.royalty_ppm()}) continue;
    const auto lent = read_registered(execution, short_id(licensed.input()));
    return error(
        Code::E_ROYALTY_BELOW,
        fmt::format(
            "the licence for {} requires a royalty of {} ppm of the gross, but the agreement pays {} ppm",
            (lent ? lent->key() : input), licensed.royalty_ppm(), paid_ppm),
        field);
  }
  return {};
}

}  // namespace circula::ledger
