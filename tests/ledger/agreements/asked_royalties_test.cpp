// Attempts to avoid a royalty of 20%, or the bar that follows a revocation.
#include "ledger/assets/royalties.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/licence_safeguards.h"

namespace circula::ledger::testing {
namespace {

class RoyaltyEvasion : public LicenceSafeguards {
 protected:
  RoyaltyEvasion() { (void)chain.agree("provider", asset, all_to(chain.oid("provider"))); }

  RevenueAgreement keeping(const std::string& maker = "vendor-b") { return all_to(chain.oid(maker)); }
  RevenueAgreement paying(const std::string& maker = "vendor-b", const std::vector<RevenueStep>& first = {}) {
    RevenueAgreement terms = keeping(maker);
    terms.steps.insert(terms.steps.begin(), RoyaltyStep{ShareBase::kGross, {{product_name(asset), 200'000}}});
    terms.steps.insert(terms.steps.begin(), first.begin(), first.end());
    return terms;
  }
  RevenueStep fee(std::int64_t ppm, ShareBase base = ShareBase::kGross, std::int64_t min_minor = 0) {
    return PercentStep{chain.oid("vendor-b"), ppm, base, min_minor, {}, {}};
  }
  ShortId wrap(const ShortId& product) {
    return derive("vendor-b", of_product(product, 1, proto::INPUT_BASIS_RIGHT));
  }
  proto::ProductInput own_data() { return of_asset(chain.product("vendor-b", "own")); }
  RecordSpec settlement(const ShortId& deal) {
    return chain.settle_spec("vendor-b", "buyer", chain.settle_body(deal, 1, 1'000));
  }
  RecordSpec sublicence(const ShortId& parent) {
    return licence("merchant", "vendor-b", parent, {.is_sublicence = true, .days = 30});
  }

  const ShortId grant = chain.made_by(licence("provider", "vendor-b", asset, {.royalty_ppm = 200'000}));
  const ShortId index = derive("vendor-b", licensed(asset));
};
INSTANTIATE_TEST_SUITE_P(Safeguards, RoyaltyEvasion, ::testing::ValuesIn(kSafeguardChains),
                         [](const auto& test) { return test.param; });

TEST_P(RoyaltyEvasion, earlier_steps_cannot_consume_the_royalty) {
  upgrade();
  const std::string self = chain.oid("vendor-b");
  const TaxStep half{self, 1'000'000};
  const std::map<std::string, std::vector<RevenueStep>> attempts = {
      {"percent", {fee(800'001)}},
      {"minimum", {fee(1, ShareBase::kGross, 1)}},
      {"fixed", {FixedStep{self, 1}}},
      {"taxes", {half, half, half}},
      {"net", {half, fee(300'000, ShareBase::kNet), fee(300'001, ShareBase::kNet)}},
      {"later tier", {TieredStep{"t", self, ShareBase::kGross, TierPeriod::kNone, {{1, 0}, {{}, 900'000}}}}},
      {"recoupment", {RecoupStep{"r", self, 900'000, 1'000}}},
      {"other royalty", {RoyaltyStep{ShareBase::kRemaining, {{product_name(sale.product), 900'000}}}}},
  };
  for (const auto& [attempt, steps] : attempts) {
    const ShortId product = derive("vendor-b", licensed(asset));
    EXPECT_EQ(submit(chain.agreement_spec("vendor-b", product, paying("vendor-b", steps))),
              if_guarded("E_ROYALTY_BELOW"))
        << attempt;
  }
  RevenueAgreement on_sales_only = paying();
  on_sales_only.royalty_steps = paying("vendor-b", {fee(1'000'000)}).steps;
  EXPECT_EQ(submit(chain.agreement_spec("vendor-b", index, on_sales_only)), if_guarded("E_ROYALTY_BELOW"));
}

TEST_P(RoyaltyEvasion, taxes_and_fees_that_leave_enough_stay_valid) {
  const OnSale offer =
      list("vendor-b", index,
           paying("vendor-b", {TaxStep{chain.oid("vendor-b"), 250'000}, fee(500'000, ShareBase::kNet),
                               fee(500'000, ShareBase::kRemaining)}));
  upgrade();
  const ShortId event = pay("vendor-b", buy("vendor-b", offer));
  EXPECT_EQ(chain.available("provider"), 200);
  chain.must(chain.exchange_refund_spec("vendor-b", event, 500));
  EXPECT_EQ(chain.available("provider"), 100);
}

TEST_P(RoyaltyEvasion, a_chain_of_wrappers_inherits_the_royalty) {
  const ShortId inner = wrap(wrap(index));
  upgrade();
  chain.must(licence("vendor-b", "merchant", inner, {}));
  const ShortId outer = derive("merchant", licensed(inner, 1));
  EXPECT_EQ(submit(chain.agreement_spec("vendor-b", inner, keeping())), if_guarded("E_ROYALTY_BELOW"));
  EXPECT_EQ(submit(chain.agreement_spec("merchant", outer, keeping("merchant"))),
            if_guarded("E_ROYALTY_BELOW"));
  EXPECT_EQ(chain.read<proto::RoyaltiesState>(royalties_key(outer)).has_value(), guarded());
  if (!guarded()) return;
  pay("merchant", buy("merchant", list("merchant", outer, paying("merchant"))));
  EXPECT_EQ(chain.available("provider"), 200);
}

TEST_P(RoyaltyEvasion, a_cheaper_licence_does_not_reduce_an_inherited_rate) {
  const ShortId wrapper = wrap(index);
  upgrade();
  chain.must(licence("provider", "vendor-b", asset, {}));
  add_version("vendor-b", wrapper, licensed(asset));
  EXPECT_EQ(submit(chain.agreement_spec("vendor-b", wrapper, keeping())), if_guarded("E_ROYALTY_BELOW"));
}

TEST_P(RoyaltyEvasion, the_highest_of_two_rates_for_a_title_applies) {
  upgrade();
  revoke("provider", grant);
  chain.must(licence("provider", "vendor-b", asset, {.royalty_ppm = 100'000}));
  add_version("vendor-b", index, licensed(asset));
  RevenueAgreement cheaper = paying();
  std::get<RoyaltyStep>(cheaper.steps.front()).items.front().rate_ppm = 199'999;
  EXPECT_EQ(submit(chain.agreement_spec("vendor-b", index, cheaper)), "E_ROYALTY_BELOW");
  EXPECT_EQ(submit(chain.agreement_spec("vendor-b", index, paying())), "E_OK");
}

TEST_P(RoyaltyEvasion, an_ancestor_cannot_raise_the_rate_afterwards) {
  chain.must(licence("provider", "merchant", sale.product, {}));
  const OnSale offer = list("merchant", derive("merchant", licensed(sale.product, 1)), keeping("merchant"));
  upgrade();
  chain.must(licence("provider", "provider", asset, {.royalty_ppm = 1'000'000}));
  add_version("provider", sale.product, licensed(asset));
  EXPECT_EQ(submit(purchase(offer)), "E_OK");
}

TEST_P(RoyaltyEvasion, a_later_version_neither_charges_nor_bars_derivatives_of_an_earlier_one) {
  const ShortId source = derive("provider", of_asset(asset));
  chain.must(licence("provider", "merchant", source, {}));
  upgrade();
  proto::Rights use = transfer_body(chain, asset, "provider", {{"broker", 1'000'000}}, 1'000'000);
  use.mutable_transfer()->set_right(proto::RIGHT_KIND_USE);
  chain.must(with_registrar(chain, chain.by_cdos(kRights, use, {"provider", "broker"})));
  const ShortId own = chain.made_by(licence("provider", "provider", asset, {.royalty_ppm = 200'000}));
  add_version("provider", source, licensed(asset));
  const OnSale earlier = list("merchant", derive("merchant", licensed(source, 1)), keeping("merchant"));
  const OnSale later = list("merchant", derive("merchant", licensed(source, 2)), paying("merchant"));
  revoke("provider", own);
  EXPECT_EQ(submit(purchase(earlier)), guarded() ? "E_OK" : "E_LICENCE_INACTIVE");
  EXPECT_EQ(submit(purchase(later)), "E_LICENCE_INACTIVE");
}

TEST_P(RoyaltyEvasion, a_superseded_version_keeps_its_rate) {
  upgrade();
  revoke("provider", grant);
  chain.must(licence("provider", "vendor-b", asset, {.royalty_ppm = 900'000}));
  add_version("vendor-b", index, licensed(asset));
  EXPECT_EQ(submit(chain.agreement_spec("vendor-b", wrap(index), keeping())), if_guarded("E_ROYALTY_BELOW"));
  EXPECT_EQ(submit(chain.agreement_spec("vendor-b", wrap(index), paying())), "E_OK");
}

TEST_P(RoyaltyEvasion, a_licence_to_derive_survives_retirement) {
  chain.must(licence("vendor-b", "merchant", index, {}));
  chain.must(spec("vendor-b.cdo", kProduct, retire_body(index)));
  upgrade();
  const proto::Product derived = product_body(description("derived", {licensed(index, 1)}));
  EXPECT_EQ(submit(spec("merchant.cdo", kProduct, derived)), guarded() ? "E_OK" : "E_INPUT_BASIS");
  EXPECT_EQ(submit(spec("buyer.cdo", kProduct, derived)), "E_INPUT_BASIS");
}

TEST_P(RoyaltyEvasion, a_regulator_overrides_the_lock_of_a_strangers_listing) {
  const ShortId victim = chain.product("merchant", "victim");
  const ShortId agreement = chain.agree("merchant", victim, keeping("merchant"));
  (void)list("vendor-b", index,
             paying("vendor-b", {RoyaltyStep{ShareBase::kGross, {{product_name(victim), 1}}}}));
  upgrade();
  chain.advance_ms(5'000);
  const RecordSpec next =
      chain.by_cdos(kAgreement, chain.version_body(agreement, victim, 2, paying("merchant")), {"merchant"});
  EXPECT_EQ(submit(next), "E_IN_USE");
  freeze(victim, false);
  EXPECT_EQ(submit(also_signed_by(next, {"regulator", "regulator.cdo"})), guarded() ? "E_OK" : "E_IN_USE");
}

TEST_P(RoyaltyEvasion, a_licensed_version_stops_deals_under_an_earlier_agreement) {
  const OnSale offer = list("vendor-b", derive("vendor-b", own_data()), keeping());
  const ShortId order = chain.ordered(offer, "buyer");
  const ShortId contract = buy("vendor-b", offer);
  add_version("vendor-b", offer.product, licensed(asset));
  upgrade();
  const std::string refused = if_guarded("E_ROYALTY_BELOW");
  EXPECT_EQ(submit(report("vendor-b", offer)), refused);
  EXPECT_EQ(submit(chain.sign_spec(chain.sign_body(order, {1'000}), "vendor-b", "buyer")), refused);
  EXPECT_EQ(submit(enlargement("vendor-b", contract)), refused);

  const RecordSpec backdated = report("vendor-b", offer);
  chain.advance_ms(5'000);
  proto::Listing delisting;
  delisting.mutable_delist()->set_listing(id_text(offer.listing));
  chain.must(spec("exchange", kListing, delisting));
  chain.next_version("vendor-b", offer.agreement, offer.product, 2, paying());
  EXPECT_EQ(submit(backdated), refused);
  chain.must(settlement(chain.made_by(report("vendor-b", offer, 2))));
  EXPECT_EQ(chain.income("provider"), 200);
}

TEST_P(RoyaltyEvasion, a_report_cannot_follow_a_scheduled_version_without_the_royalty) {
  const ShortId product = derive("vendor-b", own_data());
  const OnSale offer{product, chain.agree("vendor-b", product, paying())};
  RevenueAgreement scheduled = keeping();
  scheduled.effective_from_s = chain.now_s() + 30 * kDay_s;
  chain.next_version("vendor-b", offer.agreement, offer.product, 2, scheduled);
  add_version("vendor-b", offer.product, licensed(asset));
  upgrade();
  const ShortId deal = chain.made_by(report("vendor-b", offer, 0));
  chain.advance_ms(31 * kDay_s * 1'000);
  EXPECT_EQ(task_code(contract_key(deal)), if_guarded("E_ROYALTY_BELOW"));
  EXPECT_EQ(submit(settlement(deal)), if_guarded("E_ROYALTY_BELOW"));
  if (!guarded()) return;
  chain.next_version("vendor-b", offer.agreement, offer.product, 3, paying());
  chain.must(settlement(deal));
  EXPECT_EQ(chain.income("provider"), 200);
}

TEST_P(RoyaltyEvasion, a_report_needs_a_clean_lineage) {
  const OnSale offer = list("vendor-b", index, paying());
  upgrade();
  const ShortId earlier = chain.made_by(report("vendor-b", offer));
  revoke("provider", grant);
  EXPECT_EQ(submit(report("vendor-b", offer)), if_guarded("E_LICENCE_INACTIVE"));
  chain.must(spec("registrar", kCertify, revoke_body(asset)));
  EXPECT_EQ(submit(report("vendor-b", offer)), if_guarded("E_NOT_CERTIFIED"));
  EXPECT_EQ(submit(settlement(earlier)), "E_OK");
}

TEST_P(RoyaltyEvasion, a_report_pins_its_product_version) {
  const OnSale offer = list("vendor-b", index, paying());
  upgrade();
  const ShortId first = chain.made_by(report("vendor-b", offer));
  const ShortId second = chain.made_by(report("vendor-b", offer));
  const proto::ProductInput other = own_data();
  add_version("vendor-b", index, other);
  const ShortId order = freeze(asset, true);
  EXPECT_EQ(task_code(contract_key(first)), if_guarded("E_FROZEN"));
  EXPECT_EQ(submit(settlement(first)), if_guarded("E_FROZEN"));
  lift(order);
  freeze(short_id(other.subject()), true);
  EXPECT_EQ(submit(settlement(second)), guarded() ? "E_OK" : "E_FROZEN");
}

TEST_P(RoyaltyEvasion, only_the_holders_lift_a_bar) {
  const OnSale offer = list("vendor-b", index, paying());
  const ShortId other = chain.made_by(licence("provider", "merchant", asset, {.sublicensable = true}));
  revoke("provider", grant);
  upgrade();
  EXPECT_EQ(submit(sublicence(other)), if_guarded("E_LICENCE_INACTIVE"));
  EXPECT_EQ(submit(purchase(offer)), if_guarded("E_LICENCE_INACTIVE"));
  chain.must(licence("provider", "vendor-b", asset, {}));
  EXPECT_EQ(submit(purchase(offer)), "E_OK");
}

TEST_P(RoyaltyEvasion, a_sublicence_obtained_in_advance_does_not_prevent_a_bar) {
  const OnSale offer = list("vendor-b", index, paying());
  chain.must(sublicence(chain.made_by(licence("provider", "merchant", asset, {.sublicensable = true}))));
  upgrade();
  revoke("provider", grant);
  EXPECT_EQ(submit(purchase(offer)), if_guarded("E_LICENCE_INACTIVE"));
}

TEST_P(RoyaltyEvasion, a_sublicensor_can_replace_its_sublicence) {
  const ShortId parent =
      chain.made_by(licence("provider", "merchant", sale.product, {.sublicensable = true}));
  const ShortId first = chain.made_by(sublicence(parent));
  const OnSale offer = list("vendor-b", derive("vendor-b", licensed(sale.product, 1)), keeping());
  upgrade();
  chain.must(sublicence(parent));
  revoke("merchant", first);
  EXPECT_EQ(submit(purchase(offer)), "E_OK");
}

class EarlierEvasion : public RoyaltyEvasion {};
INSTANTIATE_TEST_SUITE_P(Safeguards, EarlierEvasion, ::testing::Values("upgraded"));

TEST_P(EarlierEvasion, settles_its_open_deals_and_makes_no_new_ones) {
  const OnSale offers[] = {list("vendor-b", index, paying("vendor-b", {fee(1'000'000)})),
                           list("vendor-b", wrap(index), keeping())};
  std::vector<ShortId> contracts, reports;
  for (const OnSale& offer : offers) {
    contracts.push_back(buy("vendor-b", offer));
    reports.push_back(chain.made_by(report("vendor-b", offer, 0)));
  }
  upgrade();
  for (const OnSale& offer : offers) {
    EXPECT_EQ(submit(purchase(offer)), "E_ROYALTY_BELOW");
    EXPECT_EQ(submit(report("vendor-b", offer)), "E_ROYALTY_BELOW");
  }
  for (const ShortId& contract : contracts) {
    EXPECT_EQ(submit(enlargement("vendor-b", contract)), "E_ROYALTY_BELOW");
    pay("vendor-b", contract);
  }
  for (const ShortId& deal : reports) EXPECT_EQ(submit(settlement(deal)), "E_OK");
  EXPECT_EQ(chain.available("vendor-b"), 2'000);

  add_version("vendor-b", offers[1].product, own_data());
  EXPECT_EQ(submit(purchase(offers[1])), "E_ROYALTY_BELOW") << "the listing still sells version 1";
  chain.advance_ms(5'000);
  chain.next_version("vendor-b", offers[0].agreement, index, 2, paying());
  pay("vendor-b", buy("vendor-b", offers[0]));
  EXPECT_EQ(chain.available("provider"), 200);
}

}  // namespace
}  // namespace circula::ledger::testing
