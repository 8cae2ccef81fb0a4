// Displays the market report, which the node computes (GET /v1/reports/market).
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "client/nodes/names.h"

namespace circula::cli {

// The report with the exchanges' names in place of their ids.
[[nodiscard]] boost::json::object market_json(Names& names, boost::json::object report);
[[nodiscard]] Result<std::string> market_text(Names& names, const boost::json::object& report);

}  // namespace circula::cli
