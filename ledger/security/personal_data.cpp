#include "ledger/security/personal_data.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/protection.h"
#include "ledger/assets/withdrawal.h"
#include "ledger/market/listing.h"

namespace circula::ledger {
namespace {

constexpr std::uint64_t kPersonsMax = 10'000'000'000;

Result<void> check_basis_purposes(const google::protobuf::RepeatedPtrField<std::string>& purposes) {
  const std::string field = "basis.purposes";
  if (purposes.empty() || std::ranges::adjacent_find(purposes, std::greater_equal()) != purposes.end())
    return error(Code::E_FORMAT, "list at least one purpose, in ascending order and without duplicates",
                 field);
  if (purposes.size() > kPurposesMax)
    return error(Code::E_LIMIT, UserMessage("at most 16 purposes are allowed, not {}", purposes.size()),
                 field);
  for (const std::string& purpose : purposes) {
    CIRCULA_TRY(check_purpose(purpose, field));
  }
  return {};
}

Result<void> check_basis_claim(const proto::Attest& body) {
  const proto::BasisClaim& claim = body.basis();
  if (claim.ground() == proto::LEGAL_GROUND_UNSPECIFIED)
    return error(Code::E_FORMAT, "specify the legal ground, such as consent", "basis.ground");
  if (claim.persons() == 0)
    return error(Code::E_FORMAT, "specify the number of persons in the data", "basis.persons");
  CIRCULA_TRY(check_persons(claim.persons(), "basis.persons"));
  CIRCULA_TRY(check_persons(claim.withdrawn(), "basis.withdrawn"));
  CIRCULA_TRY(check_basis_purposes(claim.purposes()));
  if (body.document().salted()) return {};
  return error(Code::E_PI_FIELD,
               "the evidence of a lawful basis can identify persons, so its digest must be salted",
               "document.salted");
}

// Also accepted for an ended title, because its licensees and products still have the data.
Result<void> file_basis(Execution& execution, const proto::AttestationState* previous,
                        proto::AttestationState& filing) {
  const ShortId id = short_id(filing.scope().subject());
  const auto asset = execution.read<proto::AssetState>(asset_key(id));
  if (!asset)
    return error(Code::E_REF,
                 "a product relies on the lawful basis of its inputs; specify the personal asset",
                 "scope.subject");
  if (is_impersonal(asset->description().personal_information()))
    return error(Code::E_REF, "the asset contains no personal information, so no lawful basis is needed",
                 "scope.subject");
  if (filing.basis().withdrawn() == 0) return {};
  if (previous == nullptr)
    return error(Code::E_STATE, "the asset's first lawful basis cannot report withdrawals",
                 "basis.withdrawn");
  record_withdrawal(execution, id);
  return {};
}

// Applies to every ground; otherwise, changing the ground first would avoid the erasures.
Result<void> revoke_basis(Execution& execution, proto::AttestationState& filing) {
  record_withdrawal(execution, short_id(filing.scope().subject()));
  return {};
}

Result<void> check_version_lowered(Execution& execution, const proto::AttestationState*,
                                   proto::AttestationState& state) {
  const proto::AttestationScope& scope = state.scope();
  const proto::ProtectionState protection =
      protection_of(execution, short_id(scope.subject()), scope.version());
  if (std::ranges::count(protection.lowered_versions(), scope.subject(), &proto::LoweredVersion::product) !=
      0)
    return {};
  return error(
      Code::E_REF,
      "specify a product version that has a lower grade, or is less personal, than one of its inputs",
      "scope.subject");
}

}  // namespace

const AttestationRule kBasisRule = {.kind = proto::ATTESTATION_KIND_BASIS,
                                    .scopes = {kScopeTitle},
                                    .issuer = Issuer::kClient,
                                    .days_max = &proto::Terms::basis_days_max,
                                    .check_claim = check_basis_claim,
                                    .on_issue = file_basis,
                                    .on_revoke = revoke_basis};
const AttestationRule kDeidentificationRule = {.kind = proto::ATTESTATION_KIND_DEIDENTIFICATION,
                                               .scopes = {kScopeTitle | kScopeVersion},
                                               .issuer = Issuer::kAssessor,
                                               .credential = proto::ACTIVITY_DEIDENTIFICATION,
                                               .days_max = &proto::Terms::deidentification_days_max,
                                               .on_issue = check_version_lowered};

Result<void> check_persons(std::uint64_t persons, const std::string& field) {
  if (persons <= kPersonsMax) return {};
  return error(Code::E_LIMIT,
               UserMessage("the number of persons must be at most 10,000,000,000, not {}", persons), field);
}

}  // namespace circula::ledger
