#include "node/budget/envelope_work.h"

#include <fmt/core.h>

#include <algorithm>
#include <random>

#include "crypto/try.h"

namespace circula::node {
namespace {

constexpr std::size_t kRecordsPerSample = 64;

}  // namespace

ledger::Result<void> check_envelope_work(const ledger::Ledger& ledger, const ledger::Envelope& envelope,
                                         std::uint64_t time_ms, std::uint64_t accesses_max) {
  const std::span<const ledger::SignedRecord> records(envelope.records());
  std::random_device random;  // the author must not know which records are sampled
  std::uint64_t estimate = 0;
  for (std::size_t end = 0; end < records.size();) {
    const std::size_t count = std::min(kRecordsPerSample, records.size() - end);
    CIRCULA_TRY(const auto runs, ledger.dry_run(records.subspan(end + random() % count, 1), time_ms));
    estimate += runs.front().accesses * count;
    end += count;
    if (estimate <= accesses_max) continue;
    return ledger::error(
        ledger::Code::E_LIMIT,
        fmt::format("the envelope would access subjects more than {} times, and delay other members; submit "
                    "at most {} of these records at a time",
                    accesses_max,
                    std::max<std::uint64_t>(kUnsampledRecordsMax, end * accesses_max / estimate)));
  }
  return {};
}

}  // namespace circula::node
