#include "node/views/browse_rows.h"

#include <gtest/gtest.h>

#include "ledger/storage/memory_storage.h"

namespace circula::node::views {
namespace {

// Listing N runs from second N to second N + 10,000, and offers version N of one product.
TEST(BrowseRows, select_by_time_and_attested_version_among_15000_listings) {
  ledger::MemoryStorage storage;
  ledger::WriteBehind rows(storage);
  for (int n = 1; n <= 15'000; ++n) {
    proto::BrowseCard card;
    card.set_from_s(n);
    card.set_to_s(n + 10'000);
    card.set_version("product/" + std::to_string(n));
    add_facet(card, "category", n % 2 == 0 ? "energy" : "health");
    put_card(rows, "listing/" + std::to_string(n), card);
  }
  proto::BrowseCard attestation;
  attestation.set_version("product/12000");
  add_facet(attestation, "assessed", "quality");
  put_card(rows, "attestation/1", attestation);

  BrowseQuery query;
  query.kind = "listing";
  query.now = 12'001;
  query.limit = 2;
  query.filters["category"] = {"energy"};
  BrowseResult result = browse(rows, query).value();
  EXPECT_EQ(result.total, 5'000U);
  EXPECT_EQ(result.facets["category"]["health"], 5'000U);
  EXPECT_EQ(result.facets["assessed"]["quality"], 1U);
  ASSERT_EQ(result.hits.size(), 2U);
  EXPECT_EQ(result.hits[0].key, "listing/12000");
  EXPECT_EQ(result.hits[0].attestations.size(), 1U);
  EXPECT_TRUE(result.hits[1].attestations.empty());
}

}  // namespace
}  // namespace circula::node::views
