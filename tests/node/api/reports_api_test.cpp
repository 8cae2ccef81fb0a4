// GET /v1/reports/market and /v1/reports/tax: figures, access, limits, and consistency while blocks execute.
#include <future>

#include "ledger/values/calendar.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

namespace json = boost::json;
using testing::text;

class ApiReports : public testing::ApiServer {
 protected:
  ApiReports() {
    offer = chain.put_on_sale("provider", "Index", 1'000, ledger::testing::all_to(chain.oid("provider")));
    chain.fund("buyer", 10'000);
    contract = chain.signed_contract(offer, "provider", "buyer", {600, 400});
    sale = chain.settle_whole("provider", "buyer", contract, 1, 600);
  }
  // The exchange is not a party to it.
  void report_deal() {
    const auto deal = chain.contract("provider", "broker", offer.product, offer.agreement, {70});
    (void)chain.settle("provider", "broker", deal, 1, 70);
  }
  json::value report(const std::string& path, const std::string& as = "regulator") {
    backend.finalise();
    const Reply reply = get("/v1/reports/" + path, as);
    EXPECT_EQ(reply.status, 200) << reply.body;
    return reply.json();
  }
  // Executes blocks, which do not become final, whenever the report is about to read `key`.
  Reply market_during(const ledger::SubjectKey& key, const std::function<void()>& execute,
                      const std::string& as) {
    (void)report("market", as);  // the views are now idle
    hook = [key, execute](const ledger::SubjectKey& read) {
      if (read == key) execute();
    };
    backend.before_read = &hook;
    Reply reply = get("/v1/reports/market", as);
    backend.before_read = nullptr;
    return reply;
  }
  std::string body_with_limits(const api::ApiOptions& limits, const std::string& path,
                               const std::string& from = "0") {
    backend.finalise();
    std::promise<std::string> body;
    const api::Api limited(backend, limits);
    const auto table = limited.routes().value();
    Request request;
    request.caller = chain.key("exchange").public_key();
    request.query["from"] = from;
    std::ranges::find(table.routes(), path, &Route::pattern)
        ->handler(request, Respond([&](const Response& response) { body.set_value(response.body); }));
    return body.get_future().get();
  }

  const std::string exchange = chain.oid("exchange");
  const ledger::SubjectKey bank_account = ledger::account_key("bank", exchange, exchange, "CNY");
  const ledger::SubjectKey income = ledger::income_key(chain.oid("provider"), "CNY");
  ledger::testing::OnSale offer;
  ledger::ShortId contract{}, sale{};
  std::function<void(const ledger::SubjectKey&)> hook;
};

TEST_F(ApiReports, the_market_report_totals_sales_income_and_funds) {
  chain.must(chain.exchange_refund_spec("provider", sale, 50));
  chain.must(chain.hold_spec("buyer", contract, 2, 400));
  chain.pay_out("provider", 100);
  (void)chain.order_payout("provider", 30);
  chain.feed_guarantee_fund(7);
  const json::value market = report("market");
  EXPECT_EQ(text(market, "height"), std::to_string(backend.status().executed_height));
  EXPECT_EQ(market.at("products"), 1);
  EXPECT_EQ(market.at("listed").at(exchange), 1);
  EXPECT_EQ(market.at("contracts"), json::parse(R"({"funded":1})"));
  EXPECT_EQ(market.at("trades"), 1);
  EXPECT_EQ(market.at_pointer("/settled_minor/CNY"), "600");
  EXPECT_EQ(market.at_pointer("/paid_minor/CNY"), "600");
  EXPECT_EQ(market.at_pointer("/refunded_minor/CNY"), "50");
  EXPECT_EQ(market.at("income_minor"), json::parse(R"({"provider":{"CNY":"550"}})"));
  EXPECT_EQ(
      json::serialize(market.at("venues").at(exchange + "/CNY")),
      R"({"exchange":")" + exchange +
          R"(","bank_minor":"9907","claimed_minor":"9907","available_minor":"9470","suspense_minor":"0",)"
          R"("fund_minor":"7","held_minor":"400","transit_minor":"30","clearing_minor":"0",)"
          R"("owed_minor":"0","due_minor":"0"})");
}

TEST_F(ApiReports, blocks_during_the_scan_and_the_catch_up_yield_the_report_of_one_height) {
  int reads = 0;
  const auto execute = [&] {
    if (++reads > 4) return;
    chain.fund("buyer", 11);
    if (reads == 1) (void)chain.settle_whole("provider", "buyer", contract, 2, 400);
    chain.must(chain.exchange_refund_spec("provider", sale, 5));
    (void)chain.put_on_sale("provider", "Series " + std::to_string(reads), 10,
                            ledger::testing::all_to(chain.oid("provider")));
  };
  const json::value busy = market_during(income, execute, "regulator").json();
  EXPECT_EQ(get("/v1/market").json().at("months").as_array().back().at("products"), 1)
      << "the report must not write to the view";
  EXPECT_EQ(busy, report("market"));
  EXPECT_EQ(busy.at("products"), 5);
  EXPECT_EQ(busy.at_pointer("/refunded_minor/CNY"), "20");
}

TEST_F(ApiReports, a_report_that_never_catches_up_fails) {
  EXPECT_EQ(market_during(
                bank_account, [&] { chain.fund("buyer", 1); }, "regulator")
                .code(),
            "E_UNAVAILABLE");
}

TEST_F(ApiReports, an_exchange_gets_only_the_subjects_that_it_may_read) {
  report_deal();
  const json::value own = market_during(
                              bank_account, [&] { report_deal(); }, "exchange")
                              .json();
  EXPECT_EQ(own.at_pointer("/settled_minor/CNY"), "600");
  EXPECT_EQ(own.at("income_minor"), json::object());
  EXPECT_EQ(report("market").at_pointer("/settled_minor/CNY"), "740");
  EXPECT_EQ(report("market").at_pointer("/reported_minor/CNY"), "140");
}

TEST_F(ApiReports, the_tax_report_has_the_final_postings_of_its_period) {
  report_deal();
  chain.advance_ms(ledger::testing::kDayMs);
  chain.must(chain.exchange_refund_spec("provider", sale, 50));
  chain.must(chain.exchange_refund_spec("provider", sale, 5));
  const std::string today = ledger::day_key(static_cast<ledger::Seconds>(chain.time_ms() / 1000));
  const auto sellers = [&](int sales, const char* sold, const char* refunded) {
    return json::array(1, json::object{{"seller", chain.oid("provider")},
                                       {"sales", sales},
                                       {"sold_minor", sold},
                                       {"refunded_minor", refunded},
                                       {"currency", "CNY"}});
  };
  EXPECT_EQ(report("tax?to=" + today, "exchange").at("sellers"), sellers(1, "600", "0"));
  EXPECT_EQ(report("tax?from=" + today, "exchange").at("sellers"), sellers(0, "0", "55"));
  EXPECT_EQ(report("tax", "exchange-2").at("sellers"), json::array());
  const json::value whole = report("tax?exchange=" + exchange);
  EXPECT_EQ(whole.at("sellers"), sellers(1, "600", "55"));
  chain.must(chain.exchange_refund_spec("provider", sale, 1));
  EXPECT_EQ(get("/v1/reports/tax", "exchange").json(), whole) << "the last refund is not final";
}

TEST_F(ApiReports, followed_views_rebuilt_views_and_the_scan_agree) {
  (void)report("tax", "exchange");
  report_deal();
  chain.must(chain.exchange_refund_spec("provider", sale, 50));
  (void)report("tax", "exchange");
  const std::string middle = std::to_string(backend.status().log_size);
  (void)chain.settle_whole("provider", "buyer", contract, 2, 400);
  chain.must(chain.exchange_refund_spec("provider", sale, 5));
  const auto tax = [&] {
    return std::pair(report("tax?to=" + middle, "exchange"), report("tax?from=" + middle, "exchange"));
  };
  const auto market = [&] { return std::pair(report("market"), report("market", "exchange")); };
  const auto followed = std::pair(tax(), market());
  EXPECT_EQ(followed.first.second.at_pointer("/sellers/0/refunded_minor"), "5");
  EXPECT_EQ(followed.second.second.at("contracts"), json::parse(R"({"settled":1})"));
  serve(true);
  EXPECT_EQ(std::pair(tax(), market()), followed);
  serve(false);
  EXPECT_EQ(tax(), followed.first);
}

TEST_F(ApiReports, reports_read_no_deal) {
  (void)report("market");
  std::atomic<int> deals = 0;
  hook = [&](const ledger::SubjectKey& key) {
    deals += key.starts_with("contract/") || key.starts_with("event/");
  };
  backend.before_read = &hook;
  for (const char* reader : {"regulator", "exchange"}) {
    EXPECT_EQ(report("market", reader).at("trades"), 1);
    EXPECT_EQ(report("tax?exchange=" + exchange, reader).at_pointer("/sellers/0/sales"), 1);
  }
  backend.before_read = nullptr;
  EXPECT_EQ(deals, 0);
}

TEST_F(ApiReports, the_tax_report_rejects_other_callers_and_invalid_queries) {
  EXPECT_EQ(get("/v1/reports/tax", "provider").code(), "E_NOT_PARTY");
  EXPECT_EQ(get("/v1/reports/tax?exchange=" + chain.oid("exchange-2"), "exchange").code(), "E_NOT_PARTY");
  EXPECT_EQ(get("/v1/reports/tax?exchange=", "regulator").code(), "E_NOT_FOUND");
  EXPECT_EQ(get("/v1/reports/tax?from=spring", "exchange").code(), "E_REQUEST");
}

TEST_F(ApiReports, the_settlement_bank_reads_the_tax_report_of_its_currency) {
  const std::string path = "tax?exchange=" + exchange;
  EXPECT_EQ(report(path + "&currency=CNY", "bank"), report(path, "exchange"));
  for (const char* query : {"", "&currency=USD"})
    EXPECT_EQ(get("/v1/reports/" + path + query, "bank").code(), "E_NOT_PARTY") << query;
  EXPECT_EQ(get("/v1/reports/" + path + "&currency=CNY", "provider").code(), "E_NOT_PARTY");
  EXPECT_EQ(get("/v1/reports/" + path + "&currency=cny", "exchange").code(), "E_NOT_FOUND");
}

TEST_F(ApiReports, reports_above_their_limits_fail) {
  api::ApiOptions limits{"1.2.3", {}, [this] { return now_ms; }, [](auto out) { crypto::random_bytes(out); }};
  limits.report_subjects_max = limits.report_entries_max = 3;
  const auto code = [](const std::string& body) { return text(json::parse(body), "code"); };
  EXPECT_EQ(code(body_with_limits(limits, "/v1/reports/market")), "E_LIMIT");
  EXPECT_EQ(code(body_with_limits(limits, "/v1/reports/tax")), "") << "the views need no scan";
  limits.has_views = false;
  const std::uint64_t size = backend.status().log_size;
  EXPECT_EQ(code(body_with_limits(limits, "/v1/reports/tax", std::to_string(size - 4))), "E_LIMIT");
  EXPECT_EQ(code(body_with_limits(limits, "/v1/reports/tax", std::to_string(size - 3))), "");
}

}  // namespace
}  // namespace circula::node
