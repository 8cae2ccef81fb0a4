// The text by which a search finds a listing: its details, and the labels of their codes in every language.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "ledger/assets/product.pb.h"
#include "ledger/market/listing_details.pb.h"
#include "node/api/backend.h"
#include "node/api/name_index.h"
#include "node/imports/definition.h"

namespace circula::node::api {

struct ListedProduct {
  ledger::proto::ProductDescription description;  // of the listed version, so it never changes
  std::string maker;
};
[[nodiscard]] ledger::Result<ListedProduct> listed_product(const Backend& backend,
                                                           const ledger::SubjectKey& listing);

class ListingSearch {
 public:
  // `words` is the content of definitions/documents/words.json. If it is empty, codes have no labels.
  explicit ListingSearch(std::string_view words);

  // Empty if the listing has no details. The name of an ended listing matches no query.
  [[nodiscard]] ledger::Result<std::optional<FoldedName>> name_of(const Backend& backend,
                                                                  std::string_view id) const;
  [[nodiscard]] std::string folded_details(const ledger::proto::ListingState& listing,
                                           const ledger::proto::ListingDetails& details) const;
  // The standard codes and the seller's other categories, at most 20.
  [[nodiscard]] std::set<std::string> categories(const ledger::proto::ListingDetails& details) const;
  // The code and its labels, each after a space.
  [[nodiscard]] std::string labelled(const std::string& list, const std::string& code) const;

 private:
  std::map<std::pair<std::string, std::string>, std::string> labels_;  // by list and code
  imports::CodeLabels codes_;
};

}  // namespace circula::node::api
