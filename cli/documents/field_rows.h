// The fields of a message as rows for people: "price: 1,234.50 CNY". Whatever has no template of its own is shown so.
#pragma once

#include <boost/json.hpp>
#include <string>

#include "cli/documents/sheet.h"

namespace circula::cli {

// [{"field", and "text" or "quoted" or "named"}] of a message as JSON (ledger/format/json_view.h).
[[nodiscard]] boost::json::array field_rows(const boost::json::object& view, const std::string& currency,
                                            const Beside& beside);

}  // namespace circula::cli
