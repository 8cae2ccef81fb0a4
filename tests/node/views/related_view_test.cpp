// What keeping the lists of GET /v1/related may read.
#include "node/views/related_view.h"

#include <gtest/gtest.h>

#include "ledger/storage/memory_storage.h"
#include "tests/ledger/counted_reads.h"

namespace circula::node::views {
namespace {

using ledger::ShortId;
using ledger::Subject;
using ledger::SubjectKey;

TEST(RelatedView, looks_for_open_orders_when_a_right_to_a_product_moves_and_not_for_an_asset) {
  const ShortId product = ShortId::from(ledger::Bytes(ShortId::kSize, 1));
  const ShortId asset = ShortId::from(ledger::Bytes(ShortId::kSize, 2));
  RelatedView view({.subject = [&](const SubjectKey& key) -> ledger::Result<std::optional<Subject>> {
                      return key == ledger::product_key(product)
                                 ? std::optional(Subject{ledger::SubjectKind::kProduct, {}, {}, 1})
                                 : std::nullopt;
                    },
                    .names = [](const Change&) { return std::set<Name>(); }});
  ledger::MemoryStorage storage;
  ledger::testing::CountedReads counted(storage);
  ledger::WriteBehind rows(counted);
  const ledger::LogIndex index(storage);
  const Subject right{ledger::SubjectKind::kRight, {}, {}, 1};

  ASSERT_TRUE(view.note({ledger::right_key(asset, 'O'), right, index}, rows));
  EXPECT_EQ(counted.scans, 0U);
  for (int times = 0; times < 2; ++times) {
    ASSERT_TRUE(view.note({ledger::right_key(product, 'O'), right, index}, rows));
    EXPECT_EQ(counted.scans, 1U) << "only when the holders change";
  }
}

}  // namespace
}  // namespace circula::node::views
