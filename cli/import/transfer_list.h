// Lists the deposits and payout results that a bank is about to sign. A record has only the digest of its bank reference,
// so the statement's texts come from the table, or from a file beside a colleague's draft.
#pragma once

#include "cli/import/planning.h"
#include "client/drafts/draft_file.h"

namespace circula::cli::importing {

// The payer's name and the date, by bank reference.
using StatementLines = std::map<std::string, std::pair<std::string, std::string>>;

[[nodiscard]] StatementLines statement_lines(const InputSheet& sheet, const SheetPlan& plan,
                                             const std::vector<std::size_t>& rows);
// Without lines, there is no file.
[[nodiscard]] Result<void> save_lines(const std::string& draft_path, const StatementLines& lines);
[[nodiscard]] Result<StatementLines> saved_lines(const std::string& draft_path);

// Empty for other records. A line is used only if its reference has the record's digest.
[[nodiscard]] Result<std::string> transfer_list(Importer& importer, const std::vector<DraftFile*>& drafts,
                                                const StatementLines& lines);

}  // namespace circula::cli::importing
