// A statement of income or of an account as a node shows it and proves it (proven_rows.h), for people
// (statement_sheet.h) and as JSON.
#pragma once

#include <boost/json/fwd.hpp>
#include <optional>
#include <string>

#include "cli/display/statement_sheet.h"
#include "cli/statements/proven_rows.h"

namespace circula::cli {

struct ProvenStatement {
  ledger::SubjectKey subject;
  StatementSheet sheet;
  ProvenRows proven;

  // As proven: no later line can belong to the period.
  [[nodiscard]] bool is_over() const;
  // "checkpoint of size …"; empty: not proven.
  [[nodiscard]] UserMessage proven_by() const;
  // For people: the checkpoint's time, and how far the statement is proven.
  [[nodiscard]] std::string heading() const;
  [[nodiscard]] std::string footing() const;
};

// Of the subject income/… or account/…; one that is not there has no lines. E_PROOF when the rows do not
// follow from each other.
[[nodiscard]] Result<ProvenStatement> proven_statement(NodeClient& client, const ledger::SubjectKey& subject,
                                                       const std::optional<ledger::Period>& period,
                                                       const crypto::Policy* policy);

[[nodiscard]] Result<boost::json::object> statement_json(const ProvenStatement& statement,
                                                         const ledger::ObjectKindOf& kind_of);
// The sheet, and whether it is proven.
[[nodiscard]] std::string statement_text(const ProvenStatement& statement, const NameOf& name_of,
                                         std::size_t width);

}  // namespace circula::cli
