// Freezes, objections and revocations cannot be shed by a new version, a derived title, a twin or deregistration.
#include "ledger/restrictions.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/idle.h"
#include "tests/ledger/lending_records.h"
#include "tests/ledger/title_safeguards.h"
#include "tests/ledger/trade_records.h"

namespace circula::ledger::testing {
namespace {

class TitleEscapes : public TitleSafeguards {
 protected:
  RecordSpec version_from_other_data(const ShortId& product) {
    proto::ProductDescription other = description("rails", {of_asset(chain.product("provider", "rails"))});
    other.set_kind(proto::PRODUCT_KIND_DATASET);
    return spec("provider.cdo", kProduct, version_body(product, 2, other));
  }
  static RecordSpec retirement(const ShortId& product) {
    return spec("provider.cdo", kProduct, retire_body(product));
  }
  static RecordSpec revocation(const ShortId& title) {
    return spec("registrar", kCertify, revoke_body(title));
  }
  RecordSpec licence(const ShortId& title) {
    return spec("provider", kLicence, licence_body(chain, title, "buyer"), {"buyer"});
  }
  void deregister(const ShortId& title) { chain.must(approval(chain.made_by(deregistration(title)))); }
  ShortId derived_asset(const ShortId& source, const std::string& data) {
    proto::AssetRegister body = asset_body(data);
    body.mutable_description()->mutable_sources(0)->set_how(proto::SOURCE_KIND_DERIVED);
    body.mutable_description()->mutable_sources(0)->set_asset(id_text(source));
    return certified(chain, "provider", body);
  }
  // The applicant is provider, and the holder vendor-b.
  RecordSpec adoption(const std::string& data,
                      std::vector<std::string> signers = {"provider.cdo", "vendor-b.cdo"}) {
    const auto body = adoption_body(chain, data, "SJ351202607000" + std::to_string(++adoptions_), "vendor-b");
    return title_spec("exchange", kCertify, 2, body, std::move(signers));
  }

 private:
  int adoptions_ = 0;
};
INSTANTIATE_TEST_SUITE_P(Safeguards, TitleEscapes, ::testing::ValuesIn(kSafeguardChains),
                         [](const auto& test) { return test.param; });

TEST_P(TitleEscapes, an_earlier_decoy_version_does_not_hide_a_frozen_source) {
  chain.must(version_from_other_data(sale.product));
  upgrade();
  const ShortId order = freeze(asset, true);
  RecordSpec move = transfer(sale.product, 1);
  move.signers.emplace_back("registrar");
  EXPECT_EQ(submit(licence(sale.product)), if_guarded("E_FROZEN"));
  EXPECT_EQ(submit(move), if_guarded("E_FROZEN"));
  lift(order);
  EXPECT_EQ(submit(licence(sale.product)), "E_OK");
  EXPECT_EQ(submit(move), "E_OK");
}

TEST_P(TitleEscapes, a_derived_asset_does_not_hide_a_revoked_source) {
  const ShortId derived = derived_asset(derived_asset(asset, "lanes"), "kerbs");
  OnSale offer{chain.made_by(chain.product_spec("provider", derived, "index")), {}};
  chain.certify(offer.product, "provider");
  offer.agreement = chain.agree("provider", offer.product, all_to(chain.oid("provider")));
  offer.listing = chain.made_by(chain.listing_spec("provider", offer, 1'000));
  const ShortId agreement = chain.agree("provider", derived, all_to(chain.oid("provider")));
  chain.must(version_from_other_data(sale.product));
  upgrade();
  const RecordSpec records[] = {
      purchase(offer), licence(derived), licence(offer.product), licence(sale.product),
      spec("provider", kContract, chain.contract_body("provider", "buyer", derived, agreement, {1'000}),
           {"buyer"})};
  EXPECT_EQ(submit(purchase(offer)), "E_OK");
  chain.must(revocation(asset));
  for (const RecordSpec& record : records) EXPECT_EQ(submit(record), if_guarded("E_NOT_CERTIFIED"));
}

TEST_P(TitleEscapes, a_new_version_does_not_replace_a_frozen_source) {
  const RecordSpec version = version_from_other_data(sale.product);
  const ShortId order = freeze(asset, true);
  upgrade();
  EXPECT_EQ(submit(version), if_guarded("E_FROZEN"));
  lift(order);
  EXPECT_EQ(submit(version), guarded() ? "E_OK" : "E_VERSION");
}

TEST_P(TitleEscapes, a_frozen_product_is_neither_changed_nor_retired) {
  const ShortId product = chain.made_by(chain.product_spec("provider", asset, "index"));
  freeze(product);
  upgrade();
  EXPECT_EQ(submit(version_from_other_data(product)), if_guarded("E_FROZEN"));
  EXPECT_EQ(submit(retirement(product)), if_guarded("E_FROZEN"));
}

TEST_P(TitleEscapes, a_contested_product_is_neither_changed_nor_retired) {
  const ShortId product = chain.made_by(chain.product_spec("provider", asset, "index"));
  chain.must(chain.notice_spec(product));
  chain.must(objection(product));
  upgrade();
  EXPECT_EQ(submit(version_from_other_data(product)), if_guarded("E_OBJECTION_OPEN"));
  EXPECT_EQ(submit(retirement(product)), if_guarded("E_OBJECTION_OPEN"));
}

TEST_P(TitleEscapes, a_derived_product_is_neither_transferred_nor_licensed) {
  freeze(asset);
  EXPECT_EQ(submit(licence(sale.product)), "E_OK") << "this order spares derived products";
  freeze(asset, true);
  upgrade();
  EXPECT_EQ(submit(licence(sale.product)), if_guarded("E_FROZEN"));
  EXPECT_EQ(submit(with_registrar(chain, transfer(sale.product, 1))), if_guarded("E_FROZEN"));
}

TEST_P(TitleEscapes, derived_assets_and_their_products_inherit_a_freeze) {
  const ShortId wrapper = derived_asset(derived_asset(asset, "copy"), "second copy");
  const ShortId product = chain.made_by(chain.product_spec("provider", wrapper, "index"));
  chain.certify(product, "provider");
  freeze(asset, true);
  upgrade();
  EXPECT_EQ(submit(licence(wrapper)), if_guarded("E_FROZEN"));
  EXPECT_EQ(submit(licence(product)), if_guarded("E_FROZEN"));
  EXPECT_EQ(submit(chain.product_spec("provider", wrapper, "report")), if_guarded("E_FROZEN"));
  const SubjectKey keys[] = {asset_key(wrapper), product_key(product)};
  const auto restrictions = find_restrictions(chain.genesis(), reader(), chain.time_ms(), keys).value();
  EXPECT_EQ(restrictions.size(), guarded() ? 2U : 0U);
  for (const Restriction& found : restrictions)
    EXPECT_EQ(found.cause.value().restricted, shown_key(asset_key(asset)));
}

TEST_P(TitleEscapes, a_chain_of_copies_cannot_outgrow_a_freeze) {
  ShortId last = asset;
  for (int copy = 0; copy < 256; ++copy) last = derived_asset(last, "copy " + std::to_string(copy));
  upgrade();
  proto::AssetRegister further = asset_body("further");
  further.mutable_description()->mutable_sources(0)->set_how(proto::SOURCE_KIND_DERIVED);
  further.mutable_description()->mutable_sources(0)->set_asset(id_text(last));
  EXPECT_EQ(submit(spec("provider.cdo", kAssetRegister, further)), if_guarded("E_LIMIT"));
  EXPECT_EQ(submit(chain.product_spec("provider", last, "index")), if_guarded("E_LIMIT"));
  freeze(asset, true);
  EXPECT_EQ(submit(licence(last)), if_guarded("E_FROZEN"));
}

TEST_P(TitleEscapes, a_frozen_title_gets_no_twin) {
  const ShortId twin = registered(chain, "vendor-b", asset_body("roads"));
  chain.must(chain.notice_spec(twin));
  const ShortId order = freeze(asset);
  chain.must(revocation(asset));
  upgrade();
  EXPECT_EQ(task_code(asset_key(twin)), if_guarded("E_FROZEN"));
  EXPECT_EQ(submit(chain.issue_spec(twin, "vendor-b")), if_guarded("E_FROZEN"));
  EXPECT_EQ(submit(adoption("roads")), if_guarded("E_FROZEN"));
  lift(order);
  EXPECT_EQ(submit(chain.issue_spec(twin, "vendor-b")), guarded() ? "E_OK" : "E_STATE");
}

TEST_P(TitleEscapes, a_title_that_inherits_a_freeze_gets_no_twin) {
  derived_asset(asset, "copy");
  const ShortId twin = registered(chain, "vendor-b", asset_body("copy"));
  chain.must(chain.notice_spec(twin));
  const ShortId order = freeze(asset, true);
  upgrade();
  EXPECT_EQ(task_code(asset_key(twin)), if_guarded("E_FROZEN"));
  EXPECT_EQ(submit(adoption("copy")), if_guarded("E_FROZEN"));
  lift(order);
  EXPECT_EQ(task_code(asset_key(twin)), "E_OK");
}

TEST_P(TitleEscapes, a_frozen_application_gets_no_twin_after_its_refusal) {
  const ShortId application = registered(chain, "provider", asset_body("rails"));
  upgrade();
  const ShortId order = freeze(application);
  chain.must(spec("registrar", kCertify, refuse_body(application)));
  EXPECT_EQ(submit(adoption("rails")), if_guarded("E_FROZEN"));
  lift(order);
  EXPECT_EQ(submit(adoption("rails")), "E_OK");
}

TEST_P(TitleEscapes, adoption_requires_the_applicant_and_every_holder) {
  upgrade();
  EXPECT_EQ(submit(adoption("rails", {"provider.cdo"})), if_guarded("E_POLICY"));
  EXPECT_EQ(submit(adoption("rails", {"vendor-b.cdo"})), if_guarded("E_POLICY"));
  EXPECT_EQ(submit(adoption("rails")), "E_OK");
}

TEST_P(TitleEscapes, adoption_requires_unclaimed_data) {
  chain.must(chain.notice_spec(registered(chain, "buyer", asset_body("published"))));
  chain.must(revocation(chain.product("provider", "revoked")));
  const ShortId licensed = chain.product("provider", "licensed");
  chain.must(licence(licensed));
  deregister(licensed);
  (void)registered(chain, "buyer", asset_body("unpublished"));
  upgrade();
  for (const char* data : {"roads", "published", "revoked", "licensed"})
    EXPECT_EQ(submit(adoption(data)), if_guarded("E_DUP_CONTENT")) << data;
  EXPECT_EQ(submit(adoption("unpublished")), "E_OK") << "a member cannot reserve a digest by applying";
  chain.advance_ms(100 * kDayMs);
  EXPECT_EQ(submit(adoption("licensed")), "E_OK") << "the licence has expired";
}

TEST_P(TitleEscapes, adoption_does_not_undo_an_upheld_objection) {
  upgrade();
  const ShortId application = registered(chain, "provider", asset_body("rails"));
  chain.must(chain.notice_spec(application));
  proto::Objection decision;
  decision.mutable_resolve()->set_objection(id_text(chain.made_by(objection(application))));
  decision.mutable_resolve()->set_upheld(true);
  decision.mutable_resolve()->set_reason("the objector collected the data");
  *decision.mutable_resolve()->mutable_document() = data_digest("case file");
  chain.must(spec("registrar.cdo", kObjectionRecord, decision, {"registrar"}));
  EXPECT_EQ(submit(adoption("rails")), if_guarded("E_DUP_CONTENT"));
}

TEST_P(TitleEscapes, adoption_does_not_take_a_lapsed_title_from_its_last_holder) {
  (void)chain.product("merchant", "sold");
  (void)chain.product("provider", "kept");
  upgrade();
  chain.advance_ms(kDayMs * 6 * 366);
  chain.execute({});
  EXPECT_EQ(submit(adoption("sold")), if_guarded("E_DUP_CONTENT"));
  EXPECT_EQ(submit(adoption("kept")), "E_OK");
}

TEST_P(TitleEscapes, adoption_respects_a_certificate_from_rules_1) {
  TestChain old({.rules = 1});
  (void)certified(old, "provider", asset_body("roads"));
  old.step_to_rules_2();
  if (guarded()) old.upgrade_to(3);
  EXPECT_EQ(outcome(old, adoption("roads")), if_guarded("E_DUP_CONTENT"));
}

TEST_P(TitleEscapes, a_deregistered_source_can_be_revoked) {
  deregister(asset);
  const std::int64_t ended_s = chain.now_s();
  const std::uint64_t open_items = chain.open_items("provider");
  upgrade();
  chain.advance_ms(kDayMs);
  EXPECT_EQ(submit(revocation(asset)), guarded() ? "E_OK" : "E_STATE");
  EXPECT_EQ(chain.open_items("provider"), open_items);
  const SubjectKey certificate = certificate_key(asset_state(chain, asset).certificate());
  EXPECT_EQ(chain.read<proto::CertificateState>(certificate)->revoked_at_s(), ended_s);
  EXPECT_EQ(submit(purchase(sale)), if_guarded("E_NOT_CERTIFIED"));
  EXPECT_EQ(submit(revocation(asset)), "E_STATE");
}

TEST_P(TitleEscapes, a_deregistered_source_can_be_challenged) {
  deregister(asset);
  upgrade();
  if (!guarded()) {
    EXPECT_EQ(submit(objection(asset)), "E_STATE");
    return;
  }
  proto::Objection ruling;
  ruling.mutable_resolve()->set_objection(id_text(chain.made_by(objection(asset))));
  ruling.mutable_resolve()->set_upheld(true);
  ruling.mutable_resolve()->set_reason("the data was stolen");
  *ruling.mutable_resolve()->mutable_document() = data_digest("ruling");
  EXPECT_EQ(submit(adoption("roads")), "E_DUP_CONTENT");
  idle_for(chain, 20 * kDayMs);
  chain.must(spec("regulator", kObjectionRecord, ruling));
  EXPECT_EQ(submit(purchase(sale)), "E_NOT_CERTIFIED");
}

TEST_P(TitleEscapes, a_withdrawn_application_has_no_certificate_to_revoke) {
  const ShortId product = chain.made_by(chain.product_spec("provider", asset, "index"));
  chain.must(retirement(product));
  upgrade();
  EXPECT_EQ(submit(revocation(product)), "E_STATE");
  EXPECT_EQ(submit(objection(product)), "E_STATE");
}

TEST_P(TitleEscapes, a_registrar_cannot_give_an_application_to_a_stranger) {
  upgrade();
  const ShortId applied = registered(chain, "provider", asset_body("Ferries"));
  chain.must(chain.notice_spec(applied));
  chain.advance_ms(30 * kDayMs);
  const NamedShares own{{"provider", 1'000'000}}, stranger{{"vendor-b", 1'000'000}};
  const RecordSpec issue = spec("registrar", kCertify, issue_body(chain, applied, own, own, stranger));
  EXPECT_EQ(submit(issue), if_guarded("E_POLICY"));
  if (guarded()) {
    EXPECT_EQ(submit(also_signed_by(issue, {"provider"})), "E_OK");
  }
}

TEST_P(TitleEscapes, an_exchange_cannot_group_an_adopted_title) {
  upgrade();
  proto::TitleDecision body;
  body.mutable_group()->set_subject(id_text(chain.made_by(adoption("Junk"))));
  const ShortId victim = certified(chain, "merchant", asset_body("Ferries"));
  body.mutable_group()->set_data(asset_state(chain, victim).description().content().digest());
  EXPECT_EQ(submit(title_spec("exchange", kCertify, 2, body)), if_guarded("E_ROLE"));
}

}  // namespace
}  // namespace circula::ledger::testing
