// A confidential agreement in the middle of a cascade. The provider's product pays royalties to vendor-b's, whose
// confidential terms name a partner, and both pay royalties to the merchant's.
#include "crypto/encoding.h"
#include "ledger/agreements/confidential.h"
#include "ledger/proof/recompute.h"
#include "tests/ledger/agreement_v2_records.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

namespace made = ledger::testing;

class ConfidentialTerms : public testing::ApiServer {
 protected:
  ConfidentialTerms() : ApiServer(made::founded_with_rules(made::TestChain::rules_from(3))) {
    // The cap makes the source's second node depend on its first, which is below the confidential one.
    ledger::RevenueAgreement terms = made::all_to(chain.oid("merchant"));
    terms.steps.insert(
        terms.steps.begin(),
        ledger::PercentStep{
            chain.oid("merchant"), 500'000, ledger::ShareBase::kGross, 0, {}, ledger::FeeCap{"cap", 100}});
    (void)chain.agree("merchant", source_, terms);

    terms.steps = {royalties({source_}), ledger::SplitStep{{made::part(chain.oid("vendor-b"), 1'000'000)}}};
    terms.steps.insert(
        terms.steps.begin() + 1,
        ledger::PercentStep{
            partner_, 271'828, ledger::ShareBase::kGross, 0, {}, ledger::FeeCap{"fee", 1'000'000}});
    agreement_ = chain.made_by(made::confidential(
        chain.by_cdos(made::kAgreement, chain.agreement_body(middle_, terms), {"vendor-b"})));

    terms = made::all_to(chain.oid("provider"));
    terms.steps.insert(terms.steps.begin(), royalties({middle_, source_}));
    sale_ = chain.put_on_sale("provider", "roads", 100'000, terms);
    chain.fund("buyer", 100'000);
    event_ = chain.settle_whole("provider", "buyer",
                                chain.signed_contract(sale_, "provider", "buyer", {100'000}), 1, 100'000);
    auto refund = chain.exchange_refund_spec("provider", event_, 10'000);
    refund.signers.emplace_back("regulator");  // on behalf of the confidential payees
    refund_ = record(refund);
  }

  static ledger::RoyaltyStep royalties(const std::vector<ledger::ShortId>& products) {
    ledger::RoyaltyStep step{ledger::ShareBase::kGross, {}};
    for (const ledger::ShortId& product : products)
      step.items.push_back({ledger::product_name(product), 100'000});
    return step;
  }
  std::string terms() const { return ledger::terms_key(agreement_, 1); }
  std::string readers(const std::string& target) {
    std::string names;
    for (const std::string name : {"", "buyer", "provider", "vendor-b", "partner", "merchant", "exchange",
                                   "exchange-2", "regulator"}) {
      if (get(target, name).status == 200) names += name + " ";
    }
    return names;
  }
  std::string record_creating(const std::string& key) {
    return "/v1/records/" +
           testing::text(get("/v1/history/" + key, "regulator").json().at("rows").at(0), "record");
  }
  std::vector<ledger::SubjectEffect> visible_effects(const std::string& target, const std::string& name) {
    std::vector<ledger::SubjectEffect> effects;
    const boost::json::object shown = get(target, name).json();
    for (const boost::json::value& effect : shown.at("effects").as_array()) {
      if (effect.as_object().contains("withheld")) continue;
      effects.push_back(
          {testing::text(effect, "subject"), crypto::from_base64url(testing::text(effect, "bytes")).value()});
    }
    return effects;
  }
  ledger::proto::IncomeBooked income_in(const std::string& target, const std::string& name) {
    ledger::proto::IncomeBooked booked;
    for (const ledger::SubjectEffect& each : visible_effects(target, name)) {
      if (each.subject == ledger::income_key(chain.oid(name), "CNY"))
        booked.ParseFromString(ledger::decode_effect(each.effect)->fields);
    }
    return booked;
  }
  Reply dry_run(const made::RecordSpec& spec, const std::string& name) {
    return post("/v1/dryrun", chain.envelope({spec})->bytes(), name);
  }
  static std::string outcome(const Reply& reply, const char* field) {
    return testing::text(reply.json().at("records").at(0), field);
  }
  std::string admitted(const std::string& name, unsigned number, const std::string& exchange) {
    (void)record(registration(name, number, exchange));
    return chain.read<ledger::proto::KeyState>(ledger::key_key(chain.key(name).public_key()))->oid();
  }
  made::RecordSpec second_version(const std::string& author, const ledger::RevenueAgreement& next) {
    chain.advance_ms(1'000);
    return chain.by_cdos(made::kAgreement, chain.version_body(agreement_, middle_, 2, next), {author});
  }

  const std::string partner_ = admitted("partner", 500, "exchange");
  const ledger::ShortId source_ = chain.product("merchant", "source"),
                        middle_ = chain.product("vendor-b", "middle");
  ledger::ShortId agreement_{}, event_{};
  made::OnSale sale_;
  std::string refund_;
};

TEST_F(ConfidentialTerms, are_served_to_parties_upstream_payees_their_exchange_and_authorities) {
  const std::string entitled = "vendor-b partner merchant exchange regulator ";
  for (const std::string route : {"/v1/subjects/", "/v1/history/", "/v1/proofs/"}) {
    EXPECT_EQ(readers(route + terms()), entitled) << route;
    EXPECT_EQ(readers(route + ledger::event_key(event_, "0.0")), entitled) << route;
    EXPECT_EQ(readers(route + ledger::event_key(event_, "0.0.0")), entitled)
        << "its gross reveals the royalty";
    EXPECT_EQ(readers(route + ledger::event_key(event_, "0.1")), "provider " + entitled) << route;
  }
  EXPECT_EQ(readers("/v1/subjects/" + ledger::counter_key(agreement_, "fee")),
            "vendor-b partner exchange regulator ");
  EXPECT_EQ(readers(record_creating(terms())), "vendor-b regulator ");
  EXPECT_EQ(readers(record_creating(terms()) + "/receipt"), "vendor-b regulator ");
}

TEST_F(ConfidentialTerms, appear_in_no_response_to_the_buyer_or_the_downstream_seller) {
  const std::string settlement = record_creating(ledger::event_key(event_));
  const auto discloses = [&](const std::string& target, const std::string& name) {
    const std::string body = get(target, name).body;
    return body.find(partner_) != std::string::npos || body.find("rate_ppm\":271828") != std::string::npos;
  };
  for (const std::string& target : {settlement, settlement + "/receipt", "/v1/records/" + refund_,
                                    "/v1/related?kind=agreement,terms&to=org/" + partner_,
                                    "/v1/related?to=" + ledger::agreement_key(agreement_)}) {
    EXPECT_TRUE(discloses(target, "regulator")) << target;
    for (const char* name : {"", "buyer", "provider"})
      EXPECT_FALSE(discloses(target, name)) << target << " " << name;
  }
  EXPECT_FALSE(discloses("/v1/subjects?view=1&prefix=agreement/", ""));
  EXPECT_FALSE(discloses("/v1/history/" + ledger::agreement_key(agreement_, 1), ""));
  EXPECT_EQ(readers("/v1/subjects?view=1&prefix=terms/"), "");
}

TEST_F(ConfidentialTerms, are_hashed_with_a_blind_and_leave_nothing_in_the_public_subject) {
  const auto effect_on = [&](const std::string& key) {
    return ledger::decode_effect(chain.ledger().index().history(key, 0, 1)->front().effect).value();
  };
  EXPECT_TRUE(effect_on(terms()).blind);
  EXPECT_EQ(effect_on(ledger::agreement_key(agreement_, 1)).fields, "");
  EXPECT_EQ(chain.ledger().subject(ledger::agreement_key(agreement_, 1)).value()->fields, "");
}

TEST_F(ConfidentialTerms, let_every_payee_recompute_from_what_it_may_read) {
  const std::string settlement = record_creating(ledger::event_key(event_));
  for (const std::string name : {"provider", "vendor-b", "merchant"}) {
    SCOPED_TRACE(name);
    ledger::RecordedEvent event = ledger::read_event(visible_effects(settlement, name)).value();
    EXPECT_EQ(event.nodes.size(), name == "provider" ? 2U : 4U);
    ledger::GatheredAgreements gathered;
    for (const auto& [id, version] : ledger::versions_needed(event)) {
      const std::string key = id == agreement_ ? terms() : ledger::agreement_key(id, version);
      ASSERT_EQ(get("/v1/subjects/" + key, name).status, 200);
      gathered.states[id] = *chain.read<ledger::proto::AgreementState>(ledger::agreement_key(id));
      gathered.versions[{id, version}] = chain.read<ledger::proto::AgreementVersionState>(key)->terms();
    }
    const auto computed = ledger::recompute(event, gathered);
    ASSERT_TRUE(computed) << computed.error().detail;
    EXPECT_TRUE(ledger::check_income(*computed, chain.oid(name), income_in(settlement, name)));
    EXPECT_FALSE(ledger::check_income(*computed, chain.oid(name), {}));
    EXPECT_TRUE(ledger::check_refunds(event, gathered, std::vector<std::int64_t>{10'000}, chain.oid(name),
                                      {{0, income_in("/v1/records/" + refund_, name)}}));
    event.nodes["0"].mutable_lines(0)->set_amount_minor(10'001);
    EXPECT_FALSE(ledger::recompute(event, gathered));
  }
}

TEST_F(ConfidentialTerms, are_not_quoted_in_errors_for_outsiders) {
  const made::RecordSpec order = chain.order_spec("buyer", sale_.listing, 100'000, 1, 1, made::kDay_s);
  EXPECT_EQ(outcome(dry_run(order, "buyer"), "code"), "E_OK");
  EXPECT_EQ(outcome(dry_run(chain.order_spec("buyer", sale_.listing, 100'000, 2, 1, made::kDay_s), "buyer"),
                    "detail"),
            "the current price version is 1, not 2");

  const std::string remote = admitted("remote", 501, "exchange-2");
  ledger::RevenueAgreement next = made::all_to(chain.oid("vendor-b"));
  next.steps.insert(next.steps.begin(), {royalties({source_}), ledger::FixedStep{remote, 1}});
  const made::RecordSpec sign =
      chain.sign_spec(chain.sign_body(chain.ordered(sale_, "buyer"), {100'000}), "provider", "buyer");
  chain.must(made::confidential(second_version("vendor-b", next)));
  EXPECT_NE(outcome(dry_run(sign, "regulator"), "detail").find(remote), std::string::npos);
  for (const Reply& reply : {dry_run(sign, "buyer"), post("/v1/records", chain.envelope({sign})->bytes())}) {
    EXPECT_EQ(outcome(reply, "code"), "E_CROSS_EXCHANGE");
    EXPECT_EQ(reply.body.find(remote), std::string::npos);
  }
  EXPECT_EQ(ledger::without_terms(ledger::error(ledger::Code::E_AMOUNT, "tier counter fee"))
                .detail.text()
                .find("fee"),
            std::string::npos);
}

TEST_F(ConfidentialTerms, cannot_be_probed_with_a_new_version_or_an_expectation) {
  EXPECT_EQ(dry_run(second_version("buyer", made::all_to(chain.oid("buyer"))), "buyer").code(),
            "E_NOT_PARTY");
  EXPECT_EQ(dry_run(second_version("vendor-b", made::all_to(chain.oid("vendor-b"))), "vendor-b").status, 200);

  const ledger::ShortId order = chain.ordered(sale_, "buyer");
  for (const std::string& guess : {partner_, chain.oid("auditor")}) {
    made::RecordSpec sign = chain.sign_spec(chain.sign_body(order, {100'000}), "provider", "buyer");
    sign.expects[ledger::org_key(guess)] = 999;
    EXPECT_EQ(chain.submit_name(sign), "E_REF");
  }
}

TEST_F(ConfidentialTerms, of_a_later_version_are_hidden_from_a_former_party) {
  ledger::RevenueAgreement next = made::all_to(chain.oid("vendor-b"));
  next.steps.insert(next.steps.begin(), royalties({source_}));
  chain.must(made::confidential(second_version("vendor-b", next)));
  EXPECT_EQ(readers("/v1/subjects/" + ledger::terms_key(agreement_, 2)), "vendor-b merchant regulator ");
  EXPECT_EQ(readers("/v1/subjects/" + ledger::counter_key(agreement_, "fee")), "vendor-b regulator ");
  EXPECT_EQ(get("/v1/subjects/" + terms(), "partner").status, 200);
}

TEST_F(ConfidentialTerms, are_served_to_the_holder_and_the_listing_exchange) {
  const made::OnSale other = chain.put_on_sale("provider", "maps", 1, made::all_to(chain.oid("provider")));
  chain.advance_ms(1'000);
  chain.must(made::confidential(chain.by_cdos(
      made::kAgreement,
      chain.version_body(other.agreement, other.product, 2, made::all_to(chain.oid("vendor-b"))),
      {"provider", "vendor-b"})));
  EXPECT_EQ(readers("/v1/subjects/" + ledger::terms_key(other.agreement, 2)),
            "provider vendor-b exchange regulator ");
}

TEST_F(ConfidentialTerms, hide_the_split_by_role_in_market_lines) {
  const auto lines = [&](const std::string& name) {
    return get("/v1/market/lines?figure=sales&role=provider", name).json().at("subjects").as_array().size();
  };
  EXPECT_EQ(lines("merchant"), 1U);
  EXPECT_EQ(lines("provider"), 0U);
}

}  // namespace
}  // namespace circula::node
