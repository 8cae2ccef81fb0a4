// Joins a buyer's contracts for a product that is sold by the month into subscriptions, and derives the date until which
// each is paid (docs/reference/records/offers.md, "Renewals"). No rule depends on this.
//
// Invariants
//  1. a renewal stays one, whatever is cancelled or refunded later;
//  2. a month whose money has returned to the buyer does not count, so it moves every later date.
#pragma once

#include <memory>

#include "ledger/trade/milestone.h"
#include "ledger/trade/monthly_contracts.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

inline constexpr Seconds kRenewalWindow = 30 * kSecondsPerDay;

struct MonthlyContract {
  LiveContract contract;
  proto::LicenceState licence;
  bool is_api = false;  // otherwise a folder, whose snapshot buys no updates unless it renews
  std::uint32_t months = 0;
  std::uint64_t entry = 0;  // that signed it
  std::uint64_t version = 0;

  [[nodiscard]] SubjectKey key() const { return contract_key(contract.id); }
};
// Nothing for any other contract. Throws StorageFault.
[[nodiscard]] std::optional<MonthlyContract> monthly_contract(BlockState& state, const ShortId& id);

struct PaidTerm : MonthlyContract {
  Seconds from_s = 0, until_s = 0;
  bool is_cut_by_licence = false;
};

struct PaidSubscription {
  std::vector<PaidTerm> terms;  // the first contract, and its renewals
  // Another subscription for the same purposes, which is paid beyond this one's start.
  SubjectKey overlapped = {};
  Seconds overlap_until_s = 0;
  Result<void> lookup = {};  // an error if the other contracts are unknown, so that terms may be missing

  [[nodiscard]] Seconds paid_until_s() const { return terms.back().until_s; }
  [[nodiscard]] bool has_paid_months() const { return paid_until_s() > terms.front().from_s; }
  // A folder's snapshot without periods.
  [[nodiscard]] bool is_single_sale() const {
    return !terms.front().is_api && terms.front().contract.state.milestones_size() == 1;
  }
  [[nodiscard]] bool is_cancelled() const {
    return terms.back().contract.state.milestones().rbegin()->status() == proto::CONTRACT_STATUS_TERMINATED;
  }
  [[nodiscard]] std::vector<SubjectKey> keys() const;
  // REQUIRES: it is one of the terms.
  [[nodiscard]] const PaidTerm& term_of(const ShortId& contract) const;
};

// Remembers its answers, so it must not outlive a change of the state.
class SubscriptionFinder {
 public:
  // An empty `others` finds no renewals.
  SubscriptionFinder(BlockState& state, MonthlyContracts others)
      : state_(state), others_(std::move(others)) {}

  // Null unless the contract is sold by the month. Throws StorageFault.
  [[nodiscard]] const PaidSubscription* of(const ShortId& contract);

 private:
  BlockState& state_;
  MonthlyContracts others_;
  std::map<ShortId, std::shared_ptr<const PaidSubscription>> found_;  // the terms of one share it
};

}  // namespace circula::ledger
