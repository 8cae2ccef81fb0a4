// Reports subscriptions, with their renewals and the date until which they are paid (docs/reference/api.md, "Subjects").
#pragma once

#include <boost/json/object.hpp>

#include "ledger/trade/renewal.h"
#include "node/api/access.h"
#include "node/api/follow_ups.h"

namespace circula::node::api {

// "running", "cancelled", "unfunded" or "ended".
[[nodiscard]] std::string_view subscription_status(const ledger::PaidSubscription& subscription,
                                                   ledger::Seconds now_s);

// For one request, whose caller is told of a subscription only if it can read all of its contracts.
class SubscriptionReader {
 public:
  SubscriptionReader(const Backend& backend, const Caller& caller, ledger::MonthlyContracts contracts);

  // Adds `subscription` to the view of a contract or its licence. Omits it while the node cannot find renewals.
  [[nodiscard]] ledger::Result<void> put(boost::json::object& view, const ledger::SubjectKey& key);
  // Null unless this contract or licence is part of one.
  [[nodiscard]] ledger::Result<const ledger::PaidSubscription*> of(const ledger::SubjectKey& key);

 private:
  const Backend& backend_;
  const Caller& caller_;
  ledger::BlockState state_;
  ledger::SubscriptionFinder finder_;
};

// The tasks to renew the subscriptions of `query.actor` that end soon.
[[nodiscard]] ledger::Result<std::vector<FollowUp>> renewal_tasks(const Backend& backend,
                                                                  const Caller& caller,
                                                                  const ledger::WriteBehind& rows,
                                                                  const TaskQuery& query,
                                                                  ledger::Seconds now_s);

}  // namespace circula::node::api
