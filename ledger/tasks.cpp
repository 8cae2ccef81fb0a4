#include "ledger/tasks.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/approvals/approval.pb.h"
#include "ledger/block_run.h"
#include "ledger/chain_context.h"
#include "ledger/hazards/hazards.h"
#include "ledger/market/order.pb.h"
#include "ledger/members/identity.h"
#include "ledger/members/outage.h"
#include "ledger/reminders/reminders.h"
#include "ledger/trade/buy.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/trade/hold.pb.h"

namespace circula::ledger {
namespace {

// Nothing after a rule fault.
std::optional<TaskList> run_task_rules(const Rules& rules, const SubjectKey& key, const std::string& fields,
                                       Execution* execution, const std::string& candidate) {
  const SubjectFields* row = rules.find_subject_fields(key);
  TaskList list{key, row != nullptr ? row->fields() : nullptr, fields, execution, candidate};
  const auto fault = contain("tasks", [&] {
    for (const Family* family : rules.families()) {
      if (family->tasks != nullptr) family->tasks(list);
    }
    hazard_tasks(list);
  });
  if (fault) return std::nullopt;
  return list;
}

template <class Fields>
std::optional<Fields> stored_fields(BlockState& state, const SubjectKey& key) {
  const SubjectPtr subject = state.subject(key);
  Fields fields;
  return subject && fields.ParseFromString(subject->fields) ? std::optional(fields) : std::nullopt;
}

// A revoked key would hide whether the payment has been recorded since.
void keep_one_current_key(BlockState& state, const proto::ApprovalState& approval, proto::Record& draft) {
  for (const proto::ApprovalSigner& signer : approval.signers()) {
    const auto key = stored_fields<proto::KeyState>(
        state, key_key(PublicKey::from(crypto::as_bytes(signer.public_key()))));
    if (signer.oid() != approval.signers(0).oid() || !key || key->revoked_at_s() != 0) continue;
    draft.set_author(signer.public_key());
    return draft.clear_signers();
  }
}

// An outdated draft can never succeed, so its requester gets the only task. A payment that another record has made,
// as after a colleague took the request over, needs none.
void replace_tasks_of_void_draft(BlockState& state, const ChainContext& chain, TaskList& list) {
  proto::ApprovalState approval;
  if (list.type != proto::ApprovalState::descriptor() || list.tasks.empty() ||
      !approval.ParseFromString(list.fields))
    return;
  const ByteView bytes = crypto::as_bytes(approval.draft());
  SignedRecord draft{bytes, {}, crypto::leaf_hash(bytes)};
  if (!draft.fields.ParseFromString(approval.draft())) return;
  if (is_payment(draft.fields) && !list.tasks.front().permitted)
    keep_one_current_key(state, approval, draft.fields);
  const auto current =
      BlockRun(state, chain, {}, 0, chain.time_ms).check_draft_current(draft, approval.requester());
  if (current) return;
  list.tasks.clear();
  if (current.error().code == Code::E_CONFLICT)
    list.tasks = {{.action = "redraft", .actors = {approval.requester()}, .cause = current.error()}};
}

template <class Body>
Body drafted_body(const proto::ApprovalState& approval, std::uint16_t type) {
  proto::Record record;
  Body body;
  const bool matches =
      record.ParseFromString(approval.draft()) && record.type() == type && record.version() == 1;
  return matches && body.ParseFromString(record.body()) ? body : Body();
}

// The order for which a request drafts a contract, or amends or funds a contract that another request drafts.
std::optional<proto::OrderState> order_of_request(BlockState& state, const proto::ApprovalState& approval) {
  auto contract = drafted_body<proto::Contract>(approval, kRecordContract);
  const std::string drafted = contract.has_amend()
                                  ? contract.amend().contract()
                                  : drafted_body<proto::Hold>(approval, kRecordHold).place().contract();
  if (drafted.size() == ShortId::kSize && !state.subject(contract_key(short_id(drafted)))) {
    if (const auto request = stored_fields<proto::ApprovalState>(state, approval_key(short_id(drafted))))
      contract = drafted_body<proto::Contract>(*request, kRecordContract);
  }
  const std::string& order = contract.sign().order();
  if (order.size() != ShortId::kSize) return std::nullopt;
  return stored_fields<proto::OrderState>(state, order_key(short_id(order)));
}

// A contract cannot be signed once its order has ended. A stranger's request must not reveal that.
void drop_tasks_of_ended_order(BlockState& state, std::uint64_t time_ms, TaskList& list) {
  proto::ApprovalState approval;
  if (list.type != proto::ApprovalState::descriptor() || !approval.ParseFromString(list.fields)) return;
  const auto order = order_of_request(state, approval);
  if (!order) return;
  const std::string& requester = approval.requester();
  if (requester != order->buyer() && requester != order->seller() && requester != order->exchange()) return;
  const bool is_live =
      order->status() == proto::ORDER_STATUS_OPEN || order->status() == proto::ORDER_STATUS_ACCEPTED;
  if (!is_live || ledger_ms(order->open_until_s()) <= time_ms) list.tasks.clear();
}

// A suspended member can still renew a title, and report on or erase shared data. The tasks of deals and money have
// exceptions of their own.
void block_suspended_actors(Execution& execution, SubjectTasks& found) {
  using enum SubjectKind;
  constexpr SubjectKind kKinds[] = {kAsset,     kProduct,  kTitleRequest, kObjection, kPledge,
                                    kAgreement, kListing,  kOffer,        kShare,     kCatalogue,
                                    kOperation, kOperated, kOperationYear};
  constexpr std::string_view kDefences[] = {"renew_title", "report_use", "erase_after_share"};
  if (!std::ranges::contains(kKinds, found.subject.kind)) return;
  const auto block = [&](auto& work, const std::vector<std::string>& actors) {
    if (!work.permitted || std::ranges::contains(kDefences, work.action)) return;
    for (const std::string& actor : actors) {
      const auto active = active_organisation(execution, actor, {});
      work.permitted = active ? Result<void>() : active.error();
      if (active) return;
    }
  };
  for (Task& task : found.tasks) block(task, task.actors);
  for (Task& task : found.reminders) block(task, task.actors);
  for (Duty& duty : found.duties) {
    if (duty.done_s == 0) block(duty, {duty.owed_by});
  }
}

}  // namespace

bool can_be_open(const SubjectKindRow& kind) {
  const SubjectKey key = fmt::format("{}/", kind.prefix);
  const auto list = run_task_rules(rule_book().newest(), key, {}, nullptr, {});
  return !list || list->has_rule;
}

Openness openness_of(const SubjectKey& key, const std::string& fields, const RuleBook& book) {
  const auto list = run_task_rules(book.newest(), key, fields, nullptr, {});
  if (!list)
    return {.is_open = true, .can_have_tasks = true, .obligor = std::string(), .has_own_duties = true};
  return {list->is_open, list->can_have_tasks, list->obligor, list->has_own_duties};
}

std::vector<Task> tasks_of(BlockState& state, const ChainContext& chain, const SubjectKey& key) {
  const SubjectPtr subject = state.subject(key);
  if (!subject) return {};
  Execution execution(state, chain, {.time_ms = chain.time_ms});
  auto list = run_task_rules(chain.rules, key, subject->fields, &execution, {});
  return list ? std::move(list->tasks) : std::vector<Task>();
}

Result<std::vector<SubjectTasks>> find_tasks(const Genesis& genesis, SubjectReader read,
                                             std::uint64_t time_ms, std::span<const SubjectKey> keys,
                                             const std::string& candidate, const RuleBook& book) try {
  BlockState state(std::move(read));
  CIRCULA_TRY(const auto chain, read_current_context(state, genesis, book, time_ms));
  state.changes().secret = NodeSecret();  // for the dry runs of drafts
  std::vector<SubjectTasks> found;
  for (const SubjectKey& key : keys) {
    const SubjectPtr subject = state.subject(key);
    if (!subject) return error(Code::E_NOT_FOUND, UserMessage("{} does not exist", key));
    Execution execution(state, chain, {.time_ms = time_ms});
    auto list = run_task_rules(chain.rules, key, subject->fields, &execution, candidate);
    if (!list) {
      found.push_back({*subject, {}, {}, true});
      continue;
    }
    drop_tasks_of_ended_order(state, time_ms, *list);
    replace_tasks_of_void_draft(state, chain, *list);
    for (Duty& duty : list->duties) duty.due_s = response_deadline(execution, duty.due_s);
    found.push_back({*subject, std::move(list->tasks), std::move(list->duties)});
    TaskList reminders{key, list->type, list->fields, &execution, candidate};
    found.back().has_faulted = contain("tasks", [&] { reminder_tasks(reminders); }).has_value();
    found.back().reminders = std::move(reminders.tasks);
    block_suspended_actors(execution, found.back());
    found.back().subject.fields = std::move(list->fields);
  }
  return found;
} catch (const StorageFault& fault) {
  return fault.error;
}

}  // namespace circula::ledger
