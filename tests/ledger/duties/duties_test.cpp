// Duties to erase data and assess risks. Unless a test sets a calendar, only weekends are days off.
#include "tests/ledger/chain_terms.h"
#include "tests/ledger/duties/duty_market.h"
#include "tests/ledger/idle.h"
#include "tests/ledger/trade_records.h"

namespace circula::ledger::testing {
namespace {

class Duties : public DutyMarket {
 protected:
  std::string revoke_erasure(const std::string& by, const SubjectKey& licence, const SubjectKey& cause) {
    return submit(spec(by, kRecordAttest,
                       attest_revoke_body(proto::ATTESTATION_KIND_ERASURE, erasure_scope(licence, cause))));
  }
  SubjectKey recall(const ShortId& title) { return reg_order_key(chain.made_by(recall_spec(title))); }
};

TEST_F(Duties, recall_of_28_april_is_due_on_21_may) {
  load_official_calendar(chain);
  const SubjectKey prompt = licence_key(started_delivery(chain, sale, "buyer"));
  const SubjectKey slow = licence_key(started_delivery(chain, sale, "merchant"));
  go_to("2026-04-28T15:00:00+08:00");
  const SubjectKey order = recall(asset);
  go_to("2026-05-21T23:59:59+08:00");
  EXPECT_EQ(duties(slow), "merchant erase_after_recall 2026-05-21 open");
  chain.must(erasure_spec("buyer", prompt, order));
  EXPECT_EQ(audit_of(chain)->findings.observed().count, 0U);

  go_to("2026-05-22");
  EXPECT_EQ(duties(slow), "merchant erase_after_recall 2026-05-21 overdue");
  const auto observed = audit_of(chain)->findings.observed().kept;
  ASSERT_EQ(observed.size(), 1U);
  EXPECT_EQ(observed[0].rule, "overdue");
  EXPECT_THAT(observed[0].text, ::testing::HasSubstr(shown_key(slow) + ", which was due by 2026-05-21"));
  EXPECT_EQ(submit(erasure_spec("buyer", prompt, order)), "E_DUPLICATE");
  chain.must(erasure_spec("merchant", slow, order));
  EXPECT_EQ(duties(prompt), "buyer erase_after_recall 2026-05-21 done");
  EXPECT_EQ(duties(slow), "merchant erase_after_recall 2026-05-21 late");
}

TEST_F(Duties, licence_through_30_june_is_due_on_30_july) {
  const SubjectKey limited = grant_key(grant(asset, "buyer", 30)), kept = grant_key(grant(asset, "merchant"));
  const SubjectKey longest = grant_key(grant(asset, "broker", UINT32_MAX));
  go_to("2026-06-30T23:59:59+08:00");
  EXPECT_EQ(duties(limited), "");
  EXPECT_EQ(submit(erasure_spec("buyer", limited)), "E_STATE") << "filed in advance";
  go_to("2026-07-01");
  EXPECT_EQ(duties(limited), "buyer erase_after_licence 2026-07-30 open");
  EXPECT_EQ(duties(kept), "");
  EXPECT_EQ(duties(longest), "broker erase_after_licence 9999-12-31 open");
}

TEST_F(Duties, retention_starts_at_an_early_end) {
  const ShortId contract = started_delivery(chain, sale, "buyer", 10), granted = grant(asset, "merchant", 10);
  go_to("2026-04-01T12:00:00+08:00");
  chain.must(chain.terminate_spec({"provider", "buyer"}, contract));
  chain.must(spec("provider", kLicence, taken_back_body(granted)));
  EXPECT_EQ(duties(licence_key(contract)), "buyer erase_after_licence 2026-04-11 open");
  EXPECT_EQ(duties(grant_key(granted)), "merchant erase_after_licence 2026-04-11 open");
}

TEST_F(Duties, recall_reaches_every_kind_of_recipient_until_it_is_lifted) {
  const ShortId parent = grant(sale.product, "vendor-b");
  proto::Licence onward = licence_body(chain, {}, "broker");
  onward.mutable_grant()->set_grant(id_text(parent));
  onward.mutable_grant()->mutable_terms()->set_to_s(chain.now_s() + kDay);
  std::map<std::string, SubjectKey> licences{
      {"buyer", licence_key(started_delivery(chain, sale, "buyer"))},
      {"merchant", contract_key(chain.contract("provider", "merchant", sale.product, sale.agreement, {5}))},
      {"vendor-b", grant_key(parent)},
      {"broker", grant_key(chain.made_by(spec("vendor-b", kLicence, onward, {"broker"})))}};
  const ShortId undelivered = chain.signed_contract(sale, "provider", "buyer", {1'000});
  chain.must(chain.terminate_spec({"provider", "buyer"}, undelivered));
  // A new version without the asset does not release those who have the old one.
  const auto clean = description("roads", {of_asset(chain.product("provider", "rivers"))});
  auto version = version_body(sale.product, 2, clean);
  version.mutable_version()->mutable_description()->set_kind(
      chain.read<proto::ProductState>(product_key(sale.product))->kind());
  chain.must(spec("provider.cdo", kProduct, version));
  // A later standalone licence covers the old version too.
  licences["bank"] = grant_key(
      chain.made_by(spec("provider", kLicence, licence_body(chain, sale.product, "bank"), {"bank"})));
  go_to("2026-06-01");
  const SubjectKey narrow = reg_order_key(chain.made_by(recall_spec(asset, false)));
  const SubjectKey frozen = reg_order_key(chain.made_by(plain_freeze_spec(id_text(sale.product))));
  const ShortId lifted = chain.made_by(recall_spec(asset));
  chain.must(lifting_spec(lifted));
  const SubjectKey order = recall(asset);
  for (const auto& [name, key] : licences) {
    EXPECT_EQ(duties(key), name + " erase_after_recall 2026-06-22 open");
    for (const SubjectKey& other : {narrow, frozen, reg_order_key(lifted), asset_key(asset)})
      EXPECT_EQ(submit(erasure_spec(name, key, other)), "E_STATE");
    EXPECT_EQ(submit(erasure_spec("provider", key, order)), "E_ROLE");
    EXPECT_EQ(submit(erasure_spec(name, key, order)), "E_OK");
    EXPECT_EQ(duties(key), name + " erase_after_recall 2026-06-22 done");
  }
  EXPECT_EQ(duties(licence_key(undelivered)), "");
  EXPECT_EQ(chain.submit(erasure_spec("tax", licences.at("buyer"), order)).detail,
            chain.submit(erasure_spec("tax", licence_key(ShortId{}), order)).detail);
}

TEST_F(Duties, erasure_after_the_licence_covers_earlier_and_later_recalls) {
  const SubjectKey licence = grant_key(grant(asset, "buyer", 30));
  go_to("2026-06-01");
  recall(asset);
  go_to("2026-07-01");
  chain.must(erasure_spec("buyer", licence));
  go_to("2026-07-02");
  recall(asset);
  EXPECT_EQ(duties(licence),
            "buyer erase_after_licence 2026-07-30 done; buyer erase_after_recall 2026-06-22 late");
}

TEST_F(Duties, rejected_erasure_after_the_licence_needs_the_regulator_for_every_cause) {
  const SubjectKey licence = grant_key(grant(asset, "buyer", 30));
  go_to("2026-06-01");
  RecordSpec erasure = erasure_spec("buyer", licence, recall(asset));
  go_to("2026-07-01");
  chain.must(erasure_spec("buyer", licence));
  EXPECT_EQ(revoke_erasure("regulator", licence, {}), "E_OK");
  EXPECT_EQ(submit(erasure), "E_POLICY");
  erasure.signers = {"regulator"};
  EXPECT_EQ(submit(erasure), "E_OK");
}

TEST_F(Duties, rejected_erasure_reopens_and_needs_the_regulator) {
  const SubjectKey licence = grant_key(grant(asset, "buyer", 30));
  go_to("2026-06-01");
  const SubjectKey order = recall(asset);
  RecordSpec erasure = erasure_spec("buyer", licence, order);
  chain.must(erasure);
  go_to("2026-07-01");
  EXPECT_EQ(revoke_erasure("provider", licence, order), "E_ROLE");
  EXPECT_EQ(revoke_erasure("regulator", licence, order), "E_OK");
  chain.must(erasure_spec("buyer", licence));
  EXPECT_THAT(duties(licence), ::testing::EndsWith("erase_after_recall 2026-06-22 overdue"));
  EXPECT_EQ(submit(erasure), "E_POLICY");
  erasure.signers = {"regulator"};
  chain.must(erasure);
  EXPECT_THAT(duties(licence), ::testing::EndsWith("erase_after_recall 2026-06-22 late"));
}

TEST_F(Duties, survive_suspension_and_exit) {
  const SubjectKey suspended = grant_key(grant(asset, "buyer")), exited = grant_key(grant(asset, "merchant"));
  const SubjectKey order = recall(asset);
  proto::Org body;
  body.mutable_suspend()->set_oid(chain.oid("buyer"));
  body.mutable_suspend()->set_reason("inquiry");
  chain.must(spec("regulator", kOrg, body));
  EXPECT_EQ(submit(erasure_spec("buyer", suspended, order)), "E_OK");
  EXPECT_TRUE(tasks_of(exited).duties.at(0).permitted);
  body.mutable_exit()->set_oid(chain.oid("merchant"));
  chain.must(spec("merchant", kOrg, body, {"exchange"}));
  EXPECT_FALSE(tasks_of(exited).duties.at(0).permitted);
}

TEST_F(Duties, later_withdrawals_reset_no_deadline) {
  const OnSale personal = consented_sale(chain);
  const ShortId source = only_input(chain, personal);
  const SubjectKey licence = licence_key(started_delivery(chain, personal, "buyer")),
                   cause = asset_key(source);
  const SubjectKey unrelated = grant_key(grant(asset, "buyer"));
  EXPECT_EQ(submit(erasure_spec("buyer", licence, cause)), "E_STATE") << "filed in advance";
  for (const char* day : {"2026-06-01", "2026-07-01"}) {
    go_to(day);
    chain.must(consent_spec(source, 1));
  }
  EXPECT_EQ(duties(licence), "buyer erase_after_withdrawal 2026-06-22 overdue");
  EXPECT_EQ(day_key(tasks_of(licence).duties.at(0).since_s), "2026-06-01");
  EXPECT_EQ(submit(erasure_spec("buyer", unrelated, cause)), "E_STATE");
  chain.must(erasure_spec("buyer", licence, cause));
  EXPECT_EQ(revoke_erasure("buyer", licence, cause), "E_OK");
  EXPECT_EQ(duties(licence), "buyer erase_after_withdrawal 2026-06-22 overdue");
  chain.must(erasure_spec("buyer", licence, cause));
  EXPECT_EQ(duties(licence), "buyer erase_after_withdrawal 2026-06-22 late");
  // In the same second as the erasure.
  chain.must(spec("provider", kRecordAttest,
                  attest_revoke_body(proto::ATTESTATION_KIND_BASIS, title_scope(source))));
  EXPECT_EQ(duties(licence),
            "buyer erase_after_withdrawal 2026-06-22 late; buyer erase_after_withdrawal 2026-07-22 open");
}

TEST_F(Duties, withdrawals_before_the_first_delivery_do_not_apply) {
  const OnSale personal = consented_sale(chain);
  go_to("2026-05-31");
  chain.fund("buyer", 5'000);
  std::vector<ShortId> contracts(5);
  for (ShortId& contract : contracts) {
    contract = chain.signed_contract(personal, "provider", "buyer", {1'000});
    chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
  }
  for (std::size_t day = 0; day < contracts.size(); ++day) {
    go_to(fmt::format("2026-06-0{}", day + 1));
    chain.must(chain.start_spec("provider", contracts[day], 1));
    EXPECT_EQ(duties(licence_key(contracts[day])), "");
    chain.must(consent_spec(only_input(chain, personal), 1));
  }
  for (std::size_t day = 0; day < contracts.size(); ++day)
    EXPECT_EQ(duties(licence_key(contracts[day])),
              fmt::format("buyer erase_after_withdrawal 2026-06-{} open", day + 22));
}

TEST_F(Duties, holders_of_important_data_assess_each_year) {
  proto::AssetRegister body = asset_body("grid");
  body.mutable_description()->set_grade(5);
  const ShortId grid = certified(chain, "provider", body);
  EXPECT_EQ(duties(asset_key(grid)), "");
  turn_on(chain, "risk_required");
  EXPECT_EQ(duties(asset_key(grid)), "provider assess_risk 2026-12-31 open");
  EXPECT_EQ(duties(asset_key(asset)), "");
  go_to("2027-01-01");
  EXPECT_EQ(duties(asset_key(grid)),
            "provider assess_risk 2026-12-31 overdue; provider assess_risk 2027-12-31 open");
  for (const std::uint32_t year : {2026U, 2027U})
    chain.must(spec(
        "provider", kRecordAttest,
        attest_body(proto::ATTESTATION_KIND_YEARLY_RISK, organisation_scope(chain.oid("provider"), year))));
  EXPECT_EQ(duties(asset_key(grid)),
            "provider assess_risk 2026-12-31 late; provider assess_risk 2027-12-31 done");

  proto::RegSeize all = seizure_body(chain, chain.made_by(plain_freeze_spec(id_text(grid))));
  all.set_right(proto::RIGHT_KIND_HOLDING);
  chain.must(seizure_spec(all));
  EXPECT_EQ(duties(asset_key(grid)), "broker assess_risk 2027-12-31 open")
      << "not the years before it held a share";
}

class DutiesAfterUpgrade : public DutyMarket {
 protected:
  DutiesAfterUpgrade() : DutyMarket(2) {}
};

TEST_F(DutiesAfterUpgrade, start_no_earlier_clock_but_reach_earlier_recipients) {
  const ShortId terminated = started_delivery(chain, sale, "buyer", 1), revoked = grant(asset, "buyer", 1);
  const SubjectKey running = grant_key(grant(asset, "merchant", 1));
  const std::vector keys{
      licence_key(terminated), grant_key(revoked),
      contract_key(chain.contract("provider", "buyer", sale.product, sale.agreement, {5}))};
  chain.must(chain.terminate_spec({"provider", "buyer"}, terminated));
  chain.must(spec("provider", kLicence, taken_back_body(revoked)));
  EXPECT_EQ(submit(recall_spec(asset)), "E_TYPE");
  go_to("2026-06-01");
  chain.upgrade_to(3);
  idle_for(chain, 30 * kDayMs);
  go_to("2026-07-01");
  EXPECT_EQ(duties(running), "merchant erase_after_licence 2026-07-01 open");
  chain.must(recall_spec(asset));
  for (const SubjectKey& key : keys) EXPECT_EQ(duties(key), "buyer erase_after_recall 2026-07-22 open");
}

}  // namespace
}  // namespace circula::ledger::testing
