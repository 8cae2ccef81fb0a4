// Each condition under which a connector admits a recipient (docs/reference/connector.md, "Entitlements").
#include "ledger/entitlements.h"

#include <fmt/ranges.h>

#include "tests/ledger/duty_records.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/lending_records.h"
#include "tests/ledger/security/personal_market.h"
#include "tests/ledger/sharing/sharing_fixture.h"
#include "tests/ledger/usage_records.h"

namespace circula::ledger::testing {
namespace {

Entitlements entitlements_at(TestChain& chain, Seconds time_s, const std::vector<SubjectKey>& subjects,
                             const std::vector<PublicKey>& keys = {}) {
  const auto read = [&](const SubjectKey& key) { return chain.ledger().subject(key); };
  return find_entitlements(chain.genesis(), read, ledger_ms(time_s), subjects, keys).value();
}

// "FILES/API": for each, the refusal's code or the milestones. `later_s` passes without a block.
std::string entitled(DealChain& chain, const SubjectKey& key, Seconds later_s = 0) {
  const auto found = entitlements_at(chain, chain.now_s() + later_s, {key}).subjects.at(0);
  if (!found) return std::string(name(found.error().code));
  const auto text = [](const Result<Permission>& permission) {
    if (permission) return fmt::format("{}", permission->milestones);
    return permission.error().code == Code::E_SCOPE_EXCEEDS ? "-"
                                                            : std::string(name(permission.error().code));
  };
  return text(found->files) + "/" + text(found->api);
}

class Entitled : public ::testing::Test {
 protected:
  Entitled() { chain.fund("buyer", 1'000'000); }

  // The milestones are due every 10 days, and the licence lasts 365.
  void sign(const std::vector<std::int64_t>& milestones,
            const std::function<void(proto::LicenceTerms&)>& alter = {}) {
    proto::Contract body = chain.sign_body(
        chain.ordered(sale, "buyer", static_cast<std::uint32_t>(milestones.size())), milestones);
    if (alter) alter(*body.mutable_sign()->mutable_licence());
    id = chain.made_by(chain.sign_spec(body, "provider", "buyer"));
  }
  static void add_api(proto::LicenceTerms& terms) { terms.add_modes(proto::DELIVERY_MODE_API); }
  void hold(std::uint32_t n, std::int64_t amount_minor = 1'000) {
    chain.must(chain.hold_spec("buyer", id, n, amount_minor));
  }
  void deliver(std::uint32_t n) {
    hold(n);
    chain.deliver("provider", id, n);
  }
  std::string now(Seconds later_s = 0) { return entitled(chain, contract_key(id), later_s); }
  Permission api() {
    return entitlements_at(chain, chain.now_s(), {contract_key(id)}).subjects.at(0).value().api.value();
  }

  TradeChain chain{TestChain::Options{.rules = TestChain::rules_from(3)}};
  OnSale sale = chain.put_on_sale("provider", "roads", 1'000, all_to(chain.oid("provider")));
  ShortId id{};
};

TEST_F(Entitled, to_a_file_from_its_complete_delivery_until_the_licence_ends) {
  sign({1'000, 1'000});
  EXPECT_EQ(now(), "E_NOT_FUNDED/-");
  hold(1);
  EXPECT_EQ(now(), "E_NOT_DELIVERED/-");
  chain.must(chain.start_spec("provider", id, 1));
  EXPECT_EQ(now(), "E_NOT_DELIVERED/-");
  chain.must(chain.complete_spec("provider", id, 1));
  EXPECT_EQ(now(), "[1]/-");
  chain.must(chain.accept_spec("buyer", id, 1));
  EXPECT_EQ(now(), "[1]/-");
  chain.must(chain.exchange_settle_spec("exchange", id, 1, 1'000));
  deliver(2);
  const Seconds left_s = chain.read<proto::LicenceState>(licence_key(id))->terms().to_s() - chain.now_s();
  EXPECT_EQ(now(left_s - 1), "[1, 2]/-");
  EXPECT_EQ(now(left_s), "E_LICENCE_INACTIVE/-");

  const Entitlement found = entitlements_at(chain, chain.now_s(), {contract_key(id)}).subjects.at(0).value();
  EXPECT_EQ(found.provider, chain.oid("provider"));
  EXPECT_EQ(found.recipient, chain.oid("buyer"));
  EXPECT_EQ(found.title, object_text(ObjectKind::kProduct, sale.product));
  EXPECT_EQ(found.title_version, 1U);
  EXPECT_EQ(found.files->end_s, chain.now_s() + left_s);
}

TEST_F(Entitled, to_nothing_between_a_rejection_and_the_redelivery) {
  sign({1'000}, add_api);
  deliver(1);
  chain.must(chain.reject_spec("buyer", id, 1));
  EXPECT_EQ(now(), "E_NOT_DELIVERED/E_NOT_DELIVERED");
  chain.deliver("provider", id, 1);
  EXPECT_EQ(now(), "[1]/[1]");
}

TEST_F(Entitled, to_nothing_under_a_freeze_or_a_recall_of_a_source) {
  sign({1'000}, add_api);
  deliver(1);
  const ShortId order = chain.made_by(plain_freeze_spec(id_text(sale.product)));
  EXPECT_EQ(now(), "E_FROZEN/E_FROZEN");
  chain.must(lifting_spec(order));
  EXPECT_EQ(now(), "[1]/[1]");
  chain.must(recall_spec(only_input(chain, sale)));
  EXPECT_EQ(now(), "E_FROZEN/E_FROZEN");
}

TEST_F(Entitled, to_nothing_while_either_side_is_suspended) {
  sign({1'000});
  deliver(1);
  for (const char* side : {"buyer", "provider"}) {
    chain.must(spec("regulator", kOrg, suspension(chain.oid(side))));
    EXPECT_EQ(now(), "E_ORG_SUSPENDED/-") << side;
    chain.must(spec("regulator", kOrg, reinstatement(chain.oid(side))));
    EXPECT_EQ(now(), "[1]/-") << side;
  }
}

TEST_F(Entitled, to_nothing_under_terms_that_a_connector_cannot_enforce) {
  sign({1'000}, [](proto::LicenceTerms& terms) { terms.set_uses_max(5); });
  deliver(1);
  EXPECT_EQ(now(), "E_TERMS/-");
  sign({1'000}, [](proto::LicenceTerms& terms) { terms.set_modes(0, proto::DELIVERY_MODE_SANDBOX); });
  EXPECT_EQ(now(), "-/-");
  sign({1'000}, [](proto::LicenceTerms& terms) { terms.set_modes(0, proto::DELIVERY_MODE_REPORT); });
  EXPECT_EQ(now(), "E_NOT_FUNDED/-");
  EXPECT_EQ(entitled(chain, contract_key(sale.product)), "E_NOT_FOUND");
}

TEST_F(Entitled, to_an_api_at_a_fixed_price_until_a_milestone_is_unpaid_or_terminated) {
  sign({1'000, 1'000, 1'000}, add_api);
  deliver(1);
  const Seconds due_s = chain.milestone(id, 2).due_s();
  EXPECT_EQ(api().end_s, due_s);
  EXPECT_EQ(now(due_s - chain.now_s() - 1), "[1]/[1]");
  EXPECT_EQ(now(due_s - chain.now_s()), "[1]/E_NOT_FUNDED");
  hold(2);
  EXPECT_EQ(api().end_s, chain.milestone(id, 3).due_s());
  const RecordSpec delivery = chain.start_spec("provider", id, 2);
  chain.must(delivery);
  auto abandonment = parse_canonical<proto::Delivery>(delivery.body).value();
  abandonment.mutable_terminate();
  chain.must(chain.delivery_spec("provider", abandonment));
  EXPECT_EQ(now(), "[1]/E_LICENCE_INACTIVE");
}

TEST_F(Entitled, to_a_metered_api_only_in_a_month_that_has_started) {
  sale = metered_sale(chain, all_to(chain.oid("provider")), tariff_with({{10, 0}, {1'000, 10'000'000}}));
  id = chain.made_by(chain.sign_spec(monthly_sign_body(chain, sale, {1'000, 1'000}), "provider", "buyer"));
  EXPECT_EQ(now(), "-/E_NOT_FUNDED");
  hold(1);
  EXPECT_EQ(now(), "-/E_NOT_DELIVERED");
  chain.must(count_spec("provider", id, 1, 42));
  EXPECT_EQ(now(), "-/[1]");
  EXPECT_EQ(api().units_max, 110U);
  EXPECT_EQ(api().units, 42U);
  const Seconds left_s = month_around(chain.now_s()).to - chain.now_s();
  EXPECT_EQ(api().end_s, chain.now_s() + left_s);
  EXPECT_EQ(now(left_s), "-/E_NOT_FUNDED");
  hold(2);
  EXPECT_EQ(now(left_s), "-/E_NOT_DELIVERED");
}

TEST_F(Entitled, under_a_standalone_licence_while_it_runs_and_the_title_is_not_frozen) {
  proto::Licence body = licence_body(chain, sale.product, "merchant");
  body.mutable_grant()->mutable_terms()->set_from_s(chain.now_s() + 60);
  const ShortId grant = chain.made_by(spec("provider.cdo", kLicence, body, {"merchant.cdo"}));
  const SubjectKey key = grant_key(grant);
  EXPECT_EQ(entitled(chain, key), "E_LICENCE_INACTIVE/-");
  chain.advance_ms(60'000);
  EXPECT_EQ(entitled(chain, key), "[]/-");
  EXPECT_EQ(entitled(chain, key, body.grant().terms().to_s() - chain.now_s()), "E_LICENCE_INACTIVE/-");
  const ShortId order = chain.made_by(plain_freeze_spec(id_text(sale.product)));
  EXPECT_EQ(entitled(chain, key), "E_FROZEN/-");
  chain.must(lifting_spec(order));
  chain.must(spec("provider.cdo", kLicence, taken_back_body(grant)));
  EXPECT_EQ(entitled(chain, key), "E_LICENCE_INACTIVE/-");
}

TEST_F(Entitled, with_any_active_key_except_an_audit_key) {
  const auto key = [&](const std::string& key_name, Seconds later_s = 0) {
    const auto found =
        entitlements_at(chain, chain.now_s() + later_s, {}, {chain.key(key_name).public_key()}).keys.at(0);
    return found ? chain.name_of(found->oid) : std::string(name(found.error().code));
  };
  EXPECT_EQ(key("buyer.cdo"), "buyer");
  EXPECT_EQ(key("buyer.script"), "E_KEY_UNKNOWN");
  proto::Key brief = addition(chain, "buyer.script", chain.oid("buyer"), proto::KEY_USAGE_SYSTEM);
  brief.mutable_add()->set_not_after_s(chain.now_s() + 600);
  chain.must(spec("buyer", kKey, brief));
  EXPECT_EQ(key("buyer.script"), "buyer");
  EXPECT_EQ(key("buyer.script", 600), "E_KEY_EXPIRED");
  chain.must(spec("buyer", kKey, revocation(chain, "buyer.script")));
  EXPECT_EQ(key("buyer.script"), "E_KEY_REVOKED");
  chain.must(
      spec("buyer", kKey, addition(chain, "buyer.reader", chain.oid("buyer"), proto::KEY_USAGE_AUDIT)));
  EXPECT_EQ(key("buyer.reader"), "E_ROLE");
}

class EntitledToPersonalData : public PersonalMarket {};

TEST_F(EntitledToPersonalData, only_while_its_lawful_basis_stands) {
  const OnSale sale = personal_offer();
  chain.must(risk(sale.product));
  chain.fund("buyer", 1'000);
  const ShortId contract = chain.signed_contract(sale, "provider", "buyer", {1'000});
  chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
  chain.deliver("provider", contract, 1);
  const ShortId grant = chain.made_by(
      with(spec("provider", kLicence, licence_body(chain, sale.product, "buyer")), {"provider", "buyer"}));
  EXPECT_EQ(entitled(chain, contract_key(contract)), "[1]/-");
  EXPECT_EQ(entitled(chain, grant_key(grant)), "[]/-");
  revoke_basis(asset);
  EXPECT_EQ(entitled(chain, contract_key(contract)), "E_NO_BASIS/-");
  EXPECT_EQ(entitled(chain, grant_key(grant)), "E_NO_BASIS/-");
}

class EntitledToSharedData : public SharingFixture {};

TEST_F(EntitledToSharedData, from_its_provision_for_as_long_as_the_grant_lasts) {
  const ShortId entry = published_entry(chain, "department", entry_content("A"));
  const Seconds to_s = chain.now_s() + 9'000;
  const ShortId id = chain.made_by(share_spec("tax", share_request_body(entry, to_s)));
  const SubjectKey key = share_key(id);
  EXPECT_EQ(entitled(chain, key), "-/E_LICENCE_INACTIVE");
  for (const auto& [operation, expected] : {std::pair("grant", "-/E_NOT_DELIVERED"),
                                            {"provided", "-/[]"},
                                            {"suspend", "-/E_LICENCE_INACTIVE"},
                                            {"resume", "-/[]"}}) {
    ASSERT_EQ(act("department", operation, id), "E_OK");
    EXPECT_EQ(entitled(chain, key), expected) << operation;
  }
  EXPECT_EQ(entitled(chain, key, to_s - chain.now_s()), "-/E_LICENCE_INACTIVE");
  revoke_credential("tax");
  EXPECT_EQ(entitled(chain, key), "-/E_CRED");
  chain.must(department_credential_spec(chain.oid("tax")));
  ASSERT_EQ(act("tax", "end", id), "E_OK");
  EXPECT_EQ(entitled(chain, key), "-/E_LICENCE_INACTIVE");
}

}  // namespace
}  // namespace circula::ledger::testing
