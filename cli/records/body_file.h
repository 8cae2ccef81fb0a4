// Record bodies that users write as JSON. Beside the fields of ledger/format/json_view.h, a file can contain:
//
//   "@alias"                  in place of an organisation's code
//   "total": "6000.00"        in place of "total_minor", in major units of the nearest enclosing "currency"
//   "through": "2030-12-31"   in place of the object's exclusive end, such as "effective_to" or "due"
#pragma once

#include <string>

#include "client/drafts/drafting.h"
#include "client/nodes/names.h"

namespace circula::cli {

// Reads the body, with its aliases resolved.
[[nodiscard]] Result<boost::json::object> body_from_file(const std::string& path, Names& names);
// Converts the amounts and ends in the body of a record whose type and version are set. E_FORMAT.
[[nodiscard]] Result<void> convert_amounts_and_ends(RecordInput& record, Names& names);

}  // namespace circula::cli
