// Attestation lookups, for the rules that require one and for clients. Each lookup reads one subject.
//
// All kinds share one record type, because they are issued, expire and are revoked alike. Derived keys let a gate use
// one read, and make absence provable.
#pragma once

#include "ledger/attestations/attestation.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

inline constexpr std::uint16_t kRecordAttest = 10;
inline constexpr std::uint16_t kEffectAttested = 1001;
inline constexpr std::uint16_t kEffectAttestationRevoked = 1002;

// An asset, or a version of a product.
[[nodiscard]] proto::AttestationScope title_scope(const ShortId& title, std::uint32_t version = 0);
[[nodiscard]] proto::AttestationScope client_scope(const ShortId& title, const std::string& client,
                                                   const std::string& recipient = {});
[[nodiscard]] proto::AttestationScope organisation_scope(const std::string& oid, std::uint32_t year = 0);
[[nodiscard]] proto::AttestationScope credential_scope(const std::string& oid, proto::Activity activity);

// As in keys and JSON: "yearly_risk".
[[nodiscard]] std::string attestation_name(proto::AttestationKind kind);
// attestation/<about>/<kind>, or filing/… for a private kind, followed by the scope's other fields.
[[nodiscard]] SubjectKey attested_key(proto::AttestationKind kind, const proto::AttestationScope& scope);

// REQUIRES: time_s is not before the attestation was issued.
[[nodiscard]] inline bool is_in_force(const proto::AttestationState& attestation, std::int64_t time_s) {
  return attestation.revoked_at_s() == 0 && (attestation.to_s() == 0 || time_s < attestation.to_s());
}

[[nodiscard]] std::optional<proto::AttestationState> attestation_in_force(
    Execution& execution, proto::AttestationKind kind, const proto::AttestationScope& scope);

// The refusal has the kind's code, and names the missing attestation and its possible issuers. It is the same for an
// expired or revoked attestation, and reads the title to display its id.
[[nodiscard]] Result<proto::AttestationState> require_attestation(Execution& execution,
                                                                  proto::AttestationKind kind,
                                                                  const proto::AttestationScope& scope,
                                                                  const std::string& field);

}  // namespace circula::ledger
