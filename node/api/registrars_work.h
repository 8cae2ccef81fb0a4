// Who looks after what waits for a registrar, beside those whom it names (docs/reference/api.md, "Subjects").
#pragma once

#include <functional>

#include "node/api/access.h"

namespace circula::node::api {

// Whether an application, an objection or a request of holders is about a title in the caller's region and industry, or
// for the caller to decide as a registrar. Empty for whoever is neither. REQUIRES: outlived by both.
[[nodiscard]] std::function<bool(const ledger::SubjectKey&)> looks_after(const Backend& backend,
                                                                         const Caller& caller);

}  // namespace circula::node::api
