// I26: a product is listed with a certificate and an agreement in force.
#include <gtest/gtest.h>

#include "ledger/market/listing.h"
#include "tests/ledger/audit/planted_chain.h"

namespace circula::ledger::testing {
namespace {

constexpr std::uint16_t kListedEffect = 1501, kStatusEffect = 1503;

class PlantedListings : public ::testing::Test {
 protected:
  // Lists a product without a look at it.
  void plant(const ShortId& product, const ShortId& agreement) {
    chain_.plant([=](Execution& execution) {
      proto::ListingOpened effect;
      effect.set_from_s(execution.time_s());
      effect.mutable_offer()->set_product(id_text(product));
      effect.mutable_offer()->set_agreement(id_text(agreement));
      execution.change(listing_key(execution.new_id()), kListedEffect, effect, proto::ListingState());
    });
  }
  // The same of a listing that is there.
  void plant_again(const ShortId& listing) {
    chain_.plant([=](Execution& execution) {
      proto::ListingStatusChanged effect;
      effect.set_status(proto::LISTING_STATUS_LISTED);
      const auto state = execution.read<proto::ListingState>(listing_key(listing)).value();
      execution.change(listing_key(listing), kStatusEffect, effect, state);
    });
  }

  PlantedChain chain_;
  OnSale sale_ = chain_.put_on_sale("provider", "roads", 1'000, all_to(chain_.oid("provider")));
};

TEST_F(PlantedListings, are_good_while_both_are_in_force) {
  plant(sale_.product, sale_.agreement);
  plant_again(sale_.listing);
  EXPECT_EQ(chain_.findings(), "");
}

TEST_F(PlantedListings, are_found_without_any_certificate) {
  const ShortId made =
      chain_.made_by(chain_.product_spec("provider", chain_.product("provider", "rails"), "rails"));
  plant(made, sale_.agreement);
  EXPECT_EQ(chain_.findings(),
            "I26 * the product was listed without a certificate in force; I26 * the product was listed "
            "without the right to operate (O); I26 * the product was listed without an agreement in force");
}

TEST_F(PlantedListings, are_found_after_a_revocation) {
  chain_.must(spec("registrar", kCertify, revoke_body(sale_.product)));
  plant(sale_.product, sale_.agreement);
  EXPECT_EQ(chain_.findings(), "I26 * the product was listed without a certificate in force");
}

TEST_F(PlantedListings, are_found_when_the_certificate_has_ended) {
  chain_.advance_ms(static_cast<std::uint64_t>(kYearSeconds) * 1000);
  plant_again(sale_.listing);
  EXPECT_EQ(chain_.findings(), "I26 * the product was listed without a certificate in force");
}

TEST_F(PlantedListings, are_found_when_the_agreement_has_ended) {
  proto::Listing delist;
  delist.mutable_delist()->set_listing(id_text(sale_.listing));
  chain_.must(spec("provider.cdo", kListing, delist));
  proto::Agreement end;
  end.mutable_end()->set_agreement(id_text(sale_.agreement));
  chain_.advance_ms(1'000);
  chain_.must(chain_.by_cdos(kAgreement, end, {"provider"}));
  plant(sale_.product, sale_.agreement);
  EXPECT_EQ(chain_.findings(), "I26 * the product was listed without an agreement in force");
}

}  // namespace
}  // namespace circula::ledger::testing
