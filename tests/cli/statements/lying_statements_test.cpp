// Statements and their recomputation, from a node that limits or alters its responses.
#include <sstream>

#include "ledger/values/calendar.h"
#include "tests/cli/lying_node.h"
#include "tests/ledger/asset_records.h"
#include "tests/ledger/usage_records.h"

namespace circula::cli::testing {
namespace {

// 100 for the buyer on each of five days.
class StatementsOfNodes : public LyingNode {
 protected:
  StatementsOfNodes() {
    constexpr std::uint64_t kDayMs = 86'400'000;
    for (int day = 0; day < 5; ++day) {
      chain.fund("buyer", 100);
      chain.advance_ms(kDayMs);
    }
    rename("buyer", 1);
  }
  CommandRun account(std::vector<std::string> more) {
    more.insert(more.begin(), {"statement", "--account", "--org", chain.oid("buyer"), "--exchange",
                               chain.oid("exchange"), "--from", "2023-03-01", "--to", "2023-05-31"});
    return ask(more);
  }
};

bool contains(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

// A long statement came in parts, of which the first verified alone and showed an income of 0.00.
TEST_F(StatementsOfNodes, have_one_proof_although_the_node_cannot_send_it_at_once) {
  const std::string direct = scratch_ / "direct.json", completed = scratch_ / "completed.json";
  const CommandRun whole = account({"--json", "--proof", direct});
  ASSERT_EQ(whole.exit, 0) << whole.err;
  bool is_too_much = false;
  ask_instead_ = [&is_too_much](Request& request) {
    is_too_much = request.query_value("from").value_or("").starts_with("2023-03-01") &&
                  !request.query.contains("outline");
    if (request.path.starts_with("/v1/lines/")) request.query["limit"] = "2";
  };
  int row_to_drop = -1;
  alter_ = [&](const std::string& path, Response& response) {
    if (is_too_much) response = Response::problem(error(Code::E_LIMIT, "70000 events, at most 65536"), "");
    if (!path.starts_with("/v1/lines/") || row_to_drop-- != 0) return;
    boost::json::object page = boost::json::parse(response.body).as_object();
    answer_rows(page).pop_back();
    response.body = boost::json::serialize(page);
  };
  const CommandRun paged = account({"--json", "--proof", completed});
  EXPECT_EQ(paged.out, whole.out) << paged.err;
  EXPECT_EQ(ledger::test::read_text(completed), ledger::test::read_text(direct));
  EXPECT_FALSE(exists(completed + ".2"));
  for (const int page : {0, 1, 2}) {
    row_to_drop = page;
    EXPECT_EQ(account({}).exit, 7) << page;
  }
}

TEST_F(StatementsOfNodes, take_no_date_or_name_from_the_nodes_word) {
  const CommandRun honest = account({"--format", "csv"});
  ASSERT_EQ(honest.exit, 0) << honest.err;
  EXPECT_PRED2(contains, honest.err, "Ledger as of 2023-");
  alter_ = [](const std::string& path, Response& response) {
    if (path.starts_with("/v1/lines/") || path.starts_with("/v1/subjects/org/") || path == "/v1/clock")
      response.body =
          R"({"fields":{"profile":{"name":"Forged"}},"ledger_time_ms":"1900000000000","rows":[]})";
  };
  EXPECT_EQ(account({"--format", "csv"}).out, honest.out);
  EXPECT_PRED2(contains, account({}).out, "buyer 1");
  alter_ = [](const std::string& path, Response& response) {
    if (path.starts_with("/v1/proofs/org/"))
      response = Response::problem(error(Code::E_NOT_FOUND, "none"), "");
  };
  for (const char* format : {"csv", "html"}) EXPECT_NE(account({"--format", format}).exit, 0) << format;
  alter("/v1/receipts", [](boost::json::object& answer) { answer["blocks"].as_array().pop_back(); });
  EXPECT_EQ(account({}).exit, 7);
}

TEST_F(StatementsOfNodes, are_not_complete_before_the_period_has_ended) {
  const std::string open = account({}).out;
  EXPECT_PRED2(contains, open, "Provisional: the period has not ended");
  EXPECT_FALSE(contains(open, "Complete"));
  EXPECT_PRED2(contains, account({"--format", "hledger"}).out, "; Provisional");
  const CommandRun tax = ask({"tax-report", "--quarter", "this", "--exchange", chain.oid("exchange")});
  EXPECT_TRUE(tax.out.starts_with("Ledger as of ")) << tax.out << tax.err;
  EXPECT_PRED2(contains, tax.out, "Provisional");
  EXPECT_PRED2(contains, tax.out, "(unverified)");
  chain.advance_ms(std::uint64_t{100} * 86'400'000);
  rename("buyer", 1);
  EXPECT_PRED2(contains, account({}).out, "Complete and unaltered");
}

TEST_F(StatementsOfNodes, of_one_period_are_not_verified_as_the_whole) {
  const std::string file = scratch_ / "old.json";
  const std::string subject = ledger::account_key("avail", chain.oid("buyer"), chain.oid("exchange"), "CNY");
  const auto verified = [&](const std::string& to) {
    const std::string query = "?from=1970-01-02T00:00:00Z&to=" + to;
    ledger::test::write_text(file, get("/v1/proofs/" + subject + query, "exchange").body);
    return run({"verify", file, "--policy", policy_, "--home", scratch_ / "none"}).out;
  };
  EXPECT_PRED2(contains, verified("1998-01-01"),
               "only one period: 0 of 5 entries.\nLatest balance: 5.00 CNY");
  EXPECT_FALSE(contains(verified("2030-01-01"), "only one period"));
  EXPECT_FALSE(contains(verified("1998-01-01T00:00:00.5Z"), "Posting period")) << "it would be rounded";
}

// The exchange earns three lines from each sale, under 8 agreements.
class RecomputedStatements : public LyingNode {
 protected:
  RecomputedStatements() {
    ledger::RevenueAgreement terms = ledger::testing::all_to(chain.oid("exchange"));
    ledger::PercentStep fee;
    fee.payee = chain.oid("exchange");
    fee.rate_ppm = 100'000;
    fee.base = ledger::ShareBase::kGross;
    terms.steps.insert(terms.steps.begin(), {fee, fee});
    terms.guarantees = {{chain.oid("exchange"), chain.oid("vendor-b"), 100'000'000}};
    for (int n = 0; n < 8; ++n) {
      const ledger::ShortId product = chain.product("provider", "Index " + std::to_string(n));
      offers_.emplace_back(product, chain.agree("provider", product, terms));
    }
  }

  void sell(std::size_t count) {
    for (std::size_t n = 0; n < count; ++n) {
      const auto& [product, agreement] = offers_[n % offers_.size()];
      events_.push_back(chain.sell("provider", product, agreement, 10'000));
    }
  }
  void refund_each() {
    for (const ledger::ShortId& event : events_)
      chain.must(chain.refund_spec("provider", "buyer", event, 1'000));
  }
  // From 28 March. Returns the new day.
  std::string enter_april() {
    chain.advance_ms(std::uint64_t{4} * 86'400'000);
    return "2023-04-01";
  }
  CommandRun recompute(const std::string& from) {
    backend.finalise();
    return ask({"statement", "--org", chain.oid("exchange"), "--from", from, "--recompute"});
  }

  std::vector<std::pair<ledger::ShortId, ledger::ShortId>> offers_;
  std::vector<ledger::ShortId> events_;
};

TEST_F(RecomputedStatements, need_at_most_one_request_for_100_lines) {
  sell(1'000);
  const std::string day = enter_april();
  refund_each();
  refund_each();
  const ledger::Seconds end_s = ledger::parse_period(day)->from;
  for (const auto& [product, agreement] : offers_)
    chain.must(chain.close_spec("vendor-b", agreement, end_s - 4 * ledger::kSecondsPerDay, end_s));
  for (const auto& [from, lines] : {std::pair(std::string("2020-01-01"), 9'008U), std::pair(day, 6'008U)}) {
    unsigned requests = 0;
    ask_instead_ = [&requests](Request& request) {
      if (request.path != "/v1/reports/unsettled") ++requests;  // one for the whole statement
    };
    const CommandRun done = recompute(from);
    EXPECT_PRED2(contains, done.out, "Recomputed " + std::to_string(lines) + " lines: no differences");
    EXPECT_PRED2(contains, done.err, " of " + std::to_string(lines) + " lines");
    EXPECT_LE(requests, lines / 100) << from;
  }
}

TEST_F(RecomputedStatements, rest_on_proven_terms_and_on_every_earlier_refund) {
  sell(2);
  refund_each();
  const std::string day = enter_april();
  refund_each();
  EXPECT_PRED2(contains, recompute(day).out, "Recomputed 6 lines");
  alter("/v1/history/entries", [](boost::json::object& answer) {
    boost::json::array& entries = answer["entries"].as_array();
    entries[1] = entries[0];
  });
  EXPECT_EQ(recompute(day).exit, 7);
  alter("/v1/proofs/agreement/", [](boost::json::object& answer) { answer.erase("value"); });
  EXPECT_EQ(recompute(day).exit, 7);
}

TEST_F(RecomputedStatements, locate_effects_only_for_their_readers) {
  sell(1);
  backend.finalise();
  const auto locate = [&](const std::string& seq, const std::string& as) {
    const std::string subject = "event/" + crypto::to_hex(events_[0].view());
    return post("/v1/history/entries", "application/json",
                R"({"effects":[{"subject":")" + subject + R"(","seq":")" + seq + R"("}]})", as);
  };
  EXPECT_EQ(locate("0", "buyer").status, 200);
  EXPECT_EQ(locate("0", "vendor-b").code(), "E_NOT_PARTY");
  EXPECT_EQ(locate("1", "buyer").code(), "E_NOT_FOUND");
  EXPECT_EQ(locate("-1", "buyer").code(), "E_REQUEST");
}

TEST_F(StatementsOfNodes, say_that_there_never_was_such_an_account) {
  const CommandRun never = account({"--currency", "usd"});
  EXPECT_EQ(never.exit, 0) << never.err;
  EXPECT_NE(never.out.find("no transactions in USD"), std::string::npos) << never.out;
  EXPECT_NE(never.out.find("proven against the checkpoint"), std::string::npos) << never.out;
  EXPECT_NE(account({"--currency", "RMB"}).err.find("--currency CNY"), std::string::npos);
}

// Who did not name a currency was shown yuan, and nothing of the dollars.
TEST_F(StatementsOfNodes, show_every_currency_that_there_is) {
  using namespace ledger::testing;
  const ledger::RevenueAgreement terms = all_to(chain.oid("exchange"));
  const ledger::ShortId product = chain.product("provider", "Index");
  ledger::proto::Agreement agreement = chain.agreement_body(product, terms);
  agreement.mutable_register_()->set_currency("USD");
  const ledger::ShortId id =
      chain.made_by(chain.by_cdos(kAgreement, agreement, chain.signers_of("provider", terms)));
  ledger::proto::Contract deal = chain.contract_body("provider", "buyer", product, id, {500});
  deal.mutable_report()->set_currency("USD");
  (void)chain.settle("provider", "buyer", chain.report(deal), 1, 500);
  rename("buyer", 2);

  const CommandRun shown = ask({"statement", "--org", chain.oid("exchange")});
  EXPECT_EQ(shown.exit, 0) << shown.err;
  EXPECT_NE(shown.out.find("(all time): 5.00 USD\n"), std::string::npos) << shown.out;
  EXPECT_EQ(shown.out.find("CNY"), std::string::npos) << shown.out;
  const CommandRun told = ask({"statement", "--org", chain.oid("exchange"), "--json"});
  const boost::json::object answer = boost::json::parse(told.out).as_object();
  EXPECT_EQ(answer.at("currency").as_string(), "CNY") << "as programs know it";
  EXPECT_EQ(answer.at("other_currencies").at(0).at("lines_minor").as_string(), "500");
}

}  // namespace
}  // namespace circula::cli::testing
