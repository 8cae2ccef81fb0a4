#include "demo/bench/bench_report.h"

#include <unistd.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstdio>
#include <fstream>
#include <sstream>
#include <thread>

#include "cli/shell/optimisation.h"
#include "client/text/columns.h"
#include "client/text/language.h"

#ifndef CIRCULA_COMMIT
#define CIRCULA_COMMIT ""
#endif

namespace circula::cli {
namespace {

namespace json = boost::json;

std::string fixed(double value, int digits) {
  char text[64];
  std::snprintf(text, sizeof text, "%.*f", digits, value);
  return text;
}

std::string line(const std::string& name, const std::string& value) {
  constexpr std::size_t kLabelColumns = 15;
  return "  " + align_left(name, kLabelColumns) + value + "\n";
}

std::string percentile_line(const BenchPercentiles& each) {
  if (each.count == 0) return tr("not measured");
  const auto ms = [](std::uint64_t us) { return fixed(static_cast<double>(us) / 1'000, 1); };
  return tr("p50 {}  p90 {}  p99 {}  p99.9 {}  max {}  ms", ms(each.p50), ms(each.p90), ms(each.p99),
            ms(each.p999), ms(each.max));
}

json::value percentile_json(const BenchPercentiles& each) {
  if (each.count == 0) return nullptr;
  return json::object{{"count", each.count}, {"p50_us", each.p50},   {"p90_us", each.p90},
                      {"p99_us", each.p99},  {"p999_us", each.p999}, {"max_us", each.max}};
}

json::value optional_json(const std::optional<double>& value) {
  return value ? json::value(*value) : json::value(nullptr);
}

std::string plan_text(const BenchPlan& plan) {
  const std::string clients = tr("{} clients, {} s", plan.clients, plan.seconds);
  return plan.records_per_second == 0 ? tr("closed loop, {}", clients)
                                      : tr("open loop, {} records/s, {}", plan.records_per_second, clients);
}

std::string cost_text(const BenchCost& cost) {
  std::string text;
  const auto add = [&](const std::optional<double>& value, const std::string& unit) {
    if (value) text += (text.empty() ? "" : ", ") + fixed(*value, 0) + " " + unit;
  };
  add(cost.cpu_us_record_node, tr("us CPU per node"));
  add(cost.cpu_us_record_client, tr("us client CPU"));
  add(cost.disk_bytes_record_node, tr("bytes on disk per node"));
  add(cost.wire_bytes_record, tr("bytes on the wire"));
  return text.empty() ? tr("not measured") : text;
}

std::string faults_text(const BenchReport& report) {
  std::string text;
  for (const auto& [code, count] : report.load.refused)
    text += line(tr("refused"), tr("{} envelopes with {}", count, code));
  for (const auto& [code, count] : report.load.outcomes)
    text += line(tr("outcome"), tr("{} records with {}", count, code));
  if (report.load.unsent > 0)
    text += line(tr("not sent"), tr("{} envelopes: the target rate was not sustained", report.load.unsent));
  if (report.load.resent > 0) text += line(tr("retries"), std::to_string(report.load.resent));
  if (!report.load.unanswered.empty())
    text += line(tr("unanswered"), tr("{} envelopes, of which {} are in the ledger",
                                      report.load.unanswered.size(), report.lookup.unanswered_found));
  for (const std::string& each : report.lookup.lost) text += line(tr("lost"), translated_report(each));
  for (const std::string& each : report.lookup.contradictions)
    text += line(tr("contradiction"), translated_report(each));
  for (const std::uint16_t node : report.lookup.not_asked)
    text += line(tr("not checked"), tr("node {} does not respond", node));
  return text;
}

}  // namespace

BenchMachine this_machine() {
  BenchMachine machine;
  machine.cores = std::thread::hardware_concurrency();
  machine.memory_bytes = static_cast<std::uint64_t>(sysconf(_SC_PHYS_PAGES)) *
                         static_cast<std::uint64_t>(sysconf(_SC_PAGE_SIZE));
  std::ifstream cpus("/proc/cpuinfo");
  for (std::string each; std::getline(cpus, each);) {
    if (!each.starts_with("model name") || each.find(": ") == std::string::npos) continue;
    machine.cpu = each.substr(each.find(": ") + 2);
    break;
  }
  std::ifstream load("/proc/loadavg");
  std::string one, five, fifteen;
  if (load >> one >> five >> fifteen) machine.load_average = one + " " + five + " " + fifteen;
  machine.version = CIRCULA_VERSION;
  machine.commit = CIRCULA_COMMIT;
  return machine;
}

BenchPercentiles percentiles(std::vector<std::uint64_t> latencies_us) {
  BenchPercentiles result;
  result.count = latencies_us.size();
  if (latencies_us.empty()) return result;
  std::ranges::sort(latencies_us);
  // The smallest value that at least `per_mille` of all do not exceed.
  const auto at = [&](std::size_t per_mille) {
    const std::size_t rank = (latencies_us.size() * per_mille + 999) / 1'000;
    return latencies_us[std::max<std::size_t>(rank, 1) - 1];
  };
  result.p50 = at(500);
  result.p90 = at(900);
  result.p99 = at(990);
  result.p999 = at(999);
  result.max = latencies_us.back();
  return result;
}

std::string report_text(const BenchReport& report) {
  const BenchMachine& machine = report.machine;
  const double records = static_cast<double>(report.lookup.acknowledged);
  std::string text;
  text += line(tr("machine"),
               tr("{} cores, {}, {} GiB; load {}", machine.cores, machine.cpu,
                  fixed(static_cast<double>(machine.memory_bytes) / (1ULL << 30), 1), machine.load_average));
  text += line(tr("version"),
               "circula " + machine.version + (machine.commit.empty() ? "" : " " + machine.commit));
  if (!is_optimised()) text += line("", unoptimised_notice());
  text += line(tr("cluster"), tr("{} voters, {} nodes queried, sync mode {}", report.voters, report.nodes,
                                 report.durability));
  text += line(tr("workload"), translated_report(report.workload) + "; " + plan_text(report.plan));
  text +=
      line(tr("throughput"),
           tr("{} records/s, {} envelopes/s over {} s", fixed(records / std::max(report.seconds, 0.001), 0),
              fixed(static_cast<double>(report.load.samples.size()) / std::max(report.seconds, 0.001), 0),
              fixed(report.seconds, 1)));
  text += line(tr("to ordered"), percentile_line(report.ordered));
  text += line(tr("to final"), percentile_line(report.final));
  text += line(tr("per record"), cost_text(report.cost));
  if (report.killed) text += line(tr("killed"), translated_report(report.killed_text));
  text += faults_text(report);
  if (report.lookup.contradictions.empty())
    text += line(tr("roots"), tr("equal on {} nodes at height {}", report.lookup.nodes.size(),
                                 report.lookup.compared_height));
  text += tr("acknowledged {}, found {}, lost {}", report.lookup.acknowledged, report.lookup.found,
             report.lookup.lost_count);
  if (report.killed) {
    text += report.ordered_again_ms ? tr("; ordered again after {} ms", *report.ordered_again_ms)
                                    : tr("; ordering did not resume");
  }
  return text + "\n";
}

json::object report_json(const BenchReport& report) {
  const BenchMachine& machine = report.machine;
  json::object refused;
  for (const auto& [code, count] : report.load.refused) refused[code] = count;
  json::object outcomes;
  for (const auto& [code, count] : report.load.outcomes) outcomes[code] = count;
  json::array lost(report.lookup.lost.begin(), report.lookup.lost.end());
  json::array contradictions(report.lookup.contradictions.begin(), report.lookup.contradictions.end());
  json::array not_asked(report.lookup.not_asked.begin(), report.lookup.not_asked.end());
  json::object out{{"machine",
                    {{"cores", machine.cores},
                     {"cpu", machine.cpu},
                     {"memory_bytes", machine.memory_bytes},
                     {"load_average", machine.load_average}}},
                   {"version", machine.version},
                   {"commit", machine.commit},
                   {"optimised", is_optimised()},
                   {"durability", report.durability},
                   {"voters", report.voters},
                   {"nodes", report.nodes},
                   {"workload", report.workload},
                   {"loop", report.plan.records_per_second == 0 ? "closed" : "open"},
                   {"records_per_second_wanted", report.plan.records_per_second},
                   {"records_per_envelope", report.plan.records_per_envelope},
                   {"clients", report.plan.clients},
                   {"seconds", report.seconds},
                   {"records_per_second",
                    static_cast<double>(report.lookup.acknowledged) / std::max(report.seconds, 0.001)},
                   {"to_ordered", percentile_json(report.ordered)},
                   {"to_final", percentile_json(report.final)},
                   {"cpu_us_per_record_and_node", optional_json(report.cost.cpu_us_record_node)},
                   {"client_cpu_us_per_record", optional_json(report.cost.cpu_us_record_client)},
                   {"disk_bytes_per_record_and_node", optional_json(report.cost.disk_bytes_record_node)},
                   {"wire_bytes_per_record", optional_json(report.cost.wire_bytes_record)},
                   {"acknowledged", report.lookup.acknowledged},
                   {"found", report.lookup.found},
                   {"lost", report.lookup.lost_count},
                   {"lost_examples", std::move(lost)},
                   {"contradictions", std::move(contradictions)},
                   {"not_asked", std::move(not_asked)},
                   {"refused", std::move(refused)},
                   {"outcomes", std::move(outcomes)},
                   {"sent_again", report.load.resent},
                   {"unsent", report.load.unsent},
                   {"unanswered", report.load.unanswered.size()},
                   {"unanswered_found", report.lookup.unanswered_found}};
  if (report.killed) {
    out["killed"] = report.killed_text;
    out["ordered_again_ms"] =
        report.ordered_again_ms ? json::value(*report.ordered_again_ms) : json::value(nullptr);
  }
  return out;
}

}  // namespace circula::cli
