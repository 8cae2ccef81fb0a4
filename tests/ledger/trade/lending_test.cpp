// Licences without a sale: who gives them, what keeps others out, how far they are passed on, and what is made by them.
#include "ledger/trade/lending.h"

#include <gtest/gtest.h>

#include "ledger/assets/title.h"
#include "tests/ledger/lending_records.h"
#include "tests/ledger/trade_records.h"

namespace circula::ledger {
namespace {

using namespace testing;

class Lending : public ::testing::Test {
 protected:
  std::string submit(const proto::Licence& body, const std::string& by = "provider",
                     const std::vector<std::string>& with = {"vendor-b"}) {
    Error said;
    newest = ShortId::from(
        chain.submit_for_id(spec(by, kLicence, body, with), &said).view().first(ShortId::kSize));
    return std::string(name(said.code));
  }
  proto::Licence to_vendor() { return licence_body(chain, asset, "vendor-b"); }
  // Passed on by vendor-b to merchant.
  proto::Licence below(const ShortId& above) {
    proto::Licence body = licence_body(chain, asset, "merchant");
    body.mutable_grant()->set_grant(id_text(above));
    return body;
  }
  static proto::LicenceTerms& terms(proto::Licence& body) { return *body.mutable_grant()->mutable_terms(); }
  proto::GrantState state(const ShortId& grant) { return *chain.read<proto::GrantState>(grant_key(grant)); }
  int lent() { return chain.read<proto::TitleState>(title_key(asset))->lent_size(); }

  MarketChain chain{TestChain::Options{.clock = proto::CLOCK_SCRIPTED, .rules = TestChain::rules_from(2)}};
  ShortId asset = chain.product("provider", "roads");
  ShortId newest{};
};

TEST_F(Lending, takes_most_of_right_O_and_the_licensee) {
  EXPECT_EQ(submit(to_vendor(), "provider", {}), "E_POLICY");
  EXPECT_EQ(submit(to_vendor(), "merchant", {"vendor-b"}), "E_NO_RIGHT");
  EXPECT_EQ(submit(to_vendor()), "E_OK");
  EXPECT_EQ(lent(), 1);
  proto::Licence long_one = to_vendor();
  terms(long_one).set_to_s(terms(long_one).from_s() + 1'000 * 86'400);
  EXPECT_EQ(submit(long_one), "E_TERMS") << "longer than the title";

  proto::AssetRegister kept = asset_body("kept");
  kept.mutable_description()->clear_rights_claimed();
  kept.mutable_description()->add_rights_claimed(proto::RIGHT_KIND_HOLDING);
  const ShortId without = registered(chain, "provider", kept);
  EXPECT_EQ(outcome(chain, spec("registrar", kCertify, notice_body(without))), "E_OK");
  EXPECT_EQ(outcome(chain, spec("registrar", kCertify,
                                issue_body(chain, without, {{"provider", 1'000'000}}, {}, {}))),
            "E_OK");
  EXPECT_EQ(submit(licence_body(chain, without, "vendor-b")), "E_RIGHT_SOURCE");
}

TEST_F(Lending, to_one_alone_keeps_others_out) {
  proto::Licence alone = to_vendor();
  terms(alone).set_exclusivity(proto::EXCLUSIVITY_EXCLUSIVE);
  terms(alone).add_territory("35");
  EXPECT_EQ(submit(alone), "E_OK");
  const ShortId grant = newest;

  proto::Licence other = licence_body(chain, asset, "merchant");
  const auto tried = [&] { return submit(other, "provider", {"merchant"}); };
  EXPECT_EQ(tried(), "E_EXCLUSIVE") << "it is for the whole country";
  terms(other).add_territory("3502");
  EXPECT_EQ(tried(), "E_EXCLUSIVE") << "which lies within";
  terms(other).set_territory(0, "44");
  EXPECT_EQ(tried(), "E_OK");
  terms(other).set_territory(0, "35");
  terms(other).set_acts(0, proto::LICENCE_ACT_QUERY);
  EXPECT_EQ(tried(), "E_OK") << "another act";
  terms(other).set_acts(0, proto::LICENCE_ACT_DERIVE);
  terms(other).set_from_s(terms(alone).to_s());
  terms(other).set_to_s(terms(alone).to_s() + 1);
  EXPECT_EQ(tried(), "E_OK") << "from its end on";

  terms(other).set_from_s(terms(alone).from_s());
  EXPECT_EQ(submit(taken_back_body(grant)), "E_OK");
  EXPECT_EQ(tried(), "E_OK");
}

TEST_F(Lending, is_passed_on_within_its_bounds) {
  proto::Licence above = to_vendor();
  EXPECT_EQ(submit(above), "E_OK");
  EXPECT_EQ(submit(below(newest), "vendor-b", {"merchant"}), "E_NO_SUBLICENCE");
  terms(above).add_acts(proto::LICENCE_ACT_SUBLICENSE);
  EXPECT_EQ(submit(above), "E_FORMAT") << "how often?";
  terms(above).set_onward_depth(1);
  terms(above).set_uses_max(10);
  above.mutable_grant()->set_royalty_ppm(5);
  EXPECT_EQ(submit(above), "E_OK");
  const ShortId grant = newest;

  proto::Licence inner = below(grant);
  const auto tried = [&] { return submit(inner, "vendor-b", {"merchant"}); };
  EXPECT_EQ(submit(inner, "provider", {"merchant"}), "E_POLICY") << "vendor-b passes it on";
  EXPECT_EQ(tried(), "E_SCOPE_EXCEEDS") << "without bound on its uses";
  terms(inner).set_uses_max(10);
  EXPECT_EQ(tried(), "E_ROYALTY_BELOW");
  inner.mutable_grant()->set_royalty_ppm(5);
  terms(inner).set_to_s(terms(above).to_s() + 1);
  EXPECT_EQ(tried(), "E_SCOPE_EXCEEDS");
  terms(inner).set_to_s(terms(above).to_s());
  terms(inner).set_exclusivity(proto::EXCLUSIVITY_SOLE);
  EXPECT_EQ(tried(), "E_EXCLUSIVE");
  terms(inner).set_exclusivity(proto::EXCLUSIVITY_NONE);
  EXPECT_EQ(tried(), "E_OK");
  EXPECT_EQ(state(newest).licensor(), chain.oid("vendor-b"));
  const ShortId last = newest;

  EXPECT_EQ(submit(taken_back_body(grant), "merchant", {}), "E_NO_RIGHT");
  EXPECT_EQ(submit(taken_back_body(grant), "provider", {}), "E_OK");
  EXPECT_GT(state(last).ended_at_s(), 0) << "what was passed on ends with it";
  EXPECT_EQ(submit(taken_back_body(last), "merchant", {}), "E_STATE");
}

TEST_F(Lending, lets_products_be_made_that_pay_for_it) {
  proto::ProductInput input = of_asset(asset);
  input.set_basis(proto::INPUT_BASIS_LICENCE);
  const RecordSpec made = spec("vendor-b.cdo", kProduct, product_body(description("index", {input})));
  EXPECT_EQ(outcome(chain, made), "E_INPUT_BASIS");
  proto::Licence licence = to_vendor();
  licence.mutable_grant()->set_royalty_ppm(50'000);
  EXPECT_EQ(submit(licence), "E_OK");
  const ShortId grant = newest;
  const ShortId product = chain.create(made);
  certify(chain, product, "vendor-b");

  RevenueAgreement terms = all_to(chain.oid("vendor-b"));
  const auto agreement_of = [&](const std::string& owner, const ShortId& id, const RevenueAgreement& shares) {
    return chain.by_cdos(kAgreement, chain.agreement_body(id, shares), {owner});
  };
  EXPECT_EQ(outcome(chain, agreement_of("vendor-b", product, terms)), "E_ROYALTY_BELOW");
  (void)chain.create(agreement_of("provider", asset, all_to(chain.oid("provider"))));
  terms.steps.insert(terms.steps.begin(), RoyaltyStep{ShareBase::kGross, {{product_name(asset), 50'000}}});
  const ShortId agreement = chain.create(agreement_of("vendor-b", product, terms));
  ShortId listing_id{};
  const auto list = [&] {
    Error said;
    listing_id = ShortId::from(
        chain
            .submit_for_id(spec("vendor-b", kListing, chain.listing_body(product, agreement), {"exchange"}),
                           &said)
            .view()
            .first(ShortId::kSize));
    return std::string(name(said.code));
  };
  EXPECT_EQ(submit(taken_back_body(grant), "provider", {}), "E_OK");
  EXPECT_EQ(list(), "E_LICENCE_INACTIVE") << "what was made by it is sold no more";
  EXPECT_EQ(submit(licence), "E_OK");
  EXPECT_EQ(list(), "E_OK");

  // By whichever licence it stands: without the last one it does not.
  const ShortId second = newest;
  EXPECT_EQ(submit(licence), "E_OK");
  const ShortId third = newest;
  const auto priced = [&] {
    return chain.submit_name(spec("buyer.finance", kOrder, chain.order_body(listing_id)));
  };
  EXPECT_EQ(submit(taken_back_body(second), "provider", {}), "E_OK");
  EXPECT_EQ(priced(), "E_OK");
  EXPECT_EQ(submit(taken_back_body(third), "provider", {}), "E_OK");
  EXPECT_EQ(priced(), "E_LICENCE_INACTIVE");
  EXPECT_EQ(submit(licence), "E_OK");

  // What its maker makes of it next owes as much.
  const ShortId next =
      chain.create(spec("vendor-b.cdo", kProduct,
                        product_body(description("next", {of_product(product, 1, proto::INPUT_BASIS_OWN)}))));
  certify(chain, next, "vendor-b");
  EXPECT_EQ(outcome(chain, agreement_of("vendor-b", next, all_to(chain.oid("vendor-b")))), "E_ROYALTY_BELOW");
}

// A product whose maker licenses it to itself, and makes a version of it out of what it made of it.
TEST_F(Lending, of_a_product_to_its_maker_goes_in_no_circle) {
  const ShortId first = chain.sold("provider", description("first", {of_asset(asset)}));
  const ShortId second = chain.sold("provider", description("second", {of_asset(asset)}));
  const auto lend_first = [&] { return submit(licence_body(chain, first, "provider"), "provider", {}); };
  const auto version = [&](const ShortId& product, const ShortId& of, proto::InputBasis basis) {
    const auto made = version_body(product, 2, description("next", {of_product(of, 1, basis)}));
    return outcome(chain, spec("provider.cdo", kProduct, made));
  };
  EXPECT_EQ(lend_first(), "E_OK");
  EXPECT_EQ(version(second, first, proto::INPUT_BASIS_LICENCE), "E_OK");
  EXPECT_EQ(lend_first(), "E_OK");
  EXPECT_EQ(version(first, second, proto::INPUT_BASIS_OWN), "E_OK");
  EXPECT_EQ(chain.read<proto::TitleState>(title_key(first))->licensed_size(), 0);
}

}  // namespace
}  // namespace circula::ledger
