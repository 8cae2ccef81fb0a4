// Reviewing, sending and cosigning the drafts of an import.
//
// Crash rule: an envelope is in the outbox before it is sent, and the next import resends it before planning.
#pragma once

#include "cli/import/batch.h"
#include "cli/shell/shell.h"

namespace circula::cli::importing {

// Shows every record and the review, asks once, and signs all drafts with the home's keys.
[[nodiscard]] Result<void> review_and_sign(Importer& importer, const std::string& review,
                                           const std::vector<DraftFile*>& drafts);

// Waits for finality, and returns the refusals by the position of their records.
using Refusals = std::map<std::size_t, imports::Problem>;
[[nodiscard]] Result<Refusals> send_batch(Importer& importer, const DraftFile& draft);

[[nodiscard]] Result<void> resend_interrupted(Importer& importer);

// `circula import sign`.
[[nodiscard]] Result<int> sign_import_drafts(Shell& shell, const Arguments& arguments);

}  // namespace circula::cli::importing
