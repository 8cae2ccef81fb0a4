#include "ledger/sharing/sharing_checks.h"

#include "crypto/try.h"
#include "ledger/attestations/attestation.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/values/text.h"

namespace circula::ledger {

Result<std::string> regulator_of_department(Execution& execution, const std::string& oid,
                                            const std::string& field) {
  CIRCULA_TRY(active_organisation(execution, oid, field));
  CIRCULA_TRY(const auto credential,
              require_attestation(execution, proto::ATTESTATION_KIND_CREDENTIAL,
                                  credential_scope(oid, proto::ACTIVITY_DEPARTMENT), field));
  if (oversees_department(execution, credential.issuer(), oid)) return credential.issuer();
  // The department has moved, or the issuer's scope has changed.
  for (const std::string& regulator : execution.chain().chain.regulators()) {
    if (is_national_regulator(execution, regulator)) return regulator;
  }
  return credential.issuer();
}

Result<void> check_share_departments(Execution& execution, const proto::ShareState& share,
                                     const std::string& field) {
  CIRCULA_TRY(regulator_of_department(execution, share.provider(), field));
  CIRCULA_TRY(regulator_of_department(execution, share.receiver(), field));
  return {};
}

bool oversees_department(Execution& execution, const std::string& oid, const std::string& department) {
  return is_in_scope(execution, oid, seat_of(execution, department)) && oid != department &&
         execution.exists(org_key(department));
}

Result<void> check_sharing_text(std::uint32_t rules, const std::string& text, const std::string& field,
                                std::size_t bytes_max) {
  if (text.find_first_not_of(' ') == std::string::npos)
    return error(Code::E_FORMAT, "this operation requires an explanation", field);
  return check_text(rules, text, bytes_max, field);
}

}  // namespace circula::ledger
