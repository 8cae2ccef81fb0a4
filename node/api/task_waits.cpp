#include "node/api/task_waits.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/approvals/approval.pb.h"
#include "ledger/controls/mandate.pb.h"
#include "ledger/disputes/dispute.pb.h"
#include "ledger/money/funds.pb.h"
#include "ledger/trade/contract.pb.h"
#include "node/api/restart.h"
#include "node/api/stored_fields.h"
#include "node/api/subject_view.h"
#include "node/views/related_lists.h"

namespace circula::node::api {
namespace {

using ledger::Result;

// Long enough for a buyer to notice a false delivery, and to open a dispute.
constexpr ledger::Seconds kFirstPayoutWait = 7 * ledger::kSecondsPerDay;

// The key of the first subject in the list that matches, among its newest 1,000. Empty if there is none.
template <class Fields>
Result<ledger::SubjectKey> first_related(const Backend& backend, const ledger::WriteBehind& rows,
                                         const views::RelatedList& list, const auto& matches) {
  CIRCULA_TRY(const auto places, views::related_places(rows, list, {}, 1000));
  for (const views::RelatedPlace& place : places) {
    CIRCULA_TRY(const auto fields, stored_fields<Fields>(backend, place.key));
    if (fields && matches(*fields)) return place.key;
  }
  return ledger::SubjectKey();
}

// A ruling can recover only money that is still at the exchange.
Result<std::optional<UserMessage>> payout_wait(const Backend& backend, const Caller& caller,
                                               const ledger::WriteBehind& rows,
                                               const ledger::proto::PayoutState& payout,
                                               ledger::Seconds now_s) {
  using ledger::proto::DisputeState;
  using ledger::proto::PayoutState;
  if (const auto restart = last_restart(backend); restart && restart->holds_payouts)
    return std::optional(restart->summary().followed_by(
        "the payout waits until the bank's statement is reconciled, because it may have been paid"));
  const std::string& payee = payout.payee();
  CIRCULA_TRY(const auto dispute,
              first_related<DisputeState>(
                  backend, rows, {payee, ledger::SubjectKind::kDispute, true}, [&](const DisputeState& one) {
                    return one.seller() == payee && one.status() == ledger::proto::DISPUTE_STATUS_OPEN;
                  }));
  if (!dispute.empty() && caller.may_read_subject(dispute))
    return std::optional(
        UserMessage("the payout waits until the dispute {} ends",
                    ledger::object_text(ledger::ObjectKind::kDispute, ledger::first_id_in(dispute))));
  if (!dispute.empty())
    return std::optional(UserMessage("the payout is on hold; the payee can see the reason"));

  const ledger::Seconds until_s = payout.ordered_at_s() + kFirstPayoutWait;
  if (now_s >= until_s || payee == payout.exchange()) return std::optional<UserMessage>();
  CIRCULA_TRY(const auto earned_s, change_time_s(backend, ledger::income_key(payee, payout.currency()), 0));
  if (earned_s == 0 || earned_s > payout.ordered_at_s()) return std::optional<UserMessage>();
  // Withdrawing a deposit before any sale must not spare the first income the wait.
  CIRCULA_TRY(const auto earlier,
              first_related<PayoutState>(
                  backend, rows, {payee, ledger::SubjectKind::kPayout}, [&](const PayoutState& one) {
                    return one.payee() == payee && one.status() == ledger::proto::PAYOUT_STATUS_PAID &&
                           one.ordered_at_s() >= earned_s;
                  }));
  if (!earlier.empty()) return std::optional<UserMessage>();
  return std::optional(UserMessage("a seller's first payout waits until {}", ledger::format_time(until_s)));
}

Result<bool> is_still_hosting(const Backend& backend, const ledger::WriteBehind& rows,
                              const ledger::proto::MandateTerms& terms) {
  using ledger::proto::ContractState;
  const auto awaits_host = [&](const ContractState& contract) {
    return contract.exchange() == terms.agent() &&
           std::ranges::any_of(contract.milestones(), [](const auto& one) {
             return one.status() <= ledger::proto::CONTRACT_STATUS_DELIVERED;
           });
  };
  for (const std::string& product : terms.products()) {
    CIRCULA_TRY(const auto open,
                first_related<ContractState>(backend, rows, {product, ledger::SubjectKind::kContract, true},
                                             awaits_host));
    if (!open.empty()) return true;
  }
  return false;
}

std::uint32_t drafted_type(const ledger::proto::ApprovalState& approval) {
  ledger::proto::Record draft;
  return draft.ParseFromString(approval.draft()) ? draft.type() : 0;
}

}  // namespace

Result<bool> is_superseded(const Backend& backend, const ledger::WriteBehind& rows,
                           const ledger::SubjectKey& key) {
  using ledger::proto::ApprovalState, ledger::proto::PayoutState;
  const ledger::SubjectKind kind = ledger::kind_of(key);
  ledger::SubjectKey later;
  if (const auto payout =
          kind == ledger::SubjectKind::kPayout ? read<PayoutState>(backend, key) : std::nullopt) {
    CIRCULA_TRY(later, first_related<PayoutState>(
                           backend, rows, {payout->payee(), kind}, [&](const PayoutState& one) {
                             return one.payee() == payout->payee() &&
                                    one.ordered_at_s() >= payout->ended_at_s() &&
                                    one.status() != ledger::proto::PAYOUT_STATUS_RETURNED;
                           }));
  } else if (const auto failed =
                 kind == ledger::SubjectKind::kApproval ? read<ApprovalState>(backend, key) : std::nullopt) {
    // The list has the newest change first.
    CIRCULA_TRY(later, first_related<ApprovalState>(
                           backend, rows, {failed->requester(), kind}, [&](const ApprovalState& one) {
                             return one.draft() == failed->draft() ||
                                    (one.requester() == failed->requester() &&
                                     one.status() <= ledger::proto::APPROVAL_STATUS_EXECUTED &&
                                     one.expires_at_ms() > failed->expires_at_ms() &&
                                     drafted_type(one) == drafted_type(*failed));
                           }));
  }
  return !later.empty() && later != key;
}

Result<void> hold_back_tasks(const Backend& backend, const Caller& caller, const ledger::WriteBehind& rows,
                             std::uint64_t now_ms, ledger::SubjectTasks& found) {
  if (found.tasks.empty() || !found.tasks.front().permitted) return {};
  ledger::Task& task = found.tasks.front();
  if (ledger::proto::PayoutState payout; found.subject.kind == ledger::SubjectKind::kPayout &&
                                         task.action == "pay" &&
                                         payout.ParseFromString(found.subject.fields)) {
    CIRCULA_TRY(auto wait,
                payout_wait(backend, caller, rows, payout, static_cast<ledger::Seconds>(now_ms / 1000)));
    if (wait) task.permitted = ledger::error(ledger::Code::E_TOO_SOON, *std::move(wait));
  }
  if (ledger::proto::MandateState mandate;
      task.action == "revoke_mandate" && mandate.ParseFromString(found.subject.fields)) {
    CIRCULA_TRY(const bool is_hosting, is_still_hosting(backend, rows, mandate.terms()));
    if (is_hosting) found.tasks.clear();
  }
  return {};
}

}  // namespace circula::node::api
