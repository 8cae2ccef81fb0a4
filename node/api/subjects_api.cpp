// GET /v1/subjects/..., /v1/history/... and /v1/lines/...: what there is, and what happened to it (docs/reference/api.md,
// "Subjects").
#include <fmt/core.h>

#include <array>
#include <set>
#include <span>
#include <sstream>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "node/api/access.h"
#include "node/api/bank_movements.h"
#include "node/api/context.h"
#include "node/api/parameters.h"
#include "node/api/readable.h"
#include "node/api/subject_view.h"
#include "node/api/subscription_view.h"
#include "node/api/subscriptions.h"
#include "node/api/views.h"
#include "node/openapi/message_schemas.h"

namespace circula::node::api {
namespace {

namespace json = boost::json;
using ledger::Code;
using ledger::error;
using ledger::Subject;
using ledger::SubjectKey;

// A subject that this caller may read.
struct FoundSubject {
  SubjectKey key;
  Subject subject;
};

ledger::Result<FoundSubject> readable(const Backend& backend, std::string_view kind, const Request& request) {
  auto key = readable_key(backend, kind, request);
  if (!key) return key.error();
  auto subject = backend.subject(*key);
  if (!subject) return subject.error();
  if (!*subject) return error(Code::E_NOT_FOUND, UserMessage("there is no {}", *key));
  return FoundSubject{std::move(*key), std::move(**subject)};
}

Answer show(Context& context, std::string_view kind, const Request& request) {
  const Backend& backend = context.backend;
  auto found = readable(backend, kind, request);
  if (!found) return found.error();
  json::object view = subject_reference(backend, found->key);
  put_fields(view, backend, found->key, found->subject);
  const Caller caller = Caller::of(backend, request.caller);
  CIRCULA_TRY(SubscriptionReader(backend, caller, monthly_contracts(context.followed)).put(view, found->key));
  view["history_root"] = hex_text(found->subject.history.root().view());
  view["value"] = base64url_text(found->subject.value());
  if (auto put = put_last(view, backend, found->key, found->subject); !put) return put.error();
  view["history"] = "/v1/history/" + found->key;
  view["proof"] = "/v1/proofs/" + found->key;
  return json_answer(view);
}

// Which rows of a history an answer is about; a cursor carries all of it, so that pages fit together however
// far the log grows between them.
struct Span {
  std::uint64_t begin = 0, end = 0;  // seqs
  std::uint64_t version = 0;         // rows at the point asked for
  std::uint64_t log_size = 0;
  std::uint64_t at = 0;  // rows of the span that were given before
  bool descending = false;
};

std::string key_mark(const SubjectKey& key) {
  constexpr std::size_t kMarkCharacters = 16;
  return crypto::to_hex(crypto::sha256(key).view()).substr(0, kMarkCharacters);
}

std::string write_cursor(const SubjectKey& key, const Span& span) {
  Bytes out;
  crypto::put_bytes(out, key_mark(key));
  for (const std::uint64_t number : {span.begin, span.end, span.version, span.log_size, span.at}) {
    crypto::put_u64be(out, number);
  }
  crypto::put_u8(out, span.descending ? 1 : 0);
  return crypto::to_base64url(out);
}

ledger::Result<Span> read_cursor(const Request& request, const SubjectKey& key, std::uint64_t count) {
  for (const std::string name : {"from", "to", "at", "order"}) {
    if (request.query.contains(name)) {
      return error(Code::E_REQUEST, UserMessage("\"{}\" cannot be combined with a cursor", name), name);
    }
  }
  ledger::Error stale = error(Code::E_CURSOR, "the cursor does not belong to this query", "cursor");
  const auto bytes = crypto::from_base64url(request.query.at("cursor"));
  if (!bytes) return stale;
  crypto::Reader in(*bytes);
  const std::string mark(crypto::as_text(in.bytes(key_mark(key).size())));
  Span span;
  for (std::uint64_t* number : {&span.begin, &span.end, &span.version, &span.log_size, &span.at}) {
    *number = in.u64be();
  }
  span.descending = in.u8() == 1;
  const bool fits = span.begin <= span.end && span.end <= span.version && span.at <= span.end - span.begin;
  if (!in.finish("cursor") || mark != key_mark(key) || !fits) return stale;
  if (span.version > count)
    return error(Code::E_UNAVAILABLE, "this node is behind the node that issued the cursor", "cursor");
  return span;
}

ledger::Result<Span> read_span(const Backend& backend, const Request& request, const FoundSubject& found) {
  const std::uint64_t count = found.subject.count();
  if (request.query.contains("cursor")) return read_cursor(request, found.key, count);
  Span span;
  const std::string order = request.query_value("order").value_or("asc");
  if (order != "asc" && order != "desc") return error(Code::E_REQUEST, "order must be asc or desc", "order");
  span.descending = order == "desc";
  const std::uint64_t final_size = backend.final_checkpoint().size;
  auto at = point_parameter(backend, request, "at", PointSense::kAt, final_size);
  if (!at) return at.error();
  span.log_size = std::min(*at, final_size);
  auto from = point_parameter(backend, request, "from", PointSense::kBound, span.log_size);
  if (!from) return from.error();
  auto to = point_parameter(backend, request, "to", PointSense::kBound, span.log_size);
  if (!to) return to.error();
  const auto rows_below = [&](std::uint64_t size) {
    return backend.index().history_size_at(found.key, count, std::min(size, span.log_size));
  };
  auto version = rows_below(span.log_size);
  if (!version) return version.error();
  auto begin = rows_below(request.query.contains("from") ? *from : 0);
  if (!begin) return begin.error();
  auto end = rows_below(*to);
  if (!end) return end.error();
  span.version = *version;
  span.begin = std::min(*begin, *end);
  span.end = *end;
  return span;
}

json::object row_view(const Backend& backend, const ledger::HistoryRow& row) {
  json::object view;
  put_effect(view, backend, row.effect);
  view["seq"] = number_text(row.seq);
  view["index"] = number_text(row.log_index);
  const auto indexed = backend.index().entry(row.log_index);
  if (!indexed || !*indexed) return view;
  view["height"] = number_text((*indexed)->height());
  put_time(view, "time", block_time(backend, (*indexed)->height()));
  const auto entry = ledger::decode_entry(crypto::as_bytes((*indexed)->entry()));
  if (!entry) return view;
  view["source"] = std::holds_alternative<ledger::DueEntry>(*entry) ? "due" : "genesis";
  if (const auto* record = std::get_if<ledger::RecordEntry>(&*entry)) {
    view["source"] = "record";
    view["record"] = hex_text(record->record_id.view());
    view["envelope"] = hex_text(record->envelope_id.view());
  }
  return view;
}

using HistoryRows = std::span<const ledger::HistoryRow>;

ledger::Result<json::array> whole_rows(const Backend& backend, HistoryRows rows) {
  json::array shown;
  for (const ledger::HistoryRow& row : rows) shown.push_back(row_view(backend, row));
  return shown;
}

ledger::Result<ledger::proto::IndexedBlock> block_of_entry(const ledger::LogIndex& index,
                                                           std::uint64_t number) {
  const ledger::Error none = error(Code::E_STORAGE_CORRUPT, "index/ lacks the block of an entry");
  const auto entry = index.entry(number);
  if (!entry || !*entry) return entry ? none : entry.error();
  auto block = index.block((*entry)->height());
  if (!block || !*block) return block ? none : block.error();
  return std::move(**block);
}

// What a statement needs of its thousands of rows.
ledger::Result<json::array> bare_rows(const Backend& backend, HistoryRows rows) {
  json::array shown;
  ledger::proto::IndexedBlock block;
  for (const ledger::HistoryRow& row : rows) {
    if (row.log_index < block.first() || row.log_index >= block.size_after()) {
      auto next = block_of_entry(backend.index(), row.log_index);
      if (!next) return next.error();
      block = std::move(*next);
    }
    shown.push_back(json::object{{"seq", number_text(row.seq)},
                                 {"index", number_text(row.log_index)},
                                 {"time_ms", number_text(block.time_ms())},
                                 {"bytes", base64url_text(row.effect)}});
  }
  return shown;
}

struct HistoryForm {
  std::string_view path;
  ledger::Result<json::array> (*rows)(const Backend&, HistoryRows);
  std::string_view key_prefix = {};  // of the subjects that have this form
};
constexpr HistoryForm kWhole{"/v1/history/", whole_rows};
constexpr HistoryForm kLines{"/v1/lines/", bare_rows};
constexpr HistoryForm kMovements{"/v1/movements/", bank_movements, "account/bank/"};

Answer history(const Context& context, const HistoryForm& form, std::string_view kind,
               const Request& request) {
  const Backend& backend = context.backend;
  auto limit = limit_parameter(request);
  if (!limit) return limit.error();
  auto found = readable(backend, kind, request);
  if (!found) return found.error();
  if (!found->key.starts_with(form.key_prefix))
    return error(Code::E_REQUEST, UserMessage("this route requires a subject below {}", form.key_prefix),
                 "id");
  auto span = read_span(backend, request, *found);
  if (!span) return span.error();
  const std::uint64_t count = std::min<std::uint64_t>(*limit, span->end - span->begin - span->at);
  const std::uint64_t first = span->descending ? span->end - span->at - count : span->begin + span->at;
  auto rows = backend.index().history(found->key, first, first + count);
  if (!rows) return rows.error();
  if (span->descending) std::reverse(rows->begin(), rows->end());

  json::object view = subject_reference(backend, found->key);
  view["version"] = number_text(span->version);
  view["begin"] = number_text(span->begin);
  view["end"] = number_text(span->end);
  view["log_size"] = number_text(span->log_size);
  auto shown = form.rows(backend, *rows);
  if (!shown) return shown.error();
  view["rows"] = std::move(*shown);
  span->at += count;
  if (span->at < span->end - span->begin) {
    view["next"] = std::string(form.path) + found->key + "?limit=" + std::to_string(*limit) +
                   "&cursor=" + write_cursor(found->key, *span);
  }
  return json_answer(view);
}

constexpr int kListedIdsMax = 100;

struct Listed {
  SubjectKey key;
  std::optional<Subject> subject;
};

// Keys alone come from index/, which is much cheaper than reading their subjects.
ledger::Result<std::vector<Listed>> read_page(const Backend& backend, std::string_view prefix,
                                              std::string_view after, std::size_t limit, bool with_fields) {
  std::vector<Listed> page;
  if (with_fields) {
    auto subjects = backend.subjects(prefix, after, limit);
    if (!subjects) return subjects.error();
    for (auto& [key, subject] : *subjects) page.push_back({key, std::move(subject)});
  } else {
    auto keys = backend.index().subjects(prefix, after, limit);
    if (!keys) return keys.error();
    for (SubjectKey& key : *keys) page.push_back({std::move(key), std::nullopt});
  }
  return page;
}

// The subjects with the given comma-separated ids, omitting those that do not exist or that the caller may not read.
ledger::Result<std::vector<Listed>> read_by_ids(const Backend& backend, const Caller& caller,
                                                const Request& request, std::string_view prefix) {
  const std::string_view kind = prefix.substr(0, prefix.find('/'));
  if (prefix.size() != kind.size() + 1 || request.query.contains("after") || request.query.contains("limit"))
    return error(Code::E_REQUEST,
                 "with ids, prefix must be a kind alone, such as asset/, and after and limit must be omitted",
                 "ids");
  const std::string& ids = request.query.at("ids");
  if (std::ranges::count(ids, ',') >= kListedIdsMax)
    return error(Code::E_REQUEST, UserMessage("ids takes at most {} ids", kListedIdsMax), "ids");
  const Readable is_readable = std::bind_front(&Caller::may_read_subject, &caller);
  std::set<SubjectKey> keys;
  std::istringstream list(ids);
  for (std::string id; std::getline(list, id, ',');) {
    auto key = subject_key_in_path(backend, kind, id, is_readable);
    if (!key && key.error().code != Code::E_NOT_FOUND)
      return error(key.error().code, key.error().detail, "ids");
    if (key && is_readable(*key)) keys.insert(std::move(*key));
  }
  std::vector<Listed> found;
  for (const SubjectKey& key : keys) {
    CIRCULA_TRY(auto subject, backend.subject(key));
    if (subject) found.push_back({key, std::move(subject)});
  }
  return found;
}

// Of public kinds to anybody; of every kind, to regulators, auditors and who runs a node, what they may
// read.
Answer list(const Context& context, const Request& request, const std::string& path, bool any_kind) {
  const Backend& backend = context.backend;
  const Caller caller = Caller::of(backend, request.caller);
  if (any_kind && !caller.reads_everything() && !caller.runs_node()) return Caller::not_party();
  auto limit = limit_parameter(request);
  if (!limit) return limit.error();
  auto with_fields = flag_parameter(request, "view");
  if (!with_fields) return with_fields.error();
  const std::string wanted = request.query_value("prefix").value_or("");
  const auto kind = ledger::find_kind(wanted);
  const bool has_ids = !any_kind && request.query.contains("ids");
  const bool is_for_parties =
      has_ids && kind && visibility_of(*kind) == Visibility::party && !caller.oid().empty();
  // A trade certificate is for whoever has its number: a list of them is everybody's turnover.
  const bool open =
      kind &&
      (any_kind || is_for_parties ||
       (visibility_of(*kind) == Visibility::public_ && *kind != ledger::SubjectKind::kTradeCertificate));
  if (!open || wanted.find('/') == std::string::npos) {
    return error(Code::E_REQUEST,
                 any_kind ? "prefix must begin with a subject kind, such as event/ or account/"
                          : "prefix must begin with a public subject kind, such as asset/ or org/",
                 "prefix");
  }
  const KeyPrefix prefix = key_prefix(wanted);
  std::string after = request.query_value("after").value_or("");
  if (!after.empty()) {
    // As people may write it: "asset/as-…" stands elsewhere in the order of the keys than "asset/0a1b…".
    const std::size_t slash = std::min(after.find('/'), after.size() - 1);
    const auto key = subject_key_in_path(backend, after.substr(0, slash), after.substr(slash + 1), {});
    if (!key || !key->starts_with(prefix.stored))
      return error(Code::E_CURSOR, "after must be a subject key that begins with the prefix", "after");
    after = *key;
  }
  auto page = has_ids ? read_by_ids(backend, caller, request, wanted)
                      : read_page(backend, prefix.stored, after, *limit + 1, *with_fields);
  if (!page) return page.error();
  const bool more = !has_ids && page->size() > *limit;
  if (more) page->pop_back();
  json::array shown;
  for (const auto& [key, subject] : *page) {
    if (any_kind && !caller.may_read_subject(key)) continue;
    if (!prefix.shown.empty() && !display_id(backend, key).starts_with(prefix.shown)) continue;
    json::object view = subject_reference(backend, key);
    view["href"] = "/v1/subjects/" + key;
    if (*with_fields) put_fields(view, backend, key, *subject);
    shown.push_back(std::move(view));
  }
  json::object answer{{"subjects", std::move(shown)}};
  if (more) {
    answer["next"] = path + "?prefix=" + wanted + "&after=" + page->back().key +
                     "&limit=" + std::to_string(*limit) + (*with_fields ? "&view=1" : "");
  }
  return json_answer(answer);
}

Handler public_list_handler(const ContextPtr& context) {
  const Answering answer = [context](const Request& r) { return list(*context, r, "/v1/subjects", false); };
  const Handler directory = queued(context, ReadQueue::kDirectory, answer);
  const Handler scan = queued(context, ReadQueue::kScan, answer);
  return [directory, scan](const Request& request, const Respond& respond) {
    const auto kind = ledger::find_kind(request.query_value("prefix").value_or(""));
    const bool is_directory = kind == ledger::SubjectKind::kOrg || kind == ledger::SubjectKind::kKey;
    (is_directory ? directory : scan)(request, respond);
  };
}

const std::vector<QueryParameter>& history_query() {
  static const std::vector<QueryParameter> query = {
      {"from", "start of the period, inclusive: a log size, height:N, a date or a time"},
      {"to", "end of the period, exclusive: a log size, height:N, a date or a time"},
      {"at", "return the history as of this log size, height:N, date or time; a height or time is inclusive"},
      {"order", "asc for oldest first (default), or desc for newest first", "Sorting"},
      {"limit", "the page size", "Limit"},
      {"cursor", "the cursor from the previous page's `next`"}};
  return query;
}

std::vector<QueryParameter> list_query(const std::string& kind) {
  return {{"prefix", "the key prefix: " + kind + ", a slash and, optionally, the start of an id", "", true},
          {"after", "the subject key after which to start"},
          {"limit", "the page size", "Limit"},
          {"view", "1: include each subject's fields", "YesOrNo"}};
}

}  // namespace

Routes subject_routes(const ContextPtr& context) {
  Routes routes;
  std::vector<QueryParameter> public_query = list_query("a public kind");
  public_query.push_back(
      {"ids",
       fmt::format(
           "up to {} comma-separated ids to select; with a session, `prefix` may also be a private kind",
           kListedIdsMax)});
  routes.push_back({Method::get,
                    "/v1/subjects",
                    Visibility::public_,
                    {"listSubjects", "List public subjects in order of key", "Subjects"},
                    public_list_handler(context),
                    std::move(public_query),
                    {},
                    {Code::E_CURSOR}});
  routes.push_back({Method::get,
                    "/v1/state",
                    Visibility::regulator,
                    {"listState", "List subjects of any kind in order of key", "Subjects"},
                    queued(context, ReadQueue::kScan,
                           [context](const Request& r) { return list(*context, r, "/v1/state", true); }),
                    list_query("a kind"),
                    {},
                    {Code::E_CURSOR}});
  for (const ledger::SubjectKindRow& kind : ledger::subject_kinds()) {
    const std::string name(kind.prefix), title = openapi::camel_case(name);
    // getPolicy returns the trust policy.
    const std::string getter =
        kind.kind == ledger::SubjectKind::kPolicy ? "getApprovalPolicy" : "get" + title;
    const Visibility visibility = visibility_of(kind.kind);
    std::vector<Code> errors = {Code::E_NOT_FOUND};
    if (visibility != Visibility::public_) errors.push_back(Code::E_NOT_PARTY);
    routes.push_back(
        {Method::get,
         "/v1/subjects/" + name + "/{id*}",
         visibility,
         {getter, "Get the current value of a subject of kind " + name, openapi::subject_schema(name)},
         queued(context, ReadQueue::kLookup,
                [context, name](const Request& r) { return show(*context, name, r); }),
         {},
         {},
         errors});
    // The set of spent ids has no history rows (ledger/state/log_index.h).
    if (kind.kind == ledger::SubjectKind::kReplay) continue;
    errors.push_back(Code::E_CURSOR);
    const auto add = [&](const HistoryForm& form, Operation operation) {
      const auto answer = [context, form, name](const Request& r) {
        return history(*context, form, name, r);
      };
      routes.push_back({Method::get,
                        std::string(form.path) + name + "/{id*}",
                        visibility,
                        std::move(operation),
                        queued(context, ReadQueue::kScan, answer, Reads::kFinal),
                        history_query(),
                        {},
                        errors});
    };
    add(kWhole, {"get" + title + "History", "Get the history of a subject of kind " + name, "History"});
    if (kind.kind == ledger::SubjectKind::kAccount || kind.kind == ledger::SubjectKind::kIncome)
      add(kLines,
          {"get" + title + "Lines",
           "Get the history of an account or income with only the fields that a statement needs", "Lines"});
    if (kind.kind == ledger::SubjectKind::kAccount)
      add(kMovements,
          {"getBankMovements", "List the postings of an exchange's bank account, with their value dates",
           "BankMovements"});
  }
  return routes;
}

}  // namespace circula::node::api
