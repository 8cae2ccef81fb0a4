// Which bank keeps the money of an exchange's customers.
#include "ledger/decisions/matter.h"

#include "ledger/members/identity.h"
#include "ledger/money/account.h"
#include "ledger/money/settlement_banks.h"

namespace circula::ledger {
namespace {

std::string bank_of(Execution& execution, const proto::BankChange& change) {
  const auto state = execution.read<proto::BankState>(bank_key({change.exchange(), change.currency()}));
  return state ? state->bank() : std::string();
}

}  // namespace

Result<void> check_bank(Execution& execution, const proto::BankChange& change) {
  const auto exchange = execution.read<proto::OrgState>(org_key(change.exchange()));
  // One that is suspended or has left gets no new bank, but another one for what is still owed at the old.
  if (!exchange || change.before().empty()) {
    if (auto active = active_organisation(execution, change.exchange(), "bank.exchange"); !active)
      return active.error();
  }
  if (!has_kind(*exchange, proto::ORG_KIND_EXCHANGE))
    return error(Code::E_ROLE, UserMessage("{} is not an exchange", change.exchange()), "bank.exchange");
  if (change.before().empty()) {
    if (auto good = execution.codes().check_current_currency(change.currency(), "bank.currency"); !good)
      return good;
  }
  if (const std::string now = bank_of(execution, change); now != change.before()) {
    const UserMessage is = now.empty()
                               ? UserMessage("the exchange has no settlement bank for {}", change.currency())
                               : UserMessage("the settlement bank is {}", now);
    return error(Code::E_CONFLICT,
                 UserMessage("{}, but the proposal expects \"{}\"; propose it again", is, change.before()),
                 "bank.before");
  }
  const auto bank = active_organisation(execution, change.after(), "bank.after");
  if (!bank) return bank.error();
  if (!has_kind(*bank, proto::ORG_KIND_BANK))
    return error(Code::E_ROLE, UserMessage("{} is not a bank", change.after()), "bank.after");
  if (change.after() == change.before())
    return error(Code::E_DUPLICATE, UserMessage("{} is already the settlement bank", change.after()),
                 "bank.after");
  return check_room(bank_appointments(execution), "bank");
}

// From the next second of the block on, so that whatever was ordered until now belongs to the bank before, also when
// the decision counts late.
void change_bank(Execution& execution, const proto::BankChange& change) {
  auto appointments = bank_appointments(execution);
  proto::BankAppointment& added = *appointments.add_appointments();
  added.set_exchange(change.exchange());
  added.set_currency(change.currency());
  added.set_before(change.before());
  added.set_bank(change.after());
  const auto now_s = static_cast<std::int64_t>(execution.chain().time_ms / 1000);
  added.set_from_s(change.before().empty() ? execution.time_s() : now_s + 1);
  execution.change(config_key("banks"), kEffectBanks, appointments, appointments);
  proto::SettlementBank appointed;
  appointed.set_exchange(change.exchange());
  appointed.set_currency(change.currency());
  appointed.set_bank(change.after());
  appoint_bank(execution, appointed);
}

}  // namespace circula::ledger
