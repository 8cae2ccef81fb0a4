// GET /v1/exports: the yearly totals of exporters (docs/reference/api.md, "Subjects").
#include <algorithm>
#include <boost/json/array.hpp>

#include "crypto/try.h"
#include "node/api/parameters.h"
#include "node/api/subject_view.h"
#include "node/api/task_query.h"
#include "node/api/views.h"

namespace circula::node::api {
namespace {

// Skips any number of unreadable keys, because a cursor at one would reveal an exporter. There is at most one key per
// organisation and year.
ledger::Result<std::vector<ledger::SubjectKey>> readable_exports(const Backend& backend, const Caller& caller,
                                                                 std::string after, std::size_t limit) {
  constexpr std::size_t kKeysAtOnce = 1'000;
  const std::string prefix = supervises_members(caller) ? "exports/" : "exports/" + caller.oid() + "/";
  after = std::max(after, prefix);
  std::vector<ledger::SubjectKey> found;
  for (;;) {
    CIRCULA_TRY(const auto keys, backend.index().subjects(prefix, after, kKeysAtOnce));
    for (const ledger::SubjectKey& key : keys) {
      if (caller.may_read_subject(key)) found.push_back(key);
      if (found.size() == limit) return found;
    }
    if (keys.size() < kKeysAtOnce) return found;
    after = keys.back();
  }
}

Answer list_exports(const Backend& backend, const Request& request) {
  CIRCULA_TRY(const auto limit, limit_parameter(request));
  const std::string after = request.query_value("after").value_or("");
  if (!after.empty() && !after.starts_with("exports/"))
    return ledger::error(ledger::Code::E_CURSOR, "the cursor does not belong to this query", "after");
  CIRCULA_TRY(auto keys, readable_exports(backend, Caller::of(backend, request.caller), after, limit + 1));
  boost::json::object answer;
  if (keys.size() > limit) {
    keys.pop_back();
    answer["next"] = "/v1/exports?limit=" + std::to_string(limit) + "&after=" + keys.back();
  }
  boost::json::array& shown = answer["subjects"].emplace_array();
  for (const ledger::SubjectKey& key : keys) {
    CIRCULA_TRY(const auto subject, backend.subject(key));
    if (!subject) continue;
    boost::json::object view = subject_reference(backend, key);
    put_fields(view, backend, key, *subject);
    shown.push_back(std::move(view));
  }
  return json_answer(answer);
}

}  // namespace

Routes export_total_routes(const ContextPtr& context) {
  return {{Method::get,
           "/v1/exports",
           Visibility::party,
           {"listExports", "List the yearly totals of data exports", "Exports"},
           queued(context, ReadQueue::kScan,
                  [context](const Request& request) { return list_exports(context->backend, request); }),
           {{"limit", "the page size", "Limit"}, {"after", "the subject key after which to start"}},
           {},
           {ledger::Code::E_CURSOR}}};
}

}  // namespace circula::node::api
