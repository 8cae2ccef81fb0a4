// Which histories a statement is made of: --income or --account with --org, --exchange, --kind and
// --currency, by the words that people use.
#pragma once

#include <vector>

#include "cli/shell/command.h"
#include "client/nodes/names.h"
#include "ledger/format/subject_key.h"

namespace circula::cli {

// E_USAGE for options that do not go together and for kinds and currencies that no account can have; asks no
// node.
[[nodiscard]] Result<void> check_statement_words(const Arguments& arguments);

struct StatementSubjects {
  std::string owner;                     // oid
  std::vector<ledger::SubjectKey> keys;  // one for each currency
};
// Of the currency that --currency names, or of CNY. `own`: whose statement it is when --org is not given.
[[nodiscard]] Result<StatementSubjects> statement_subject(Names& names, const Arguments& arguments,
                                                          const std::string& own);
// Those of the other currencies that the owner may have: not all of them need be there.
[[nodiscard]] Result<void> add_other_currencies(NodeClient& client, StatementSubjects& subjects);

}  // namespace circula::cli
