// Record 37, version 2: who decides, when it counts, and what keeps it from counting.
#include "ledger/decisions/resolution.h"

#include <gtest/gtest.h>

#include "ledger/format/membership.h"
#include "ledger/format/signing.h"
#include "ledger/members/govern.pb.h"
#include "tests/ledger/decided_chain.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/proposals.h"
#include "tests/ledger/record_numbers.h"

namespace circula::ledger {
namespace {

using testing::DecidedChain;
using testing::kDayMs;
using testing::parameter;
using testing::spec;

class Decisions : public ::testing::Test {
 protected:
  std::uint32_t notice() {
    return chain_.read<proto::Parameters>(config_key("parameters"))->notice_working_days();
  }
  Error stop(std::uint32_t type, std::uint64_t until_ms, std::vector<std::string> signers = {"regulator"}) {
    proto::Proposal proposal;
    proposal.mutable_stop()->set_type(type);
    proposal.mutable_stop()->set_until_ms(until_ms);
    return chain_.propose(proposal, std::move(signers));
  }

  DecidedChain chain_{proto::PROFILE_PRODUCTION};
  const proto::Proposal ten_days_ = parameter("notice_working_days", 5, 10);
};

TEST_F(Decisions, count_after_the_veto_window_when_two_thirds_of_the_voters_agree) {
  ASSERT_EQ(chain_.propose(ten_days_).code, Code::E_OK);
  EXPECT_EQ(chain_.enact().code, Code::E_QUORUM);
  ASSERT_EQ(chain_.vote("bank").code, Code::E_OK);
  EXPECT_EQ(chain_.enact().code, Code::E_TOO_SOON);
  EXPECT_EQ(chain_.state().status(), proto::DECISION_STATUS_OPEN);
  chain_.move_clock(2 * kDayMs);
  EXPECT_EQ(chain_.state().status(), proto::DECISION_STATUS_ENACTED);
  EXPECT_EQ(notice(), 10U);
  EXPECT_EQ(chain_.vote("exchange-2").code, Code::E_STATE);
}

TEST_F(Decisions, count_at_once_when_every_regulator_with_a_veto_agrees) {
  ASSERT_EQ(chain_.propose(ten_days_, {"exchange-2", "regulator"}).code, Code::E_OK);
  EXPECT_EQ(chain_.state().status(), proto::DECISION_STATUS_ENACTED);
  EXPECT_EQ(notice(), 10U);
}

TEST_F(Decisions, that_met_a_conflict_are_enacted_by_a_record_once_it_is_gone) {
  ASSERT_EQ(chain_.propose(ten_days_, {"exchange-2"}).code, Code::E_OK);
  proto::Resolution body;
  body.mutable_enact()->set_decision(std::string(chain_.decision().text()));
  testing::RecordSpec enact = spec("exchange", testing::kGovern, body);
  enact.version = 2;
  ASSERT_EQ(chain_.decide(parameter("notice_working_days", 5, 7)).code, Code::E_OK);
  chain_.move_clock(2 * kDayMs);
  EXPECT_EQ(chain_.submit(enact).code, Code::E_CONFLICT);
  ASSERT_EQ(chain_.decide(parameter("notice_working_days", 7, 5)).code, Code::E_OK);
  EXPECT_EQ(chain_.submit(enact).code, Code::E_OK);
  EXPECT_EQ(notice(), 10U);
}

TEST_F(Decisions, end_with_a_veto) {
  ASSERT_EQ(chain_.propose(ten_days_, {"exchange-2"}).code, Code::E_OK);
  EXPECT_EQ(chain_.veto("auditor").code, Code::E_ROLE);
  ASSERT_EQ(chain_.veto("regulator").code, Code::E_OK);
  EXPECT_EQ(chain_.vote("bank").code, Code::E_VETOED);
  chain_.move_clock(3 * kDayMs);
  EXPECT_EQ(notice(), 5U);
}

TEST_F(Decisions, are_for_who_runs_a_node_and_for_regulators) {
  EXPECT_EQ(chain_.propose(ten_days_, {}, "provider").code, Code::E_ROLE);
  EXPECT_EQ(chain_.propose(ten_days_, {}, "exchange.cdo").code, Code::E_POLICY);
  ASSERT_EQ(chain_.propose(ten_days_, {"provider"}, "regulator").code, Code::E_OK);
  EXPECT_EQ(chain_.state().agreed_size(), 1) << "the provider's signature counts for nothing";
  EXPECT_EQ(chain_.vote("regulator").code, Code::E_DUPLICATE);
}

TEST_F(Decisions, are_closed_after_a_month) {
  ASSERT_EQ(chain_.propose(ten_days_).code, Code::E_OK);
  chain_.move_clock(30 * kDayMs);
  EXPECT_EQ(chain_.vote("bank").code, Code::E_STATE);
}

// Both were proposed from the same state, and each says what it makes of it.
TEST_F(Decisions, count_only_on_the_state_that_they_were_proposed_from) {
  ASSERT_EQ(chain_.propose(ten_days_).code, Code::E_OK);
  const ShortId first = chain_.decision();
  ASSERT_EQ(chain_.propose(parameter("notice_working_days", 5, 7), {"exchange-2", "regulator"}).code,
            Code::E_OK);
  EXPECT_EQ(notice(), 7U);
  EXPECT_EQ(chain_.propose(ten_days_).code, Code::E_CONFLICT);
  proto::Resolution body;
  body.mutable_vote()->set_decision(std::string(first.text()));
  testing::RecordSpec vote = spec("bank", testing::kGovern, body, {"regulator"});
  vote.version = 2;
  EXPECT_EQ(chain_.submit(vote).code, Code::E_OK);
  EXPECT_EQ(notice(), 7U) << "all agree, and still it does not count";
}

// The subject of a decision has 16 KiB: a proposal that fills them would leave no room for the regulator's word.
TEST_F(Decisions, leave_room_for_a_veto) {
  proto::Proposal large = chain_.admission("registrar-9", {proto::ORG_KIND_REGISTRAR});
  proto::GenesisOrganisation& admitted = *large.mutable_admit();
  std::map<std::string, std::string> names;
  for (int n = 0; names.size() < 160; ++n) {
    const std::string name = "registrar-9." + std::to_string(n);
    names[std::string(chain_.key(name).public_key().text())] = name;
  }
  admitted.clear_keys();
  for (const auto& [public_key, name] : names) {
    proto::GenesisKey& key = *admitted.add_keys();
    key.set_public_key(public_key);
    key.set_usage(proto::KEY_USAGE_OFFICER);
    key.set_possession(std::string(chain_.key(name).sign(possession_statement({}, admitted.oid())).text()));
  }
  while (chain_.propose(large, {"exchange-2", "bank"}).code == Code::E_LIMIT)
    admitted.mutable_keys()->RemoveLast();
  EXPECT_EQ(chain_.veto("regulator", std::string(200, 'x')).code, Code::E_OK) << large.ByteSizeLong();
}

TEST_F(Decisions, stop_a_type_of_records_for_a_while) {
  const std::uint64_t until_ms = chain_.time_ms() + kDayMs;
  EXPECT_EQ(stop(testing::kGovern, until_ms).code, Code::E_TYPE) << "nobody could lift it";
  EXPECT_EQ(stop(testing::kOrg, until_ms + 1).code, Code::E_TIME) << "a day at the most";
  ASSERT_EQ(stop(testing::kOrg, until_ms).code, Code::E_OK);
  EXPECT_EQ(chain_.state().status(), proto::DECISION_STATUS_OPEN) << "one of three voters";
  ASSERT_EQ(chain_.vote("bank").code, Code::E_OK);
  EXPECT_EQ(chain_.state().status(), proto::DECISION_STATUS_ENACTED) << "two voters and a regulator: at once";

  const proto::Org body = testing::registration(chain_, "member", testing::test_oid(500));
  const auto admit_member = [&] { return chain_.submit(spec("exchange", testing::kOrg, body)).code; };
  EXPECT_EQ(admit_member(), Code::E_STOPPED);
  chain_.advance_ms(kDayMs - 1);
  EXPECT_EQ(admit_member(), Code::E_STOPPED);
  chain_.advance_ms(1);
  EXPECT_EQ(admit_member(), Code::E_OK) << "nobody has to lift it";
}

TEST_F(Decisions, lift_a_stop_early) {
  const std::uint64_t until_ms = chain_.time_ms() + kDayMs;
  ASSERT_EQ(stop(testing::kOrg, until_ms, {"exchange-2", "regulator"}).code, Code::E_OK);
  proto::Proposal lift;
  lift.mutable_stop()->set_type(testing::kOrg);
  lift.mutable_stop()->set_before_ms(until_ms);
  ASSERT_EQ(chain_.propose(lift, {"exchange-2"}).code, Code::E_OK);
  ASSERT_EQ(chain_.vote("regulator").code, Code::E_OK);
  const proto::Org body = testing::registration(chain_, "member", testing::test_oid(500));
  EXPECT_EQ(chain_.submit(spec("exchange", testing::kOrg, body)).code, Code::E_OK);
}

// Two removals that are proposed side by side each say that two voters remain. The clock stands still.
TEST_F(Decisions, about_voters_count_while_there_are_as_many_as_when_they_were_proposed) {
  const auto removal = [&](unsigned node_id, std::vector<std::string> signers) {
    proto::Govern body;
    body.mutable_propose()->mutable_members()->add_remove(node_id);
    return chain_.submit_for_id(spec("exchange", testing::kGovern, body, std::move(signers)));
  };
  const Digest first = removal(2, {"bank"});
  ASSERT_FALSE(chain_.ledger().members()->next) << "a regulator may object";
  removal(3, {"exchange-2", "regulator"});
  while (const auto next = chain_.ledger().members()->next) {
    chain_.configure(next_step(
        chain_.blocks().back().frame.configuration.empty()
            ? chain_.ledger().members()->now
            : parse_canonical<proto::Configuration>(chain_.blocks().back().frame.configuration).value(),
        *next));
  }
  ASSERT_EQ(chain_.ledger().members()->now.members_size(), 2);
  proto::Govern enact;
  enact.mutable_enact()->set_decision(std::string(first.view().begin(), first.view().begin() + 16));
  EXPECT_EQ(chain_.submit(spec("exchange", testing::kGovern, enact, {"regulator"})).code, Code::E_CONFLICT);
  chain_.move_clock(3 * kDayMs);
  EXPECT_EQ(chain_.ledger().members()->now.members_size(), 2);
  EXPECT_FALSE(chain_.ledger().members()->next);
}

}  // namespace
}  // namespace circula::ledger
