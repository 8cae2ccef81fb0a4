#include "demo/generator/generator_listings.h"

#include <algorithm>
#include <cctype>

#include "demo/generator/generator_samples.h"

namespace circula::cli {
namespace {

std::string link_slug(std::string_view name) {
  std::string slug(name);
  std::ranges::transform(slug, slug.begin(),
                         [](unsigned char c) { return c == ' ' ? '-' : static_cast<char>(std::tolower(c)); });
  return slug;
}

std::pair<ledger::proto::DeliveryMode, ledger::proto::UpdateFrequency> sample_supply(
    ledger::proto::ProductKind kind) {
  using enum ledger::proto::DeliveryMode;
  using enum ledger::proto::UpdateFrequency;
  switch (kind) {
    case ledger::proto::PRODUCT_KIND_API:
      return {DELIVERY_MODE_API, UPDATE_FREQUENCY_REAL_TIME};
    case ledger::proto::PRODUCT_KIND_DATASET:
    case ledger::proto::PRODUCT_KIND_INDEX:
      return {DELIVERY_MODE_FILE, UPDATE_FREQUENCY_WEEKLY};
    case ledger::proto::PRODUCT_KIND_REPORT:
      return {DELIVERY_MODE_REPORT, UPDATE_FREQUENCY_MONTHLY};
    default:
      return {DELIVERY_MODE_API, UPDATE_FREQUENCY_DAILY};
  }
}

}  // namespace

ledger::proto::ListingDetails sample_listing_details(Language language, const SampleSector& sector,
                                                     const SampleProduct& product) {
  ledger::proto::ListingDetails details;
  details.set_description(sample_text(language, product.description));
  details.set_category(std::string(sector.category));
  for (const SampleField& field : sample_fields(product))
    details.add_data_items(sample_text(language, field.name));
  details.set_coverage(sample_text(language, sector.coverage));
  const auto [mode, frequency] = sample_supply(product.kind);
  details.add_modes(
      product.price_yuan == 0 ? mode : ledger::proto::DELIVERY_MODE_FILE);  // as in the generated contracts
  if (mode != details.modes(0)) details.add_modes(mode);
  details.set_update_frequency(frequency);
  details.set_contact_url("https://" + link_slug(sector.business.english) + ".example.com/contact");
  if (product.kind == ledger::proto::PRODUCT_KIND_API)
    details.set_sample_url("https://" + link_slug(sector.business.english) + ".example.com/docs");
  return details;
}

}  // namespace circula::cli
