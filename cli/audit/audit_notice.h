// The notices of `circula audit --notify PROGRAM`.
#pragma once

#include "client/result.h"
#include "ledger/audit/audit.h"

namespace circula::cli {

// In the output language; empty without news.
[[nodiscard]] std::string news_text(const ledger::AuditReport& report);

// Runs the program without a shell, with the text as its standard input, and waits for it. Its output goes to standard
// error. E_UNAVAILABLE unless it exits with 0.
[[nodiscard]] Result<void> send_notice(const std::string& program, std::string_view text);

}  // namespace circula::cli
