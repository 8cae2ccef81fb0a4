// What a dry run tells the signers about a record, and what it keeps from everybody else.
#include <gmock/gmock.h>

#include "ledger/approvals/approval.h"
#include "ledger/assets/reg_order.pb.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/dispute_records.h"
#include "tests/ledger/pledge_records.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/ledger/usage_records.h"
#include "tests/node/api_server.h"
#include "tests/paths.h"

namespace circula::node {
namespace {

namespace made = ledger::testing;
using ledger::ShortId;
using made::RecordSpec;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::Not;

class Consequences : public testing::ApiServer {
 protected:
  struct Predicted {
    std::vector<std::string> codes;  // "KIND CODE"
    boost::json::object values;      // by code
    boost::json::array requirements;

    [[nodiscard]] std::string at(const std::string& path) const {
      const boost::json::value found = boost::json::value(values).at_pointer("/" + path);
      return found.is_string() ? std::string(found.get_string()) : boost::json::serialize(found);
    }
  };

  Consequences() : ApiServer({.rules = ledger::testing::TestChain::rules_from(3)}) {}

  std::vector<Predicted> predict_all(crypto::ByteView envelope, const std::string& as) {
    static const auto phrases =
        boost::json::parse(ledger::test::read_text(paths::source("definitions/summaries/catalogue.json")))
            .at("phrases");
    const Reply reply = post("/v1/dryrun", envelope, as);
    EXPECT_EQ(reply.status, 200) << reply.body;
    std::vector<Predicted> all;
    const boost::json::object answer = reply.json();
    for (const auto& record : answer.at("records").as_array()) {
      Predicted& one = all.emplace_back(Predicted{{}, {}, record.at("requirements").as_array()});
      for (const auto& found : record.at("consequences").as_array()) {
        const std::string code = testing::text(found, "code");
        EXPECT_TRUE(phrases.as_object().contains("consequence." + code)) << code;
        one.codes.push_back(testing::text(found, "kind") + " " + code);
        one.values[code] = found.at("values");
      }
    }
    return all;
  }
  Predicted predict(const RecordSpec& record, const std::string& as) {
    return predict_all(chain.envelope({record})->bytes(), as).at(0);
  }
  made::OnSale on_sale() {
    return chain.put_on_sale("provider", "roads", 1'000, made::all_to(chain.oid("provider")));
  }
  // A month whose budget of 2,665.00 covers 5,000,000 calls, and whose last running count is 2,210,400.
  ShortId counted_month() {
    const auto sale = made::metered_sale(chain, made::all_to(chain.oid("provider")));
    const ShortId id =
        chain.made_by(chain.sign_spec(made::monthly_sign_body(chain, sale, {266'500}), "provider", "buyer"));
    chain.fund("buyer", 266'500);
    chain.must(chain.hold_spec("buyer", id, 1, 266'500));
    const ledger::Seconds end_s = chain.milestone(id, 1).due_s();
    chain.set_time_ms(ledger::ledger_ms(end_s - 60));
    chain.must(made::count_spec("provider", id, 1, 2'210'400));
    chain.set_time_ms(ledger::ledger_ms(end_s + 1));
    return id;
  }
};

TEST_F(Consequences, of_lifting_a_freeze_name_the_orders_that_remain) {
  constexpr std::uint16_t kRegOrderType = 33;
  const auto freeze = [&](const auto& set_target) {
    ledger::proto::RegOrder body;
    set_target(*body.mutable_freeze());
    body.mutable_freeze()->set_reason("inquiry");
    *body.mutable_freeze()->mutable_document() = made::data_digest("order");
    const ShortId order = chain.made_by(made::spec("regulator", kRegOrderType, body));
    body.mutable_unfreeze()->set_reg_order(std::string(order.text()));
    body.mutable_unfreeze()->set_reason("closed");
    return made::spec("regulator", kRegOrderType, body);
  };
  const ShortId product = on_sale().product;
  const RecordSpec lift_own = freeze([&](auto& order) { order.set_subject(std::string(product.text())); });
  EXPECT_THAT(predict(lift_own, "regulator").codes, Not(Contains("next still_frozen")));
  freeze([&](auto& order) {
    order.set_subject(
        chain.read<ledger::proto::ProductVersionState>(ledger::product_key(product, 1))->ancestors(0));
    order.set_with_products(true);
  });
  const Predicted lifted = predict(lift_own, "regulator");
  EXPECT_EQ(lifted.at("still_frozen/target"), ledger::object_text(ledger::ObjectKind::kProduct, product));
  EXPECT_EQ(lifted.at("still_frozen/regulators/0"), chain.oid("regulator"));

  const auto of_money = [&](auto& order) { order.set_organisation(chain.oid("buyer")); };
  const RecordSpec lift_money = freeze(of_money);
  EXPECT_THAT(predict(lift_money, "regulator").codes, Not(Contains("next money_still_frozen")));
  freeze(of_money);
  EXPECT_EQ(predict(lift_money, "regulator").at("money_still_frozen/target"), chain.oid("buyer"));
}

TEST_F(Consequences, of_a_final_count_are_its_bill_and_a_warning_of_a_misplaced_digit) {
  const ShortId id = counted_month();
  const auto final_count = [&](std::uint64_t units) {
    return predict(made::count_spec("provider", id, 1, units, true), "provider");
  };
  const Predicted usual = final_count(2'300'000);
  EXPECT_THAT(usual.codes, ElementsAre("money bill", "change seller_count", "irreversible final_count",
                                       "deadline deadline", "next task"));
  EXPECT_EQ(usual.at("bill/after_minor"), "131500");  // 950,000 calls at 0.0007, and 1,300,000 at 0.0005
  EXPECT_EQ(usual.at("seller_count/seller_units"), "2210400");
  EXPECT_EQ(usual.at("task/otherwise"), "seller_count_billed");
  EXPECT_THAT(final_count(22'104'000).codes,
              ::testing::IsSupersetOf({"unusual count_high", "unusual count_over_budget"}));
  EXPECT_THAT(final_count(221'040).codes, Contains("unusual count_fell"));
}

TEST_F(Consequences, of_a_low_count_include_the_dispute_that_it_opens) {
  const ShortId id = counted_month();
  chain.must(made::count_spec("provider", id, 1, 2'300'000, true));
  const Predicted low = predict(made::count_spec("buyer", id, 1, 229'000, true), "buyer");
  EXPECT_THAT(low.codes, Contains("unusual count_dispute"));
  EXPECT_EQ(low.at("buyer_count/cost_minor"), "12530");
  const Predicted tolerated = predict(made::count_spec("buyer", id, 1, 2'290'000, true), "buyer");
  EXPECT_THAT(tolerated.codes, Not(Contains(::testing::StartsWith("unusual"))));
  EXPECT_EQ(tolerated.at("bill/before_minor") + " " + tolerated.at("bill/after_minor"), "131500 131000");
}

TEST_F(Consequences, of_a_count_do_not_include_a_document) {
  const ShortId id = counted_month();
  chain.must(made::count_spec("provider", id, 1, 2'300'000, true));
  chain.must(made::count_spec("buyer", id, 1, 2'290'000, true));
  backend.finalise();
  const auto readers = get("/v1/readers?documents=1&of=" + ledger::contract_key(id), "buyer").json();
  const auto& documents = readers.at("documents").as_array();
  ASSERT_EQ(documents.size(), 1U);
  EXPECT_EQ(documents[0].at("field"), "text");
}

TEST_F(Consequences, of_a_price_change_have_the_old_price) {
  const made::OnSale sale = on_sale();
  const auto priced = [&](std::int64_t price_minor) {
    ledger::proto::Listing body;
    body.mutable_price()->set_listing(std::string(sale.listing.text()));
    body.mutable_price()->set_price_minor(price_minor);
    return predict(made::spec("provider.cdo", made::kListing, body, {"exchange"}), "exchange");
  };
  EXPECT_EQ(priced(1'200).at("price/before"), "1000");
  EXPECT_THAT(priced(1'200).codes, ElementsAre("change price"));
  EXPECT_THAT(priced(10'000).codes, ElementsAre("unusual price"));
  EXPECT_THAT(priced(100).codes, ElementsAre("unusual price"));
}

TEST_F(Consequences, of_a_contract_have_the_orders_deadline_and_the_policy) {
  chain.must(made::policy_spec("buyer", {"record_type: 17 cdo_keys: 1"}));
  chain.set_time_ms(chain.time_ms() + 10 * made::kDayMs);
  const ShortId order = chain.ordered(on_sale(), "buyer");
  const Predicted sign =
      predict(chain.sign_spec(chain.sign_body(order, {1'000}), "provider", "buyer"), "buyer");
  EXPECT_THAT(sign.codes,
              ElementsAre("irreversible contract", "deadline deadline", "next task", "policy policy_keys"));
  const auto state = chain.read<ledger::proto::OrderState>(ledger::order_key(order)).value();
  EXPECT_EQ(sign.at("deadline/due_s"), std::to_string(state.open_until_s()));
  EXPECT_EQ(sign.at("deadline/otherwise"), "order_expires");
  EXPECT_EQ(sign.at("task/action") + " " + sign.at("task/actors/0"), "hold " + chain.oid("buyer"));
  EXPECT_EQ(sign.at("policy_keys/usages/0"), "cdo");
}

TEST_F(Consequences, of_a_contract_with_its_hold_skip_the_step_that_the_hold_takes) {
  chain.fund("buyer", 5'000);
  const ShortId order = chain.ordered(on_sale(), "buyer");
  const Bytes sign =
      chain.record_bytes(chain.sign_spec(chain.sign_body(order, {1'000}), "provider", "buyer"));
  const ShortId id = ShortId::from(crypto::leaf_hash(sign).view().first(ShortId::kSize));
  const Bytes hold = chain.record_bytes(chain.hold_spec("buyer", id, 1, 1'000));
  std::set<std::string> names;
  std::vector<const crypto::SigningKey*> keys;
  for (const RecordSpec& one :
       {chain.sign_spec({}, "provider", "buyer"), chain.hold_spec("buyer", id, 1, 1)}) {
    names.insert(one.author);
    names.insert(one.signers.begin(), one.signers.end());
  }
  for (const std::string& name : names) keys.push_back(&chain.key(name));
  const Bytes envelope = ledger::seal_envelope(chain.genesis().chain_id(), {sign, hold}, keys);

  const std::vector<Predicted> both = predict_all(envelope, "buyer");
  EXPECT_THAT(both.at(0).codes, Not(Contains("next task")));
  EXPECT_EQ(both.at(1).at("balance/before_minor") + " " + both.at(1).at("balance/after_minor"), "5000 4000");
  EXPECT_EQ(both.at(1).at("task/action"), "deliver");
  EXPECT_EQ(post("/v1/dryrun", envelope, "provider").code(), "E_NOT_PARTY") << "the buyer's balance";
}

TEST_F(Consequences, of_a_settlement_and_a_ruling_are_their_amounts) {
  const ShortId contract = chain.signed_contract(on_sale(), "provider", "buyer", {1'000});
  chain.fund("buyer", 1'000);
  chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
  chain.deliver("provider", contract, 1);
  EXPECT_EQ(predict(chain.accept_spec("buyer", contract, 1), "buyer").at("accepted/amount_minor"), "1000");
  chain.must(chain.accept_spec("buyer", contract, 1));
  const RecordSpec settle = chain.exchange_settle_spec("exchange", contract, 1, 1'000);
  EXPECT_THAT(predict(settle, "exchange").codes,
              ::testing::AllOf(Contains("irreversible payment"), Not(Contains("money shares"))))
      << "the split's effect does not name this exchange";
  const Predicted sale = predict(settle, "regulator");
  EXPECT_EQ(sale.at("shares/lines/0/payee") + " " + sale.at("shares/lines/0/amount_minor"),
            chain.oid("provider") + " 1000");
  chain.must(settle);

  const RecordSpec agree = made::spec("buyer", ledger::kRecordDispute,
                                      made::dispute_agree_body(contract, 1, 700), {"provider", "exchange"});
  EXPECT_THAT(predict(agree, "buyer").codes, ElementsAre("money decided_price")) << "and no balance";
  const ShortId dispute =
      chain.made_by(made::spec("buyer", ledger::kRecordDispute, made::dispute_open_body(contract, 1, 0)));
  const RecordSpec rule =
      made::spec("arbitrator", ledger::kRecordDispute, made::dispute_rule_body(dispute, 700));
  EXPECT_EQ(predict(rule, "arbitrator").at("unanswered/oid"), chain.oid("provider"));
  chain.must(made::spec("provider", ledger::kRecordDispute, made::dispute_reply_body(dispute)));
  const Predicted ruling = predict(rule, "arbitrator");
  EXPECT_THAT(ruling.codes, Not(Contains("unusual unanswered")));
  EXPECT_EQ(ruling.at("decided_price/refund_minor"), "300");
  EXPECT_THAT(ruling.codes, Contains("irreversible ended"));
  EXPECT_THAT(ruling.codes, Not(Contains("money balance")));
}

TEST_F(Consequences, show_a_valuation_to_the_lender_only_after_the_holder_has_signed) {
  const ShortId title = chain.product("provider", "roads");
  made::accredit(chain, "broker");
  chain.must(made::spec("broker", ledger::kRecordAttest, made::valuation_body(title, chain.oid("provider")),
                        {"provider"}));
  const Bytes pledge = chain.record_bytes(made::spec(
      "provider.cdo", ledger::kRecordPledge,
      made::pledge_open_body(title, 300'000, chain.oid("bank"), chain.now_s() + 30 * ledger::kSecondsPerDay),
      {"bank", "registrar.cdo"}));
  const ledger::Digest& chain_id = chain.genesis().chain_id();
  const Bytes envelope = ledger::seal_envelope(
      chain_id, {pledge}, {&chain.key("provider.cdo"), &chain.key("bank"), &chain.key("registrar.cdo")});
  const Predicted own = predict_all(envelope, "provider").at(0);
  EXPECT_THAT(own.codes, Contains("unusual valuation")) << "30% of 3 million secure 1 million";
  EXPECT_EQ(own.at("valuation/share_minor"), "90000000");
  EXPECT_THAT(predict_all(envelope, "bank").at(0).codes, Not(Contains("unusual valuation")));

  ledger::proto::Approval ask;
  ask.mutable_ask()->set_draft(std::string(crypto::as_text(pledge)));
  ledger::proto::EnvelopeSignature& signature = *ask.mutable_ask()->add_signatures();
  const crypto::SigningKey& holder = chain.key("provider.cdo");
  signature.set_public_key(std::string(holder.public_key().text()));
  signature.set_signature(
      std::string(holder.sign(ledger::envelope_signing_bytes(chain_id, {crypto::leaf_hash(pledge)})).text()));
  chain.must(made::spec("provider.cdo", ledger::kRecordApproval, ask));
  EXPECT_THAT(predict_all(envelope, "bank").at(0).codes, Contains("unusual valuation"));
}

TEST_F(Consequences, of_a_minority_name_the_holders_that_complete_a_majority) {
  const ShortId title = chain.product("provider", "roads");
  chain.must(made::with_registrar(
      chain, made::spec("provider.cdo", made::kRights,
                        made::transfer_body(chain, title, "provider",
                                            {{"merchant", 250'000}, {"vendor-b", 450'000}}, 700'000),
                        {"merchant.cdo", "vendor-b.cdo"})));
  std::vector<std::string> missing;
  const RecordSpec agreement = chain.agreement_spec("provider", title, made::all_to(chain.oid("provider")));
  for (const auto& one : predict(agreement, "provider").requirements) {
    if (!one.at("met").as_bool()) missing.push_back(chain.name_of(testing::text(one, "oid")));
  }
  EXPECT_THAT(missing, ElementsAre("vendor-b"));
}

}  // namespace
}  // namespace circula::node
