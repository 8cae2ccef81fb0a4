// Access, filters and paging of GET /v1/tasks. tests/ledger/tasks_test.cpp checks the tasks themselves.
#include "ledger/assets/title.pb.h"
#include "ledger/decisions/resolution.pb.h"
#include "tests/ledger/asset_records.h"
#include "tests/ledger/dispute_records.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/record_numbers.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

class TasksApi : public testing::ApiServer {
 protected:
  TasksApi()
      : ApiServer({.clock = ledger::proto::CLOCK_SCRIPTED,
                   .rules = ledger::testing::TestChain::rules_from(2),
                   .owners = {"exchange-2"}}) {
    sale_ = chain.put_on_sale("provider", "roads", 1'000, ledger::testing::all_to(chain.oid("provider")));
    contract_ = ledger::contract_key(chain.signed_contract(sale_, "provider", "buyer", {1'000}));
    chain.must(chain.order_spec("buyer", sale_.listing, 1'000, 1, 1, 1000));
    chain.must(chain.asset_spec("provider", "rivers"));
    chain.fund("buyer", 100);
    (void)chain.order_payout("buyer", 100);
    backend.finalise();
  }
  // The actions of all pages, with "| " between pages.
  std::string actions(const std::string& query, const std::string& as) {
    std::string all;
    for (auto page = get("/v1/tasks?" + query, as).json();;
         page = get(testing::text(page, "next"), as).json()) {
      for (const auto& subject : page.at("subjects").as_array()) {
        for (const auto& task : subject.at("tasks").as_array()) all += testing::text(task, "action") + " ";
      }
      if (!page.contains("next")) return all;
      all += "| ";
    }
  }
  std::string own(const std::string& name) { return actions("for=" + chain.oid(name), name); }

  ledger::testing::OnSale sale_;
  std::string contract_;
};

TEST_F(TasksApi, filters_by_actor_object_and_kind) {
  EXPECT_EQ(own("buyer"), "hold ");
  EXPECT_EQ(own("provider"), "answer_order ");
  EXPECT_EQ(own("bank"), "pay ");
  EXPECT_EQ(own("registrar"), "accept_application ");
  EXPECT_EQ(own("exchange"), "");
  EXPECT_EQ(actions("of=" + contract_, "provider"), "hold ");
  EXPECT_EQ(actions("of=" + ledger::product_key(sale_.product), "buyer"), "answer_order hold ");
  EXPECT_EQ(actions("kind=order,payout&limit=1", "auditor"), "pay | answer_order ");
}

TEST_F(TasksApi, hides_private_subjects_from_other_organisations) {
  EXPECT_EQ(actions("limit=2", "auditor"), "pay accept_application | answer_order hold ");
  for (const char* stranger : {"", "merchant", "exchange-2"}) {
    // An empty page would reveal a subject, and its cursor the entry that the subject's parties share.
    EXPECT_EQ(actions("limit=1", stranger), "accept_application ");
    EXPECT_EQ(actions("limit=1&for=" + chain.oid("buyer"), stranger), "");
    EXPECT_EQ(actions("limit=1&of=" + ledger::product_key(sale_.product), stranger), "");
    EXPECT_EQ(actions("of=" + contract_, stranger), "");
  }
}

TEST_F(TasksApi, lists_a_dispute_for_the_respondent_the_forum_and_then_regulators) {
  chain.upgrade_to(3);
  const ledger::ShortId contract = chain.signed_contract(sale_, "provider", "buyer", {1'000});
  chain.fund("buyer", 1'000);
  chain.must(chain.hold_spec("buyer", contract, 1, 1'000));
  chain.must(ledger::testing::spec("buyer", ledger::kRecordDispute,
                                   ledger::testing::dispute_open_body(contract, 1, 0)));
  const auto everybodys = [this] {
    backend.finalise();
    std::string all;
    for (const char* name : {"buyer", "provider", "arbitrator", "regulator"})
      all += actions("kind=dispute&for=" + chain.oid(name), name) + "/";
    return all;
  };
  EXPECT_EQ(everybodys(), "/reply_dispute /rule_dispute //");
  chain.must(ledger::testing::spec("regulator", ledger::testing::kOrg,
                                   ledger::testing::suspension(chain.oid("arbitrator"))));
  EXPECT_EQ(everybodys(), "/reply_dispute //rule_instead /");
}

TEST_F(TasksApi, lists_a_recovery_key_for_its_institution_and_regulators) {
  backend.health_now.findings.emplace_back().recovery =
      ledger::KeyRecovery{chain.oid("bank"), chain.oid("exchange"),
                          crypto::to_hex(chain.key("bank").public_key().view()), chain.time_ms() + 1000};
  EXPECT_EQ(own("bank"), "review_recovery pay ");
  EXPECT_EQ(own("regulator"), "review_recovery ");
  EXPECT_EQ(own("buyer"), "hold ");
}

TEST_F(TasksApi, pass_to_the_successor_of_a_registrar) {
  using namespace ledger::testing;
  const auto asset = certified(chain, "provider", asset_body("bridges"));
  ledger::proto::TitleUpdate update;
  update.mutable_deregister()->set_subject(id_text(asset));
  update.mutable_deregister()->set_reason("obsolete");
  chain.must(spec("provider", 7, update));
  const auto requests_of = [&](const std::string& name) {
    backend.finalise();
    return actions("kind=title_request", name);
  };
  EXPECT_EQ(requests_of("registrar-2"), "");

  ledger::proto::Resolution body;
  body.mutable_propose()->mutable_release()->set_oid(chain.oid("registrar"));
  body.mutable_propose()->mutable_release()->set_successor(chain.oid("registrar-2"));
  RecordSpec release = spec("exchange-2", kGovern, body, {"regulator", "registrar-2"});
  release.version = 2;
  chain.must(release);
  EXPECT_EQ(requests_of("registrar-2"), "answer_request ");
  EXPECT_EQ(own("registrar-2"), "answer_request accept_application ");
  EXPECT_EQ(requests_of("registrar-3"), "");
}

TEST_F(TasksApi, tell_the_waiting_party_since_when_and_who_takes_over) {
  const std::string buyers = "waiting=" + chain.oid("buyer");
  EXPECT_EQ(actions(buyers, "buyer"), "pay answer_order ");
  EXPECT_EQ(actions("waiting=" + chain.oid("provider"), "provider"), "accept_application hold ");
  EXPECT_EQ(actions(buyers, "merchant"), "");
  const auto payout_task = [&] {
    return get("/v1/tasks?kind=payout&" + buyers, "buyer")
        .json()
        .at("subjects")
        .at(0)
        .at("tasks")
        .at(0)
        .as_object();
  };
  const std::uint64_t placed_ms = chain.time_ms();
  EXPECT_FALSE(payout_task().at("late").as_bool());
  chain.advance_ms(3 * ledger::testing::kDayMs);
  chain.fund("buyer", 1);
  backend.finalise();
  const auto task = payout_task();
  EXPECT_EQ(testing::text(task, "since_ms"), std::to_string(placed_ms));
  EXPECT_TRUE(task.at("late").as_bool());
  EXPECT_EQ(testing::text(task, "escalates_to"), chain.oid("exchange"));
}

TEST_F(TasksApi, are_late_from_a_deadline_that_is_earlier_than_their_patience) {
  const auto page = get("/v1/tasks?kind=order&waiting=" + chain.oid("buyer"), "buyer").json();
  const boost::json::value task = page.at("subjects").at(0).at("tasks").at(0);
  ASSERT_EQ(testing::text(task, "action"), "answer_order");
  ASSERT_NE(testing::text(task, "due_ms"), "");
  EXPECT_EQ(testing::text(task, "late_from_ms"), testing::text(task, "due_ms"));
}

TEST_F(TasksApi, remind_of_a_returned_payout_until_the_next_request) {
  chain.fund("merchant", 100);
  chain.must(chain.returned_spec(chain.order_payout("merchant", 100), "returned"));
  backend.finalise();
  EXPECT_EQ(own("merchant"), "order_payout_again ");
  EXPECT_EQ(actions("for=" + chain.oid("merchant"), "buyer"), "");
  (void)chain.order_payout("merchant", 100);
  backend.finalise();
  EXPECT_EQ(own("merchant"), "");
}

TEST_F(TasksApi, remind_of_a_returned_payout_although_another_was_ordered_before_the_return) {
  chain.fund("merchant", 100);
  const auto returned = chain.order_payout("merchant", 60);
  chain.advance_ms(60'000);
  (void)chain.order_payout("merchant", 40);
  chain.advance_ms(60'000);
  chain.must(chain.returned_spec(returned, "returned"));
  backend.finalise();
  EXPECT_EQ(own("merchant"), "order_payout_again ");
}

TEST_F(TasksApi, a_deal_has_its_standing_and_its_price_after_a_refund) {
  const ledger::ShortId id = ledger::first_id_in(contract_);
  const auto standing = [this] {
    backend.finalise();
    const auto view = get("/v1/subjects/" + contract_, "buyer").json();
    return testing::text(view, "standing") + " " + testing::text(view.at("deal").as_object(), "net_minor");
  };
  EXPECT_EQ(standing(), "signed 1000");
  chain.fund("buyer", 1'000);
  chain.must(chain.hold_spec("buyer", id, 1, 1'000));
  chain.must(chain.start_spec("provider", id, 1));
  chain.must(chain.complete_spec("provider", id, 1));
  chain.must(chain.reject_spec("buyer", id, 1));
  EXPECT_EQ(standing(), "redelivering 1000");
  chain.must(chain.complete_spec("provider", id, 1));
  chain.must(chain.accept_spec("buyer", id, 1));
  const ledger::ShortId sale = chain.made_by(chain.exchange_settle_spec("exchange", id, 1, 1'000));
  chain.must(chain.exchange_refund_spec("provider", sale, 400));
  EXPECT_EQ(standing(), "settled 600");
}

TEST_F(TasksApi, rejects_invalid_parameters) {
  for (const std::string query :
       {"for=nobody", "waiting=nobody", "of=", "of=contract", "of=config/voters", "kind=x", "limit=1001"})
    EXPECT_EQ(get("/v1/tasks?" + query).code(), "E_REQUEST") << query;
  EXPECT_EQ(get("/v1/tasks?cursor=x").code(), "E_CURSOR");
}

}  // namespace
}  // namespace circula::node
