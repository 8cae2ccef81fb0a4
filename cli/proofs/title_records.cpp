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
constexpr std::array<std::string_view, 9> kSignedEvents{"transferred",     "surrendered", "seized",
                                                        "enforced",        "pledged",     "pledge_released",
                                                        "pledge_enforced", "revoked",     "deregistered"};
constexpr std::array<std::string_view, 4> kDecidedByAuthor{"pledge_released", "pledge_enforced", "revoked",
                                                           "deregistered"};

json::object body_of(const ledger::proto::Record& record) {
  json::object view = ledger::body_view(record.type(), record.version(), crypto::as_bytes(record.body()));
  json::object* fields = view["fields"].if_object();
  return fields == nullptr ? json::object() : std::move(*fields);
}

// The fields of the entry's first disclosed effect on a subject whose key has this prefix.
json::object effect_on(const ledger::ProvenEntry& entry, std::string_view prefix) {
  for (const ledger::Receipt::Effect& effect : entry.effects) {
    if (effect.subject.starts_with(prefix)) return object_at(ledger::effect_view(effect.effect), "fields");
  }
  return {};
}

class KeyOwners {
 public:
  explicit KeyOwners(HistorySource& source) : source_(source) {}

  // Valid as long as this object.
  Result<std::string_view> of(const std::string& key) {
    if (const auto known = owners_.find(key); known != owners_.end()) return std::string_view(known->second);
    CIRCULA_TRY(const auto* history, source_.history("key/" + crypto::to_hex(crypto::as_bytes(key))));
    return std::string_view(owners_[key] = text_at(history->first(), "oid"));
  }

 private:
  HistorySource& source_;
  std::map<std::string, std::string> owners_;
};

// Lists each organisation once. Returns the author's.
Result<std::string_view> add_signers(KeyOwners& owners, const ledger::proto::Record& record,
                                     json::object& facts) {
  json::array& signers = facts.emplace("signers", json::array()).first->value().get_array();
  signers.reserve(signers.size() + 1 + static_cast<std::size_t>(record.signers_size()));
  for (int at = -1; at < record.signers_size(); ++at) {
    CIRCULA_TRY(const auto oid, owners.of(at < 0 ? record.author() : record.signers(at)));
    const auto is_listed = [oid](const json::value& signer) { return signer.get_string() == oid; };
    if (std::ranges::none_of(signers, is_listed)) signers.emplace_back(oid);
  }
  if (!record.on_behalf().empty()) facts["on_behalf"] = record.on_behalf();
  return owners.of(record.author());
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
Result<void> add_records(KeyOwners& owners, const std::map<std::string, std::uint64_t>& requests,
                         const TitleStory& story, StoryEvent& event) {
  const ledger::ProvenEntry& entry = story.entries.at(event.entry);
  json::object body = entry.record ? body_of(*entry.record) : json::object();
  const auto answered = requests.find(text_at(object_at(body, "answer"), "title_request"));
  const ledger::ProvenEntry* request =
      answered == requests.end() ? nullptr : &story.entries.at(answered->second);
  if (request != nullptr && request->record) {
    event.facts["request_record"] = crypto::to_hex(request->record_id.value().view());
    CIRCULA_TRY(add_signers(owners, *request->record, event.facts));
    body = body_of(*request->record);
  }
  if (entry.record) {
    CIRCULA_TRY(const auto author, add_signers(owners, *entry.record, event.facts));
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
  KeyOwners owners(source);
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
    CIRCULA_TRY(add_records(owners, requests, story, event));
  }
  return {};
}

}  // namespace circula::cli
