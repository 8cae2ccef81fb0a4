#include "ledger/members/reinstatement.h"

#include "crypto/hash.h"
#include "ledger/members/chain_family.h"

namespace circula::ledger {
namespace {

constexpr int kReinstatementGraceDays = 10;

SubjectKey reinstated_key(const std::string& oid, Seconds time) {
  return unique_key("reinstated", crypto::sha256(oid + "/" + day_key(time)));
}

}  // namespace

void record_reinstatement(Execution& execution, const std::string& oid) {
  if (!execution.rules().has(Feature::kSuspendedSellers)) return;
  const SubjectKey key = reinstated_key(oid, execution.time_s());
  if (!execution.exists(key)) take_unique(execution, key, org_key(oid));
}

Seconds reinstatement_grace_end(Execution& execution, const std::string& oid) {
  for (int days_ago = 0; days_ago <= kReinstatementGraceDays; ++days_ago) {
    const Seconds time = execution.time_s() - days_ago * kSecondsPerDay;
    if (execution.exists(reinstated_key(oid, time)))
      return start_of_day(day_of(time) + kReinstatementGraceDays + 1);
  }
  return 0;
}

}  // namespace circula::ledger
