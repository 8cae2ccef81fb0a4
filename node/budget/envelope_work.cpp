#include "node/budget/envelope_work.h"

#include <algorithm>
#include <random>
#include <utility>

#include "crypto/try.h"

namespace circula::node {
namespace {

using Records = std::span<const ledger::SignedRecord>;

// A record that fails alone may depend on earlier ones, and be expensive after them.
ledger::Result<bool> has_cheap_sample(const ledger::Ledger& ledger, Records records, std::uint64_t time_ms,
                                      const WorkLimit& limit) {
  constexpr std::size_t kRecordsPerSample = 64;
  std::random_device random;  // the author must not know which records are sampled
  for (std::size_t first = 0; first < records.size(); first += kRecordsPerSample) {
    const std::size_t chosen = first + random() % std::min(kRecordsPerSample, records.size() - first);
    CIRCULA_TRY(const auto runs, ledger.dry_run(records.subspan(chosen, 1), time_ms));
    if (runs.front().error.code != ledger::Code::E_OK || runs.front().accesses > limit.free_per_record)
      return false;
  }
  return true;
}

}  // namespace

ledger::Result<void> check_envelope_work(const ledger::Ledger& ledger, const ledger::Envelope& envelope,
                                         std::uint64_t time_ms, const WorkLimit& limit) {
  if (!limit.runs_all) {
    CIRCULA_TRY(const bool is_cheap, has_cheap_sample(ledger, envelope.records(), time_ms, limit));
    if (is_cheap) return {};
  }
  std::uint64_t counted = 0;
  const auto is_within_limit = [&](const ledger::DryRun& run) {
    const std::size_t weight = run.error.code == ledger::Code::E_OK ? 1 : kFailureWeight;
    counted += weight * (run.accesses - std::min(run.accesses, limit.free_per_record));
    return counted <= limit.accesses;
  };
  CIRCULA_TRY(const auto runs, ledger.dry_run(envelope.records(), time_ms, is_within_limit));
  if (counted <= limit.accesses) return {};
  return ledger::error(
      ledger::Code::E_LIMIT,
      UserMessage("the envelope's records access so many subjects that they would delay other members "
                  "(limit: budget.envelope_accesses = {}); submit at most {} of them at a time",
                  limit.accesses, std::max(kUncheckedRecordsMax, runs.size() - 1)));
}

bool may_have_evaded_sample(std::chrono::nanoseconds excess, std::uint64_t accesses) {
  constexpr std::chrono::nanoseconds kAccessTime{500};
  return std::cmp_greater(excess / kAccessTime, accesses);
}

}  // namespace circula::node
