#include "ledger/members/reinstatement.h"

#include "crypto/hash.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/outage.h"
#include "ledger/members/successors.h"

namespace circula::ledger {
namespace {

constexpr int kReinstatementGraceDays = 10;

SubjectKey reinstated_key(const std::string& oid, const std::string& exchange, Seconds time) {
  return unique_key("reinstated", crypto::sha256(oid + "/" + day_key(time) + exchange));
}

// The end of the grace period that was running at `now`, or 0.
Seconds grace_end_at(Execution& execution, const std::string& oid, const std::string& exchange, Seconds now) {
  for (int days_ago = 0; days_ago <= kReinstatementGraceDays; ++days_ago) {
    const Seconds time = now - days_ago * kSecondsPerDay;
    if (execution.exists(reinstated_key(oid, {}, time)) ||
        (execution.rules().has(Feature::kLocalSuspensions) &&
         execution.exists(reinstated_key(oid, exchange_in_charge(execution, exchange), time))))
      return start_of_day(day_of(time) + kReinstatementGraceDays + 1);
  }
  return 0;
}

}  // namespace

void record_reinstatement(Execution& execution, const std::string& oid, const std::string& exchange) {
  if (!execution.rules().has(Feature::kSuspendedSellers)) return;
  const SubjectKey key = reinstated_key(oid, exchange_in_charge(execution, exchange), execution.time_s());
  if (!execution.exists(key)) take_unique(execution, key, org_key(oid));
}

Seconds reinstatement_grace_end(Execution& execution, const std::string& oid, const std::string& exchange) {
  const proto::Outage& outage = execution.chain().outage;
  const Seconds end_s = grace_end_at(execution, oid, exchange, execution.time_s());
  if (execution.time_s() >= outage.grace_until_s()) return end_s;
  return std::max(end_s,
                  response_deadline(execution, grace_end_at(execution, oid, exchange, outage.from_s())));
}

}  // namespace circula::ledger
