// I28: certificates come after the notice and while nobody objects, and titles end.
#include <gtest/gtest.h>

#include "ledger/assets/objection.h"
#include "ledger/assets/title.h"
#include "tests/ledger/audit/planted_chain.h"
#include "tests/ledger/title_records.h"

namespace circula::ledger::testing {
namespace {

constexpr std::uint16_t kObjectionRecord = 9;

class PlantedCertificates : public ::testing::Test {
 protected:
  // A certificate for right H, which is all that was applied for.
  void plant() {
    chain_.plant([this](Execution& execution) {
      write_planted_certificate(execution, asset_, chain_.oid("registrar"));
      proto::RightOpened opened;
      proto::Holder& all = *opened.add_holders();
      all.set_oid(chain_.oid("provider"));
      all.set_ppm(1'000'000);
      proto::RightState table;
      *table.mutable_holders() = opened.holders();
      if (!execution.exists(right_key(asset_, 'H')))
        execution.change(right_key(asset_, 'H'), 808, opened, table);
    });
  }
  void open_notice() { chain_.must(chain_.notice_spec(asset_)); }
  void pass_notice() { chain_.advance_ms(20 * kDayMs); }
  ShortId object() {
    proto::Objection body;
    body.mutable_open()->set_subject(id_text(asset_));
    body.mutable_open()->set_ground(proto::OBJECTION_GROUND_OWNERSHIP);
    body.mutable_open()->set_note("it is ours");
    return chain_.made_by(spec("vendor-b", kObjectionRecord, body));
  }
  static proto::AssetRegister description() {
    proto::AssetRegister body = asset_body("a");
    body.mutable_description()->clear_rights_claimed();
    body.mutable_description()->add_rights_claimed(proto::RIGHT_KIND_HOLDING);
    return body;
  }

  PlantedChain chain_{proto::PROFILE_PRODUCTION};
  ShortId asset_ = registered(chain_, "provider", description());
};

TEST_F(PlantedCertificates, are_good_after_the_notice) {
  open_notice();
  const ShortId objection = object();
  proto::Objection withdrawal;
  withdrawal.mutable_withdraw()->set_objection(id_text(objection));
  chain_.must(spec("vendor-b", kObjectionRecord, withdrawal));
  pass_notice();
  plant();
  EXPECT_EQ(chain_.findings(), "");
}

TEST_F(PlantedCertificates, are_good_when_it_was_waived_with_a_reason) {
  proto::TitleDecision body;
  body.mutable_notice()->set_subject(id_text(asset_));
  body.mutable_notice()->set_waived_because("published before");
  chain_.must(title_spec("registrar", kCertify, 2, body));
  plant();
  EXPECT_EQ(chain_.findings(), "");
}

TEST_F(PlantedCertificates, are_found_before_the_notice_is_over) {
  open_notice();
  plant();
  EXPECT_EQ(chain_.findings(), "I28 * the certificate was issued before the public notice ended");
}

TEST_F(PlantedCertificates, are_found_when_the_notice_was_too_short) {
  chain_.plant([this](Execution& execution) {
    proto::AssetNoticeOpened effect;
    effect.set_notice_ends_s(execution.time_s());
    execution.change(asset_key(asset_), 801, effect,
                     execution.read<proto::AssetState>(asset_key(asset_)).value());
  });
  EXPECT_EQ(chain_.findings(), "I28 * the public notice is shorter than the parameters require");
}

TEST_F(PlantedCertificates, are_found_while_somebody_objects) {
  open_notice();
  (void)object();
  pass_notice();
  plant();
  EXPECT_EQ(chain_.findings(), "I28 * the certificate was issued while an objection was open");
}

TEST_F(PlantedCertificates, are_found_the_second_time) {
  open_notice();
  pass_notice();
  plant();
  plant();
  EXPECT_NE(chain_.findings().find("I28 * the certificate number was already issued"), std::string::npos);
}

TEST_F(PlantedCertificates, are_found_when_the_title_ends_too_late) {
  const auto end_after = [this](std::int64_t days) {
    chain_.plant([=, this](Execution& execution) {
      auto title = execution.read<proto::TitleState>(title_key(asset_)).value();
      const std::int64_t from_s = title.ends_s() == 0 ? execution.time_s() : title.ends_s();
      title.set_ends_s(from_s + days * kDay);
      write_title(execution, asset_, kEffectTitleNoted, title);
    });
  };
  end_after(1827);
  end_after(1827);  // renewed
  ASSERT_EQ(chain_.findings(), "");
  end_after(1828);
  EXPECT_EQ(chain_.findings(), "I28 * the title expires later than the terms allow");
}

}  // namespace
}  // namespace circula::ledger::testing
