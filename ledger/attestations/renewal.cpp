#include "ledger/attestations/renewal.h"

#include <algorithm>

#include "ledger/assets/title.h"
#include "ledger/attestations/parties.h"

namespace circula::ledger {
namespace {

// A yearly attestation is followed by next year's instead.
bool is_renewable(const proto::AttestationState& attestation) {
  return attestation.revoked_at_s() == 0 && attestation.to_s() != 0 && attestation.scope().year() == 0;
}

// Omits clients that no longer have a right to the title.
std::set<std::string> renewing_clients(Execution& execution, const proto::AttestationState& attestation) {
  const proto::AttestationScope& scope = attestation.scope();
  if (scope.subject().empty()) return {scope.organisation()};
  const auto title = read_registered(execution, short_id(scope.subject()));
  if (!title || is_title_over(execution, *title)) return {};
  if (!scope.client().empty() && find_clients(execution, scope)) return {scope.client()};
  std::set<std::string> owners = title_owners(execution, title->id());
  std::erase_if(owners,
                [&](const std::string& oid) { return std::ranges::count(attestation.clients(), oid) == 0; });
  return owners;
}

void renewal_reminder(Execution& execution, const proto::AttestationState& attestation, TaskList& list) {
  const std::int64_t left_s = attestation.to_s() - execution.time_s();
  if (left_s <= 0 || left_s > kAttestationRenewalSeconds) return;
  const std::set<std::string> clients = renewing_clients(execution, attestation);
  if (clients.empty()) return;
  list.add({.action = "renew_attestation",
            .actors = {clients.begin(), clients.end()},
            .due_ms = ledger_ms(attestation.to_s()),
            .otherwise = "attestation_expires",
            .optional = true});
}

}  // namespace

void attestation_tasks(TaskList& list) {
  task_rule<proto::AttestationState, is_renewable, renewal_reminder>(list);
}

}  // namespace circula::ledger
