// Record 13 PLEDGE, its restrictions, and planted violations of I20 and G7.
#include <gmock/gmock.h>

#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "ledger/audit/audit_effects.h"
#include "ledger/decisions/resolution.pb.h"
#include "ledger/proof/title.h"
#include "ledger/tasks.h"
#include "tests/ledger/audit/planted_chain.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/duty_records.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/lending_records.h"
#include "tests/ledger/pledge_records.h"
#include "tests/ledger/security_records.h"
#include "tests/ledger/title_records.h"
#include "tests/ledger/trade_records.h"

namespace circula::ledger::testing {
namespace {

// Provider holds 700,000 ppm of right O and all of rights H and U. Broker has valued the title.
class Pledges : public ::testing::Test {
 protected:
  explicit Pledges(const TestChain::Options& options = {.rules = TestChain::rules_from(3)}) : chain(options) {
    chain.upgrade_to(3);
    chain.must(transfer(300'000));
    value();
  }
  void TearDown() override { EXPECT_EQ(findings_in(chain), ""); }

  [[nodiscard]] Seconds now_s() const { return static_cast<Seconds>(chain.time_ms() / 1000); }
  void wait_until(Seconds time) {
    chain.set_time_ms(ledger_ms(time));
    chain.execute({});
  }
  void mature(const ShortId& id) { wait_until(enforceable_from(state(id).maturity_s())); }
  std::string submit(const RecordSpec& record) { return chain.submit_name(record); }
  proto::PledgeState state(const ShortId& id) {
    return chain.read<proto::PledgeState>(pledge_key(id)).value();
  }
  Seconds title_end() { return asset_state(chain, title).valid_to_s(); }

  void value(const std::string& holder = "provider", Seconds from_s = 0) {
    accredit(chain, "broker");
    proto::Attest body = valuation_body(title, chain.oid(holder));
    body.set_from_s(from_s);
    chain.must(spec("broker", kRecordAttest, body, {holder}));
  }
  RecordSpec open(std::uint32_t ppm = 400'000, const std::string& lender = "bank",
                  const std::string& holder = "provider") {
    return spec(holder + ".cdo", kRecordPledge,
                pledge_open_body(title, ppm, chain.oid(lender), now_s() + 30 * kSecondsPerDay),
                {lender, "registrar.cdo"});
  }
  static RecordSpec release(const ShortId& id, const std::string& by = "bank", bool with_document = false) {
    return spec(by, kRecordPledge, pledge_release_body(id, with_document));
  }
  RecordSpec enforce(const ShortId& id, const std::string& to = "buyer", const std::string& regulator = {}) {
    proto::Pledge body = pledge_enforce_body(id, state(id), chain.oid(to));
    if (!regulator.empty()) body.mutable_enforce()->set_regulator(chain.oid(regulator));
    return spec("bank", kRecordPledge, body,
                {to + ".cdo", "registrar", regulator.empty() ? "provider.cdo" : regulator});
  }
  template <class Change>
  static RecordSpec altered(RecordSpec record, Change change) {
    auto body = parse_canonical<proto::Pledge>(record.body, Code::E_FORMAT).value();
    if constexpr (std::is_invocable_v<Change, proto::PledgeOpen&>) {
      change(*body.mutable_open());
    } else {
      change(*body.mutable_enforce());
    }
    record.body = serialise_canonical(body);
    return record;
  }
  static RecordSpec without(RecordSpec record, const std::string& signer) {
    std::erase(record.signers, signer);
    return record;
  }
  RecordSpec transfer(std::uint32_t ppm, const std::string& to = "vendor-b",
                      proto::RightKind right = proto::RIGHT_KIND_OPERATION) {
    proto::Rights body = transfer_body(chain, title, "provider", {{to, ppm}}, ppm);
    body.mutable_transfer()->set_right(right);
    return spec("provider.cdo", kRights, body, {to + ".cdo", "registrar"});
  }
  RecordSpec deregistration() {
    proto::TitleUpdate body;
    body.mutable_deregister()->set_subject(id_text(title));
    return spec("provider", 7, body, {"vendor-b"});
  }
  static RecordSpec approval(const ShortId& request) {
    proto::TitleDecision body;
    body.mutable_answer()->set_title_request(id_text(request));
    return title_spec("registrar", kCertify, 2, body);
  }
  RecordSpec licence(proto::Exclusivity exclusivity, proto::LicenceAct act = proto::LICENCE_ACT_DERIVE) {
    proto::Licence body = licence_body(chain, title, "buyer");
    body.mutable_grant()->mutable_terms()->set_exclusivity(exclusivity);
    body.mutable_grant()->mutable_terms()->set_acts(0, act);
    return spec("provider", kLicence, body, {"vendor-b", "buyer"});
  }
  std::string tasks(const ShortId& id) {
    const SubjectKey key = pledge_key(id);
    const auto read = [this](const SubjectKey& subject) { return chain.ledger().subject(subject); };
    const auto found = find_tasks(chain.genesis(), read, chain.time_ms(), std::span(&key, 1), {}).value();
    std::string text;
    for (const Task& task : found.front().tasks) {
      text += task.action;
      for (const std::string& actor : task.actors) text += " " + chain.name_of(actor);
      if (!task.permitted) text += " blocked";
    }
    return text;
  }

  TradeChain chain;
  ShortId title = certified(chain, "provider", asset_body("roads"));
};

class PledgeObservations : public Pledges {
 protected:
  // The patterns with their entries. An audit that continues before the last block must agree.
  std::string observed() {
    const auto text = [](const AuditReport& report) {
      std::string all;
      for (const AuditFinding& one : report.findings.observed().kept) {
        if (one.rule != "rules") all += one.rule + " " + std::to_string(one.entry.value());
      }
      return all;
    };
    const std::size_t blocks = chain.blocks().size();
    const Bytes saved = audit_of(chain, blocks - 1, {.keeps_end = true}).value().end;
    const std::string whole = text(audit_of(chain).value());
    EXPECT_EQ(text(audit_of(chain, blocks, {.begin = saved}).value()), whole);
    return whole;
  }
  std::string pledged(const std::string& holder = "provider") {
    pledge = chain.made_by(open(400'000, "bank", holder));
    return std::to_string(chain.ledger().subject(pledge_key(pledge)).value()->newest_entry);
  }
  void move(const std::string& from, const std::string& to) {
    chain.must(spec(from + ".cdo", kRights, transfer_body(chain, title, from, {{to, 1000}}, 1000),
                    {to + ".cdo", "registrar"}));
  }
  void take_back() { move("vendor-b", "provider"); }
  // Turns to a new title of "merchant".
  void register_another(const std::string& data) {
    title = registered(chain, "merchant", asset_body(data));
    chain.must(chain.notice_spec(title));
    const NamedShares all{{"merchant", 1'000'000}};
    proto::TitleDecision issue;
    *issue.mutable_issue()->mutable_issue() = issue_body(chain, title, all, all, all).issue();
    issue.mutable_issue()->mutable_issue()->set_valid_to_s(now_s() + 700 * kSecondsPerDay);
    if (data == "roads") issue.mutable_issue()->set_beside_because("both collect it");
    chain.must(title_spec("registrar", kCertify, 2, issue));
    proto::Attest valuation = valuation_body(title, chain.oid("merchant"));
    chain.must(spec("broker", kRecordAttest, valuation, {"merchant"}));
  }
  ShortId pledge{};
};

TEST_F(PledgeObservations, include_shares_that_left_and_came_back_until_the_release) {
  take_back();
  const std::string entry = pledged();
  EXPECT_EQ(observed(), "round_trip " + entry);
  chain.must(release(pledge));
  EXPECT_EQ(observed(), "");
}

TEST_F(PledgeObservations, omit_shares_that_came_back_after_the_pledge) {
  pledged();
  take_back();
  EXPECT_EQ(observed(), "");
}

TEST_F(PledgeObservations, omit_moves_within_the_holders_group) {
  relocate(chain, "vendor-b", "", "provider");
  take_back();
  pledged();
  EXPECT_EQ(observed(), "");
}

TEST_F(PledgeObservations, omit_shares_that_left_over_a_year_before) {
  register_another("rivers");
  move("merchant", "buyer");
  wait_until(now_s() + 366 * kSecondsPerDay);
  move("buyer", "merchant");
  value("merchant");
  pledged("merchant");
  EXPECT_EQ(observed(), "");
}

TEST_F(PledgeObservations, include_a_pledge_of_another_title_to_the_same_data_until_the_first_ends) {
  pledged();
  const ShortId first = pledge;
  register_another("roads");
  const std::string entry = pledged("merchant");
  EXPECT_EQ(observed(), "pledged_twice " + entry);
  chain.must(release(first));
  EXPECT_EQ(observed(), "");
}

TEST_F(PledgeObservations, omit_other_shares_of_one_title_and_other_data) {
  chain.must(open(100'000));
  pledged();
  register_another("rivers");
  pledged("merchant");
  EXPECT_EQ(observed(), "");
}

TEST_F(Pledges, meet_an_approval_policy_by_their_secured_amount) {
  chain.must(policy_spec("provider", {"record_type: 13 min_amount_minor: 100000000 finance_keys: 1"}));
  EXPECT_EQ(submit(open()), "E_POLICY");
  chain.must(policy_spec("provider", {"record_type: 13 min_amount_minor: 100000001 finance_keys: 1"}));
  EXPECT_EQ(submit(open()), "E_OK");
}

TEST_F(Pledges, do_not_reveal_their_amount_through_the_purchasers_policy) {
  const ShortId id = chain.made_by(open());
  mature(id);
  chain.must(policy_spec("buyer", {"record_type: 13 min_amount_minor: 100000001 finance_keys: 1"}));
  EXPECT_EQ(submit(enforce(id)), "E_POLICY");
  EXPECT_EQ(submit(also_signed_by(enforce(id), {"buyer.finance"})), "E_OK");
}

TEST_F(Pledges, lock_only_the_pledged_shares_until_release) {
  const ShortId id = chain.made_by(open());
  EXPECT_EQ(state(id).valuation().value_minor(), 300'000'000);
  const Error refusal = chain.submit(transfer(300'001));
  EXPECT_EQ(refusal.code, Code::E_ENCUMBERED);
  EXPECT_THAT(refusal.detail, ::testing::HasSubstr(chain.oid("bank")));
  EXPECT_EQ(submit(open(300'001, "buyer")), "E_ENCUMBERED");
  EXPECT_EQ(submit(transfer(300'000)), "E_OK");
  EXPECT_EQ(submit(transfer(1'000'000, "buyer", proto::RIGHT_KIND_USE)), "E_OK");

  proto::Rights body;
  ASSERT_TRUE(body.mutable_surrender()->ParseFromString(
      transfer_body(chain, title, "provider", {{"vendor-b", 1}}, 1).transfer().SerializeAsString()));
  body.mutable_surrender()->set_right(proto::RIGHT_KIND_OPERATION);
  const RecordSpec surrender = spec("provider.cdo", kRights, body, {"vendor-b.cdo", "registrar"});
  EXPECT_EQ(submit(surrender), "E_ENCUMBERED");
  EXPECT_EQ(submit(release(id)), "E_OK");
  EXPECT_EQ(submit(release(id)), "E_STATE");
  EXPECT_EQ(submit(surrender), "E_OK");
}

TEST_F(Pledges, of_one_holder_lock_the_sum_of_their_shares) {
  chain.must(open(400'000));
  chain.must(open(200'000, "buyer"));
  EXPECT_EQ(submit(open(100'001)), "E_ENCUMBERED");
  EXPECT_EQ(submit(transfer(100'001)), "E_ENCUMBERED");
  EXPECT_EQ(submit(transfer(100'000)), "E_OK");
}

TEST_F(Pledges, require_the_holders_own_valuation_for_366_days) {
  EXPECT_EQ(submit(open(1, "bank", "vendor-b")), "E_ASSESS_MISSING");
  wait_until(parse_time("2026-12-01").value());
  title = certified(chain, "provider", asset_body("buses"));
  value("provider", parse_time("2025-12-31").value());
  wait_until(parse_time("2026-12-31T23:59:00+08:00").value());
  EXPECT_EQ(submit(open()), "E_OK");
  wait_until(parse_time("2027-01-01").value());
  EXPECT_EQ(submit(open()), "E_ASSESS_MISSING");
}

TEST_F(Pledges, check_their_terms) {
  using Open = proto::PledgeOpen;
  EXPECT_EQ(submit(open(0)), "E_PPM");
  EXPECT_EQ(submit(open(700'001)), "E_PPM");
  EXPECT_EQ(submit(open(1, "bank", "buyer")), "E_NO_RIGHT");
  EXPECT_EQ(submit(altered(open(), [](Open& body) { body.clear_right(); })), "E_FORMAT");
  EXPECT_EQ(submit(altered(open(), [](Open& body) { body.set_subject("short"); })), "E_FORMAT");
  EXPECT_EQ(submit(altered(open(), [](Open& body) { body.set_lender("a/b"); })), "E_NOT_FOUND");
  EXPECT_EQ(submit(altered(open(), [](Open& body) { body.set_secured_minor(0); })), "E_AMOUNT");
  EXPECT_EQ(submit(altered(open(), [](Open& body) { body.set_currency("ZZZ"); })), "E_CURRENCY");
  const auto due = [&](Seconds time) {
    return submit(altered(open(1), [=](Open& body) { body.set_maturity_s(time); }));
  };
  EXPECT_EQ(due(now_s() - kSecondsPerDay), "E_TIME");
  EXPECT_EQ(due(INT64_MIN), "E_TIME");
  EXPECT_EQ(due(INT64_MAX), "E_TIME");
  EXPECT_EQ(due(title_end() - 1), "E_TERMS");
  for (int count = 0; count < 16; ++count) EXPECT_EQ(due(title_end() - 1 - kSecondsPerDay), "E_OK");
  EXPECT_EQ(submit(open(1)), "E_LIMIT");
}

TEST_F(Pledges, require_independent_parties) {
  EXPECT_EQ(submit(without(open(), "bank")), "E_POLICY");
  EXPECT_EQ(submit(without(open(), "registrar.cdo")), "E_POLICY");
  EXPECT_EQ(submit(open(1, "provider")), "E_REF");
  EXPECT_EQ(submit(open(1, "registrar")), "E_RELATED");
  EXPECT_EQ(submit(open(1, "broker")), "E_RELATED");
}

TEST_F(Pledges, never_overlap_a_pending_transfer) {
  const ShortId request = chain.made_by(without(transfer(300'000), "registrar"));
  EXPECT_EQ(submit(open(400'001)), "E_PPM");
  chain.must(open());
  EXPECT_EQ(submit(without(transfer(1), "registrar")), "E_ENCUMBERED");
  EXPECT_EQ(submit(approval(request)), "E_OK");
}

TEST_F(Pledges, block_deregistration_even_if_it_is_pending) {
  const ShortId request = chain.made_by(deregistration());
  const ShortId id = chain.made_by(open());
  EXPECT_EQ(submit(approval(request)), "E_ENCUMBERED");
  EXPECT_EQ(submit(deregistration()), "E_ENCUMBERED");
  mature(id);
  chain.must(enforce(id));
  EXPECT_EQ(submit(approval(request)), "E_STATE");  // the purchaser never signed it
}

TEST_F(Pledges, require_the_lender_for_exclusive_licences) {
  chain.must(open());
  EXPECT_EQ(submit(licence(proto::EXCLUSIVITY_NONE)), "E_OK");
  EXPECT_EQ(submit(licence(proto::EXCLUSIVITY_SOLE)), "E_ENCUMBERED");
  RecordSpec exclusive = licence(proto::EXCLUSIVITY_EXCLUSIVE);
  EXPECT_EQ(submit(exclusive), "E_ENCUMBERED");
  exclusive.signers.emplace_back("bank");
  EXPECT_EQ(submit(exclusive), "E_OK");
}

TEST_F(Pledges, give_a_lender_only_the_vetoes_of_its_holder) {
  title = chain.made_by(chain.product_spec("provider", title, "index"));
  chain.certify(title, "provider");
  chain.must(transfer(1, "merchant", proto::RIGHT_KIND_USE));
  value("merchant");
  chain.must(altered(open(1, "bank", "merchant"),
                     [](proto::PledgeOpen& body) { body.set_right(proto::RIGHT_KIND_USE); }));
  RecordSpec derivation = licence(proto::EXCLUSIVITY_EXCLUSIVE);
  derivation.signers.emplace_back("merchant");
  EXPECT_EQ(submit(derivation), "E_ENCUMBERED");
  const ShortId viewing = chain.made_by(licence(proto::EXCLUSIVITY_EXCLUSIVE, proto::LICENCE_ACT_VIEW));
  chain.must(spec("buyer", kLicence, taken_back_body(viewing)));

  value();
  const ShortId id = chain.made_by(open());
  const RecordSpec retire = spec("provider.cdo", kProduct, retire_body(title));
  EXPECT_EQ(submit(retire), "E_ENCUMBERED");
  chain.must(release(id));
  EXPECT_EQ(submit(retire), "E_OK");
  EXPECT_EQ(submit(open()), "E_STATE");
}

TEST_F(Pledges, are_enforced_after_the_due_date_with_all_signatures) {
  using Enforce = proto::PledgeEnforce;
  const ShortId id = chain.made_by(open());
  wait_until(enforceable_from(state(id).maturity_s()) - 1);
  EXPECT_EQ(submit(enforce(id)), "E_TOO_SOON");
  mature(id);
  for (const char* signer : {"buyer.cdo", "registrar", "provider.cdo"})
    EXPECT_EQ(submit(without(enforce(id), signer)), "E_POLICY") << signer;
  RecordSpec without_lender = enforce(id);
  without_lender.author = "buyer";
  EXPECT_EQ(submit(without_lender), "E_POLICY");
  EXPECT_EQ(submit(enforce(id, "registrar")), "E_RELATED");
  EXPECT_EQ(submit(enforce(id, "provider", "regulator")), "E_REF");
  EXPECT_EQ(submit(altered(enforce(id), [](Enforce& body) { body.clear_document(); })), "E_FORMAT");
  EXPECT_EQ(submit(altered(enforce(id), [](Enforce& body) { body.set_right(proto::RIGHT_KIND_USE); })),
            "E_REF");
  EXPECT_EQ(submit(altered(enforce(id), [](Enforce& body) { body.set_ppm(400'001); })), "E_PPM");
  EXPECT_EQ(submit(altered(enforce(id), [](Enforce& body) { body.set_ppm(250'000); })), "E_OK");
  EXPECT_EQ(submit(enforce(id)), "E_STATE");

  const auto lines =
      chain_of_title(chain.ledger().index().history(right_key(title, 'O'), 0, 10).value()).value();
  EXPECT_EQ(to_string(lines.back().step), "enforced");
  EXPECT_EQ(lines.back().after.at(chain.oid("buyer")), 250'000U);
  EXPECT_EQ(submit(transfer(450'000)), "E_OK");
}

TEST_F(Pledges, are_enforced_against_a_suspended_holder_only_with_a_regulator) {
  const std::uint64_t holders_items = chain.open_items("provider"), lenders_items = chain.open_items("bank");
  const ShortId id = chain.made_by(open(700'000));
  mature(id);
  chain.must(spec("regulator", kOrg, suspension(chain.oid("provider"))));
  EXPECT_EQ(submit(enforce(id, "bank", "exchange")), "E_SCOPE");
  EXPECT_EQ(submit(enforce(id, "regulator", "regulator")), "E_RELATED");
  EXPECT_EQ(submit(without(enforce(id, "bank", "regulator"), "regulator")), "E_POLICY");
  EXPECT_EQ(submit(enforce(id, "bank", "regulator")), "E_OK");
  EXPECT_EQ(table(chain, title, 'O').at("bank"), 700'000U);
  EXPECT_EQ(chain.open_items("provider"), holders_items - 1);
  EXPECT_EQ(chain.open_items("bank"), lenders_items + 1);
}

TEST_F(Pledges, of_important_data_are_enforced_only_with_a_regulator) {
  proto::AssetRegister data = asset_body("grid");
  data.mutable_description()->set_grade(5);
  title = certified(chain, "provider", data);
  value();
  RecordSpec record = open();
  EXPECT_EQ(submit(record), "E_POLICY");
  record.signers = {"provider", "bank", "registrar", "registrar.cdo"};
  const ShortId id = chain.made_by(record);
  mature(id);
  record = enforce(id);
  record.signers.insert(record.signers.end(), {"provider", "buyer", "registrar.cdo"});
  EXPECT_EQ(submit(record), "E_GRADE_APPROVAL");
  record.signers.emplace_back("regulator");
  EXPECT_EQ(submit(record), "E_OK");
}

TEST_F(Pledges, of_personal_data_allow_sales_and_pass_the_gates_without_the_holder) {
  const OnSale sale = consented_sale(chain);
  title = sale.product;
  value();
  const ShortId id = chain.made_by(open());
  EXPECT_NO_THROW((void)started_delivery(chain, sale, "buyer"));
  mature(id);
  EXPECT_EQ(submit(enforce(id, "vendor-b", "regulator")), "E_ASSESS_MISSING");
  chain.must(spec("bank", kRecordAttest,
                  attest_body(proto::ATTESTATION_KIND_RISK,
                              client_scope(title, chain.oid("bank"), chain.oid("vendor-b")))));
  EXPECT_EQ(submit(enforce(id, "vendor-b", "regulator")), "E_OK");
}

TEST_F(Pledges, keep_a_lender_from_leaving_but_do_not_depend_on_it) {
  const ShortId id = chain.made_by(open(1, "buyer"));
  EXPECT_EQ(submit(spec("buyer", kOrg, exit_of(chain.oid("buyer")), {"exchange"})), "E_OPEN_ITEMS");
  chain.must(spec("regulator", kOrg, suspension(chain.oid("buyer"))));
  EXPECT_EQ(submit(release(id, "buyer")), "E_ORG_SUSPENDED");
  for (const char* author : {"provider", "registrar"})
    EXPECT_EQ(submit(release(id, author, true)), "E_POLICY");
  EXPECT_EQ(submit(release(id, "regulator")), "E_FORMAT");
  EXPECT_EQ(submit(release(id, "regulator", true)), "E_OK");
  EXPECT_EQ(chain.open_items("buyer"), 0U);
}

TEST_F(Pledges, do_not_escape_a_freeze_or_seizure) {
  const ShortId id = chain.made_by(open());
  mature(id);
  const ShortId order = chain.made_by(plain_freeze_spec(id_text(title)));
  EXPECT_EQ(submit(open(1)), "E_FROZEN");
  EXPECT_EQ(submit(enforce(id)), "E_FROZEN");
  EXPECT_EQ(tasks(id), "enforce_pledge bank blocked");
  const RecordSpec seize = seizure_spec(seizure_body(chain, order));
  chain.must(seize);
  EXPECT_EQ(table(chain, title, 'O').at("provider"), 400'000U);
  EXPECT_EQ(submit(seize), "E_ENCUMBERED");
  chain.must(release(id, "regulator", true));
  EXPECT_EQ(submit(seize), "E_OK");
}

TEST_F(Pledges, are_not_burdened_by_a_version_without_the_lender) {
  title =
      chain.made_by(spec("provider.cdo", kProduct, product_body(description("index", {of_asset(title)}))));
  chain.certify(title, "provider");
  const ShortId sham = certified(chain, "merchant", asset_body("sham"));
  proto::Licence costly = licence_body(chain, sham, "provider");
  costly.mutable_grant()->set_royalty_ppm(1'000'000);
  chain.must(spec("merchant", kLicence, costly, {"provider"}));
  chain.must(transfer(1));
  value("vendor-b");
  chain.must(open(1, "buyer", "vendor-b"));  // this lender has no veto
  value();
  chain.must(open());
  RecordSpec signed_earlier = open(1);
  signed_earlier.created_at_ms = static_cast<std::int64_t>(chain.time_ms());
  wait_until(now_s() + 60);

  const auto next = description("index", {of_product(sham, 0, proto::INPUT_BASIS_LICENCE)});
  const RecordSpec version = spec("provider.cdo", kProduct, version_body(title, 2, next), {"bank"});
  EXPECT_EQ(submit(without(version, "bank")), "E_ENCUMBERED");
  EXPECT_EQ(submit(version), "E_OK");
  EXPECT_EQ(submit(signed_earlier), "E_CONFLICT");
}

TEST_F(Pledges, are_not_overtaken_by_an_exclusive_licence) {
  RecordSpec signed_earlier = open();
  signed_earlier.created_at_ms = static_cast<std::int64_t>(chain.time_ms());
  wait_until(now_s() + 60);
  chain.must(licence(proto::EXCLUSIVITY_NONE));
  chain.must(release(chain.made_by(signed_earlier)));
  chain.must(licence(proto::EXCLUSIVITY_EXCLUSIVE));
  EXPECT_EQ(submit(signed_earlier), "E_CONFLICT");
  EXPECT_EQ(submit(open()), "E_OK");
}

TEST_F(Pledges, reject_an_assessor_whose_credential_was_revoked) {
  chain.must(spec("regulator", kRecordAttest,
                  attest_revoke_body(proto::ATTESTATION_KIND_CREDENTIAL,
                                     credential_scope(chain.oid("broker"), proto::ACTIVITY_VALUATION))));
  EXPECT_EQ(submit(open()), "E_CRED");
  accredit(chain, "broker");
  EXPECT_EQ(submit(open()), "E_OK");
}

TEST_F(Pledges, of_a_frozen_lender_end_only_with_a_regulator) {
  const ShortId id = chain.made_by(open()), other = chain.made_by(open(1));
  mature(id);
  chain.must(plain_freeze_spec(chain.oid("bank")));
  EXPECT_EQ(submit(release(id)), "E_FROZEN");
  EXPECT_EQ(submit(enforce(id)), "E_FROZEN");
  EXPECT_EQ(submit(enforce(id, "buyer", "regulator")), "E_OK");
  EXPECT_EQ(submit(release(other, "regulator", true)), "E_OK");
}

TEST_F(Pledges, let_the_lender_keep_the_title_in_force) {
  const ShortId id = chain.made_by(open());
  const Seconds end_s = title_end();
  const auto renewal = [&](const std::string& by, Seconds days) {
    proto::TitleUpdate body;
    body.mutable_renew()->set_subject(id_text(title));
    body.mutable_renew()->set_to_s(end_s + days * kSecondsPerDay);
    return spec(by, 7, body);
  };
  const auto withdrawal = [](const std::string& by, const ShortId& request,
                             std::vector<std::string> signers = {}) {
    proto::TitleUpdate body;
    body.mutable_withdraw()->set_title_request(id_text(request));
    return spec(by, 7, body, std::move(signers));
  };
  wait_until(end_s - 60 * kSecondsPerDay);
  EXPECT_EQ(submit(renewal("buyer", 365)), "E_NO_RIGHT");
  EXPECT_EQ(submit(renewal("provider", 364)), "E_TIME");
  const ShortId request = chain.made_by(renewal("provider", 365));
  EXPECT_EQ(submit(withdrawal("provider", request)), "E_ENCUMBERED");
  EXPECT_EQ(submit(withdrawal("provider", request, {"bank"})), "E_OK");
  EXPECT_EQ(submit(withdrawal("bank", chain.made_by(renewal("bank", 365)))), "E_NO_RIGHT");
  wait_until(end_s);
  EXPECT_EQ(submit(enforce(id, "buyer", "regulator")), "E_OK");
}

TEST_F(Pledges, do_not_prevent_revocation) {
  const ShortId id = chain.made_by(open());
  chain.must(spec("registrar", kCertify, revoke_body(title)));
  mature(id);
  EXPECT_EQ(submit(enforce(id)), "E_STATE");
  EXPECT_EQ(submit(release(id, "provider")), "E_OK");
  EXPECT_EQ(chain.open_items("provider"), 0U);
}

class PledgesOfAnyTitle : public Pledges, public ::testing::WithParamInterface<std::uint32_t> {
 protected:
  PledgesOfAnyTitle() : Pledges({.rules = GetParam()}) {}
};

TEST_P(PledgesOfAnyTitle, have_tasks_until_the_title_expires) {
  // No rules extend a certificate of rules 1.
  const bool lasts = GetParam() > 1 && chain.ledger().rules().has(Feature::kLastingCollateral);
  const Seconds end_s = title_end();
  const RecordSpec record =
      altered(open(1), [=](proto::PledgeOpen& body) { body.set_maturity_s(end_s - 9 * kSecondsPerDay); });
  const ShortId id = chain.made_by(record), sold = chain.made_by(record);
  EXPECT_EQ(tasks(id), "");
  wait_until(end_s - 184 * kSecondsPerDay);
  EXPECT_EQ(tasks(id), lasts ? "" : "review_pledge bank");
  mature(id);
  EXPECT_EQ(tasks(id), "enforce_pledge bank");
  EXPECT_EQ(submit(enforce(sold)), "E_OK");
  wait_until(end_s);
  EXPECT_EQ(tasks(id), lasts ? "enforce_pledge bank" : "release_pledge bank provider");
  EXPECT_EQ(submit(release(id, "provider")), lasts ? "E_POLICY" : "E_OK");
  EXPECT_EQ(tasks(id), lasts ? "enforce_pledge bank" : "");
}

INSTANTIATE_TEST_SUITE_P(CertifiedUnderRules, PledgesOfAnyTitle, ::testing::Values(1U, 2U, 3U),
                         ::testing::PrintToStringParamName());

class PlantedPledge : public Pledges {
 protected:
  PlantedPledge() : Pledges({.rules = TestChain::rules_from(3), .book = &book_of_deeds()}) {}
  void TearDown() override { forget_deeds(); }

  void expect_found(const std::string& pattern, Deed deed) {
    EXPECT_THAT(findings_in(chain), ::testing::Not(::testing::ContainsRegex(pattern)));
    set_next_deed(std::move(deed));
    proto::Resolution body;
    body.mutable_enact()->set_decision(id_text({}));
    chain.must(title_spec("exchange", kGovern, 2, body));
    EXPECT_THAT(findings_in(chain), ::testing::ContainsRegex(pattern));
  }
  template <class State>
  static Deed writing(const SubjectKey& key, std::uint16_t effect, const State& fields) {
    return [=](Execution& execution) { execution.change(key, effect, fields, fields); };
  }

  const ShortId id = chain.made_by(open());
  proto::PledgeState pledge = state(id);
};

TEST_F(PlantedPledge, violates_I20_or_I41) {
  expect_found("I20[^\n]*holds less", [this](Execution& execution) {
    write_planted_transfer(execution, title, chain.oid("provider"), chain.oid("buyer"), 300'001);
  });
  expect_found("I20[^\n]*differs", writing(pledged_key(title), kEffectPledgesListed, proto::PledgedState()));
  pledge.set_holder(chain.oid("vendor-b"));
  expect_found("I41", writing(pledge_key(title), kEffectPledge, pledge));
}

TEST_F(PlantedPledge, is_enforced_early_and_without_signatures) {
  proto::RightEnforced sale;
  sale.set_from(pledge.holder());
  sale.set_ppm(1);
  sale.add_to()->set_oid(pledge.lender());
  sale.mutable_to(0)->set_ppm(1);
  sale.set_pledge(id_text(id));
  pledge.set_status(proto::PLEDGE_STATUS_ENFORCED);
  expect_found("I20[^\n]*overdue pledge", [&](Execution& execution) {
    write_enforced_shares(execution, title, pledge.right(), sale, {}).value();
    execution.change(pledge_key(id), kEffectPledge, pledge, pledge);
  });
  for (const char* pattern :
       {"I19[^\n]*its registrar", "G7[^\n]*without its holder", "G7[^\n]*without its lender"})
    EXPECT_THAT(findings_in(chain), ::testing::ContainsRegex(pattern));
}

TEST_F(PlantedPledge, is_impaired_by_an_exclusive_licence) {
  proto::GrantState grant;
  grant.set_subject(id_text(title));
  grant.mutable_terms()->set_exclusivity(proto::EXCLUSIVITY_SOLE);
  expect_found("G7[^\n]*licensed exclusively", writing(grant_key(id), effect_number::kGrant, grant));
}

TEST_F(PlantedPledge, is_impaired_by_deregistration) {
  proto::TitleRequestState request;
  request.set_subject(id_text(title));
  request.mutable_deregister();
  request.set_status(proto::TITLE_REQUEST_STATUS_COUNTED);
  expect_found("G7[^\n]*deregistered", writing(title_request_key(id), kEffectRequestDecided, request));
}

}  // namespace
}  // namespace circula::ledger::testing
