// The same records on a chain of rules 1 and on one of rules 2, which read codes as their standards write them.
#include <gtest/gtest.h>

#include "ledger/format/membership.h"
#include "ledger/values/certificate_number.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {
namespace {

struct ByRules {
  std::string rules_1;
  std::string rules_2;
  friend bool operator==(const ByRules&, const ByRules&) = default;
};
void PrintTo(const ByRules& outcomes, std::ostream* out) {
  *out << outcomes.rules_1 << ", then " << outcomes.rules_2;
}

// What `play` answers on a new chain of each of the rules.
template <class Play>
ByRules play(TestChain::Options options, const Play& play) {
  const auto on = [&](std::uint32_t rules) -> std::string {
    options.rules = rules;
    TradeChain chain(options);
    return play(chain);
  };
  return {on(1), on(2)};
}

ByRules suspended_by_regulator_of(const std::string& region, const std::string& industry) {
  return play({.scopes = {{"provider", {"350203", "I6421"}}, {"regulator", {region, industry}}}},
              [](TradeChain& chain) {
                return outcome(chain, spec("regulator", kOrg, suspension(chain.oid("provider"))));
              });
}

TEST(CodesByRules, a_regulator_supervises_what_lies_in_its_region_and_industry) {
  EXPECT_EQ(suspended_by_regulator_of("35", "I"), (ByRules{"E_OK", "E_OK"}));
  EXPECT_EQ(suspended_by_regulator_of("350000", ""), (ByRules{"E_SCOPE", "E_OK"}));
  EXPECT_EQ(suspended_by_regulator_of("350200000000", "I6400"), (ByRules{"E_SCOPE", "E_OK"}));
  EXPECT_EQ(suspended_by_regulator_of("350100", ""), (ByRules{"E_SCOPE", "E_SCOPE"}));
  EXPECT_EQ(suspended_by_regulator_of("", "J"), (ByRules{"E_SCOPE", "E_SCOPE"}));
}

// It may not change them, and could never say anything new of itself again.
TEST(CodesByRules, a_regulator_keeps_the_codes_that_it_was_founded_with) {
  TestChain chain({.rules = 1, .scopes = {{"regulator", {"", "A64"}}, {"provider", {"", "A64"}}}});
  proto::Org body;
  const auto renamed = [&](const std::string& name, const std::string& industry) {
    body.mutable_update()->set_oid(chain.oid(name));
    body.mutable_update()->mutable_profile()->set_name(name + " anew");
    body.mutable_update()->mutable_profile()->set_industry(industry);
    return chain.submit(spec(name, kOrg, body)).code;
  };
  chain.configure(with_rules(chain.genesis().configuration(), chain.signed_rules({"exchange"})));
  EXPECT_EQ(renamed("regulator", "A64"), Code::E_OK);
  EXPECT_EQ(renamed("provider", "A64"), Code::E_OK);
  EXPECT_EQ(renamed("provider", "A65"), Code::E_FORMAT);
}

TEST(CodesByRules, genesis_is_judged_by_its_own) {
  const auto founded = [](std::uint32_t rules, const std::string& region, const std::string& industry) {
    try {
      const TestChain chain({.rules = rules, .scopes = {{"provider", {region, industry}}}});
      return true;
    } catch (const std::runtime_error&) {
      return false;
    }
  };
  EXPECT_FALSE(founded(1, "", "6421"));
  EXPECT_TRUE(founded(2, "", "6421"));
  EXPECT_TRUE(founded(1, "", "A64"));
  EXPECT_FALSE(founded(2, "", "A64"));
  EXPECT_TRUE(founded(1, "000000", ""));
  EXPECT_FALSE(founded(2, "000000", ""));
}

TEST(CodesByRules, genesis_appoints_banks_for_currencies_of_its_own) {
  const auto founded = [](std::uint32_t rules, const std::string& currency) {
    const TestChain chain({.rules = rules});
    proto::Genesis message = chain.genesis().message();
    message.mutable_settlement_banks(0)->set_currency(currency);
    const auto genesis = Genesis::decode(serialise_canonical(message));
    return genesis ? Code::E_OK : genesis.error().code;
  };
  EXPECT_EQ(founded(1, "BGN"), Code::E_OK);
  EXPECT_EQ(founded(2, "BGN"), Code::E_CURRENCY);
  EXPECT_EQ(founded(1, "XCG"), Code::E_CURRENCY);
  EXPECT_EQ(founded(2, "XCG"), Code::E_OK);
}

TEST(CodesByRules, members_and_assets_have_industries_with_or_without_their_section) {
  const auto admitted = [](const std::string& industry) {
    return play({}, [&](TradeChain& chain) {
      proto::Org body = registration(chain, "newcomer", test_oid(700));
      body.mutable_register_()->mutable_profile()->set_industry(industry);
      return outcome(chain, spec("exchange", kOrg, body));
    });
  };
  EXPECT_EQ(admitted("I64"), (ByRules{"E_OK", "E_OK"}));
  EXPECT_EQ(admitted("64"), (ByRules{"E_FORMAT", "E_OK"}));
  EXPECT_EQ(admitted("A64"), (ByRules{"E_OK", "E_FORMAT"}));

  const auto described = [](const std::string& industry) {
    return play({}, [&](TradeChain& chain) {
      proto::AssetRegister body = asset_body("Bus GPS");
      body.mutable_description()->set_industry(industry);
      return outcome(chain, spec("provider.cdo", kAssetRegister, body));
    });
  };
  EXPECT_EQ(described("6421"), (ByRules{"E_FORMAT", "E_OK"}));
  EXPECT_EQ(described("A64"), (ByRules{"E_OK", "E_FORMAT"}));
}

TEST(CodesByRules, agreements_and_prices_begin_in_currencies_of_the_list) {
  const auto agreed = [](const std::string& currency) {
    return play({}, [&](TradeChain& chain) {
      const ShortId asset = chain.product("provider", "Bus GPS");
      proto::Agreement body = chain.agreement_body(asset, all_to(chain.oid("provider")));
      body.mutable_register_()->set_currency(currency);
      return outcome(chain, chain.by_cdos(kAgreement, body, {"provider"}));
    });
  };
  EXPECT_EQ(agreed("CNY"), (ByRules{"E_OK", "E_OK"}));
  EXPECT_EQ(agreed("BGN"), (ByRules{"E_OK", "E_CURRENCY"}));
  EXPECT_EQ(agreed("ZWG"), (ByRules{"E_CURRENCY", "E_OK"}));

  const auto sold_for = [](const std::string& currency) {
    return play({}, [&](TradeChain& chain) {
      const ShortId asset = chain.product("provider", "Bus GPS");
      proto::Rights body = transfer_body(chain, asset, "provider", {{"vendor-b", 1}}, 1);
      body.mutable_transfer()->set_price_minor(1);
      body.mutable_transfer()->set_currency(currency);
      return outcome(chain, chain.by_cdos(kRights, body, {"provider", "vendor-b"}));
    });
  };
  EXPECT_EQ(sold_for("ANG"), (ByRules{"E_OK", "E_CURRENCY"}));
  EXPECT_EQ(sold_for("XCG"), (ByRules{"E_CURRENCY", "E_OK"}));
}

TEST(CodesByRules, an_agreement_goes_on_in_a_currency_that_has_left_the_list) {
  DealChain chain({.rules = 1});
  const ShortId asset = chain.product("provider", "Bus GPS");
  const RevenueAgreement terms = all_to(chain.oid("provider"));
  proto::Agreement body = chain.agreement_body(asset, terms);
  body.mutable_register_()->set_currency("BGN");
  const RecordSpec first = chain.by_cdos(kAgreement, body, {"provider"});
  const ShortId agreement = ShortId::from(chain.submit_for_id(first).view().first(ShortId::kSize));
  chain.step_to_rules_2();
  chain.advance_ms(1'000);

  body = chain.version_body(agreement, asset, 2, terms);
  EXPECT_EQ(outcome(chain, chain.by_cdos(kAgreement, body, {"provider"})), "E_CURRENCY") << "in CNY";
  body.mutable_register_()->set_currency("BGN");
  EXPECT_EQ(outcome(chain, chain.by_cdos(kAgreement, body, {"provider"})), "E_OK");
  proto::Contract deal = chain.contract_body("provider", "buyer", asset, agreement, {1'000});
  deal.mutable_report()->set_currency("BGN");
  deal.mutable_report()->set_agreement_version(2);
  const ShortId contract = chain.report(deal);
  (void)chain.settle("provider", "buyer", contract, 1, 1'000);
  EXPECT_EQ(chain.income("provider", "BGN"), 1'000);
}

// Signs a contract whose licence is for `region`, for an order that is for Siming in Xiamen.
ByRules signed_for(const std::string& region) {
  return play({}, [&](TradeChain& chain) {
    const OnSale sale = chain.put_on_sale("provider", "Bus index", 1'000, all_to(chain.oid("provider")));
    proto::Order place;
    const RecordSpec usual = chain.order_spec("buyer", sale.listing, 1'000, 1, 1, kDay_s);
    if (!place.ParseFromArray(usual.body.data(), static_cast<int>(usual.body.size()))) return std::string();
    place.mutable_place()->set_territory("350203");
    const ShortId order = chain.made_by(spec("buyer.finance", kOrder, place));
    chain.must(chain.order_accept_spec("provider", order));
    proto::Contract body = chain.sign_body(order, {1'000});
    body.mutable_sign()->mutable_licence()->clear_territory();
    body.mutable_sign()->mutable_licence()->add_territory(region);
    return outcome(chain, chain.sign_spec(body, "provider", "buyer"));
  });
}

TEST(CodesByRules, a_licence_covers_the_places_in_its_regions) {
  EXPECT_EQ(signed_for("3502"), (ByRules{"E_OK", "E_OK"}));
  EXPECT_EQ(signed_for("350200"), (ByRules{"E_SCOPE_EXCEEDS", "E_OK"}));
  EXPECT_EQ(signed_for("350100"), (ByRules{"E_SCOPE_EXCEEDS", "E_SCOPE_EXCEEDS"}));
}

// The numbers of two sales, one after the other.
std::vector<CertificateNumber> trade_certificates(std::uint32_t rules) {
  TradeChain chain({.rules = rules});
  const OnSale sale = chain.put_on_sale("provider", "Bus index", 1'000, all_to(chain.oid("provider")));
  chain.fund("buyer", 2'000);
  std::vector<CertificateNumber> numbers;
  for (int deal = 0; deal < 2; ++deal) {
    const ShortId contract = chain.signed_contract(sale, "provider", "buyer", {1'000});
    (void)chain.settle_whole("provider", "buyer", contract, 1, 1'000);
    const std::string number = chain.milestone(contract, 1).trade_certificate();
    EXPECT_TRUE(chain.read<proto::TradeCertificateState>(trade_certificate_key(number))) << number;
    EXPECT_TRUE(is_subject_key(trade_certificate_key(number))) << number;
    numbers.push_back(parse_certificate_number(number).value());
  }
  return numbers;
}

TEST(CodesByRules, numbers_of_trade_certificates_can_be_counted_up_under_rules_1_only) {
  const auto counted = trade_certificates(1);
  EXPECT_EQ(counted[0].serial, 1U);
  EXPECT_EQ(counted[1].serial, 2U);
  EXPECT_EQ(counted[0].mark + counted[1].mark, "");
  const auto marked = trade_certificates(2);
  EXPECT_EQ(marked[0].serial, 1U);
  EXPECT_EQ(marked[1].serial, 2U);
  EXPECT_EQ(marked[0].mark.size(), 6U);
  EXPECT_EQ(marked[1].mark.size(), 6U);
  EXPECT_NE(marked[0].mark, marked[1].mark);
  const auto longer = trade_certificates(3);
  ASSERT_EQ(longer[0].mark.size(), 13U);
  EXPECT_NE(longer[0].mark.substr(6), longer[1].mark.substr(6));
}

}  // namespace
}  // namespace circula::ledger::testing
