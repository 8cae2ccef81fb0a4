// I21 and I23: licences lie within those above them, and exclusive ones keep others out.
#include <gtest/gtest.h>

#include "tests/ledger/audit/planted_chain.h"
#include "tests/ledger/lending_records.h"

namespace circula::ledger::testing {
namespace {

constexpr std::uint16_t kGrantEffect = 1203, kSoldEffect = 1201;

class PlantedLicences : public ::testing::Test {
 protected:
  // To derive and to pass it on, at most ten times in Fujian, for a twentieth of the income.
  proto::Licence wide() {
    proto::Licence body = licence_body(chain_, asset_, "vendor-b");
    body.mutable_grant()->set_royalty_ppm(50'000);
    proto::LicenceTerms& terms = *body.mutable_grant()->mutable_terms();
    terms.add_acts(proto::LICENCE_ACT_SUBLICENSE);
    terms.set_onward_depth(2);
    terms.add_territory("35");
    terms.set_uses_max(10);
    terms.set_retention_days(30);
    return body;
  }
  ShortId lend(const proto::Licence& body) {
    return chain_.made_by(spec("provider", kLicence, body, {"vendor-b"}));
  }
  // As merchant could get it from vendor-b.
  proto::GrantState below(const ShortId& above) {
    const auto outer = chain_.read<proto::GrantState>(grant_key(above)).value();
    proto::GrantState inner = outer;
    inner.set_grant(id_text(above));
    inner.set_licensor(outer.licensee());
    inner.set_licensee(chain_.oid("merchant"));
    inner.mutable_terms()->set_onward_depth(outer.terms().onward_depth() - 1);
    inner.mutable_terms()->set_territory(0, "3502");
    return inner;
  }
  // Writes a licence, whatever stands above or beside it.
  void plant(const proto::GrantState& state) {
    chain_.plant([=](Execution& execution) {
      execution.change(grant_key(execution.new_id()), kGrantEffect, state, state);
    });
  }
  // Ends this one alone.
  void plant_end(const ShortId& grant) {
    chain_.plant([=](Execution& execution) {
      auto state = execution.read<proto::GrantState>(grant_key(grant)).value();
      state.set_ended_at_s(execution.time_s());
      execution.change(grant_key(grant), kGrantEffect, state, state);
    });
  }

  PlantedChain chain_;
  ShortId asset_ = chain_.product("provider", "roads");
};

TEST_F(PlantedLicences, are_good_within_the_one_above) {
  proto::Licence alone = wide();
  alone.mutable_grant()->mutable_terms()->set_exclusivity(proto::EXCLUSIVITY_EXCLUSIVE);
  const ShortId above = lend(alone);
  proto::Licence inner = alone;
  inner.mutable_grant()->set_grant(id_text(above));
  inner.mutable_grant()->set_licensee(chain_.oid("merchant"));
  inner.mutable_grant()->mutable_terms()->set_onward_depth(1);
  inner.mutable_grant()->mutable_terms()->set_territory(0, "3502");
  chain_.must(spec("vendor-b", kLicence, inner, {"merchant"}));
  chain_.must(spec("provider", kLicence, taken_back_body(above)));
  chain_.must(spec("provider", kLicence, licence_body(chain_, asset_, "buyer"), {"buyer"}));
  EXPECT_EQ(chain_.findings(), "");
}

TEST_F(PlantedLicences, are_found_when_they_go_beyond_the_one_above) {
  const ShortId above = lend(wide());
  plant(below(above));
  ASSERT_EQ(chain_.findings(), "");
  const std::pair<const char*, std::function<void(proto::GrantState&)>> wider[] = {
      {"acts", [](auto& inner) { inner.mutable_terms()->set_acts(0, proto::LICENCE_ACT_TRAIN); }},
      {"purposes", [](auto& inner) { inner.mutable_terms()->add_purposes("sale"); }},
      {"modes", [](auto& inner) { inner.mutable_terms()->add_modes(proto::DELIVERY_MODE_API); }},
      {"territory", [](auto& inner) { inner.mutable_terms()->clear_territory(); }},
      {"time", [](auto& inner) { inner.mutable_terms()->set_to_s(inner.terms().to_s() + 1); }},
      {"uses", [](auto& inner) { inner.mutable_terms()->set_uses_max(0); }},
      {"retention", [](auto& inner) { inner.mutable_terms()->set_retention_days(31); }},
      {"exclusivity", [](auto& inner) { inner.mutable_terms()->set_exclusivity(proto::EXCLUSIVITY_SOLE); }},
      {"depth", [](auto& inner) { inner.mutable_terms()->set_onward_depth(2); }},
      {"royalty", [](auto& inner) { inner.set_royalty_ppm(49'999); }}};
  std::string expected;
  for (const auto& [part, widen] : wider) {
    proto::GrantState inner = below(above);
    widen(inner);
    plant(inner);
    expected +=
        (expected.empty() ? "" : "; ") + ("I21 * exceeds its parent licence in its " + std::string(part));
  }
  EXPECT_EQ(chain_.findings(), expected);
}

TEST_F(PlantedLicences, are_found_when_they_outlive_the_one_above) {
  const ShortId above = lend(wide());
  const proto::GrantState inner = below(above);
  plant(inner);
  plant_end(above);
  plant(inner);
  EXPECT_EQ(chain_.findings(),
            "I21 * remains in force after its parent licence ended; I21 * is a sublicence of a licence that "
            "is not in force");
}

TEST_F(PlantedLicences, are_found_beside_an_exclusive_one) {
  proto::Licence alone = wide();
  alone.mutable_grant()->mutable_terms()->set_exclusivity(proto::EXCLUSIVITY_SOLE);
  proto::GrantState other = below(lend(alone));
  other.clear_grant();
  other.mutable_terms()->set_exclusivity(proto::EXCLUSIVITY_NONE);
  proto::GrantState elsewhere = other;
  elsewhere.mutable_terms()->set_territory(0, "44");
  plant(elsewhere);
  proto::GrantState later = other;
  later.mutable_terms()->set_from_s(other.terms().to_s());
  later.mutable_terms()->set_to_s(other.terms().to_s() + 1);
  plant(later);
  ASSERT_EQ(chain_.findings(), "");
  plant(other);
  EXPECT_EQ(chain_.findings(), "I23 * overlaps * in acts, territory and time, and one of them is exclusive");
}

TEST_F(PlantedLicences, are_found_when_somebody_else_buys_what_is_exclusive) {
  proto::Licence alone = wide();
  alone.mutable_grant()->mutable_terms()->set_exclusivity(proto::EXCLUSIVITY_EXCLUSIVE);
  lend(alone);
  const auto sell_to = [&](const std::string& buyer) {
    proto::LicenceState sold;
    sold.set_product(id_text(asset_));
    sold.set_licensee(chain_.oid(buyer));
    *sold.mutable_terms() = licence_body(chain_, asset_, buyer).grant().terms();
    chain_.plant([=](Execution& execution) {
      proto::LicenceGranted effect;
      *effect.mutable_licence() = sold;
      execution.change(licence_key(execution.new_id()), kSoldEffect, effect, sold);
    });
  };
  sell_to("vendor-b");
  ASSERT_EQ(chain_.findings(), "");
  sell_to("buyer");
  EXPECT_EQ(chain_.findings(), "I23 * overlaps * in acts, territory and time, and one of them is exclusive");
}

}  // namespace
}  // namespace circula::ledger::testing
