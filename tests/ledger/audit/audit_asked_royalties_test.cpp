// I17: the agreement of a product that is made by licence pays what the licence asks for.
#include <gtest/gtest.h>

#include "ledger/agreements/agreement.pb.h"
#include "tests/ledger/audit/planted_chain.h"
#include "tests/ledger/lending_records.h"
#include "tests/ledger/trade_records.h"

namespace circula::ledger::testing {
namespace {

constexpr std::uint16_t kOpenedEffect = 2601, kTermsEffect = 2602;
constexpr std::uint16_t kVersionEffect = 1401, kMadeEffect = 1402;

class PlantedRoyalties : public ::testing::Test {
 protected:
  void lend(std::uint32_t royalty_ppm) {
    proto::Licence body = licence_body(chain_, asset_, "vendor-b");
    body.mutable_grant()->set_royalty_ppm(royalty_ppm);
    chain_.must(spec("provider", kLicence, body, {"vendor-b"}));
  }
  proto::ProductDescription by_licence() const {
    proto::ProductInput input = of_asset(asset_);
    input.set_basis(proto::INPUT_BASIS_LICENCE);
    return description("index", {input});
  }
  ShortId make() {
    const ShortId product = chain_.made_by(spec("vendor-b.cdo", kProduct, product_body(by_licence())));
    chain_.certify(product, "vendor-b");
    return product;
  }
  RevenueAgreement paying(std::int64_t royalty_ppm) const {
    RevenueAgreement terms = all_to(chain_.oid("vendor-b"));
    terms.steps.insert(terms.steps.begin(),
                       RoyaltyStep{ShareBase::kGross, {{product_name(asset_), royalty_ppm}}});
    return terms;
  }
  // Signs these terms without a look at the licences.
  void plant(const ShortId& product, const proto::AgreementTerms& terms) {
    chain_.plant([=](Execution& execution) {
      proto::AgreementVersionOpened opened;
      opened.set_version(1);
      opened.set_product(id_text(product));
      execution.change(agreement_key(execution.new_id()), kOpenedEffect, opened, proto::AgreementState());
      proto::AgreementVersionRegistered registered;
      *registered.mutable_terms() = terms;
      execution.change(agreement_key(execution.new_id(), 1U), kTermsEffect, registered,
                       proto::AgreementVersionState());
    });
  }

  PlantedChain chain_;
  ShortId asset_ = chain_.product("provider", "roads");
};

TEST_F(PlantedRoyalties, are_good_when_the_cheapest_licence_is_paid) {
  lend(70'000);
  lend(50'000);
  const ShortId product = make();
  chain_.must(chain_.agreement_spec("provider", asset_, all_to(chain_.oid("provider"))));
  chain_.must(chain_.agreement_spec("vendor-b", product, paying(50'000)));
  EXPECT_EQ(chain_.findings(), "");
}

TEST_F(PlantedRoyalties, are_found_when_they_are_too_low) {
  lend(50'000);
  const ShortId product = make();
  plant(product, proto_terms(paying(50'000)));
  ASSERT_EQ(chain_.findings(), "");
  plant(product, proto_terms(paying(49'999)));
  proto::AgreementTerms of_sales_alone = proto_terms(paying(50'000));
  *of_sales_alone.mutable_royalty_steps() = proto_terms(all_to(chain_.oid("vendor-b"))).steps();
  plant(product, of_sales_alone);
  const std::string one = "I17 * pays a lower royalty than a licence requires";
  EXPECT_EQ(chain_.findings(), one + "; " + one);
}

TEST_F(PlantedRoyalties, are_found_when_there_is_no_licence) {
  chain_.plant([=, this](Execution& execution) {
    const ShortId id = execution.new_id();
    proto::ProductVersionOpened opened;
    opened.set_maker(chain_.oid("vendor-b"));
    execution.change(product_key(id), kVersionEffect, opened, proto::ProductState());
    proto::ProductVersionMade made;
    *made.mutable_description() = by_licence();
    execution.change(product_key(id, 1U), kMadeEffect, made, proto::ProductVersionState());
  });
  EXPECT_EQ(chain_.findings(), "I17 * relies on a licence that its maker does not hold");
}

}  // namespace
}  // namespace circula::ledger::testing
