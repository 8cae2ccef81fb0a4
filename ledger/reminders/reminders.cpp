// Reminders of what stays as it is until somebody acts: suspensions, debts, stranded money and failed requests.
#include "ledger/reminders/reminders.h"

#include <algorithm>

#include "ledger/agreements/agreement.h"
#include "ledger/agreements/guarantee_period.h"
#include "ledger/agreements/income.h"
#include "ledger/agreements/period_close.h"
#include "ledger/approvals/approval.pb.h"
#include "ledger/assets/reg_order.pb.h"
#include "ledger/assets/rights.h"
#include "ledger/market/listing.h"
#include "ledger/market/price_cap.h"
#include "ledger/members/successors.h"
#include "ledger/money/frozen.h"
#include "ledger/money/funds.pb.h"
#include "ledger/revenue/guarantee.h"
#include "ledger/sharing/share_terms.h"

namespace circula::ledger {
namespace {

void remind_of_sales(Execution& execution, const proto::ListingState& listing, TaskList& list) {
  Task task{.action = "resume_listing",
            .actors = holders_of(execution, short_id(listing.product()), proto::RIGHT_KIND_OPERATION)};
  if (listing.status() == proto::LISTING_STATUS_SUSPENDED) return list.add(std::move(task));
  if (!takes_orders(listing, execution.time_s())) return;
  const auto capped = check_operated_listing(execution, list.id(), listing, {});
  if (capped || capped.error().code != Code::E_PRICE_GUIDE) return;
  task.action = "lower_price";
  task.cause = capped.error();
  list.add(std::move(task));
}

// The key is account/<kind>/<oid>@<exchange>/<currency>.
void remind_of_account(Execution& execution, const proto::AccountState& account, TaskList& list) {
  if (account.balance_minor() <= 0) return;
  const std::size_t at = list.key.find('@'), first = list.key.rfind('/', at) + 1, last = list.key.rfind('/');
  const std::string owner = list.key.substr(first, at - first);
  const Venue venue{list.key.substr(at + 1, last - at - 1), list.key.substr(last + 1)};
  const std::string exchange = exchange_in_charge(execution, venue.exchange);
  Task task{.action = "repay_debt", .actors = {owner}, .waiting = {exchange}};
  if (list.key == account_key(AccountKind::kSuspense, owner, venue) && is_former_member(execution, owner)) {
    task = {.action = "pay_residual", .actors = {exchange}};
  } else if (list.key != account_key(AccountKind::kOwed, owner, venue)) {
    return;
  }
  if (const auto order = frozen_by(execution, owner, venue))
    task.permitted =
        frozen_error(UserMessage("the account of {}", owner), order->reg_order(), order->regulator(), {});
  list.add(std::move(task));
}

void remind_of_freeze(Execution& execution, const proto::RegOrderState& order, TaskList& list) {
  if (order.lifted_at_s() != 0) return;
  Task task{.action = "review_freeze", .actors = {order.regulator()}, .optional = true};
  if (order.freeze().has_subject())
    task.waiting = holders_of(execution, short_id(order.freeze().subject()), proto::RIGHT_KIND_HOLDING);
  list.add(std::move(task));
}

void remind_of_member(Execution& /*execution*/, const proto::OrgState& member, TaskList& list) {
  for (const std::string& authority : {member.suspended_by(), member.suspending_exchange()}) {
    if (!authority.empty() && member.status() != proto::ORG_STATUS_EXITED)
      return list.add({.action = "review_suspension",
                       .actors = {authority},
                       .optional = true,
                       .waiting = {list.key.substr(list.key.find('/') + 1)}});
  }
}

void remind_of_sharing(Execution& execution, const proto::ShareState& share, TaskList& list) {
  if (share.status() == proto::SHARE_STATUS_SUSPENDED && share_over_at(share, execution.time_s()) == 0)
    list.add({.action = "review_suspension", .actors = {share.suspended_by()}, .optional = true});
}

void remind_of_return(Execution& execution, const proto::PayoutState& payout, TaskList& list) {
  if (payout.status() == proto::PAYOUT_STATUS_RETURNED && !is_former_member(execution, payout.payee()))
    list.add({.action = "order_payout_again", .actors = {payout.payee()}});
}

void remind_of_request(Execution& /*execution*/, const proto::ApprovalState& approval, TaskList& list) {
  const bool has_failed = approval.status() > proto::APPROVAL_STATUS_EXECUTED;
  if (has_failed && approval.declined_by() != approval.requester())
    list.add({.action = "review_request", .actors = {approval.requester()}});
}

// Only the first period in which the candidate owes or is owed a top-up.
void remind_of_guarantee(Execution& execution, const proto::AgreementState& agreement, TaskList& list) {
  const LedgerAgreements agreements(execution);
  const std::string name = agreement_name(list.id());
  for (Seconds day_s = agreement.versions(0).from_s(); day_s < execution.time_s();) {
    const auto measured = guarantees_of_day(agreements, name, day_s);
    if (!measured) return;
    const Period& days = measured->days;
    const std::string& exchange = measured->terms->guaranteed_at;
    const Seconds from_s = exchange.empty() ? days.to : closable_from(execution, days.to);
    if (execution.time_s() < from_s) return;
    day_s = std::max(days.to, day_s + kSecondsPerDay);
    Seconds ended_s = 0;
    for (const auto& version : agreement.versions()) {
      if (version.from_s() < days.to) ended_s = version.to_s();
    }
    // The rest of a partly closed period gets no top-up.
    const bool is_closed = std::ranges::any_of(agreement.closed(), [&](const proto::ClosedPeriod& closed) {
      return closed.from_s() < days.to && days.from < closed.to_s();
    });
    if (is_closed || (ended_s != 0 && ended_s <= days.from)) continue;
    const auto earned = [&](std::string_view party) {
      return earned_between(execution, list.id(), party, days, origin_at(exchange));
    };
    for (const TopUp& owed : top_ups(*measured->terms, earned)) {
      if (list.candidate != owed.party && list.candidate != owed.guarantor) continue;
      return list.add({.action = "close_period",
                       .actors = {list.candidate},
                       .scope = {{"from", format_time(days.from)}, {"to", format_time(days.to)}},
                       .since_s = from_s});
    }
  }
}

}  // namespace

void reminder_tasks(TaskList& list) {
  expiry_reminders(list);
  reminder_rule(list, remind_of_sales);
  reminder_rule(list, remind_of_account);
  reminder_rule(list, remind_of_freeze);
  reminder_rule(list, remind_of_member);
  reminder_rule(list, remind_of_sharing);
  reminder_rule(list, remind_of_return);
  reminder_rule(list, remind_of_request);
  reminder_rule(list, remind_of_guarantee);
}

}  // namespace circula::ledger
