// The bar that follows a revoked licence, and the limits on a title's licences and versions.
#include <gmock/gmock.h>

#include "ledger/assets/product.h"
#include "tests/ledger/licence_safeguards.h"

namespace circula::ledger::testing {
namespace {

// Vendor-b sells a product that it made under provider's licence.
class LicenceBars : public LicenceSafeguards {
 protected:
  void pass_days(std::int64_t days) {
    chain.set_time_ms(ledger_ms(chain.now_s() + days * kDay_s));
    chain.execute({});
  }
  ShortId licence_from_tomorrow() {
    proto::Licence body = licence_body(chain, asset, "vendor-b");
    body.mutable_grant()->mutable_terms()->set_from_s(chain.now_s() + kDay_s);
    body.mutable_grant()->mutable_terms()->set_to_s(chain.now_s() + 2 * kDay_s);
    return chain.made_by(spec("provider", kLicence, body, {"vendor-b"}));
  }
  ShortId request_sale(std::uint32_t ppm) {
    proto::Rights body = transfer_body(chain, product, "vendor-b", {{"merchant", ppm}}, ppm);
    body.mutable_transfer()->set_right(proto::RIGHT_KIND_OPERATION);
    return chain.made_by(spec("vendor-b.cdo", kRights, body, {"merchant.cdo"}));
  }
  static RecordSpec version(const ShortId& of, std::uint32_t number, const proto::ProductInput& input,
                            std::vector<std::string> signers = {}) {
    return spec("vendor-b.cdo", kProduct, version_body(of, number, description("next", {input})),
                std::move(signers));
  }

  const ShortId grant = chain.made_by(licence("provider", "vendor-b", asset, {.days = 40}));
  const ShortId product = derive("vendor-b", licensed(asset));
  const OnSale offer = list("vendor-b", product, all_to(chain.oid("vendor-b")));
};
INSTANTIATE_TEST_SUITE_P(Safeguards, LicenceBars, ::testing::ValuesIn(kSafeguardChains),
                         [](const auto& one) { return one.param; });

TEST_P(LicenceBars, a_licensee_alone_revokes_only_an_unused_licence) {
  upgrade();
  revoke("vendor-b", licence_from_tomorrow());
  EXPECT_EQ(submit(spec("vendor-b", kLicence, taken_back_body(grant))), if_guarded("E_NO_RIGHT"));
  EXPECT_EQ(submit(purchase(offer)), guarded() ? "E_OK" : "E_LICENCE_INACTIVE");
}

TEST_P(LicenceBars, a_new_majority_sells_under_its_own_licence) {
  chain.must(approval(request_sale(500'000)));
  revoke("provider", grant);
  upgrade();
  const ShortId own = chain.made_by(licence("provider", "merchant", asset, {}));
  EXPECT_EQ(submit(purchase(offer)), "E_LICENCE_INACTIVE");
  chain.must(approval(request_sale(1)));
  const RecordSpec onward = licence("merchant", "buyer", product, {});
  EXPECT_EQ(submit(onward), "E_OK");
  revoke("provider", own);
  chain.must(licence("provider", "merchant", asset, {.royalty_ppm = 1}));
  EXPECT_EQ(submit(onward), if_guarded("E_LICENCE_INACTIVE"));
}

TEST_P(LicenceBars, no_standalone_licence_covers_a_barred_product) {
  const ShortId wrapper = derive("vendor-b", of_asset(chain.product("vendor-b", "rails")));
  chain.must(licence("vendor-b", "buyer", wrapper, {}));
  revoke("provider", grant);
  upgrade();
  EXPECT_EQ(submit(licence("vendor-b", "buyer", product, {})), if_guarded("E_LICENCE_INACTIVE"));
  EXPECT_EQ(submit(version(wrapper, 2, of_product(product, 1, proto::INPUT_BASIS_OWN))),
            if_guarded("E_LICENCE_INACTIVE"));
  EXPECT_THAT(chain.submit(purchase(offer)).detail,
              ::testing::HasSubstr(guarded() ? object_text(ObjectKind::kAsset, asset) : asset_key(asset)));
}

TEST_P(LicenceBars, revoking_a_renewal_bars_earlier_products) {
  const ShortId renewal = chain.made_by(licence("provider", "vendor-b", asset, {}));
  pass_days(40);
  upgrade();
  EXPECT_EQ(submit(purchase(offer)), "E_OK");
  revoke("provider", renewal);
  EXPECT_EQ(submit(purchase(offer)), if_guarded("E_LICENCE_INACTIVE"));
}

TEST_P(LicenceBars, a_licence_prevents_or_lifts_a_bar_only_once_it_starts) {
  upgrade();
  licence_from_tomorrow();
  revoke("provider", grant);
  licence_from_tomorrow();
  EXPECT_EQ(submit(purchase(offer)), if_guarded("E_LICENCE_INACTIVE"));
  pass_days(1);
  EXPECT_EQ(submit(purchase(offer)), "E_OK");
  pass_days(1);
  chain.must(licence("provider", "merchant", asset, {}));  // drops the expired licences
  EXPECT_EQ(submit(purchase(offer)), "E_OK");
}

TEST_P(LicenceBars, revocation_reaches_an_expired_sublicence) {
  upgrade();
  const ShortId parent = chain.made_by(licence("provider", "merchant", asset, {.sublicensable = true}));
  const ShortId child =
      chain.made_by(licence("merchant", "broker", parent, {.is_sublicence = true, .days = 1}));
  const OnSale derived = list("broker", derive("broker", licensed(asset)), all_to(chain.oid("broker")));
  pass_days(2);
  chain.must(licence("provider", "buyer", asset, {}));  // rewrites the title's list of licences
  EXPECT_EQ(submit(purchase(derived)), "E_OK");
  if (guarded()) {
    EXPECT_EQ(submit(spec("merchant", kLicence, taken_back_body(parent))), "E_NO_RIGHT");
  }
  revoke("provider", parent);
  EXPECT_EQ(submit(purchase(derived)), if_guarded("E_LICENCE_INACTIVE"));
  EXPECT_EQ(chain.read<proto::GrantState>(grant_key(child))->ended_at_s(), 0) << "it expired instead";
}

TEST_P(LicenceBars, revoking_a_renewal_reaches_the_sublicences_of_the_expired_licence) {
  upgrade();
  const ShortId first =
      chain.made_by(licence("provider", "merchant", asset, {.sublicensable = true, .days = 3}));
  chain.must(licence("merchant", "broker", first, {.is_sublicence = true, .days = 1}));
  const OnSale derived = list("broker", derive("broker", licensed(asset)), all_to(chain.oid("broker")));
  const ShortId renewal = chain.made_by(licence("provider", "merchant", asset, {.sublicensable = true}));
  pass_days(4);
  EXPECT_EQ(submit(purchase(derived)), "E_OK");
  revoke("provider", renewal);
  EXPECT_EQ(submit(purchase(derived)), if_guarded("E_LICENCE_INACTIVE"));
}

TEST_P(LicenceBars, a_later_sublicence_does_not_shield_an_expired_one) {
  upgrade();
  const ShortId parent = chain.made_by(licence("provider", "merchant", asset, {.sublicensable = true}));
  chain.must(licence("merchant", "broker", parent, {.is_sublicence = true, .days = 1}));
  const OnSale derived = list("broker", derive("broker", licensed(asset)), all_to(chain.oid("broker")));
  pass_days(2);
  const ShortId other = chain.made_by(licence("provider", "buyer", asset, {.sublicensable = true}));
  chain.must(licence("buyer", "broker", other, {.is_sublicence = true, .days = 2}));
  chain.must(derivation("broker", licensed(asset)));
  revoke("provider", parent);
  EXPECT_EQ(submit(purchase(derived)), if_guarded("E_LICENCE_INACTIVE"));
}

TEST_P(LicenceBars, an_expired_sublicence_is_dropped_with_its_parent) {
  upgrade();
  const ShortId parent =
      chain.made_by(licence("provider", "merchant", asset, {.sublicensable = true, .days = 3}));
  chain.must(licence("merchant", "broker", parent, {.is_sublicence = true, .days = 1}));
  const OnSale derived = list("broker", derive("broker", licensed(asset)), all_to(chain.oid("broker")));
  pass_days(4);
  chain.must(licence("provider", "buyer", asset, {}));
  EXPECT_EQ(chain.read<proto::TitleState>(title_key(asset))->lent_size(), 2) << "vendor-b's and buyer's";
  EXPECT_EQ(submit(purchase(derived)), "E_OK");
}

TEST_P(LicenceBars, revoking_a_later_sublicence_spares_the_products_of_an_earlier_one) {
  upgrade();
  const auto sublicense = [&](const std::string& via) {
    const ShortId parent = chain.made_by(licence("provider", via, asset, {.sublicensable = true}));
    return chain.made_by(licence(via, "broker", parent, {.is_sublicence = true, .days = 50}));
  };
  const ShortId earlier = sublicense("merchant");
  const OnSale derived = list("broker", derive("broker", licensed(asset)), all_to(chain.oid("broker")));
  const ShortId later = sublicense("buyer");
  chain.must(derivation("broker", licensed(asset)));
  revoke("buyer", later);
  EXPECT_EQ(submit(purchase(derived)), "E_OK");
  revoke("merchant", earlier);
  EXPECT_EQ(submit(purchase(derived)), "E_LICENCE_INACTIVE");
}

TEST_P(LicenceBars, sublicences_leave_capacity_for_the_holders) {
  upgrade();
  const ShortId parent = chain.made_by(licence("provider", "merchant", asset, {.sublicensable = true}));
  int licences = 2;
  while (submit(licence("merchant", "buyer", parent, {.is_sublicence = true, .days = 1})) == "E_OK")
    ++licences;
  EXPECT_EQ(licences, guarded() ? 40 : 48);
  EXPECT_EQ(submit(licence("provider", "broker", asset, {})), guarded() ? "E_OK" : "E_LIMIT");
}

TEST_P(LicenceBars, a_version_requires_the_recipient_of_a_pending_transfer) {
  request_sale(1'000'000);
  upgrade();
  EXPECT_EQ(submit(version(product, 2, licensed(asset), {"merchant"})), "E_OK");
  EXPECT_EQ(submit(version(product, 3, licensed(asset))), if_guarded("E_COSIGN"));
}

class VersionLimit : public LicenceBars {};
INSTANTIATE_TEST_SUITE_P(Safeguards, VersionLimit, ::testing::Values("upgraded"),
                         [](const auto& one) { return one.param; });

TEST_P(VersionLimit, keeps_the_first_version_within_reach_of_a_freeze) {
  const proto::ProductInput decoy = of_asset(chain.product("vendor-b", "rails"));
  for (std::uint32_t number = 2; number < kProductVersionsMax; ++number)
    chain.must(version(product, number, decoy));
  upgrade();
  freeze(asset, true);
  EXPECT_EQ(submit(version(product, kProductVersionsMax, decoy)), "E_OK");
  EXPECT_EQ(submit(version(product, kProductVersionsMax + 1, decoy)), "E_LIMIT");
  EXPECT_EQ(submit(licence("vendor-b", "buyer", product, {})), "E_FROZEN");
}

}  // namespace
}  // namespace circula::ledger::testing
