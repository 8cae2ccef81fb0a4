// Disclosure control for the public sales figures. The protected unit is a trading pair: two organisations with all
// sales between them. Counting contracts would let two members fill any threshold with reported deals.
//
// A sum is published only if five pairs contribute to it and none dominates it. Completed months are merged into
// periods until that holds, and so are the exchanges and the roles by which a completed quarter is split. A sale
// counts in the month in which the ledger settled it, so a published figure never changes.
//
// Why no combination of figures covers fewer than five pairs. Let x(s, r) be the amount that sale s gave role r. A
// figure adds up some of them, so a combination gives x(s, r) the factor a(period) + b(exchange) + c(r). One role is
// the anchor: however the periods and exchanges are divided into two sides, five pairs paid it in a sale whose period
// is on one side and whose exchange is on the other.
//  1. If some x(s, anchor) has a factor other than 0, then -a(period) differs from b(exchange) + c(anchor).
//     Put all periods and exchanges that have the first of these values on one side: no sale across has the
//     factor 0, and these sales belong to five pairs.
//  2. If none has, a(period) + b(exchange) is the same for all sales. Then the factor depends on the role
//     alone, and five pairs contributed to each group of roles.
// Limits: members can subtract their own sales, and dominance is checked for figures, not for their differences.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

#include "node/views/market.pb.h"

namespace circula::node::views {

inline constexpr std::size_t kPairsMin = 5;

// By month, "2023-05".
using MarketMonths = std::map<std::string, proto::MarketMonth>;

// Identifies two organisations, whichever of them sells.
[[nodiscard]] std::uint64_t trading_pair(const std::string& seller, const std::string& buyer);

// A sale more in a month, and then each part of what it gave.
void add_sale(proto::MarketMonth& month, const std::string& exchange);
struct GivenPart {
  const std::string& exchange;
  ledger::proto::OrgKind role;
  std::uint64_t pair;
  std::int64_t amount_minor;
  std::int64_t pair_total_minor;  // for this month, exchange and role, including this part
};
void add_given(proto::MarketMonth& month, const GivenPart& part);

// At the most the largest number: reports of sales may name any amount.
[[nodiscard]] std::int64_t capped_sum(std::int64_t a, std::int64_t b);

// Months before `now` are over.
[[nodiscard]] proto::MarketSales market_sales(const MarketMonths& months, const std::string& now);

}  // namespace circula::node::views
