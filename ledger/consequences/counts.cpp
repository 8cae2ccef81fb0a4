// The counts of a metered month. A final count cannot be changed, so one that looks mistyped is unusual.
#include <algorithm>

#include "ledger/consequences/record_changes.h"
#include "ledger/disputes/dispute.pb.h"
#include "ledger/market/tariff.h"
#include "ledger/metering/usage.pb.h"
#include "ledger/trade/monthly.h"

namespace circula::ledger {
namespace {

using enum Consequence::Kind;

// A count is unusual above this multiple of the whole month's calls, as projected from the running count.
constexpr int kUnusualMultiple = 2;

bool is_far_above(const proto::MeterReading& count, const proto::MeterReading& running, const Period& month) {
  const Seconds length = month.to - month.from;
  const Seconds elapsed = std::clamp(running.counted_at_s() - month.from, kSecondsPerDay, length);
  return running.units() != 0 && static_cast<Wide>(count.units()) * elapsed >
                                     static_cast<Wide>(running.units()) * length * kUnusualMultiple;
}

void add_count(RecordChanges& changes, const Changed<proto::UsageState>& usage) {
  const auto& [key, is_new, before, after] = usage;
  const bool is_sellers = before.buyer_count().SerializeAsString() == after.buyer_count().SerializeAsString();
  const proto::MeterReading& count = is_sellers ? after.seller_count() : after.buyer_count();
  const proto::MeterReading& sellers = before.seller_count();
  const boost::json::object values{{"currency", after.currency()},
                                   {"units", std::to_string(count.units())},
                                   {"cost_minor", std::to_string(count.cost_minor())},
                                   {"seller_units", std::to_string(sellers.units())},
                                   {"seller_cost_minor", std::to_string(sellers.cost_minor())}};
  changes.add(kChange, is_sellers ? "seller_count" : "buyer_count", key, values);

  const Period month = must(parse_period(after.month()));
  if (is_far_above(count, sellers, month)) changes.add(kUnusual, "count_high", key, values);
  if (is_sellers && count.units() < sellers.units()) changes.add(kUnusual, "count_fell", key, values);
  if (!changes.of<proto::DisputeState>().empty()) changes.add(kUnusual, "count_dispute", key, values);
  const auto tariff = must(tariff_of(changes.now, short_id(after.listing()), after.price_version()));
  if (const std::uint64_t covered = units_within(tariff, after.budget_minor());
      is_sellers && count.units() > covered)
    changes.add(kUnusual, "count_over_budget", key,
                {{"currency", after.currency()},
                 {"budget_minor", std::to_string(after.budget_minor())},
                 {"units", std::to_string(covered)}});
  if (count.final()) changes.add(kIrreversible, "final_count", key);
}

void add_forfeited_calls(RecordChanges& changes, const Changed<proto::ContractState>& contract) {
  for (int at = 0; at < std::min(contract.before.milestones_size(), contract.after.milestones_size()); ++at) {
    if (contract.before.milestones(at).status() != proto::CONTRACT_STATUS_DELIVERING ||
        contract.after.milestones(at).status() != proto::CONTRACT_STATUS_TERMINATED)
      continue;
    const SubjectKey key = usage_key(first_id_in(contract.key), static_cast<std::uint32_t>(at + 1));
    const auto usage = changes.now.read<proto::UsageState>(key);
    if (!usage || usage->seller_count().cost_minor() == 0) continue;
    changes.add(kUnusual, "calls_forfeited", key,
                {{"currency", usage->currency()},
                 {"month", usage->month()},
                 {"units", std::to_string(usage->seller_count().units())},
                 {"cost_minor", std::to_string(usage->seller_count().cost_minor())}});
  }
}

}  // namespace

void find_counts(RecordChanges& changes) {
  for (const auto& usage : changes.of<proto::UsageState>()) add_count(changes, usage);
  for (const auto& contract : changes.of<proto::ContractState>()) add_forfeited_calls(changes, contract);
}

}  // namespace circula::ledger
