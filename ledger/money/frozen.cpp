#include "ledger/money/frozen.h"

#include <algorithm>
#include <set>

#include "ledger/members/identity.h"
#include "ledger/money/posting.h"
#include "ledger/money/settlement_banks.h"
#include "ledger/values/object_id.h"

namespace circula::ledger {
namespace {

proto::FrozenState frozen_state(Execution& execution, std::string_view oid) {
  return execution.read<proto::FrozenState>(frozen_key(oid)).value_or(proto::FrozenState());
}

// Wherever there can be an account.
std::set<std::pair<std::string, std::string>> all_venues(Execution& execution) {
  std::set<std::pair<std::string, std::string>> venues;
  for (const proto::SettlementBank& bank : execution.chain().genesis.settlement_banks())
    venues.emplace(bank.exchange(), bank.currency());
  const proto::BankAppointments appointments = bank_appointments(execution);
  for (const auto& appointed : appointments.appointments())
    venues.emplace(appointed.exchange(), appointed.currency());
  return venues;
}

void write(Execution& execution, const std::string& oid, const proto::FrozenState& state) {
  execution.change(frozen_key(oid), kEffectFrozen, state, state);
}

}  // namespace

bool covers(const proto::FrozenAccounts& accounts, const Venue& venue) {
  return (accounts.exchange().empty() || accounts.exchange() == venue.exchange) &&
         (accounts.currency().empty() || accounts.currency() == venue.currency);
}

std::optional<proto::FrozenAccounts> frozen_by(Execution& execution, std::string_view oid,
                                               const Venue& venue) {
  if (!execution.rules().has(Feature::kFreezes)) return std::nullopt;
  const proto::FrozenState state = frozen_state(execution, oid);
  for (const proto::FrozenAccounts& accounts : state.accounts()) {
    if (covers(accounts, venue)) return accounts;
  }
  return std::nullopt;
}

Error frozen_error(const UserMessage& what, const std::string& reg_order, const std::string& regulator,
                   const std::string& field) {
  return error(Code::E_FROZEN,
               UserMessage("{} is frozen by regulatory order {} of {}", what,
                           object_text(ObjectKind::kRegOrder, short_id(reg_order)), regulator),
               field);
}

Result<void> freeze_accounts(Execution& execution, const std::string& oid,
                             const proto::FrozenAccounts& accounts) {
  constexpr int kOrdersMax = 64;
  proto::FrozenState state = frozen_state(execution, oid);
  if (state.accounts_size() >= kOrdersMax)
    return error(Code::E_LIMIT, "the organisation's accounts have reached the limit of 64 freezes", "freeze");
  *state.add_accounts() = accounts;
  write(execution, oid, state);
  return {};
}

Result<void> lift_accounts(Execution& execution, const std::string& oid, const ShortId& reg_order) {
  proto::FrozenState state = frozen_state(execution, oid);
  auto& all = *state.mutable_accounts();
  const auto lifted = std::ranges::find(all, reg_order.text(), &proto::FrozenAccounts::reg_order);
  assume(lifted != all.end(), "an order in force is listed");
  const proto::FrozenAccounts accounts = *lifted;
  all.erase(lifted);
  write(execution, oid, state);
  const auto organisation = execution.read<proto::OrgState>(org_key(oid));
  if (!organisation || organisation->status() == proto::ORG_STATUS_EXITED)
    return {};  // its money waits all the same
  std::map<std::string, int> open_items;
  for (const auto& [exchange, currency] : all_venues(execution)) {
    const Venue venue{exchange, currency};
    if (!covers(accounts, venue) || frozen_by(execution, oid, venue)) continue;
    Postings postings(execution, venue, proto::MONEY_CAUSE_UNSPECIFIED, reg_order);
    postings.release_suspense(oid, reg_order_key(reg_order));
    if (auto written = postings.write(open_items); !written) return written;
  }
  adjust_open_items(execution, open_items);
  return {};
}

}  // namespace circula::ledger
