// From what people type to paths and queries of the API.
#pragma once

#include <string>

#include "client/nodes/names.h"
#include "ledger/proof/bundle.h"

namespace circula::cli {

// 6 to 64 hex characters that begin no other id: a record or an envelope.
[[nodiscard]] bool is_record_id(std::string_view text);

// "right/as-…/O", "org/9199…", "certificate/…": the path below /v1/subjects.
[[nodiscard]] Result<std::string> subject_path(Names& names, const std::string& id, const std::string& right);

// The key of the subject at such a path, with the whole id of an object of which only the beginning was
// typed.
[[nodiscard]] Result<ledger::SubjectKey> subject_key(Names& names, const std::string& path);

// For a query's value: everything but letters, digits and -._~ as %XX.
[[nodiscard]] std::string percent_encoded(std::string_view text);

// An account has no subject until its first posting. Rewords E_NOT_FOUND for such a path, and keeps other errors.
[[nodiscard]] Error explain_absence(Error problem, const std::string& path);

}  // namespace circula::cli
