// Tasks agree with the rules: a listed action is accepted and ends its task, and a missed deadline has the stated outcome.
#include "ledger/tasks.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "ledger/assets/objection.pb.h"
#include "ledger/assets/reg_order.pb.h"
#include "tests/ledger/decided_chain.h"
#include "tests/ledger/proposals.h"
#include "tests/ledger/title_records.h"

namespace circula::ledger::testing {
namespace {

class Tasks : public ::testing::Test {
 protected:
  explicit Tasks(const TestChain::Options& options = {.rules = TestChain::rules_from(2)}) : chain(options) {}

  std::vector<Task> tasks(const std::string& candidate = {}) {
    const auto read = [this](const SubjectKey& subject) { return chain.ledger().subject(subject); };
    return find_tasks(chain.genesis(), read, chain.time_ms(), std::span(&key, 1),
                      candidate.empty() ? "" : chain.oid(candidate))
        .value()
        .front()
        .tasks;
  }
  // "action(actors) outcome blocking-code", for each task of `key`.
  std::string pending(const std::string& candidate = {}) {
    std::vector<std::string> rows;
    for (const Task& task : tasks(candidate)) {
      std::set<std::string> names;
      for (const std::string& oid : task.actors) names.insert(chain.name_of(oid));
      rows.push_back(fmt::format("{}({})", task.action, fmt::join(names, " ")));
      if (!task.otherwise.empty()) rows.back() += fmt::format(" {}", task.otherwise);
      if (!task.permitted) rows.back() += fmt::format(" {}", name(task.permitted.error().code));
    }
    return fmt::format("{}", fmt::join(rows, "; "));
  }
  std::string after(const RecordSpec& record) {
    chain.must(record);
    return pending();
  }
  // Moves to the first task's deadline. One second earlier, nothing has changed and `remedy` is rejected.
  std::string after_deadline(const std::optional<RecordSpec>& remedy = {}) {
    const std::string before = pending();
    chain.set_time_ms(tasks().at(0).due_ms - 1000);
    if (remedy) {
      EXPECT_NE(chain.submit_name(*remedy), "E_OK");
    }
    process_deadlines();
    EXPECT_EQ(pending(), before);
    chain.advance_ms(1000);
    process_deadlines();
    return pending();
  }
  void process_deadlines() { chain.fund("buyer", 1); }

  DecidedChain chain;
  SubjectKey key;
};

class TradeTasks : public Tasks {
 protected:
  TradeTasks() {
    chain.fund("buyer", 1'000);
    key = contract_key(id);
  }
  void hold() { chain.must(chain.hold_spec("buyer", id, 1, 1'000)); }
  RecordSpec terminate(const std::string& by) { return chain.terminate_spec({by}, id); }
  ShortId place_order() {
    const ShortId order = chain.made_by(chain.order_spec("buyer", sale.listing, 1'000, 1, 1, 60));
    key = order_key(order);
    return order;
  }

  OnSale sale = chain.put_on_sale("provider", "roads", 1'000, all_to(chain.oid("provider")));
  ShortId id = chain.signed_contract(sale, "provider", "buyer", {1'000});
};

TEST_F(TradeTasks, lead_from_order_to_payout) {
  const ShortId order = place_order();
  EXPECT_EQ(pending(), "answer_order(provider) order_expires");
  EXPECT_EQ(after(chain.order_accept_spec("provider", order)),
            "sign_contract(buyer exchange provider) order_expires");
  EXPECT_EQ(after(chain.sign_spec(chain.sign_body(order, {1'000}), "provider", "buyer")), "");
  key = contract_key(id);
  EXPECT_EQ(after(chain.hold_spec("buyer", id, 1, 1'000)), "deliver(provider) buyer_may_terminate");
  EXPECT_EQ(after(chain.start_spec("provider", id, 1)), "finish(provider) buyer_may_terminate");
  proto::Delivery suspend;
  suspend.set_contract(id_text(id));
  suspend.set_milestone(1);
  suspend.mutable_suspend();
  EXPECT_EQ(after(chain.delivery_spec("provider", suspend)), "resume(provider) buyer_may_terminate");
  EXPECT_EQ(after(chain.start_spec("provider", id, 1)), "finish(provider) buyer_may_terminate");
  EXPECT_EQ(after(chain.complete_spec("provider", id, 1)), "accept(buyer) delivery_accepted");
  const std::string dispute = chain.ledger().rules().has(Feature::kDisputes)
                                  ? "; dispute_rejection(provider) buyer_may_terminate"
                                  : "";
  EXPECT_EQ(after(chain.reject_spec("buyer", id, 1)), "deliver_again(provider) redelivery_closed" + dispute);
  EXPECT_EQ(after(chain.complete_spec("provider", id, 1)), "accept(buyer) delivery_accepted");
  EXPECT_EQ(after(chain.accept_spec("buyer", id, 1)),
            "settle(exchange) seller_may_settle; send_invoice(provider)");
  EXPECT_EQ(after(chain.exchange_settle_spec("exchange", id, 1, 1'000)), "");
  const ShortId payout = chain.order_payout("provider", 100);
  key = payout_key(payout);
  EXPECT_EQ(pending(), "pay(bank)");
  EXPECT_EQ(after(chain.paid_spec(payout, "T-1")), "");
}

TEST_F(TradeTasks, reported_deal_has_a_task_for_each_unsettled_milestone) {
  id = chain.contract("provider", "buyer", sale.product, sale.agreement, {100, 200});
  key = contract_key(id);
  EXPECT_EQ(tasks().size(), 2U);
  EXPECT_EQ(after(chain.settle_spec("provider", "buyer", chain.settle_body(id, 1, 100))),
            "report(buyer provider)");
  EXPECT_EQ(tasks().at(0).milestone, 2U);
}

TEST_F(TradeTasks, free_deal_requires_no_hold_or_settlement) {
  sale = chain.put_on_sale("provider", "rivers", 0, all_to(chain.oid("provider")));
  id = chain.signed_contract(sale, "provider", "buyer", {0});
  key = contract_key(id);
  EXPECT_EQ(pending(), "deliver(provider) either_may_terminate");
  chain.deliver("provider", id, 1);
  EXPECT_EQ(after_deadline(), "");
  EXPECT_TRUE(chain.milestone(id, 1).deemed());
}

TEST_F(TradeTasks, unanswered_order_expires) {
  place_order();
  EXPECT_EQ(after_deadline(), "");
  EXPECT_EQ(chain.read<proto::OrderState>(key)->status(), proto::ORDER_STATUS_EXPIRED);
}

TEST_F(TradeTasks, missing_hold_lets_either_party_terminate) {
  EXPECT_EQ(after_deadline(terminate("provider")), "hold(buyer) either_may_terminate; end(buyer provider)");
  EXPECT_EQ(after(terminate("provider")), "");
}

TEST_F(TradeTasks, late_delivery_lets_only_the_buyer_terminate) {
  hold();
  EXPECT_EQ(after_deadline(terminate("buyer")), "deliver(provider) buyer_may_terminate; end(buyer)");
  EXPECT_FALSE(tasks().back().optional) << "its money is on hold";
  EXPECT_EQ(chain.submit_name(terminate("provider")), "E_POLICY");
  EXPECT_EQ(after(terminate("buyer")), "");
}

TEST_F(TradeTasks, late_redelivery_leaves_only_termination) {
  hold();
  chain.deliver("provider", id, 1);
  chain.must(chain.reject_spec("buyer", id, 1));
  after_deadline(terminate("provider"));
  chain.advance_ms(22 * kDay_s * 1'000);  // the seller's time to dispute
  EXPECT_EQ(pending(), "end(buyer provider)");
  EXPECT_FALSE(tasks().at(0).optional) << "nothing else returns the buyer's money";
  EXPECT_EQ(chain.submit_name(chain.complete_spec("provider", id, 1)), "E_LATE");
  EXPECT_EQ(after(terminate("provider")), "");
}

TEST_F(TradeTasks, deemed_acceptance_and_a_late_exchange_let_the_seller_settle) {
  hold();
  chain.deliver("provider", id, 1);
  chain.set_time_ms(tasks().at(0).due_ms);
  EXPECT_EQ(pending(), "settle(exchange) seller_may_settle; send_invoice(provider)")
      << "before deadline processing";
  process_deadlines();
  EXPECT_TRUE(chain.milestone(id, 1).deemed());
  const RecordSpec settle = chain.exchange_settle_spec("provider", id, 1, 1'000);
  EXPECT_EQ(after_deadline(settle), "settle(exchange) seller_may_settle; settle_instead(provider)");
  EXPECT_EQ(after(settle), "");
}

TEST_F(TradeTasks, are_blocked_by_a_freeze) {
  proto::RegOrder body;
  body.mutable_freeze()->set_subject(id_text(sale.product));
  body.mutable_freeze()->set_reason("inquiry");
  *body.mutable_freeze()->mutable_document() = data_digest("order");
  EXPECT_EQ(after(spec("regulator", 33, body)), "hold(buyer) either_may_terminate E_FROZEN");
  EXPECT_EQ(chain.submit_name(chain.hold_spec("buyer", id, 1, 1'000)), "E_FROZEN");
}

class TitleTasks : public Tasks {
 protected:
  TitleTasks() { key = asset_key(id); }
  RecordSpec accept() {
    proto::TitleDecision body;
    body.mutable_accept()->set_subject(id_text(id));
    return title_spec("registrar", kCertify, 2, body);
  }
  ShortId object() {
    chain.must(chain.notice_spec(id));
    proto::Objection body;
    body.mutable_open()->set_subject(id_text(id));
    body.mutable_open()->set_ground(proto::OBJECTION_GROUND_OWNERSHIP);
    body.mutable_open()->set_note("it is ours");
    return chain.made_by(spec("vendor-b", 9, body));
  }
  static RecordSpec dismiss(const std::string& by, const ShortId& objection) {
    proto::Objection body;
    body.mutable_resolve()->set_objection(id_text(objection));
    body.mutable_resolve()->set_reason("unfounded");
    return spec(by, 9, body);
  }
  proto::TitleState title() { return chain.read<proto::TitleState>(title_key(id)).value(); }
  ShortId request_renewal(std::int64_t days_left) {
    certify(chain, id, "provider");
    chain.set_time_ms(ledger_ms(title().ends_s() - days_left * kDay));
    proto::TitleUpdate body;
    body.mutable_renew()->set_subject(id_text(id));
    body.mutable_renew()->set_to_s(title().ends_s() + 100 * kDay);
    const ShortId request = chain.made_by(spec("provider.cdo", 7, body));
    key = title_request_key(request);
    return request;
  }

  ShortId id = chain.made_by(chain.asset_spec("provider", "roads"));
};

TEST_F(TitleTasks, lead_from_application_to_certificate) {
  EXPECT_EQ(pending("registrar"), "accept_application(registrar) application_accepted");
  EXPECT_EQ(pending("buyer"), "accept_application() application_accepted");
  EXPECT_EQ(after(accept()), "examine()");
  EXPECT_EQ(after(chain.notice_spec(id)), "issue(registrar)");
  EXPECT_EQ(after(chain.issue_spec(id, "provider")), "");
}

TEST_F(TitleTasks, application_is_deemed_accepted) {
  EXPECT_EQ(after_deadline(), "examine()");
  EXPECT_EQ(chain.submit_name(accept()), "E_STATE");
}

TEST_F(TitleTasks, objection_blocks_the_certificate_until_it_is_decided) {
  const ShortId objection = object();
  EXPECT_EQ(pending(), "issue(registrar) E_OBJECTION_OPEN");
  key = objection_key(objection);
  proto::Objection body;
  body.mutable_reply()->set_objection(id_text(objection));
  body.mutable_reply()->set_note("we collected it");
  EXPECT_EQ(after(spec("provider", 9, body)), "decide_objection(registrar) regulator_decides");
  EXPECT_EQ(after(dismiss("registrar", objection)), "");
}

TEST_F(TitleTasks, overdue_objection_passes_to_a_regulator) {
  const ShortId objection = object();
  key = objection_key(objection);
  after_deadline(dismiss("regulator", objection));
  EXPECT_EQ(pending("regulator"),
            "decide_instead(regulator); reply_objection(provider) decided_without_reply");
  EXPECT_TRUE(tasks("registrar").at(0).actors.empty());
  EXPECT_EQ(after(dismiss("regulator", objection)), "");
}

TEST_F(TitleTasks, request_ends_with_its_answer) {
  proto::TitleDecision body;
  body.mutable_answer()->set_title_request(id_text(request_renewal(29)));
  EXPECT_EQ(after(title_spec("registrar", kCertify, 2, body)), "");
}

TEST_F(TitleTasks, unanswered_renewal_takes_effect_on_expiry) {
  request_renewal(29);
  EXPECT_EQ(after_deadline(), "answer_request(registrar) title_renewed");
  chain.set_time_ms(ledger_ms(title().ends_s()));
  process_deadlines();
  EXPECT_EQ(pending(), "");
  EXPECT_GT(ledger_ms(title().ends_s()), chain.time_ms());
}

TEST_F(TitleTasks, late_renewal_request_does_not_prevent_expiry) {
  request_renewal(1);
  EXPECT_EQ(pending(), "answer_request(registrar) title_expires");
  EXPECT_EQ(after_deadline(), "");
  EXPECT_TRUE(title().lapsed());
}

class DecisionTasks : public Tasks {
 protected:
  DecisionTasks() : Tasks(DecidedChain::options(proto::PROFILE_PRODUCTION)) {}
  void propose(const proto::Proposal& proposal = currency("XTS", 2)) {
    require_ok(chain.propose(proposal));
    key = resolution_key(chain.decision());
  }
};

TEST_F(DecisionTasks, approved_proposal_takes_effect_after_the_veto_window) {
  propose();
  EXPECT_EQ(pending(), "agree(bank exchange-2) proposal_expires; object(regulator)");
  require_ok(chain.vote("bank"));
  EXPECT_EQ(pending(), "object(regulator) proposal_enacted");
  EXPECT_EQ(after_deadline(), "");
  EXPECT_EQ(chain.state().status(), proto::DECISION_STATUS_ENACTED);
}

TEST_F(DecisionTasks, cover_membership_changes) {
  proto::Govern body;
  *body.mutable_propose()->mutable_members()->add_add() =
      chain.member(9, proto::MEMBER_ROLE_VOTER, "exchange");
  const ShortId id = chain.made_by(spec("exchange", kGovern, body));
  key = decision_key(id);
  EXPECT_EQ(pending(), "agree(bank exchange-2) proposal_expires; object(regulator)");
  body.mutable_vote()->set_decision(id_text(id));
  EXPECT_EQ(after(spec("bank", kGovern, body)), "object(regulator) proposal_enacted");
  EXPECT_EQ(after_deadline(), "");
  EXPECT_EQ(chain.read<proto::DecisionState>(key)->status(), proto::DECISION_STATUS_ENACTED);
}

TEST_F(DecisionTasks, end_with_a_veto_or_expiry) {
  propose();
  require_ok(chain.veto("regulator"));
  EXPECT_EQ(pending(), "");
  propose();
  require_ok(chain.vote("regulator"));
  EXPECT_EQ(after_deadline(), "");
  EXPECT_EQ(chain.vote("bank").code, Code::E_STATE);
}

TEST_F(DecisionTasks, emergency_stop_also_requires_a_regulator) {
  propose(stop(kPayout, chain.time_ms() + kDayMs));
  EXPECT_EQ(pending(), "agree(bank exchange-2 regulator) proposal_expires; object(regulator)");
  require_ok(chain.vote("bank"));
  EXPECT_EQ(pending(), "agree(regulator) proposal_expires; object(regulator)");
  require_ok(chain.vote("regulator"));
  EXPECT_EQ(pending(), "");
}

TEST_F(DecisionTasks, proposal_that_was_blocked_is_enacted_by_a_record) {
  propose(stop(kPayout, chain.time_ms() + kDayMs));
  chain.must(decision(stop(kPayout, chain.time_ms() + 1000)));
  require_ok(chain.vote("bank", {"regulator"}));
  EXPECT_EQ(pending(), "enact(exchange) proposal_expires E_CONFLICT");
  chain.advance_ms(1000);
  EXPECT_EQ(pending(), "enact(exchange) proposal_expires");
  require_ok(chain.enact());
  EXPECT_EQ(pending(), "");
}

}  // namespace
}  // namespace circula::ledger::testing
