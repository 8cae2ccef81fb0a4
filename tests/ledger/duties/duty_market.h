// A market in March 2026, with one product on sale. Each test ends with an audit.
#pragma once

#include <gmock/gmock.h>

#include "ledger/tasks.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/decided_chain.h"
#include "tests/ledger/duty_records.h"
#include "tests/ledger/lending_records.h"

namespace circula::ledger::testing {

class DutyMarket : public ::testing::Test {
 protected:
  explicit DutyMarket(std::uint32_t rules = TestChain::rules_from(3))
      : chain({.rules = rules,
               .time_ms = ledger_ms(parse_time("2026-03-02T10:00:00+08:00").value()),
               .voters = 3,
               .owners = {"exchange", "exchange-2", "bank"},
               .scopes = {{"provider", {"350200", ""}}}}) {}
  void TearDown() override {
    EXPECT_EQ(chain.check_books(), "");
    EXPECT_EQ(findings_in(chain), "");
  }

  void go_to(const std::string& time) {
    chain.set_time_ms(ledger_ms(parse_time(time).value()));
    chain.execute({});
  }
  std::string submit(const RecordSpec& record) { return chain.submit_name(record); }
  void admit_regional_regulator() {
    proto::Proposal proposal = chain.admission("fujian", {proto::ORG_KIND_REGULATOR});
    proposal.mutable_admit()->mutable_profile()->set_region("35");
    require_ok(chain.decide(proposal));
  }

  SubjectTasks tasks_of(const SubjectKey& key) {
    const auto read = [this](const SubjectKey& one) { return chain.ledger().subject(one); };
    return find_tasks(chain.genesis(), read, chain.time_ms(), std::span(&key, 1), {}).value().front();
  }
  // "buyer erase_after_recall 2026-05-21 open; …", with the last day of each deadline.
  std::string duties(const SubjectKey& key) {
    std::string text;
    for (const Duty& duty : tasks_of(key).duties) {
      const char* status = duty.is_overdue(chain.time_ms()) ? "overdue" : "open";
      if (duty.done_s != 0) status = duty.done_s < duty.due_s ? "done" : "late";
      text += fmt::format("{}{} {} {} {}", text.empty() ? "" : "; ", chain.name_of(duty.owed_by), duty.action,
                          day_key(duty.due_s - 1), status);
    }
    return text;
  }
  // Through 30 June, and sublicensable.
  ShortId grant(const ShortId& title, const std::string& licensee, std::uint32_t retention_days = 0) {
    proto::Licence body = licence_body(chain, title, licensee);
    proto::LicenceTerms& terms = *body.mutable_grant()->mutable_terms();
    terms.set_to_s(parse_time("2026-07-01").value());
    terms.set_retention_days(retention_days);
    terms.add_acts(proto::LICENCE_ACT_SUBLICENSE);
    terms.set_onward_depth(1);
    return chain.made_by(spec("provider", kLicence, body, {licensee}));
  }

  DecidedChain chain;
  const OnSale sale = chain.put_on_sale("provider", "roads", 1'000, all_to(chain.oid("provider")));
  const ShortId asset = only_input(chain, sale);
};

}  // namespace circula::ledger::testing
