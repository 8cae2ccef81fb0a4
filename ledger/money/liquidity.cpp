#include "ledger/money/liquidity.h"

#include <fmt/core.h>
#include <algorithm>

#include "crypto/hash.h"

namespace circula::ledger {

bool has_position(Execution& execution, const Venue& venue) {
  return participant_status(clearing_of(execution, venue.currency), venue.exchange) !=
         proto::PARTICIPANT_STATUS_UNSPECIFIED;
}

std::int64_t stored_balance(Execution& execution, AccountKind kind, const std::string& oid,
                            const Venue& venue) {
  const auto account = execution.read<proto::AccountState>(account_key(kind, oid, venue));
  return account ? account->balance_minor() : 0;
}

Result<void> check_not_late(Execution& execution, const Venue& venue, const std::string& field) {
  const proto::PositionState position = position_of(execution, venue);
  const auto is_overdue = [&](const proto::ClearingDebt& debt) {
    return debt.pay_by_s() <= execution.time_s();
  };
  if (std::ranges::none_of(position.payables(), is_overdue)) return {};
  return error(
      Code::E_LIMIT,
      UserMessage("{} is late with a clearing payment; its settlement bank must first record `clearing paid`",
                  venue.exchange),
      field);
}

std::int64_t exchange_cash(Execution& execution, const Venue& venue) {
  const proto::PositionState position = position_of(execution, venue);
  return stored_balance(execution, AccountKind::kBank, venue.exchange, venue) -
         position.pending_payouts_minor() - payable_minor(position) +
         std::min<std::int64_t>(position.position_minor(), 0);
}

SubjectKey moved_in_key(Execution& execution, const std::string& guest, const Venue& venue) {
  return unique_key("moved_in",
                    crypto::sha256(fmt::format("{}/{}/{}/{}", guest, venue.exchange, venue.currency,
                                               clearing_of(execution, venue.currency).cut_at_s())));
}

void advance_missing_cash(Execution& execution, Postings& postings, const std::string& bank,
                          const SubjectKey& counter) {
  const Venue& venue = postings.venue();
  if (!has_position(execution, venue)) return;
  const std::int64_t outflow = stored_balance(execution, AccountKind::kBank, venue.exchange, venue) -
                               postings.balance(AccountKind::kBank, venue.exchange);
  const std::int64_t missing = outflow - std::max<std::int64_t>(exchange_cash(execution, venue), 0);
  if (missing <= 0) return;
  postings.bank_receives(missing, counter);
  postings.credit(bank, missing, counter);
}

}  // namespace circula::ledger
