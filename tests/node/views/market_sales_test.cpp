// What is told of the value of sales: whole months with enough pairs, and never a word about a few of them.
#include "node/views/market_sales.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <bit>
#include <random>
#include <set>
#include <vector>

namespace circula::node::views {
namespace {

using ledger::proto::ORG_KIND_BANK;
using ledger::proto::ORG_KIND_MERCHANT;
using ledger::proto::ORG_KIND_PROVIDER;

// One sale for each of these trading pairs; each role is given `amount` by each.
void sell(MarketMonths& months, const std::string& month, const std::string& exchange,
          const std::vector<std::uint64_t>& pairs, const std::vector<ledger::proto::OrgKind>& roles,
          std::int64_t amount = 100) {
  proto::MarketSold& sold = *months[month].add_sold();
  sold.set_exchange(exchange);
  sold.set_sales(static_cast<std::uint32_t>(pairs.size()));
  for (const auto role : roles) {
    proto::MarketGiven& given = *months[month].add_given();
    given.set_exchange(exchange);
    given.set_role(role);
    given.set_amount_minor(amount * static_cast<std::int64_t>(pairs.size()));
    for (const std::uint64_t pair : pairs) {
      proto::MarketPair& row = *given.add_pairs();
      row.set_id(pair);
      row.set_amount_minor(amount);
    }
  }
}

TEST(MarketSales, months_with_few_pairs_are_told_with_those_that_follow) {
  MarketMonths months;
  sell(months, "2023-01", "A", {1, 2, 3, 4, 5, 6}, {ORG_KIND_PROVIDER});
  sell(months, "2023-02", "A", {7, 8, 8, 8, 8}, {ORG_KIND_PROVIDER});
  sell(months, "2023-03", "", {8, 9}, {ORG_KIND_PROVIDER});
  sell(months, "2023-04", "A", {8, 10, 11}, {ORG_KIND_PROVIDER});
  const auto in_april = market_sales(months, "2023-04");
  ASSERT_EQ(in_april.periods_size(), 1) << "five sales of two pairs are not five pairs";
  EXPECT_EQ(in_april.periods(0).value_minor(), 600);
  EXPECT_EQ(in_april.waiting(), 10U);
  const auto in_may = market_sales(months, "2023-05");
  ASSERT_EQ(in_may.periods_size(), 2);
  EXPECT_EQ(in_may.periods(1).from(), "2023-02");
  EXPECT_EQ(in_may.periods(1).to(), "2023-04");
  EXPECT_EQ(in_may.periods(1).sales(), 10U);
  EXPECT_EQ(in_may.periods(1).reported(), 2U);
  EXPECT_EQ(in_may.periods(1).value_minor(), 1000);
  EXPECT_EQ(in_may.waiting(), 0U);
}

TEST(MarketSales, a_quarter_is_split_by_exchanges_and_roles_when_it_is_over) {
  MarketMonths months;
  for (const char* month : {"2023-01", "2023-02", "2023-03"}) {
    sell(months, month, "A", {1, 2, 3, 4, 5}, {ORG_KIND_PROVIDER, ORG_KIND_MERCHANT});
    sell(months, month, "", {11, 12, 13, 14, 15}, {ORG_KIND_PROVIDER, ORG_KIND_MERCHANT}, 7);
  }
  sell(months, "2023-02", "B", {21, 22}, {ORG_KIND_PROVIDER, ORG_KIND_BANK}, 1);
  EXPECT_EQ(market_sales(months, "2023-03").quarters_size(), 0);
  const auto sales = market_sales(months, "2023-04");
  ASSERT_EQ(sales.quarters_size(), 1);
  const proto::MarketQuarter& quarter = sales.quarters(0);
  ASSERT_EQ(quarter.exchanges_size(), 2) << quarter.DebugString();
  EXPECT_TRUE(quarter.exchanges(0).reported());
  EXPECT_EQ(quarter.exchanges(0).value_minor(), 3 * 5 * 2 * 7);
  EXPECT_EQ(quarter.exchanges(1).exchanges_size(), 2) << "two pairs of B are told with those of A";
  EXPECT_EQ(quarter.exchanges(1).value_minor(), 3 * 5 * 2 * 100 + 2 * 2);
  EXPECT_EQ(quarter.exchanges(1).sales(), 17U);
  ASSERT_EQ(quarter.roles_size(), 2) << quarter.DebugString();
  EXPECT_EQ(quarter.roles(0).roles_size(), 2)
      << "what a bank was given by two pairs is told with another role's";
}

TEST(MarketSales, a_dominated_sum_is_withheld_until_other_pairs_contribute_a_tenth) {
  MarketMonths months;
  sell(months, "2023-01", "A", {1}, {ORG_KIND_PROVIDER}, 9'000);
  sell(months, "2023-01", "", {2, 3, 4, 5}, {ORG_KIND_PROVIDER}, 1);
  sell(months, "2023-02", "A", {6}, {ORG_KIND_PROVIDER}, 986);
  sell(months, "2023-03", "A", {6}, {ORG_KIND_PROVIDER}, 10);
  EXPECT_EQ(market_sales(months, "2023-03").periods_size(), 0);
  const auto sales = market_sales(months, "2023-04");
  ASSERT_EQ(sales.periods_size(), 1);
  EXPECT_EQ(sales.periods(0).value_minor(), 10'000);
}

TEST(MarketSales, one_huge_deal_does_not_withhold_all_later_months) {
  MarketMonths months;
  sell(months, "2023-01", "", {9}, {ORG_KIND_PROVIDER}, 1'000'000'000);
  for (int month = 1; month <= 7; ++month)
    sell(months, "2023-0" + std::to_string(month), "A", {1, 2, 3, 4, 5}, {ORG_KIND_PROVIDER});
  const auto sales = market_sales(months, "2023-08");
  ASSERT_EQ(sales.periods_size(), 1);
  EXPECT_EQ(sales.periods(0).from(), "2023-07");
  EXPECT_EQ(sales.periods(0).value_minor(), 500);
  EXPECT_EQ(sales.waiting(), 31U);
}

TEST(MarketSales, dominated_exchanges_and_roles_are_merged_with_others) {
  MarketMonths months;
  sell(months, "2023-01", "A", {1, 2, 3, 4, 5}, {ORG_KIND_PROVIDER}, 1'000);
  sell(months, "2023-01", "B", {6}, {ORG_KIND_PROVIDER, ORG_KIND_MERCHANT}, 1'000);
  sell(months, "2023-01", "B", {7, 8, 9, 10}, {ORG_KIND_PROVIDER, ORG_KIND_MERCHANT}, 1);
  const auto sales = market_sales(months, "2023-04");
  ASSERT_EQ(sales.quarters_size(), 1);
  EXPECT_EQ(sales.quarters(0).exchanges_size(), 1);
  EXPECT_EQ(sales.quarters(0).roles_size(), 1);
}

TEST(MarketSales, the_dominant_pair_is_kept_among_any_number_of_small_ones) {
  const std::string exchange = "A";
  for (const std::uint64_t dominant : {0U, 50U, 99U}) {
    MarketMonths months;
    for (std::uint64_t pair = 0; pair < 100; ++pair) {
      const std::int64_t amount = pair == dominant ? 10'000 : 1;
      add_given(months["2023-01"], {exchange, ORG_KIND_PROVIDER, pair, amount, amount});
    }
    EXPECT_EQ(months["2023-01"].given(0).pairs_size(), 16);
    EXPECT_EQ(market_sales(months, "2023-02").periods_size(), 0) << dominant;
  }
}

// Amounts that are powers of two say of each figure which of them it adds up.
struct Market {
  MarketMonths months;
  std::vector<std::uint64_t> amounts_of_pair;  // a bit for each amount
};

Market draw_market(std::mt19937_64& random) {
  const auto below = [&random](std::size_t end) { return static_cast<std::size_t>(random() % end); };
  constexpr std::size_t kAmounts = 62, kMonths = 4;
  const std::size_t roles = 2 + below(2), exchanges = 1 + below(3), pairs = 8 + below(4);
  const std::size_t regular = 1 + below(8);  // one of so many sales may be in any month
  Market market;
  market.amounts_of_pair.resize(pairs);
  for (std::size_t amount = 0; amount < kAmounts;) {
    const std::size_t pair = below(pairs);
    const std::size_t venue = below(regular) == 0 ? below(exchanges) : pair % exchanges;
    const std::string exchange = venue == 0 ? "" : std::string(1, static_cast<char>('A' + venue));
    // A month's sum and an exchange's may differ by a few pairs.
    const std::size_t month = below(regular) == 0 ? below(kMonths) : venue;
    proto::MarketMonth& sales = market.months["2023-0" + std::to_string(1 + month)];
    sales.add_sold()->set_exchange(exchange);
    for (std::size_t role = 0; role < roles && amount < kAmounts; ++role) {
      if (role > 0 && below(3) == 0) continue;
      proto::MarketGiven& given = *sales.add_given();
      given.set_exchange(exchange);
      given.set_role(static_cast<ledger::proto::OrgKind>(1 + role));
      given.set_amount_minor(std::int64_t{1} << amount);
      given.add_pairs()->set_id(pair);  // without an amount: dominance is tested above
      market.amounts_of_pair[pair] |= std::uint64_t{1} << amount++;
    }
  }
  return market;
}

// All that somebody learns who asks in every month.
std::set<std::uint64_t> told(const MarketMonths& months) {
  std::set<std::uint64_t> figures;
  const auto add = [&figures](const auto& rows) {
    for (const auto& row : rows) figures.insert(static_cast<std::uint64_t>(row.value_minor()));
  };
  for (const char* now : {"2023-02", "2023-03", "2023-04", "2023-05", "2023-07"}) {
    const proto::MarketSales sales = market_sales(months, now);
    add(sales.periods());
    for (const proto::MarketQuarter& quarter : sales.quarters()) {
      add(quarter.exchanges());
      add(quarter.roles());
    }
  }
  return figures;
}

// Of the figures as sums of the amounts in `seen`, by elimination modulo a prime.
std::size_t rank(const std::set<std::uint64_t>& figures, std::uint64_t seen) {
  constexpr std::uint64_t kPrime = 2'147'483'647;
  std::vector<std::vector<std::uint64_t>> rows;
  for (const std::uint64_t figure : figures) {
    std::vector<std::uint64_t>& row = rows.emplace_back();
    for (unsigned bit = 0; bit < 62; ++bit) row.push_back((figure & seen) >> bit & 1);
  }
  std::size_t rank = 0;
  for (std::size_t column = 0; column < 62 && rank < rows.size(); ++column) {
    const auto pivot = std::find_if(rows.begin() + static_cast<std::ptrdiff_t>(rank), rows.end(),
                                    [&](const auto& row) { return row[column] != 0; });
    if (pivot == rows.end()) continue;
    std::swap(*pivot, rows[rank]);
    for (std::size_t other = rank + 1; other < rows.size(); ++other) {
      const std::uint64_t factor = rows[other][column], by = rows[rank][column];
      if (factor == 0) continue;
      for (std::size_t n = column; n < 62; ++n)
        rows[other][n] = (rows[other][n] * by + (kPrime - factor) * rows[rank][n]) % kPrime;
    }
    ++rank;
  }
  return rank;
}

// A combination of figures in which nothing but a few pairs is left would be one that vanishes without them.
TEST(MarketSales, no_combination_of_figures_is_about_fewer_than_five_pairs) {
  std::mt19937_64 random(20230501);
  std::size_t split = 0;
  for (int run = 0; run < 300; ++run) {
    const Market market = draw_market(random);
    const std::set<std::uint64_t> figures = told(market.months);
    split += figures.size() > 6 ? 1 : 0;
    const std::size_t whole = rank(figures, ~std::uint64_t{0});
    for (std::uint64_t few = 0; few < std::uint64_t{1} << market.amounts_of_pair.size(); ++few) {
      if (std::popcount(few) != static_cast<int>(kPairsMin) - 1) continue;
      std::uint64_t others = 0;
      for (std::size_t pair = 0; pair < market.amounts_of_pair.size(); ++pair)
        others |= (few >> pair & 1) != 0 ? 0 : market.amounts_of_pair[pair];
      ASSERT_EQ(rank(figures, others), whole) << "run " << run << ", pairs " << few;
    }
  }
  EXPECT_GT(split, 50U) << "otherwise there is little to combine";
}

}  // namespace
}  // namespace circula::node::views
