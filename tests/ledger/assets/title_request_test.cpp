// A pending request does not outlive the rights of its signers.
#include "ledger/assets/rights.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/lending_records.h"
#include "tests/ledger/title_safeguards.h"

namespace circula::ledger::testing {
namespace {

class PendingRequests : public TitleSafeguards {
 protected:
  static RecordSpec withdrawal(const std::string& by, const ShortId& request) {
    proto::TitleUpdate body;
    body.mutable_withdraw()->set_title_request(id_text(request));
    return spec(by, kUpdateRecord, body);
  }
  ShortId request_change() {
    proto::TitleUpdate body;
    body.mutable_change()->set_subject(id_text(asset));
    *body.mutable_change()->mutable_description() = asset_state(chain, asset).description();
    body.mutable_change()->mutable_description()->set_title("streets");
    return chain.made_by(spec("provider", kUpdateRecord, body));
  }
};
INSTANTIATE_TEST_SUITE_P(Safeguards, PendingRequests, ::testing::ValuesIn(kSafeguardChains),
                         [](const auto& test) { return test.param; });

TEST_P(PendingRequests, an_approved_transfer_ends_changes_and_deregistrations) {
  const ShortId change = request_change();
  const ShortId end = chain.made_by(deregistration(asset));
  const ShortId other_transfer = chain.made_by(transfer(asset, 2));
  upgrade();
  chain.must(approval(chain.made_by(transfer(asset, 1))));
  EXPECT_EQ(chain.read<proto::TitleState>(title_key(asset))->title_requests_size(), guarded() ? 1 : 3);
  EXPECT_EQ(submit(approval(other_transfer)), "E_OK");
  EXPECT_EQ(submit(approval(change)), if_guarded("E_STATE"));
  EXPECT_EQ(submit(approval(end)), if_guarded("E_STATE"));
}

TEST_P(PendingRequests, a_seller_cannot_deregister_the_buyers_title) {
  const ShortId request = chain.made_by(deregistration(asset));
  for (const proto::RightKind right : kRightKinds)
    chain.must(with_registrar(chain, transfer(asset, 1'000'000, right)));
  upgrade();
  if (GetParam() != "upgraded") {
    EXPECT_EQ(submit(approval(request)), if_guarded("E_STATE"));
    return;
  }
  EXPECT_EQ(task_code(title_request_key(request)), "E_NO_RIGHT");
  EXPECT_EQ(submit(approval(request)), "E_NO_RIGHT");
  EXPECT_EQ(submit(approval(request, {"vendor-b"})), "E_OK");
}

TEST_P(PendingRequests, any_holder_can_withdraw_a_deregistration) {
  chain.must(with_registrar(chain, transfer(asset, 1)));
  RecordSpec by_both = deregistration(asset);
  by_both.signers = {"vendor-b"};
  const ShortId request = chain.made_by(by_both);
  upgrade();
  EXPECT_EQ(submit(withdrawal("buyer", request)), "E_POLICY");
  EXPECT_EQ(submit(withdrawal("vendor-b", request_change())), "E_POLICY");
  EXPECT_EQ(submit(withdrawal("vendor-b", request)), guarded() ? "E_OK" : "E_POLICY");
}

TEST_P(PendingRequests, a_transfer_reserves_its_shares) {
  const ShortId request = chain.made_by(transfer(asset, 600'000));
  upgrade();
  EXPECT_EQ(submit(transfer(asset, 400'001)), if_guarded("E_PPM"));
  EXPECT_EQ(submit(with_registrar(chain, transfer(asset, 400'001))), if_guarded("E_PPM"));
  if (!guarded()) return;
  EXPECT_EQ(submit(transfer(asset, 400'000)), "E_OK");
  EXPECT_EQ(submit(transfer(asset, 1'000'000, proto::RIGHT_KIND_USE)), "E_OK");
  chain.must(withdrawal("provider", request));
  EXPECT_EQ(submit(transfer(asset, 600'000)), "E_OK");
}

TEST_P(PendingRequests, a_suspended_holders_requests_are_not_approved) {
  const ShortId requests[] = {request_change(), chain.made_by(transfer(asset, 1)),
                              chain.made_by(deregistration(asset))};
  chain.must(spec("regulator", kOrg, suspension(chain.oid("provider"))));
  upgrade();
  for (const ShortId& request : requests) {
    EXPECT_EQ(task_code(title_request_key(request)), if_guarded("E_ORG_SUSPENDED"));
    EXPECT_EQ(submit(approval(request)), if_guarded("E_ORG_SUSPENDED"));
  }
}

TEST_P(PendingRequests, guards_block_the_registrars_task) {
  const SubjectKey request = title_request_key(chain.made_by(transfer(asset, 1, proto::RIGHT_KIND_USE)));
  upgrade();
  EXPECT_EQ(task_code(request), "E_OK");
  proto::Licence exclusive = licence_body(chain, asset, "buyer");
  exclusive.mutable_grant()->mutable_terms()->set_exclusivity(proto::EXCLUSIVITY_SOLE);
  chain.must(spec("provider", kLicence, exclusive, {"buyer", "vendor-b"}));
  EXPECT_EQ(task_code(request), if_guarded("E_EXCLUSIVE"));
  chain.must(objection(asset));
  EXPECT_EQ(task_code(request), "E_OBJECTION_OPEN");
  freeze(asset);
  EXPECT_EQ(task_code(request), "E_FROZEN");
}

}  // namespace
}  // namespace circula::ledger::testing
