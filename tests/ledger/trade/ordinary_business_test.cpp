// The smaller changes of rules 5. Each test runs under rules 4, under rules 5, and with an upgrade after its objects exist.
#include <gmock/gmock.h>

#include "ledger/approvals/approval.h"
#include "ledger/trade/bill.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/decided_chain.h"
#include "tests/ledger/duty_records.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/offer_records.h"
#include "tests/ledger/usage_records.h"

namespace circula::ledger::testing {
namespace {

class OrdinaryBusiness : public ::testing::TestWithParam<std::string> {
 protected:
  OrdinaryBusiness() { chain.fund("buyer", 1'000'000); }
  void TearDown() override {
    EXPECT_EQ(findings_in(chain), "");
    EXPECT_EQ(chain.check_books(), "");
  }

  static bool is_new() { return GetParam() != "rules_4"; }
  static std::string if_new(const std::string& now, const std::string& before) {
    return is_new() ? now : before;
  }
  void upgrade() {
    if (GetParam() == "upgraded") chain.upgrade_to(5);
  }
  std::string submit(const RecordSpec& record) { return chain.submit_name(record); }
  void pass_days(std::uint64_t days) {
    for (; days > 0; --days) {
      chain.advance_ms(kDayMs);
      chain.execute({});
    }
  }
  ShortId funded_contract() {
    const ShortId id = chain.signed_contract(sale, "provider", "buyer", {1'000});
    chain.must(chain.hold_spec("buyer", id, 1, 1'000));
    return id;
  }
  // Two funded months of 100.00, at 1.00 per call after the first 5.
  ShortId running_month(std::uint64_t calls) {
    const OnSale api =
        metered_sale(chain, all_to(chain.oid("provider")), tariff_with({{5, 0}, {0, 100'000'000}}));
    chain.set_time_ms(ledger_ms(month_around(chain.now_s()).to + kDay));
    const ShortId id =
        chain.made_by(chain.sign_spec(monthly_sign_body(chain, api, {10'000, 10'000}), "provider", "buyer"));
    for (const std::uint32_t n : {1U, 2U}) chain.must(chain.hold_spec("buyer", id, n, 10'000));
    chain.must(count_spec("provider", id, 1, calls));
    return id;
  }
  RecordSpec drafted(const RecordSpec& record) {
    RecordSpec draft = chain.reviewed({record}).at(0);
    draft.binds_state = false;
    return draft;
  }
  RevenueAgreement tiers(std::int64_t first_minor, const std::string& payee = "vendor-b") {
    RevenueAgreement terms = all_to(chain.oid("provider"));
    terms.steps.insert(terms.steps.begin(), TieredStep{"fee",
                                                       chain.oid(payee),
                                                       ShareBase::kGross,
                                                       TierPeriod::kNone,
                                                       {{first_minor, 30'000}, {std::nullopt, 10'000}}});
    return terms;
  }
  RecordSpec revision(const RevenueAgreement& next) {
    chain.advance_ms(1'000);
    RevenueAgreement later = next;
    later.effective_from_s = chain.now_s() + kDay;
    return drafted(chain.by_cdos(kAgreement, chain.version_body(sale.agreement, sale.product, 2, later),
                                 {"provider", "vendor-b", "merchant"}));
  }
  void sell_once() {
    (void)chain.settle_whole("provider", "buyer", chain.signed_contract(sale, "provider", "buyer", {1'000}),
                             1, 1'000);
  }
  std::string describe(const std::string& text) {
    proto::DetailedListing body;
    body.mutable_describe()->set_listing(id_text(sale.listing));
    body.mutable_describe()->mutable_details()->set_description("Roads");
    EXPECT_TRUE(
        google::protobuf::TextFormat::MergeFromString(text, body.mutable_describe()->mutable_details()));
    RecordSpec record = spec("provider", kListing, body, {"exchange"});
    record.version = 2;
    return submit(record);
  }

  DecidedChain chain{TestChain::Options{.rules = GetParam() == "rules_5" ? 5U : 4U}};
  OnSale sale = chain.put_on_sale("provider", "roads", 1'000, tiers(100'000));
};
INSTANTIATE_TEST_SUITE_P(Safeguards, OrdinaryBusiness, ::testing::Values("rules_4", "rules_5", "upgraded"),
                         [](const auto& test) { return test.param; });

TEST_P(OrdinaryBusiness, a_listing_on_request_sells_at_the_accepted_total) {
  upgrade();
  proto::Listing body;
  body.mutable_delist()->set_listing(id_text(sale.listing));
  chain.must(spec("provider", kListing, body));
  body = parse_canonical<proto::Listing>(chain.listing_spec("provider", sale, 1).body).value();
  body.mutable_list()->set_model(proto::PRICING_MODEL_NEGOTIATED);
  EXPECT_EQ(submit(spec("provider", kListing, body, {"exchange"})), if_new("E_AMOUNT", "E_FORMAT"));
  if (!is_new()) return;
  body.mutable_list()->clear_price_minor();
  const ShortId listing = chain.made_by(spec("provider", kListing, body, {"exchange"}));
  EXPECT_EQ(submit(offer_spec(listing, offer_terms(chain))), "E_TERMS");
  EXPECT_EQ(submit(chain.order_spec("buyer", listing, 0, 1, 1, kDay)), "E_AMOUNT");
  const ShortId order = chain.made_by(chain.order_spec("buyer", listing, 4'321, 1, 1, kDay));
  chain.must(chain.order_accept_spec("provider", order));
  EXPECT_EQ(submit(chain.sign_spec(chain.sign_body(order, {4'320}), "provider", "buyer")), "E_TERMS");
  const ShortId contract =
      chain.made_by(chain.sign_spec(chain.sign_body(order, {4'321}), "provider", "buyer"));
  (void)chain.settle_whole("provider", "buyer", contract, 1, 4'321);
  EXPECT_EQ(chain.available("provider") + chain.available("vendor-b"), 4'321);
}

TEST_P(OrdinaryBusiness, a_seller_states_its_category_unit_and_contact) {
  upgrade();
  EXPECT_EQ(describe("category_name: '农、林、牧、渔业' price_unit: '年'"), if_new("E_OK", "E_FORMAT"));
  EXPECT_EQ(describe("business_contact: '13800138000, li.wei@roads.cn'"), if_new("E_OK", "E_FORMAT"));
  EXPECT_EQ(describe("business_contact: '11010519491231002X'"), if_new("E_PI_FIELD", "E_FORMAT"));
  EXPECT_EQ(describe("category_name: '13800138000'"), if_new("E_PI_FIELD", "E_FORMAT"));
  EXPECT_EQ(describe("price_unit: ''"), "E_FORMAT");
}

TEST_P(OrdinaryBusiness, quantities_links_and_company_mailboxes_are_not_personal_data) {
  upgrade();
  for (const std::string text :
       {"累计15000000000条记录", "文件大小 17179869184 字节", "注册资本13500000000元",
        "4000000000000002 bytes", "https://example.com/img/logo@2x.png",
        "https://example.com/dataset/16234567890/", "git@github.com:a/b.git", "Write to Sales@roads.cn."})
    EXPECT_EQ(describe("coverage: '" + text + "'"), if_new("E_OK", "E_PI_FIELD")) << text;
  EXPECT_EQ(describe("sample_url: 'https://roads.cn/16234567890/a@2x.png'"), if_new("E_OK", "E_PI_FIELD"));
  for (const std::string text :
       {"联系人手机 13800138000", "13800138000个人号码", "13800138000人工客服", "138 0013 8000条",
        "li.wei@roads.cn", "presales@roads.cn", "sales@roads.cn或li@roads.cn",
        "https://roads.cn/?phone=13800138000", "https://roads.cn/ 13800138000",
        "https://roads.cn/电话13800138000", "11010519491231002X条", "https://roads.cn/11010519491231002X",
        "li@example.com.cn"})
    EXPECT_EQ(describe("coverage: '" + text + "'"), "E_PI_FIELD") << text;
}

TEST_P(OrdinaryBusiness, a_termination_bills_the_running_month) {
  const ShortId id = running_month(25);
  upgrade();
  const RecordSpec ending = drafted(chain.terminate_spec({"buyer", "provider"}, id));
  chain.must(count_spec("provider", id, 1, 45));
  ASSERT_EQ(submit(ending), if_new("E_OK", "E_CONFLICT"));
  if (!is_new()) {
    chain.must(chain.terminate_spec({"buyer", "provider"}, id));
    EXPECT_EQ(chain.available("buyer"), 1'000'000);
    return;
  }
  EXPECT_EQ(chain.milestone(id, 2).status(), proto::CONTRACT_STATUS_TERMINATED);
  EXPECT_EQ(submit(count_spec("provider", id, 1, 46)), "E_STATE");
  EXPECT_EQ(tasks_text(chain, contract_key(id)), "confirm_count buyer");
  pass_days(7);
  EXPECT_EQ(submit(chain.exchange_settle_spec("exchange", id, 1, 4'000)), "E_OK");
  EXPECT_EQ(chain.available("provider"), 4'000);
  EXPECT_EQ(chain.available("buyer"), 996'000);
}

TEST_P(OrdinaryBusiness, the_buyer_can_contest_the_count_of_an_ended_month_at_once) {
  const ShortId id = running_month(45);
  upgrade();
  chain.must(chain.terminate_spec({"buyer", "provider"}, id));
  ASSERT_EQ(submit(count_spec("buyer", id, 1, 20, true)), if_new("E_OK", "E_STATE"));
  EXPECT_EQ(submit(chain.exchange_settle_spec("exchange", id, 1, 4'000)),
            if_new("E_DISPUTED", "E_NOT_ACCEPTED"));
}

TEST_P(OrdinaryBusiness, a_month_with_only_free_calls_closes) {
  const ShortId id = running_month(5);
  upgrade();
  chain.must(chain.terminate_spec({"buyer", "provider"}, id));
  EXPECT_EQ(chain.milestone(id, 1).status(),
            is_new() ? proto::CONTRACT_STATUS_CLOSED : proto::CONTRACT_STATUS_TERMINATED);
  EXPECT_EQ(chain.available("buyer"), 1'000'000);
}

TEST_P(OrdinaryBusiness, silence_does_not_accept_a_frozen_delivery) {
  const ShortId id = funded_contract();
  chain.deliver("provider", id, 1);
  const ShortId order = chain.made_by(plain_freeze_spec(id_text(sale.product)));
  upgrade();
  pass_days(17);
  EXPECT_EQ(chain.milestone(id, 1).deemed(), !is_new());
  if (!is_new()) return;
  chain.must(lifting_spec(order));
  const Seconds lifted_s = chain.now_s();
  pass_days(6);
  EXPECT_EQ(submit(chain.exchange_settle_spec("exchange", id, 1, 1'000)), "E_NOT_ACCEPTED");
  pass_days(1);
  EXPECT_EQ(chain.milestone(id, 1).accepted_at_s(), lifted_s + 7 * kDay);
}

TEST_P(OrdinaryBusiness, a_short_freeze_restarts_the_acceptance_period) {
  const ShortId id = funded_contract();
  chain.deliver("provider", id, 1);
  upgrade();
  const ShortId order = chain.made_by(plain_freeze_spec(id_text(sale.product)));
  pass_days(6);
  chain.must(lifting_spec(order));
  pass_days(6);
  EXPECT_EQ(submit(chain.reject_spec("buyer", id, 1)), if_new("E_OK", "E_LATE"));
}

TEST_P(OrdinaryBusiness, a_recalled_delivery_to_a_silent_buyer_can_still_end) {
  const ShortId id = funded_contract();
  chain.deliver("provider", id, 1);
  upgrade();
  chain.must(recall_spec(sale.product));
  pass_days(8);
  EXPECT_NE(submit(chain.terminate_spec({"buyer"}, id)), "E_OK");
  EXPECT_EQ(submit(chain.terminate_spec({"provider", "regulator"}, id)), "E_OK");
  EXPECT_EQ(chain.available("buyer"), 1'000'000);
}

TEST_P(OrdinaryBusiness, an_exchange_that_arbitrates_only_delivers_as_an_agent) {
  require_ok(chain.decide(chain.admission("host", {proto::ORG_KIND_EXCHANGE, proto::ORG_KIND_ARBITRATOR})));
  const auto mandate_of = [&](const std::string& principal, const std::string& agent) {
    proto::MandateTerms terms = mandate_terms(chain, principal);
    terms.set_agent(chain.oid(agent));
    return chain.made_by(mandate_spec(chain, terms));
  };
  const ShortId id = funded_contract(), hosting = mandate_of("provider", "host");
  upgrade();
  const RecordSpec start = chain.start_spec("provider", id, 1);
  EXPECT_EQ(submit(as_agent(chain, mandate_of("provider", "arbitrator"), start)), "E_DELEGATION");
  EXPECT_EQ(submit(as_agent(chain, hosting, start)), if_new("E_OK", "E_DELEGATION"));
  const ShortId order = chain.made_by(chain.order_spec("buyer", sale.listing, 1'000, 1, 1, kDay));
  EXPECT_EQ(submit(as_agent(chain, hosting, chain.order_accept_spec("provider", order))), "E_DELEGATION");
}

TEST_P(OrdinaryBusiness, a_change_of_tiers_survives_a_sale_within_the_tier) {
  upgrade();
  const RecordSpec draft = revision(tiers(1'001));
  sell_once();
  EXPECT_EQ(submit(draft), if_new("E_OK", "E_CONFLICT"));
}

TEST_P(OrdinaryBusiness, a_sale_that_takes_a_tier_from_a_payee_voids_the_draft) {
  upgrade();
  const RecordSpec used_up = revision(tiers(1'000)), new_payee = revision(tiers(50'000, "merchant"));
  sell_once();
  EXPECT_EQ(submit(used_up), "E_CONFLICT");
  EXPECT_EQ(submit(new_payee), "E_CONFLICT");
}

SubjectKey request_signatures(DecidedChain& chain, const RecordSpec& draft, const std::string& key) {
  const Bytes bytes = chain.record_bytes(draft);
  proto::Approval body;
  body.mutable_ask()->set_draft(std::string(crypto::as_text(bytes)));
  proto::EnvelopeSignature& signature = *body.mutable_ask()->add_signatures();
  signature.set_public_key(public_key(chain, key));
  signature.set_signature(
      std::string(chain.key(key)
                      .sign(envelope_signing_bytes(chain.genesis().chain_id(), {crypto::leaf_hash(bytes)}))
                      .text()));
  chain.must(spec(key, kRecordApproval, body));
  return approval_key(approval_id(crypto::leaf_hash(bytes)));
}

TEST_P(OrdinaryBusiness, requests_for_a_contract_and_its_hold_end_with_the_order) {
  const OnSale roads = chain.put_on_sale("provider", "ring roads", 1'000, all_to(chain.oid("provider")));
  const ShortId order = chain.made_by(chain.order_spec("buyer", roads.listing, 1'000, 1, 1, 600));
  chain.must(chain.order_accept_spec("provider", order));
  RecordSpec draft = chain.sign_spec(chain.sign_body(order, {1'000}), "provider", "buyer");
  const SubjectKey contract = request_signatures(chain, draft, draft.author);
  const auto id = crypto::fixed_from_hex<ShortId>(contract.substr(contract.find('/') + 1)).value();
  RecordSpec hold = chain.hold_spec("buyer", id, 1, 1'000);
  hold.signers.push_back(draft.author);
  const SubjectKey funding = request_signatures(chain, hold, hold.author);
  draft.signers.emplace_back("broker.cdo");
  const SubjectKey strangers = request_signatures(chain, draft, "broker.cdo");
  for (const SubjectKey& key : {contract, funding})
    EXPECT_THAT(tasks_text(chain, key), ::testing::StartsWith("sign_draft"));
  chain.advance_ms(600'000);
  EXPECT_EQ(tasks_text(chain, contract) + tasks_text(chain, funding), "");
  EXPECT_THAT(tasks_text(chain, strangers), ::testing::StartsWith("sign_draft"));
}

TEST_P(OrdinaryBusiness, a_void_draft_is_a_task_for_its_requester_alone) {
  upgrade();
  RecordSpec draft = revision(tiers(1'000));
  const auto ask = [&](const std::string& key) { return request_signatures(chain, draft, key); };
  const SubjectKey own = ask("provider.cdo");
  draft.signers.emplace_back("broker.cdo");
  const SubjectKey strangers = ask("broker.cdo");
  EXPECT_THAT(tasks_text(chain, own), ::testing::StartsWith("sign_draft"));
  sell_once();
  ASSERT_EQ(tasks_text(chain, own), "redraft provider");
  EXPECT_THAT(tasks_on(chain, own).at(0).cause->detail.text(), ::testing::HasSubstr("advanced a tier"));
  EXPECT_THAT(tasks_text(chain, strangers), ::testing::StartsWith("sign_draft"))
      << "which would reveal the sale";
}

}  // namespace
}  // namespace circula::ledger::testing
