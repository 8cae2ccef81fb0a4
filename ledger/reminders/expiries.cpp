// Reminders of what ends soon, unless its owner renews it.
#include <algorithm>

#include "ledger/agreements/agreement.pb.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "ledger/controls/mandate.h"
#include "ledger/market/listing.h"
#include "ledger/members/identity.pb.h"
#include "ledger/reminders/reminders.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/trade/lending.pb.h"

namespace circula::ledger {
namespace {

constexpr Seconds kShortLead = 14 * kSecondsPerDay, kLongLead = 30 * kSecondsPerDay;

// Letting something end is a choice, so a reminder is optional unless sales depend on it.
void remind_before(const Execution& execution, Seconds end_s, Seconds lead_s, Task task, TaskList& list) {
  if (execution.time_s() < end_s - lead_s || execution.time_s() >= end_s) return;
  task.since_s = end_s - lead_s;
  task.due_ms = ledger_ms(end_s);
  list.add(std::move(task));
}

bool is_on_sale(const Registered& title) {
  return title.product() != nullptr && title.product()->live_listings() != 0;
}

template <class State>
void remind_of_title(Execution& execution, const State& state, TaskList& list) {
  const Registered subject(list.id(), state);
  if (!subject.is_in_force(execution.time_s()) ||
      (subject.product() != nullptr && subject.product()->retired()))
    return;
  const proto::TitleState title = title_of(execution, subject);
  const auto is_renewal = [&](const std::string& request) {
    return execution.must_read<proto::TitleRequestState>(title_request_key(short_id(request))).has_renew();
  };
  if (std::ranges::any_of(title.title_requests(), is_renewal)) return;
  remind_before(execution, title.ends_s(),
                std::min(kReminderLeadMax, title_terms(execution).renewal_days() * kSecondsPerDay),
                {.action = "renew_title",
                 .actors = holders_of(execution, list.id(), proto::RIGHT_KIND_HOLDING),
                 .otherwise = "title_expires",
                 .optional = !is_on_sale(subject)},
                list);
}

void remind_of_listing(Execution& execution, const proto::ListingState& listing, TaskList& list) {
  if (!takes_orders(listing, execution.time_s())) return;
  remind_before(execution, listing.to_s(), kShortLead,
                {.action = "list_again",
                 .actors = holders_of(execution, short_id(listing.product()), proto::RIGHT_KIND_OPERATION),
                 .otherwise = "sales_stop",
                 .optional = true},
                list);
}

void remind_of_agreement(Execution& execution, const proto::AgreementState& agreement, TaskList& list) {
  const auto title = read_registered(execution, short_id(agreement.product()));
  if (!title || !title->is_in_force(execution.time_s()) || agreement.versions().empty()) return;
  remind_before(execution, agreement.versions().rbegin()->to_s(), kLongLead,
                {.action = "renew_agreement",
                 .actors = holders_of(execution, title->id(), proto::RIGHT_KIND_OPERATION),
                 .otherwise = "sales_stop",
                 .optional = !is_on_sale(*title)},
                list);
}

void remind_of_mandate(Execution& execution, const proto::MandateState& mandate, TaskList& list) {
  if (!is_mandate_in_force(mandate, execution.time_s())) return;
  remind_before(execution, mandate.terms().to_s(), kShortLead,
                {.action = "renew_mandate",
                 .actors = {mandate.terms().principal()},
                 .otherwise = "mandate_ends",
                 .optional = true},
                list);
}

void remind_of_key(Execution& execution, const proto::KeyState& key, TaskList& list) {
  if (key.revoked_at_s() != 0 || !key.replaced_by().empty()) return;
  remind_before(
      execution, key.not_after_s(), kLongLead,
      {.action = "replace_key", .actors = {key.oid()}, .otherwise = "key_expires", .optional = true}, list);
}

// The holder of a file loses no service when its licence ends.
template <class State>
void remind_of_licence(Execution& execution, const State& licence, TaskList& list) {
  if (!std::ranges::contains(licence.terms().modes(), proto::DELIVERY_MODE_API)) return;
  if constexpr (std::is_same_v<State, proto::GrantState>) {
    if (licence.ended_at_s() != 0) return;
  } else if (licence.status() != proto::LICENCE_STATUS_ACTIVE) {
    return;
  }
  remind_before(execution, licence.terms().to_s(), kShortLead,
                {.action = "renew_licence",
                 .actors = {licence.licensee()},
                 .otherwise = "licence_ends",
                 .optional = true},
                list);
}

}  // namespace

void expiry_reminders(TaskList& list) {
  reminder_rule(list, remind_of_title<proto::AssetState>);
  reminder_rule(list, remind_of_title<proto::ProductState>);
  reminder_rule(list, remind_of_listing);
  reminder_rule(list, remind_of_agreement);
  reminder_rule(list, remind_of_mandate);
  reminder_rule(list, remind_of_key);
  reminder_rule(list, remind_of_licence<proto::LicenceState>);
  reminder_rule(list, remind_of_licence<proto::GrantState>);
}

}  // namespace circula::ledger
