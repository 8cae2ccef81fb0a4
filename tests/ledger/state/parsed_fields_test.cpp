#include "ledger/state/parsed_fields.h"

#include <gtest/gtest.h>

#include "ledger/assets/registered.h"

namespace circula::ledger {
namespace {

TEST(ParsedFields, are_shared_only_by_equal_bytes_and_outlive_their_slot) {
  ParsedFields<proto::AssetState> cache;
  const auto empty = cache.of("");
  ASSERT_NE(empty, nullptr);
  for (int number = 10; number < 40; ++number) {
    proto::AssetState asset;
    asset.set_applicant(std::to_string(number));
    const auto parsed = cache.of(asset.SerializeAsString());
    EXPECT_EQ(parsed->applicant(), asset.applicant());
    EXPECT_EQ(cache.of(asset.SerializeAsString()), parsed);
  }
  EXPECT_EQ(empty->applicant(), "");
}

TEST(ParsedFields, do_not_change_when_a_title_is_altered) {
  ParsedFields<proto::AssetState> cache;
  Registered title({}, cache.of(""));
  title.alter([](auto& state) { state.set_registrar("registrar"); });
  EXPECT_EQ(title.registrar(), "registrar");
  EXPECT_EQ(cache.of("")->registrar(), "");
}

}  // namespace
}  // namespace circula::ledger
