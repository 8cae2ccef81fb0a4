#include "ledger/state/spilled_parts.h"

#include <gtest/gtest.h>

#include <random>

#include "crypto/hash.h"
#include "ledger/storage/memory_storage.h"

namespace circula::ledger {
namespace {

constexpr std::size_t kLastPart = crypto::StateTree::kParts - 1;

crypto::StateRow row_in_last_part(std::size_t number, int value) {
  Bytes key_hash{0xff, 0xff};
  const crypto::Digest drawn = crypto::sha256(std::to_string(number));
  key_hash[1] ^= number % 4;
  key_hash.insert(key_hash.end(), drawn.begin() + 2, drawn.end());
  return {crypto::Digest::from(key_hash), crypto::sha256(std::to_string(value))};
}

TEST(SpilledParts, agree_with_the_tree_in_memory_after_every_change) {
  for (const std::size_t buffer_bytes : {0, 3'000, 1 << 20}) {
    for (const std::size_t initial : {1, 100}) {
      std::vector<crypto::StateRow> rows;
      while (rows.size() < initial) rows.push_back(row_in_last_part(rows.size(), 0));
      crypto::StateTree tree(rows);
      MemoryStorage store;
      SpilledParts parts(store, buffer_bytes);
      ASSERT_TRUE(parts.add(kLastPart, crypto::StateTree(rows).evict(kLastPart).rows()));
      std::mt19937 random(1);
      for (int value = 1; value < 1'000; ++value) {
        const crypto::StateRow row = row_in_last_part(random() % 500, value);
        ASSERT_EQ(parts.contains(row.key_hash).value(), tree.contains_hash(row.key_hash));
        tree.apply(std::array{crypto::HashedStateChange{row.key_hash, row.value_hash}});
        ASSERT_EQ(parts.put(row).value(), tree.head(kLastPart));
      }
      EXPECT_EQ(store.first(KeyRange::all()).value().has_value(), buffer_bytes < 1 << 20);
    }
  }
}

TEST(SpilledParts, report_failed_reads_and_writes) {
  const std::array rows{row_in_last_part(0, 0)};
  MemoryStorage store;
  SpilledParts written(store, 0), unwritten(store, 0);
  ASSERT_TRUE(written.add(kLastPart, rows));
  store.fail(error(Code::E_STORAGE_FAILED, "a bad sector"));
  EXPECT_EQ(written.contains(rows[0].key_hash).error().code, Code::E_STORAGE_FAILED);
  EXPECT_EQ(unwritten.add(kLastPart, rows).error().code, Code::E_STORAGE_FAILED);
}

}  // namespace
}  // namespace circula::ledger
