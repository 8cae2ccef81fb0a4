// The events of a subject that `history` shows: those that --as-of, or --from and --through, select.
#pragma once

#include <boost/json/array.hpp>

#include "cli/proofs/node_histories.h"

namespace circula::cli {

// Rows in the form of /v1/history. If the source has a policy, every field is proven, including the times.
// E_NOT_FOUND if the subject does not exist. REQUIRES: the source has read nothing else.
[[nodiscard]] Result<boost::json::array> asked_events(NodeHistories& source,
                                                      const ledger::SubjectKey& subject,
                                                      const Arguments& arguments);

}  // namespace circula::cli
