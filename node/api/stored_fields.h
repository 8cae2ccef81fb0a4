// Reads a subject's fields without mistaking storage damage for absence.
#pragma once

#include <optional>

#include "node/api/backend.h"

namespace circula::node::api {

// Empty only if the subject does not exist.
template <class Fields>
[[nodiscard]] ledger::Result<std::optional<Fields>> stored_fields(const Backend& backend,
                                                                  const ledger::SubjectKey& key) {
  const auto subject = backend.subject(key);
  if (!subject) return subject.error();
  std::optional<Fields> fields;
  if (*subject && !fields.emplace().ParseFromString((*subject)->fields))
    return ledger::error(ledger::Code::E_STORAGE_CORRUPT,
                         UserMessage("cannot parse the stored value of {}", key));
  return fields;
}

}  // namespace circula::node::api
