#include "ledger/money/participants.h"

#include <algorithm>

#include "ledger/members/identity.h"
#include "ledger/members/replaced_exchange.h"
#include "ledger/members/successors.h"

namespace circula::ledger {

Result<void> check_still_in_charge(Execution& execution, const std::string& exchange,
                                   std::string_view field) {
  auto in_charge = check_not_replaced(execution, exchange, field);
  if (!in_charge && is_former_member(execution, exchange)) return {};
  return in_charge;
}

proto::ClearingState clearing_of(Execution& execution, const std::string& currency) {
  if (!execution.rules().has(Feature::kClearing)) return {};
  auto clearing =
      execution.read<proto::ClearingState>(clearing_key(currency)).value_or(proto::ClearingState());
  for (proto::ClearingParticipant& participant : *clearing.mutable_participants()) {
    if (participant.status() == proto::PARTICIPANT_STATUS_ACTIVE &&
        exchange_in_charge(execution, participant.exchange()) != participant.exchange())
      participant.set_status(proto::PARTICIPANT_STATUS_LEAVING);
  }
  return clearing;
}

proto::ParticipantStatus participant_status(const proto::ClearingState& clearing,
                                            const std::string& exchange) {
  const auto found =
      std::ranges::find(clearing.participants(), exchange, &proto::ClearingParticipant::exchange);
  return found == clearing.participants().end() ? proto::PARTICIPANT_STATUS_UNSPECIFIED : found->status();
}

Result<void> check_participates(const proto::ClearingState& clearing, const Venue& venue,
                                std::string_view field) {
  if (participant_status(clearing, venue.exchange) == proto::PARTICIPANT_STATUS_ACTIVE) return {};
  return error(Code::E_CROSS_EXCHANGE,
               UserMessage("{} does not take part in {} clearing; that exchange and its settlement bank must "
                           "first submit `clearing join`",
                           venue.exchange, venue.currency),
               std::string(field));
}

Result<std::string> home_of_guest(Execution& execution, std::string_view oid, const std::string& exchange,
                                  std::string_view field) {
  const auto organisation = execution.read<proto::OrgState>(org_key(oid));
  if (!organisation)
    return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", oid), std::string(field));
  if (organisation->admitted_by().empty() || organisation->admitted_by() == exchange) return std::string();
  // An exchange and its successor count as one, because members still repay their debts at the former's bank.
  const std::string home = exchange_in_charge(execution, organisation->admitted_by());
  return home == exchange_in_charge(execution, exchange) ? std::string() : home;
}

}  // namespace circula::ledger
