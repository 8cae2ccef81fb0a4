// The last day of the calls or updates after a purchase or a cancellation.
#include <algorithm>

#include "ledger/consequences/record_changes.h"
#include "ledger/trade/monthly.h"
#include "ledger/trade/renewal.h"

namespace circula::ledger {
namespace {

void add_bought_months(RecordChanges& changes, const SubjectKey& key, const PaidSubscription& subscription) {
  if (subscription.overlap_until_s != 0)
    changes.found.push_back({Consequence::Kind::kUnusual,
                             "overlap",
                             {key, subscription.overlapped},
                             {{"until_s", std::to_string(subscription.overlap_until_s)}}});
  if (!subscription.has_paid_months()) return;
  const PaidTerm& bought = subscription.terms.back();
  boost::json::object values{{"is_api", bought.is_api}, {"until_s", std::to_string(bought.until_s)}};
  if (subscription.terms.size() > 1) values["renews_s"] = std::to_string(bought.from_s);
  changes.found.push_back({Consequence::Kind::kChange, "paid_until", subscription.keys(), std::move(values)});
}

// A licence that ends with the contract has a consequence of its own, but a renewal's leaves the earlier months.
void add_last_day(RecordChanges& changes, const SubjectKey& key, const proto::ContractState& contract,
                  const PaidSubscription* subscription) {
  const auto licence = changes.now.must_read<proto::LicenceState>(licence_key(first_id_in(key)));
  const bool is_renewed = subscription != nullptr && subscription->terms.size() > 1;
  const bool is_api = subscription != nullptr
                          ? subscription->terms.front().is_api
                          : std::ranges::contains(licence.terms().modes(), proto::DELIVERY_MODE_API);
  if ((licence.status() > proto::LICENCE_STATUS_ACTIVE && !is_renewed) ||
      (subscription == nullptr && !is_api))
    return;
  Seconds end_s =
      subscription != nullptr && subscription->has_paid_months() ? subscription->paid_until_s() : 0;
  for (const proto::MilestoneState& month : contract.milestones()) {
    if (is_metered(month) && month.status() != proto::CONTRACT_STATUS_TERMINATED)
      end_s = std::min(month.due_s() + 1, licence.terms().to_s());
  }
  boost::json::object values;
  if (end_s > changes.now.time_s()) values["to_s"] = std::to_string(end_s);
  changes.found.push_back({Consequence::Kind::kIrreversible, is_api ? "calls_end" : "updates_end",
                           is_renewed ? subscription->keys() : std::vector{key}, std::move(values)});
}

}  // namespace

void find_paid_terms(RecordChanges& changes) {
  const auto terminated = [](const proto::ContractState& contract) {
    return std::ranges::count(contract.milestones(), proto::CONTRACT_STATUS_TERMINATED,
                              &proto::MilestoneState::status);
  };
  for (const auto& [key, is_new, before, after] : changes.of<proto::ContractState>()) {
    if (after.exchange().empty() || (!is_new && terminated(after) == terminated(before))) continue;
    const PaidSubscription* subscription = changes.subscriptions.of(first_id_in(key));
    if (subscription != nullptr && !subscription->lookup) continue;
    if (!is_new)
      add_last_day(changes, key, after, subscription);
    else if (subscription != nullptr)
      add_bought_months(changes, key, *subscription);
  }
}

}  // namespace circula::ledger
