// A buyer's statement and a partner's unsettled sales: the node's reports, and what `circula statement` accepts of them.
#include <gmock/gmock.h>

#include <random>

#include "ledger/agreements/agreement_terms.h"
#include "ledger/values/calendar.h"
#include "tests/cli/lying_node.h"

namespace circula::cli::testing {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

// "provider" sells, and "vendor-b" gets 30%.
class SharedSales : public LyingNode {
 protected:
  SharedSales() {
    ledger::RevenueAgreement terms = ledger::testing::all_to(chain.oid("provider"));
    terms.steps = {ledger::SplitStep{{ledger::testing::part(chain.oid("provider"), 700'000),
                                      ledger::testing::part(chain.oid("vendor-b"), 300'000)}}};
    offer = chain.put_on_sale("provider", "=Index, daily", 1'000, terms);
    chain.fund("buyer", 10'000);
  }

  ledger::ShortId accepted(const std::string& buyer = "buyer") {
    const auto id = chain.signed_contract(offer, "provider", buyer, {1'000});
    chain.must(chain.hold_spec(buyer, id, 1, 1'000));
    chain.deliver("provider", id, 1);
    chain.must(chain.accept_spec(buyer, id, 1));
    return id;
  }
  ledger::ShortId settled() {
    return chain.made_by(chain.exchange_settle_spec("exchange", accepted(), 1, 1'000));
  }

  boost::json::object report(const std::string& target, const std::string& as) {
    backend.finalise();
    const Reply reply = get("/v1/reports/" + target, as);
    EXPECT_EQ(reply.status, 200) << reply.body;
    return reply.json();
  }
  boost::json::object purchases(const std::string& as, const std::string& bounds = {}) {
    return report("purchases?exchange=" + chain.oid("exchange") + bounds, as);
  }
  CommandRun statement(const std::string& as, std::vector<std::string> more) {
    backend.finalise();
    const Home own{scratch_ / as, {}, {}, false};
    if (!exists(own.path("keys/officer.pem"))) {
      EXPECT_TRUE(cli::write_text(own.path("keys/officer.pub"),
                                  crypto::to_hex(chain.key(as).public_key().view()) + " officer\n"));
      EXPECT_TRUE(crypto::write_key_file(own.path("keys/officer.pem"), chain.key(as), std::nullopt));
    }
    more.insert(more.begin(), {"statement", "--org", chain.oid(as), "--home", own.directory, "--url",
                               liar_->origin(), "--policy", policy_});
    return run(more);
  }
  CommandRun purchase_statement(const std::string& format = "text") {
    return statement("buyer", {"--purchases", "--exchange", chain.oid("exchange"), "--format", format});
  }
  static std::int64_t minor(const boost::json::value& value, const std::string& pointer) {
    return std::stoll(std::string(value.at_pointer(pointer + "_minor").as_string()));
  }

  ledger::testing::OnSale offer;
};

// Every member buys, so payees owe, are owed and hold funds at once.
TEST_F(SharedSales, every_period_of_a_random_history_adds_up_to_the_ledgers_balances) {
  struct Deal {
    ledger::ShortId id;
    std::string buyer;
  };
  struct Moment {
    std::uint64_t size = 0;
    std::map<std::string, std::map<std::string, std::int64_t>> of;  // by member and figure
  };
  const std::vector<std::string> members{"buyer", "vendor-b", "broker", "provider"};
  std::mt19937 random(7);
  std::vector<Deal> deals;
  std::vector<Moment> moments;
  std::map<std::string, std::int64_t> deposited, paid_out;
  const auto observe = [&] {
    backend.finalise();
    Moment& now = moments.emplace_back(backend.status().log_size);
    for (const std::string& name : members) {
      now.of[name] = {{"available", chain.available(name)},
                      {"receivable", chain.account("due", name).balance_minor()},
                      {"payable", chain.account("claw", name).balance_minor()},
                      {"deposits", deposited[name]},
                      {"payouts", -paid_out[name]}};
    }
    for (const auto& [id, buyer] : deals) {
      const auto hold = chain.read<ledger::proto::HoldState>(ledger::hold_key(id, 1));
      if (hold && hold->status() == ledger::proto::HOLD_STATUS_LIVE) now.of[buyer]["reserved"] += 1'000;
      now.of[buyer]["spending"] -= chain.milestone(id, 1).settled_minor();
    }
  };
  for (int step = 0; step < 400; ++step) {
    if (step % 50 == 0) observe();
    const std::string& name = members[random() % members.size()];
    const auto amount = static_cast<std::int64_t>(1 + random() % 1'000);
    const auto action = deals.empty() ? 0 : random() % 12;
    if (action == 0 && name != "provider")
      deals.push_back({chain.signed_contract(offer, "provider", name, {1'000}), name});
    if (action == 1) {
      chain.fund(name, 2 * amount);
      deposited[name] += 2 * amount;
    }
    if (const auto all = chain.available(name);
        action == 2 && chain.submit_name(chain.payout_spec(name, all)) == "E_OK")
      paid_out[name] += all;
    if (action < 3) continue;
    // Any step may be refused.
    const auto [id, buyer] = deals[deals.size() - 1 - random() % std::min<std::size_t>(deals.size(), 4)];
    const auto attempt = [&](const ledger::testing::RecordSpec& record) { (void)chain.submit_name(record); };
    if (action <= 5) attempt(chain.hold_spec(buyer, id, 1, 1'000));
    if (action == 6) attempt(chain.release_spec(buyer, id, 1));
    if (action == 7 || action == 8) {
      attempt(chain.start_spec("provider", id, 1));
      attempt(chain.complete_spec("provider", id, 1));
      attempt(chain.accept_spec(buyer, id, 1));
    }
    if (action == 8 || action == 9)
      attempt(chain.exchange_settle_spec("exchange", id, 1, amount % 2 == 0 ? 1'000 : amount,
                                         {"provider", "vendor-b"}));
    if (const std::string event = chain.milestone(id, 1).event(); action > 9 && !event.empty()) {
      if (const auto all = chain.available("vendor-b");
          action == 10 && chain.submit_name(chain.payout_spec("vendor-b", all)) == "E_OK")
        paid_out["vendor-b"] += all;
      auto refund = chain.exchange_refund_spec("provider", ledger::short_id(event), 1 + amount / 4);
      refund.signers.emplace_back("vendor-b");
      attempt(refund);
    }
  }
  observe();
  std::set<std::string> kinds;
  for (std::size_t at = 1; at < moments.size(); ++at) {
    Moment &from = moments[at - 1], &to = moments[at];
    for (const std::string& name : members) {
      SCOPED_TRACE(fmt::format("{} in period {}", name, at));
      const boost::json::value made = purchases(name, fmt::format("&from={}&to={}", from.size, to.size));
      for (const std::string figure : {"available", "reserved", "receivable", "payable"}) {
        EXPECT_EQ(minor(made, "/opening/" + figure), from.of[name][figure]) << figure;
        EXPECT_EQ(minor(made, "/closing/" + figure), to.of[name][figure]) << figure;
      }
      for (const std::string total : {"deposits", "spending", "payouts"})
        EXPECT_EQ(minor(made, "/totals/" + total), to.of[name][total] - from.of[name][total]) << total;
      std::int64_t by_totals = from.of[name]["available"] + from.of[name]["reserved"], by_lines = by_totals;
      for (const auto& total : made.at("totals").as_object())
        by_totals += std::stoll(total.value().as_string().c_str());
      for (const auto& line : made.at("lines").as_array()) {
        by_lines += minor(line, "/amount");
        kinds.emplace(line.at("kind").as_string());
      }
      EXPECT_EQ(by_totals, to.of[name]["available"] + to.of[name]["reserved"]);
      EXPECT_EQ(by_lines, by_totals);
    }
  }
  EXPECT_THAT(kinds,
              ::testing::ElementsAre("deposit", "income", "income_refunded", "payable", "payable_cleared",
                                     "payout", "purchase", "receivable", "receivable_cleared", "refund"));
  for (const std::string& name : members) {
    const CommandRun checked = statement(name, {"--purchases", "--exchange", chain.oid("exchange")});
    EXPECT_EQ(checked.exit, 0) << checked.err;
  }
}

TEST_F(SharedSales, the_csv_file_shows_spending_with_names_that_stay_text) {
  chain.must(chain.exchange_refund_spec("provider", settled(), 400));
  (void)accepted();
  const CommandRun csv = purchase_statement("csv");
  ASSERT_EQ(csv.exit, 0) << csv.err;
  EXPECT_THAT(csv.out, ::testing::ContainsRegex(
                           ",Purchase,\"'=Index, daily\",provider,or-[0-9a-z]{6},-10.00,90.00,sha256:"));
  EXPECT_THAT(csv.out,
              ::testing::ContainsRegex(",Refund,\"'=Index, daily\",provider,or-[0-9a-z]{6},4.00,94.00,\r"));
  EXPECT_THAT(csv.out,
              HasSubstr(",Closing available funds,,,,,84.00,\r\n,Closing reserved funds,,,,,10.00,"));
  EXPECT_EQ(get("/v1/reports/purchases?exchange=" + chain.oid("exchange") + "&org=" + chain.oid("buyer"),
                "provider")
                .status,
            403);
  EXPECT_EQ(get("/v1/reports/purchases?exchange=" + chain.oid("buyer"), "buyer").status, 404);
  EXPECT_THAT(purchase_statement("html").err, HasSubstr("--purchases writes text, JSON or csv"));
}

TEST_F(SharedSales, a_report_that_contradicts_the_account_is_refused) {
  (void)settled();
  (void)chain.order_payout("buyer", 500);
  ASSERT_EQ(purchase_statement().exit, 0);
  using Lie = std::map<std::string, std::string>;
  for (const Lie& lie : {Lie{{"/totals/spending_minor", "-900"}},
                         {{"/lines/0/balance_minor", "1"}},
                         {{"/closing/reserved_minor", "1"}},
                         // These add up.
                         {{"/closing/available_minor", "8499"}, {"/closing/reserved_minor", "1"}},
                         {{"/opening/available_minor", "-1"}, {"/opening/reserved_minor", "1"}},
                         {{"/lines/1/amount_minor", "-1500"},
                          {"/lines/1/balance_minor", "8500"},
                          {"/lines/2/amount_minor", "0"}}}) {
    alter("/v1/reports/purchases", [&](boost::json::object& answer) {
      boost::json::value changed = answer;
      for (const auto& [pointer, value] : lie) changed.at_pointer(pointer) = value;
      answer = changed.as_object();
    });
    EXPECT_EQ(purchase_statement().exit, 7) << lie.begin()->first;
  }
}

TEST_F(SharedSales, an_open_sale_that_pays_through_two_agreements_is_shown_once) {
  ledger::RevenueAgreement terms = ledger::testing::all_to(chain.oid("provider"));
  terms.steps.insert(
      terms.steps.begin(),
      ledger::RoyaltyStep{ledger::ShareBase::kGross, {{ledger::product_name(offer.product), 100'000}}});
  auto derived = chain.product_spec("provider", offer.product, "Derived");
  auto body = ledger::parse_canonical<ledger::proto::Product>(derived.body).value();
  body.mutable_register_()->mutable_description()->mutable_inputs(0)->set_version(1);
  derived.body = ledger::serialise_canonical(body);
  offer.product = chain.made_by(derived);
  chain.certify(offer.product, "provider");
  offer.agreement = chain.made_by(chain.agreement_spec("provider", offer.product, terms));
  offer.listing = chain.made_by(chain.listing_spec("provider", offer, 1'000));
  (void)accepted();
  ASSERT_EQ(report("unsettled", "provider").at("agreements").as_array().size(), 2U);

  const std::string told = statement("provider", {}).out, line = "about 9.70 CNY of 10.00 CNY";
  ASSERT_THAT(told, HasSubstr(line));
  EXPECT_EQ(told.find(line), told.rfind(line)) << told;
  EXPECT_THAT(told, HasSubstr("accepted: 1. Confirmed by a proven count: 1."));
}

TEST_F(SharedSales, a_partner_sees_every_open_contract_but_no_buyer) {
  (void)settled();
  (void)accepted();
  chain.advance_ms(ledger::ledger_ms(12 * ledger::kSecondsPerDay));
  (void)chain.signed_contract(offer, "provider", "buyer", {600, 400});
  const boost::json::value listed = report("unsettled", "vendor-b");
  EXPECT_THAT(serialize(listed), Not(HasSubstr(chain.oid("buyer"))));
  std::set<std::string> rows;
  for (const auto& row : listed.at_pointer("/agreements/0/contracts").as_array())
    rows.insert(fmt::format("{} {} {} {}", row.at("accepted").as_bool(), minor(row, "/amount"),
                            minor(row, "/share"), serialize(row.at("actors"))));
  EXPECT_THAT(
      rows, ::testing::ElementsAre(R"(false 1000 300 ["buyer"])", R"(true 1000 300 ["exchange","seller"])"));
  EXPECT_TRUE(report("unsettled", "broker").at("agreements").as_array().empty());
  EXPECT_EQ(get("/v1/reports/unsettled?payee=" + chain.oid("vendor-b"), "buyer").status, 403);

  const CommandRun told = statement("vendor-b", {});
  EXPECT_THAT(told.out, HasSubstr("about 3.00 CNY of 10.00 CNY"));
  EXPECT_THAT(told.out, HasSubstr("(days waiting: 12)"));
  EXPECT_THAT(told.out, HasSubstr("accepted: 2. Confirmed by a proven count: 2."));
  const auto lie = [&](const std::function<void(boost::json::object&, boost::json::array&)>& change) {
    alter("/v1/reports/unsettled", [&](boost::json::object& answer) {
      boost::json::object& agreement = answer["agreements"].at(0).as_object();
      change(agreement, agreement["contracts"].as_array());
    });
    return statement("vendor-b", {});
  };
  EXPECT_THAT(lie([](auto&, auto& contracts) { contracts.pop_back(); }).err,
              HasSubstr("lists 1 open contracts"));
  EXPECT_EQ(lie([](auto&, auto& contracts) { contracts[0] = contracts[1]; }).exit, 7);
  EXPECT_THAT(lie([](auto& agreement, auto&) { agreement["counter_version"] = "1"; }).out,
              HasSubstr("proven count: 0."));
}

TEST_F(SharedSales, a_contract_that_is_not_final_is_listed_because_the_counter_includes_it) {
  (void)accepted();
  (void)report("unsettled", "vendor-b");
  (void)accepted();
  EXPECT_EQ(get("/v1/reports/unsettled", "vendor-b")
                .json()
                .at("agreements")
                .at(0)
                .at("contracts")
                .as_array()
                .size(),
            2U);
}

TEST_F(SharedSales, a_former_payee_gets_only_the_ids_of_later_contracts) {
  chain.advance_ms(1'000);
  auto record =
      chain.agreement_spec("provider", offer.product, ledger::testing::all_to(chain.oid("provider")));
  ledger::proto::Agreement body;
  ASSERT_TRUE(body.ParseFromString(std::string(crypto::as_text(record.body))));
  body.mutable_register_()->set_agreement(std::string(offer.agreement.text()));
  body.mutable_register_()->set_version(2);
  record.body = ledger::testing::spec({}, 0, body).body;
  record.signers.emplace_back("vendor-b");
  chain.must(record);
  (void)accepted();
  EXPECT_EQ(report("unsettled", "vendor-b").at("agreements").at(0).at("contracts").at(0).as_object().size(),
            1U);
}

}  // namespace
}  // namespace circula::cli::testing
