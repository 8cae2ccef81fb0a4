// GET /v1/related: what names an organisation or an object, the newest change first; and GET /v1/titles: assets and
// products, the newest first (docs/reference/api.md, "Subjects").
#include <fmt/core.h>
#include <algorithm>
#include <boost/algorithm/string/split.hpp>
#include <boost/json/array.hpp>
#include <boost/url/encode.hpp>
#include <boost/url/rfc/unreserved_chars.hpp>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/values/organisation_code.h"
#include "node/api/access.h"
#include "node/api/context.h"
#include "node/api/fields.h"
#include "node/api/parameters.h"
#include "node/api/registrars_work.h"
#include "node/api/subject_view.h"
#include "node/api/subscription_view.h"
#include "node/api/subscriptions.h"
#include "node/api/views.h"
#include "node/views/related_page.h"
#include "node/views/related_view.h"
#include "node/views/title_lists.h"

namespace circula::node::api {
namespace {

namespace json = boost::json;
using google::protobuf::FieldDescriptor;
using ledger::Code;
using ledger::error;
using ledger::SubjectKey;
using ledger::SubjectKind;

bool is_object(const FieldDescriptor& field, const std::string& value) {
  return field.type() == FieldDescriptor::TYPE_BYTES &&
         (value.size() == ledger::ShortId::kSize || value.size() == Digest::kSize);
}

std::set<views::Name> names_in_subject(const Backend& backend, const views::Change& change) {
  const SubjectKey& key = change.key;
  const ledger::Subject& subject = change.subject;
  std::set<views::Name> found;
  // The fields of a public subject or a contract name all its parties.
  if (subject.kind != SubjectKind::kContract && visibility_of(subject.kind) != Visibility::public_)
    found = parties_of_subject(backend, key);
  if (!change.parsed) change.parsed = subject_message(key, subject.fields);
  if (change.parsed) {
    each_string(*change.parsed, [&found](const FieldDescriptor& field, const std::string& value) {
      if (is_organisation(field, value) || is_object(field, value)) found.insert(value);
    });
  }
  for (std::size_t slash = key.find('/'); slash != SubjectKey::npos; slash = key.find('/', slash + 1)) {
    const std::string_view rest = std::string_view(key).substr(slash + 1);
    if (auto name = views::name_in_key(rest.substr(0, rest.find('/'))); !name.empty())
      found.insert(std::move(name));
  }
  return found;
}

struct TypedQuestion {
  views::RelatedQuestion asked;
  std::string target;  // of the request, without its cursor
};

// A cursor fits the question that it was made for.
Bytes mark_of(const TypedQuestion& question) {
  constexpr std::size_t kMarkBytes = 8;
  const Digest digest = crypto::sha256(question.target);
  return Bytes(digest.view().begin(), digest.view().begin() + kMarkBytes);
}

std::string cursor_after(const TypedQuestion& question, const views::RelatedPlace& place) {
  Bytes out = mark_of(question);
  crypto::put_u64be(out, place.before_end);
  crypto::put_bytes(out, place.key);
  return crypto::to_base64url(out);
}

ledger::Result<std::optional<views::RelatedPlace>> place_in_cursor(const Request& request,
                                                                   const TypedQuestion& question) {
  const auto written = request.query_value("cursor");
  if (!written) return std::optional<views::RelatedPlace>();
  const auto bytes = crypto::from_base64url(*written);
  const Bytes mark = mark_of(question);
  crypto::Reader in(bytes ? ByteView(*bytes) : ByteView());
  const bool fits = std::ranges::equal(in.bytes(mark.size()), mark);
  views::RelatedPlace place{in.u64be(), SubjectKey(crypto::as_text(in.bytes(in.remaining())))};
  if (!fits || !in.ok()) return error(Code::E_CURSOR, "the cursor does not belong to this query", "cursor");
  return std::optional(std::move(place));
}

constexpr std::size_t kNamedMax = 100;

// Sets the objects that `to` names, and returns its canonical form.
ledger::Result<std::string> read_named(const Backend& backend, const Caller& caller, const std::string& typed,
                                       views::RelatedQuestion& asked) {
  const std::size_t slash = typed.find('/');
  if (slash == std::string::npos || !ledger::find_kind(typed.substr(0, slash + 1)))
    return error(Code::E_REQUEST,
                 "\"to\" must be a subject key, such as org/91350211M000100Y43 or product/pd-…", "to");
  std::vector<std::string> ids;
  boost::split(ids, typed.substr(slash + 1), [](char one) { return one == ','; });
  const bool is_one_public_kind =
      asked.kinds.size() == 1 && visibility_of(asked.kinds.front()) == Visibility::public_;
  if (ids.size() > (is_one_public_kind ? kNamedMax : 1))
    return error(Code::E_REQUEST,
                 UserMessage("\"to\" takes up to {} ids with one public kind, and otherwise one", kNamedMax),
                 "to");
  std::string canonical;
  for (std::set<SubjectKey> seen; const std::string& id : ids) {
    CIRCULA_TRY(auto key, subject_key_in_path(backend, typed.substr(0, slash), id,
                                              std::bind_front(&Caller::may_read_subject, &caller)));
    if (!seen.insert(key).second) continue;
    const bool is_first = canonical.empty();
    canonical += is_first ? key : "," + key.substr(slash + 1);
    (is_first ? asked.to : asked.also_to.emplace_back()) = std::move(key);
  }
  return canonical;
}

ledger::Result<TypedQuestion> read_related_question(const Backend& backend, const Caller& caller,
                                                    const Request& request) {
  TypedQuestion question;
  CIRCULA_TRY(const auto limit, limit_parameter(request));
  question.asked.limit = limit;
  const std::string kind = request.query_value("kind").value_or("");
  CIRCULA_TRY(auto kinds, wanted_kinds(kind));
  question.asked.kinds = std::move(kinds);
  CIRCULA_TRY(const auto open, flag_parameter(request, "open"));
  question.asked.waits = open;
  CIRCULA_TRY(const auto to,
              read_named(backend, caller, request.query_value("to").value_or(""), question.asked));
  question.target = "/v1/related?to=" + boost::urls::encode(to, boost::urls::unreserved_chars) +
                    (kind.empty() ? "" : "&kind=" + kind) + (open ? "&open=1" : "") +
                    "&limit=" + std::to_string(limit);
  CIRCULA_TRY(auto after, place_in_cursor(request, question));
  question.asked.after = std::move(after);
  return question;
}

Answer related(Context& context, const Request& request, views::HeldViews& rows) {
  const Backend& backend = context.backend;
  const Caller caller = Caller::of(backend, request.caller);
  CIRCULA_TRY(const auto question, read_related_question(backend, caller, request));
  const bool supervises = caller.reads_everything() || caller.is_exchange() || caller.is_regulator_in_part();
  const auto page = views::related_page(
      rows, question.asked,
      {caller.oid(), supervises, [&caller](const SubjectKey& key) { return caller.may_read_subject(key); },
       looks_after(backend, caller)});
  if (!page) return page.error();
  rows.release();
  json::object answer;
  json::array& shown = answer["subjects"].emplace_array();
  SubscriptionReader subscriptions(backend, caller, monthly_contracts(context.followed));
  for (const views::RelatedPlace& place : page->places) {
    CIRCULA_TRY(const auto subject, backend.subject(place.key));
    if (!subject) continue;
    json::object view = subject_reference(backend, place.key);
    put_fields(view, backend, place.key, *subject);
    CIRCULA_TRY(put_last(view, backend, place.key, *subject));
    CIRCULA_TRY(subscriptions.put(view, place.key));
    shown.push_back(std::move(view));
  }
  if (page->end) answer["next"] = question.target + "&cursor=" + cursor_after(question, *page->end);
  return json_answer(answer);
}

// Its cursors fit any limit, so that a client can follow a short first page with long ones.
ledger::Result<TypedQuestion> read_titles_question(const Request& request, const std::string& holder) {
  TypedQuestion question;
  if (request.query.contains("holder") && !ledger::check_oid(holder))
    return error(Code::E_REQUEST, "\"holder\" must be an organisation code", "holder");
  question.asked.list = views::titles_of(holder);
  const std::string kind = request.query_value("kind").value_or("");
  if (kind.empty() || kind == "asset") question.asked.kinds.push_back(SubjectKind::kAsset);
  if (kind.empty() || kind == "product") question.asked.kinds.push_back(SubjectKind::kProduct);
  if (question.asked.kinds.empty())
    return error(Code::E_REQUEST, "the kind must be asset or product", "kind");
  question.target = "/v1/titles?" + (holder.empty() ? "" : "holder=" + holder + "&") +
                    (kind.empty() ? "" : "kind=" + kind + "&");
  CIRCULA_TRY(question.asked.limit, limit_parameter(request));
  CIRCULA_TRY(question.asked.after, place_in_cursor(request, question));
  return question;
}

ledger::Result<json::array> rights_held(const Backend& backend, const SubjectKey& title,
                                        const std::string& holder) {
  json::array rights;
  for (const char letter : {'H', 'U', 'O'}) {
    const SubjectKey key = ledger::right_key(title.substr(title.find('/') + 1), letter);
    CIRCULA_TRY(const auto subject, backend.subject(key));
    ledger::proto::RightState right;
    if (!subject || !right.ParseFromString(subject->fields) ||
        std::ranges::count(right.holders(), holder, &ledger::proto::Holder::oid) == 0)
      continue;
    put_fields(rights.emplace_back(subject_reference(backend, key)).as_object(), backend, key, *subject);
  }
  return rights;
}

Answer list_titles(const Backend& backend, const Request& request, views::HeldViews& rows) {
  const std::string holder = request.query_value("holder").value_or("");
  CIRCULA_TRY(const auto question, read_titles_question(request, holder));
  CIRCULA_TRY(const auto page, views::related_page(rows, question.asked,
                                                   {{}, false, [](const SubjectKey&) { return true; }, {}}));
  rows.release();
  json::object answer;
  json::array& shown = answer["subjects"].emplace_array();
  for (const views::RelatedPlace& place : page.places) {
    CIRCULA_TRY(const auto subject, backend.subject(place.key));
    if (!subject) continue;
    json::object view = subject_reference(backend, place.key);
    put_fields(view, backend, place.key, *subject);
    if (!holder.empty()) {
      CIRCULA_TRY(view["rights"], rights_held(backend, place.key, holder));
    }
    shown.push_back(std::move(view));
  }
  if (page.end)
    answer["next"] = fmt::format("{}limit={}&cursor={}", question.target, question.asked.limit,
                                 cursor_after(question, *page.end));
  return json_answer(answer);
}

}  // namespace

std::unique_ptr<views::View> related_view(const Backend& backend) {
  return std::make_unique<views::RelatedView>(
      views::RelatedView::Seams{[&backend](const SubjectKey& key) { return backend.subject(key); },
                                std::bind_front(names_in_subject, std::cref(backend))});
}

Routes related_routes(const ContextPtr& context) {
  return {{Method::get,
           "/v1/related",
           Visibility::public_,
           {"listRelated",
            "List the subjects that refer to an organisation or object, the most recently changed first",
            "Related"},
           when_followed(context, std::bind_front(related, std::ref(*context))),
           {{"to",
             "the key of the organisation or object: org/ with a code, or asset/, product/ or listing/ with "
             "an id. If `kind` is one public kind, the key may have up to 100 comma-separated ids",
             "", true},
            {"kind", "comma-separated kinds of the subjects to list (default: all)"},
            {"open", "1: list only open subjects, which await a further step", "YesOrNo"},
            {"limit", "the page size", "Limit"},
            {"cursor", "the cursor from the previous page's `next`"}},
           {},
           {Code::E_CURSOR, Code::E_QUOTA, Code::E_UNAVAILABLE, Code::E_NO_VIEWS}},
          {Method::get,
           "/v1/titles",
           Visibility::public_,
           {"listTitles", "List assets and products, the newest registration first", "Titles"},
           when_followed(context, std::bind_front(list_titles, std::cref(context->backend))),
           {{"holder",
             "an organisation's code: list only the titles in which it holds a share, and its applications "
             "without a certificate"},
            {"kind", "asset or product (default: both)"},
            {"limit", "the page size", "Limit"},
            {"cursor", "the cursor from the previous page's `next`"}},
           {},
           {Code::E_CURSOR, Code::E_QUOTA, Code::E_UNAVAILABLE, Code::E_NO_VIEWS}}};
}

}  // namespace circula::node::api
