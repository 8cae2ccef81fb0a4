// POST /v1/history/entries: the log entries that contain given effects, so that a client can ask for their proofs.
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/json_text.h"
#include "ledger/format/subject_key.h"
#include "node/api/access.h"
#include "node/api/context.h"
#include "node/api/parameters.h"
#include "node/api/views.h"

namespace circula::node::api {
namespace {

namespace json = boost::json;
using ledger::Code;
using ledger::error;

std::string text_member(const json::value& object, std::string_view name) {
  const json::value* member = object.is_object() ? object.get_object().if_contains(name) : nullptr;
  return member != nullptr && member->is_string() ? std::string(member->get_string()) : std::string();
}

Answer locate_effects(const Backend& backend, const Request& request) {
  const auto body = ledger::parse_json(crypto::as_text(request.body));
  if (!body) return error(Code::E_REQUEST, body.error().detail, body.error().field);
  const json::value* effects = body->is_object() ? body->get_object().if_contains("effects") : nullptr;
  ledger::Error malformed = error(
      Code::E_REQUEST,
      UserMessage("effects must list at most {} objects with a subject key and a decimal seq", kLimitMax),
      "effects");
  if (effects == nullptr || !effects->is_array() || effects->get_array().size() > kLimitMax) return malformed;
  const Caller caller = Caller::of(backend, request.caller);
  const std::uint64_t final_size = backend.final_checkpoint().size;
  json::array entries;
  for (const json::value& effect : effects->get_array()) {
    const ledger::SubjectKey key = text_member(effect, "subject");
    const auto seq = crypto::u64_from_decimal(text_member(effect, "seq"));
    if (!seq || *seq == UINT64_MAX || !ledger::is_subject_key(key)) return malformed;
    if (!caller.may_read_subject(key)) return Caller::not_party();
    CIRCULA_TRY(const auto rows, backend.index().history(key, *seq, *seq + 1));
    if (rows.empty() || rows.front().log_index >= final_size)
      return error(Code::E_NOT_FOUND, UserMessage("{} has no final effect {}", key, *seq));
    entries.emplace_back(number_text(rows.front().log_index));
  }
  json::object answer;
  answer["entries"] = std::move(entries);
  return json_answer(answer);
}

}  // namespace

Routes history_entry_routes(const ContextPtr& context) {
  return {{Method::post,
           "/v1/history/entries",
           Visibility::party,
           {"locateEffects", "Find the log entries that contain the given effects", "LocatedEffects"},
           queued(
               context, ReadQueue::kScan,
               [context](const Request& r) { return locate_effects(context->backend, r); }, Reads::kFinal),
           {},
           RequestBody{"EffectsToLocate"},
           {Code::E_NOT_PARTY, Code::E_NOT_FOUND}}};
}

}  // namespace circula::node::api
