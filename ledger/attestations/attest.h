// Record 10 ATTEST: an issuer vouches for a title, an organisation or a licence. Each kind of attestation is an
// AttestationRule, listed in ledger/attestation_family.cpp.
//
// Invariants
//  1. a subject holds the newest attestation of its kind and scope, and its history holds the earlier ones;
//  2. at the time of issue, an assessor had a credential and was independent of the clients and holders (I27);
//  3. a regulator's act is overridden only by that regulator or a superior one.
#pragma once

#include <array>

#include "ledger/attestations/attestation.h"
#include "ledger/members/terms.h"

namespace circula::ledger {

// A set of fields of AttestationScope.
using ScopeFields = unsigned;
inline constexpr ScopeFields kScopeTitle = 1U << proto::AttestationScope::kSubjectFieldNumber;
inline constexpr ScopeFields kScopeOrganisation = 1U << proto::AttestationScope::kOrganisationFieldNumber;
inline constexpr ScopeFields kScopeLicence = 1U << proto::AttestationScope::kLicenceFieldNumber;
inline constexpr ScopeFields kScopeGrant = 1U << proto::AttestationScope::kGrantFieldNumber;
inline constexpr ScopeFields kScopeOperation = 1U << proto::AttestationScope::kOperationIdFieldNumber;
// Required for a product, and forbidden for an asset.
inline constexpr ScopeFields kScopeVersion = 1U << proto::AttestationScope::kVersionFieldNumber;
inline constexpr ScopeFields kScopeStandard = 1U << proto::AttestationScope::kStandardFieldNumber;
inline constexpr ScopeFields kScopeActivity = 1U << proto::AttestationScope::kActivityFieldNumber;
inline constexpr ScopeFields kScopeYear = 1U << proto::AttestationScope::kYearFieldNumber;
inline constexpr ScopeFields kScopeClient = 1U << proto::AttestationScope::kClientFieldNumber;
inline constexpr ScopeFields kScopeRecipient = 1U << proto::AttestationScope::kRecipientFieldNumber;
inline constexpr ScopeFields kScopeRegOrder = 1U << proto::AttestationScope::kRegOrderFieldNumber;
inline constexpr ScopeFields kScopeAsset = 1U << proto::AttestationScope::kAssetFieldNumber;
inline constexpr ScopeFields kScopeShare = 1U << proto::AttestationScope::kShareFieldNumber;

enum class Issuer : std::uint8_t {
  kRegulator,  // with jurisdiction; the client does not sign
  kAssessor,   // the clients also sign
  kClient,
  kClientOrAssessor,
  kCustom,  // the author signs as the only client, and `on_issue` checks that it may
};

struct AttestationRule {
  proto::AttestationKind kind;
  std::array<ScopeFields, 7> scopes;  // the accepted combinations
  Issuer issuer;
  proto::Activity credential = proto::ACTIVITY_UNSPECIFIED;   // required of an assessor
  std::uint32_t (proto::Terms::*days_max)() const = nullptr;  // null: no end

  // Validates the claim, before any subject is read.
  Result<void> (*check_claim)(const proto::Attest&) = nullptr;
  // A further limit on the end, and thus on the default end.
  std::int64_t (*latest_end)(const Execution&, const proto::AttestationState&) = nullptr;
  // Both hooks run after the common checks and before the write. They may refuse, amend the state and change other
  // subjects. `previous` is null or the replaced attestation, which may have expired or been revoked.
  Result<void> (*on_issue)(Execution&, const proto::AttestationState* previous,
                           proto::AttestationState&) = nullptr;
  Result<void> (*on_revoke)(Execution&, proto::AttestationState&) = nullptr;
};

[[nodiscard]] Result<void> apply_attest(Execution& execution, std::span<const AttestationRule* const> rules,
                                        const proto::Attest& body);

}  // namespace circula::ledger
