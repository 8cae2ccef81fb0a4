// A purchase of months that its buyer would not receive.
#include <ranges>

#include "ledger/hazards/hazards.h"
#include "ledger/trade/renewal.h"

namespace circula::ledger {
namespace {

std::string delivering_process(const Histories& histories, const PaidSubscription& subscription) {
  for (const PaidTerm& term : std::views::reverse(subscription.terms) | std::views::drop(1)) {
    if (std::string process = last_delivery(histories.recent(term.key()), 1).process; !process.empty())
      return process;
  }
  return {};
}

void add_lost_months(const Histories& histories, const PaidSubscription& subscription, Hazards& found) {
  const PaidTerm& bought = subscription.terms.back();
  const proto::ContractState& contract = bought.contract.state;
  if (subscription.overlap_until_s - kRenewalWindow > contract.signed_at_s())
    found.push_back(
        {"lost_months",
         UserMessage("your subscription is paid until {}, so this purchase would pay for the same "
                     "months again; renew it from {}",
                     day_key(subscription.overlap_until_s - 1),
                     day_key(subscription.overlap_until_s - kRenewalWindow)),
         {subscription.overlapped}});
  if (subscription.terms.size() == 1) return;
  if (bought.is_cut_by_licence)
    found.push_back({"lost_months",
                     UserMessage("the offer's licence would end on {}, before the months that you pay for; "
                                 "renew for fewer months",
                                 day_key(bought.until_s - 1)),
                     subscription.keys()});
  found.push_back(
      {"unserved_renewal",
       "the seller's connector does not confirm that it serves renewals, so you could lose paid days and "
       "your "
       "API keys; ask the seller to start or upgrade it, or buy again after your subscription has ended",
       subscription.keys(),
       Hazard::Question{delivering_process(histories, subscription),
                        fmt::format("/v1/served/{}/{}/{}", contract.seller(),
                                    object_text(ObjectKind::kProduct, short_id(contract.product())),
                                    bought.licence.product_version())}});
}

}  // namespace

void find_renewal_hazards(const RecordChanges& changes, const Histories& histories, Hazards& found) {
  for (const auto& [key, is_new, before, after] : changes.of<proto::ContractState>()) {
    const LiveContract contract{first_id_in(key), after};
    if (!is_new || !contract.is_purchase() || contract.is_free()) continue;
    const PaidSubscription* subscription = changes.subscriptions.of(contract.id);
    if (subscription == nullptr) continue;
    if (!subscription->lookup)
      found.push_back({"unchecked", UserMessage("the node cannot tell whether this purchase renews a "
                                                "subscription: {}; try again, or use another node",
                                                subscription->lookup.error().detail)});
    add_lost_months(histories, *subscription, found);
  }
}

}  // namespace circula::ledger
