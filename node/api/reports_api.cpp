// GET /v1/reports/market and /v1/reports/tax: aggregates as of one height (docs/reference/api.md, "Reports").

#include "crypto/try.h"
#include "ledger/money/account.h"
#include "ledger/money/account.pb.h"
#include "ledger/values/organisation_code.h"
#include "node/api/changed_subjects.h"
#include "node/api/deal_readers.h"
#include "node/api/parameters.h"
#include "node/api/views.h"
#include "node/views/market_answer.h"
#include "node/views/market_sales.h"
#include "node/views/market_view.h"
#include "node/views/sale_postings.h"
#include "node/views/scratch_rows.h"

namespace circula::node::api {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;
using ledger::SubjectKey;
using ledger::SubjectKind;
using views::MarketTotals;

// These grow with the members, and change too often to be worth a view.
constexpr std::string_view kScannedPrefixes[] = {"org/", "account/", "position/", "income/"};

bool is_scanned(const SubjectKey& key) {
  return std::ranges::any_of(kScannedPrefixes,
                             [&](std::string_view prefix) { return key.starts_with(prefix); });
}

// What each scanned subject contributes, until the report's height is known.
struct Balances {
  std::map<SubjectKey, ledger::Bytes> parts;
  MarketTotals::Roles roles;

  void put(const SubjectKey& key, const ledger::Subject& subject) {
    ledger::proto::OrgState organisation;
    if (subject.kind != SubjectKind::kOrg)
      parts[key] = MarketTotals(key, subject).encode();
    else if (organisation.ParseFromString(subject.fields) && !organisation.kinds().empty())
      roles[key.substr(key.find('/') + 1)] = organisation.kinds(0);
  }
};

Result<Balances> scan_balances(const Context& context, const Caller& caller) {
  Balances balances;
  std::uint64_t scanned = 0;
  for (const std::string_view prefix : kScannedPrefixes) {
    for (SubjectKey after;;) {
      CIRCULA_TRY(const auto keys, context.backend.index().subjects(prefix, after, kLimitMax));
      if ((scanned += keys.size()) > context.options.report_subjects_max)
        return error(Code::E_LIMIT,
                     UserMessage("the market report is limited to {} subjects; use the monthly statistics "
                                 "in the web UI or at /v1/market",
                                 context.options.report_subjects_max));
      for (const SubjectKey& key : keys) {
        if (!caller.may_read_subject(key)) continue;
        CIRCULA_TRY(const auto subject, context.backend.subject(key));
        if (subject) balances.put(key, *subject);
      }
      if (keys.size() < kLimitMax) break;
      after = keys.back();
    }
  }
  return balances;
}

std::uint64_t executed_final_size(const Backend& backend) {
  return std::min(backend.final_checkpoint().size, backend.status().log_size);
}

struct ViewFigures {
  node::proto::MarketCounts counts;
  MarketTotals deals;
};

// The last catch-up holds the views, so that they cannot pass the report's height.
Result<ViewFigures> catch_up_with_views(Context& context, const Caller& caller, ChangedSubjects& changed) {
  const Backend& backend = context.backend;
  CIRCULA_TRY(changed.catch_up(backend));
  const std::uint64_t followed_to = executed_final_size(backend);
  CIRCULA_TRY(auto held, context.followed.read());
  CIRCULA_TRY(changed.catch_up(backend));
  views::ScratchRows scratch(held);
  const auto deals = deal_totals_view(backend);
  for (const auto& [key, subject] : changed.subjects) {
    if (subject.newest_entry < followed_to) continue;
    const views::Change change{key, subject, backend.index()};
    if (views::MarketView::counts(subject.kind)) {
      CIRCULA_TRY(views::MarketView().note(change, scratch.rows()));
    } else if (deals->follows(subject.kind)) {
      CIRCULA_TRY(deals->note(change, scratch.rows()));
    }
  }
  ViewFigures figures;
  CIRCULA_TRY(figures.counts, views::current_counts(scratch.rows()));
  if (caller.reads_everything()) {
    CIRCULA_TRY(figures.deals, views::totals_of_all_deals(scratch.rows()));
    return figures;
  }
  CIRCULA_TRY(const auto groups, views::DealGroups::read(scratch.rows()));
  held.release();
  figures.deals = readable_deals(groups, caller);
  return figures;
}

Answer market_report(Context& context, const Request& request) {
  const Caller caller = Caller::of(context.backend, request.caller);
  if (!caller.reads_everything() && !caller.runs_node() && !caller.is_exchange()) return Caller::not_party();
  CIRCULA_TRY(context.followed.check_has_views());
  const auto deals = deal_totals_view(context.backend);
  const auto is_wanted = [&deals](const SubjectKey& key) {
    const SubjectKind kind = ledger::kind_of(key);
    return is_scanned(key) || views::MarketView::counts(kind) || deals->follows(kind);
  };
  ChangedSubjects changed{is_wanted, executed_final_size(context.backend)};
  CIRCULA_TRY(auto balances, scan_balances(context, caller));
  CIRCULA_TRY(auto figures, catch_up_with_views(context, caller, changed));
  for (const auto& [key, subject] : changed.subjects) {
    if (is_scanned(key) && caller.may_read_subject(key)) balances.put(key, subject);
  }
  for (const auto& [key, part] : balances.parts) figures.deals.add(MarketTotals::decode(part));
  return json_answer(figures.deals.report(changed.height, figures.counts, balances.roles));
}

// For a node that has no views, or is still building them.
Result<void> scan_postings(const Context& context, const std::string& exchange, std::uint64_t first,
                           std::uint64_t end, const views::PostingVisitor& visit) {
  if (end - first > context.options.report_entries_max)
    return error(Code::E_LIMIT,
                 UserMessage("the period has {} log entries, but the limit is {}; request shorter periods",
                             end - first, context.options.report_entries_max));
  const auto add = [&](std::uint64_t, const ledger::proto::IndexedEffect& indexed) -> Result<void> {
    if (!views::is_sale(indexed.subject())) return {};
    const auto sale = read<ledger::proto::EventState>(context.backend, indexed.subject());
    if (!sale || sale->exchange() != exchange) return {};
    if (const auto posting = views::posting_in(*sale, crypto::as_bytes(indexed.effect()))) visit(*posting);
    return {};
  };
  return each_effect(context.backend.index(), first, end, add);
}

// Sales and refunds belong to the period in which they were posted, so a completed period never changes.
Result<boost::json::array> seller_totals(Context& context, const std::string& exchange, std::uint64_t first,
                                         std::uint64_t end) {
  struct Totals {
    std::int64_t sales = 0, sold_minor = 0, refunded_minor = 0;
  };
  std::map<std::pair<std::string, std::string>, Totals> sellers;  // by seller and currency
  const auto add = [&sellers](const views::SalePosting& posting) {
    Totals& totals = sellers[{posting.seller, posting.currency}];
    std::int64_t& sum = posting.is_refund ? totals.refunded_minor : totals.sold_minor;
    sum = views::capped_sum(sum, posting.amount_minor);
    if (!posting.is_refund) ++totals.sales;
  };
  const auto held = context.followed.read();
  CIRCULA_TRY(held ? views::each_posting(*held, exchange, first, end, add)
                   : scan_postings(context, exchange, first, end, add));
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

// The bank already reads every account there.
bool is_settlement_bank(const Backend& backend, const Caller& caller, const ledger::Venue& venue) {
  return ledger::check_oid(venue.exchange) && venue.exchange != caller.oid() &&
         parties_of_subject(backend, ledger::account_key(ledger::AccountKind::kBank, venue.exchange, venue))
             .contains(caller.oid());
}

Answer tax_report(Context& context, const Request& request) {
  const Backend& backend = context.backend;
  const Caller caller = Caller::of(backend, request.caller);
  const std::string exchange = request.query_value("exchange").value_or(caller.oid());
  const auto currency = request.query_value("currency");
  // Other callers may read only some of the sales, and a partial report would look complete.
  if (!caller.reads_everything() &&
      !(currency && is_settlement_bank(backend, caller, {exchange, *currency})) &&
      !(exchange == caller.oid() && (caller.is_exchange() || caller.runs_node())))
    return error(Code::E_NOT_PARTY,
                 "an exchange's tax report is available only to that exchange, to members who can read "
                 "the whole ledger, and for one currency to its settlement bank");
  if (!read<ledger::proto::OrgState>(backend, ledger::org_key(exchange)))
    return error(Code::E_NOT_FOUND, "exchange must be the id of a registered organisation", "exchange");
  if (currency &&
      !read<ledger::proto::BankState>(backend, ledger::bank_key(ledger::Venue{exchange, *currency})))
    return error(Code::E_NOT_FOUND, "exchange must be the id of an exchange that settles in the currency",
                 "exchange");
  const std::uint64_t height = std::min(backend.final_checkpoint().height, backend.status().executed_height);
  CIRCULA_TRY(const auto block, backend.index().block(height));
  CIRCULA_TRY(const auto from, point_parameter(backend, request, "from", PointSense::kBound, 0));
  CIRCULA_TRY(const auto to, point_parameter(backend, request, "to", PointSense::kBound, UINT64_MAX));
  const std::uint64_t end = std::min(to, block ? block->size_after() : 0), first = std::min(from, end);
  CIRCULA_TRY(auto sellers, seller_totals(context, exchange, first, end));
  if (currency) {
    const auto others = std::ranges::remove_if(
        sellers, [&](const boost::json::value& row) { return row.at("currency").as_string() != *currency; });
    sellers.erase(others.begin(), others.end());
  }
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
       queued(context, ReadQueue::kReport, market, Reads::kFinal),
       {},
       {},
       {Code::E_LIMIT, Code::E_NO_VIEWS}},
      {Method::get,
       "/v1/reports/tax",
       Visibility::party,
       {"getTaxReport", "Report an exchange's sales and refunds by seller", "TaxReport"},
       queued(context, ReadQueue::kReport, tax, Reads::kFinal),
       {{"exchange", "the exchange's oid (default: the caller's organisation)"},
        {"currency", "report only this currency; required from the settlement bank"},
        {"from", "start of the period: a month, a date, a time, height:N or a log size (default: genesis)"},
        {"to", "end of the period, exclusive (default: now)"}},
       {},
       {Code::E_NOT_PARTY, Code::E_NOT_FOUND, Code::E_LIMIT}}};
}

}  // namespace circula::node::api
