// Record 17 CONTRACT on the exchange: sign, amend, terminate.
//
// An accepted order becomes a contract when seller, buyer and exchange sign its terms. It grants the licence,
// and pins the version of every agreement that will share its income: what was checked when it was signed
// holds when it is settled, whatever is agreed meanwhile. (A report off the exchange may follow the versions;
// here that would let somebody else's agreement stop a settlement.)
//
// Terminating ends what is not delivered. Both sides may at any time; one alone when the other has failed it:
// a rejected delivery was not cured in time, or a date has passed and nothing was delivered, or paid in. With
// the exchange both sides end what is accepted, too, so that there is a way out when it cannot be settled.
// Either side of a purchase under a standing offer ends the milestones that have not started.
#pragma once

#include "ledger/market/order.pb.h"
#include "ledger/trade/milestone.h"

namespace circula::ledger {

inline constexpr std::uint16_t kEffectContractSigned = 1703;
inline constexpr std::uint16_t kEffectContractAmended = 1704;
inline constexpr std::uint16_t kEffectContractTerminated = 1705;

[[nodiscard]] Result<void> sign_contract(Execution& execution, const proto::ContractSign& body);
[[nodiscard]] Result<void> amend_contract(Execution& execution, const proto::ContractAmend& body);
[[nodiscard]] Result<void> terminate_contract(Execution& execution, const proto::ContractTerminate& body);

// For a purchase under a standing offer: runs the checks of `sign` but those of the signatures, and stores the contract
// as funded. The caller places the holds and adjusts the open items.
[[nodiscard]] Result<LiveContract> write_funded_contract(Execution& execution,
                                                         const proto::ContractSign& body,
                                                         const proto::OrderState& order);
// E_DIGEST, E_TERMS. `field` contains all three.
[[nodiscard]] Result<void> check_contract_periods(const proto::DataDigest& text,
                                                  std::uint32_t acceptance_days, std::uint32_t cure_days,
                                                  const std::string& field);
// E_NOT_FOUND, E_ROLE.
[[nodiscard]] Result<void> check_forum(Execution& execution, const std::string& oid,
                                       const std::string& field);

// A milestone's deadline, as moved by the cure period after the last freeze on the product, and by an outage.
[[nodiscard]] std::int64_t milestone_deadline(Execution& execution, const LiveContract& contract,
                                              std::int64_t due_s);
// Whether a default on this milestone lets `oid` terminate the contract alone.
[[nodiscard]] bool was_failed(Execution& execution, const proto::MilestoneState& milestone,
                              const LiveContract& contract, const std::string& oid, std::int64_t time_s);

// Whether the buyer, given such a default, can recover the hold although the seller may have earned it.
[[nodiscard]] Result<void> permit_reclaim(Execution& execution, const LiveContract& contract, std::uint32_t n,
                                          const std::string& field);
// Whether the seller has missed the deadline for the final count of a started month.
[[nodiscard]] bool is_final_count_overdue(Execution& execution, const proto::MilestoneState& milestone,
                                          const LiveContract& contract);

}  // namespace circula::ledger
