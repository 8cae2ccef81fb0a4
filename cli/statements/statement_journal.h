// Statements as an hledger journal, with one transaction per line. Income is booked against a receivable, which the
// sales in the account's journal clear. Opening balances are balance assignments. One book can therefore include
// the journals of income and accounts for any number of consecutive periods.
#pragma once

#include <map>
#include <span>
#include <string>

#include "cli/display/statement_sheet.h"
#include "cli/statements/statement_holds.h"

namespace circula::cli {

using HoldsByCurrency = std::map<std::string, StatementHolds>;

// `name_of` as of csv_text(). Without the holds of an available account, its purchases remain under "reserved".
// A period that ends after `made` is marked as provisional.
[[nodiscard]] std::string journal_text(std::span<const StatementSheet> sheets, const NameOf& name_of,
                                       const HoldsByCurrency& holds = {}, ledger::Seconds made = INT64_MAX);

}  // namespace circula::cli
