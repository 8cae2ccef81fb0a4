// GET /v1/market: the market in monthly figures, for everybody, and GET /v1/market/lines: what a figure counts
// (docs/reference/api.md, "Market").
#include <algorithm>
#include <boost/json/array.hpp>

#include "ledger/format/json_view.h"
#include "ledger/revenue/cascade_size.h"
#include "ledger/values/calendar.h"
#include "node/api/access.h"
#include "node/api/context.h"
#include "node/api/market_question.h"
#include "node/api/subject_view.h"
#include "node/api/views.h"
#include "node/views/market_answer.h"
#include "node/views/market_lines.h"

namespace circula::node::api {
namespace {

using ledger::Code;

// Of the newest final block that is here. Rows that are asked for after this have all that happened before it.
std::uint64_t final_time_ms(const Backend& backend) {
  return block_time(backend, std::min(backend.final_checkpoint().height, backend.status().executed_height));
}

Answer market(const Request& request, const ledger::WriteBehind& rows, std::uint64_t now_ms) {
  const auto months =
      read_market_question(request, ledger::month_key(static_cast<ledger::Seconds>(now_ms / 1000)));
  if (!months) return months.error();
  auto figures = views::read_market(rows, *months);
  if (!figures) return figures.error();
  figures->set_ledger_time_ms(now_ms);
  return json_answer(ledger::json_view(*figures, {.with_defaults = true}));
}

Answer market_lines(const Backend& backend, const Request& request, views::HeldViews& rows,
                    std::uint64_t now_ms) {
  auto asked = read_lines_question(request, ledger::month_key(static_cast<ledger::Seconds>(now_ms / 1000)));
  if (!asked) return asked.error();
  const Caller caller = Caller::of(backend, request.caller);
  asked->may_read = [&caller](const ledger::SubjectKey& key) { return caller.may_read_subject(key); };
  asked->may_read_nodes = [&](const ledger::SubjectKey& sale) {
    if (caller.reads_everything()) return true;
    const auto nodes = backend.index().subjects(sale + "/", {}, ledger::kCascadeNodesMax);
    return nodes && !nodes->empty() && std::ranges::all_of(*nodes, asked->may_read);
  };
  const auto page = views::market_lines(rows, *asked);
  if (!page) return page.error();
  rows.release();
  boost::json::object answer{{"from", asked->from}, {"to", asked->to}};
  put_time(answer, "ledger_time", now_ms);
  boost::json::array& shown = answer["subjects"].emplace_array();
  for (const views::MarketLine& line : page->lines) {
    const auto subject = backend.subject(line.key);
    if (!subject) return subject.error();
    if (!*subject) continue;
    boost::json::object view = subject_reference(backend, line.key);
    view["of"] = line.of;
    view["since"] = line.since;
    if (line.value_minor) view["value_minor"] = std::to_string(*line.value_minor);
    put_fields(view, backend, line.key, **subject);
    shown.push_back(std::move(view));
  }
  if (!page->end.empty()) answer["next"] = next_lines(request, *asked, page->end);
  return json_answer(answer);
}

// Answers with the time of what is final, which the rows have.
template <class Answering>
Handler with_time(const ContextPtr& context, const Answering& answering) {
  const Handler handler = [&context = *context, answering](const Request& request, const Respond& respond) {
    const auto answer = [answering, now_ms = final_time_ms(context.backend)](const Request& asked,
                                                                             views::HeldViews& rows) {
      return answering(asked, rows, now_ms);
    };
    answer_followed(context, answer, request, respond);
  };
  return later(context, handler, Reads::kFinal);
}

}  // namespace

Routes market_routes(const ContextPtr& context) {
  return {
      {Method::get,
       "/v1/market",
       Visibility::public_,
       {"getMarket", "Get monthly market statistics, without figures that would reveal individual deals",
        "Market"},
       with_time(context, &market),
       {{"from", "the first month, such as 2022-01 (default: January of the year before `to`)", "Month"},
        {"to", "the last month (default: the current month)", "Month"}},
       {},
       {Code::E_QUOTA, Code::E_UNAVAILABLE, Code::E_NO_VIEWS}},
      {Method::get,
       "/v1/market/lines",
       Visibility::public_,
       {"listMarketLines", "List the subjects that a market figure counts", "MarketLines"},
       with_time(context, [&backend = context->backend](
                              const Request& request, views::HeldViews& rows,
                              std::uint64_t now_ms) { return market_lines(backend, request, rows, now_ms); }),
       {{"figure", "the figure to list", "MarketFigure", true},
        {"of",
         "the organisation kind, exchange or province to select; for sales, the currency (default: CNY)"},
        {"exchange",
         "for sales: the comma-separated exchanges at which they were paid; `any` selects all exchanges, and "
         "`reported` selects reported deals"},
        {"role", "for sales: select those that paid a share to organisations of these comma-separated kinds"},
        {"from", "for sales: the first month (default: the month in `to`)", "Month"},
        {"to",
         "the month at whose end the figure is counted; for sales, the last month (default: the current "
         "month)",
         "Month"},
        {"limit", "the page size", "Limit"},
        {"cursor", "the cursor from the previous page's `next`"}},
       {},
       {Code::E_CURSOR, Code::E_QUOTA, Code::E_UNAVAILABLE, Code::E_NO_VIEWS}}};
}

}  // namespace circula::node::api
