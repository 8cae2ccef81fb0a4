#include "cli/connector/meter.h"

#include <glob.h>
#include <sys/stat.h>
#include <boost/json.hpp>

#include "cli/connector/proven_fields.h"
#include "cli/metering/log_review.h"
#include "crypto/try.h"
#include "ledger/trade/monthly.h"
#include "node/runtime/clock.h"
#include "node/runtime/event_log.h"

namespace circula::cli::connector {
namespace {

constexpr Seconds kHour = 3600;
constexpr std::uint64_t kRescanMs = 60'000;

struct LogFiles {
  std::vector<std::string> paths;  // oldest first, so that rotation does not change the order of the lines
  std::map<std::string, ino_t> inodes;
};

Result<LogFiles> find_logs(const ApiConfig& api) {
  std::map<std::tuple<time_t, long, ino_t>, std::string> by_age;
  for (const std::string& pattern : api.logs) {
    glob_t found{};
    const int failed = ::glob(pattern.c_str(), GLOB_ERR, nullptr, &found);
    for (const char* path : std::span(found.gl_pathv, found.gl_pathc)) {
      struct stat status {};
      if (::stat(path, &status) == 0)
        by_age[{status.st_mtim.tv_sec, status.st_mtim.tv_nsec, status.st_ino}] = path;
    }
    ::globfree(&found);
    if (failed != 0)
      return error(
          Code::E_FILE,
          UserMessage("no log matches {}; check the setting logs, and the directory's permissions", pattern));
  }
  LogFiles logs;
  for (const auto& [age, path] : by_age) {
    logs.paths.push_back(path);
    logs.inodes[path] = std::get<2>(age);
  }
  return logs;
}

// A rotation during the scan would hide one file, or show it twice.
Result<CallCounts> scan_logs(const ApiConfig& api, const CountingRules& rules) {
  CIRCULA_TRY(const auto before, find_logs(api));
  auto counts = count_calls(before.paths, rules);
  CIRCULA_TRY(const auto after, find_logs(api));
  if (before.inodes == after.inodes) return counts;
  return error(Code::E_FILE, "the logs were rotated while they were counted");
}

Result<void> check_logged(const Allowances::Calls& admitted, const CallCounts& counts) {
  const bool has_admitted = std::ranges::any_of(admitted, [](const auto& one) { return one.second != 0; });
  if (has_admitted && counts.by_contract.empty() &&
      counts.not_billable.count + counts.other_methods.count == 0)
    return error(Code::E_FORMAT,
                 "calls were admitted, but the logs contain none with a contract; check the gateway's access "
                 "log and its format");
  return {};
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

// The defaults of `circula usage`, so that it reproduces each count and its digest.
Result<CountingRules> connector_rules(std::span<const MeteredContract> contracts, ledger::Period month,
                                      bool is_final) {
  CountingRules rules{month, {}};
  CIRCULA_TRY(rules.billable, parse_statuses(std::vector<std::string>{"2xx"}));
  for (const MeteredContract& contract : contracts) rules.contracts[contract.id] = contract.id;
  rules.is_final = is_final;
  rules.skips_unreadable = !is_final;
  return rules;
}

}  // namespace

Meter::Meter(Site& site)
    : site_(site),
      uplink_(site, kWorkTimeout),
      worker_(
          "meter", [this] { poll(); }, kPollInterval) {
  worker_.post([] {});
}

std::shared_ptr<Allowances> Meter::allowances(const std::string& title, Seconds time_s) {
  const Seconds month_s = ledger::month_around(time_s).from;
  const node::Lock lock(mutex_);
  std::shared_ptr<Allowances>& found = allowances_[{month_s, title}];
  if (!found) found = std::make_shared<Allowances>();
  return found;
}

// Totals are due with each hour of the clock, and so is a new month's first scan.
void Meter::poll() {
  for (const ApiConfig& api : site_.config.apis) {
    if (api.logs.empty()) continue;
    const auto now_s = billing_time(uplink_.names);
    if (!now_s) return;  // the gate reports it
    Schedule& schedule = schedules_[api.title];
    const bool is_due = *now_s / kHour != schedule.counted_s / kHour;
    const bool is_rested = node::mono_ms() >= schedule.scanned_ms + kRescanMs;
    const auto running = allowances(api.title, *now_s);
    const bool is_needed = is_due ? !schedule.has_failed || is_rested || !running->is_scanned()
                                  : is_rested && running->wants_scan();
    if (!is_needed) continue;

    std::vector<Problem> problems;
    schedule.scanned_ms = node::mono_ms();
    auto counted = count_running(api, *now_s, is_due, problems);
    if (const auto closed = is_due ? close_previous(api, *now_s, problems) : Result<void>(); counted)
      counted = closed;
    if (!counted) problems.push_back({ProblemKind::kUncounted, api.title, counted.error()});
    if (!is_due) continue;
    site_.problems.report("counts/" + api.title, std::move(problems));
    schedule.has_failed = !counted;
    if (counted) schedule.counted_s = *now_s;
  }
}

Result<std::vector<MeteredContract>> Meter::running_contracts(const ApiConfig& api, ledger::Period month) {
  CIRCULA_TRY(auto contracts, own_metered_contracts(uplink_.client, site_.home.settings.oid, month));
  std::erase_if(contracts, [&](const MeteredContract& contract) {
    return contract.seller != site_.home.settings.oid || contract.product != api.title ||
           contract.status != "delivering";
  });
  return contracts;
}

Result<void> Meter::count_running(const ApiConfig& api, Seconds now_s, bool submits,
                                  std::vector<Problem>& problems) {
  const auto running = allowances(api.title, now_s);
  const ledger::Period month = ledger::month_around(now_s);
  const Allowances::Calls admitted = running->unlogged();
  CIRCULA_TRY(find_logs(api));
  CIRCULA_TRY(const auto contracts, running_contracts(api, month));
  CIRCULA_TRY(auto rules, connector_rules(contracts, month, false));
  for (const auto& [contract, calls] : admitted) rules.contracts[contract] = contract;
  CIRCULA_TRY(auto counts, scan_logs(api, rules));
  CIRCULA_TRY(check_logged(admitted, counts));
  Allowances::Scan scan;
  for (const auto& [contract, calls] : counts.by_contract) scan[contract].billed = calls.calls;
  for (const auto& [contract, calls] : counts.unbilled) scan[contract].unbilled = calls;
  running->finish_scan(std::move(scan));
  return submits ? submit_counts(contracts, counts, rules, problems) : Result<void>();
}

// The month's last calls have an hour to end and to reach the log.
Result<void> Meter::close_previous(const ApiConfig& api, Seconds now_s, std::vector<Problem>& problems) {
  const Seconds month_s = ledger::month_around(now_s).from;
  if (now_s < month_s + kHour) return {};
  const ledger::Period month = ledger::month_around(month_s - 1);
  CIRCULA_TRY(const auto listed, running_contracts(api, month));
  std::vector<MeteredContract> contracts;
  for (const MeteredContract& contract : listed) {
    if (const auto proven = prove_month(uplink_.client, contract, month))
      contracts.push_back(contract);
    else
      problems.push_back({ProblemKind::kUnproven, contract.id, proven.error()});
  }
  if (contracts.empty()) return {};
  CIRCULA_TRY(const auto rules, connector_rules(contracts, month, true));
  CIRCULA_TRY(auto counts, scan_logs(api, rules));
  CIRCULA_TRY(check_logged(allowances(api.title, month.from)->unlogged(), counts));
  return submit_counts(contracts, counts, rules, problems);
}

Result<void> Meter::submit_counts(std::span<const MeteredContract> contracts, CallCounts& counts,
                                  const CountingRules& rules, std::vector<Problem>& problems) {
  if (!counts.overlaps.empty()) return error(Code::E_FORMAT, counts.overlaps.front());
  std::vector<ContractStep> steps;
  for (const MeteredContract& contract : contracts) {
    ContractCalls& counted = counts.by_contract[contract.id];
    CIRCULA_TRY(const auto usage, uplink_.names.fields(contract.path("usage")));
    const boost::json::object& previous = object_at(usage, "seller_count");
    const std::uint64_t before = number_at(previous, "units");
    if (const auto gap =
            missing_calls(contract.id, counted, rules.month, before, signed_at(previous, "counted_at_s"))) {
      problems.push_back({ProblemKind::kUncounted, contract.id, error(Code::E_AMOUNT, *gap)});
    } else if (rules.is_final || counted.calls != before) {
      steps.push_back({contract, std::to_string(counted.calls)});
      CIRCULA_TRY(add_count(steps.back(), counted.calls,
                            rules.is_final ? std::optional(counted.lines.finish()) : std::nullopt));
    }
  }
  CIRCULA_TRY(uplink_.submit(count_record(), steps));
  for (const ContractStep& step : steps) {
    // A freeze or the end of the licence refuses a running total, but not the final count.
    if (step.refusal && rules.is_final)
      problems.push_back({ProblemKind::kRefused, step.contract.id, *step.refusal});
    if (!step.refusal)
      node::log_event(node::LogLevel::kInfo, rules.is_final ? "final_count" : "running_total",
                      {{"contract", step.contract.id}, {"calls", step.figure}});
  }
  return {};
}

}  // namespace circula::cli::connector
