#include "ledger/market/listing_details.h"

#include <fmt/core.h>
#include <set>

#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/market/listing.h"
#include "ledger/values/object_id.h"
#include "ledger/values/text.h"
#include "ledger/values/web_link.h"

namespace circula::ledger {
namespace {

constexpr std::uint16_t kEffectListingDescribed = 1504;
constexpr std::size_t kListingDescriptionBytesMax = 2'000;
constexpr std::size_t kCoverageBytesMax = 200;
constexpr std::size_t kDataItemBytesMax = 60;
constexpr int kDataItemsMax = 64;
constexpr std::size_t kCategoryNameBytesMax = 500;
constexpr std::size_t kPriceUnitBytesMax = 60;
constexpr std::size_t kBusinessContactBytesMax = 200;

Result<void> check_own_words(std::uint32_t rules, const proto::ListingDetails& details,
                             const std::string& field) {
  if (details.has_category_name()) {
    CIRCULA_TRY(check_name(rules, details.category_name(), kCategoryNameBytesMax, field + ".category_name"));
  }
  if (details.has_price_unit()) {
    CIRCULA_TRY(check_name(rules, details.price_unit(), kPriceUnitBytesMax, field + ".price_unit"));
  }
  if (!details.has_business_contact()) return {};
  return check_contact(details.business_contact(), kBusinessContactBytesMax, field + ".business_contact");
}

Result<void> check_data_items(std::uint32_t rules, const proto::ListingDetails& details,
                              const std::string& field) {
  if (details.data_items_size() > kDataItemsMax)
    return error(
        Code::E_LIMIT,
        UserMessage("at most {} data items are allowed, not {}", kDataItemsMax, details.data_items_size()),
        field);
  std::set<std::string_view> seen;
  for (const std::string& item : details.data_items()) {
    const std::string path = fmt::format("{}[{}]", field, seen.size());
    CIRCULA_TRY(check_name(rules, item, kDataItemBytesMax, path));
    if (!seen.insert(item).second)
      return error(Code::E_FORMAT, UserMessage("duplicate data item \"{}\"", item), path);
  }
  return {};
}

Result<void> check_listing_details(std::uint32_t rules, const proto::ListingDetails& details,
                                   const std::string& field) {
  CIRCULA_TRY(check_text(rules, details.description(), kListingDescriptionBytesMax, field + ".description"));
  if (details.description().find_first_not_of(' ') == std::string::npos)
    return error(Code::E_FORMAT, "a listing's details must include a description", field + ".description");
  if (!details.category().empty() && !check_purpose(details.category(), field))
    return error(Code::E_FORMAT,
                 "the category must be a code such as transport, with 1 to 32 characters from a-z0-9._-",
                 field + ".category");
  CIRCULA_TRY(check_data_items(rules, details, field + ".data_items"));
  CIRCULA_TRY(check_text(rules, details.coverage(), kCoverageBytesMax, field + ".coverage"));
  int previous = proto::DELIVERY_MODE_UNSPECIFIED;
  for (const int mode : details.modes()) {
    if (mode <= previous)
      return error(Code::E_FORMAT, "delivery modes must be specified in ascending order, without duplicates",
                   field + ".modes");
    previous = mode;
  }
  CIRCULA_TRY(check_web_link(rules, details.sample_url(), field + ".sample_url"));
  CIRCULA_TRY(check_web_link(rules, details.terms_url(), field + ".terms_url"));
  CIRCULA_TRY(check_web_link(rules, details.contact_url(), field + ".contact_url"));
  return check_own_words(rules, details, field);
}

Result<void> list_with_details(Execution& execution, const proto::DetailedListingOpen& body) {
  const proto::Tariff* tariff = body.has_tariff() ? &body.tariff() : nullptr;
  if (tariff != nullptr && !body.has_details()) return open_listing(execution, body.offer(), tariff);
  CIRCULA_TRY(check_listing_details(execution.rules().number(), body.details(), "list.details"));
  CIRCULA_TRY(open_listing(execution, body.offer(), tariff));
  execution.change(listing_details_key(execution.new_id()), kEffectListingDescribed, body.details(),
                   body.details());
  return {};
}

Result<void> describe_listing(Execution& execution, const proto::ListingDescribe& body) {
  CIRCULA_TRY(check_listing_details(execution.rules().number(), body.details(), "describe.details"));
  CIRCULA_TRY(listing_to_change(execution, body.listing(), "describe.listing"));
  const SubjectKey key = listing_details_key(short_id(body.listing()));
  const auto before = execution.read<proto::ListingDetails>(key);
  if (before && serialise_canonical(*before) == serialise_canonical(body.details()))
    return error(Code::E_DUPLICATE, "the listing already has these details", "describe.details");
  execution.change(key, kEffectListingDescribed, body.details(), body.details());
  return {};
}

Result<void> apply_detailed_listing(Execution& execution, const proto::DetailedListing& body) {
  if (body.has_list()) return list_with_details(execution, body.list());
  if (body.has_price()) return change_tariff(execution, body.price().listing(), body.price().tariff());
  if (body.has_describe()) return describe_listing(execution, body.describe());
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

constexpr RecordType kListingDetailsRecords[] = {
    record_type<proto::DetailedListing, apply_detailed_listing>(15, 2, "LISTING"),
};
constexpr EffectType kListingDetailsEffects[] = {
    effect_type<proto::ListingDetails>(kEffectListingDescribed, "listing described"),
};
constexpr SubjectFields kListingDetailsSubjects[] = {
    subject_fields<proto::ListingDetails>(SubjectKind::kListingDetails, "listing_details/", listing_stake),
};

}  // namespace

const Family kListingDetailsFamily = {
    "listing details", kListingDetailsRecords, kListingDetailsEffects, kListingDetailsSubjects, {}};

}  // namespace circula::ledger
