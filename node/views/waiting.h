// Whether a subject still waits for something that somebody or the ledger is to do (docs/reference/api.md, "Subjects").
#pragma once

#include "ledger/format/subject.h"

namespace circula::node::views {

// Kinds that wait for nothing, such as certificates, never do.
[[nodiscard]] bool waits_for_something(const ledger::SubjectKey& key, const std::string& fields);

// Whether it is for a registrar to decide, when it waits.
[[nodiscard]] bool is_for_registrars(ledger::SubjectKind kind);

}  // namespace circula::node::views
