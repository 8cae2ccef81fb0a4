#include "cli/statements/statement_holds.h"

#include <algorithm>
#include <limits>
#include <map>

#include "crypto/try.h"
#include "ledger/format/canonical.h"
#include "ledger/proof/statement.h"
#include "ledger/trade/hold.h"
#include "ledger/values/object_id.h"

namespace circula::cli {
namespace {

struct PlacedHold {
  std::string contract;
  std::int64_t amount_minor = 0;  // of the latest placement
};
using PlacedHolds = std::map<ledger::SubjectKey, PlacedHold>;

Result<PlacedHolds> holds_placed_in(std::span<const ledger::StatementRow> rows) {
  CIRCULA_TRY(const auto account,
              ledger::make_account_statement(rows, 0, std::numeric_limits<std::uint64_t>::max()));
  PlacedHolds holds;
  for (const auto& entry : account.entries) {
    if (entry.booked.cause() != ledger::proto::MONEY_CAUSE_HOLD) continue;
    if (entry.booked.reference().size() != ledger::ObjectId::kSize)
      return error(Code::E_FORMAT,
                   UserMessage("the hold in log entry {} has no contract id", entry.log_index));
    const std::string contract =
        ledger::object_text(ledger::ObjectKind::kContract, ledger::short_id(entry.booked.reference()));
    for (const auto& line : entry.booked.lines()) holds[line.counter()] = {contract, -line.amount_minor()};
  }
  return holds;
}

// Where a hold was placed both before and within the period, the amount is the earlier one.
Result<PlacedHolds> holds_placed_by(NodeClient& client, const ProvenStatement& statement,
                                    const crypto::Policy* policy) {
  auto within = holds_placed_in(statement.proven.in_period());
  const auto& period = statement.sheet.period;
  if (!within || !period || statement.proven.rows.size() == statement.proven.inside) return within;
  CIRCULA_TRY(const auto earlier, proven_rows_as_of(statement.proven, client, statement.subject,
                                                    ledger::Period{0, period->from}, policy));
  auto holds = holds_placed_in(earlier.rows);
  if (holds) holds->merge(*within);
  return holds;
}

Result<void> add_hold_history(StatementHolds& holds, const PlacedHold& hold, const ProvenRows& history) {
  const bool has_earlier_row = history.rows.size() > history.inside;
  if (has_earlier_row && !ledger::fields_of_row(history.rows.front(), ledger::kEffectHoldEnded))
    holds.opening_minor += hold.amount_minor;
  for (const ledger::StatementRow& row : history.in_period()) {
    const auto fields = ledger::fields_of_row(row, ledger::kEffectHoldEnded);
    if (!fields) continue;  // placed or pinned
    const auto ended = ledger::parse_canonical<ledger::proto::HoldEnded>(crypto::as_bytes(*fields));
    if (!ended) return ledger::broken_row(row, ended.error().detail);
    holds.ended.push_back(
        {row.log_index, row.time_ms, hold.contract, ended->posted_minor(), ended->freed_minor()});
  }
  return {};
}

}  // namespace

Result<StatementHolds> statement_holds(NodeClient& client, const ProvenStatement& statement,
                                       const crypto::Policy* policy) {
  CIRCULA_TRY(const auto placed, holds_placed_by(client, statement, policy));
  StatementHolds holds;
  for (const auto& [subject, hold] : placed) {
    CIRCULA_TRY(const auto history,
                proven_rows_as_of(statement.proven, client, subject, statement.sheet.period, policy));
    CIRCULA_TRY(add_hold_history(holds, hold, history));
  }
  std::ranges::stable_sort(holds.ended, {}, &EndedHold::entry);
  return holds;
}

}  // namespace circula::cli
