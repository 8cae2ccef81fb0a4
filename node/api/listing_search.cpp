#include "node/api/listing_search.h"

#include <boost/json.hpp>

#include "crypto/try.h"
#include "ledger/format/json_field.h"
#include "ledger/values/object_id.h"
#include "node/api/folded_text.h"
#include "node/api/stored_fields.h"
#include "node/imports/own_words.h"

namespace circula::node::api {

ledger::Result<ListedProduct> listed_product(const Backend& backend, const ledger::SubjectKey& listing) {
  namespace proto = ledger::proto;
  CIRCULA_TRY(const auto state, stored_fields<proto::ListingState>(backend, listing));
  if (!state) return ListedProduct();
  const ledger::ObjectId id = ledger::short_id(state->product());
  CIRCULA_TRY(const auto product, stored_fields<proto::ProductState>(backend, ledger::product_key(id)));
  CIRCULA_TRY(const auto version, stored_fields<proto::ProductVersionState>(
                                      backend, ledger::product_key(id, state->product_version())));
  return product && version ? ListedProduct{version->description(), product->maker()} : ListedProduct();
}

ListingSearch::ListingSearch(std::string_view words) : codes_(imports::code_labels(words)) {
  if (words.empty()) return;
  const boost::json::value all = boost::json::parse(words);
  for (const char* language : {"en", "zh"}) {
    for (const char* list : {"categories", "purposes", "terms"}) {
      for (const auto& label : all.at(language).at(list).as_object())
        labels_[{list, std::string(label.key())}] += " " + std::string(label.value().as_string());
    }
  }
}

std::string ListingSearch::labelled(const std::string& list, const std::string& code) const {
  const auto found = labels_.find({list, code});
  return " " + code + (found == labels_.end() ? "" : found->second);
}

std::set<std::string> ListingSearch::categories(const ledger::proto::ListingDetails& details) const {
  constexpr std::size_t kCategoriesMax = 20;
  std::set<std::string> all;
  if (!details.category().empty()) all.insert(details.category());
  for (imports::Category& one : imports::categories_in(codes_, details.category_name())) {
    // A filter separates its values with commas.
    if (all.size() < kCategoriesMax && one.value.find(',') == std::string::npos)
      all.insert(std::move(one.value));
  }
  return all;
}

std::string ListingSearch::folded_details(const ledger::proto::ListingState& listing,
                                          const ledger::proto::ListingDetails& details) const {
  namespace proto = ledger::proto;
  std::string text = details.description() + " " + details.coverage();
  for (const std::string& category : categories(details)) text += labelled("categories", category);
  if (details.has_category_name()) text += " " + details.category_name();
  if (details.has_price_unit()) text += " " + details.price_unit();
  for (const std::string& item : details.data_items()) text += " " + item;
  for (const std::string& purpose : listing.purposes()) text += labelled("purposes", purpose);
  const auto add_term = [&](const google::protobuf::EnumDescriptor* type, int value) {
    if (value != 0) text += labelled("terms", ledger::enum_text(*type->FindValueByNumber(value)));
  };
  add_term(proto::UpdateFrequency_descriptor(), details.update_frequency());
  for (const int mode : details.modes()) add_term(proto::DeliveryMode_descriptor(), mode);
  return folded_text(text).substr(0, kFoldedBytesMax);
}

ledger::Result<std::optional<FoldedName>> ListingSearch::name_of(const Backend& backend,
                                                                 std::string_view id) const {
  namespace proto = ledger::proto;
  const ledger::SubjectKey key = ledger::listing_key(id);
  CIRCULA_TRY(const auto details,
              stored_fields<proto::ListingDetails>(backend, ledger::listing_details_key(id)));
  CIRCULA_TRY(const auto listing, stored_fields<proto::ListingState>(backend, key));
  if (!details || !listing) return std::optional<FoldedName>();
  FoldedName name{key, {}, {}, {}, listing->status() != proto::LISTING_STATUS_LISTED};
  if (name.is_over && listing->status() != proto::LISTING_STATUS_SUSPENDED) return std::optional(name);

  name.words = folded_details(*listing, *details);
  CIRCULA_TRY(const auto product, listed_product(backend, key));
  name.owner = folded_text(product.description.title());
  return std::optional(std::move(name));
}

}  // namespace circula::node::api
