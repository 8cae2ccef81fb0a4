// Calls have no signed receipts. Neither seller nor buyer would disclose them, so they would not protect
// vendors from a low count.
#include "services/connector/meter.h"

#include <fmt/core.h>
#include <boost/json.hpp>

#include "client/nodes/subjects.h"
#include "client/proofs/proven_fields.h"
#include "crypto/try.h"
#include "ledger/metering/usage.pb.h"
#include "ledger/trade/monthly.h"
#include "node/runtime/clock.h"
#include "node/runtime/event_log.h"
#include "readers/logs/log_review.h"

namespace circula::cli::connector {
namespace {

constexpr Seconds kHour = 3600;
// With the time that a call may take, this reports a lost line within the hour.
constexpr Seconds kCheckInterval = kHour / 2;
constexpr std::uint64_t kRescanMs = 60'000;

Allowances::Scan logged_calls(const CallCounts& counts) {
  Allowances::Scan scan;
  for (const auto& [contract, calls] : counts.by_contract) scan[contract].billed = calls.calls;
  for (const auto& [contract, calls] : counts.unbilled) scan[contract].unbilled = calls;
  for (const auto& [contract, calls] : counts.recent) scan[contract].recent = calls;
  return scan;
}

Error unlogged_calls(std::uint64_t missing, std::uint64_t admitted, ledger::Period month) {
  return error(
      Code::E_AMOUNT,
      UserMessage(
          "the logs lack {} of the {} calls admitted in {}; make the gateway reopen its log, and restore "
          "any missing file. If the lines are lost, submit the month's final count yourself",
          missing, admitted, ledger::month_key(month.from)));
}

// Otherwise a node could obtain a final count of 0 for another product's contract, or for another month.
Result<void> prove_month(NodeClient& client, const MeteredContract& contract, ledger::Period month) {
  CIRCULA_TRY(const auto key, deal_key(contract.id));
  CIRCULA_TRY(const auto title, ledger::parse_object_name(contract.product));
  CIRCULA_TRY(const auto state, proven_fields<ledger::proto::ContractState>(client, key));
  const int at = static_cast<int>(contract.milestone) - 1;
  if (state && state->product() == title.id.text() && at < state->milestones_size() &&
      month.contains(state->milestones(at).due_s()))
    return {};
  return contradicted_node();
}

// The month's last calls have an hour to end and to reach the log.
bool can_close(ledger::Period month, Seconds now_s) { return now_s >= month.to + kHour; }

}  // namespace

Meter::Meter(Site& site)
    : site_(site),
      uplink_(site, kWorkTimeout),
      saver_(
          "admissions", [this] { save(); }, kPollInterval),
      worker_(
          "meter", [this] { poll(); }, kPollInterval) {
  worker_.post([] {});
}

std::shared_ptr<Allowances> Meter::allowances(const std::string& title, Seconds time_s) {
  const Seconds month_s = ledger::month_around(time_s).from;
  const node::Lock lock(mutex_);
  std::shared_ptr<Allowances>& found = allowances_[{month_s, title}];
  if (!found)
    found = std::make_shared<Allowances>(
        fmt::format("{}/admitted/{}/{}", site_.config.store, ledger::month_key(month_s), title));
  return found;
}

// Admissions are synced only once in each poll interval, because the gateway's logs are not synced either.
void Meter::save() {
  const auto open = [this] {
    const node::Lock lock(mutex_);
    return allowances_;
  };
  std::vector<Problem> problems;
  for (const auto& [key, month] : open()) {
    if (const auto saved = month->save(); !saved)
      problems.push_back({ProblemKind::kDamagedStore, key.second, saved.error()});
  }
  site_.problems.report("admissions", std::move(problems));
}

void Meter::poll() {
  for (const ApiConfig& config : site_.config.apis) {
    if (config.logs.empty()) continue;
    const auto now_s = uplink_.now_s();
    if (!now_s) return;  // the gate reports it
    Api& api = apis_[config.title];
    const bool is_rested = node::mono_ms() >= api.scanned_ms + kRescanMs;
    const bool is_due =
        *now_s / kCheckInterval != api.checked_s / kCheckInterval || (is_rested && api.has_failed);
    if (!is_due && !(is_rested && allowances(config.title, *now_s)->wants_scan())) continue;

    api.scanned_ms = node::mono_ms();
    Round round{config, api.logs, *now_s, *now_s / kHour != api.submitted_s / kHour};
    const ledger::Period running = ledger::month_around(*now_s),
                         previous = ledger::month_around(running.from - 1);
    if (!is_due) {
      api.has_failed = !scan(round, {}, running);
      continue;
    }
    api.checked_s = *now_s;
    api.has_failed = false;
    for (const ledger::Period month : {running, previous}) {
      const auto counted = count_month(round, month);
      if (!counted && !std::exchange(api.has_failed, true))
        round.problems.push_back({ProblemKind::kUncounted, config.title, counted.error()});
    }
    site_.problems.report("counts/" + config.title, std::move(round.problems));
    if (!api.has_failed) api.submitted_s = *now_s;

    const node::Lock lock(mutex_);
    std::erase_if(allowances_, [&](const auto& one) {
      return one.first.first < previous.from && one.second.use_count() == 1;
    });
  }
}

Result<std::vector<MeteredContract>> Meter::open_contracts(Round& round, ledger::Period month) {
  CIRCULA_TRY(auto contracts, own_metered_contracts(uplink_.client, site_.home.settings.oid, month, true));
  std::erase_if(contracts, [&](const MeteredContract& contract) {
    if (contract.seller != site_.home.settings.oid || contract.product != round.api.title ||
        contract.status != ledger::proto::CONTRACT_STATUS_DELIVERING)
      return true;
    const auto proven =
        can_close(month, round.now_s) ? prove_month(uplink_.client, contract, month) : Result<void>();
    if (!proven) round.problems.push_back({ProblemKind::kUnproven, contract.id, proven.error()});
    return !proven;
  });
  return contracts;
}

// With the defaults of `circula usage`, so that it reproduces each count and its digest.
Result<CallCounts> Meter::scan(Round& round, std::span<const MeteredContract> contracts,
                               ledger::Period month) {
  const auto own = allowances(round.api.title, month.from);
  CountingRules rules{month, {}};
  CIRCULA_TRY(rules.billable, parse_statuses(std::vector<std::string>{"2xx"}));
  for (const MeteredContract& contract : contracts) rules.contracts[contract.id] = contract.id;
  for (const auto& [contract, calls] : own->admitted(round.now_s)) rules.contracts[contract] = contract;
  rules.is_final = can_close(month, round.now_s);
  rules.skips_unreadable = !rules.is_final;
  rules.recent_from = recent_from(round.now_s);
  auto counts = round.logs.scan(round.api, rules);
  if (counts) own->finish_scan(logged_calls(*counts));
  return counts;
}

Result<void> Meter::count_month(Round& round, ledger::Period month) {
  const bool closes = can_close(month, round.now_s);
  CIRCULA_TRY(const auto contracts, open_contracts(round, month));
  if (contracts.empty() && !month.contains(round.now_s)) return {};
  const auto own = allowances(round.api.title, month.from);
  CIRCULA_TRY(closes ? own->save() : Result<void>());
  CIRCULA_TRY(auto counts, scan(round, contracts, month));
  Allowances::Scan logged = logged_calls(counts);
  Allowances::Calls admitted = own->admitted(round.now_s);

  CIRCULA_TRY(auto usages, monthly_usages(uplink_.client, contracts));
  std::vector<ContractStep> totals, finals;
  for (const MeteredContract& contract : contracts) {
    ContractCalls& counted = counts.by_contract[contract.id];
    CIRCULA_TRY(const auto usage, decode_subject<ledger::proto::UsageState>(usages[contract.id]));
    const std::uint64_t before = usage.seller_count().units();
    const auto gap = missing_calls(contract.id, counted, month, before, usage.seller_count().counted_at_s());
    const std::uint64_t missing = admitted[contract.id].missing_from(logged[contract.id]);
    if (missing != 0 || gap)
      round.problems.push_back({ProblemKind::kUncounted, contract.id,
                                missing != 0 ? unlogged_calls(missing, admitted[contract.id].calls, month)
                                             : error(Code::E_AMOUNT, *gap)});
    // Totals continue despite missing lines, because a buyer can close an overdue month against the last one.
    const bool is_final = closes && missing == 0;
    if (gap || (!is_final && (!round.submits_totals || counted.calls == before))) continue;
    std::vector<ContractStep>& steps = is_final ? finals : totals;
    steps.push_back({contract, std::to_string(counted.calls)});
    CIRCULA_TRY(add_count(steps.back(), counted.calls,
                          is_final ? std::optional(counted.lines.finish()) : std::nullopt));
  }
  CIRCULA_TRY(submit_count_steps(round, finals, true));
  return submit_count_steps(round, totals, false);
}

Result<void> Meter::submit_count_steps(Round& round, std::vector<ContractStep>& steps, bool are_final) {
  CIRCULA_TRY(uplink_.submit(count_record(), steps));
  for (const ContractStep& step : steps) {
    // A freeze or the end of the licence refuses a running total, but not the final count.
    if (step.refusal && are_final)
      round.problems.push_back({ProblemKind::kRefused, step.contract.id, *step.refusal});
    if (!step.refusal)
      node::log_event(node::LogLevel::kInfo, are_final ? "final_count" : "running_total",
                      {{"contract", step.contract.id}, {"calls", step.figure}});
  }
  return {};
}

}  // namespace circula::cli::connector
