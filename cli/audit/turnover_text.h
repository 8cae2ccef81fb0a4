// Turnover for the terminal and for Prometheus, and the labels that the printable report shares.
#pragma once

#include "ledger/audit/audit.h"

namespace circula::cli {

[[nodiscard]] std::string class_label(std::size_t kind);
[[nodiscard]] std::string turnover_amount(ledger::Wide minor, const std::string& currency);
// "from August 2022 through July 2023"
[[nodiscard]] std::string months_text(const ledger::Turnover& turnover);
// The name and the code. Reported deals have no exchange.
[[nodiscard]] std::string exchange_label(const ledger::Turnover& turnover, const std::string& exchange);

[[nodiscard]] std::string turnover_text(const ledger::Turnover& turnover);
// `is_complete`: turnover was classified, every file was written, and any notice was sent.
[[nodiscard]] std::string audit_metrics(const ledger::AuditReport& report, bool is_complete);

}  // namespace circula::cli
