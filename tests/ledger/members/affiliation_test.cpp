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

}  // namespace
}  // namespace circula::ledger::testing
