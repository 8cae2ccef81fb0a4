#include "demo/generator/generator_tasks.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "demo/generator/generator_trade.h"
#include "ledger/money/payout_request.pb.h"
#include "ledger/values/feature.h"
#include "ledger/values/object_id.h"

namespace circula::cli {
namespace {

struct OpenDeal {
  std::int64_t days_before_end;  // long enough to reach the step, and too short to miss its deadline
  std::size_t portfolio;
  std::size_t product;
  std::int64_t quantity;
  OpenStep step;
  DealControl control = DealControl::kNone;
};
constexpr OpenDeal kOpenDeals[] = {
    {15, kVendorPortfolio, 1, 12, OpenStep::kSettlement, DealControl::kCdo},
    {10, kProviderPortfolio, 0, 6, OpenStep::kAcceptance},
    {5, kVendorPortfolio, 0, 3, OpenStep::kDelivery, DealControl::kBroker},
    {0, kVendorPortfolio, 2, 10, OpenStep::kApproval, DealControl::kCdo},
    {0, kProviderPortfolio, 1, 12, OpenStep::kOrder},
};

void plan_open_deal(GeneratorYearPlan& year, OpenDeal deal, std::int64_t last_day) {
  if (!has_feature(year.rules, ledger::Feature::kApprovalPolicies)) {
    if (deal.step == OpenStep::kApproval) return;
    deal.control = DealControl::kNone;
  }
  if (deal.control == DealControl::kCdo && deal.step != OpenStep::kApproval)
    deal.days_before_end += kCdoApprovalDays;
  year.at_day(last_day - deal.days_before_end, [&year, deal] {
    GeneratedProduct& product = product_of(year, deal.portfolio, deal.product);
    const ledger::ShortId id =
        object_of(trade(year, product, year.member("buyer"), {deal.quantity * product.regular_price_minor()},
                        deal.step, deal.control));
    if (deal.step == OpenStep::kOrder)
      year.truth.labels["open order"] = {ledger::object_text(ledger::ObjectKind::kOrder, id)};
    if (deal.step == OpenStep::kApproval)
      year.truth.labels["unsigned contract"] = {ledger::object_text(ledger::ObjectKind::kApproval, id)};
  });
}

struct RecentSale {
  std::int64_t days_before_end;
  std::size_t portfolio;
  std::size_t product;
  std::int64_t quantity;
};
// The drawn deals end before the last month, which would otherwise contain little but guarantee payments.
constexpr RecentSale kRecentSales[] = {{26, kProviderPortfolio, 0, 6},
                                       {20, kVendorPortfolio, 0, 4},
                                       {17, kProviderPortfolio, 2, 4},
                                       {11, kVendorPortfolio, 3, 15},
                                       {6, kProviderPortfolio, 1, 12}};

void plan_recent_sale(GeneratorYearPlan& year, const RecentSale& sale, std::int64_t last_day) {
  year.at_day(last_day - sale.days_before_end, [&year, &sale] {
    GeneratedProduct& product = product_of(year, sale.portfolio, sale.product);
    const auto buyers = other_buyers_at(year, *product.exchange);
    sell_at_once(year, product, *buyers[sale.product % buyers.size()], sale.quantity);
  });
}

// So that the buyer can order without a deposit.
void top_up_buyer(GeneratorYearPlan& year) {
  constexpr std::int64_t kSpareMinor = 50'000'000;
  pay_in(year, year.member("buyer"), *product_of(year, kVendorPortfolio, 0).exchange, kSpareMinor);
}

void begin_open_payout(GeneratorYearPlan& year) {
  constexpr std::int64_t kPayoutMinor = 5'000'000;
  const GeneratedAsset& core = asset_of(year, kVendorPortfolio, AssetRole::kCore);
  const std::int64_t available_minor = year.truth.accounts[{core.applicant->oid, core.home->oid}];
  if (available_minor > 0)
    (void)order_payout(year, *core.applicant, *core.home, std::min(available_minor, kPayoutMinor));
}

// The demo's clock is paused, so an account that a visitor registers would stay in its cooling-off period.
void register_bank_account(GeneratorYearPlan& year, const GeneratedOrganisation& payee,
                           const std::string& last_four) {
  const GeneratedOrganisation& exchange = year.member("exchange-a");
  const std::string bank = year.text({"Demo Bank", "演示银行"});
  // The holder, the bank and the number, in the normal form that the digest covers.
  const std::string details = "DEMO_ACCOUNT|DEMO_BANK|000000000000" + last_four;
  const crypto::Digest salt = crypto::sha256(payee.oid + std::to_string(year.seed));
  year.documents.push_back(
      {.author = payee.oid, .name = "account.txt", .content = details, .salt = crypto::to_hex(salt.view())});
  const auto name_account = [&](auto& body) {
    body.set_payee(payee.oid);
    body.set_exchange(exchange.oid);
    body.set_currency("CNY");
    body.mutable_account()->set_suite(1);
    body.mutable_account()->set_salted(true);
    body.mutable_account()->set_digest(
        std::string(crypto::hmac_sha256(salt.view(), crypto::as_bytes(details)).text()));
  };
  ledger::proto::PayoutRequest request;
  name_account(*request.mutable_register_());
  request.mutable_register_()->set_bank_name(bank);
  request.mutable_register_()->set_last_four(last_four);
  year.diary.write(29, request, {&payee.officer()}, ledger::Code::E_OK, {}, 2);
  name_account(*request.mutable_confirm());
  year.diary.write(29, request, {&settlement_bank(year.world, exchange).finance()}, ledger::Code::E_OK, {},
                   2);
}

}  // namespace

void plan_tasks(GeneratorYearPlan& year, std::int64_t last_day) {
  for (const OpenDeal& deal : kOpenDeals) plan_open_deal(year, deal, last_day);
  for (const RecentSale& sale : kRecentSales) plan_recent_sale(year, sale, last_day);
  if (has_feature(year.rules, ledger::Feature::kStandingOffers))
    year.at_day(last_day - 2, [&year] {
      register_bank_account(year, year.member("buyer"), "1001");
      register_bank_account(year, year.member("provider"), "1002");
    });
  year.at_day(last_day, [&year] {
    top_up_buyer(year);
    begin_open_payout(year);
    const GeneratedProduct& product = product_of(year, kVendorPortfolio, 0);
    year.truth.labels["traffic product"] = {
        ledger::object_text(ledger::ObjectKind::kProduct, product.item.id)};
    year.truth.labels["traffic listing"] = {
        ledger::object_text(ledger::ObjectKind::kListing, product.listing)};
  });
}

}  // namespace circula::cli
