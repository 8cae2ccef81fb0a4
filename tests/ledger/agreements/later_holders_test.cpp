// A holder tries to keep a title's income by registering a claim to all of it before the title changes hands.
#include <gtest/gtest.h>

#include "ledger/agreements/agreement.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/chain_terms.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/duty_records.h"
#include "tests/ledger/lending_records.h"
#include "tests/ledger/pledge_records.h"
#include "tests/ledger/security_records.h"
#include "tests/ledger/trade_records.h"

namespace circula::ledger::testing {
namespace {

class LaterHolders : public ::testing::Test {
 protected:
  void TearDown() override { EXPECT_EQ(findings_in(chain), ""); }

  // The next version, which starts now.
  RecordSpec version(const std::string& holder, bool with_claim) {
    chain.advance_ms(1000);
    RevenueAgreement terms = all_to(chain.oid(holder));
    if (with_claim)
      terms.steps.insert(terms.steps.begin(),
                         RecoupStep{"sham", chain.oid(holder), 1'000'000, 1'000'000'000});
    const int versions = chain.read<proto::AgreementState>(agreement_key(agreement))->versions_size();
    return chain.by_cdos(kAgreement, chain.version_body(agreement, title, versions + 1U, terms), {holder});
  }
  std::string submit(const RecordSpec& record, const std::vector<std::string>& cosigners = {}) {
    return chain.submit_name(also_signed_by(record, cosigners));
  }
  RecordSpec transfer(const std::string& from, const std::string& to, std::uint32_t ppm) {
    return chain.by_cdos(kRights, transfer_body(chain, title, from, {{to, ppm}}, ppm), {from, to});
  }
  RecordSpec ending() {
    chain.advance_ms(1000);
    proto::Agreement body;
    body.mutable_end()->set_agreement(id_text(agreement));
    return chain.by_cdos(kAgreement, body, {"provider"});
  }
  ShortId index() {
    const ShortId id =
        chain.made_by(spec("provider.cdo", kProduct, product_body(description("index", {of_asset(title)}))));
    chain.certify(id, "provider");
    return id;
  }
  RecordSpec sale_of(const ShortId& product) {
    RecordSpec draft =
        chain.by_cdos(kRights, transfer_body(chain, product, "provider", {{"buyer", 1'000'000}}, 1'000'000),
                      {"provider", "buyer"});
    draft.created_at_ms = static_cast<std::int64_t>(chain.time_ms());
    return draft;
  }
  RecordSpec pledge(const std::string& holder, std::uint32_t ppm) {
    accredit(chain, "merchant");
    chain.must(spec("merchant", kRecordAttest, valuation_body(title, chain.oid(holder)), {holder}));
    return spec(holder + ".cdo", kRecordPledge,
                pledge_open_body(title, ppm, chain.oid("bank"), chain.now_s() + kDay), {"bank", "registrar"});
  }

  TradeChain chain{
      TestChain::Options{.rules = TestChain::rules_from(3), .scopes = {{"bank", {"350200", ""}}}}};
  ShortId title = chain.product("provider", "Bus GPS");
  ShortId agreement = chain.agree("provider", title, all_to(chain.oid("provider")));
};

TEST_F(LaterHolders, regulator_signs_during_a_freeze) {
  chain.must(plain_freeze_spec(id_text(title)));
  EXPECT_EQ(submit(version("provider", true)), "E_FROZEN");
  EXPECT_EQ(submit(version("provider", true), {"regulator"}), "E_OK");
}

TEST_F(LaterHolders, lender_signs_during_a_pledge) {
  chain.must(pledge("provider", 1'000'000));
  EXPECT_EQ(submit(version("provider", true)), "E_ENCUMBERED");
  EXPECT_EQ(submit(version("provider", true), {"bank"}), "E_OK");
}

TEST_F(LaterHolders, recipient_signs_during_a_pending_transfer) {
  chain.must(transfer("provider", "buyer", 1'000'000));
  EXPECT_EQ(submit(version("provider", true)), "E_COSIGN");
  EXPECT_EQ(submit(version("provider", true), {"buyer.cdo"}), "E_OK");
}

TEST_F(LaterHolders, version_cannot_overtake_a_signed_draft) {
  for (RecordSpec draft : {pledge("provider", 1), with_registrar(chain, transfer("provider", "buyer", 1))}) {
    draft.created_at_ms = static_cast<std::int64_t>(chain.time_ms());
    ASSERT_EQ(submit(version("provider", true), {"bank"}), "E_OK");
    EXPECT_EQ(submit(draft), "E_CONFLICT");
    draft.created_at_ms = static_cast<std::int64_t>(chain.time_ms());
    EXPECT_EQ(submit(draft), "E_OK");
  }
}

TEST_F(LaterHolders, product_change_cannot_overtake_a_signed_draft) {
  for (const bool retires : {false, true}) {
    const ShortId product = index();
    const RecordSpec draft = with_registrar(chain, sale_of(product));
    chain.advance_ms(2000);
    chain.must(spec(
        "provider.cdo", kProduct,
        retires ? retire_body(product) : version_body(product, 2, description("next", {of_asset(title)}))));
    EXPECT_EQ(submit(draft), "E_CONFLICT");
    EXPECT_EQ(submit(with_registrar(chain, sale_of(product))), "E_OK");
  }
}

TEST_F(LaterHolders, recipient_signs_an_exclusive_licence_during_a_pending_transfer) {
  chain.must(transfer("provider", "buyer", 1'000'000));
  proto::Licence body = licence_body(chain, title, "merchant");
  body.mutable_grant()->mutable_terms()->set_exclusivity(proto::EXCLUSIVITY_EXCLUSIVE);
  const RecordSpec licence = spec("provider.cdo", kLicence, body, {"merchant.cdo"});
  EXPECT_EQ(submit(licence), "E_COSIGN");
  EXPECT_EQ(submit(licence, {"buyer.cdo"}), "E_OK");
}

TEST_F(LaterHolders, exclusive_licence_cannot_overtake_a_signed_draft) {
  const RecordSpec draft = with_registrar(chain, sale_of(title));
  chain.advance_ms(2000);
  proto::Licence body = licence_body(chain, title, "merchant");
  body.mutable_grant()->mutable_terms()->set_exclusivity(proto::EXCLUSIVITY_SOLE);
  body.mutable_grant()->mutable_terms()->set_acts(0, proto::LICENCE_ACT_VIEW);
  body.mutable_grant()->mutable_terms()->mutable_acts()->Truncate(1);
  chain.must(spec("provider.cdo", kLicence, body, {"merchant.cdo"}));
  EXPECT_EQ(submit(draft), "E_CONFLICT");
  EXPECT_EQ(submit(with_registrar(chain, sale_of(title))), "E_OK");
}

TEST_F(LaterHolders, exclusive_licence_outdates_a_sale_of_right_u_even_if_right_o_has_moved) {
  proto::Rights body = transfer_body(chain, title, "provider", {{"buyer", 1'000'000}}, 1'000'000);
  body.mutable_transfer()->set_right(proto::RIGHT_KIND_USE);
  RecordSpec draft = with_registrar(chain, chain.by_cdos(kRights, body, {"provider", "buyer"}));
  draft.created_at_ms = static_cast<std::int64_t>(chain.time_ms());
  chain.advance_ms(2000);
  proto::Licence licence = licence_body(chain, title, "merchant");
  licence.mutable_grant()->mutable_terms()->set_exclusivity(proto::EXCLUSIVITY_EXCLUSIVE);
  chain.must(spec("provider.cdo", kLicence, licence, {"merchant.cdo"}));
  chain.must(with_registrar(chain, transfer("provider", "merchant", 1'000'000)));
  EXPECT_EQ(submit(draft), "E_CONFLICT");
}

TEST_F(LaterHolders, version_cannot_overtake_a_signed_enforcement) {
  const ShortId id = chain.made_by(pledge("provider", 1'000'000));
  chain.advance_ms(3 * kDayMs);
  const auto body =
      pledge_enforce_body(id, *chain.read<proto::PledgeState>(pledge_key(id)), chain.oid("buyer"));
  RecordSpec draft = spec("bank", kRecordPledge, body, {"provider.cdo", "buyer.cdo", "registrar"});
  draft.created_at_ms = static_cast<std::int64_t>(chain.time_ms());
  ASSERT_EQ(submit(version("provider", true), {"bank"}), "E_OK");
  EXPECT_EQ(submit(draft), "E_CONFLICT");
  draft.created_at_ms = static_cast<std::int64_t>(chain.time_ms());
  EXPECT_EQ(submit(draft), "E_OK");
}

TEST_F(LaterHolders, version_outdates_a_courts_sale_only_of_half_or_more) {
  chain.keep();
  for (const std::uint32_t ppm : {500'000U, 499'999U}) {
    chain.rewind();
    const ShortId id = chain.made_by(pledge("provider", ppm));
    chain.advance_ms(3 * kDayMs);
    auto body = pledge_enforce_body(id, *chain.read<proto::PledgeState>(pledge_key(id)), chain.oid("buyer"));
    body.mutable_enforce()->set_regulator(chain.oid("regulator"));
    RecordSpec draft = spec("bank", kRecordPledge, body, {"regulator", "buyer.cdo", "registrar"});
    draft.created_at_ms = static_cast<std::int64_t>(chain.time_ms());
    ASSERT_EQ(submit(version("provider", false), {"bank"}), "E_OK");
    EXPECT_EQ(submit(draft), ppm == 500'000 ? "E_CONFLICT" : "E_OK");
  }
}

TEST_F(LaterHolders, version_outdates_a_courts_sale_of_a_majority_in_parts) {
  const RecordSpec part = pledge("provider", 499'999);
  std::vector<RecordSpec> drafts;
  const ShortId ids[] = {chain.made_by(part), chain.made_by(part)};
  chain.advance_ms(3 * kDayMs);
  for (const ShortId& id : ids) {
    auto body = pledge_enforce_body(id, *chain.read<proto::PledgeState>(pledge_key(id)), chain.oid("buyer"));
    body.mutable_enforce()->set_regulator(chain.oid("regulator"));
    drafts.push_back(spec("bank", kRecordPledge, body, {"regulator", "buyer.cdo", "registrar"}));
    drafts.back().created_at_ms = static_cast<std::int64_t>(chain.time_ms());
  }
  ASSERT_EQ(submit(version("provider", true), {"bank"}), "E_OK");
  for (const RecordSpec& draft : drafts) EXPECT_EQ(submit(draft), "E_CONFLICT");
}

TEST_F(LaterHolders, version_outdates_the_rest_of_a_majority_after_its_seller_has_lost_it) {
  chain.must(with_registrar(chain, transfer("provider", "buyer", 450'000)));
  RecordSpec draft = with_registrar(chain, transfer("provider", "buyer", 450'000));
  draft.created_at_ms = static_cast<std::int64_t>(chain.time_ms());
  chain.must(version("provider", true));
  chain.must(with_registrar(chain, transfer("provider", "vendor-b", 100'000)));
  EXPECT_EQ(submit(draft), "E_CONFLICT");
}

TEST_F(LaterHolders, recipient_signs_a_retirement) {
  const ShortId product = index();
  chain.must(sale_of(product));
  const RecordSpec retirement = spec("provider.cdo", kProduct, retire_body(product));
  EXPECT_EQ(submit(retirement), "E_COSIGN");
  EXPECT_EQ(submit(retirement, {"buyer.cdo"}), "E_OK");
}

TEST_F(LaterHolders, regulator_and_lender_sign_the_end) {
  chain.must(pledge("provider", 1'000'000));
  chain.must(plain_freeze_spec(id_text(title)));
  EXPECT_EQ(submit(ending(), {"bank"}), "E_FROZEN");
  EXPECT_EQ(submit(ending(), {"regulator"}), "E_ENCUMBERED");
  EXPECT_EQ(submit(ending(), {"regulator", "bank"}), "E_OK");
}

TEST_F(LaterHolders, frozen_lender_consents_only_with_a_regulator) {
  chain.must(pledge("provider", 1'000'000));
  chain.must(plain_freeze_spec(chain.oid("bank")));
  EXPECT_EQ(submit(version("provider", true), {"bank"}), "E_FROZEN");
  EXPECT_EQ(submit(version("provider", true), {"bank", "regulator"}), "E_OK");
}

TEST_F(LaterHolders, frozen_creditor_drops_its_claim_only_with_a_regulator) {
  chain.must(version("provider", true));
  chain.must(plain_freeze_spec(chain.oid("provider")));
  EXPECT_EQ(submit(version("provider", false)), "E_FROZEN");
  EXPECT_EQ(submit(version("provider", false), {"regulator"}), "E_OK");
}

TEST_F(LaterHolders, majority_and_minority_cannot_block_each_other) {
  chain.must(with_registrar(chain, transfer("provider", "vendor-b", 499'999)));
  chain.must(pledge("vendor-b", 1));
  RecordSpec draft = transfer("vendor-b", "buyer", 1);
  chain.must(draft);
  draft.created_at_ms = static_cast<std::int64_t>(chain.time_ms());
  EXPECT_EQ(submit(version("provider", false)), "E_OK");
  EXPECT_EQ(submit(draft), "E_OK");
}

TEST_F(LaterHolders, regulator_removes_an_earlier_claim_for_the_custodian) {
  chain.must(version("provider", true));
  EXPECT_EQ(submit(with_registrar(chain, transfer("provider", "vendor-b", 1'000'000))), "E_OK");
  EXPECT_EQ(submit(version("vendor-b", false), {"regulator", "regulator.cdo"}), "E_COSIGN")
      << "without a freeze";
  proto::RegSeize seizure = seizure_body(chain, chain.made_by(plain_freeze_spec(id_text(title))));
  seizure.set_from(chain.oid("vendor-b"));
  chain.must(seizure_spec(seizure));
  EXPECT_EQ(submit(version("broker", false), {"regulator"}), "E_COSIGN");
  EXPECT_EQ(submit(version("broker", false), {"regulator", "regulator.cdo"}), "E_OK");
}

TEST_F(LaterHolders, regulator_adds_a_version_beyond_the_limit) {
  for (int number = 2; number <= kAgreementVersionsMax; ++number) chain.must(version("provider", false));
  chain.must(plain_freeze_spec(id_text(title)));
  EXPECT_EQ(submit(version("provider", false), {"regulator"}), "E_LIMIT");
  EXPECT_EQ(submit(version("provider", false), {"regulator", "regulator.cdo"}), "E_OK");
}

// "fujian" regulates the title and the bank, but not the provider.
class LaterHoldersInFujian : public LaterHolders {
 protected:
  LaterHoldersInFujian() {
    auto entry = chain.organisation_entry("fujian", test_oid(935), {proto::ORG_KIND_REGULATOR}, "");
    entry.mutable_profile()->set_region("350000");
    admit_by_resolution(chain, entry);
    proto::AssetRegister body = asset_body("Ferries");
    body.mutable_description()->set_region("350200");
    title = certified(chain, "provider", body);
    agreement = chain.agree("provider", title, all_to(chain.oid("provider")));
  }
  // Leaves "provider" with a claim, and "vendor-b" with right O.
  void sell_with_claim() {
    chain.must(version("provider", true));
    chain.must(with_registrar(chain, transfer("provider", "vendor-b", 1'000'000)));
  }
};

TEST_F(LaterHoldersInFujian, regulator_needs_its_superior_to_release_a_frozen_lenders_pledge) {
  const ShortId id = chain.made_by(pledge("provider", 1));
  chain.must(plain_freeze_spec(chain.oid("bank")));
  const RecordSpec release = spec("fujian", kRecordPledge, pledge_release_body(id, true));
  EXPECT_EQ(submit(release), "E_FROZEN");
  EXPECT_EQ(submit(release, {"regulator"}), "E_OK");
}

TEST_F(LaterHoldersInFujian, regulator_needs_its_superior_to_remove_a_frozen_creditors_claim) {
  sell_with_claim();
  chain.must(plain_freeze_spec(chain.oid("provider")));
  chain.must(plain_freeze_spec(id_text(title), "fujian"));
  EXPECT_EQ(submit(version("vendor-b", false), {"fujian", "fujian.cdo", "provider.cdo"}), "E_FROZEN");
  EXPECT_EQ(submit(version("vendor-b", false), {"fujian", "fujian.cdo", "regulator"}), "E_OK");
}

TEST_F(LaterHoldersInFujian, regulator_cannot_remove_the_claim_of_a_creditor_elsewhere) {
  sell_with_claim();
  chain.must(plain_freeze_spec(id_text(title), "fujian"));
  EXPECT_EQ(submit(version("vendor-b", false), {"fujian", "fujian.cdo"}), "E_COSIGN");
  EXPECT_EQ(submit(version("vendor-b", false), {"fujian", "fujian.cdo", "regulator"}), "E_OK");
}

TEST_F(LaterHoldersInFujian, inherited_freeze_does_not_let_its_regulator_remove_a_claim) {
  const RecordSpec freeze = plain_freeze_spec(id_text(title), "fujian");
  auto order = parse_canonical<proto::RegOrder>(freeze.body, Code::E_FORMAT).value();
  order.mutable_freeze()->set_with_products(true);
  title = index();
  agreement = chain.agree("provider", title, all_to(chain.oid("provider")));
  sell_with_claim();
  chain.must(spec("fujian", kRegulatoryOrder, order));
  EXPECT_EQ(submit(version("vendor-b", false), {"fujian", "fujian.cdo"}), "E_COSIGN");
  EXPECT_EQ(submit(version("vendor-b", false), {"regulator", "regulator.cdo"}), "E_OK");
}

TEST_F(LaterHoldersInFujian, regulator_needs_its_superior_to_enforce_a_frozen_lenders_pledge) {
  const ShortId id = chain.made_by(pledge("provider", 1));
  chain.advance_ms(3 * kDayMs);
  chain.must(plain_freeze_spec(chain.oid("bank")));
  auto body = pledge_enforce_body(id, *chain.read<proto::PledgeState>(pledge_key(id)), chain.oid("buyer"));
  body.mutable_enforce()->set_regulator(chain.oid("fujian"));
  const RecordSpec sale = spec("bank", kRecordPledge, body, {"fujian", "buyer.cdo", "registrar"});
  EXPECT_EQ(submit(sale), "E_SCOPE");
  relocate(chain, "provider", "350200");
  EXPECT_EQ(submit(sale), "E_FROZEN");
  EXPECT_EQ(submit(sale, {"regulator"}), "E_OK");
}

}  // namespace
}  // namespace circula::ledger::testing
