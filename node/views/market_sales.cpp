#include "node/views/market_sales.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <optional>
#include <set>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "crypto/encoding.h"
#include "crypto/hash.h"

namespace circula::node::views {
namespace {

// Kept for each month, exchange and role. A pair that is omitted has less than 1/16 of that sum, which lowers the
// computed share of a dominant pair by less than one percentage point.
constexpr int kPairsKept = 16;
// A pair dominates a sum if all others together contribute less than a tenth.
constexpr std::int64_t kOthersShareDivisor = 10;
// A period that is still dominated after this many months with sales is never published. Otherwise one huge reported
// deal would withhold all later figures.
constexpr std::size_t kDominatedMonthsMax = 6;

using PairIds = std::set<std::uint64_t>;

struct Given {
  std::int64_t amount_minor = 0;
  std::map<std::uint64_t, std::int64_t> pairs;  // amounts of the largest contributors

  void add_pair(std::uint64_t pair, std::int64_t minor) { pairs[pair] = capped_sum(pairs[pair], minor); }
  void add(const Given& other) {
    amount_minor = capped_sum(amount_minor, other.amount_minor);
    for (const auto& [pair, minor] : other.pairs) add_pair(pair, minor);
  }
  [[nodiscard]] bool is_dominated() const {
    return std::ranges::any_of(pairs, [this](const auto& pair) {
      return amount_minor - pair.second < amount_minor / kOthersShareDivisor;
    });
  }
  [[nodiscard]] bool is_publishable() const { return pairs.size() >= kPairsMin && !is_dominated(); }
};

struct Period {
  std::string from, to;
  std::size_t months = 0;
  std::map<std::string, std::uint32_t> sales;          // by exchange
  std::map<std::pair<std::string, int>, Given> given;  // by exchange and role
};

using Group = std::vector<std::string>;  // exchanges that are not told apart

void add(Period& period, const std::string& name, const proto::MarketMonth& month) {
  if (period.from.empty()) period.from = name;
  period.to = name;
  ++period.months;
  for (const proto::MarketSold& sold : month.sold()) period.sales[sold.exchange()] += sold.sales();
  for (const proto::MarketGiven& part : month.given()) {
    Given& given = period.given[{part.exchange(), part.role()}];
    given.amount_minor = capped_sum(given.amount_minor, part.amount_minor());
    for (const proto::MarketPair& pair : part.pairs()) given.add_pair(pair.id(), pair.amount_minor());
  }
}

// Adds up what `counts` (exchange, role) is true of.
template <class Counts>
Given sum_of(const Period& period, const Counts& counts) {
  Given sum;
  for (const auto& [of, given] : period.given) {
    if (counts(of.first, of.second)) sum.add(given);
  }
  return sum;
}
template <class Counts>
Given sum_of(const std::vector<Period>& periods, const Counts& counts) {
  Given sum;
  for (const Period& period : periods) sum.add(sum_of(period, counts));
  return sum;
}
const auto kAll = [](const std::string&, int) { return true; };

bool has(const Group& group, const std::string& exchange) {
  return std::ranges::find(group, exchange) != group.end();
}

// Of one role, or else of all.
Given sum_of_exchanges(std::span<const Period> periods, const Group& group, std::optional<int> role = {}) {
  Given sum;
  for (const Period& period : periods) {
    for (const std::string& exchange : group) {
      for (auto part = period.given.lower_bound({exchange, role.value_or(std::numeric_limits<int>::min())});
           part != period.given.end() && part->first.first == exchange &&
           part->first.second == role.value_or(part->first.second);
           ++part)
        sum.add(part->second);
    }
  }
  return sum;
}

Given sum_of_roles(const std::vector<Period>& periods, const std::set<int>& roles) {
  return sum_of(periods, [&](const std::string&, int role) { return roles.contains(role); });
}

std::uint32_t sales_of(const std::vector<Period>& periods, const Group& group) {
  std::uint32_t sales = 0;
  for (const Period& period : periods) {
    for (const std::string& exchange : group) {
      if (const auto sold = period.sales.find(exchange); sold != period.sales.end()) sales += sold->second;
    }
  }
  return sales;
}

// Whether the role is an anchor (market_sales.h). `sides` says of each period on which one it is; each group of
// exchanges then goes where it is divided the least.
bool is_anchor(int role, const std::vector<Period>& periods, const std::vector<Group>& groups) {
  for (unsigned sides = 0; sides + 1 < 1U << periods.size(); ++sides) {
    std::size_t across = 0, smallest = std::numeric_limits<std::size_t>::max();
    PairIds counted;  // a pair that trades at several exchanges counts once
    for (const Group& group : groups) {
      PairIds on_side[2];
      for (std::size_t n = 0; n < periods.size(); ++n) {
        const Given given = sum_of_exchanges({&periods[n], 1}, group, role);
        for (const auto& [pair, minor] : given.pairs) on_side[sides >> n & 1].insert(pair);
      }
      smallest = std::min(smallest, on_side[0].size());
      for (PairIds& side : on_side)
        std::erase_if(side, [&](std::uint64_t pair) { return counted.contains(pair); });
      const std::size_t fresh = std::min(on_side[0].size(), on_side[1].size());
      for (const PairIds& side : on_side)
        std::copy_n(side.begin(), fresh, std::inserter(counted, counted.end()));
      across += fresh;
    }
    // With all periods on one side an exchange is on the other.
    if ((sides == 0 ? smallest : across) < kPairsMin) return false;
  }
  return true;
}

bool has_anchor(const std::vector<Period>& periods, const std::vector<Group>& groups) {
  std::set<int> roles;
  for (const Period& period : periods) {
    for (const auto& [of, given] : period.given) roles.insert(of.second);
  }
  return std::ranges::any_of(roles, [&](int role) { return is_anchor(role, periods, groups); });
}

// What was only reported is the last to be put together with others.
void join_smallest(const std::vector<Period>& periods, std::vector<Group>& groups) {
  std::vector<std::tuple<bool, std::uint32_t, Group>> ranked;
  for (Group& group : groups) {
    const std::uint32_t sales = sales_of(periods, group);
    const bool is_reported = has(group, {});
    ranked.emplace_back(is_reported, sales, std::move(group));
  }
  std::ranges::sort(ranked);
  for (std::size_t n = 0; n < groups.size(); ++n) groups[n] = std::move(std::get<Group>(ranked[n]));
  groups[1].insert(groups[1].end(), groups[0].begin(), groups[0].end());
  std::ranges::sort(groups[1]);
  groups.erase(groups.begin());
}

std::vector<Group> each_exchange(const std::vector<Period>& periods) {
  std::set<std::string> exchanges;
  for (const Period& period : periods) {
    for (const auto& [exchange, count] : period.sales) exchanges.insert(exchange);
  }
  std::vector<Group> groups;
  for (const std::string& exchange : exchanges) groups.push_back({exchange});
  return groups;
}

// Merges roles, the rarest first, until each group is publishable.
std::vector<std::set<int>> groups_of_roles(const std::vector<Period>& periods, bool may_split) {
  std::map<int, Given> by_role;
  for (const Period& period : periods) {
    for (const auto& [of, given] : period.given) by_role[of.second].add(given);
  }
  std::vector<std::tuple<std::size_t, bool, int>> rarest;
  for (const auto& [role, given] : by_role)
    rarest.emplace_back(std::min(given.pairs.size(), kPairsMin), !given.is_dominated(), role);
  std::ranges::sort(rarest);
  std::vector<std::set<int>> groups;
  const auto is_last_publishable = [&] { return sum_of_roles(periods, groups.back()).is_publishable(); };
  for (const auto& [count, is_spread, role] : rarest) {
    if (groups.empty() || (may_split && is_last_publishable())) groups.emplace_back();
    groups.back().insert(role);
  }
  while (groups.size() > 1 && !is_last_publishable()) {
    groups[groups.size() - 2].merge(groups.back());
    groups.pop_back();
  }
  return groups;
}

proto::MarketQuarter quarter_of(const std::vector<Period>& periods) {
  std::vector<Group> groups = each_exchange(periods);
  const auto is_dominated = [&](const Group& group) {
    return sum_of_exchanges(periods, group).is_dominated();
  };
  while (groups.size() > 1 && (std::ranges::any_of(groups, is_dominated) || !has_anchor(periods, groups)))
    join_smallest(periods, groups);
  std::ranges::sort(groups);
  proto::MarketQuarter quarter;
  quarter.set_from(periods.front().from);
  quarter.set_to(periods.back().to);
  for (const Group& group : groups) {
    proto::MarketByExchange& part = *quarter.add_exchanges();
    for (const std::string& exchange : group) {
      if (!exchange.empty()) part.add_exchanges(exchange);
    }
    part.set_reported(has(group, {}));
    part.set_sales(sales_of(periods, group));
    part.set_value_minor(sum_of_exchanges(periods, group).amount_minor);
  }
  for (const std::set<int>& roles : groups_of_roles(periods, has_anchor(periods, groups))) {
    proto::MarketByRole& part = *quarter.add_roles();
    for (const int role : roles) part.add_roles(static_cast<ledger::proto::OrgKind>(role));
    part.set_value_minor(sum_of_roles(periods, roles).amount_minor);
  }
  return quarter;
}

// "2023-Q2" of a month.
std::string quarter_name(const std::string& month) {
  return month.substr(0, 5) + "Q" + std::to_string((std::stoi(month.substr(5)) + 2) / 3);
}

proto::MarketPeriod shown(const Period& period) {
  proto::MarketPeriod sum;
  sum.set_from(period.from);
  sum.set_to(period.to);
  for (const auto& [exchange, count] : period.sales) {
    sum.set_sales(sum.sales() + count);
    if (exchange.empty()) sum.set_reported(count);
  }
  sum.set_value_minor(sum_of(period, kAll).amount_minor);
  return sum;
}

// Of `rows`, the one of which `is_it` is true; a new one when there is none.
template <class Rows, class IsIt>
auto& row_of(Rows& rows, const IsIt& is_it) {
  const auto row = std::find_if(rows.begin(), rows.end(), is_it);
  return row == rows.end() ? *rows.Add() : *row;
}

}  // namespace

std::uint64_t trading_pair(const std::string& seller, const std::string& buyer) {
  const crypto::Digest digest = crypto::sha256(std::min(seller, buyer) + "/" + std::max(seller, buyer));
  return crypto::Reader(digest.view()).u64be();
}

void add_sale(proto::MarketMonth& month, const std::string& exchange) {
  proto::MarketSold& sold =
      row_of(*month.mutable_sold(), [&](const proto::MarketSold& row) { return row.exchange() == exchange; });
  sold.set_exchange(exchange);
  sold.set_sales(sold.sales() + 1);
}

void add_given(proto::MarketMonth& month, const GivenPart& part) {
  proto::MarketGiven& given = row_of(*month.mutable_given(), [&](const proto::MarketGiven& row) {
    return row.exchange() == part.exchange && row.role() == part.role;
  });
  given.set_exchange(part.exchange);
  given.set_role(part.role);
  given.set_amount_minor(capped_sum(given.amount_minor(), part.amount_minor));
  auto& pairs = *given.mutable_pairs();
  proto::MarketPair& pair =
      row_of(pairs, [&](const proto::MarketPair& row) { return row.id() == part.pair; });
  pair.set_id(part.pair);
  pair.set_amount_minor(part.pair_total_minor);
  if (pairs.size() <= kPairsKept) return;
  // Totals only grow, so the same pairs remain in whichever order a node reads the sales.
  pairs.erase(std::min_element(pairs.begin(), pairs.end(), [](const auto& a, const auto& b) {
    return std::pair(a.amount_minor(), a.id()) < std::pair(b.amount_minor(), b.id());
  }));
}

std::int64_t capped_sum(std::int64_t a, std::int64_t b) {
  std::int64_t sum = 0;
  return __builtin_add_overflow(a, b, &sum) ? std::numeric_limits<std::int64_t>::max() : sum;
}

proto::MarketSales market_sales(const MarketMonths& months, const std::string& now) {
  proto::MarketSales sales;
  std::map<std::string, std::vector<Period>> quarters;
  Period open;
  std::uint32_t suppressed = 0;
  for (const auto& [name, month] : months) {
    add(open, name, month);
    const Given sum = sum_of(open, kAll);
    if (name >= now || sum.pairs.size() < kPairsMin) continue;
    if (sum.is_dominated()) {
      if (open.months >= kDominatedMonthsMax) suppressed += shown(std::exchange(open, {})).sales();
      continue;
    }
    *sales.add_periods() = shown(open);
    quarters[quarter_name(name)].push_back(std::exchange(open, {}));
  }
  for (const auto& [name, periods] : quarters) {
    if (name < quarter_name(now)) *sales.add_quarters() = quarter_of(periods);
  }
  sales.set_waiting(suppressed + shown(open).sales());
  return sales;
}

}  // namespace circula::node::views
