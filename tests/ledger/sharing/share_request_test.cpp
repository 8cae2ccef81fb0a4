// Sharing requests, their duties, and planted violations of I33.
#include "ledger/decisions/resolution.pb.h"
#include "tests/ledger/audit/planted_chain.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/security_records.h"
#include "tests/ledger/sharing/sharing_fixture.h"
#include "tests/ledger/title_records.h"

namespace circula::ledger::testing {
namespace {

// Starts with a request for a conditional entry.
class SharingRequests : public SharingFixture {
 protected:
  explicit SharingRequests(const RuleBook& book = rule_book()) : SharingFixture(book) {
    request(conditional);
  }

  void request(const ShortId& entry, const std::string& receiver = "tax") {
    id = chain.made_by(share_spec(receiver, share_request_body(entry, start_of("2028-01-01"))));
    key = share_key(id);
  }
  proto::ShareState state() { return chain.read<proto::ShareState>(key).value(); }
  std::string grant(const std::string& terms) {
    proto::Share body = share_body("grant", id);
    EXPECT_TRUE(google::protobuf::TextFormat::ParseFromString(terms, body.mutable_grant()->mutable_terms()));
    if (terms.empty()) body.mutable_grant()->clear_terms();
    return submit("department", body);
  }
  void provide(const std::string& terms = {}) {
    EXPECT_EQ(grant(terms), "E_OK");
    EXPECT_EQ(act("department", "provided", id), "E_OK");
  }
  std::string extend(std::uint32_t days, const std::string& regulator = "regulator") {
    return submit("department", share_body("extend", id, days), {regulator});
  }
  std::string report(std::uint32_t year, const std::string& by = "tax") {
    return chain.submit_name(spec(by, kRecordAttest, share_report_body(id, year)));
  }

  const ShortId conditional = published_entry(chain, "department", entry_content("C"));
  const ShortId unconditional =
      published_entry(chain, "department", entry_content("U", proto::SHARING_ATTRIBUTE_UNCONDITIONAL));
  ShortId id{};
  SubjectKey key;
};

TEST_F(SharingRequests, count_a_make_up_saturday_as_a_working_day) {
  wait_until("2026-02-13");
  request(unconditional);
  wait_until("2026-02-15", -1);
  EXPECT_EQ(pending(key), "answer_share department 2026-02-14");
  wait_until("2026-02-15");
  EXPECT_EQ(pending(key), "answer_share department 2026-02-14 overdue");
  EXPECT_EQ(act("department", "provided", id), "E_STATE");
  EXPECT_EQ(act("department", "ask", id), "E_LATE");
  EXPECT_EQ(extend(1), "E_LATE");
  provide();
  EXPECT_EQ(pending(key), "answer_share department 2026-02-14 late");
}

TEST_F(SharingRequests, skip_the_spring_festival_and_can_be_extended_once) {
  admit_local_regulators();
  EXPECT_EQ(pending(key), "answer_share department 2026-02-28");
  EXPECT_EQ(extend(11), "E_LIMIT");
  EXPECT_EQ(extend(0), "E_LIMIT");
  EXPECT_EQ(extend(10, "guangdong"), "E_POLICY");
  EXPECT_EQ(extend(10, "fujian"), "E_OK");
  EXPECT_EQ(extend(1), "E_STATE");
  EXPECT_EQ(pending(key), "answer_share department 2026-03-13");
  wait_until("2026-02-27");
  EXPECT_EQ(act("department", "grant", id), "E_OK");
  EXPECT_EQ(pending(key), "provide_share department 2026-03-26");
}

TEST_F(SharingRequests, keep_their_deadline_when_the_parameter_changes) {
  set_term(chain, "share_conditional_working_days", 2);
  EXPECT_EQ(pending(key), "answer_share department 2026-02-28");
  request(conditional);
  EXPECT_EQ(pending(key), "answer_share department 2026-02-11");
}

TEST_F(SharingRequests, restart_when_the_missing_documents_arrive) {
  EXPECT_EQ(act("tax", "complete", id), "E_STATE");
  EXPECT_EQ(act("department", "ask", id), "E_OK");
  wait_until("2026-03-02");
  EXPECT_EQ(pending(key), "complete_share tax");
  EXPECT_EQ(act("tax", "complete", id), "E_OK");
  EXPECT_EQ(pending(key), "answer_share department 2026-03-16");
  EXPECT_EQ(act("department", "ask", id), "E_STATE");
}

TEST_F(SharingRequests, are_validated) {
  const auto altered = [&](const std::string& text, const std::string& by = "tax") {
    proto::Share body = share_request_body(conditional, start_of("2027-01-01"));
    EXPECT_TRUE(google::protobuf::TextFormat::MergeFromString(text, body.mutable_request()));
    return submit(by, body);
  };
  EXPECT_EQ(altered("", "buyer"), "E_CRED");
  EXPECT_EQ(altered("", "department"), "E_REF");
  EXPECT_EQ(altered("catalogue: '0123456789abcdef'"), "E_NOT_FOUND");
  EXPECT_EQ(altered("scenario: ' '"), "E_FORMAT");
  EXPECT_EQ(altered("scenario: 'Ask li@mail.example'"), "E_PI_FIELD");
  EXPECT_EQ(altered("terms { purposes: 'audit' }"), "E_FORMAT");
  EXPECT_EQ(altered("terms { modes: DELIVERY_MODE_TEE }"), "E_SCOPE_EXCEEDS");
  EXPECT_EQ(altered("terms { to_s: 1 }"), "E_TERMS");
  EXPECT_EQ(submit("tax", {}), "E_FORMAT");
}

TEST_F(SharingRequests, accept_each_operation_only_from_its_side) {
  for (const char* operation :
       {"ask", "extend", "grant", "refuse", "provided", "corrected", "suspend", "resume"}) {
    for (const char* name : {"tax", "exchange"}) EXPECT_EQ(act(name, operation, id), "E_ROLE") << operation;
  }
  for (const char* operation : {"complete", "correct"}) {
    for (const char* name : {"department", "regulator"})
      EXPECT_EQ(act(name, operation, id), "E_ROLE") << operation;
  }
  EXPECT_EQ(act("buyer", "end", id), "E_ROLE");
  EXPECT_EQ(act("regulator", "provided", id), "E_ROLE");
  EXPECT_EQ(chain.submit_name(spec("department", kRecordShare, share_body("grant", id))), "E_POLICY");
}

TEST_F(SharingRequests, are_granted_within_their_terms) {
  proto::Share body = share_request_body(conditional, 1'800'000'000);
  body.mutable_request()->mutable_terms()->set_retention_days(30);
  id = chain.made_by(share_spec("tax", body));
  key = share_key(id);
  for (const char* terms :
       {"purposes: 'credit'", "modes: DELIVERY_MODE_FILE", "to_s: 1800000001", "retention_days: 31"})
    EXPECT_EQ(grant(terms), "E_SCOPE_EXCEEDS") << terms;
  EXPECT_EQ(grant("purposes: 'audit'"), "E_OK");
  EXPECT_EQ(state().terms().ShortDebugString(),
            "purposes: \"audit\" modes: DELIVERY_MODE_API to_s: 1800000000 retention_days: 30");
  EXPECT_EQ(grant(""), "E_STATE");
}

TEST_F(SharingRequests, for_data_that_became_important_also_need_an_officer) {
  proto::CatalogueContent content = entry_content("C");
  content.set_grade(5);
  chain.must(share_spec("department", entry_body(content, true)));
  EXPECT_EQ(act("regulator", "publish", conditional, 2), "E_OK");
  EXPECT_EQ(act("department", "grant", id), "E_POLICY");
  EXPECT_EQ(submit("department", share_body("grant", id), {"department"}), "E_OK");
}

TEST_F(SharingRequests, for_unconditional_data_are_refused_only_if_a_grant_is_impossible) {
  request(unconditional);
  EXPECT_EQ(act("department", "refuse", id), "E_STATE");
  EXPECT_EQ(act("department", "end", id), "E_POLICY");
  EXPECT_EQ(act("department", "retire", unconditional), "E_OK");
  EXPECT_EQ(act("department", "refuse", id), "E_STATE");
  EXPECT_EQ(act("regulator", "publish", unconditional, 2), "E_OK");
  EXPECT_EQ(act("department", "grant", id), "E_NOT_SHARED");
  EXPECT_EQ(act("department", "refuse", id), "E_OK");
  EXPECT_EQ(pending(key), "");
}

TEST_F(SharingRequests, are_decided_by_a_regulator_of_both_departments) {
  admit_local_regulators();
  EXPECT_EQ(act("department", "refuse", id), "E_OK");
  const Seconds refused_s = chain.now_s();
  wait_until("2026-03-02");
  EXPECT_EQ(act("fujian", "grant", id), "E_ROLE");
  EXPECT_EQ(act("guangdong", "grant", id), "E_ROLE");
  EXPECT_EQ(act("regulator", "grant", id), "E_OK");
  EXPECT_EQ(state().answered_at_s(), refused_s);
  EXPECT_EQ(act("department", "suspend", id), "E_STATE");
  EXPECT_EQ(act("department", "provided", id), "E_OK");
  EXPECT_EQ(act("department", "suspend", id), "E_OK");
  EXPECT_EQ(act("department", "end", id), "E_POLICY");
  EXPECT_EQ(act("fujian", "end", id), "E_SCOPE");
  EXPECT_EQ(submit("department", share_body("end", id), {"tax.cdo"}), "E_OK");
  EXPECT_EQ(act("regulator", "grant", id), "E_STATE");
  request(conditional);
  EXPECT_EQ(act("regulator", "refuse", id), "E_OK");
  EXPECT_EQ(act("department", "grant", id), "E_SCOPE");
}

TEST_F(SharingRequests, pass_to_a_national_regulator_when_the_provider_leaves_its_issuers_region) {
  admit_local_regulators();
  wait_until("2031-03-03");  // the national credentials have expired
  chain.must(department_credential_spec(chain.oid("department"), "fujian"));
  chain.must(department_credential_spec(chain.oid("tax")));
  const auto ask = [&] {
    id = chain.made_by(share_spec("tax", share_request_body(conditional, start_of("2032-01-01"))));
    key = share_key(id);
  };
  ask();
  EXPECT_EQ(state().regulator(), chain.oid("fujian"));
  relocate(chain, "department", "440300");
  ask();
  EXPECT_EQ(state().regulator(), chain.oid("regulator"));
  EXPECT_EQ(act("fujian", "end", id), "E_ROLE");
}

TEST_F(SharingRequests, suspended_by_the_receivers_regulator_can_be_ended_by_the_providers) {
  admit_local_regulators();
  provide();
  EXPECT_EQ(act("guangdong", "suspend", id), "E_OK");
  EXPECT_EQ(act("fujian", "end", id), "E_OK");
}

TEST_F(SharingRequests, with_a_token_grant_can_be_granted_again_by_a_regulator) {
  EXPECT_EQ(grant(fmt::format("to_s: {}", start_of("2026-02-10"))), "E_OK");
  wait_until("2026-02-27");
  EXPECT_EQ(act("department", "provided", id), "E_LICENCE_INACTIVE");
  EXPECT_EQ(act("regulator", "grant", id), "E_OK");
  EXPECT_EQ(pending(key), "provide_share department 2026-03-26");
  wait_until("2026-03-02");
  EXPECT_EQ(act("regulator", "grant", id), "E_OK");
  EXPECT_EQ(pending(key), "provide_share department 2026-03-26");
}

TEST_F(SharingRequests, stop_when_the_receiver_loses_its_credential) {
  const ShortId unanswered = id;
  request(conditional);
  EXPECT_EQ(act("department", "grant", id), "E_OK");
  revoke_credential("tax");
  EXPECT_EQ(act("department", "grant", unanswered), "E_CRED");
  EXPECT_EQ(act("department", "provided", id), "E_CRED");
  EXPECT_EQ(pending(key), "provide_share department 2026-03-13 blocked");
  EXPECT_EQ(act("regulator", "end", id), "E_OK");
  EXPECT_EQ(pending(key), "");
}

TEST_F(SharingRequests, stay_late_when_they_are_withdrawn_after_the_deadline) {
  wait_until("2026-03-01");
  EXPECT_EQ(act("tax", "end", id), "E_OK");
  EXPECT_EQ(pending(key), "answer_share department 2026-02-28 late");
}

TEST_F(SharingRequests, have_one_correction_at_a_time) {
  EXPECT_EQ(act("tax", "correct", id), "E_STATE");
  provide();
  EXPECT_EQ(act("department", "provided", id), "E_STATE");
  EXPECT_EQ(act("department", "corrected", id), "E_STATE");
  EXPECT_EQ(act("tax", "correct", id), "E_OK");
  EXPECT_EQ(act("tax", "correct", id), "E_STATE");
  wait_until("2026-03-01");
  EXPECT_EQ(pending(key), "correct_share department 2026-02-28 overdue");
  EXPECT_EQ(act("department", "corrected", id), "E_OK");
  EXPECT_EQ(act("tax", "correct", id), "E_OK");
  EXPECT_EQ(act("department", "corrected", id), "E_OK");
  EXPECT_EQ(state().corrections(), 2U);
  EXPECT_EQ(state().late_corrections(), 1U);
}

TEST_F(SharingRequests, are_resumed_only_with_the_authority_that_suspended_them) {
  admit_local_regulators();
  provide();
  EXPECT_EQ(act("department", "resume", id), "E_STATE");
  EXPECT_EQ(act("department", "suspend", id), "E_OK");
  EXPECT_EQ(act("department", "suspend", id), "E_STATE");
  EXPECT_EQ(act("guangdong", "resume", id), "E_POLICY");
  EXPECT_EQ(act("guangdong", "suspend", id), "E_POLICY");
  EXPECT_EQ(act("department", "resume", id), "E_OK");
  EXPECT_EQ(act("guangdong", "suspend", id), "E_OK");
  EXPECT_EQ(act("department", "suspend", id), "E_SCOPE");
  EXPECT_EQ(act("department", "resume", id), "E_SCOPE");
  EXPECT_EQ(act("fujian", "resume", id), "E_SCOPE");
  EXPECT_EQ(act("guangdong", "resume", id), "E_OK");
  EXPECT_EQ(act("department", "end", id), "E_POLICY");
  EXPECT_EQ(act("department", "suspend", id), "E_OK");
  EXPECT_EQ(act("fujian", "suspend", id), "E_OK");
  EXPECT_EQ(act("department", "resume", id), "E_SCOPE");
  EXPECT_EQ(act("department", "end", id), "E_POLICY");
  EXPECT_EQ(act("guangdong", "end", id), "E_SCOPE");
  EXPECT_EQ(act("fujian", "resume", id), "E_OK");
  EXPECT_EQ(act("department", "suspend", id), "E_OK");
  EXPECT_EQ(act("department", "end", id), "E_OK");
}

TEST_F(SharingRequests, cannot_be_repeated_to_escape_a_regulator) {
  admit_local_regulators();
  for (const std::string operation : {"refuse", "suspend", "end"}) {
    SCOPED_TRACE(operation);
    const ShortId stopped = id;
    if (operation != "refuse") provide();
    request(conditional);
    EXPECT_EQ(act("regulator", operation, stopped), "E_OK");
    if (operation == "suspend") chain.must(share_spec("tax", share_body("end", stopped)));
    EXPECT_EQ(grant(""), "E_POLICY");
    EXPECT_EQ(submit("department", share_body("grant", id), {"fujian"}), "E_POLICY");
    EXPECT_EQ(submit("department", share_body("grant", id), {"regulator"}), "E_OK");
    request(conditional);
  }
}

TEST_F(SharingRequests, cannot_escape_a_bar_by_ending_first_or_by_a_standby_grant) {
  admit_local_regulators();
  provide();
  const ShortId suspended = id;
  EXPECT_EQ(act("department", "suspend", id), "E_OK");
  request(conditional);
  const ShortId standby = id;
  EXPECT_EQ(grant(""), "E_OK");
  request(conditional);
  EXPECT_EQ(act("tax", "end", id), "E_OK");
  EXPECT_EQ(act("fujian", "end", id), "E_OK");
  EXPECT_EQ(act("fujian", "end", id), "E_STATE");
  EXPECT_EQ(act("department", "resume", suspended), "E_POLICY");
  EXPECT_EQ(act("department", "provided", standby), "E_POLICY");
  EXPECT_EQ(pending(share_key(standby)), "provide_share department 2026-03-13 blocked");
  EXPECT_EQ(submit("department", share_body("provided", standby), {"fujian"}), "E_OK");
  request(conditional);
  EXPECT_EQ(submit("department", share_body("grant", id), {"regulator"}), "E_OK");
  EXPECT_EQ(act("fujian", "end", id), "E_SCOPE");
  EXPECT_EQ(act("department", "resume", suspended), "E_OK");
}

TEST_F(SharingRequests, are_barred_by_each_regulator_separately) {
  admit_local_regulators();
  const ShortId other_entry = id;
  request(unconditional);
  provide();
  const ShortId suspended = id;
  EXPECT_EQ(act("fujian", "suspend", suspended), "E_OK");
  request(unconditional);
  EXPECT_EQ(act("guangdong", "end", id), "E_OK");
  EXPECT_EQ(act("fujian", "resume", suspended), "E_OK");
  EXPECT_EQ(act("department", "grant", other_entry), "E_OK");
  request(unconditional);
  EXPECT_EQ(grant(""), "E_POLICY");
  EXPECT_EQ(act("department", "refuse", id), "E_OK");
  EXPECT_EQ(submit("department", share_body("grant", id), {"guangdong"}), "E_OK");
}

TEST_F(SharingRequests, are_not_suspended_against_a_superior_decision) {
  admit_local_regulators();
  provide();
  EXPECT_EQ(act("department", "suspend", id), "E_OK");
  EXPECT_EQ(act("fujian", "resume", id), "E_OK");
  EXPECT_EQ(act("department", "suspend", id), "E_SCOPE");
  EXPECT_EQ(act("guangdong", "suspend", id), "E_OK");
  EXPECT_EQ(act("regulator", "resume", id), "E_OK");
  EXPECT_EQ(act("guangdong", "suspend", id), "E_SCOPE");
  EXPECT_EQ(act("fujian", "end", id), "E_SCOPE");
  EXPECT_EQ(act("regulator", "suspend", id), "E_OK");
  request(conditional);
  EXPECT_EQ(act("regulator", "grant", id), "E_OK");
  EXPECT_EQ(act("fujian", "suspend", id), "E_SCOPE");
}

TEST_F(SharingRequests, can_be_suspended_by_a_regulator_before_the_provision) {
  EXPECT_EQ(grant(""), "E_OK");
  EXPECT_EQ(act("regulator", "suspend", id), "E_OK");
  EXPECT_EQ(act("department", "provided", id), "E_STATE");
  EXPECT_EQ(pending(key), "");
  wait_until("2026-02-27");
  EXPECT_EQ(act("regulator", "resume", id), "E_OK");
  wait_until("2026-03-27");
  EXPECT_EQ(act("regulator", "suspend", id), "E_OK");
  EXPECT_EQ(pending(key), "provide_share department 2026-03-26 overdue blocked");
}

TEST_F(SharingRequests, keep_the_duty_to_erase_provided_data_in_a_replacement) {
  provide("retention_days: 1");
  proto::Share body = share_body("grant", id);
  EXPECT_EQ(submit("regulator", body), "E_OK");
  EXPECT_EQ(state().terms().retention_days(), 1U);
  body.mutable_grant()->mutable_terms()->set_retention_days(2);
  EXPECT_EQ(submit("regulator", body), "E_SCOPE_EXCEEDS");
}

TEST_F(SharingRequests, are_open_to_a_company_only_with_a_national_credential) {
  admit_local_regulators();
  EXPECT_EQ(chain.submit_name(department_credential_spec(chain.oid("broker"), "fujian")), "E_SCOPE");
  EXPECT_EQ(chain.submit_name(department_credential_spec(chain.oid("broker"))), "E_OK");
  request(conditional, "broker");
}

TEST_F(SharingRequests, require_a_report_for_each_year_of_use_and_an_erasure) {
  EXPECT_EQ(report(2026), "E_ROLE");
  provide("retention_days: 30");
  EXPECT_EQ(report(2026), "E_STATE");
  wait_until("2027-02-01");
  EXPECT_EQ(pending(key), "report_use tax 2027-01-31 overdue");
  EXPECT_EQ(report(0), "E_STATE");
  EXPECT_EQ(report(2025), "E_STATE");
  EXPECT_EQ(report(2026, "department"), "E_ROLE");
  EXPECT_EQ(report(2026), "E_OK");
  EXPECT_EQ(report(2026), "E_DUPLICATE");
  wait_until("2028-01-01");
  EXPECT_EQ(pending(key),
            "erase_after_share tax 2028-01-30; report_use tax 2027-01-31 late; report_use tax 2028-01-31");
  EXPECT_EQ(act("tax", "end", id), "E_LICENCE_INACTIVE");
  chain.must(spec("regulator", kOrg, suspension(chain.oid("tax"))));
  EXPECT_EQ(report(2028), "E_STATE");
  EXPECT_EQ(report(2027), "E_OK");
  EXPECT_EQ(report(0), "E_OK");
  chain.must(spec("regulator", kRecordAttest,
                  attest_revoke_body(proto::ATTESTATION_KIND_USE, share_report_body(id, 2026).scope())));
  EXPECT_EQ(pending(key), "report_use tax 2027-01-31 overdue");
}

TEST_F(SharingRequests, connect_twenty_departments_of_which_one_is_late) {
  std::map<std::string, ShortId> entries;
  for (unsigned n = 1; n <= 20; ++n) {
    const std::string name = fmt::format("bureau-{}", n);
    const std::string oid = chain.organisation_entry(name, test_oid(700 + n), {}, "").oid();
    admit(chain, name, oid);
    chain.must(spec(name, kKey, addition(chain, name + ".cdo", oid, proto::KEY_USAGE_CDO)));
    chain.must(department_credential_spec(chain.oid(name)));
    entries[name] = published_entry(chain, name, entry_content("A"));
  }
  std::multimap<std::string, ShortId> requests;
  for (const auto& [provider, entry] : entries) {
    for (const auto& receiver : entries) {
      if (receiver.first == provider) continue;
      request(entry, receiver.first);
      requests.emplace(provider, id);
    }
  }
  for (const auto& [date, operation] : {std::pair("2026-02-27", "grant"), {"2026-03-26", "provided"}}) {
    wait_until(date);
    for (const auto& [provider, share] : requests) {
      if (provider != "bureau-7") chain.must(share_spec(provider, share_body(operation, share)));
    }
  }
  std::map<std::string, int> counts;
  for (const auto& one : requests) ++counts[pending(share_key(one.second))];
  EXPECT_EQ(counts,
            (std::map<std::string, int>{{"", 361}, {"answer_share bureau-7 2026-02-28 overdue", 19}}));
}

class PlantedSharing : public SharingRequests {
 protected:
  PlantedSharing() : SharingRequests(book_of_deeds()) {
    granted.set_status(proto::SHARE_STATUS_GRANTED);
    *granted.mutable_terms() = granted.requested();
  }
  void TearDown() override { forget_deeds(); }

  void expect_found(const std::string& text, Deed deed) {
    EXPECT_EQ(findings_in(chain), "");
    set_next_deed(std::move(deed));
    proto::Resolution body;
    body.mutable_enact()->set_decision(id_text({}));
    chain.must(title_spec("exchange", kGovern, 2, body));
    EXPECT_THAT(findings_in(chain), ::testing::ContainsRegex("I33[^\n]*" + text));
  }

  proto::ShareState granted = state();
  const Deed write_grant = [this](Execution& execution) {
    execution.change(key, kEffectShare, granted, granted);
  };
};

TEST_F(PlantedSharing, grants_without_a_request) {
  key = share_key(conditional);
  expect_found("without a request", write_grant);
}

TEST_F(PlantedSharing, grants_more_than_was_requested) {
  granted.mutable_terms()->add_purposes("credit");
  expect_found("covers its terms", write_grant);
}

TEST_F(PlantedSharing, grants_a_retired_entry) {
  EXPECT_EQ(act("department", "retire", conditional), "E_OK");
  EXPECT_EQ(act("regulator", "publish", conditional, 2), "E_OK");
  expect_found("without a published entry", write_grant);
}

TEST_F(PlantedSharing, grants_to_a_former_department) {
  revoke_credential("tax");
  expect_found("no department credential", write_grant);
}

TEST_F(PlantedSharing, moves_money) {
  expect_found("moved money", [this](Execution& execution) {
    write_grant(execution);
    execution.change(account_key("avail", chain.oid("tax"), chain.oid("exchange"), "CNY"), kEffectPosted,
                     proto::Posted(), proto::AccountState());
  });
}

TEST_F(PlantedSharing, publishes_unreviewed_content) {
  auto entry = chain.read<proto::CatalogueState>(catalogue_key(conditional)).value();
  entry.mutable_content()->set_name("Replaced");
  expect_found("without a review", [&](Execution& execution) {
    execution.change(catalogue_key(conditional), kEffectCatalogue, entry, entry);
  });
}

}  // namespace
}  // namespace circula::ledger::testing
