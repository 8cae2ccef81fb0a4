#include "cli/display/known_names.h"

#include <boost/json.hpp>
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "ledger/assets/product.pb.h"
#include "ledger/format/subject.h"
#include "ledger/members/identity.pb.h"
#include "ledger/values/object_id.h"
#include "ledger/values/visible_text.h"

namespace circula::cli {
namespace {

std::string id_in(const ledger::SubjectKey& subject) { return subject.substr(subject.find('/') + 1); }

std::string without_prefix(const std::string& object) { return object.substr(object.find('-') + 1); }

}  // namespace

void KnownNames::add_object(ledger::ObjectKind kind, const ledger::SubjectKey& subject,
                            const std::string& title) {
  // A product's versions have longer keys.
  const auto id = crypto::fixed_from_hex<ledger::ObjectId>(id_in(subject));
  if (!id) return;
  const std::string object = ledger::object_text(kind, *id);
  Titled& known = objects_[without_prefix(object)];
  known.id = object;
  if (!title.empty()) known.title = title;
}

void KnownNames::add_aliases(const Aliases& aliases) {
  for (const auto& [alias, oid] : aliases) aliases_.emplace(oid, "@" + shown_sentence(alias));
}

void KnownNames::add_genesis(const ledger::Genesis& genesis) {
  for (const ledger::proto::GenesisOrganisation& organisation : genesis.message().organisations()) {
    names_[organisation.oid()] = organisation.profile().name();
    for (const auto& key : organisation.keys())
      keys_[ledger::PublicKey::from(crypto::as_bytes(key.public_key()))] = organisation.oid();
  }
}

void KnownNames::add_proven(const ledger::SubjectKey& subject, const std::string& fields) {
  const auto kind = ledger::find_kind(subject);
  if (kind == ledger::SubjectKind::kOrg) {
    ledger::proto::OrgState state;
    if (state.ParseFromString(fields) && state.has_profile()) names_[id_in(subject)] = state.profile().name();
  } else if (kind == ledger::SubjectKind::kAsset) {
    ledger::proto::AssetState state;
    if (state.ParseFromString(fields))
      add_object(ledger::ObjectKind::kAsset, subject, state.description().title());
  } else if (kind == ledger::SubjectKind::kProduct) {
    ledger::proto::ProductState state;
    if (state.ParseFromString(fields)) add_object(ledger::ObjectKind::kProduct, subject, state.title());
  } else if (kind == ledger::SubjectKind::kKey) {
    ledger::proto::KeyState state;
    const auto key = crypto::fixed_from_hex<ledger::PublicKey>(id_in(subject));
    if (key && state.ParseFromString(fields) && !state.oid().empty()) keys_[*key] = state.oid();
  }
}

const KnownNames::Titled* KnownNames::find_object(const std::string& id) const {
  if (!id.starts_with("as-") && !id.starts_with("pd-")) return nullptr;
  const auto object = objects_.find(without_prefix(id));
  return object == objects_.end() ? nullptr : &object->second;
}

std::string KnownNames::recorded(const std::string& id) const {
  if (const Titled* object = find_object(id)) return object->title;
  const auto organisation = names_.find(id);
  return organisation == names_.end() ? std::string{} : organisation->second;
}

std::string KnownNames::described(const std::string& id) const {
  if (const auto alias = aliases_.find(id); alias != aliases_.end()) return alias->second;
  const std::string name = recorded(id);
  return name.empty() ? whole_id(id) : quoted_text(name) + " (" + whole_id(id) + ")";
}

std::string KnownNames::whole_id(const std::string& id) const {
  const Titled* object = find_object(id);
  return object == nullptr ? id : object->id;
}

std::string KnownNames::owner_of(const ledger::PublicKey& key) const {
  const auto found = keys_.find(key);
  return found == keys_.end() ? std::string{} : found->second;
}

boost::json::object named(const std::string& id, const KnownNames& names) {
  boost::json::object object{{"id", names.whole_id(id)}};
  const std::string name = ledger::visible_text(names.recorded(id));
  if (!name.empty()) object["name"] = name;
  return object;
}

}  // namespace circula::cli
