// The yearly report of an authorised operation, computed only from verified bundles (docs/reference/proofs.md,
// "Operation reports"). sdk/js/src/content/operation_report.ts must compute the same report.
#pragma once

#include "cli/display/known_names.h"
#include "cli/proofs/asset_report.h"
#include "cli/proofs/proven_content.h"
#include "cli/shell/problem.h"
#include "ledger/assets/operated.pb.h"

namespace circula::cli {

struct OperationFigure {
  std::string_view item;  // a name from "operation_report" in words.json
  std::int64_t value;
  bool is_ppm = false;  // otherwise minor units
};

struct OperationReport {
  std::string id;
  ledger::Period year;
  ledger::proto::OperationState operation = {};
  ledger::proto::OperationYearState totals = {};
  std::uint64_t proven_ms = UINT64_MAX;  // time of the oldest bundle's block
  std::vector<std::string> resources = {};
  std::vector<std::pair<std::string, ledger::proto::OperatedState>> products = {};  // at the end of the year
  KnownNames names = {};

  [[nodiscard]] bool is_provisional() const { return proven_ms < ledger::ledger_ms(year.to); }
  [[nodiscard]] std::string last_day() const;
  [[nodiscard]] std::vector<OperationFigure> figures() const;
  [[nodiscard]] std::string figure_text(const OperationFigure& figure) const;
  // "provisional", "no_revenue_cap", "within_tolerance" or "beyond_tolerance"
  [[nodiscard]] std::string_view conclusion() const;
};

[[nodiscard]] Result<OperationReport> compute_operation_report(const ledger::ShortId& id,
                                                               const ledger::Period& year,
                                                               const ProveSubject& prove);

// Recomputes a report from exactly the bundles that it requested, in that order. E_PROOF. REQUIRES good verdicts.
[[nodiscard]] Result<OperationReport> operation_report_from(
    std::span<const ledger::BundleVerdict* const> bundles);

[[nodiscard]] ProvenContent proven_content(const OperationReport& report, Language language);
// The values of definitions/documents/operation.html.
[[nodiscard]] boost::json::object operation_values(const OperationReport& report, Language language);

}  // namespace circula::cli
