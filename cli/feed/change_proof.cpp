#include "cli/feed/change_proof.h"

#include <boost/json.hpp>
#include <span>

#include "crypto/encoding.h"
#include "crypto/merkle.h"
#include "crypto/try.h"
#include "ledger/families.h"
#include "ledger/format/new_message.h"
#include "ledger/format/subject.h"
#include "ledger/proof/entry_proofs.h"
#include "ledger/values/calendar.h"
#include "ledger/values/text.h"
#include "node/chain/withheld_list.h"

namespace circula::cli {
namespace {

using EntryChanges = std::span<const boost::json::value>;

struct CommittedEffects {
  std::size_t count = 0;
  crypto::Digest root{};
  std::string_view source = {};
  std::string record = {};

  // A record's last effect, on replay/, is not in the feed.
  [[nodiscard]] std::size_t changes() const { return count > 0 && !record.empty() ? count - 1 : count; }
};

CommittedEffects committed_effects(const ledger::Entry& entry) {
  if (const auto* record = std::get_if<ledger::RecordEntry>(&entry))
    return {record->effects, record->effects_root, "record", crypto::to_hex(record->record_id.view())};
  if (const auto* due = std::get_if<ledger::DueEntry>(&entry))
    return {due->effects, due->effects_root, "due"};
  if (const auto* genesis = std::get_if<ledger::GenesisEntry>(&entry))
    return {genesis->effects, genesis->effects_root, "genesis"};
  return {};
}

bool is_same_id(std::string_view one, std::string_view other) {
  const auto is_title = [](std::string_view id) { return id.starts_with("as-") || id.starts_with("pd-"); };
  return one == other || (is_title(one) && is_title(other) && one.substr(2) == other.substr(2));
}

// `key` is a subject's key after its kind, and `id` the same with its first part as an object's id.
bool is_id_of_key(std::string_view id, std::string_view kind, std::string_view key) {
  const std::string_view first = key.substr(0, key.find('/'));
  const auto bytes = crypto::fixed_from_hex<ledger::ObjectId>(first);
  std::optional<ledger::ObjectKind> object = ledger::object_of(kind);
  if (kind == "attestation" || kind == "filing") object = ledger::kind_of_prefix(id.substr(0, id.find('-')));
  if (!bytes || !object) return id == key;
  return is_same_id(id, ledger::object_text(*object, *bytes).append(key.substr(first.size())));
}

Result<void> check_change_labels(const boost::json::object& change, const CommittedEffects& committed,
                                 std::uint64_t time_ms) {
  const std::string subject = text_at(change, "subject"), kind = text_at(change, "kind");
  if (kind == "replay" || !subject.starts_with(kind + "/") || subject.find('/') != kind.size())
    return false_change(change, "kind");
  if (!is_id_of_key(text_at(change, "id"), kind, std::string_view(subject).substr(kind.size() + 1)))
    return false_change(change, "id");
  if (text_at(change, "source") != committed.source) return false_change(change, "source");
  if (text_at(change, "record") != committed.record) return false_change(change, "record");
  if (number_at(change, "time_ms") != time_ms || text_at(change, "time") != ledger::format_time_ms(time_ms))
    return false_change(change, "time");
  return {};
}

// Returns false for an effect of newer rules.
Result<bool> check_effect_view(const boost::json::object& change, crypto::ByteView bytes) {
  const auto effect = ledger::decode_effect(bytes);
  if (!effect) return false_change(change, "effect");
  if (number_at(change, "version") != effect->seq + 1) return false_change(change, "version");
  const ledger::EffectType* type = ledger::rule_book().find_effect_type(effect->type);
  if (type == nullptr) return false;
  const auto message = ledger::new_message(*type->fields());
  const boost::json::object& shown = object_at(change, "effect");
  if (!message->ParseFromString(effect->fields) || number_at(shown, "type") != effect->type ||
      text_at(shown, "name") != type->name || !shown.contains("fields") ||
      !is_same_view(shown.at("fields"), ledger::json_view(*message)))
    return false_change(change, "effect");
  // Many effects are the subject's whole new value.
  const ledger::SubjectFields* subject = ledger::rule_book().find_subject_fields(text_at(change, "subject"));
  if (subject != nullptr && subject->fields() == type->fields() &&
      !(change.contains("value") &&
        is_same_view(change.at("value"), ledger::json_view(*message, {.with_defaults = true}))))
    return false_change(change, "value");
  return true;
}

Result<bool> verify_entry_effects(std::uint64_t index, const CommittedEffects& committed,
                                  EntryChanges changes, const boost::json::array& effects) {
  const auto mismatch = [index] {
    return error(Code::E_PROOF,
                 UserMessage("the node's changes for entry {} do not match the entry's effects root", index));
  };
  std::vector<crypto::Digest> leaves;
  bool is_proven = true;
  for (const boost::json::value& item : effects) {
    const boost::json::object& effect = object_in(item);
    if (effect.contains("withheld")) {
      const auto hash = crypto::fixed_from_hex<crypto::Digest>(text_at(effect, "withheld"));
      if (!hash) return mismatch();
      leaves.push_back(*hash);
      continue;
    }
    const auto salt = crypto::fixed_from_hex<ledger::EffectSalt>(text_at(effect, "salt"));
    const auto bytes = crypto::from_base64url(text_at(effect, "bytes"));
    if (!salt || !bytes || changes.empty()) return mismatch();
    const boost::json::object& change = object_in(changes.front());
    changes = changes.subspan(1);
    leaves.push_back(ledger::salted_effect_leaf(*salt, text_at(change, "subject"), *bytes));
    CIRCULA_TRY(const bool is_known, check_effect_view(change, *bytes));
    is_proven = is_proven && is_known;
  }
  if (!changes.empty() || leaves.size() != committed.count || crypto::tree_head(leaves) != committed.root)
    return mismatch();
  return is_proven;
}

Result<bool> verify_entry_changes(FeedPage& page, std::size_t position, EntryChanges changes) {
  const FeedEntry& entry = page.entries[position];
  const CommittedEffects committed = committed_effects(entry.entry);
  if (changes.size() > committed.changes() ||
      (page.reads_everything() && changes.size() < committed.changes()))
    return error(Code::E_PROOF, UserMessage("entry {} has {} changes, but the node sent {}",
                                            page.first + position, committed.changes(), changes.size()));
  for (const boost::json::value& change : changes) {
    CIRCULA_TRY(check_change_labels(object_in(change), committed, entry.time_ms));
  }
  const boost::json::array& effects =
      array_at(object_in(array_at(page.proof(), "entries")[position]), "effects");
  if (effects.empty() && changes.empty()) return true;
  const auto has_withheld_text = [](const boost::json::value& effect) {
    return text_at(object_in(effect), "bytes") == node::kWithheldMark;
  };
  if (page.reads_everything() || std::ranges::none_of(effects, has_withheld_text))
    return verify_entry_effects(page.first + position, committed, changes, effects);
  page.warnings.push_back(UserMessage(
      "the node withholds a text in entry {}, so that entry's changes have no proof", page.first + position));
  return true;
}

template <auto is_same_text>
bool is_same_json(const boost::json::value& one, const boost::json::value& other) {
  if (one.is_string() && other.is_string()) return is_same_text(one.get_string(), other.get_string());
  if (one.is_array() && other.is_array())
    return std::ranges::equal(one.get_array(), other.get_array(), is_same_json<is_same_text>);
  if (!one.is_object() || !other.is_object()) return one == other;
  return one.get_object().size() == other.get_object().size() &&
         std::ranges::all_of(one.get_object(), [&other](const boost::json::key_value_pair& field) {
           const boost::json::value* value = other.get_object().if_contains(field.key());
           return value != nullptr && is_same_json<is_same_text>(field.value(), *value);
         });
}

bool is_same_id_or_withheld(std::string_view one, std::string_view other) {
  return is_same_id(one, other) || one == node::kWithheldMark || other == node::kWithheldMark;
}

}  // namespace

Result<bool> verify_changes(FeedPage& page) {
  EntryChanges rest(page.changes().data(), page.changes().size());
  bool is_proven = true;
  for (std::size_t position = 0; position < page.entries.size(); ++position) {
    std::size_t count = 0;
    while (count < rest.size() && number_at(object_in(rest[count]), "index") == page.first + position)
      ++count;
    CIRCULA_TRY(const bool is_entry_proven, verify_entry_changes(page, position, rest.first(count)));
    is_proven = is_proven && is_entry_proven;
    rest = rest.subspan(count);
  }
  return is_proven;
}

bool is_same_view(const boost::json::value& one, const boost::json::value& other) {
  return is_same_json<is_same_id>(one, other);
}

bool is_same_unless_withheld(const boost::json::value& one, const boost::json::value& other) {
  return is_same_json<is_same_id_or_withheld>(one, other);
}

Error false_change(const boost::json::object& change, std::string_view part) {
  return error(Code::E_PROOF,
               UserMessage("the node sent a false \"{}\" for {} in entry {}", part,
                           ledger::shown_text(text_at(change, "subject")), number_at(change, "index")));
}

}  // namespace circula::cli
