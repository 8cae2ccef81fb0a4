#include "ledger/agreements/asked_royalties.h"

#include "ledger/agreements/agreement_lookup.h"
#include "ledger/agreements/agreement_terms.h"
#include "ledger/agreements/income.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/royalties.h"
#include "ledger/assets/title.h"
#include "ledger/revenue/secured_royalty.h"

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

// The error contains only public facts, because the agreement may be confidential.
Result<void> check_secured(Execution& execution, const RoyaltyRates& rates, const RevenueAgreement& agreement,
                           const std::string& field) {
  for (const auto& [title, ppm] : rates) {
    const std::string input = product_name(short_id(title));
    const std::int64_t paid_ppm = std::min(secured_royalty_ppm(agreement.list(false), input),
                                           secured_royalty_ppm(agreement.list(true), input));
    if (paid_ppm >= std::int64_t{ppm}) continue;
    const auto licensed = must(read_registered(execution, short_id(title)));
    return error(
        Code::E_ROYALTY_BELOW,
        UserMessage(
            "the licence for {} requires a royalty of {} ppm of the gross, which the agreement does not "
            "always pay; put that royalty directly after the taxes, which must leave enough for it",
            licensed.text(), ppm),
        field);
  }
  return {};
}

}  // namespace

Result<void> check_royalties_at(Execution& execution, const ShortId& product, std::uint32_t product_version,
                                std::int64_t time_s, const std::string& field) {
  if (!execution.rules().has(Feature::kSecuredRoyalties)) return {};
  const RoyaltyRates rates = required_royalties(execution, product, product_version);
  if (rates.empty()) return {};
  const LedgerAgreements agreements(execution);
  const RevenueAgreement* terms = agreements.in_force(product_name(product), time_s);
  return terms == nullptr ? Result<void>() : check_secured(execution, rates, *terms, field);
}

Result<void> check_asked_royalties(Execution& execution, const ShortId& product,
                                   const RevenueAgreement& agreement, const std::string& field,
                                   std::uint32_t product_version) {
  if (execution.rules().has(Feature::kSecuredRoyalties))
    return check_secured(execution, required_royalties(execution, product, product_version), agreement,
                         field);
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
        UserMessage(
            "the licence for {} requires a royalty of {} ppm of the gross, but the agreement pays {} ppm",
            (lent ? lent->key() : input), licensed.royalty_ppm(), paid_ppm),
        field);
  }
  return {};
}

}  // namespace circula::ledger
