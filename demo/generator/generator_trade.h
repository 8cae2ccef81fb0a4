// Deals on the exchange in a generated data set: ordered, contracted, paid in, held, delivered, accepted or
// deemed so, settled, now and then given back, and the seller's part paid out.
#pragma once

#include "demo/generator/generator_products.h"

namespace circula::cli {

// The step at which a deal stops, and waits for a user of the demo.
enum class OpenStep : std::uint8_t { kNone, kOrder, kApproval, kDelivery, kAcceptance, kSettlement };

// The buyer's control that a deal passes through (generator_controls.h).
enum class DealControl : std::uint8_t { kNone, kBroker, kCdo };
inline constexpr std::int64_t kCdoApprovalDays = 3;

// The listed products of which a plausible quantity costs exactly `total_minor`.
[[nodiscard]] std::vector<GeneratedProduct*> listed_products(GeneratorYearPlan& year,
                                                             std::int64_t total_minor);
// A deal from the order to the payout. Returns the contract's record, or the order's if the deal stops there.
// REQUIRES: the milestones add up to a multiple of the regular price.
crypto::Digest trade(GeneratorYearPlan& year, GeneratedProduct& product, const GeneratedOrganisation& buyer,
                     const std::vector<std::int64_t>& milestones, OpenStep open = OpenStep::kNone,
                     DealControl control = DealControl::kNone);
void pay_in(GeneratorYearPlan& year, const GeneratedOrganisation& buyer,
            const GeneratedOrganisation& exchange, std::int64_t amount_minor);
// A payout that the bank has not yet confirmed.
ledger::ShortId order_payout(GeneratorYearPlan& year, const GeneratedOrganisation& payee,
                             const GeneratedOrganisation& exchange, std::int64_t amount_minor);
// Any listed product to any buyer, if one fits the total; says whether the deal was made.
bool trade_something(GeneratorYearPlan& year, std::int64_t total_minor);

struct GeneratedTrade {
  const GeneratedProduct* product = nullptr;
  const GeneratedOrganisation* buyer = nullptr;
  ledger::ShortId contract{};
  std::vector<std::int64_t> milestones;
  OpenStep open = OpenStep::kNone;
  bool is_story = false;  // its sales are additional to the year's planned turnover
};

struct GeneratedSale {
  ledger::ShortId contract{}, event{};
  std::int64_t sellers_minor = 0;
};
// Sells from the order to the settlement, today and without drawing from the year's random numbers.
GeneratedSale sell_at_once(GeneratorYearPlan& year, GeneratedProduct& product,
                           const GeneratedOrganisation& buyer, std::int64_t quantity = 1);
// The buyers with an account at the exchange, if possible without the one that has a home in the demo.
[[nodiscard]] std::vector<const GeneratedOrganisation*> other_buyers_at(
    const GeneratorYearPlan& year, const GeneratedOrganisation& exchange);
// The steps of sell_at_once(), for stories that spread them out. Milestones count from 0.
[[nodiscard]] GeneratedTrade sign_at_once(GeneratorYearPlan& year, GeneratedProduct& product,
                                          const GeneratedOrganisation& buyer,
                                          const std::vector<std::int64_t>& milestones);
void fund_at_once(GeneratorYearPlan& year, const GeneratedTrade& trade, std::size_t milestone);
GeneratedSale write_settlement(GeneratorYearPlan& year, const GeneratedTrade& trade, std::size_t milestone,
                               std::int64_t accepted_at_s);

// A payout and the bank's confirmation.
void pay_out(GeneratorYearPlan& year, const GeneratedOrganisation& payee,
             const GeneratedOrganisation& exchange, std::int64_t amount_minor);
// Books a refund in the truth, assuming that every payee has the money.
void post_refund(GeneratorYearPlan& year, const GeneratedOrganisation& exchange,
                 const GeneratedOrganisation& buyer, const ledger::ShortId& refund,
                 const ledger::ShortId& event, std::int64_t amount_minor);

}  // namespace circula::cli
