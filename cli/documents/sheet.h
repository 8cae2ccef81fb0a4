// The parts of a document: each says what one proof shows, by a template and its values. definitions/documents/README.md lists
// the values of each template, which the SDK for JavaScript finds in the same proofs.
//
// Pure functions; any thread. REQUIRES good verdicts.
#pragma once

#include <boost/json/object.hpp>
#include <string_view>
#include <vector>

#include "cli/proofs/proof_details.h"
#include "cli/shell/problem.h"
#include "ledger/proof/bundle.h"
#include "ledger/proof/receipt.h"
#include "ledger/proof/statement_rows.h"

namespace circula::cli {

struct Sheet {
  std::string_view kind;  // of the template
  boost::json::object values;
};

// What stands beside the proof: names, times and certificates that other proofs show, and the language.
struct Beside {
  const ProofDetails& details;
  Language language;
  unsigned version;  // of the document format
};

// Whether the bundle lists the lines of an income or an account.
[[nodiscard]] bool is_statement(const ledger::Bundle& bundle);

// E_PROOF when no ledger can have written what was proven.
[[nodiscard]] Result<Sheet> sheet_for(const ledger::BundleVerdict& verdict, const Beside& beside);
// Of `circula audit --json`: the word of whoever made it.
[[nodiscard]] Sheet audit_sheet(const boost::json::object& report);
// The same after the pages on turnover, whose values are in the report's `page`.
[[nodiscard]] Sheet turnover_sheet(const boost::json::object& report, Language language);
[[nodiscard]] Sheet record_sheet(const ledger::ReceiptVerdict& verdict, const Beside& beside);

// The events of a statement. A bundle proves which lie in its period, and not when in it: they have the time kInPeriod, and
// the one before the period 0.
inline constexpr std::uint64_t kInPeriod = 1;
[[nodiscard]] std::vector<ledger::StatementRow> statement_rows(const ledger::BundleFacts& facts);

// Of bundles about these subjects, by the question that they answer.
[[nodiscard]] Result<boost::json::object> income_values(const ledger::BundleVerdict& verdict,
                                                        const Beside& beside);
[[nodiscard]] Result<boost::json::object> account_values(const ledger::BundleVerdict& verdict,
                                                         const Beside& beside);
[[nodiscard]] Result<boost::json::object> right_values(const ledger::BundleVerdict& verdict,
                                                       const Beside& beside);
[[nodiscard]] Result<boost::json::object> pledges_values(const ledger::BundleVerdict& verdict,
                                                         const Beside& beside);
[[nodiscard]] boost::json::object certificate_values(const ledger::BundleVerdict& verdict,
                                                     const Beside& beside);
[[nodiscard]] boost::json::object subject_values(const ledger::BundleVerdict& verdict, const Beside& beside);

}  // namespace circula::cli
