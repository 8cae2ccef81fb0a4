// The standards and attestations in `circula title`.
#pragma once

#include "client/nodes/names.h"
#include "client/nodes/responses.h"
#include "ledger/values/calendar.h"

namespace circula::cli {

// Returns the text, and adds the same facts to `answer`. `path` and `fields` are those of the asset or product. Includes
// the filings that the user can read.
[[nodiscard]] std::string add_attestations(Names& names, const std::string& path, api::ProductState fields,
                                           ledger::Seconds now, boost::json::object& answer);

}  // namespace circula::cli
