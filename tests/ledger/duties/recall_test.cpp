// REG_ORDER version 2: the effect of a recall on sales, and seizures.
#include "ledger/proof/title.h"
#include "tests/ledger/duties/duty_market.h"

namespace circula::ledger::testing {
namespace {

class Recalls : public DutyMarket {};
class Seizures : public DutyMarket {};

TEST_F(Recalls, have_the_checks_of_a_freeze) {
  EXPECT_EQ(submit(recall_spec(asset, true, "exchange")), "E_ROLE");
  EXPECT_EQ(submit(title_spec("regulator", kRegulatoryOrder, 2, proto::RegEnforcement())), "E_FORMAT");
  const Error unknown = chain.submit(recall_spec({}));
  EXPECT_EQ(unknown.code, Code::E_NOT_FOUND);
  EXPECT_EQ(unknown.field, "body.recall.subject");
  chain.must(recall_spec(asset));
  EXPECT_EQ(submit(chain.order_spec("buyer", sale.listing, 1'000, 1, 1, 60)), "E_FROZEN");
}

TEST_F(Recalls, let_the_buyer_recover_its_holds_unless_a_freeze_also_applies) {
  const ShortId pinned = started_delivery(chain, sale, "buyer");
  const ShortId funded = chain.signed_contract(sale, "provider", "buyer", {400, 600});
  chain.fund("buyer", 1'000);
  chain.must(chain.hold_spec("buyer", funded, 1, 400));
  chain.must(chain.hold_spec("buyer", funded, 2, 600));
  EXPECT_EQ(submit(chain.terminate_spec({"buyer"}, pinned)), "E_POLICY");
  chain.must(recall_spec(sale.product));
  const ShortId freeze = chain.made_by(plain_freeze_spec(id_text(sale.product)));
  EXPECT_EQ(submit(chain.release_spec("buyer", funded, 1)), "E_FROZEN");
  EXPECT_EQ(submit(chain.terminate_spec({"buyer"}, pinned)), "E_FROZEN");
  chain.must(lifting_spec(freeze));

  EXPECT_EQ(submit(chain.complete_spec("provider", pinned, 1)), "E_FROZEN");
  EXPECT_EQ(tasks_of(contract_key(pinned)).tasks.back().action, "end");
  chain.must(chain.terminate_spec({"buyer"}, pinned));
  chain.must(chain.release_spec("buyer", funded, 1));
  EXPECT_EQ(chain.available("buyer"), 1'400);
  go_to("2029-01-01");
  EXPECT_EQ(chain.available("buyer"), 2'000) << "the last hold expires";
}

TEST_F(Recalls, let_their_regulator_end_an_accepted_milestone) {
  admit_regional_regulator();
  const ShortId contract = started_delivery(chain, sale, "buyer");
  chain.must(chain.complete_spec("provider", contract, 1));
  chain.must(chain.accept_spec("buyer", contract, 1));
  EXPECT_EQ(submit(chain.terminate_spec({"buyer", "regulator"}, contract)), "E_POLICY");
  chain.must(recall_spec(asset));
  EXPECT_EQ(submit(chain.exchange_settle_spec("exchange", contract, 1, 1'000)), "E_FROZEN");
  EXPECT_EQ(submit(chain.terminate_spec({"buyer", "fujian"}, contract)), "E_POLICY");
  chain.must(chain.terminate_spec({"buyer", "regulator"}, contract));
  EXPECT_EQ(chain.available("buyer"), 1'000);
}

TEST_F(Seizures, move_shares_and_end_the_transfers_that_reserved_them) {
  const ShortId request = chain.made_by(
      spec("provider.cdo", kRights,
           transfer_body(chain, asset, "provider", {{"vendor-b", 1'000'000}}, 1'000'000), {"vendor-b.cdo"}));
  proto::RegSeize body = seizure_body(chain, chain.made_by(recall_spec(asset)));
  body.set_ppm(1'000'001);
  EXPECT_EQ(submit(seizure_spec(body)), "E_PPM");
  body.set_ppm(400'000);
  chain.must(seizure_spec(body));
  EXPECT_EQ(chain.read<proto::TitleRequestState>(title_request_key(request))->status(),
            proto::TITLE_REQUEST_STATUS_ENDED);
  body.clear_ppm();
  const ShortId rest = chain.made_by(seizure_spec(body));
  EXPECT_EQ(chain.read<proto::SeizureState>(seizure_key(rest))->seize().ppm(), 600'000U);
  EXPECT_EQ(submit(seizure_spec(body)), "E_NO_RIGHT");
  EXPECT_EQ(chain.open_items("broker"), 1U);
  const auto lines =
      chain_of_title(chain.ledger().index().history(right_key(asset, 'O'), 0, 3).value()).value();
  EXPECT_EQ(to_string(lines.at(2).step), "seized");
  EXPECT_EQ(lines.at(2).after, (HolderShares{{chain.oid("broker"), 1'000'000}}));
}

TEST_F(Seizures, require_a_standing_freeze_three_signatures_and_a_separate_custodian) {
  const ShortId order = chain.made_by(plain_freeze_spec(id_text(asset)));
  const proto::RegSeize body = seizure_body(chain, order);
  for (const auto& [author, signer] :
       {std::pair("regulator", "broker"), {"regulator.cdo", "broker"}, {"regulator", "regulator.cdo"}}) {
    RecordSpec record = seizure_spec(body, author);
    record.signers = {signer};
    EXPECT_EQ(submit(record), "E_POLICY");
  }
  for (const char* custodian : {"regulator", "provider"}) {
    proto::RegSeize other = body;
    other.set_to(chain.oid(custodian));
    EXPECT_EQ(submit(seizure_spec(other)), "E_RELATED");
  }
  EXPECT_EQ(submit(seizure_spec(body, "exchange")), "E_ROLE");
  EXPECT_EQ(submit(seizure_spec(seizure_body(chain, order, 1))), "E_FORMAT");
  EXPECT_EQ(submit(seizure_spec(seizure_body(chain, {}))), "E_NOT_FOUND");
  chain.must(lifting_spec(order));
  EXPECT_EQ(submit(seizure_spec(body)), "E_STATE");
}

TEST_F(Seizures, cannot_defeat_another_regulators_freeze) {
  admit_regional_regulator();
  chain.fund("provider", 1);
  for (const bool is_money : {false, true}) {
    const std::string target = is_money ? chain.oid("provider") : id_text(sale.product);
    const auto body =
        seizure_body(chain, chain.made_by(plain_freeze_spec(target, "fujian")), is_money ? 1 : 0);
    const ShortId national = chain.made_by(is_money ? plain_freeze_spec(target) : recall_spec(asset));
    EXPECT_EQ(submit(seizure_spec(body, "fujian")), "E_SCOPE");
    chain.must(lifting_spec(national));
    EXPECT_EQ(submit(seizure_spec(body, "fujian")), "E_OK");
  }
}

TEST_F(Seizures, take_available_money_and_then_suspense) {
  chain.fund("provider", 300);
  chain.fund("buyer", 300);
  const ShortId order = chain.made_by(plain_freeze_spec(chain.oid("provider")));
  chain.fund("provider", 200);
  proto::RegSeize unfrozen = seizure_body(chain, order, 1);
  unfrozen.set_from(chain.oid("buyer"));
  EXPECT_EQ(submit(seizure_spec(unfrozen)), "E_REF");
  EXPECT_EQ(submit(seizure_spec(seizure_body(chain, order))), "E_FORMAT");
  EXPECT_EQ(submit(seizure_spec(seizure_body(chain, order, -1))), "E_AMOUNT");
  EXPECT_EQ(submit(seizure_spec(seizure_body(chain, order, 501))), "E_FUNDS");
  chain.must(seizure_spec(seizure_body(chain, order, 450)));
  EXPECT_EQ(chain.available("provider"), 0);
  EXPECT_EQ(chain.balance(AccountKind::kSuspense, "provider"), 50);
  chain.pay_out("broker", 450);
}

TEST_F(Seizures, rank_before_the_owners_debts_and_repay_none_of_the_custodians) {
  chain.fund("buyer", 1'001);
  const ShortId event = chain.settle_whole(
      "provider", "buyer", chain.signed_contract(sale, "provider", "buyer", {1'000}), 1, 1'000);
  const ShortId order = chain.made_by(plain_freeze_spec(chain.oid("provider")));
  chain.must(chain.exchange_refund_spec("provider", event, 1'000));
  chain.must(seizure_spec(seizure_body(chain, order, 1'000)));
  EXPECT_EQ(chain.balance(AccountKind::kOwed, "provider"), 1'000);

  proto::RegSeize body = seizure_body(chain, chain.made_by(plain_freeze_spec(chain.oid("buyer"))), 1);
  body.set_from(chain.oid("buyer"));
  body.set_to(chain.oid("provider"));
  RecordSpec to_debtor = seizure_spec(body);
  to_debtor.signers.back() = "provider";
  EXPECT_EQ(submit(to_debtor), "E_CLAWBACK");
}

TEST_F(Seizures, respect_an_exclusive_licence_until_the_custodian_revokes_it) {
  proto::Licence licence = licence_body(chain, asset, "vendor-b");
  licence.mutable_grant()->mutable_terms()->set_exclusivity(proto::EXCLUSIVITY_SOLE);
  const ShortId sole = chain.made_by(spec("provider", kLicence, licence, {"vendor-b"}));
  proto::RegSeize body = seizure_body(chain, chain.made_by(recall_spec(asset)));
  chain.must(seizure_spec(body));
  body.set_right(proto::RIGHT_KIND_USE);
  EXPECT_EQ(submit(seizure_spec(body)), "E_EXCLUSIVE");
  RecordSpec ending = spec("broker", kLicence, taken_back_body(sole));
  if (chain.ledger().rules().has(Feature::kFirmExclusivity)) ending.signers = {"regulator"};
  chain.must(ending);
  EXPECT_EQ(submit(seizure_spec(body)), "E_OK");
}

}  // namespace
}  // namespace circula::ledger::testing
