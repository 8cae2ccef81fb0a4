#include "ledger/money/payout_bank.h"

#include "crypto/try.h"
#include "ledger/money/payout_recovery.pb.h"
#include "ledger/money/settlement_banks.h"

namespace circula::ledger {
namespace {

std::optional<proto::PayoutBankState> assigned_bank(Execution& execution, const ShortId& id) {
  if (!execution.rules().has(Feature::kPayoutHandover)) return std::nullopt;
  return execution.read<proto::PayoutBankState>(payout_bank_key(id));
}

}  // namespace

Result<std::string> responsible_bank(Execution& execution, const ShortId& id,
                                     const proto::PayoutState& payout, std::string_view field) {
  if (const auto assigned = assigned_bank(execution, id)) return assigned->bank();
  const Venue venue{payout.exchange(), payout.currency()};
  CIRCULA_TRY(const auto current, settlement_bank(execution, venue.exchange, venue.currency, field));
  if (payout.ordered_at_s() == 0) return current.bank();
  const std::string bank =
      bank_at(bank_appointments(execution), venue, current.bank(), payout.ordered_at_s());
  const bool passes_on = !execution.rules().has(Feature::kPayoutHandover) && bank != current.bank() &&
                         is_former_member(execution, bank);
  return passes_on ? current.bank() : bank;
}

void assign_payout_bank(Execution& execution, const ShortId& id, const std::string& bank,
                        std::map<std::string, int>& open_items) {
  if (!execution.rules().has(Feature::kPayoutHandover)) return;
  proto::PayoutBankState state;
  state.set_bank(bank);
  execution.change(payout_bank_key(id), kEffectPayoutBank, state, state);
  ++open_items[bank];
}

void discharge_payout_bank(Execution& execution, const ShortId& id, std::map<std::string, int>& open_items) {
  if (const auto assigned = assigned_bank(execution, id)) --open_items[assigned->bank()];
}

}  // namespace circula::ledger
