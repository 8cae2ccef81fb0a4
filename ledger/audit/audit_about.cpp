#include "ledger/audit/audit_about.h"

#include <fmt/core.h>

#include <algorithm>
#include <boost/json.hpp>
#include <set>

#include "crypto/encoding.h"
#include "ledger/members/identity.h"
#include "ledger/message_view.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/object_id.h"
#include "ledger/values/organisation_code.h"

namespace circula::ledger {
namespace {

namespace json = boost::json;

// What a body names, in the order in which it does.
struct Named {
  std::vector<std::string> objects;
  std::vector<std::string> organisations;
  std::vector<std::int64_t> amounts_minor;
  std::string currency;
};

void add_once(std::vector<std::string>& list, std::string text) {
  if (std::ranges::find(list, text) == list.end()) list.push_back(std::move(text));
}

void look(const json::value& value, std::string_view field, Named& named) {
  if (const auto* object = value.if_object()) {
    for (const auto& [key, item] : *object) look(item, key, named);
  } else if (const auto* list = value.if_array()) {
    for (const json::value& item : *list) look(item, field, named);
  } else if (value.is_string()) {
    const std::string text(value.get_string());
    if (field == "currency") {
      named.currency = text;
    } else if (field.ends_with("_minor")) {
      if (const auto amount = crypto::u64_from_decimal(text))
        named.amounts_minor.push_back(static_cast<std::int64_t>(*amount));
    } else if (parse_object_name(text)) {
      add_once(named.objects, text);
    } else if (check_oid(text)) {
      add_once(named.organisations, text);
    }
  }
}

// A record about a contract says no currency; the accounts that it moves do.
std::string currency_of(const std::vector<AppliedEffect>& effects) {
  for (const AppliedEffect& effect : effects) {
    if (effect.subject.starts_with("account/")) return effect.subject.substr(effect.subject.rfind('/') + 1);
  }
  return {};
}

std::string signed_by(const proto::Record& record, const SubjectReader& read) {
  const auto key = read(key_key(PublicKey::from(crypto::as_bytes(record.author()))));
  proto::KeyState state;
  if (!key || !*key || !state.ParseFromString((*key)->fields)) return {};
  return state.oid();
}

template <class Visit>
void each_word(std::string_view text, Visit&& visit) {
  const auto is_part = [](char c) {
    return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || c == ':';
  };
  for (std::size_t begin = 0; begin < text.size();) {
    std::size_t end = begin;
    while (end < text.size() && is_part(text[end])) ++end;
    if (end > begin) visit(text.substr(begin, end - begin));
    begin = end + 1;
  }
}

}  // namespace

std::string about_entry(const AuditedEntry& entry, const AuditedState& state) {
  if (entry.record == nullptr) {
    return entry.effects.empty()
               ? std::string()
               : fmt::format("deadline processing for {}", with_readable_ids(entry.effects.front().subject));
  }
  const proto::Record& record = entry.record->fields;
  const json::object body = body_view(record.type(), record.version(), crypto::as_bytes(record.body()));
  Named named;
  look(body, {}, named);
  if (named.currency.empty()) named.currency = currency_of(entry.effects);
  std::string text = std::to_string(record.type());
  if (const auto* name = body.if_contains("name"); name != nullptr && name->is_string())
    text += " " + std::string(name->get_string());
  for (const std::string& object : named.objects) text += ", " + object;
  for (const std::int64_t amount : named.amounts_minor) text += ", " + amount_text(amount, named.currency);
  for (const std::string& organisation : named.organisations) text += ", " + organisation;
  if (const std::string author = signed_by(record, state.subject); !author.empty())
    return fmt::format("{}, signed by {}", text, author);
  return text;
}

std::string with_readable_ids(std::string_view text) {
  constexpr std::size_t kHexCharacters = 2 * ObjectId::kSize;
  std::string out;
  std::size_t done = 0;
  for (std::size_t slash = text.find('/'); slash != std::string_view::npos;
       slash = text.find('/', slash + 1)) {
    std::size_t begin = slash;
    while (begin > done && ((text[begin - 1] >= 'a' && text[begin - 1] <= 'z') || text[begin - 1] == '_'))
      --begin;
    const auto kind = object_of(text.substr(begin, slash - begin));
    const auto id = crypto::fixed_from_hex<ObjectId>(text.substr(slash + 1, kHexCharacters));
    if (!kind || !id) continue;
    out += std::string(text.substr(done, slash + 1 - done)) + object_text(*kind, *id);
    done = slash + 1 + kHexCharacters;
  }
  return out + std::string(text.substr(done));
}

void add_names(std::string_view text, const Ledger& ledger, std::map<std::string, std::string>& names) {
  each_word(text, [&](std::string_view word) {
    if (word.ends_with(':')) word.remove_suffix(1);
    if (!check_oid(word) || names.contains(std::string(word))) return;
    const auto organisation = ledger.subject(org_key(word));
    proto::OrgState state;
    if (organisation && *organisation && state.ParseFromString((*organisation)->fields))
      names.emplace(word, state.profile().name());
  });
}

}  // namespace circula::ledger
