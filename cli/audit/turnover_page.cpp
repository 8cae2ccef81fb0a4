#include "cli/audit/turnover_page.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/json.hpp>
#include <deque>
#include <ranges>

#include "cli/audit/turnover_text.h"
#include "client/text/language.h"

namespace circula::cli {
namespace {

namespace json = boost::json;
using ledger::GroupId;
using ledger::GroupPair;
using ledger::TurnoverClass;
using ledger::Wide;

constexpr std::size_t kSalesListedMax = 1000;  // for each exchange and class
constexpr std::size_t kCyclesShownMax = 3, kCycleLengthMax = 12;
// More would not fit the first page. The later pages have them all.
constexpr std::size_t kFirstPageBarsMax = 8, kFirstPageCurrenciesMax = 3;

std::string percent_of(Wide part, Wide whole) {
  return fmt::format("{:.1f}%",
                     whole == 0 ? 0 : 100 * static_cast<double>(part) / static_cast<double>(whole));
}

// The arcs of the shortest cycle through `pair`, after `pair` itself. Empty if it is too long.
std::vector<GroupPair> way_back(const GroupPair& pair, const ledger::TurnoverArcs& arcs,
                                const auto& flow_on) {
  std::unordered_map<GroupId, GroupId> reached_from{{pair.second, pair.first}};
  std::deque<std::pair<GroupId, std::size_t>> next{{pair.second, 1}};
  for (; !next.empty() && !reached_from.contains(pair.first); next.pop_front()) {
    const auto [group, length] = next.front();
    if (length == kCycleLengthMax) break;
    for (auto arc = arcs.lower_bound({group, 0}); arc != arcs.end() && arc->first.first == group; ++arc) {
      if (flow_on(*arc) > 0 && reached_from.emplace(arc->first.second, group).second)
        next.emplace_back(arc->first.second, length + 1);
    }
  }
  std::vector<GroupPair> path;
  for (GroupId to = pair.first; reached_from.contains(to) && to != pair.second; to = reached_from[to])
    path.insert(path.begin(), {reached_from[to], to});
  return path;
}

class TurnoverPage {
 public:
  explicit TurnoverPage(const ledger::Turnover& turnover) : turnover_(turnover) {
    for (const ledger::ClassifiedSale& sale : turnover.sales)
      sales_[{sale.currency, sale.exchange}].push_back(&sale);
  }

  json::object values() {
    std::vector<const Row*> rows;
    std::map<std::string, ledger::TurnoverRow> totals;
    for (const Row& row : turnover_.exchanges) {
      rows.push_back(&row);
      ledger::TurnoverRow& total = totals[row.first.first];
      total.sales += row.second.sales;
      total.gross_minor += row.second.gross_minor;
      std::ranges::transform(total.minor, row.second.minor, total.minor.begin(), std::plus());
    }
    // The currency with the most sales comes first, and within it the largest exchange.
    std::ranges::stable_sort(rows, std::greater(), [&](const Row* row) {
      return std::tuple(totals[row->first.first].sales, row->first.first, row->second.gross_minor);
    });
    json::array bars, exchanges;
    std::vector<std::string> currencies;
    for (const Row* row : rows) {
      if (bars.size() < kFirstPageBarsMax) bars.push_back(bar(*row));
      if (currencies.size() < kFirstPageCurrenciesMax && !std::ranges::contains(currencies, row->first.first))
        currencies.push_back(row->first.first);
      json::object exchange = bar(*row);
      exchange["classes"] = classes(*row);
      exchanges.push_back(std::move(exchange));
    }
    const bool is_abridged = rows.size() > bars.size() || totals.size() > currencies.size();
    return {
        {"months", months_text(turnover_)},
        {"from", turnover_.from},
        {"to", turnover_.to},
        {"log_size", std::to_string(turnover_.log_size)},
        {"regulator", turnover_.regulator.empty() ? json::array() : json::array{member(turnover_.regulator)}},
        {"has_affiliates", !turnover_.affiliates_sha256.empty()},
        {"affiliates_sha256", turnover_.affiliates_sha256},
        {"deals_sha256", turnover_.deals_sha256},
        {"has_sales", !rows.empty()},
        {"is_abridged", is_abridged},
        {"bars", std::move(bars)},
        {"totals", total_rows(totals, currencies)},
        {"exchanges", std::move(exchanges)}};
  }

 private:
  using Row = ledger::TurnoverRows::value_type;
  using Sale = const ledger::ClassifiedSale*;

  [[nodiscard]] json::object member(const std::string& oid) const {
    return {{"code", oid}, {"name", turnover_.names.at(oid)}};
  }
  [[nodiscard]] json::object group(GroupId id) const {
    json::object values = member(turnover_.groups.code(id));
    values["has_affiliates"] = turnover_.groups.size(id) > 1;
    return values;
  }
  [[nodiscard]] json::object arc(const GroupPair& pair, Wide minor, const std::string& currency) const {
    return {{"payer", group(pair.first)},
            {"payee", group(pair.second)},
            {"amount", turnover_amount(minor, currency)}};
  }

  static json::array total_rows(const std::map<std::string, ledger::TurnoverRow>& totals,
                                const std::vector<std::string>& currencies) {
    json::array rows;
    const auto add = [&](std::string_view style, std::string_view kind, const std::string& label,
                         const auto& minor_of) {
      json::array cells;
      for (const std::string& currency : currencies)
        cells.push_back(json::object{{"amount", turnover_amount(minor_of(totals.at(currency)), currency)}});
      rows.push_back({{"style", style}, {"kind", kind}, {"label", label}, {"cells", std::move(cells)}});
    };
    constexpr std::size_t kIndirect = std::to_underlying(TurnoverClass::kIndirect);
    for (std::size_t kind = 0; kind < ledger::kTurnoverClasses.size(); ++kind) {
      if (kind == kIndirect)
        add("", "", tr("Ordinary trade"),
            [](const auto& row) { return row.minor[kIndirect] + row.minor.back(); });
      add(kind < kIndirect ? "" : "part", ledger::kTurnoverClasses[kind], class_label(kind),
          [kind](const auto& row) { return row.minor[kind]; });
    }
    add("total", "", tr("Total, paid and reported"), [](const auto& row) { return row.gross_minor; });
    return rows;
  }

  [[nodiscard]] json::object bar(const Row& row) const {
    const auto& [currency, exchange] = row.first;
    json::array segments;
    Wide before = 0;
    for (std::size_t kind = 0; kind < row.second.minor.size(); before += row.second.minor[kind++]) {
      if (row.second.minor[kind] == 0) continue;
      segments.push_back({{"kind", ledger::kTurnoverClasses[kind]},
                          {"label", class_label(kind)},
                          {"x", percent_of(before, row.second.gross_minor)},
                          {"share", percent_of(row.second.minor[kind], row.second.gross_minor)}});
    }
    return {{"exchange", exchange.empty() ? json::array() : json::array{member(exchange)}},
            {"amount", turnover_amount(row.second.gross_minor, currency)},
            {"segments", std::move(segments)}};
  }

  json::array classes(const Row& row) {
    const std::string& currency = row.first.first;
    json::array list;
    for (std::size_t at = 0; at < row.second.minor.size(); ++at) {
      const auto kind = static_cast<TurnoverClass>(at);
      std::vector<std::pair<std::int64_t, Sale>> largest;
      for (const Sale sale : sales_[row.first]) {
        if (sale->amount(kind) != 0) largest.emplace_back(-sale->amount(kind), sale);
      }
      if (largest.empty()) continue;
      std::ranges::sort(largest);
      const std::size_t others = largest.size() - std::min(largest.size(), kSalesListedMax);
      largest.resize(largest.size() - others);
      Wide others_minor = row.second.minor[at];
      for (const auto& one : largest) others_minor += one.first;
      list.push_back({{"kind", ledger::kTurnoverClasses[at]},
                      {"label", class_label(at)},
                      {"share", percent_of(row.second.minor[at], row.second.gross_minor)},
                      {"amount", turnover_amount(row.second.minor[at], currency)},
                      {"pairs", pairs(largest | std::views::values, kind, currency)},
                      {"has_others", others > 0},
                      {"others", std::to_string(others)},
                      {"others_amount", turnover_amount(others_minor, currency)}});
    }
    return list;
  }

  json::array pairs(const auto& sales, TurnoverClass kind, const std::string& currency) const {
    std::map<GroupPair, std::pair<Wide, json::array>> by_pair;
    for (const Sale sale : sales) {
      for (const ledger::ClassifiedSale::Part& part : sale->parts) {
        if (part.kind != kind) continue;
        auto& [minor, listed] = by_pair[{turnover_.groups.of(sale->buyer), part.payee}];
        minor += part.minor;
        listed.push_back({{"event", ledger::object_text(ledger::ObjectKind::kEvent, sale->event)},
                          {"day", ledger::day_key(sale->time_s)},
                          {"gross", turnover_amount(sale->gross_minor, currency)},
                          {"amount", turnover_amount(part.minor, currency)}});
      }
    }
    std::multimap<Wide, json::object, std::greater<>> by_amount;
    for (auto& [pair, found] : by_pair) {
      json::object& values = by_amount.emplace(found.first, arc(pair, found.first, currency))->second;
      values["returns"] = returns(pair, kind, currency);
      values["sales"] = std::move(found.second);
    }
    return json::value_from(by_amount | std::views::values | std::ranges::to<std::vector>()).as_array();
  }

  // How the money came back: the opposite arc, or cycles of the step's circulation.
  [[nodiscard]] json::array returns(const GroupPair& pair, TurnoverClass kind,
                                    const std::string& currency) const {
    if (kind < TurnoverClass::kTwoWay || kind == TurnoverClass::kRemaining) return {};
    const ledger::TurnoverArcs& arcs = turnover_.arcs.at(currency);
    json::array ways;
    const auto add = [&](const std::vector<GroupPair>& path, std::int64_t minor) {
      json::array shown;
      for (const GroupPair& step : path) {
        if (arcs.at(step).is_covered) shown.push_back(arc(step, minor, currency));
      }
      ways.push_back(
          {{"is_partial", shown.size() < path.size()}, {"is_long", path.empty()}, {"arcs", shown}});
    };
    if (kind == TurnoverClass::kTwoWay) {
      add({{pair.second, pair.first}}, arcs.at({pair.second, pair.first}).minor);
      return ways;
    }
    std::map<GroupPair, std::int64_t> used;
    const auto flow_on = [&](const ledger::TurnoverArcs::value_type& one) {
      const auto taken = used.find(one.first);
      return (kind == TurnoverClass::kCircular ? one.second.circular_minor : one.second.indirect_minor) -
             (taken == used.end() ? 0 : taken->second);
    };
    while (ways.size() < kCyclesShownMax && flow_on(*arcs.find(pair)) > 0) {
      const std::vector<GroupPair> path = way_back(pair, arcs, flow_on);
      std::int64_t minor = flow_on(*arcs.find(pair));
      for (const GroupPair& step : path) minor = std::min(minor, flow_on(*arcs.find(step)));
      for (const GroupPair& step : path) used[step] += minor;
      used[pair] += minor;
      add(path, minor);
    }
    return ways;
  }

  const ledger::Turnover& turnover_;
  std::map<std::pair<std::string, std::string>, std::vector<Sale>> sales_;  // by currency and exchange
};

}  // namespace

json::object turnover_page(const ledger::Turnover& turnover) { return TurnoverPage(turnover).values(); }

}  // namespace circula::cli
