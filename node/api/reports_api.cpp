// GET /v1/reports/market and /v1/reports/tax: aggregates as of one height (docs/reference/api.md, "Reports").

#include "crypto/try.h"
#include "ledger/agreements/event.pb.h"
#include "ledger/agreements/event_refund.h"
#include "ledger/trade/settlement.h"
#include "node/api/changed_subjects.h"
#include "node/api/parameters.h"
#include "node/api/views.h"
#include "node/views/market_answer.h"
#include "node/views/market_sales.h"
#include "node/views/market_totals.h"
#include "node/views/market_view.h"

namespace circula::node::api {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;
using views::MarketTotals;

Result<MarketTotals> scan_totals(const Context& context, const Caller& caller) {
  MarketTotals totals;
  std::uint64_t scanned = 0;
  for (const std::string_view prefix : MarketTotals::kPrefixes) {
    for (ledger::SubjectKey after;;) {
      CIRCULA_TRY(const auto keys, context.backend.index().subjects(prefix, after, kLimitMax));
      if (keys.empty()) break;
      after = keys.back();
      for (const ledger::SubjectKey& key : keys) {
        if (!MarketTotals::includes(key)) continue;
        if (++scanned > context.options.report_subjects_max)
          return error(Code::E_LIMIT,
                       UserMessage("the market report is limited to {} subjects; use the monthly statistics "
                                   "in the web UI or at /v1/market",
                                   context.options.report_subjects_max));
        if (!caller.may_read_subject(key)) continue;
        CIRCULA_TRY(const auto subject, context.backend.subject(key));
        if (subject) totals.add(key, *subject);
      }
    }
  }
  return totals;
}

std::uint64_t executed_final_size(const Backend& backend) {
  return std::min(backend.final_checkpoint().size, backend.status().log_size);
}

// The last catch-up holds the views, so that the market view cannot pass the report's height.
Result<node::proto::MarketCounts> catch_up_with_view(Context& context, ChangedSubjects& changed) {
  CIRCULA_TRY(changed.catch_up(context.backend));
  const std::uint64_t followed_to = executed_final_size(context.backend);
  CIRCULA_TRY(const auto rows, context.followed.read());
  CIRCULA_TRY(changed.catch_up(context.backend));
  return views::current_counts(rows, context.backend.index(), changed.subjects, followed_to);
}

Answer market_report(Context& context, const Request& request) {
  const Caller caller = Caller::of(context.backend, request.caller);
  if (!caller.reads_everything() && !caller.runs_node() && !caller.is_exchange()) return Caller::not_party();
  CIRCULA_TRY(context.followed.check_has_views());
  const auto is_wanted = [](const ledger::SubjectKey& key) {
    return MarketTotals::includes(key) || views::MarketView::counts(ledger::kind_of(key));
  };
  ChangedSubjects changed{is_wanted, executed_final_size(context.backend)};
  CIRCULA_TRY(auto totals, scan_totals(context, caller));
  CIRCULA_TRY(const auto counts, catch_up_with_view(context, changed));
  totals.remove(changed.subjects);
  for (const auto& [key, subject] : changed.subjects) {
    if (MarketTotals::includes(key) && caller.may_read_subject(key)) totals.add(key, subject);
  }
  return json_answer(totals.report(changed.height, counts));
}

// Sales and refunds belong to the period in which they were posted, so a completed period never changes.
Result<boost::json::array> seller_totals(const Backend& backend, const std::string& exchange,
                                         std::uint64_t first, std::uint64_t end) {
  struct Totals {
    std::int64_t sales = 0, sold_minor = 0, refunded_minor = 0;
  };
  std::map<std::pair<std::string, std::string>, Totals> sellers;  // by seller and currency
  const auto add = [&](std::uint64_t, const ledger::proto::IndexedEffect& indexed) -> Result<void> {
    if (!indexed.subject().starts_with("event/")) return {};
    CIRCULA_TRY(const auto effect, ledger::decode_effect(crypto::as_bytes(indexed.effect())));
    if (effect.type != ledger::kEffectEventSettled && effect.type != ledger::kEffectEventRefunded) return {};
    const auto sale = read<ledger::proto::EventState>(backend, indexed.subject());
    if (!sale || sale->exchange() != exchange) return {};
    Totals& totals = sellers[{sale->seller(), sale->currency()}];
    if (effect.type == ledger::kEffectEventSettled) {
      ++totals.sales;
      totals.sold_minor = views::capped_sum(totals.sold_minor, sale->gross_minor());
    } else if (ledger::proto::EventRefunded refund; refund.ParseFromString(effect.fields)) {
      totals.refunded_minor = views::capped_sum(totals.refunded_minor, refund.amount_minor());
    }
    return {};
  };
  CIRCULA_TRY(each_effect(backend.index(), first, end, add));
  boost::json::array rows;
  for (const auto& [seller, totals] : sellers) {
    rows.push_back({{"seller", seller.first},
                    {"sales", totals.sales},
                    {"sold_minor", std::to_string(totals.sold_minor)},
                    {"refunded_minor", std::to_string(totals.refunded_minor)},
                    {"currency", seller.second}});
  }
  return rows;
}

Answer tax_report(const Context& context, const Request& request) {
  const Backend& backend = context.backend;
  const Caller caller = Caller::of(backend, request.caller);
  const std::string exchange = request.query_value("exchange").value_or(caller.oid());
  // Other callers may read only some of the sales, and a partial report would look complete.
  if (!caller.reads_everything() &&
      !(exchange == caller.oid() && (caller.is_exchange() || caller.runs_node())))
    return error(Code::E_NOT_PARTY,
                 "an exchange's tax report is available only to that exchange and to members who can read "
                 "the whole ledger");
  if (!read<ledger::proto::OrgState>(backend, ledger::org_key(exchange)))
    return error(Code::E_NOT_FOUND, "exchange must be the id of a registered organisation", "exchange");
  const std::uint64_t height = std::min(backend.final_checkpoint().height, backend.status().executed_height);
  CIRCULA_TRY(const auto block, backend.index().block(height));
  CIRCULA_TRY(const auto from, point_parameter(backend, request, "from", PointSense::kBound, 0));
  CIRCULA_TRY(const auto to, point_parameter(backend, request, "to", PointSense::kBound, UINT64_MAX));
  const std::uint64_t end = std::min(to, block ? block->size_after() : 0), first = std::min(from, end);
  if (end - first > context.options.report_entries_max)
    return error(Code::E_LIMIT,
                 UserMessage("the period has {} log entries, but the limit is {}; request shorter periods",
                             end - first, context.options.report_entries_max));
  CIRCULA_TRY(auto sellers, seller_totals(backend, exchange, first, end));
  return json_answer(
      {{"height", number_text(height)}, {"exchange", exchange}, {"sellers", std::move(sellers)}});
}

}  // namespace

Routes report_routes(const ContextPtr& context) {
  const Answering market = [context](const Request& request) { return market_report(*context, request); };
  const Answering tax = [context](const Request& request) { return tax_report(*context, request); };
  return {
      {Method::get,
       "/v1/reports/market",
       Visibility::party,
       {"getMarketReport", "Summarise the members, trades, income and funds that the caller may read",
        "MarketReport"},
       queued(context, ReadQueue::kReport, market),
       {},
       {},
       {Code::E_LIMIT, Code::E_NO_VIEWS}},
      {Method::get,
       "/v1/reports/tax",
       Visibility::party,
       {"getTaxReport", "Report an exchange's sales and refunds by seller", "TaxReport"},
       queued(context, ReadQueue::kReport, tax, Reads::kFinal),
       {{"exchange", "the exchange's oid (default: the caller's organisation)"},
        {"from", "start of the period: a month, a date, a time, height:N or a log size (default: genesis)"},
        {"to", "end of the period, exclusive (default: now)"}},
       {},
       {Code::E_NOT_PARTY, Code::E_NOT_FOUND, Code::E_LIMIT}}};
}

}  // namespace circula::node::api
