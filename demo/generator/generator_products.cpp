#include "demo/generator/generator_products.h"

#include "demo/generator/generator_assessments.h"
#include "demo/generator/generator_deals.h"
#include "demo/generator/generator_documents.h"
#include "demo/generator/generator_listings.h"
#include "demo/generator/generator_titles.h"
#include "ledger/assets/certificate.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/market/listing.pb.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"
#include "ledger/values/feature.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using ledger::Code;

constexpr std::size_t kPortfoliosWithDocuments = 10;  // all of the smallest data set
constexpr std::int64_t kProductValidForS = 3 * 365 * ledger::kSecondsPerDay;

proto::Product register_body(const GeneratorYearPlan& year, const GeneratedProduct& product) {
  const GeneratedAsset& item = product.item;
  proto::Product body;
  proto::ProductDescription& description = *body.mutable_register_()->mutable_description();
  description.set_kind(product.sample->kind);
  description.set_title(item.title);
  proto::ProductInput& input = *description.add_inputs();
  input.set_subject(bytes_of(item.sources.front()));
  if (product.sample->depth > 1) input.set_version(1);  // of a product
  input.set_basis(proto::INPUT_BASIS_RIGHT);
  input.set_weight_ppm(ledger::kWholePpm);
  *description.mutable_process() = generated_digest("process " + item.title + std::to_string(year.seed));
  description.set_grade(item.grade);
  description.set_personal_information(proto::PERSONAL_INFORMATION_NONE);
  description.set_unit(product.sample->unit);
  if (product.table.suite() != 0) *description.mutable_schema() = product.table;
  return body;
}

void register_product(GeneratorYearPlan& year, const GeneratedAsset& source,
                      const GeneratedOrganisation& exchange, const SampleProduct& sample);

void register_level(GeneratorYearPlan& year, const GeneratedAsset& source,
                    const GeneratedOrganisation& exchange, std::size_t depth) {
  for (const SampleProduct& sample : sector_of(source.portfolio).products) {
    if (sample.depth == depth) register_product(year, source, exchange, sample);
  }
}

void list_product(GeneratorYearPlan& year, GeneratedProduct& product) {
  proto::Listing body;
  proto::ListingOpen& open = *body.mutable_list();
  open.set_exchange(product.exchange->oid);
  open.set_product(bytes_of(product.item.id));
  open.set_product_version(1);
  open.set_model(product.is_metered() ? proto::PRICING_MODEL_TIERED : proto::PRICING_MODEL_FIXED);
  open.set_price_minor(product.price_minor);
  open.set_currency("CNY");
  open.add_purposes(product.purpose());
  open.set_agreement(bytes_of(product.item.agreement));
  *open.mutable_offer() = product.item.portfolio < kPortfoliosWithDocuments
                              ? listing_terms(year, product)
                              : generated_digest("offer " + product.item.title + std::to_string(year.seed));
  const Signers both{&product.item.applicant->cdo(), &product.exchange->officer()};
  if (are_switches_on(year) && year.truth.counts["gated_listings"]++ == 0)
    year.diary.write(15, body, both, Code::E_ASSESS_MISSING, "listing without a compliance assessment");
  if (has_feature(year.rules, ledger::Feature::kAttestations)) assess_generated_product(year, product);
  if (has_feature(year.rules, ledger::Feature::kListingDetails)) {
    proto::DetailedListing detailed;
    *detailed.mutable_list()->mutable_offer() = open;
    if (product.is_metered()) *detailed.mutable_list()->mutable_tariff() = product.tariff;
    *detailed.mutable_list()->mutable_details() =
        sample_listing_details(year.language, sector_of(product.item.portfolio), *product.sample);
    product.listing = object_of(year.diary.write(15, detailed, both, Code::E_OK, {}, 2));
  } else {
    product.listing = object_of(year.diary.write(15, body, both));
  }
  product.price_version = 1;
  if (++year.truth.counts["listings"] % 8 == 1 && !product.is_metered())
    year.diary.write(15, body, both, Code::E_ALREADY_LISTED, "a product listed twice");
}

void certify_product(GeneratorYearPlan& year, GeneratedProduct& product) {
  proto::Certify body;
  proto::CertifyIssue& issue = *body.mutable_issue();
  issue.set_subject(bytes_of(product.item.id));
  issue.set_valid_to_s(year.diary.now_s() + kProductValidForS);
  for (auto* table : {issue.mutable_holding(), issue.mutable_use(), issue.mutable_operation()}) {
    proto::Holder& holder = *table->Add();
    holder.set_oid(product.item.applicant->oid);
    holder.set_ppm(ledger::kWholePpm);
  }
  year.diary.write(8, body, {&registrar_of(year.world).cdo()});
  for (const char right : {'H', 'U', 'O'})
    year.truth.holders[{product.item.id, right}][product.item.applicant->oid] = ledger::kWholePpm;
  for (const char right : {'H', 'U', 'O'}) year.truth.moves[{product.item.id, right}] = 1;
  ++year.truth.counts["certificates"];
  year.days_later(1, [&year, &product] {
    agree_on_product(year, product.item, *product.exchange);
    year.days_later(2, [&year, &product] {
      list_product(year, product);
      register_level(year, product.item, *product.exchange, product.sample->depth + 1);
    });
  });
}

void register_product(GeneratorYearPlan& year, const GeneratedAsset& source,
                      const GeneratedOrganisation& exchange, const SampleProduct& sample) {
  const std::uint64_t number = year.products.size();
  GeneratedProduct made;
  made.sample = &sample;
  // Every third product starts at a higher price, which is cut to win the first order.
  made.price_minor = made.regular_price_minor() * (number % 3 == 0 ? 125 : 100) / 100;
  made.item.title = portfolio_title(year.language, sample.title, source.portfolio);
  made.item.portfolio = source.portfolio;
  made.item.applicant = source.applicant;
  made.item.grade = source.grade;
  made.item.sources = {source.id};
  made.exchange = &exchange;
  if (source.portfolio < kPortfoliosWithDocuments) made.table = product_table(year, made);
  made.item.id = object_of(year.diary.write(14, register_body(year, made), {&source.applicant->cdo()}));
  ++year.truth.counts["products"];
  if (number % 12 == 3) {
    const GeneratedOrganisation& stranger = pick_other(year, sellers(year), {source.applicant->oid});
    if (sample.depth > 1 || !year.truth.holders.at({source.id, 'U'}).contains(stranger.oid))
      year.diary.write(14, register_body(year, made), {&stranger.cdo()}, Code::E_INPUT_BASIS,
                       "a product made of a stranger's data");
  }
  year.products.push_back(std::move(made));
  GeneratedProduct& product = year.products.back();
  proto::Certify notice;
  notice.mutable_notice()->set_subject(bytes_of(product.item.id));
  year.diary.write(8, notice, {&registrar_of(year.world).cdo()});
  const std::int64_t over_s = ledger::WorkCalendar().deadline(year.diary.now_s(), year.notice_working_days);
  year.at_time(over_s + 9 * 3600, [&year, &product] { certify_product(year, product); });
}

}  // namespace

void make_products(GeneratorYearPlan& year, const GeneratedAsset& asset) {
  register_level(year, asset, *asset.home, 1);
}

proto::AgreementTerms story_terms(const GeneratedProduct& product, const GeneratedOrganisation& vendor) {
  proto::AgreementTerms terms;
  terms.set_rounding(proto::ROUNDING_LARGEST_REMAINDER);
  proto::PercentStep& fee = *terms.add_steps()->mutable_percent();
  fee.set_payee(product.exchange->oid);
  fee.set_rate_ppm(20'000);
  fee.set_base(proto::SHARE_BASE_GROSS);
  proto::SplitStep& split = *terms.add_steps()->mutable_split();
  for (const GeneratedOrganisation* party : {product.item.applicant, &vendor}) {
    auto& payee = *split.add_payees();
    payee.set_party(party->oid);
    payee.set_share_ppm(party == &vendor ? 300'000 : 700'000);
  }
  return terms;
}

void register_story_product(GeneratorYearPlan& year, GeneratedProduct& product, proto::InputBasis basis) {
  GeneratedAsset& item = product.item;
  product.price_minor = product.regular_price_minor();
  item.title = year.text(product.sample->title);
  product.table = product_table(year, product);
  proto::Product body = register_body(year, product);
  body.mutable_register_()->mutable_description()->mutable_inputs(0)->set_basis(basis);
  item.id = object_of(year.diary.write(14, body, {&item.applicant->cdo()}));
  ++year.truth.counts["products"];
  certify_after_notice(year, item.id, *item.applicant, [&year, &product, &item] {
    year.truth.holders[{item.id, 'O'}] = {{item.applicant->oid, ledger::kWholePpm}};
    year.truth.moves[{item.id, 'O'}] = 1;
    register_version(year, item, item.terms);
    year.days_later(2, [&year, &product] { list_product(year, product); });
  });
}

void list_story_product(GeneratorYearPlan& year, GeneratedProduct& product, const Bilingual& asset_title) {
  GeneratedAsset& item = product.item;
  const proto::AssetDescription source = plain_description(year.seed, year.text(asset_title));
  item.grade = source.grade();
  item.sources = {apply_for_title(year, *item.applicant, source)};
  certify_after_notice(year, item.sources.front(), *item.applicant, [&year, &product] {
    register_story_product(year, product, proto::INPUT_BASIS_RIGHT);
  });
}

}  // namespace circula::cli
