#include "node/api/subscriptions.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "crypto/try.h"
#include "ledger/market/listing.h"
#include "node/api/stored_fields.h"
#include "node/api/subscription_view.h"
#include "node/api/views.h"

namespace circula::node::api {
namespace {

using ledger::PaidSubscription;
using ledger::Result;
using ledger::Seconds;

constexpr Seconds kRenewalLead = 14 * ledger::kSecondsPerDay;

}  // namespace

std::string_view subscription_status(const PaidSubscription& subscription, Seconds now_s) {
  if (subscription.has_paid_months() && now_s < subscription.paid_until_s())
    return subscription.is_cancelled() ? "cancelled" : "running";
  const ledger::LiveContract& last = subscription.terms.back().contract;
  const bool can_be_funded = std::ranges::any_of(last.state.milestones(), [&](const auto& milestone) {
    return ledger::is_untouched(milestone) && now_s < milestone.due_s();
  });
  return can_be_funded && !last.is_purchase() ? "unfunded" : "ended";
}

SubscriptionReader::SubscriptionReader(const Backend& backend, const Caller& caller,
                                       ledger::MonthlyContracts contracts)
    : backend_(backend),
      caller_(caller),
      state_([&backend](const ledger::SubjectKey& key) { return backend.subject(key); }),
      finder_(state_, std::move(contracts)) {}

Result<const PaidSubscription*> SubscriptionReader::of(const ledger::SubjectKey& key) try {
  const ledger::SubjectKind kind = ledger::kind_of(key);
  const PaidSubscription* found = nullptr;
  if ((kind == ledger::SubjectKind::kContract || kind == ledger::SubjectKind::kLicence) &&
      ledger::contain("subscriptions", [&] { found = finder_.of(ledger::first_id_in(key)); }))
    return ledger::rule_fault_error();
  const bool is_shown =
      found != nullptr && found->lookup && !found->is_single_sale() &&
      std::ranges::all_of(found->keys(), std::bind_front(&Caller::may_read_subject, &caller_));
  return is_shown ? found : nullptr;
} catch (const ledger::StorageFault& fault) {
  return fault.error;
}

Result<void> SubscriptionReader::put(boost::json::object& view, const ledger::SubjectKey& key) {
  CIRCULA_TRY(const auto* subscription, of(key));
  if (subscription == nullptr) return {};
  const auto now_s = static_cast<Seconds>(backend_.status().ledger_time_ms / 1000);
  boost::json::object& shown = view["subscription"].emplace_object();
  shown["form"] = subscription->terms.front().is_api ? "api" : "folder";
  shown["status"] = subscription_status(*subscription, now_s);
  boost::json::array& contracts = shown["contracts"].emplace_array();
  for (const ledger::PaidTerm& term : subscription->terms)
    contracts.emplace_back(ledger::object_text(ledger::ObjectKind::kContract, term.contract.id));
  if (!subscription->has_paid_months()) return {};
  put_time(shown, "paid_until", ledger::ledger_ms(subscription->paid_until_s()));
  if (const Seconds from_s = subscription->paid_until_s() - ledger::kRenewalWindow; now_s < from_s)
    put_time(shown, "renewable_from", ledger::ledger_ms(from_s));
  return {};
}

// A buyer that has cancelled has decided already.
Result<std::vector<FollowUp>> renewal_tasks(const Backend& backend, const Caller& caller,
                                            const ledger::WriteBehind& rows, const TaskQuery& query,
                                            Seconds now_s) {
  const ledger::Period soon{now_s + 1, now_s + kRenewalLead + 1};
  CIRCULA_TRY(const auto ids, contracts_ending(rows, query.actor, soon));
  SubscriptionReader reader(backend, caller, monthly_contracts(rows));
  std::vector<FollowUp> found;
  for (const ledger::ShortId& id : std::set(ids.begin(), ids.end())) {
    if (!query.object.empty() && query.object != ledger::contract_key(id)) continue;
    CIRCULA_TRY(const auto* subscription, reader.of(ledger::contract_key(id)));
    if (subscription == nullptr || subscription_status(*subscription, now_s) != "running") continue;
    const ledger::PaidTerm& last = subscription->terms.back();
    CIRCULA_TRY(const auto listing,
                stored_fields<ledger::proto::ListingState>(
                    backend, ledger::listing_key(ledger::short_id(last.contract.state.listing()))));
    if (last.contract.id != id || !soon.contains(last.until_s) || !listing ||
        !ledger::takes_orders(*listing, now_s))
      continue;
    found.push_back({last.key(),
                     {.action = "renew",
                      .actors = {query.actor},
                      .due_ms = ledger::ledger_ms(last.until_s),
                      .otherwise = "subscription_ends",
                      .since_s = last.until_s - kRenewalLead}});
  }
  return found;
}

}  // namespace circula::node::api
