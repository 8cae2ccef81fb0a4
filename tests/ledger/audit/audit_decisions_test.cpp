// I36: the audit does not take the program's word for what the members decide. Here their record does what each
// test says, and the audit executes the chain by the same rules: every root agrees.
#include <gtest/gtest.h>

#include <functional>

#include "ledger/decisions/matter.h"
#include "ledger/decisions/resolution.h"
#include "ledger/format/membership.h"
#include "ledger/members/govern.h"
#include "ledger/members/identity.h"
#include "ledger/members/organisation.h"
#include "ledger/members/terms.h"
#include "tests/ledger/audit/planted_chain.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/decided_chain.h"
#include "tests/ledger/proposals.h"
#include "tests/ledger/record_numbers.h"

namespace circula::ledger {
namespace {

using testing::DecidedChain;
using testing::kDayMs;

using testing::Deed;

class PlantedDecisions : public ::testing::Test {
 protected:
  static testing::TestChain::Options options() {
    auto options = DecidedChain::options(proto::PROFILE_PRODUCTION);
    options.book = &testing::book_of_deeds();
    return options;
  }
  ~PlantedDecisions() override { testing::forget_deeds(); }

  // Executes a record, by "exchange" and these, that does this.
  void plant(Deed deed, std::vector<std::string> signers = {"exchange-2", "regulator"},
             proto::Resolution body = {}) {
    testing::set_next_deed(std::move(deed));
    if (body.op_case() == proto::Resolution::OP_NOT_SET) body.mutable_enact();
    testing::RecordSpec record = testing::spec("exchange", testing::kGovern, body, std::move(signers));
    record.version = 2;
    Error outcome;
    const Digest id = chain_.submit_for_id(record, &outcome);
    testing::require_ok(outcome);
    if (first_ == ShortId{}) first_ = ShortId::from(id.view().first(ShortId::kSize));
  }

  // A decision as it should be, with which ten working days of notice count at once.
  proto::ResolutionState ten_days(const Execution& execution) {
    proto::ResolutionState state;
    proto::ParameterChange& change = *state.mutable_proposal()->mutable_parameter();
    change.set_parameter("notice_working_days");
    change.set_before(5);
    change.set_after(10);
    state.set_status(proto::DECISION_STATUS_ENACTED);
    state.set_proposed_by(execution.author_oid());
    state.set_proposed_at_ms(execution.time_ms());
    state.set_window_ends_ms(execution.time_ms() + 2 * kDayMs);
    agree(state, {"exchange", "exchange-2", "regulator"});
    return state;
  }
  void agree(auto& state, const std::vector<std::string>& names) {
    std::set<std::string> oids;
    for (const std::string& name : names) oids.insert(chain_.oid(name));
    state.mutable_agreed()->Assign(oids.begin(), oids.end());
  }
  // On the decision of the first record.
  void write_alone(Execution& execution, const proto::ResolutionState& state) {
    const ShortId id = first_ == ShortId{} ? execution.new_id() : first_;
    execution.change(resolution_key(id), kEffectResolution, state, state);
  }
  // With what comes of it.
  void write(Execution& execution, const proto::ResolutionState& state) {
    write_alone(execution, state);
    if (state.status() != proto::DECISION_STATUS_ENACTED) return;
    if (state.proposal().has_parameter()) change_parameter(execution, state.proposal().parameter());
    if (state.proposal().has_stop()) change_stop(execution, state.proposal().stop());
  }
  using Alter = std::function<void(proto::ResolutionState&)>;
  // A record with the decision, altered.
  void decide(
      const Alter& alter = [](auto&) {}, std::vector<std::string> signers = {"exchange-2", "regulator"}) {
    plant(
        [this, alter](Execution& execution) {
          proto::ResolutionState state = ten_days(execution);
          alter(state);
          write(execution, state);
        },
        std::move(signers));
  }
  // The decision of the first record, as one more says.
  void go_on(const Alter& alter, std::vector<std::string> signers = {"exchange-2", "regulator"}) {
    plant(
        [this, alter](Execution& execution) {
          auto state = execution.read<proto::ResolutionState>(resolution_key(first_)).value();
          alter(state);
          write(execution, state);
        },
        std::move(signers));
  }
  // What the audit says, without the subjects.
  std::string findings() {
    const auto report = testing::audit_of(chain_);
    if (!report) return report.error().detail.text();
    std::string out;
    for (const AuditFinding& one : report->findings.kept())
      out += (out.empty() ? "" : "; ") + (one.rule == "I36" ? "" : one.rule + " ") +
             one.text.substr(one.text.find(' ') + 1);
    return out;
  }
  static void open(proto::ResolutionState& state) { state.set_status(proto::DECISION_STATUS_OPEN); }
  static void enact(proto::ResolutionState& state) { state.set_status(proto::DECISION_STATUS_ENACTED); }

  DecidedChain chain_{options()};
  ShortId first_{};
};

TEST_F(PlantedDecisions, are_good_when_they_follow_the_rules) {
  decide();
  EXPECT_EQ(chain_.read<proto::Parameters>(config_key("parameters"))->notice_working_days(), 10U);
  EXPECT_EQ(findings(), "");
}

TEST_F(PlantedDecisions, are_found_if_they_backdate_a_switch) {
  if (!chain_.ledger().rules().has(Feature::kTerms)) GTEST_SKIP() << "requires rules 3";
  plant([this](Execution& execution) {
    proto::ResolutionState state = ten_days(execution);
    *state.mutable_proposal() = testing::parameter("risk_required", 0, 1);
    write_alone(execution, state);
    proto::Terms terms = chain_terms(execution);
    terms.set_risk_required(true);
    terms.set_risk_required_since_s(execution.time_s() - 1);
    write_terms(execution, terms);
  });
  EXPECT_EQ(findings(), "differs from the members' decision");
}

TEST(PlantedTerms, are_found_without_a_decision) {
  testing::PlantedChain chain(proto::PROFILE_REHEARSAL, 3);
  chain.fund("buyer", 1);  // the resumed audit needs an earlier block
  chain.plant([](Execution& execution) { write_terms(execution, default_terms()); });
  EXPECT_EQ(chain.findings(), "I36 * changed without a decision of the members");
}

TEST_F(PlantedDecisions, are_found_if_they_schedule_another_upgrade) {
  plant([this](Execution& execution) {
    proto::ResolutionState state = ten_days(execution);
    proto::RulesInForce upgrade;
    upgrade.set_number(execution.rules().number() + 1U);
    *state.mutable_proposal()->mutable_rules() = upgrade;
    write_alone(execution, state);
    upgrade.set_from_ms(execution.time_ms());
    change_rules(execution, upgrade);
  });
  EXPECT_TRUE(findings().ends_with("differs from the members' decision")) << findings();
}

TEST_F(PlantedDecisions, are_found_without_two_thirds_of_the_voters) {
  decide([this](auto& state) { agree(state, {"exchange", "regulator"}); });
  EXPECT_EQ(findings(), "the decision was enacted with only 1 of 3 voters");
}

TEST_F(PlantedDecisions, are_found_with_votes_that_nobody_signed) {
  decide([](auto&) {}, {"regulator"});
  EXPECT_EQ(findings(), "the approval of " + chain_.oid("exchange-2") + " has no officer's signature");
}

TEST_F(PlantedDecisions, are_found_with_votes_that_no_officer_signed) {
  decide([](auto&) {}, {"exchange-2.cdo", "regulator"});
  EXPECT_EQ(findings(), "the approval of " + chain_.oid("exchange-2") + " has no officer's signature");
}

TEST_F(PlantedDecisions, are_found_before_regulators_have_had_their_time) {
  decide([this](auto& state) { agree(state, {"exchange", "exchange-2"}); });
  EXPECT_EQ(findings(),
            "the decision was enacted while regulator " + chain_.oid("regulator") + " could still veto it");
}

TEST_F(PlantedDecisions, are_found_when_that_time_is_cut_short) {
  decide([this](auto& state) {
    agree(state, {"exchange", "exchange-2"});
    state.set_window_ends_ms(state.proposed_at_ms());
  });
  EXPECT_EQ(findings(), "the veto window is shorter than the parameters require");
}

TEST_F(PlantedDecisions, are_found_after_a_veto) {
  decide([this](auto& state) {
    state.set_status(proto::DECISION_STATUS_VETOED);
    state.set_vetoed_by(chain_.oid("regulator"));
  });
  ASSERT_EQ(findings(), "");
  go_on(enact);
  EXPECT_EQ(findings(), "the decision changed after a veto");
}

TEST_F(PlantedDecisions, are_found_when_a_veto_is_not_heard) {
  decide(open);
  proto::Resolution veto;
  veto.mutable_veto()->set_decision(std::string(first_.text()));
  plant([](Execution&) {}, {"regulator"}, veto);
  EXPECT_EQ(findings(), "was not closed by its veto");
}

TEST_F(PlantedDecisions, are_found_when_somebody_without_a_veto_ends_them) {
  decide([this](auto& state) {
    state.set_status(proto::DECISION_STATUS_VETOED);
    state.set_vetoed_by(chain_.oid("exchange"));
  });
  EXPECT_EQ(findings(), "the veto was not authorised");
}

TEST_F(PlantedDecisions, are_found_when_they_count_twice) {
  decide();
  go_on([](auto&) {});
  EXPECT_EQ(findings(), "the decision changed after it was enacted");
}

TEST_F(PlantedDecisions, are_found_when_they_are_altered_on_the_way) {
  decide(open);
  go_on([](auto& state) {
    state.mutable_proposal()->mutable_parameter()->set_after(0);
    enact(state);
  });
  EXPECT_EQ(findings(), "the decision differs from the proposal");
}

TEST_F(PlantedDecisions, are_found_when_nothing_comes_of_them) {
  plant([this](Execution& execution) { write_alone(execution, ten_days(execution)); });
  EXPECT_EQ(findings(), "decision was enacted but changed nothing");
}

// Each change without a decision, and with one that says something else.
TEST_F(PlantedDecisions, are_found_missing_behind_what_only_the_members_decide) {
  const proto::GenesisOrganisation newcomer =
      chain_.admission("newcomer", {proto::ORG_KIND_REGULATOR}).admit();
  const std::vector<std::pair<std::string, Deed>> changes = {
      {"an organisation", [&](Execution& execution) { admit(execution, newcomer); }},
      {"kinds",
       [&](Execution& execution) {
         proto::StandingChange change;
         change.set_oid(chain_.oid("buyer"));
         change.mutable_after()->add_kinds(proto::ORG_KIND_BANK);
         change_standing(execution, change);
       }},
      {"an exit",
       [&](Execution& execution) {
         proto::Release leaves;
         leaves.set_oid(chain_.oid("auditor"));
         release(execution, leaves);
       }},
      {"a bank",
       [&](Execution& execution) {
         proto::BankChange change;
         change.set_exchange(chain_.oid("exchange"));
         change.set_currency("USD");
         change.set_after(chain_.oid("bank"));
         change_bank(execution, change);
       }},
      {"a parameter",
       [](Execution& execution) {
         proto::ParameterChange change;
         change.set_parameter("notice_working_days");
         change.set_after(execution.parameters().notice_working_days() + 1);
         change_parameter(execution, change);
       }},
      {"a term of titles",
       [](Execution& execution) {
         change_parameter(execution, testing::parameter("renewal_days", 184, 1).parameter());
       }},
      {"holidays",
       [](Execution& execution) {
         proto::CalendarChange change;
         change.set_year(2030);
         change.mutable_after()->add_holidays("2030-01-01");
         change_calendar(execution, change);
       }},
      {"a currency",
       [](Execution& execution) {
         proto::CurrencyAddition addition;
         addition.set_code("XYZ");
         add_currency(execution, addition);
       }},
      {"a region",
       [](Execution& execution) {
         proto::RegionAddition addition;
         addition.set_code("CN-11");
         addition.set_within("CN-31");
         add_region(execution, addition);
       }},
      {"a stop",
       [](Execution& execution) {
         proto::StopChange change;
         change.set_type(testing::kOrg);
         change.set_until_ms(execution.time_ms() + 1);
         change_stop(execution, change);
       }},
      {"successors",
       [&](Execution& execution) {
         proto::Successors successors;
         successors.add_successors()->set_oid(chain_.oid("registrar"));
         execution.change(config_key("successors"), kEffectSuccessors, successors, successors);
       }},
      {"nodes",
       [](Execution& execution) {
         proto::NextVoters next;
         *next.mutable_configuration() = *execution.read<proto::Configuration>(config_key("voters"));
         next.mutable_configuration()->mutable_members()->RemoveLast();
         execution.change(config_key("voters/next"), kEffectNextVoters, next, next);
       }},
  };
  chain_.keep();
  for (const auto& [what, change] : changes) {
    plant(change);
    EXPECT_TRUE(findings().starts_with("changed without a decision of the members")) << what << findings();
    chain_.rewind();
    first_ = {};
    plant([this, &change](Execution& execution) {
      write_alone(execution, ten_days(execution));
      change(execution);
    });
    EXPECT_TRUE(findings().starts_with("differs from the members' decision")) << what << findings();
    chain_.rewind();
    first_ = {};
  }
}

TEST_F(PlantedDecisions, are_found_missing_behind_what_the_state_says_of_an_organisation) {
  plant([this](Execution& execution) {
    const SubjectKey key = org_key(chain_.oid("buyer"));
    auto state = execution.read<proto::OrgState>(key).value();
    proto::OrgUpdated effect;
    *effect.mutable_profile() = state.profile();
    state.add_kinds(proto::ORG_KIND_BANK);
    execution.change(key, kEffectOrgUpdated, effect, state);
  });
  EXPECT_EQ(findings(), "state of " + org_key(chain_.oid("buyer")) + " differs from its history");
}

TEST_F(PlantedDecisions, are_found_when_a_regulator_gets_no_veto) {
  const auto newcomer = chain_.admission("newcomer", {proto::ORG_KIND_REGULATOR});
  plant([&](Execution& execution) {
    proto::ResolutionState state = ten_days(execution);
    *state.mutable_proposal() = newcomer;
    write_alone(execution, state);
    found_organisation(execution, newcomer.admit());
  });
  EXPECT_EQ(findings(), "regulators in config/chain differ from those with a veto");
}

TEST_F(PlantedDecisions, about_nodes_are_found_without_who_has_to_agree) {
  const auto removal = [this](const std::vector<std::string>& names, unsigned decided, unsigned removed) {
    plant([=, this](Execution& execution) {
      proto::DecisionState state;
      state.mutable_members()->add_remove(decided);
      state.set_status(proto::DECISION_STATUS_ENACTED);
      state.set_proposed_at_ms(execution.time_ms());
      state.set_window_ends_ms(execution.time_ms() + 2 * kDayMs);
      agree(state, names);
      execution.change(decision_key(execution.new_id()), kEffectDecision, state, state);
      proto::MemberChange change;
      change.add_remove(removed);
      proto::NextVoters next;
      const auto now = execution.read<proto::Configuration>(config_key("voters")).value();
      *next.mutable_configuration() = changed_members(now, change, 0).value();
      execution.change(config_key("voters/next"), kEffectNextVoters, next, next);
    });
    const std::string found = findings();
    chain_.rewind();
    return found;
  };
  chain_.keep();
  EXPECT_EQ(removal({"exchange", "exchange-2", "regulator"}, 3, 3), "");
  EXPECT_EQ(removal({"exchange", "regulator"}, 3, 3), "the decision was enacted with only 1 of 3 voters");
  EXPECT_EQ(removal({"exchange", "exchange-2"}, 3, 3),
            "the decision was enacted while regulator " + chain_.oid("regulator") + " could still veto it");
  EXPECT_EQ(removal({"exchange", "exchange-2", "regulator"}, 3, 2), "differs from the members' decision");
}

TEST_F(PlantedDecisions, to_stop_records_take_half_of_the_voters_and_a_regulator) {
  const auto stop = [this](const std::vector<std::string>& names) {
    chain_.rewind();
    first_ = {};
    decide([this, names](auto& state) {
      state.mutable_proposal()->mutable_stop()->set_type(testing::kOrg);
      state.mutable_proposal()->mutable_stop()->set_until_ms(state.proposed_at_ms() + kDayMs);
      agree(state, names);
    });
    return findings();
  };
  chain_.keep();
  EXPECT_EQ(stop({"exchange", "exchange-2", "regulator"}), "");
  EXPECT_EQ(stop({"exchange", "regulator"}), "the decision was enacted with only 1 of 3 voters");
  EXPECT_EQ(stop({"exchange", "exchange-2"}), "the decision was enacted without a regulator");
}

// Every kind of decision, as the program carries it out.
TEST(HonestDecisions, of_every_kind_are_good) {
  DecidedChain chain(proto::PROFILE_PRODUCTION);
  const auto decide = [&](const auto& fill, std::vector<std::string> also = {}) {
    proto::Proposal proposal;
    fill(proposal);
    chain.advance_ms(1);
    const Error outcome = chain.decide(proposal, std::move(also));
    EXPECT_EQ(name(outcome.code), "E_OK") << outcome.field << ": " << outcome.detail;
  };
  const auto admit = [&](const std::string& name, const std::vector<proto::OrgKind>& kinds) {
    decide([&](auto& proposal) { proposal = chain.admission(name, kinds); });
  };
  admit("bank-2", {proto::ORG_KIND_BANK});
  admit("regulator-2", {proto::ORG_KIND_REGULATOR});
  decide(
      [&](auto& proposal) {
        proto::StandingChange& change = *proposal.mutable_standing();
        change.set_oid(chain.oid("registrar"));
        change.mutable_before()->add_kinds(proto::ORG_KIND_REGISTRAR);
        change.mutable_before()->set_registrar_code("R1");
        change.mutable_after()->add_kinds(proto::ORG_KIND_ARBITRATOR);
        change.set_successor(chain.oid("registrar-2"));
      },
      {"registrar-2", "regulator-2"});
  decide([&](auto& proposal) { proposal.mutable_release()->set_oid(chain.oid("regulator-2")); },
         {"regulator-2"});
  decide(
      [&](auto& proposal) {
        proposal.mutable_bank()->set_exchange(chain.oid("exchange"));
        proposal.mutable_bank()->set_currency("CNY");
        proposal.mutable_bank()->set_before(chain.oid("bank"));
        proposal.mutable_bank()->set_after(chain.oid("bank-2"));
      },
      {"bank-2"});
  decide([](auto& proposal) {
    proposal.mutable_calendar()->set_year(2030);
    proposal.mutable_calendar()->mutable_after()->add_holidays("2030-01-01");
    proposal.mutable_calendar()->mutable_after()->add_workdays("2030-01-05");
  });
  decide([](auto& proposal) {
    proposal.mutable_parameter()->set_parameter("two_finance_above_minor");
    proposal.mutable_parameter()->set_before(100'000'000);
    proposal.mutable_parameter()->set_after(5);
  });
  // Until all are 0, which serialises like a subject that does not exist yet; then once more.
  for (const auto& [name, before, after] : {std::tuple("accept_working_days", 3, 0),
                                            {"examine_working_days", 10, 0},
                                            {"answer_working_days", 10, 0},
                                            {"title_days_max", 1827, 0},
                                            {"renewal_days", 184, 0},
                                            {"renewal_days", 0, 30}})
    EXPECT_EQ(chain.decide(testing::parameter(name, before, after)).code, Code::E_OK) << name;
  for (const char* code : {"XYZ", "ABQ"})
    decide([&](auto& proposal) { proposal.mutable_currency()->set_code(code); });
  decide([](auto& proposal) {
    proposal.mutable_region()->set_code("110000");
    proposal.mutable_region()->set_within("310000");
  });
  const std::uint64_t until_ms = chain.time_ms() + kDayMs;
  decide([&](auto& proposal) {
    proposal.mutable_stop()->set_type(testing::kOrg);
    proposal.mutable_stop()->set_until_ms(until_ms);
  });
  decide([&](auto& proposal) {
    proposal.mutable_stop()->set_type(testing::kOrg);
    proposal.mutable_stop()->set_before_ms(until_ms);
  });
  // By two votes and time, which no record ends.
  proto::Proposal last;
  last.mutable_parameter()->set_parameter("notice_working_days");
  last.mutable_parameter()->set_before(5);
  last.mutable_parameter()->set_after(6);
  ASSERT_EQ(chain.propose(last).code, Code::E_OK);
  ASSERT_EQ(chain.vote("bank").code, Code::E_OK);
  for (int day = 0; day < 3; ++day) chain.move_clock(kDayMs);  // from rules 4, the stop extends the window
  ASSERT_EQ(chain.state().status(), proto::DECISION_STATUS_ENACTED);
  EXPECT_EQ(testing::findings_in(chain), "");
}

}  // namespace
}  // namespace circula::ledger
