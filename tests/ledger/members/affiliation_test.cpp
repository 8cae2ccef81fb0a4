// Rules 4: a registrar is not independent of its sister companies.
#include "tests/ledger/upgraded_market.h"

namespace circula::ledger::testing {
namespace {

class SisterCompanies : public UpgradedMarket {
 protected:
  void expect_related(const std::string& sister, const std::vector<RecordSpec>& records) {
    set_parent("registrar", "department");
    set_parent(sister, "department");
    for (const RecordSpec& record : records) EXPECT_EQ(trial(record), "E_OK");
    upgrade();
    for (const RecordSpec& record : records) EXPECT_EQ(submit(record), "E_RELATED");
  }
};

TEST_F(SisterCompanies, get_no_certificate_or_approval_but_keep_their_titles) {
  const ShortId applied = registered(chain, "provider", asset_body("rails"));
  const ShortId published = registered(chain, "provider", asset_body("ports"));
  chain.must(chain.notice_spec(published));
  const ShortId request = chain.made_by(deregistration(chain.product("provider", "canals")));
  expect_related("provider",
                 {chain.notice_spec(applied), chain.issue_spec(published, "provider"), approval(request)});
  EXPECT_EQ(submit(chain.order_spec("buyer", sale.listing, 1'000, 1, 1, 60)), "E_OK");
  set_parent("registrar-2", "tax");
  EXPECT_EQ(submit(spec("registrar-2", kCertify, notice_body(applied))), "E_OK");
}

TEST_F(SisterCompanies, receive_no_shares) { expect_related("vendor-b", {transfer(asset)}); }

TEST_F(SisterCompanies, get_no_decision_on_their_objection) {
  expect_related("merchant", {dismissal(objection())});
}

TEST_F(SisterCompanies, shed_a_licence_by_revocation_only_with_a_regulator) {
  const ShortId unburdened = chain.product("provider", "rails");
  chain.must(licence(asset));
  expect_related("provider", {spec("registrar", kCertify, revoke_body(asset))});
  EXPECT_EQ(submit(spec("registrar", kCertify, revoke_body(asset), {"regulator"})), "E_OK");
  EXPECT_EQ(submit(spec("registrar", kCertify, revoke_body(unburdened))), "E_OK");
}

TEST_F(SisterCompanies, get_no_renewal_by_silence) {
  const Seconds end_s = asset_state(chain, asset).valid_to_s();
  jump_to(end_s - 100 * kDay);
  proto::TitleUpdate body;
  body.mutable_renew()->set_subject(id_text(asset));
  body.mutable_renew()->set_to_s(end_s + kDay);
  const ShortId request = chain.made_by(spec("provider", 7, body));
  const auto outcome = [&] { return asset_state(chain, asset).valid_to_s() > end_s ? "renewed" : "expired"; };
  EXPECT_EQ(trial_at(end_s, outcome), "renewed");
  expect_related("provider", {approval(request)});
  EXPECT_EQ(tasks_of(title_request_key(request)).tasks.at(0).otherwise, "title_expires");
  EXPECT_EQ(trial_at(end_s, outcome), "expired");
}

}  // namespace
}  // namespace circula::ledger::testing
