// Rules 4: a licensor cannot end a sole or exclusive licence alone.
#include "tests/ledger/trade_records.h"
#include "tests/ledger/upgraded_market.h"

namespace circula::ledger::testing {
namespace {

class FirmLicences : public UpgradedMarket {
 protected:
  static RecordSpec revoke(const ShortId& id, Signers signers = {}, const std::string& by = "provider") {
    return spec(by, kLicence, taken_back_body(id), std::move(signers));
  }
  void sublicense(const ShortId& parent) {
    proto::Licence body = licence_body(chain, asset, "buyer");
    body.mutable_grant()->set_grant(id_text(parent));
    body.mutable_grant()->mutable_terms()->set_exclusivity(proto::EXCLUSIVITY_EXCLUSIVE);
    chain.must(spec("merchant", kLicence, body, {"buyer"}));
  }
};

TEST_F(FirmLicences, end_only_with_the_licensee_or_an_independent_regulator_of_both) {
  admit_regional_regulator();
  const ShortId plain = grant(chain.product("provider", "rails"), "buyer");
  const ShortId firm[] = {chain.made_by(also_signed_by(licence(asset), {"arbitrator"})),
                          chain.made_by(licence(sale.product, proto::EXCLUSIVITY_SOLE))};
  for (const ShortId& id : firm) EXPECT_EQ(trial(revoke(id)), "E_OK");
  upgrade();
  EXPECT_EQ(submit(revoke(plain)), "E_OK");
  for (const ShortId& id : firm) {
    for (const char* signer : {"exchange", "merchant.finance", "regulator.finance", "fujian", "arbitrator"})
      EXPECT_EQ(submit(revoke(id, {signer})), "E_POLICY") << signer;
    EXPECT_EQ(submit(revoke(id, {}, "regulator")), "E_NO_RIGHT");
    EXPECT_EQ(trial(revoke(id, {}, "merchant")), "E_OK");
  }
  EXPECT_EQ(submit(revoke(firm[0], {"regulator"})), "E_OK");
  set_parent("provider", "regulator");
  EXPECT_EQ(submit(revoke(firm[1], {"regulator"})), "E_POLICY");
  EXPECT_EQ(submit(revoke(firm[1], {"merchant.cdo"})), "E_OK");
}

TEST_F(FirmLicences, end_by_a_ruling_of_the_forum_that_signed_the_grant) {
  upgrade();
  require_ok(chain.decide(chain.admission("tribunal", {proto::ORG_KIND_ARBITRATOR})));
  EXPECT_EQ(submit(also_signed_by(licence(asset), {"arbitrator", "tribunal"})), "E_REF");
  ShortId id = chain.made_by(also_signed_by(licence(asset), {"arbitrator"}));
  EXPECT_EQ(submit(revoke(id, {"tribunal"})), "E_POLICY");
  EXPECT_EQ(submit(revoke(id, {"arbitrator"})), "E_OK");
  id = chain.made_by(also_signed_by(licence(asset), {"arbitrator"}));
  set_parent("arbitrator", "provider");
  EXPECT_EQ(submit(revoke(id, {"arbitrator"})), "E_POLICY");
}

TEST_F(FirmLicences, do_not_end_with_their_parent_licence) {
  const ShortId parent = chain.made_by(licence(asset));
  sublicense(parent);
  EXPECT_EQ(trial(revoke(parent, {}, "merchant")), "E_OK");
  upgrade();
  EXPECT_EQ(submit(revoke(parent, {}, "merchant")), "E_POLICY");
  EXPECT_EQ(submit(revoke(parent, {"buyer"}, "merchant")), "E_OK");
}

TEST_F(FirmLicences, block_deregistration_and_retirement_until_they_expire) {
  const ShortId unused = chain.product("provider", "rails"), requested = chain.product("provider", "ports");
  const ShortId product = chain.made_by(chain.product_spec("provider", asset, "index"));
  chain.certify(product, "provider");
  for (const ShortId& title : {unused, requested, product}) chain.must(licence(title));
  const RecordSpec endings[] = {deregistration(unused), approval(chain.made_by(deregistration(requested))),
                                spec("provider.cdo", kProduct, retire_body(product))};
  for (const RecordSpec& record : endings) EXPECT_EQ(trial(record), "E_OK");
  upgrade();
  jump_to(chain.now_s() + 100 * kDay - 1);
  for (const RecordSpec& record : endings) EXPECT_EQ(submit(record), "E_EXCLUSIVE");
  EXPECT_EQ(trial(spec("registrar", kCertify, revoke_body(unused))), "E_OK");
  chain.advance_ms(1'000);
  for (const RecordSpec& record : endings) EXPECT_EQ(submit(record), "E_OK");
}

TEST_F(FirmLicences, need_no_consent_of_a_former_member) {
  upgrade();
  const ShortId id = chain.made_by(licence(asset));
  chain.must(spec("merchant", kOrg, exit_of(chain.oid("merchant")), {"exchange"}));
  EXPECT_EQ(submit(revoke(id)), "E_OK");
}

TEST_F(FirmLicences, end_by_their_parents_forum_only_against_the_sublicensor) {
  upgrade();
  const ShortId parent = chain.made_by(also_signed_by(licence(asset), {"arbitrator"}));
  sublicense(parent);
  EXPECT_EQ(submit(revoke(parent, {"arbitrator"}, "merchant")), "E_POLICY");
  EXPECT_EQ(submit(revoke(parent, {"arbitrator"})), "E_OK");
}

}  // namespace
}  // namespace circula::ledger::testing
