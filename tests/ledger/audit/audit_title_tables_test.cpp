// I18 of titles: a right has a table exactly when it was applied for and is certified.
#include <gtest/gtest.h>

#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "tests/ledger/audit/planted_chain.h"

namespace circula::ledger::testing {
namespace {

class PlantedTables : public ::testing::Test {
 protected:
  // An application for right H alone.
  ShortId applied() {
    proto::AssetRegister body = asset_body("a");
    body.mutable_description()->clear_rights_claimed();
    body.mutable_description()->add_rights_claimed(proto::RIGHT_KIND_HOLDING);
    const ShortId asset = registered(chain_, "provider", body);
    chain_.must(chain_.notice_spec(asset));
    return asset;
  }
  void open(Execution& execution, const ShortId& asset, proto::RightKind right) {
    google::protobuf::RepeatedPtrField<proto::Holder> all;
    all.Add()->set_oid(chain_.oid("provider"));
    all.Mutable(0)->set_ppm(1'000'000);
    open_right(execution, asset, right, "planted", all);
  }

  PlantedChain chain_;
};

TEST_F(PlantedTables, are_found_when_nobody_applied_for_the_right) {
  const ShortId asset = applied();
  chain_.plant([&](Execution& execution) {
    write_planted_certificate(execution, asset, chain_.oid("registrar"));
    open(execution, asset, proto::RIGHT_KIND_HOLDING);
  });
  ASSERT_EQ(chain_.findings(), "");
  chain_.plant([&](Execution& execution) { open(execution, asset, proto::RIGHT_KIND_USE); });
  EXPECT_EQ(chain_.findings(), "I18 * received holder tables without a certificate");
}

TEST_F(PlantedTables, are_found_missing) {
  const ShortId asset = applied();
  chain_.plant([&](Execution& execution) {
    write_planted_certificate(execution, asset, chain_.oid("registrar"));
    open(execution, asset, proto::RIGHT_KIND_OPERATION);
  });
  EXPECT_EQ(chain_.findings(), "I18 * received holder tables for \"O\" but has the rights \"H\"");
}

TEST_F(PlantedTables, are_found_when_rights_are_added_to_a_title) {
  const ShortId asset = applied();
  chain_.plant([&](Execution& execution) {
    auto title = execution.read<proto::TitleState>(title_key(asset)).value();
    title.add_rights(proto::RIGHT_KIND_OPERATION);
    write_title(execution, asset, kEffectTitleNoted, title);
  });
  EXPECT_EQ(chain_.findings(), "I18 the rights of * differ from the application");
}

}  // namespace
}  // namespace circula::ledger::testing
