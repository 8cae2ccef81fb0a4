// On the states that dishonest members leave behind, each compulsory task can be done, tasks lead all money to rest, and
// they announce true dates.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "ledger/money/account.pb.h"
#include "ledger/money/funds.pb.h"
#include "ledger/money/payout_request.pb.h"
#include "ledger/trade/hold.pb.h"
#include "ledger/trade/milestone.h"
#include "tests/adversary/honest_work.h"
#include "tests/adversary/search.h"
#include "tests/patience.h"
#include "tests/search/unsigned_envelope.h"

namespace circula::ledger::testing {
namespace {

std::uint64_t sequences() { return soaks() ? 1400 : 70; }

// The subjects whose money or deal is not at rest. It reads the state alone. A hold is named by its contract.
std::set<SubjectKey> unfinished(World& world) {
  std::set<SubjectKey> found;
  CheckedChain& chain = world.chain;
  for (const SubjectKey& key : world.inventory().subjects()) {
    if (!chain.ledger().subject(key).value()) continue;
    const SubjectKind kind = kind_of(key);
    if (kind == SubjectKind::kHold && chain.read<proto::HoldState>(key)->status() == proto::HOLD_STATUS_LIVE)
      found.insert(contract_key(first_id_in(key)));
    if ((kind == SubjectKind::kContract &&
         !std::ranges::all_of(chain.read<proto::ContractState>(key).value().milestones(), has_ended)) ||
        (kind == SubjectKind::kPayout &&
         chain.read<proto::PayoutState>(key)->status() == proto::PAYOUT_STATUS_ORDERED) ||
        (key.starts_with("account/claw/") && chain.read<proto::AccountState>(key)->balance_minor() > 0) ||
        (kind == SubjectKind::kPayoutAccounts &&
         std::ranges::count(chain.read<proto::PayoutAccountsState>(key).value().accounts(),
                            proto::PAYOUT_ACCOUNT_STATUS_REGISTERED, &proto::PayoutAccount::status) != 0))
      found.insert(key);
  }
  return found;
}

// No record ends these: they ask for a new request, or for a draft, which the search never submits.
const std::set<std::string_view> kOtherWork{"order_payout_again", "review_request", "submit_draft",
                                            "redraft"};

class Drain {
 public:
  Drain(World& world, std::map<std::string_view, int>& achieved) : world_(world), achieved_(achieved) {}

  // Returns the faults.
  std::set<std::string> run(int months_min) {
    world_.turn_honest();
    for (int month = 0; month < 48; ++month) {
      int rounds = 0;
      while (work() && ++rounds < kRoundsMax) continue;
      for (const PendingTask& pending :
           rounds == kRoundsMax ? pending_tasks(world_) : std::vector<PendingTask>()) {
        if (is_due(pending)) fail(pending, "never ends: " + pending.name());
      }
      if (month >= months_min && unexplained().empty()) break;
      world_.wait_until(static_cast<std::int64_t>(world_.chain.time_ms() / 1000) + 29 * kDay);
      while (world_.wait_for_deadline(0)) continue;
    }
    for (const SubjectKey& key : unexplained()) faults_.insert("never at rest: " + key);
    return faults_;
  }

 private:
  std::set<SubjectKey> unexplained() {
    std::set<SubjectKey> keys = unfinished(world_);
    for (const auto& [key, task] : pending_tasks(world_)) {
      if (!task.permitted) keys.erase(key);
    }
    std::erase_if(keys, [this](const SubjectKey& key) { return excused_.contains(key); });
    return keys;
  }

  [[nodiscard]] bool is_due(const PendingTask& pending) const {
    const Task& task = pending.task;
    return !task.optional && !task.is_upcoming && task.permitted && !task.actors.empty() &&
           !kOtherWork.contains(task.action) && !failed_.contains(pending.name());
  }

  void fail(const PendingTask& pending, const std::string& fault) {
    failed_.insert(pending.name());
    faults_.insert(fault);
  }

  // Whether it has changed anything.
  bool work() {
    bool has_worked = false;
    for (const PendingTask& pending : pending_tasks(world_)) {
      if (!is_due(pending) || !is_still_due(pending)) continue;
      const std::uint64_t before_ms = world_.chain.time_ms();
      const Refusals refusals = work_on(world_, pending);
      if (refusals.empty()) ++achieved_[pending.task.action];
      if (refusals.empty() || world_.chain.time_ms() != before_ms || !is_still_due(pending)) {
        has_worked = true;
        continue;
      }
      if (refusals.contains(Code::E_STOPPED)) continue;  // for some days
      // The department has registered data, which takes some weeks.
      if (pending.task.action == "add_resource" && ++tries_[pending.key] < 100) continue;
      failed_.insert(pending.name());
      // The coalition has taken a signer's keys, or has filled a payee's balance to its limit.
      if (refusals.contains(Code::E_POLICY) || (refusals.contains(Code::E_AMOUNT) && has_full_balances_)) {
        excused_.insert(pending.key);
      } else if (!refusals.contains(Code::E_FUNDS)) {
        std::string fault = "impossible: " + pending.name();
        for (const auto& [code, detail] : refusals) fault += fmt::format(" {} {}", name(code), detail);
        fail(pending, fault);
      }
    }
    return has_worked;
  }

  bool is_still_due(const PendingTask& pending) {
    return std::ranges::any_of(pending_tasks(world_, pending.key), [&](const PendingTask& now) {
      return now.name() == pending.name() && is_due(now);
    });
  }

  static constexpr int kRoundsMax = 100;
  World& world_;
  const bool has_full_balances_ = world_.dimensions.limits;
  std::map<std::string_view, int>& achieved_;
  std::map<SubjectKey, int> tries_;
  std::set<std::string> faults_, failed_, excused_;
};

TEST(Waits, drain_when_everybody_does_its_compulsory_tasks) {
  std::map<std::string_view, int> achieved;
  for (std::uint64_t seed = 1; seed <= sequences(); ++seed) {
    World world(seed, kNewestRules);
    Outcomes outcomes;
    play_moves(world, 400, kNewestRules, outcomes);
    // A year gives rise to reports and renewals.
    for (const std::string& fault : Drain(world, achieved).run(seed % 4 == 0 ? 14 : 0))
      ADD_FAILURE() << "seed " << seed << ": " << fault;
  }
  // Those that the sequences reach often.
  for (const char* action : {"answer_order",
                             "sign_contract",
                             "hold",
                             "deliver",
                             "finish",
                             "end",
                             "start_metering",
                             "final_count",
                             "confirm_count",
                             "accept",
                             "settle",
                             "report",
                             "reply_dispute",
                             "rule_dispute",
                             "confirm_account",
                             "pay",
                             "cut_cycle",
                             "pay_clearing",
                             "receive_clearing",
                             "resume_listing",
                             "close_period",
                             "accept_application",
                             "examine",
                             "issue",
                             "answer_request",
                             "decide_objection",
                             "decide_instead",
                             "reply_objection",
                             "renew_title",
                             "enforce_pledge",
                             "release_pledge",
                             "attest_basis",
                             "attest_deidentification",
                             "attest_risk",
                             "erase_after_recall",
                             "erase_after_withdrawal",
                             "add_resource",
                             "set_price_cap",
                             "report_operation",
                             "review_entry",
                             "revise_entry",
                             "answer_share",
                             "provide_share",
                             "report_use",
                             "sign_draft",
                             "agree",
                             "enact"})
    EXPECT_GT(achieved[action], 0) << action;
}

struct Promise {
  std::string move;
  const std::string& (proto::ContractState::*party)() const;
};
const std::map<std::string_view, Promise> kPromises{
    {"buyer_may_terminate", {"CONTRACT 1 terminate", &proto::ContractState::buyer}},
    {"either_may_terminate", {"CONTRACT 1 terminate", &proto::ContractState::seller}},
    {"seller_may_settle", {"SETTLE 1", &proto::ContractState::seller}},
    {"buyer_may_close", {"USAGE 1 count", &proto::ContractState::buyer}},
};

// Whether the party alone could make the record then, if nothing else happened before.
Refusals outcomes_at(World& world, const PendingTask& pending, std::uint64_t time_ms) {
  const Promise& promise = kPromises.at(pending.task.otherwise);
  const std::string party = (world.chain.read<proto::ContractState>(pending.key).value().*promise.party)();
  const std::uint64_t now_ms = world.chain.time_ms();
  world.chain.set_time_ms(time_ms);
  Refusals codes;
  for (int count = 0; count < 40; ++count) {
    const auto attempt = attempt_at(world, promise.move, pending, party);
    if (!attempt) continue;
    const ChainStep step = world.sign(*attempt);
    if (!step.envelope) continue;
    const DryRun run = world.chain.ledger().explain(*step.envelope, time_ms).value().front();
    const auto missing = missing_signatures(run);
    const bool needs_others = std::ranges::any_of(missing, [&](const auto& one) { return one.oid != party; });
    codes.emplace(run.error.code == Code::E_OK && needs_others ? Code::E_POLICY : run.error.code,
                  needs_others ? "requires " + world.chain.name_of(missing.back().oid) + " as well as " +
                                     world.chain.name_of(party)
                               : run.error.detail.text());
  }
  world.chain.set_time_ms(now_ms);
  return codes;
}

TEST(Waits, announce_the_first_day_of_each_right) {
  std::map<std::string_view, int> checked;
  for (std::uint64_t seed = 1; seed <= sequences(); ++seed) {
    World world(seed, kNewestRules);
    std::set<std::string> seen;
    const auto check_promises = [&] {
      const std::vector<PendingTask> all = pending_tasks(world, "contract/");
      for (const PendingTask& pending : all) {
        const Task& task = pending.task;
        if (!kPromises.contains(task.otherwise) || !task.permitted || task.due_ms <= world.chain.time_ms() ||
            !seen.insert(fmt::format("{} {}", pending.name(), task.due_ms)).second)
          continue;
        const std::string about = fmt::format("seed {}: {} {}", seed, pending.name(), task.otherwise);
        const Refusals then = outcomes_at(world, pending, task.due_ms);
        if (then.empty() || (world.dimensions.limits && then.contains(Code::E_AMOUNT)))
          continue;  // a full balance
        ++checked[task.otherwise];
        EXPECT_TRUE(then.contains(Code::E_OK)) << about << " " << then.begin()->second;
        // Another milestone can give the same right earlier.
        const bool has_earlier_right = std::ranges::any_of(all, [&](const PendingTask& other) {
          return other.key == pending.key && task.otherwise.ends_with("terminate") &&
                 (other.task.action == "end" || (other.task.due_ms != 0 && other.task.due_ms < task.due_ms));
        });
        const std::uint64_t eve_ms = task.due_ms - kDayMs;
        if (!has_earlier_right && eve_ms >= world.chain.time_ms()) {
          EXPECT_FALSE(outcomes_at(world, pending, eve_ms).contains(Code::E_OK)) << about << " a day early";
        }
      }
    };
    Outcomes outcomes;
    play_moves(world, 400, kNewestRules, outcomes, check_promises);
  }
  for (const auto& promise : kPromises) EXPECT_GT(checked[promise.first], 0) << promise.first;
}

}  // namespace
}  // namespace circula::ledger::testing
