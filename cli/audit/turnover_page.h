// The values of definitions/documents/turnover.html, in the output language. The document embeds them with the report.
#pragma once

#include <boost/json/object.hpp>

#include "ledger/audit/turnover.h"

namespace circula::cli {

[[nodiscard]] boost::json::object turnover_page(const ledger::Turnover& turnover);

}  // namespace circula::cli
