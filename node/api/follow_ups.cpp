#include "node/api/follow_ups.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/format/membership.h"
#include "ledger/members/identity.h"
#include "ledger/restrictions.h"
#include "ledger/state/parameters.h"
#include "ledger/values/amount_text.h"
#include "node/api/follow_up_view.h"
#include "node/api/restart.h"
#include "node/api/stored_fields.h"
#include "node/views/related_view.h"

namespace circula::node::api {
namespace {

namespace proto = ledger::proto;
using ledger::Result;
using ledger::Seconds;
using ledger::SubjectKind;

// No record completes a review, so it expires. That of purchases lasts as long as a first payout waits.
constexpr Seconds kShareReviewTime = 30 * ledger::kSecondsPerDay,
                  kPurchaseReviewTime = 7 * ledger::kSecondsPerDay;

ledger::Error review_cause(UserMessage detail) {
  return ledger::error(ledger::Code::E_STATE, std::move(detail));
}

// A task that concerns no kind of subject belongs to its actor's organisation.
bool asks_for_own_tasks(const TaskQuery& query) {
  return query.kinds == views::RelatedView::kinds() &&
         (query.object.empty() || query.object == ledger::org_key(query.actor));
}

Result<void> add_restart_task(const Backend& backend, const TaskQuery& query, std::vector<FollowUp>& found) {
  const auto restart = last_restart(backend);
  if (!restart || !restart->holds_payouts) return {};
  const ledger::SubjectKey own = ledger::org_key(query.actor);
  CIRCULA_TRY(const auto member, stored_fields<proto::OrgState>(backend, own));
  if (member && (ledger::has_kind(*member, proto::ORG_KIND_EXCHANGE) ||
                 ledger::has_kind(*member, proto::ORG_KIND_BANK)))
    found.push_back({own,
                     {.action = "reconcile_restart",
                      .actors = {query.actor},
                      .cause = review_cause(restart->summary())}});
  return {};
}

Result<void> add_calendar_task(const Backend& backend, const TaskQuery& query, Seconds now_s,
                               std::vector<FollowUp>& found) {
  const ledger::SubjectKey own = ledger::org_key(query.actor);
  CIRCULA_TRY(const auto parameters,
              stored_fields<proto::Parameters>(backend, ledger::config_key("parameters")));
  const auto year = parameters ? ledger::year_without_holidays(*parameters, now_s) : std::nullopt;
  if (!year) return {};
  CIRCULA_TRY(const auto nodes, stored_fields<proto::Configuration>(backend, ledger::config_key("voters")));
  const auto is_own_voter = [&](const proto::Member& node) {
    return ledger::votes(node) && node.oid() == query.actor;
  };
  if (nodes && std::ranges::any_of(nodes->members(), is_own_voter))
    found.push_back({own,
                     {.action = "propose_holidays",
                      .actors = {query.actor},
                      .cause = review_cause(UserMessage("the chain has no holidays for {}", *year))}});
  return {};
}

}  // namespace

Result<std::vector<FollowUp>> follow_ups(const Backend& backend, const ledger::WriteBehind& rows,
                                         const TaskQuery& query, std::uint64_t now_ms) {
  const auto now_s = static_cast<Seconds>(now_ms / 1000);
  const auto wanted = [&](FollowUpKind kind, SubjectKind subject, Seconds since_s) -> Result<DatedSubjects> {
    if (std::ranges::count(query.kinds, subject) == 0) return DatedSubjects();
    CIRCULA_TRY(auto listed, follow_ups_since(rows, kind, query.actor, since_s));
    std::erase_if(listed,
                  [&](const auto& one) { return !query.object.empty() && one.first != query.object; });
    return listed;
  };
  std::vector<FollowUp> found;
  CIRCULA_TRY(const auto acquired, wanted(FollowUpKind::kPayees, SubjectKind::kAgreement, 0));
  for (const auto& [key, time_s] : std::map(acquired.begin(), acquired.end())) {
    CIRCULA_TRY(const auto hazard,
                ledger::find_unconfirmed_payees(backend.genesis(), backend.reader(), backend.index(), now_ms,
                                                ledger::first_id_in(key)));
    if (hazard)
      found.push_back(
          {key, {.action = "confirm_payees", .actors = {query.actor}, .cause = hazard->as_error()}});
  }
  CIRCULA_TRY(const auto changed, wanted(FollowUpKind::kShares, SubjectKind::kAgreement,
                                         query.changed_since_s.value_or(now_s - kShareReviewTime)));
  for (const auto& [key, time_s] : changed) {
    found.push_back({key,
                     {.action = "review_shares",
                      .actors = {query.actor},
                      .cause = review_cause(
                          UserMessage("a version that you have not signed changes or ends your share from {}",
                                      ledger::day_key(time_s)))}});
    found.back().task.scope["from"] = ledger::format_time(time_s);
  }
  CIRCULA_TRY(const auto split,
              wanted(FollowUpKind::kPurchases, SubjectKind::kContract, now_s - kPurchaseReviewTime));
  for (const auto& [key, time_s] : split) {
    CIRCULA_TRY(const auto stored, stored_fields<proto::ContractState>(backend, key));
    if (!stored) continue;
    CIRCULA_TRY(const auto total, purchase_total(rows, *stored));
    found.push_back(
        {key,
         {.action = "review_purchases",
          .actors = {query.actor},
          .cause = review_cause(UserMessage(
              "{} bought for {} on {}, in purchases that each stayed below an approval "
              "threshold; suspend it if it has not authorised them",
              stored->buyer(), ledger::amount_text(total, stored->currency()), ledger::day_key(time_s)))}});
  }
  if (!asks_for_own_tasks(query)) return found;
  CIRCULA_TRY(add_calendar_task(backend, query, now_s, found));
  CIRCULA_TRY(add_restart_task(backend, query, found));
  return found;
}

}  // namespace circula::node::api
