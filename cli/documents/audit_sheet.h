// Reads the audit report that a document embeds. The report is untrusted input: no proof covers it.
#pragma once

#include <boost/json/object.hpp>
#include <string_view>

#include "ledger/values/outcome.h"

namespace circula::cli {

// E_PROOF if the text is malformed or lists more findings than an audit writes.
[[nodiscard]] ledger::Result<boost::json::object> read_audit_report(std::string_view text);

}  // namespace circula::cli
