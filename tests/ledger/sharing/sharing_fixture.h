// A chain on Monday 9 February 2026, with the official calendar. "department" provides data, and "tax" receives it.
#pragma once

#include <gmock/gmock.h>

#include "ledger/tasks.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/chain_terms.h"
#include "tests/ledger/share_records.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {

class SharingFixture : public ::testing::Test {
 protected:
  explicit SharingFixture(const RuleBook& book = rule_book())
      : chain(TestChain::Options{
            .rules = TestChain::rules_from(3),
            .book = &book,
            .time_ms = ledger_ms(start_of("2026-02-09") + 3600),
            .scopes = {
                {"department", {"350200", ""}}, {"broker", {"350200", ""}}, {"tax", {"440300", ""}}}}) {
    if (&book == &rule_book()) load_official_calendar(chain);  // planted rules enact no resolutions
    for (const char* name : {"department", "tax"}) chain.must(department_credential_spec(chain.oid(name)));
  }
  void TearDown() override { EXPECT_EQ(findings_in(chain), ""); }

  static Seconds start_of(const std::string& date) { return start_of_day(parse_date(date).value()); }
  void wait_until(const std::string& date, Seconds offset_s = 0) {
    chain.set_time_ms(ledger_ms(start_of(date) + offset_s));
    chain.execute({});
  }
  std::string submit(const std::string& name, const proto::Share& body,
                     std::vector<std::string> signers = {}) {
    return chain.submit_name(share_spec(name, body, std::move(signers)));
  }
  std::string act(const std::string& name, const std::string& operation, const ShortId& object,
                  std::uint32_t number = 1) {
    return submit(name, share_body(operation, object, number));
  }
  void revoke_credential(const std::string& name) {
    chain.must(spec("regulator", kRecordAttest,
                    attest_revoke_body(proto::ATTESTATION_KIND_CREDENTIAL,
                                       credential_scope(chain.oid(name), proto::ACTIVITY_DEPARTMENT))));
  }
  // "fujian" supervises only the provider, and "guangdong" only the receiver.
  void admit_local_regulators() {
    for (const auto& [name, region] : {std::pair("fujian", 35U), {"guangdong", 44U}}) {
      auto entry = chain.organisation_entry(name, test_oid(900 + region), {proto::ORG_KIND_REGULATOR}, "");
      entry.mutable_profile()->set_region(std::to_string(region * 10'000));
      admit_by_resolution(chain, entry);
    }
  }

  SubjectTasks work_on(const SubjectKey& key) {
    const auto read = [this](const SubjectKey& one) { return chain.ledger().subject(one); };
    return find_tasks(chain.genesis(), read, chain.time_ms(), std::vector{key}, {}, chain.book())
        .value()
        .front();
  }
  // Tasks, and the duties that were not fulfilled in time, with their last days.
  std::string pending(const SubjectKey& key) {
    const SubjectTasks work = work_on(key);
    std::string text;
    for (const Task& task : work.tasks)
      text += fmt::format("; {} {}", task.action, chain.name_of(task.actors.at(0)));
    for (const Duty& duty : work.duties) {
      if (duty.done_s != 0 && duty.done_s < duty.due_s) continue;
      text += fmt::format("; {} {} {}", duty.action, chain.name_of(duty.owed_by), day_key(duty.due_s - 1));
      if (duty.done_s != 0) text += " late";
      if (duty.is_overdue(chain.time_ms())) text += " overdue";
      if (!duty.permitted) text += " blocked";
    }
    return text.erase(0, 2);
  }

  TradeChain chain;
};

}  // namespace circula::ledger::testing
