#include "ledger/assets/cleared_titles.h"

#include <gtest/gtest.h>

#include "ledger/assets/product_lineage.h"
#include "ledger/chain_context.h"
#include "ledger/families.h"
#include "tests/ledger/trade_records.h"

namespace circula::ledger::testing {
namespace {

class ClearedTitlesOfEntry : public ::testing::Test {
 protected:
  Execution new_entry() { return Execution(block_, context_, {.time_ms = chain_.time_ms()}); }

  MarketChain chain_;
  const ShortId asset_ = chain_.product("provider", "Bus GPS");
  BlockState block_{[this](const SubjectKey& key) { return chain_.ledger().subject(key); }};
  const ChainContext context_ =
      read_current_context(block_, chain_.genesis(), rule_book(), chain_.time_ms()).value();
};

TEST_F(ClearedTitlesOfEntry, are_examined_once_until_the_entry_changes_a_subject) {
  using enum ClearedTitles::Of;
  Execution entry = new_entry(), other_entry = new_entry();
  const auto is_examined = [&](Execution& execution, ClearedTitles::Of check, bool is_clear = true) {
    bool called = false;
    ClearedTitles::examine(execution, check, asset_, [&] {
      called = true;
      return is_clear;
    });
    return called;
  };
  {
    ClearedTitles cleared(entry);
    EXPECT_TRUE(is_examined(entry, kFreezes, false));
    EXPECT_TRUE(is_examined(entry, kFreezes));
    EXPECT_FALSE(is_examined(entry, kFreezes));
    EXPECT_TRUE(is_examined(entry, kSources));
    EXPECT_TRUE(is_examined(other_entry, kFreezes));
    entry.change(product_key(asset_, 1), 1402, proto::ProductVersionMade(), proto::ProductVersionState());
    EXPECT_TRUE(is_examined(entry, kFreezes));
    EXPECT_FALSE(is_examined(entry, kFreezes));
  }
  EXPECT_TRUE(is_examined(entry, kFreezes));
}

TEST_F(ClearedTitlesOfEntry, save_accesses_but_leave_the_read_set) {
  const auto layer_above = [this](const std::vector<proto::ProductInput>& inputs) {
    std::vector<proto::ProductInput> layer;
    while (layer.size() < 16)
      layer.push_back(
          of_product(chain_.made("provider", description("Layer", inputs)), 1, proto::INPUT_BASIS_OWN));
    return layer;
  };
  const auto top = description("Top", layer_above(layer_above({of_asset(asset_)})));
  std::set<SubjectKey> read[2];
  std::size_t accesses[2] = {};
  for (const bool clears : {false, true}) {
    BlockState block([&](const SubjectKey& key) {
      read[clears].insert(key);
      return chain_.ledger().subject(key);
    });
    Execution entry(block, context_, {.time_ms = chain_.time_ms()});
    std::optional<ClearedTitles> cleared;
    if (clears) cleared.emplace(entry);
    EXPECT_EQ(trace_lineage(entry, ShortId(), chain_.oid("provider"), top, {}).value().ancestors.size(), 33U);
    accesses[clears] = entry.accesses();
  }
  EXPECT_EQ(read[true], read[false]);
  if (context_.rules.has(Feature::kFrozenDerivatives)) {
    EXPECT_LT(accesses[true], accesses[false] / 2);
  }
}

}  // namespace
}  // namespace circula::ledger::testing
