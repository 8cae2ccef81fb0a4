// Tells buyers of events that give them no task: an invoice, a monthly statement, and a freeze on data that they have bought.
//
// Invariant: the notices and the position in the change feed are written in one transaction, so a crash neither loses nor
// repeats one.
#pragma once

#include <set>

#include "services/portal/site.h"

namespace circula::cli::portal {

// The current ones that the operator can read.
[[nodiscard]] Result<std::set<std::string>> licensees_under(Nodes& nodes, std::vector<std::string> titles,
                                                            bool with_derived);

// Reads one page of the change feed, and returns whether it has more. A new store starts at the feed's end.
[[nodiscard]] Result<bool> announce_news(Site& site, Nodes& nodes);

// For each month that has ended, tells the buyers whose holds or refunds changed in it.
void announce_statements(Sql& sql, std::int64_t ledger_ms);

}  // namespace circula::cli::portal
