#include "cli/proofs/title_records.h"

#include <algorithm>
#include <array>
#include <boost/json.hpp>

#include "cli/proofs/title_freezes.h"
#include "client/text/json_fields.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/message_view.h"

namespace circula::cli {
namespace {

namespace json = boost::json;

// The public effects of other events already name the organisation that acted.
constexpr std::array kSignedEvents{"transferred",     "surrendered",     "seized",  "enforced",    "pledged",
                                   "pledge_released", "pledge_enforced", "revoked", "deregistered"};
constexpr std::array kDecidedByAuthor{"pledge_released", "pledge_enforced", "revoked", "deregistered"};

json::object body_of(const ledger::proto::Record& record) {
  return object_at(ledger::body_view(record.type(), record.version(), crypto::as_bytes(record.body())),
                   "fields");
}

// The fields of the entry's first disclosed effect on a subject whose key has this prefix.
json::object effect_on(const ledger::ProvenEntry& entry, std::string_view prefix) {
  for (const ledger::Receipt::Effect& effect : entry.effects) {
    if (effect.subject.starts_with(prefix)) return object_at(ledger::effect_view(effect.effect), "fields");
  }
  return {};
}

Result<std::string> key_owner(HistorySource& source, const std::string& key) {
  CIRCULA_TRY(const auto* history, source.history("key/" + crypto::to_hex(crypto::as_bytes(key))));
  return text_at(history->first(), "oid");
}

// Lists each organisation once. Returns the author's.
Result<std::string> add_signers(HistorySource& source, const ledger::proto::Record& record,
                                json::object& facts) {
  if (!facts.contains("signers")) facts["signers"].emplace_array();
  std::vector<std::string> keys{record.author()};
  keys.insert(keys.end(), record.signers().begin(), record.signers().end());
  for (const std::string& key : keys) {
    CIRCULA_TRY(const auto oid, key_owner(source, key));
    json::array& signers = facts["signers"].get_array();
    if (std::ranges::count(signers, json::value(oid)) == 0) signers.emplace_back(oid);
  }
  if (!record.on_behalf().empty()) facts["on_behalf"] = record.on_behalf();
  return key_owner(source, record.author());
}

void add_terms(const json::object& body, StoryEvent& event) {
  if (const json::object& transfer = object_at(body, "transfer"); event.kind == "transferred") {
    event.facts["price_minor"] = "0";  // a record omits it
    copy_fact(event.facts, "price_minor", transfer, "price_minor");
    copy_fact(event.facts, "currency", transfer, "currency");
    copy_fact(event.facts, "contract", transfer, "contract");
  } else if (const json::object& open = object_at(body, "open"); event.kind == "pledged") {
    for (const char* name : {"secured_minor", "currency"}) copy_fact(event.facts, name, open, name);
  } else if (event.kind.starts_with("pledge_")) {
    for (const char* operation : {"release", "enforce"})
      copy_fact(event.facts, "document", object_at(object_at(body, operation), "document"), "digest");
  }
}

// A request that the registrar answers later has the terms, and the signatures of the parties.
Result<void> add_records(HistorySource& source, const std::map<std::string, std::uint64_t>& requests,
                         const TitleStory& story, StoryEvent& event) {
  const ledger::ProvenEntry& entry = story.entries.at(event.entry);
  json::object body = entry.record ? body_of(*entry.record) : json::object();
  const auto answered = requests.find(text_at(object_at(body, "answer"), "title_request"));
  const ledger::ProvenEntry* request =
      answered == requests.end() ? nullptr : &story.entries.at(answered->second);
  if (request != nullptr && request->record) {
    event.facts["request_record"] = crypto::to_hex(request->record_id.value().view());
    CIRCULA_TRY(add_signers(source, *request->record, event.facts));
    body = body_of(*request->record);
  }
  if (entry.record) {
    CIRCULA_TRY(const auto author, add_signers(source, *entry.record, event.facts));
    if (std::ranges::count(kDecidedByAuthor, event.kind) > 0) event.facts.emplace("by", author);
  }
  const auto& terms = request != nullptr ? request->record : entry.record;
  if (terms) add_terms(body, event);
  if (entry.record_id && (!terms || !entry.record)) event.facts["undisclosed"] = true;
  return {};
}

}  // namespace

Result<void> add_private_facts(HistorySource& source, const std::map<std::string, std::uint64_t>& requests,
                               TitleStory& story) {
  for (StoryEvent& event : story.events) {
    const ledger::ProvenEntry& entry = story.entries.at(event.entry);
    if (entry.record_id) event.facts["record"] = crypto::to_hex(entry.record_id->view());
    if (event.kind == "requested" || event.kind == "seized") {
      // A seizure after a notice period has no record.
      const json::object fields =
          effect_on(entry, event.kind == "seized" ? "seizure/" : key_of("title_request", event.id));
      for (const char* name : {"by", "registrar", "answer_by_s"}) copy_fact(event.facts, name, fields, name);
      copy_fact(event.facts, "by", fields, "regulator");
      copy_fact(event.facts, "document", object_at(object_at(fields, "seize"), "document"), "digest");
      if (fields.empty()) event.facts["undisclosed"] = true;
    }
    if (std::ranges::count(kSignedEvents, event.kind) == 0) continue;
    CIRCULA_TRY(add_records(source, requests, story, event));
  }
  return {};
}

}  // namespace circula::cli
