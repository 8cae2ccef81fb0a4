#include "cli/statements/proven_statement.h"

#include <boost/json.hpp>

#include "cli/display/sheet_text.h"
#include "cli/statements/account_lines.h"
#include "cli/statements/income_lines.h"
#include "client/proofs/proven_answer.h"
#include "client/text/date_text.h"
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
  return proven.proof && (!sheet.period || ledger::ledger_ms(sheet.period->to) <= proven.proof->as_of_ms);
}

UserMessage ProvenStatement::proven_by() const {
  if (!proven.proof) return {};
  return is_over() ? proven.proof->by : UserMessage("{}, before the period is over", proven.proof->by);
}

std::string ProvenStatement::heading() const {
  if (!proven.proof) return tr("Reported by the node, unverified:\n");
  return checkpoint_heading(*proven.proof) +
         (is_over() ? "" : tr("Provisional: the period has not ended, so more lines may follow.\n"));
}

std::string ProvenStatement::footing() const {
  if (!proven.proof) return no_policy_text();
  const std::string by = translated_with_times(proven.proof->by);
  return is_over() ? tr("Complete and unaltered: proven against the {}.\n", by)
                   : tr("The lines so far are proven against the {}.\n", by);
}

Result<ProvenStatement> proven_statement(NodeClient& client, const ledger::SubjectKey& subject,
                                         const std::optional<ledger::Period>& period,
                                         const crypto::Policy* policy) {
  CIRCULA_TRY(auto rows, proven_rows(client, subject, period, policy));
  CIRCULA_TRY(auto sheet, make_sheet(subject, rows.rows, period));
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
  if (statement.proven.proof) out["checkpoint"] = checkpoint_json(*statement.proven.proof);
  if (statement.proven.proof && period) out["period_is_over"] = statement.is_over();
  out["first_seq"] = std::to_string(inside.empty() ? 0 : inside.front().seq);
  out["end_seq"] = std::to_string(inside.empty() ? 0 : inside.back().seq + 1);
  out["count"] = lines.size();
  out["lines"] = std::move(lines);
  return out;
}

std::string statement_text(const ProvenStatement& statement, const NameOf& name_of, std::size_t width) {
  const StatementSheet& sheet = statement.sheet;
  const std::string content = statement.proven.is_there ? sheet_text(sheet, name_of, width) + "\n"
                                                        : tr("{}: no transactions in {}\n",
                                                             sheet_title(sheet, name_of), sheet.currency);
  return statement.heading() + content + statement.footing();
}

}  // namespace circula::cli
