#include "ledger/attestations/overruling.h"

#include "ledger/attestations/parties.h"
#include "ledger/members/identity.h"

namespace circula::ledger {

bool can_overrule_for(Execution& execution, const std::string& oid, const std::string& regulator,
                      const std::set<std::string>& parties) {
  proto::AttestationState supervised;
  for (const std::string& party : parties) supervised.add_clients(party);
  return !parties.contains(oid) && can_overrule(execution, oid, regulator, supervised);
}

Result<void> require_overruling(Execution& execution, const std::string& regulator,
                                const std::set<std::string>& parties) {
  const auto qualifies = [&](const std::string& oid) {
    return can_overrule_for(execution, oid, regulator, parties) && active_organisation(execution, oid, {});
  };
  for (const Signer& signer : execution.signers()) {
    if (qualifies(signer.oid)) return execution.require(signer.oid, kExecutive, "signers");
  }
  // Succeeds only in a dry run, which then lists the regulator as a signer.
  if (qualifies(regulator) && execution.require(regulator, kExecutive, "signers")) return {};
  return error(
      Code::E_POLICY,
      UserMessage("{} stopped an earlier use of this data; that regulator or a superior one must also sign",
                  regulator),
      "signers");
}

}  // namespace circula::ledger
