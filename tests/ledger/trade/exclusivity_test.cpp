// Attempts to use data despite merchant's sole or exclusive licence.
#include "tests/ledger/licence_safeguards.h"

namespace circula::ledger::testing {
namespace {

class ExclusiveUse : public LicenceSafeguards {
 protected:
  static constexpr auto kExclusive = proto::EXCLUSIVITY_EXCLUSIVE, kSole = proto::EXCLUSIVITY_SOLE;

  ShortId reserve(const ShortId& title, const Offer& offer) {
    return chain.made_by(licence("provider", "merchant", title, offer));
  }
  RecordSpec share_of_use() { return with_registrar(chain, transfer(asset, 1, proto::RIGHT_KIND_USE)); }
  const std::string excluded = if_guarded("E_EXCLUSIVE");
};
INSTANTIATE_TEST_SUITE_P(Safeguards, ExclusiveUse, ::testing::ValuesIn(kSafeguardChains),
                         [](const auto& test) { return test.param; });

TEST_P(ExclusiveUse, binds_old_and_new_holders_until_it_expires) {
  reserve(asset, {.exclusivity = kExclusive});
  reserve(sale.product, {.exclusivity = kExclusive});
  upgrade();
  chain.must(share_of_use());
  EXPECT_EQ(submit(derivation("vendor-b", of_asset(asset))), excluded);
  EXPECT_EQ(submit(derivation("provider", of_asset(asset))), excluded);
  EXPECT_EQ(submit(derivation("provider", of_product(sale.product, 1, proto::INPUT_BASIS_OWN))), excluded);
  proto::AssetRegister copy = asset_body("copy");
  copy.mutable_description()->mutable_sources(0)->set_asset(id_text(asset));
  EXPECT_EQ(submit(spec("provider.cdo", kAssetRegister, copy)), excluded);
  EXPECT_EQ(submit(derivation("merchant", licensed(asset))), "E_OK");
  chain.advance_ms(100 * kDay_s * 1'000);
  EXPECT_EQ(submit(derivation("vendor-b", of_asset(asset))), "E_OK");
}

TEST_P(ExclusiveUse, spares_sublicensees_other_territories_and_earlier_products) {
  const ShortId grant = reserve(asset, {.exclusivity = kExclusive, .region = "35", .sublicensable = true});
  upgrade();
  chain.must(licence("merchant", "buyer", grant, {.region = "35", .is_sublicence = true, .days = 1}));
  chain.must(licence("provider", "vendor-b", asset, {.region = "44"}));
  EXPECT_EQ(submit(derivation("buyer", licensed(asset))), "E_OK");
  EXPECT_EQ(submit(derivation("vendor-b", licensed(asset))), "E_OK");
  EXPECT_EQ(submit(purchase(sale)), "E_OK");
}

TEST_P(ExclusiveUse, binds_a_sublicensor) {
  const ShortId grant = reserve(asset, {.exclusivity = kExclusive, .sublicensable = true});
  upgrade();
  chain.must(
      licence("merchant", "buyer", grant, {.exclusivity = kExclusive, .is_sublicence = true, .days = 1}));
  EXPECT_EQ(submit(derivation("merchant", licensed(asset))), excluded);
  EXPECT_EQ(submit(derivation("buyer", licensed(asset))), "E_OK");
}

TEST_P(ExclusiveUse, a_sole_licence_spares_the_holders_but_admits_no_new_one) {
  const ShortId pending = chain.made_by(transfer(asset, 1, proto::RIGHT_KIND_USE));
  RecordSpec sole = licence("provider", "merchant", asset, {.exclusivity = kSole});
  sole.signers.emplace_back("vendor-b");
  chain.must(sole);
  upgrade();
  EXPECT_EQ(submit(derivation("provider", of_asset(asset))), "E_OK");
  EXPECT_EQ(submit(approval(pending)), excluded);
  EXPECT_EQ(submit(share_of_use()), excluded);
  EXPECT_EQ(submit(with_registrar(chain, transfer(asset, 1))), "E_OK") << "right O";
}

TEST_P(ExclusiveUse, is_not_evaded_through_an_invented_province) {
  reserve(asset, {.exclusivity = kExclusive, .region = "110000"});
  upgrade();
  EXPECT_EQ(submit(licence("provider", "broker", asset, {.region = "160000"})), excluded);
  EXPECT_EQ(submit(licence("provider", "broker", asset, {.region = "150000"})), "E_OK");
}

TEST_P(ExclusiveUse, a_sole_sublicence_does_not_restrict_the_holders) {
  const ShortId parent = reserve(asset, {.exclusivity = kExclusive, .sublicensable = true});
  chain.must(licence("merchant", "broker", parent, {.exclusivity = kSole, .is_sublicence = true}));
  upgrade();
  EXPECT_EQ(submit(share_of_use()), "E_OK");
}

TEST_P(ExclusiveUse, needs_the_consent_of_every_holder_of_right_U) {
  chain.must(share_of_use());
  upgrade();
  RecordSpec record = licence("provider", "merchant", asset, {.exclusivity = kExclusive});
  EXPECT_EQ(submit(record), if_guarded("E_NO_RIGHT"));
  record.signers.emplace_back("vendor-b");
  EXPECT_EQ(submit(record), "E_OK");
}

TEST_P(ExclusiveUse, stops_reports_and_enlargements) {
  const ShortId contract = buy("provider", sale);
  const ShortId grant = reserve(sale.product, {.exclusivity = kSole});
  upgrade();
  EXPECT_EQ(submit(report("provider", sale)), excluded);
  EXPECT_EQ(submit(enlargement("provider", contract)), excluded);
  revoke("merchant", grant);
  chain.must(licence("provider", "buyer", sale.product, {.exclusivity = kSole}));
  EXPECT_EQ(submit(report("provider", sale)), "E_OK") << "to the licensee itself";
}

}  // namespace
}  // namespace circula::ledger::testing
