// GET /v1/coverage and /v1/coverage/items: the adoption of standards and of Chief Data Officers
// (docs/reference/api.md, "Market").
#include <algorithm>
#include <array>
#include <boost/url/encode.hpp>
#include <boost/url/rfc/unreserved_chars.hpp>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "node/api/parameters.h"
#include "node/api/subject_view.h"
#include "node/api/views.h"
#include "node/views/coverage_rows.h"

namespace circula::node::api {
namespace {

using ledger::Code;
using ledger::error;
using views::CoverageFigure;

// In the order of CoverageFigure.
constexpr std::array<std::string_view, 4> kCoverageFigures{"claimed", "attested", "members", "with_cdo"};

ledger::Result<Bytes> coverage_cursor(const Request& request) {
  auto cursor = crypto::from_base64url(request.query_value("cursor").value_or(""));
  if (!cursor) return error(Code::E_CURSOR, "the cursor does not belong to this query", "cursor");
  return std::move(*cursor);
}

boost::json::array coverage_list(const views::CoverageTotals& totals, std::string_view name,
                                 std::initializer_list<CoverageFigure> figures) {
  boost::json::array list;
  for (const auto& [code, counts] : totals.by_code) {
    boost::json::object row{{name, code}};
    for (const CoverageFigure figure : figures)
      row[kCoverageFigures.at(static_cast<std::size_t>(figure))] =
          counts.contains(figure) ? counts.at(figure) : 0;
    list.push_back(std::move(row));
  }
  return list;
}

Answer get_coverage(const Backend& backend, const Request& request, const ledger::WriteBehind& rows) {
  CIRCULA_TRY(const auto limit, limit_parameter(request));
  CIRCULA_TRY(const auto cursor, coverage_cursor(request));
  const std::uint64_t now_ms = backend.status().ledger_time_ms;
  const auto now = static_cast<ledger::Seconds>(now_ms / 1000);
  CIRCULA_TRY(const auto standards, views::coverage_totals(rows, views::CoverageBy::kStandard,
                                                           std::string(crypto::as_text(cursor)), limit, now));
  CIRCULA_TRY(const auto provinces,
              views::coverage_totals(rows, views::CoverageBy::kProvince, {}, kLimitMax, now));
  boost::json::object answer;
  put_time(answer, "ledger_time", now_ms);
  answer["standards"] =
      coverage_list(standards, "standard", {CoverageFigure::kClaimed, CoverageFigure::kAttested});
  answer["provinces"] =
      coverage_list(provinces, "province", {CoverageFigure::kMembers, CoverageFigure::kWithCdo});
  if (!standards.next.empty())
    answer["next"] = "/v1/coverage?limit=" + std::to_string(limit) +
                     "&cursor=" + crypto::to_base64url(crypto::as_bytes(standards.next));
  return json_answer(answer);
}

Answer list_coverage_items(const Backend& backend, const Request& request, views::HeldViews& rows) {
  CIRCULA_TRY(const auto limit, limit_parameter(request));
  CIRCULA_TRY(const auto cursor, coverage_cursor(request));
  const std::string figure = request.query_value("figure").value_or("");
  const auto* known = std::ranges::find(kCoverageFigures, figure);
  if (known == kCoverageFigures.end())
    return error(Code::E_REQUEST, "the figure must be claimed, attested, members or with_cdo", "figure");
  const views::CoverageGroup group{request.query_value("of").value_or(""),
                                   static_cast<CoverageFigure>(known - kCoverageFigures.begin())};
  if (group.code.find('\0') != std::string::npos ||
      (group.code.empty() && group.figure < CoverageFigure::kMembers))
    return error(Code::E_REQUEST, "specify the code of a standard or a province", "of");
  const auto now = static_cast<ledger::Seconds>(backend.status().ledger_time_ms / 1000);
  CIRCULA_TRY(const auto items, views::coverage_items(rows, group, cursor, limit, now));
  rows.release();
  boost::json::object answer;
  boost::json::array& subjects = answer["subjects"].emplace_array();
  for (const ledger::SubjectKey& key : items.keys) {
    CIRCULA_TRY(const auto subject, backend.subject(key));
    if (!subject) continue;
    boost::json::object view = subject_reference(backend, key);
    put_fields(view, backend, key, *subject);
    CIRCULA_TRY(put_last(view, backend, key, *subject));
    subjects.push_back(std::move(view));
  }
  if (!items.next.empty())
    answer["next"] = "/v1/coverage/items?figure=" + figure +
                     "&of=" + boost::urls::encode(group.code, boost::urls::unreserved_chars) +
                     "&limit=" + std::to_string(limit) + "&cursor=" + crypto::to_base64url(items.next);
  return json_answer(answer);
}

}  // namespace

Routes coverage_routes(const ContextPtr& context) {
  const auto backend = std::cref(context->backend);
  return {
      {Method::get,
       "/v1/coverage",
       Visibility::public_,
       {"getCoverage", "Count claimed and attested standards, and Chief Data Officers by province",
        "Coverage"},
       when_followed(context, std::bind_front(get_coverage, backend)),
       {{"limit", "the number of standards per page", "Limit"},
        {"cursor", "the cursor from the previous page's `next`"}},
       {},
       {Code::E_CURSOR, Code::E_QUOTA, Code::E_UNAVAILABLE, Code::E_NO_VIEWS}},
      {Method::get,
       "/v1/coverage/items",
       Visibility::public_,
       {"listCoverageItems", "List the titles and organisations that a coverage figure counts", "Related"},
       when_followed(context, std::bind_front(list_coverage_items, backend)),
       {{"figure", "the figure to list", "CoverageFigure", true},
        {"of", "the code of the standard or province; empty for members without a region"},
        {"limit", "the page size", "Limit"},
        {"cursor", "the cursor from the previous page's `next`"}},
       {},
       {Code::E_CURSOR, Code::E_QUOTA, Code::E_UNAVAILABLE, Code::E_NO_VIEWS}}};
}

}  // namespace circula::node::api
