// Statements of accounts as ISO 20022 camt.053.001.08, "bank to customer statement", which accounting programs
// import. The account is named as the ledger has it; its servicer is the exchange.
#pragma once

#include <span>
#include <string>

#include "cli/display/statement_sheet.h"

namespace circula::cli {

// `name_of` as of csv_text(); `made` is the time of the ledger: a period that ends later has an interim
// balance in place of a closing one. REQUIRES sheets of accounts that have a period.
[[nodiscard]] std::string camt_text(std::span<const StatementSheet> sheets, const NameOf& name_of,
                                    ledger::Seconds made);

}  // namespace circula::cli
