#include "node/views/market_lines.h"

#include <algorithm>
#include <array>

#include "ledger/format/json_field.h"
#include "node/views/market_rows.h"
#include "node/views/market_sales.h"

namespace circula::node::views {
namespace {

using ledger::Result;

// Somebody may read few of very many sales, and few assets lie in a province.
constexpr std::size_t kLookedAtMax = 50'000;
// Of the key of a sale that the reader may not know: enough to go on there, half of its id.
constexpr std::size_t kHiddenKeyCharacters = std::string_view("event/").size() + ledger::ShortId::kSize;

constexpr std::string_view kSales = "sales", kDormant = "dormant";
constexpr std::string_view kDefaultCurrency = "CNY";

struct CountedFigure {
  std::string_view name;
  std::string_view counted_as;  // market_rows.h
  std::string_view subjects;    // the beginning of their keys
};
constexpr std::array kCountedFigures = {
    CountedFigure{"institutions", kInstitutions, "org/"}, CountedFigure{"products", kProducts, "product/"},
    CountedFigure{"listed", kListed, "listing/"}, CountedFigure{"certified", kCertified, "asset/"},
    CountedFigure{kDormant, kCertified, "asset/"}};

bool counts_in(const proto::MarketSpan& span, const std::string& month) {
  return span.from() <= month && (span.to().empty() || month < span.to());
}

// As the answers of the API name it.
std::string shown_of(std::string_view counted_as, const std::string& of) {
  if (counted_as != kInstitutions) return of;
  const auto* kind = ledger::proto::OrgKind_descriptor()->FindValueByNumber(std::stoi(of));
  return kind == nullptr ? of : ledger::enum_text(*kind);
}

void add_counted(const CountedFigure& figure, const MarketLinesAsked& asked, std::string_view subject,
                 const proto::MarketSpans& spans, std::vector<MarketLine>& lines) {
  const auto is_used = [&asked](const proto::MarketSpan& span) {
    return span.figure().starts_with(kUsed) && counts_in(span, asked.to);
  };
  if (figure.name == kDormant && std::ranges::any_of(spans.spans(), is_used)) return;
  for (const proto::MarketSpan& span : spans.spans()) {
    if (!span.figure().starts_with(figure.counted_as) || !counts_in(span, asked.to)) continue;
    std::string of = shown_of(figure.counted_as, span.figure().substr(figure.counted_as.size()));
    if (!asked.of || *asked.of == of) lines.push_back({std::string(subject), std::move(of), span.from()});
  }
}

Result<MarketLines> counted_lines(const ledger::WriteBehind& rows, const MarketLinesAsked& asked) {
  const CountedFigure& figure = *std::ranges::find(kCountedFigures, asked.figure, &CountedFigure::name);
  if (!asked.after.empty() && !asked.after.starts_with(figure.subjects))
    return ledger::error(ledger::Code::E_CURSOR, "the cursor does not belong to this query", "cursor");
  MarketLines page;
  std::size_t looked_at = 0;
  std::string last;
  const auto read = each_counted(rows, figure.subjects, asked.after,
                                 [&](std::string_view subject, const proto::MarketSpans& spans) {
                                   if (page.lines.size() >= asked.limit || looked_at++ == kLookedAtMax) {
                                     page.end = last;
                                     return false;
                                   }
                                   add_counted(figure, asked, subject, spans, page.lines);
                                   last = subject;
                                   return true;
                                 });
  if (!read) return read.error();
  return page;
}

bool is_wanted_exchange(const MarketLinesAsked& asked, const std::string& exchange) {
  return asked.exchanges.empty() || std::ranges::any_of(asked.exchanges, [&](const std::string& wanted) {
           return wanted == exchange || (wanted == kAnyExchange && !exchange.empty());
         });
}

bool is_wanted_role(const MarketLinesAsked& asked, ledger::proto::OrgKind role) {
  return asked.roles.empty() || std::ranges::count(asked.roles, role) > 0;
}

// What the figure has of a sale, if it counts it.
std::optional<std::int64_t> value_in(const MarketLinesAsked& asked, const proto::MarketSale& sale) {
  if (!is_wanted_exchange(asked, sale.exchange())) return std::nullopt;
  std::int64_t value_minor = 0;
  for (const proto::MarketGiven& given : sale.given()) {
    if (is_wanted_role(asked, given.role())) value_minor = capped_sum(value_minor, given.amount_minor());
  }
  if (value_minor == 0 && !asked.roles.empty()) return std::nullopt;
  return value_minor;
}

// Its buyer reads a sale, but not how it was shared.
bool may_read_value(const MarketLinesAsked& asked, const ledger::SubjectKey& sale) {
  return asked.may_read(sale) && (asked.roles.empty() || asked.may_read_nodes(sale));
}

Result<MarketLines> sales_lines(const ledger::WriteBehind& rows, const MarketLinesAsked& asked) {
  const std::string currency = asked.of.value_or(std::string(kDefaultCurrency));
  MarketLines page;
  if (currency.find('/') != std::string::npos) return page;  // it would be a part of the keys
  std::size_t looked_at = 0;
  std::string last;
  const auto read =
      each_sale(rows, currency, asked.from, asked.after,
                [&](std::string_view month, std::string_view subject, const proto::MarketSale& sale) {
                  if (month > asked.to) return false;
                  if (page.lines.size() >= asked.limit || looked_at++ == kLookedAtMax) {
                    page.end = last;
                    return false;
                  }
                  const ledger::SubjectKey key(subject);
                  const auto value_minor = value_in(asked, sale);
                  const bool is_shown = value_minor && may_read_value(asked, key);
                  if (is_shown) page.lines.push_back({key, currency, std::string(month), value_minor});
                  last = std::string(month) + "/" + (is_shown ? key : key.substr(0, kHiddenKeyCharacters));
                  return true;
                });
  if (!read) return read.error();
  return page;
}

}  // namespace

bool is_market_figure(std::string_view name) {
  return name == kSales || std::ranges::count(kCountedFigures, name, &CountedFigure::name) != 0;
}

Result<MarketLines> market_lines(const ledger::WriteBehind& rows, const MarketLinesAsked& asked) {
  return asked.figure == kSales ? sales_lines(rows, asked) : counted_lines(rows, asked);
}

}  // namespace circula::node::views
