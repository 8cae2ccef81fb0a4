#include "ledger/attestations/scope.h"

#include <algorithm>
#include <bit>

#include "crypto/try.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/registered.h"

namespace circula::ledger {
namespace {

// Returns the combination that the scope matches. A refusal describes the nearest one.
Result<ScopeFields> match_scope_fields(const AttestationRule& rule, const proto::AttestationScope& scope) {
  using google::protobuf::FieldDescriptor;
  const auto& reflection = *proto::AttestationScope::GetReflection();
  std::vector<const FieldDescriptor*> fields;
  reflection.ListFields(scope, &fields);
  ScopeFields given = 0;
  for (const FieldDescriptor* field : fields) {
    if (field->type() == FieldDescriptor::TYPE_BYTES &&
        reflection.GetString(scope, field).size() != ShortId::kSize)
      return error(Code::E_FORMAT, "the id must be 16 bytes", "scope." + field->name());
    given |= 1U << static_cast<unsigned>(field->number());
  }
  const auto differences = [given](ScopeFields accepted) {
    return accepted == 0 ? ~0U : (given | (accepted & kScopeVersion)) ^ accepted;
  };
  const ScopeFields nearest = *std::ranges::min_element(
      rule.scopes, {}, [&](ScopeFields accepted) { return std::popcount(differences(accepted)); });
  if (differences(nearest) == 0) return nearest;
  const FieldDescriptor& field =
      must(proto::AttestationScope::descriptor()->FindFieldByNumber(std::countr_zero(differences(nearest))));
  const std::string kind = attestation_name(rule.kind);
  return error(Code::E_FORMAT,
               reflection.HasField(scope, &field)
                   ? UserMessage("this attestation of kind {} must omit the field {}", kind, field.name())
                   : UserMessage("an attestation of kind {} requires the field {}", kind, field.name()),
               "scope." + field.name());
}

Result<void> check_assessed_version(const Registered& title, std::uint32_t version) {
  if (title.product() == nullptr) {
    if (version == 0) return {};
    return error(Code::E_REF, "an asset has no versions; omit the version", "scope.version");
  }
  if (version >= 1 && version <= title.product()->versions()) return {};
  return error(Code::E_REF,
               UserMessage("specify the assessed version of the product; the latest is {}",
                           title.product()->versions()),
               "scope.version");
}

Result<void> check_scoped_organisation(Execution& execution, const std::string& oid, const char* field) {
  if (oid.empty() || execution.exists(org_key(oid))) return {};
  return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", oid), field);
}

}  // namespace

Result<void> check_attestation_scope(Execution& execution, const AttestationRule& rule,
                                     const proto::AttestationScope& scope) {
  CIRCULA_TRY(const ScopeFields fields, match_scope_fields(rule, scope));
  if (!scope.standard().empty()) {
    CIRCULA_TRY(check_standard(scope.standard(), "scope.standard"));
  }
  CIRCULA_TRY(check_scoped_organisation(execution, scope.organisation(), "scope.organisation"));
  CIRCULA_TRY(check_scoped_organisation(execution, scope.client(), "scope.client"));
  CIRCULA_TRY(check_scoped_organisation(execution, scope.recipient(), "scope.recipient"));
  if (scope.subject().empty()) return {};
  CIRCULA_TRY(const auto title, find_registered(execution, scope.subject(), "scope.subject"));
  if ((fields & kScopeVersion) == 0) return {};
  return check_assessed_version(title, scope.version());
}

}  // namespace circula::ledger
