// Marks an authority that a regulator has barred from sanctioning an organisation.
#pragma once

#include "crypto/hash.h"
#include "ledger/format/subject_key.h"

namespace circula::ledger {

[[nodiscard]] inline SubjectKey overruled_key(const std::string& authority, const std::string& oid) {
  return unique_key("overruled", crypto::sha256(authority + "/" + oid));
}

}  // namespace circula::ledger
