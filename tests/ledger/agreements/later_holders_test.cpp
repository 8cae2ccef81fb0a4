// A holder tries to keep a title's income by registering a claim to all of it before the title changes hands.
#include <gtest/gtest.h>

#include "ledger/agreements/agreement.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/duty_records.h"
#include "tests/ledger/pledge_records.h"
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

  TradeChain chain{TestChain::Options{.rules = TestChain::rules_from(3)}};
  const ShortId title = chain.product("provider", "Bus GPS");
  const ShortId agreement = chain.agree("provider", title, all_to(chain.oid("provider")));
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

}  // namespace
}  // namespace circula::ledger::testing
