// What a figure of the market counts, line by line (docs/reference/api.md, "Market").
//
// Thread rule: as in view.h.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "ledger/format/organisation.pb.h"
#include "ledger/format/subject.h"
#include "ledger/storage/write_behind.h"

namespace circula::node::views {

// "institutions", "products", "listed", "certified", "dormant" or "sales".
[[nodiscard]] bool is_market_figure(std::string_view name);

inline constexpr std::string_view kAnyExchange = "any";

struct MarketLinesAsked {
  std::string figure;             // REQUIRES: is_market_figure()
  std::optional<std::string> of;  // a kind of organisations, an exchange, a province; of sales the currency
  std::string from, to;  // "2023-05". Of sales both months are included; else it counts at the end of `to`
  // Of sales: those paid at one of these exchanges, and what they gave to organisations of these kinds. Empty: all.
  // An exchange may be kAnyExchange, or empty for what was paid elsewhere.
  std::vector<std::string> exchanges;
  std::vector<ledger::proto::OrgKind> roles;
  std::string after;  // where the page before ended
  std::size_t limit = 0;
  std::function<bool(const ledger::SubjectKey&)> may_read;        // sales are for their parties
  std::function<bool(const ledger::SubjectKey&)> may_read_nodes;  // all event nodes of a sale
};

struct MarketLine {
  ledger::SubjectKey key;
  std::string of;
  std::string since;  // the month since which it counts; of a sale the one that counts it
  std::optional<std::int64_t> value_minor = {};  // of a sale: what the figure has of it
};

struct MarketLines {
  std::vector<MarketLine> lines;
  std::string end;  // there may be more behind it; empty: there is none
};

// E_CURSOR: `after` is of another question.
[[nodiscard]] ledger::Result<MarketLines> market_lines(const ledger::WriteBehind& rows,
                                                       const MarketLinesAsked& asked);

}  // namespace circula::node::views
