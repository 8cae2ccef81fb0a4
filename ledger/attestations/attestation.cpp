#include "ledger/attestations/attestation.h"

#include <fmt/core.h>
#include <algorithm>

#include "ledger/format/json_field.h"

namespace circula::ledger {
namespace {

constexpr proto::AttestationKind kPublicAttestations[] = {
    proto::ATTESTATION_KIND_CREDENTIAL, proto::ATTESTATION_KIND_CDO,
    proto::ATTESTATION_KIND_CONFORMITY, proto::ATTESTATION_KIND_QUALITY,
    proto::ATTESTATION_KIND_COMPLIANCE, proto::ATTESTATION_KIND_DEIDENTIFICATION};

std::string activity_name(proto::Activity activity) {
  if (activity == proto::ACTIVITY_UNSPECIFIED) return {};
  return enum_text(must(proto::Activity_descriptor()->FindValueByNumber(activity)));
}

// A valid code contains neither replacement, so different codes have different keys.
std::string standard_in_key(std::string code) {
  std::ranges::replace(code, '/', '_');
  std::ranges::replace(code, ' ', '~');
  return code;
}

std::string shown_scope(Execution& execution, const proto::AttestationScope& scope) {
  if (scope.subject().empty()) return scope.organisation();
  const ShortId id = short_id(scope.subject());
  const std::string title =
      object_text(execution.exists(product_key(id)) ? ObjectKind::kProduct : ObjectKind::kAsset, id);
  return scope.version() == 0 ? title : fmt::format("{}@{}", title, scope.version());
}

Error missing_attestation(proto::AttestationKind kind, const proto::AttestationScope& scope,
                          const std::string& about) {
  switch (kind) {
    case proto::ATTESTATION_KIND_CREDENTIAL:
      return error(Code::E_CRED, UserMessage("{} has no valid credential for {}; its regulator can issue one",
                                             about, activity_name(scope.activity())));
    case proto::ATTESTATION_KIND_COMPLIANCE:
      return error(
          Code::E_ASSESS_MISSING,
          UserMessage("{} has no valid compliance assessment; an accredited assessor can issue one", about));
    case proto::ATTESTATION_KIND_VALUATION:
      return error(Code::E_ASSESS_MISSING,
                   UserMessage("{} has no valid valuation of {}; an accredited assessor can issue one",
                               scope.client(), about));
    case proto::ATTESTATION_KIND_DEIDENTIFICATION:
      return error(Code::E_GRADE_LOWERED,
                   UserMessage("{} is classified below one of its inputs and has no valid de-identification "
                               "assessment; an accredited assessor can issue one",
                               about));
    case proto::ATTESTATION_KIND_BASIS:
      return error(
          Code::E_NO_BASIS,
          UserMessage("{} contains personal information and has no valid lawful basis; its applicants "
                      "or holders can file one",
                      about));
    case proto::ATTESTATION_KIND_RISK:
      return error(Code::E_ASSESS_MISSING,
                   UserMessage("{} has no valid risk assessment for providing {} to {}; the provider or an "
                               "accredited assessor can file one",
                               scope.client(), about, scope.recipient()));
    case proto::ATTESTATION_KIND_EXPORT:
      return error(Code::E_EXPORT,
                   UserMessage("{} has no valid filing for exporting {} to {}; the exporter can file one",
                               scope.client(), about, scope.recipient()));
    default:
      return error(Code::E_ASSESS_MISSING,
                   UserMessage("{} has no valid attestation of kind {}", about, attestation_name(kind)));
  }
}

}  // namespace

proto::AttestationScope title_scope(const ShortId& title, std::uint32_t version) {
  proto::AttestationScope scope;
  scope.set_subject(std::string(title.text()));
  scope.set_version(version);
  return scope;
}

proto::AttestationScope client_scope(const ShortId& title, const std::string& client,
                                     const std::string& recipient) {
  proto::AttestationScope scope = title_scope(title);
  scope.set_client(client);
  scope.set_recipient(recipient);
  return scope;
}

proto::AttestationScope organisation_scope(const std::string& oid, std::uint32_t year) {
  proto::AttestationScope scope;
  scope.set_organisation(oid);
  scope.set_year(year);
  return scope;
}

proto::AttestationScope credential_scope(const std::string& oid, proto::Activity activity) {
  proto::AttestationScope scope = organisation_scope(oid);
  scope.set_activity(activity);
  return scope;
}

std::string attestation_name(proto::AttestationKind kind) {
  return enum_text(must(proto::AttestationKind_descriptor()->FindValueByNumber(kind)));
}

SubjectKey attested_key(proto::AttestationKind kind, const proto::AttestationScope& scope) {
  const auto hex = [](const std::string& id) { return crypto::to_hex(crypto::as_bytes(id)); };
  const auto decimal = [](std::uint32_t number) {
    return number == 0 ? std::string() : std::to_string(number);
  };
  const bool is_public = std::ranges::count(kPublicAttestations, kind) != 0;
  SubjectKey key(row_of(is_public ? SubjectKind::kAttestation : SubjectKind::kFiling).prefix);
  for (const std::string& part :
       {hex(scope.subject()), scope.organisation(), hex(scope.licence()), hex(scope.grant()),
        hex(scope.operation_id()), hex(scope.share()), attestation_name(kind), decimal(scope.version()),
        standard_in_key(scope.standard()), activity_name(scope.activity()), decimal(scope.year()),
        scope.client(), scope.recipient(), hex(scope.reg_order()), hex(scope.asset())}) {
    if (!part.empty()) key_parts::append(key, part);
  }
  return key;
}

std::optional<proto::AttestationState> attestation_in_force(Execution& execution, proto::AttestationKind kind,
                                                            const proto::AttestationScope& scope) {
  auto attestation = execution.read<proto::AttestationState>(attested_key(kind, scope));
  if (attestation && !is_in_force(*attestation, execution.time_s())) attestation.reset();
  return attestation;
}

Result<proto::AttestationState> require_attestation(Execution& execution, proto::AttestationKind kind,
                                                    const proto::AttestationScope& scope,
                                                    const std::string& field) {
  if (auto attestation = attestation_in_force(execution, kind, scope)) return *std::move(attestation);
  Error refusal = missing_attestation(kind, scope, shown_scope(execution, scope));
  refusal.field = field;
  return refusal;
}

}  // namespace circula::ledger
