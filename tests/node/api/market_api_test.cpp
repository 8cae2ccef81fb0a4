// GET /v1/market: what everybody is told of the market, out of sales that only their parties may read.
#include "ledger/values/calendar.h"
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

namespace json = boost::json;
using ledger::ShortId;
using testing::text;

class ApiMarket : public testing::ApiServer {
 protected:
  ApiMarket() {
    ledger::RevenueAgreement terms = ledger::testing::all_to(chain.oid("provider"));
    terms.steps = {ledger::SplitStep{{ledger::testing::part(chain.oid("provider"), 700'000),
                                      ledger::testing::part(chain.oid("merchant"), 300'000)}}};
    sale = chain.put_on_sale("provider", "Index", kPrice, terms);
    for (const std::string& buyer : buyers) chain.fund(buyer, 100'000);
  }
  // The first part of a deal.
  ShortId sell(std::int64_t amount_minor, const std::string& buyer = "buyer") {
    const ShortId contract =
        chain.signed_contract(sale, "provider", buyer, {amount_minor, kPrice - amount_minor});
    return chain.settle_whole("provider", buyer, contract, 1, amount_minor);
  }
  void sell_each(const std::vector<std::int64_t>& amounts) {
    for (const std::int64_t amount : amounts) (void)sell(amount);
  }
  void sell_to_different_buyers(const std::vector<std::int64_t>& amounts) {
    for (std::size_t n = 0; n < amounts.size(); ++n) (void)sell(amounts[n], buyers.at(n));
  }
  void report(std::int64_t amount_minor, const std::string& buyer) {
    const ShortId contract = chain.contract("provider", buyer, sale.product, sale.agreement, {amount_minor});
    (void)chain.settle("provider", buyer, contract, 1, amount_minor);
  }
  // The next month begins, as everybody sees by a block in it.
  void end_month() {
    const std::string month = ledger::month_key(static_cast<ledger::Seconds>(chain.time_ms() / 1000));
    while (ledger::month_key(static_cast<ledger::Seconds>(chain.time_ms() / 1000)) == month)
      chain.advance_ms(ledger::testing::kDayMs);
    (void)record(registration("member-" + month, members_++));
  }
  json::object market(const std::string& query = {}) {
    const Reply reply = get("/v1/market" + query);
    EXPECT_EQ(reply.status, 200) << reply.body;
    return reply.json();
  }
  json::object sales(const json::object& market) {
    const json::array& all = market.at("sales").as_array();
    return all.empty() ? json::object() : all.at(0).as_object();
  }

  // What is behind a figure, page by page.
  std::vector<json::value> subjects(const std::string& query, const std::string& as = {}) {
    std::vector<json::value> all;
    for (std::string next = "/v1/market/lines?limit=1&figure=" + query; !next.empty();) {
      const Reply reply = get(next, as);
      EXPECT_EQ(reply.status, 200) << next << ": " << reply.body;
      const json::object page = reply.json();
      for (const json::value& line : page.at("subjects").as_array()) all.push_back(line);
      next = page.contains("next") ? text(page, "next") : "";
    }
    return all;
  }
  std::vector<std::string> lines(const std::string& query, const std::string& as = {}) {
    std::vector<std::string> ids;
    for (const json::value& line : subjects(query, as)) ids.push_back(text(line, "id"));
    return ids;
  }
  std::string value_of(const std::string& query, const std::string& as) {
    std::int64_t sum = 0;
    for (const json::value& line : subjects("sales&" + query, as))
      sum += std::stoll(text(line, "value_minor"));
    return std::to_string(sum);
  }

  static constexpr std::int64_t kPrice = 1'000;
  const std::vector<std::string> buyers{"vendor-b", "merchant", "broker", "department", "buyer"};
  ledger::testing::OnSale sale;
  unsigned members_ = 600;
};

TEST_F(ApiMarket, a_month_is_told_when_it_is_over_and_stays_as_it_is) {
  sell_to_different_buyers({100, 200, 300, 400});
  const ShortId last = sell(500);
  backend.finalise();
  EXPECT_TRUE(sales(market()).at("periods").as_array().empty())
      << "a sale more would show its price tomorrow";
  EXPECT_EQ(sales(market()).at("waiting"), 5);

  end_month();
  const json::object told = sales(market());
  const json::object& month = told.at("periods").as_array().at(0).as_object();
  EXPECT_EQ(text(month, "from"), "2023-03");
  EXPECT_EQ(text(month, "value_minor"), "1500");
  EXPECT_EQ(month.at("sales"), 5);
  EXPECT_EQ(month.at("reported"), 0);
  const json::object& quarter = told.at("quarters").as_array().at(0).as_object();
  EXPECT_EQ(text(quarter.at("exchanges").as_array().at(0), "value_minor"), "1500");
  const json::array& roles = quarter.at("roles").as_array();
  ASSERT_EQ(roles.size(), 2U) << json::serialize(roles);
  EXPECT_EQ(roles[0].at("roles").as_array().at(0), "provider");
  EXPECT_EQ(text(roles[0], "value_minor"), "1050");
  EXPECT_EQ(text(roles[1], "value_minor"), "450");

  chain.must(chain.exchange_refund_spec("provider", last, 500));
  sell_each({70});
  end_month();
  const json::object later = sales(market());
  EXPECT_EQ(later.at("periods"), told.at("periods"));
  EXPECT_EQ(later.at("quarters"), told.at("quarters"));
  EXPECT_EQ(later.at("waiting"), 1);
}

// Two members reported four deals with each other and subtracted them to learn the month's only real price.
TEST_F(ApiMarket, deals_between_the_same_two_members_count_once) {
  (void)sell(500);
  for (int deal = 0; deal < 4; ++deal) report(500, "broker");
  end_month();
  EXPECT_TRUE(sales(market()).at("periods").as_array().empty());
  EXPECT_EQ(sales(market()).at("waiting"), 5);
}

TEST_F(ApiMarket, a_pair_dominates_by_the_total_of_its_sales) {
  sell_each({500, 500});
  for (const std::string& buyer : buyers) report(1, buyer);
  end_month();
  EXPECT_TRUE(sales(market()).at("periods").as_array().empty());
}

TEST_F(ApiMarket, what_is_public_is_counted_at_the_end_of_each_month) {
  end_month();
  chain.must(chain.asset_spec("provider", "Asleep"));
  const ShortId asleep = chain.DealChain::product("provider", "Also asleep");
  (void)asleep;
  end_month();
  const json::array months = market().at("months").as_array();
  ASSERT_EQ(months.size(), 3U);
  const auto province = [&](std::size_t month) { return months.at(month).at("provinces").as_array().at(0); };
  EXPECT_EQ(province(0).at("certified"), 1);
  EXPECT_EQ(province(0).at("dormant"), 0) << "a product is made of it";
  EXPECT_EQ(province(1).at("certified"), 2);
  EXPECT_EQ(province(1).at("dormant"), 1);
  EXPECT_EQ(months.at(2).at("products"), 1);
  EXPECT_EQ(text(months.at(2).at("listed").as_array().at(0), "exchange"), chain.oid("exchange"));
  EXPECT_EQ(months.at(2).at("listed").as_array().at(0).at("products"), 1);

  chain.must(ledger::testing::spec("provider", 15,
                                   [&] {
                                     ledger::proto::Listing body;
                                     body.mutable_delist()->set_listing(std::string(sale.listing.text()));
                                     body.mutable_delist()->set_reason("over");
                                     return body;
                                   }(),
                                   {"exchange"}));
  end_month();
  const json::array later = market("?from=2023-04&to=2023-05").at("months").as_array();
  ASSERT_EQ(later.size(), 2U);
  EXPECT_EQ(later.at(0).at("listed").as_array().size(), 1U);
  EXPECT_TRUE(later.at(1).at("listed").as_array().empty());
}

TEST_F(ApiMarket, a_count_leads_to_what_it_counts_at_the_end_of_any_month) {
  end_month();
  const ShortId asleep = chain.DealChain::product("provider", "Asleep");
  end_month();

  const json::object march = market().at("months").as_array().at(0).as_object();
  std::size_t institutions = 0;
  for (const json::value& kind : march.at("institutions").as_array()) {
    const std::string of = "institutions&to=2023-03&of=" + text(kind, "kind");
    EXPECT_EQ(lines(of).size(), kind.at("count").to_number<std::size_t>()) << of;
    institutions += kind.at("count").to_number<std::size_t>();
  }
  EXPECT_EQ(lines("institutions&to=2023-03").size(), institutions);
  EXPECT_EQ(lines("products").size(), 1U);
  EXPECT_EQ(lines("listed&of=" + chain.oid("exchange")).size(), 1U);
  EXPECT_TRUE(lines("listed&of=" + chain.oid("provider")).empty());
  EXPECT_EQ(lines("dormant&of=35"), std::vector{ledger::object_text(ledger::ObjectKind::kAsset, asleep)});
  EXPECT_TRUE(lines("dormant&to=2023-03").empty());
  EXPECT_EQ(lines("certified&to=2023-03").size(), 1U);
  EXPECT_EQ(lines("certified").size(), 2U);
  EXPECT_TRUE(lines("certified&of=").empty());
}

TEST_F(ApiMarket, sales_are_listed_for_those_who_may_read_them) {
  sell_each({100, 200});
  end_month();
  sell_each({300});
  backend.finalise();
  EXPECT_TRUE(lines("sales&from=2023-03").empty());
  EXPECT_EQ(lines("sales&from=2023-03", "auditor").size(), 3U);
  EXPECT_EQ(lines("sales&from=2023-03", "buyer").size(), 3U);
  EXPECT_EQ(lines("sales&to=2023-03", "buyer").size(), 2U);
  EXPECT_EQ(lines("sales&to=2023-04", "buyer").size(), 1U);
  EXPECT_TRUE(lines("sales&from=2023-03&of=USD", "buyer").empty());
  EXPECT_TRUE(lines("sales&from=2023-03&of=CNY%2F2023-03", "buyer").empty()) << "part of a row's key";
}

// "bank,merchant", of a list in an answer.
std::string joined(const json::value& names) {
  std::string all;
  for (const json::value& name : names.as_array())
    all += (all.empty() ? "" : ",") + json::value_to<std::string>(name);
  return all;
}

TEST_F(ApiMarket, each_part_of_a_quarter_is_the_sum_of_its_sales) {
  sell_to_different_buyers({101, 102, 103, 104, 105});
  for (const std::string& buyer : buyers) report(230, buyer);
  ledger::RevenueAgreement with_broker = ledger::testing::all_to(chain.oid("provider"));
  with_broker.steps = {ledger::SplitStep{{ledger::testing::part(chain.oid("provider"), 900'000),
                                          ledger::testing::part(chain.oid("broker"), 100'000)}}};
  const auto other = chain.put_on_sale("provider", "Other", kPrice, with_broker);
  (void)chain.sell("provider", other.product, other.agreement, 330);
  end_month();
  const json::value quarter = sales(market()).at("quarters").at(0);
  const std::string months = "&from=" + text(quarter, "from") + "&to=" + text(quarter, "to");

  const json::array& exchanges = quarter.at("exchanges").as_array();
  ASSERT_EQ(exchanges.size(), 2U) << json::serialize(quarter);
  for (const json::value& part : exchanges) {
    std::string names = joined(part.at("exchanges"));
    if (part.at("reported").as_bool()) names += names.empty() ? "reported" : ",reported";
    EXPECT_EQ(value_of("exchange=" + names + months, "auditor"), text(part, "value_minor")) << names;
    EXPECT_EQ(lines("sales&exchange=" + names + months, "auditor").size(), part.at("sales")) << names;
  }
  const json::array& roles = quarter.at("roles").as_array();
  ASSERT_EQ(roles.size(), 2U) << "a broker's only deal is told with others: " << json::serialize(quarter);
  for (const json::value& part : roles) {
    const std::string names = joined(part.at("roles"));
    EXPECT_EQ(value_of("role=" + names + months, "auditor"), text(part, "value_minor")) << names;
  }
  EXPECT_EQ(value_of("role=broker" + months, "auditor"), "33");
  EXPECT_EQ(lines("sales&role=broker" + months, "auditor").size(), 1U);
  EXPECT_EQ(value_of("role=provider&exchange=reported" + months, "auditor"), "1102");
}

TEST_F(ApiMarket, what_a_sale_gave_is_told_to_those_who_share_it) {
  sell_each({100});
  backend.finalise();
  EXPECT_EQ(value_of("exchange=" + chain.oid("exchange"), "buyer"), "100");
  EXPECT_TRUE(lines("sales&role=provider", "buyer").empty()) << "a buyer does not read how it was shared";
  EXPECT_EQ(value_of("role=provider", "merchant"), "70");
  EXPECT_TRUE(lines("sales&role=provider").empty());
}

TEST_F(ApiMarket, questions_name_months_of_ten_years_at_the_most) {
  backend.finalise();
  for (const char* query : {"?from=2023", "?to=2023-13", "?from=2023-05-01", "?from=2023-06&to=2023-05",
                            "?from=2010-01&to=2023-01", "?month=2023-05"}) {
    const Reply reply = get(std::string("/v1/market") + query);
    EXPECT_EQ(reply.status, 400) << query;
    EXPECT_EQ(reply.code(), "E_REQUEST") << query;
  }
  EXPECT_EQ(text(market("?to=2022-06"), "from"), "2021-01");
  for (const char* query : {"", "?figure=prices", "?figure=sales&to=2023", "?figure=sales&limit=0"})
    EXPECT_EQ(get(std::string("/v1/market/lines") + query).code(), "E_REQUEST") << query;
  for (const std::string query :
       {"sales&role=vendor", "sales&role=", "sales&role=bank,", "sales&exchange=elsewhere",
        "sales&exchange=", "listed&exchange=reported", "institutions&role=bank"}) {
    const Reply reply = get("/v1/market/lines?figure=" + query);
    EXPECT_EQ(reply.code(), "E_REQUEST") << query;
    const char* name = query.find("role") == std::string::npos ? "exchange" : "role";
    EXPECT_EQ(reply.json().at("fields"), json::array{name}) << query;
  }
  for (const char* cursor : {"%21", "b3JnLzE"})  // org/1
    EXPECT_EQ(get(std::string("/v1/market/lines?figure=certified&cursor=") + cursor).code(), "E_CURSOR")
        << cursor;
}

}  // namespace
}  // namespace circula::node
