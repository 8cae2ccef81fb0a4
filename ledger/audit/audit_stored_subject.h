// Facts that an audit rule reads from the state instead of remembering them, so that a resumed audit has them too.
#pragma once

#include <string>
#include <vector>

#include "ledger/audit/audit_effects.h"
#include "ledger/members/identity.pb.h"

namespace circula::ledger {

// A subject as of the end of the entry's block; empty if it does not exist.
template <class Fields>
struct StoredSubject {
  StoredSubject(const AuditedEntry& entry, const SubjectKey& key) {
    const auto subject = entry.state->subject(key);
    if (subject && *subject && fields.ParseFromString((*subject)->fields))
      changed_later = (*subject)->newest_entry > entry.index;
  }
  Fields fields;
  bool changed_later = false;  // in the same block
};

[[nodiscard]] inline std::vector<proto::KeyState> signing_keys(const AuditedEntry& entry) {
  if (entry.record == nullptr) return {};
  const auto state_of = [&](const std::string& key) {
    return StoredSubject<proto::KeyState>(entry, key_key(id_in_field(key))).fields;
  };
  std::vector keys{state_of(entry.record->fields.author())};
  for (const std::string& signer : entry.record->fields.signers()) keys.push_back(state_of(signer));
  return keys;
}

[[nodiscard]] inline Usages signed_usages(const AuditedEntry& entry, const std::string& oid) {
  Usages usages = 0;
  for (const proto::KeyState& key : signing_keys(entry)) usages |= key.oid() == oid ? usage(key.usage()) : 0;
  return usages;
}

}  // namespace circula::ledger
