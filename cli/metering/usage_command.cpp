// `circula usage`: counts the calls in gateway logs, and submits each contract's total.
#include <algorithm>
#include <boost/json.hpp>
#include <cstdio>
#include <fstream>
#include <future>

#include "cli/metering/batch_command.h"
#include "client/files/local_file.h"
#include "client/nodes/subjects.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/state/parameters.h"
#include "readers/logs/key_table.h"
#include "readers/logs/log_review.h"
#include "readers/logs/log_time.h"

namespace circula::cli {
namespace {

Result<ContractsByKey> contracts_by_key(const Arguments& arguments,
                                        std::span<const MeteredContract> contracts) {
  ContractsByKey by_key, table;
  for (const MeteredContract& contract : contracts) by_key[contract.id] = contract.id;
  if (!arguments.has("contracts")) return by_key;
  CIRCULA_TRY(const auto bytes, read_text(arguments.text("contracts")));
  CIRCULA_TRY(table, read_key_table(bytes));
  for (auto& [key, contract] : table) {
    if (!by_key.contains(contract)) contract.clear();
  }
  return table;
}

Result<CountingRules> counting_rules(Names& names, const Arguments& arguments) {
  CountingRules rules;
  rules.is_final = arguments.has("final");
  rules.skips_unreadable = arguments.has("skip-unreadable");
  rules.allows_overlaps = arguments.has("allow-overlaps");
  if (arguments.has("time-zone")) {
    CIRCULA_TRY(rules.layout.time_zone, parse_time_zone(arguments.text("time-zone")));
  }
  if (arguments.has("log-format")) {
    CIRCULA_TRY(rules.layout.format, LogFormat::parse(arguments.text("log-format")));
  }
  CIRCULA_TRY(rules.methods, parse_methods(arguments.list("method")));
  rules.layout.time_field = arguments.text("time-field");
  rules.layout.status_field = arguments.text("status-field");
  CIRCULA_TRY(rules.layout.key, parse_contract_key(arguments.text("contract-key")));
  CIRCULA_TRY(rules.billable, parse_statuses(arguments.has("status") ? arguments.list("status")
                                                                     : std::vector<std::string>{"2xx"}));
  CIRCULA_TRY(rules.month, billing_month(names, arguments.text("month", rules.is_final ? "last" : "this")));
  return rules;
}

// Applies --contract and --only, after which the other contracts' keys remain known.
Result<void> select_contract(Names& names, const Arguments& arguments, CountingRules& rules,
                             std::vector<MeteredContract>& contracts) {
  const bool owns_log = arguments.has("contract");
  if (!owns_log && !arguments.has("only")) return {};
  CIRCULA_TRY(const std::string id, names.object(arguments.id(owns_log ? "contract" : "only"), "contract"));
  std::erase_if(contracts, [&](const MeteredContract& contract) { return contract.id != id; });
  if (contracts.empty())
    return error(Code::E_NOT_FOUND,
                 UserMessage("{} is not one of your metered contracts for {}; check --month", id,
                             ledger::month_key(rules.month.from)));
  rules.selected_contract = id;
  if (!owns_log) return {};
  rules.layout.key.source = ContractKey::Source::kNone;
  rules.contracts = {{"", id}};
  return {};
}

Result<CallCounts> count_and_extract(const Arguments& arguments, CountingRules rules) {
  if (!arguments.has("extract")) return count_calls(arguments.list("LOG"), rules);
  const std::string path = arguments.text("extract");
  if (rules.selected_contract.empty()) return error(Code::E_USAGE, "--extract requires --only or --contract");
  if (exists(path))
    return error(Code::E_FILE, UserMessage("{} already exists; give --extract a new file name", path));
  std::ofstream file(path, std::ios::binary);
  rules.extract = &file;
  auto counts = count_calls(arguments.list("LOG"), rules);
  if (counts && !file.flush())
    counts = error(Code::E_FILE, UserMessage("cannot write the extract to {}", path));
  if (!counts) std::remove(path.c_str());  // a partial extract is no evidence
  return counts;
}

Result<ContractStep> counting_step(const Arguments& arguments, const MeteredContract& contract,
                                   const boost::json::object& usage, bool is_seller, ContractCalls& counted,
                                   LogReview& review) {
  const Digest log = counted.lines.finish();
  ContractStep step{contract,
                    tr("Calls: {}", counted.calls),
                    {{"units", std::to_string(counted.calls)}, {"log", crypto::to_hex(log.view())}}};
  if (arguments.has("extract")) return step;
  const boost::json::object& previous =
      object_at(object_at(usage, "fields"), is_seller ? "seller_count" : "buyer_count");
  const bool is_final = arguments.has("final"), was_final = flag_at(previous, "final");
  CIRCULA_TRY(const std::uint64_t before, previous.empty() ? std::uint64_t{0} : count_at(previous, "units"));
  if (!previous.empty() && before == counted.calls && (was_final || !is_final)) return step;
  // A month that costs nothing closes without the buyer's count.
  if (contract.status == ledger::proto::CONTRACT_STATUS_CLOSED && !is_seller) return step;
  if (counted.calls < before && !was_final && !arguments.has("allow-lower"))
    step.refusal = error(
        Code::E_AMOUNT,
        UserMessage("your previous total was {}; include the rotated logs, or correct it with --allow-lower",
                    before));
  if (!step.refusal && !was_final && !arguments.has("allow-lower"))
    review.compare_total(contract.id, counted, before, signed_at(previous, "counted_at_s"));

  if (!is_final || (is_seller && usage.empty())) {
    CIRCULA_TRY(add_count(step, counted.calls));
  }
  if (is_final) {
    CIRCULA_TRY(add_count(step, counted.calls, log));
    step.is_due = contract.status == (is_seller ? ledger::proto::CONTRACT_STATUS_DELIVERING
                                                : ledger::proto::CONTRACT_STATUS_DELIVERED);
  }
  return step;
}

ContractBatch counting_batch(const CountingRules& rules, const LogReview& review) {
  const std::string month = ledger::month_key(rules.month.from);
  ContractBatch batch{count_record(), "usage"};
  batch.facts = {{"month", month}, {"final", rules.is_final}};
  review.add_facts(batch.facts);
  batch.summary = review.text();
  batch.summary +=
      rules.is_final ? tr("Final counts for {}:\n", month) : tr("Running totals for {}:\n", month);
  if (rules.is_final) batch.question = tr("Final counts cannot be changed. Submit them?");
  return batch;
}

// No call is billable before the first of the contracts was signed.
Result<ledger::Period> billable_period(Names& names, ledger::Period month,
                                       std::span<const MeteredContract> contracts) {
  CIRCULA_TRY(const auto now, billing_time(names));
  const ledger::Seconds signed_first = std::ranges::min(contracts, {}, &MeteredContract::signed_at).signed_at;
  return ledger::Period{std::max(month.from, signed_first), std::min(month.to, now)};
}

Result<int> submit_usage(Shell& shell, const Arguments& arguments) {
  for (const std::string_view other : {"--contract-key", "--contracts", "--only"}) {
    CIRCULA_TRY(at_most_one(arguments, {"--contract", other}));
  }
  CIRCULA_TRY(const auto home, shell.home());
  CIRCULA_TRY(auto client, NodeClient::make(shell));
  Names names(client, home);
  CIRCULA_TRY(auto rules, counting_rules(names, arguments));
  CIRCULA_TRY(client.open_session());
  // The calls of closed contracts would otherwise look unknown.
  CIRCULA_TRY(auto contracts, own_metered_contracts(client, home.settings.oid, rules.month, false));
  if (contracts.empty())
    return error(Code::E_NOT_FOUND,
                 UserMessage("you have no metered contract for {}; check --month and --home",
                             ledger::month_key(rules.month.from)));
  CIRCULA_TRY(rules.contracts, contracts_by_key(arguments, contracts));
  CIRCULA_TRY(select_contract(names, arguments, rules, contracts));
  // The client stays on this thread, which has the user's language.
  auto counting = std::async(std::launch::async, [&] { return count_and_extract(arguments, rules); });
  auto read = monthly_usages(client, contracts);
  CIRCULA_TRY(auto counts, counting.get());
  CIRCULA_TRY(auto usages, std::move(read));
  CIRCULA_TRY(const auto period, billable_period(names, rules.month, contracts));
  CIRCULA_TRY(const auto parameters, read_subject<ledger::proto::Parameters>(client, "config/parameters"));
  LogReview review(counts, rules, period, ledger::work_calendar(parameters));
  CIRCULA_TRY(review.check_attributed(arguments.has("skip-unknown")));

  if (arguments.has("extract"))
    shell.terminal().note(tr("Saved the counted lines in {}", arguments.text("extract")));
  std::vector<ContractStep> steps;
  std::size_t idle = 0;
  for (const MeteredContract& contract : contracts) {
    const bool is_seller = contract.seller == home.settings.oid;
    if (!counts.by_contract.contains(contract.id) && contract.id != rules.selected_contract) {
      if (!is_seller || (contract.status != ledger::proto::CONTRACT_STATUS_FUNDED &&
                         contract.status != ledger::proto::CONTRACT_STATUS_DELIVERING))
        continue;
      ++idle;
      if (!arguments.has("idle")) continue;
    }
    CIRCULA_TRY(auto step, counting_step(arguments, contract, usages[contract.id], is_seller,
                                         counts.by_contract[contract.id], review));
    steps.push_back(std::move(step));
  }
  if (rules.is_final && std::ranges::any_of(steps, is_pending_step)) {
    CIRCULA_TRY(review.check_complete(arguments.has("allow-gaps")));
  }
  ContractBatch batch = counting_batch(rules, review);
  batch.steps = std::move(steps);
  batch.facts["idle"] = idle;
  if (idle != 0 && !arguments.has("idle"))
    shell.terminal().note(tr("Funded contracts without calls: {}. Use --idle to count them as 0.", idle));
  return run_contract_batch(shell, names, arguments, std::move(batch));
}

constexpr Option kGatewayLogOptions[] = {
    {"LOG", "", "Read these access logs of the whole month: text or JSON Lines, also compressed", Take::kList,
     true},
    {"--month", "MONTH", "Count this month: 2026-03, this or last (default: this; with --final, last)"},
    {"--final", "", "Submit the final counts, which set the bills", Take::kFlag},
    {"--contract-key", "SOURCE",
     "Find each call's contract in user, query:NAME, path:N, extra:N, json:NAME or var:NAME"},
    {"--contracts", "FILE", "Map keys to contracts with a table that has the columns key and contract"},
    {"--contract", "ID", "Assign every call in the logs to this contract"},
    {"--only", "ID", "Ignore the calls of all other contracts"},
    {"--idle", "", "Count 0 for funded contracts that you sell and that have no calls", Take::kFlag},
    {"--status", "CODE", "Count calls with these HTTP statuses (default: 2xx)", Take::kList},
    {"--method", "METHOD", "Count calls with these HTTP methods (default: all but OPTIONS)", Take::kList},
    {"--log-format", "FORMAT", "Read text lines in this format, written like nginx's log_format"},
    {"--time-zone", "OFFSET", "Read times without a UTC offset in this zone, such as +08:00"},
    {"--time-field", "NAME", "Read the time from this JSON field or variable"},
    {"--status-field", "NAME", "Read the HTTP status from this JSON field or variable"},
    {"--skip-unknown", "", "Ignore billable calls that belong to no contract", Take::kFlag},
    {"--skip-unreadable", "", "Ignore lines that cannot be parsed", Take::kFlag},
    {"--allow-lower", "", "Allow a total below your previous one", Take::kFlag},
    {"--allow-gaps", "", "Confirm that the gaps in the logs had no calls to bill", Take::kFlag},
    {"--allow-overlaps", "", "Confirm that repeated lines and request ids are separate calls", Take::kFlag},
    {"--extract", "FILE", "Save one contract's counted lines as evidence, and submit nothing"},
    kBatchDryRun,
    kBatchKey,
    kBatchSigner,
};
const Command kGatewayLogCommands[] = {
    {"usage", "Count API calls in gateway logs and submit the totals", kGatewayLogOptions, &submit_usage,
     "access.log.1 access.log --contract-key query:key --contracts keys.csv",
     "Exits with 4 if a contract was refused. The others are submitted, and it is safe to run the command "
     "again."},
};

}  // namespace

std::span<const Command> usage_commands() { return kGatewayLogCommands; }

}  // namespace circula::cli
