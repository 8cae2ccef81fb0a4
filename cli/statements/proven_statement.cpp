#include "cli/statements/proven_statement.h"

#include <boost/json.hpp>

#include "cli/display/sheet_text.h"
#include "cli/statements/account_lines.h"
#include "cli/statements/income_lines.h"
#include "client/proofs/proven_answer.h"
#include "client/text/language.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

boost::json::array totals_json(const StatementSheet& sheet) {
  boost::json::array totals;
  for (const SheetTotal& total : sheet.totals) {
    totals.push_back(boost::json::object{{"where", total.where},
                                         {"kind", total.kind},
                                         {"amount_minor", std::to_string(total.amount_minor)},
                                         {"lines", total.lines}});
  }
  return totals;
}

}  // namespace

bool ProvenStatement::is_over() const {
  return !proven.by.empty() && (!sheet.period || ledger::ledger_ms(sheet.period->to) <= proven.as_of_ms);
}

UserMessage ProvenStatement::proven_by() const {
  return proven.by.empty() || is_over() ? proven.by : UserMessage("{}, before the period is over", proven.by);
}

Result<ProvenStatement> proven_statement(NodeClient& client, const ledger::SubjectKey& subject,
                                         const std::optional<ledger::Period>& period,
                                         const crypto::Policy* policy, const ledger::ObjectKindOf& kind_of) {
  CIRCULA_TRY(auto rows, proven_rows(client, subject, period, policy));
  CIRCULA_TRY(auto sheet, make_sheet(subject, rows.rows, period, kind_of));
  return ProvenStatement{subject, std::move(sheet), std::move(rows)};
}

Result<boost::json::object> statement_json(const ProvenStatement& statement,
                                           const ledger::ObjectKindOf& kind_of) {
  const StatementSheet& sheet = statement.sheet;
  const bool is_income = sheet.account.empty();
  CIRCULA_TRY(auto lines, is_income ? income_lines(statement.proven.in_period(), kind_of)
                                    : account_lines(statement.proven.in_period(), sheet));
  boost::json::object out{{"org", sheet.owner}};
  if (!is_income) {
    out["exchange"] = sheet.exchange;
    out["kind"] = sheet.account;
  }
  const auto& period = sheet.period;
  const auto inside = statement.proven.in_period();
  out["currency"] = sheet.currency;
  out["period"] = period ? period_name(period) : "all";
  out["from"] = period ? ledger::format_time(period->from) : "";
  out["to"] = period ? ledger::format_time(period->to) : "";
  out["ever_used"] = statement.proven.is_there;
  out["opening_minor"] = std::to_string(sheet.opening_minor);
  out["lines_minor"] = std::to_string(sheet.change_minor());
  out["closing_minor"] = std::to_string(sheet.closing_minor);
  out["totals"] = totals_json(sheet);
  out["proven_by"] = statement.proven_by().text();
  if (!statement.proven.by.empty() && period) out["period_is_over"] = statement.is_over();
  out["first_seq"] = std::to_string(inside.empty() ? 0 : inside.front().seq);
  out["end_seq"] = std::to_string(inside.empty() ? 0 : inside.back().seq + 1);
  out["count"] = lines.size();
  out["lines"] = std::move(lines);
  return out;
}

std::string statement_text(const ProvenStatement& statement, const NameOf& name_of, std::size_t width) {
  const std::string proof = proof_text(statement.proven_by());
  if (statement.proven.is_there) return sheet_text(statement.sheet, name_of, width) + "\n" + proof;
  return tr("{}: no transactions in {}\n", sheet_title(statement.sheet, name_of), statement.sheet.currency) +
         proof;
}

}  // namespace circula::cli
