#include "demo/generator/generator_operation.h"

#include <memory>

#include "demo/generator/generator_attestations.h"
#include "demo/generator/generator_titles.h"
#include "demo/generator/generator_trade.h"
#include "ledger/market/listing.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/market/tariff.h"
#include "ledger/operations/operation.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;

constexpr std::size_t kCreditPortfolio = 4;
constexpr std::int64_t kSamplePriceCapMinor = 2'000'000;
constexpr SampleProduct kOperatedSample = {
    {"Business licence check", "经营许可核验"},
    proto::PRODUCT_KIND_API,
    proto::PRODUCT_UNIT_MONTH,
    19'000,
    1,
    {"Confirms that a company's licences are in force.", "核验企业的经营许可是否有效。"}};

// Each public function is one day of the story.
class OperationStory {
 public:
  explicit OperationStory(GeneratorYearPlan& year) : year_(year) {
    product_.sample = &kOperatedSample;
    product_.exchange = &year.member("exchange-a");
    product_.item.applicant = &operator_;
    product_.item.portfolio = kCreditPortfolio;
    auto& payee = *product_.item.terms.add_steps()->mutable_split()->add_payees();
    payee.set_party(operator_.oid);
    payee.set_share_ppm(ledger::kWholePpm);
    product_.item.terms.set_rounding(proto::ROUNDING_LARGEST_REMAINDER);
  }

  void authorise() {
    accredit(department_, proto::ACTIVITY_DEPARTMENT);
    accredit(operator_, proto::ACTIVITY_OPERATOR);
    proto::AuthorisedOperation body;
    proto::OperationAuthorise& terms = *body.mutable_authorise();
    terms.set_operator_(operator_.oid);
    terms.set_currency("CNY");
    terms.add_purposes(product_.purpose());
    terms.set_to_s(ledger::start_of_day(ledger::day_number({2025, 1, 1})));
    *terms.mutable_document() = generated_digest("operating agreement");
    id_ = object_of(
        year_.diary.write(ledger::kRecordOperation, body, {&department_.officer(), &operator_.officer()}));
    year_.truth.labels["revenue cap"].push_back(ledger::operation_year_key(id_, 2022));

    proto::AssetDescription resource =
        plain_description(year_.seed, year_.text({"Register of business licences", "经营许可登记库"}));
    resource.set_asset_class(proto::ASSET_CLASS_PUBLIC);
    product_.item.grade = resource.grade();
    product_.item.sources = {apply_for_title(year_, department_, resource)};
    certify_after_notice(year_, product_.item.sources.front(), department_, [this] { launch(); });
  }

  // The figures are one hundredth of the manual's example. Five sales exceed the cap by 10.91%.
  void cap_revenue() {
    proto::AuthorisedOperation body;
    proto::OperationRevenueCap& cap = *body.mutable_revenue_cap();
    cap.set_operation_id(bytes_of(id_));
    cap.set_year(static_cast<std::uint32_t>(ledger::civil_date(ledger::day_of(year_.diary.now_s())).year));
    cap.set_currency("CNY");
    proto::PermittedCosts& costs = *cap.mutable_costs();
    costs.set_cost_minor(8'000'000);
    costs.set_subsidies_minor(500'000);
    costs.set_bond_yield_ppm(17'400);
    costs.set_margin_ppm(60'000);
    costs.set_tax_minor(484'830);
    year_.diary.write(ledger::kRecordOperation, body, {&year_.member("regulator").officer()});
  }

  void sell() {
    const auto buyers = other_buyers_at(year_, *product_.exchange);
    const GeneratedSale sale = sell_at_once(year_, product_, *buyers.at(sales_++ % buyers.size()));
    pay_out(year_, operator_, *product_.exchange, sale.sellers_minor);
  }

  void overprice() {
    proto::Listing body;
    body.mutable_price()->set_listing(bytes_of(product_.listing));
    body.mutable_price()->set_price_minor(kSamplePriceCapMinor + 200'000);
    year_.diary.write(15, body, {&operator_.cdo(), &product_.exchange->officer()},
                      ledger::Code::E_PRICE_GUIDE, "price above the cap");
  }

  void report() {
    proto::AttestationScope scope;
    scope.set_operation_id(bytes_of(id_));
    scope.set_year(2022);
    proto::Attest body = attestation_about(year_, scope);
    body.mutable_year_report();
    write_attestation(year_, body, {&department_.officer()});
  }

  // The operator's answer is left to a user of the demo.
  void order_free() {
    proto::Order body;
    proto::OrderPlace& place = *body.mutable_place();
    place.set_listing(bytes_of(product_.listing));
    place.set_price_version(product_.price_version);
    place.set_quantity(12);
    place.set_purpose("public-governance");
    place.set_open_until_s(year_.diary.now_s() + 30 * ledger::kSecondsPerDay);
    ++year_.truth.counts["orders"];
    year_.truth.labels["free order"].push_back(
        ledger::order_key(object_of(year_.diary.write(16, body, {&department_.officer()}))));
  }

 private:
  void accredit(const GeneratedOrganisation& member, proto::Activity activity) {
    proto::Attest body = attestation_about(year_, ledger::organisation_scope(member.oid));
    body.mutable_credential()->add_activities(activity);
    write_attestation(year_, body, {&year_.member("regulator").officer()});
  }

  void launch() {
    proto::AuthorisedOperation body;
    body.mutable_add()->set_operation_id(bytes_of(id_));
    body.mutable_add()->set_asset(bytes_of(product_.item.sources.front()));
    year_.diary.write(ledger::kRecordOperation, body, {&department_.cdo(), &operator_.cdo()});
    register_story_product(year_, product_, proto::INPUT_BASIS_LICENCE);
    proto::OperationPriceCap& cap = *body.mutable_price_cap();
    cap.set_operation_id(bytes_of(id_));
    cap.set_product(bytes_of(product_.item.id));
    cap.set_price_micros(kSamplePriceCapMinor * ledger::kMicrosPerMinor);
    cap.set_currency("CNY");
    year_.diary.write(ledger::kRecordOperation, body, {&department_.officer()});
  }

  GeneratorYearPlan& year_;
  const GeneratedOrganisation& department_ = year_.member("department");
  const GeneratedOrganisation& operator_ = year_.member("merchant");
  GeneratedProduct product_;
  ledger::ShortId id_{};
  std::size_t sales_ = 0;
};

// Day 163 is 1 January 2023.
constexpr std::pair<std::int64_t, void (OperationStory::*)()> kOperationStoryDays[] = {
    {39, &OperationStory::authorise},  {46, &OperationStory::cap_revenue},
    {145, &OperationStory::overprice}, {172, &OperationStory::cap_revenue},
    {228, &OperationStory::report},    {kGeneratedLastDay - 3, &OperationStory::order_free},
};

}  // namespace

void plan_operation(GeneratorYearPlan& year) {
  const auto story = std::make_shared<OperationStory>(year);
  for (const auto& [day, step] : kOperationStoryDays) year.at_day(day, std::bind_front(step, story));
  for (const std::int64_t day : {102, 116, 130, 144, 158, 221, 291})
    year.at_day(day, [story] { story->sell(); });
}

}  // namespace circula::cli
