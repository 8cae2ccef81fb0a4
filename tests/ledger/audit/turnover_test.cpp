// Turnover by class: the solver, the classes of given sales, and the audit of chains with paid sales.
#include "ledger/audit/turnover.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>

#include "ledger/audit/audit_memory.h"
#include "ledger/audit/audit_news.h"
#include "ledger/audit/circulation.h"
#include "tests/ledger/audit_sample.h"
#include "tests/ledger/market_draw.h"
#include "tests/ledger/security_records.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

// Tries every flow from arc `at` on. `best` has the highest weight among those that balance.
void search_flows(const std::vector<FlowArc>& arcs, std::vector<std::int64_t>& flows,
                  std::pair<Wide, std::vector<std::int64_t>>& best) {
  if (flows.size() < arcs.size()) {
    for (flows.push_back(0); flows.back() <= arcs[flows.size() - 1].capacity; ++flows.back())
      search_flows(arcs, flows, best);
    return flows.pop_back();
  }
  std::array<std::int64_t, 5> balance{};
  Wide weight = 0;
  for (std::size_t at = 0; at < arcs.size(); ++at) {
    balance[arcs[at].from] -= flows[at];
    balance[arcs[at].to] += flows[at];
    weight += flows[at] * ((Wide{1} << 96) + arcs[at].tie_break);
  }
  if (balance == decltype(balance){} && weight > best.first) best = {weight, flows};
}

TEST(Circulation, matches_exhaustive_search_on_small_graphs) {
  std::mt19937_64 draw;
  int with_flow = 0;
  for (int round = 0; round < 300; ++round) {
    std::vector<FlowArc> arcs(1 + draw() % 8);
    for (FlowArc& arc : arcs) {
      const auto from = static_cast<std::uint32_t>(draw() % 5);
      arc = {from, static_cast<std::uint32_t>((from + 1 + draw() % 4) % 5),
             static_cast<std::int64_t>(1 + draw() % 2), draw()};
    }
    std::vector<std::int64_t> flows;
    std::pair<Wide, std::vector<std::int64_t>> best{-1, {}};
    search_flows(arcs, flows, best);
    ASSERT_EQ(best_circulation(arcs), best.second) << round;
    for (std::size_t at = 0; at < arcs.size(); ++at) EXPECT_TRUE(best.second[at] == 0 || on_cycles(arcs)[at]);
    with_flow += best.first > 0;
  }
  EXPECT_GT(with_flow, 100);
}

std::string classes_text(const auto& minor_of) {
  std::vector<std::string> parts;
  for (std::size_t at = 0; at < kTurnoverClasses.size(); ++at) {
    if (minor_of(at) != 0) parts.push_back(fmt::format("{}={}", kTurnoverClasses[at], minor_of(at)));
  }
  return fmt::to_string(fmt::join(parts, " "));
}

std::vector<std::string> classes_by_sale(const Turnover& turnover) {
  std::vector<std::string> all;
  for (const ClassifiedSale& sale : turnover.sales)
    all.push_back(classes_text([&](std::size_t at) { return sale.amount(static_cast<TurnoverClass>(at)); }));
  return all;
}

class GivenSales : public ::testing::Test {
 protected:
  GivenSales() { turnover.groups = Groups({"a", "b", "c", "d"}, {}); }
  ClassifiedSale& pays(const char* buyer, const char* seller, std::int64_t minor,
                       const char* currency = "CNY") {
    return turnover.sales.emplace_back(ClassifiedSale{.entry = turnover.sales.size(),
                                                      .currency = currency,
                                                      .exchange = "x",
                                                      .seller = seller,
                                                      .buyer = buyer,
                                                      .gross_minor = minor,
                                                      .lines = {{seller, minor}}});
  }
  std::vector<std::string> classes() {
    classify(turnover, {}).value();
    return classes_by_sale(turnover);
  }
  void ring(std::int64_t minor) {
    pays("a", "b", minor);
    pays("b", "c", minor);
    pays("c", "a", minor);
  }
  Turnover turnover;
};

TEST_F(GivenSales, share_an_offset_by_largest_remainder_and_never_across_currencies) {
  pays("a", "b", 10);
  pays("a", "b", 10);
  pays("b", "a", 5);
  pays("b", "a", 7, "USD");
  EXPECT_THAT(classes(),
              ElementsAre("two_way=3 remaining=7", "two_way=2 remaining=8", "two_way=5", "remaining=7"));
}

TEST_F(GivenSales, form_a_main_ring_up_to_four_times_as_much_other_trade) {
  ring(100);
  pays("d", "a", 400);
  EXPECT_THAT(classes(), ElementsAre("circular=100", "circular=100", "circular=100", "remaining=400"));
}

TEST_F(GivenSales, return_indirectly_beyond_that) {
  ring(100);
  pays("a", "d", 401);
  EXPECT_THAT(classes(), ElementsAre("indirect=100", "indirect=100", "indirect=100", "remaining=401"));
}

TEST_F(GivenSales, count_only_arcs_on_cycles_against_the_limit) {
  ring(100);
  pays("d", "a", 1);
  Turnover copy = turnover;
  EXPECT_TRUE(classify(copy, {}, 3));
  EXPECT_THAT(classify(turnover, {}, 2).error().detail.text(), HasSubstr("3 pairs of groups"));
}

TEST_F(GivenSales, add_up_beyond_64_bits_but_refuse_such_an_arc_and_wrong_lines) {
  for (int times = 0; times < 2000; ++times) pays("a", "b", kAmountMax).exchange = "";
  Turnover reported = turnover;
  classify(reported, {}).value();
  EXPECT_EQ(fmt::to_string(reported.exchanges.begin()->second.gross_minor), "18000000000000000000");
  for (ClassifiedSale& sale : turnover.sales) sale.exchange = "x";
  Turnover wrong = turnover;
  --wrong.sales.back().lines[0].second;
  EXPECT_EQ(classify(wrong, {}).error().code, Code::E_FINDINGS);
  EXPECT_EQ(classify(turnover, {}).error().code, Code::E_LIMIT);
}

TEST(TurnoverGroups, are_linked_through_outsiders_and_named_by_their_smallest_member) {
  const Groups groups({"b", "c", "d", "e"}, {{"d", "a"}, {"a", "c"}, {"e", "d"}});
  EXPECT_EQ(groups.code(groups.of("e")), "c");
  EXPECT_EQ(groups.size(groups.of("d")), 3U);
  EXPECT_EQ(groups.code(groups.of("b")), "b");
  EXPECT_FALSE(groups.contains("a"));
}

TEST(TurnoverNews, follows_a_baseline_that_rises_with_news_and_falls_silently) {
  NewsMemory memory;
  const auto night = [&memory](TurnoverClass kind, Wide minor) {
    AuditReport report;
    TurnoverRow& row = report.turnover.emplace().exchanges[{"CNY", "x"}];
    row.gross_minor = 1000;
    row.minor[std::to_underlying(kind)] = minor;
    std::string text;
    for (const AuditNews& news : memory.take(report, 100, false))
      text += fmt::format("{} to {}", news.before_minor, news.now_minor);
    return text;
  };
  using enum TurnoverClass;
  EXPECT_EQ(night(kTwoWay, 99), "");
  EXPECT_EQ(night(kTwoWay, 100), "0 to 100");
  EXPECT_EQ(night(kTwoWay, 199), "");
  EXPECT_EQ(night(kTwoWay, 50), "");
  EXPECT_EQ(night(kTwoWay, 150), "50 to 150");
  EXPECT_EQ(night(kRemaining, 1000), "");
  EXPECT_EQ(night(kIndirect, 500), "");
  EXPECT_EQ(night(kIndirect, 501), "0 to 501");
}

TEST(TurnoverNews, reports_a_finding_or_observation_once_although_its_block_moves) {
  NewsMemory memory;
  const auto night = [&memory](std::uint64_t height, bool is_regional = false) {
    AuditReport report;
    report.findings.add("I38", height, "differs");
    report.findings.observe("overdue", height, "late", height);
    return memory.take(report, 100, is_regional).size();
  };
  EXPECT_EQ(night(1, true), 0U);
  EXPECT_EQ(night(2), 2U);
  EXPECT_EQ(night(3), 0U);
}

class PaidSales : public ::testing::Test {
 protected:
  ShortId pays(const std::string& buyer, const std::string& seller, std::int64_t minor,
               const std::optional<RevenueAgreement>& terms = {}) {
    last = chain.put_on_sale(seller, "table " + std::to_string(chain.blocks().size()), minor,
                             terms.value_or(all_to(chain.oid(seller))));
    chain.fund(buyer, minor);
    return chain.settle_whole(seller, buyer, chain.signed_contract(last, seller, buyer, {minor}), 1, minor);
  }
  AuditReport audit(const TurnoverQuestion& question = {}) {
    return audit_of(chain, chain.blocks().size(), {.turnover = question}).value();
  }
  std::vector<std::string> classes(const TurnoverQuestion& question = {}) {
    return classes_by_sale(audit(question).turnover.value());
  }
  static Period month(const char* key) { return parse_period(key).value(); }

  TradeChain chain;  // begins on 2023-03-28
  OnSale last;
};

TEST_F(PaidSales, count_later_refunds_but_only_the_parents_at_the_end_of_the_period) {
  const ShortId event = pays("buyer", "provider", 1000);
  const std::uint64_t before = chain.ledger().position().log.size();
  chain.advance_ms(10 * kDayMs);
  chain.must(chain.exchange_refund_spec("provider", event, 100));
  relocate(chain, "buyer", "", "merchant");
  relocate(chain, "merchant", "", "provider");
  EXPECT_THAT(classes(), ElementsAre("refunded=100 within_group=900"));
  EXPECT_THAT(classes({.to = month("2023-03")}), ElementsAre("refunded=100 remaining=900"));
  EXPECT_THAT(classes({.from = month("2023-04")}), IsEmpty());
  EXPECT_THAT(classes({.at = before}), ElementsAre("remaining=1000"));
  EXPECT_EQ(audit({.at = before}).turnover->from, "2022-04");
  EXPECT_EQ(audit({.at = 1'000'000}).turnover_error->code, Code::E_USAGE);
  EXPECT_EQ(audit({.from = month("2023-05")}).turnover_error->code, Code::E_USAGE);
}

TEST_F(PaidSales, are_offset_by_a_top_up_which_is_no_turnover) {
  RevenueAgreement terms = all_to(chain.oid("provider"));
  terms.guarantees = {{chain.oid("buyer"), chain.oid("provider"), 300}};
  terms.guaranteed_at = chain.oid("exchange");
  terms.steps = {SplitStep{{part(chain.oid("provider"), 900'000), part(chain.oid("buyer"), 100'000)}}};
  pays("buyer", "provider", 1000, terms);
  const Seconds day_s = start_of_day(day_of(chain.now_s()));
  chain.advance_ms(20 * kDayMs);
  chain.must(chain.close_spec("buyer", last.agreement, day_s, day_s + 4 * kDay_s));
  EXPECT_THAT(classes(), ElementsAre("paid_back=100 two_way=200 remaining=700"));
  EXPECT_THAT(classes({.to = month("2023-03")}), ElementsAre("paid_back=100 remaining=900"));
}

TEST(RegionalTurnover, keeps_the_covered_sales_with_their_national_classes) {
  TradeChain chain({.scopes = {{"regulator", {"35", ""}}, {"buyer", {"3501", ""}}}});
  for (const auto& [buyer, seller] :
       {std::pair("buyer", "provider"), {"provider", "vendor-b"}, {"vendor-b", "buyer"}}) {
    const OnSale sale = chain.put_on_sale(seller, seller, 500, all_to(chain.oid(seller)));
    chain.fund(buyer, 500);
    (void)chain.settle_whole(seller, buyer, chain.signed_contract(sale, seller, buyer, {500}), 1, 500);
  }
  const auto audit = [&](const char* name) {
    return audit_of(chain, chain.blocks().size(), {.turnover = {.regulator = chain.oid(name)}}).value();
  };
  const Turnover turnover = audit("regulator").turnover.value();
  EXPECT_THAT(classes_by_sale(turnover), ElementsAre("circular=500", "circular=500"));
  const GroupPair foreign{turnover.groups.of(chain.oid("provider")),
                          turnover.groups.of(chain.oid("vendor-b"))};
  for (const auto& [pair, arc] : turnover.arcs.at("CNY")) EXPECT_EQ(arc.is_covered, pair != foreign);
  EXPECT_EQ(audit("buyer").turnover_error->code, Code::E_USAGE);
}

TEST(RandomTurnover, adds_up_for_each_sale_and_is_the_same_when_continued) {
  std::array<Wide, kTurnoverClasses.size()> seen{};
  const std::vector<std::string> names{"provider", "vendor-b", "buyer", "merchant", "broker"};
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    TradeChain chain;
    Draw draw(seed);
    for (const std::string& name : names) chain.fund(name, 1'000'000);
    if (seed % 2 == 0) relocate(chain, "merchant", "", "broker");
    for (int number = 0; number < 16; ++number) {
      const std::string seller = draw.of(names), buyer = draw.of(names), sharer = draw.of(names);
      if (seller == buyer) continue;
      const std::int64_t minor = draw.between(10, 9999), ppm = draw.between(1, 300'000);
      RevenueAgreement terms = all_to(chain.oid(seller));
      if (sharer != seller)
        terms.steps = {SplitStep{{part(chain.oid(seller), kWholePpm - ppm), part(chain.oid(sharer), ppm)}}};
      const OnSale sale = chain.put_on_sale(seller, "table " + std::to_string(number), minor, terms);
      const bool is_paid = !draw.one_in(8);
      const ShortId event =
          is_paid
              ? chain.settle_whole(seller, buyer, chain.signed_contract(sale, seller, buyer, {minor}), 1,
                                   minor)
              : chain.settle(seller, buyer,
                             chain.contract(seller, buyer, sale.product, sale.agreement, {minor}), 1, minor);
      if (draw.one_in(4))
        chain.must(chain.refund_spec(seller, is_paid ? "exchange" : buyer, event, draw.between(1, minor)));
      chain.advance_ms(static_cast<std::uint64_t>(draw.below(5)) * kDayMs);
    }
    const Turnover whole = audit_of(chain, chain.blocks().size(), {}).value().turnover.value();
    for (const ClassifiedSale& sale : whole.sales) {
      std::int64_t sum = 0;
      for (const ClassifiedSale::Part& one : sale.parts) {
        EXPECT_GT(one.minor, 0);
        sum += one.minor;
        seen[std::to_underlying(one.kind)] += one.minor;
      }
      EXPECT_EQ(sum, sale.gross_minor) << seed;
    }
    AuditOptions options{.keeps_end = true, .limits = {.batch_bytes = 0, .table_rows = 0}};
    AuditReport continued;
    for (std::size_t blocks = 0; blocks < chain.blocks().size(); options.begin = continued.end) {
      blocks = std::min(chain.blocks().size(), blocks + static_cast<std::size_t>(draw.between(1, 90)));
      continued = audit_of(chain, blocks, options).value();
    }
    EXPECT_GT(continued.continued_from, 0U);
    EXPECT_EQ(turnover_csv(continued.turnover.value()), turnover_csv(whole)) << seed;
  }
  for (std::size_t at = 0; at < seen.size(); ++at) EXPECT_TRUE(seen[at] > 0) << kTurnoverClasses[at];
}

}  // namespace
}  // namespace circula::ledger::testing
