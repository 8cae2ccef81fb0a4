#include "ledger/security/exports.h"

#include "crypto/try.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/protection.h"
#include "ledger/assets/registered.h"
#include "ledger/format/json_field.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/terms.h"
#include "ledger/security/personal_data.h"
#include "ledger/security/risk.h"
#include "ledger/values/calendar.h"
#include "ledger/values/organisation_code.h"

namespace circula::ledger {
namespace {

// Taiwan, Hong Kong and Macao.
bool is_outside_mainland(std::string_view region) {
  return region.starts_with("71") || region.starts_with("81") || region.starts_with("82");
}

Result<void> check_export_claim(const proto::Attest& body) {
  if (body.export_().route() == proto::EXPORT_ROUTE_UNSPECIFIED)
    return error(Code::E_FORMAT, "specify the route: exempt, contract or assessment", "export.route");
  CIRCULA_TRY(check_persons(body.export_().persons(), "export.persons"));
  return check_recipient(body);
}

// The lighter routes end with the year, so that a continuing export is counted again.
std::int64_t latest_export_end(const Execution& execution, const proto::AttestationState& filing) {
  if (filing.export_().route() == proto::EXPORT_ROUTE_ASSESSMENT) return kTimeMax;
  return start_of_day(day_number({civil_date(day_of(execution.time_s())).year + 1, 1, 1}));
}

proto::ExportRoute route_for_totals(Execution& execution, const proto::ExportsState& totals) {
  const auto terms = chain_terms(execution);
  if (totals.persons() >= terms.export_assessment_persons() ||
      totals.sensitive_persons() >= terms.export_assessment_sensitive_persons())
    return proto::EXPORT_ROUTE_ASSESSMENT;
  if (totals.persons() >= terms.export_contract_persons() || totals.sensitive_persons() > 0)
    return proto::EXPORT_ROUTE_CONTRACT;
  return proto::EXPORT_ROUTE_EXEMPT;
}

Result<void> require_export_approval(Execution& execution) {
  if (const auto national =
          signer_with(execution, {.except = {execution.author_oid()}, .in = RegionAndIndustry()}))
    return execution.require(*national, kExecutive, "signers", Code::E_GRADE_APPROVAL);
  return error(Code::E_GRADE_APPROVAL,
               "the route \"assessment\" requires the approval of a national regulator; add it as a signer",
               "signers");
}

Result<void> check_export_route(Execution& execution, proto::ExportRoute route, bool is_important,
                                const proto::ExportsState& totals) {
  if (route == proto::EXPORT_ROUTE_ASSESSMENT) return require_export_approval(execution);
  if (is_important || totals.critical_infrastructure())
    return error(Code::E_ROUTE,
                 "important data and operators of critical infrastructure require the route \"assessment\", "
                 "signed by a national regulator",
                 "export.route");
  const proto::ExportRoute required = route_for_totals(execution, totals);
  if (route >= required) return {};
  return error(Code::E_ROUTE,
               UserMessage("this year's exports would cover {} persons with non-sensitive data and {} with "
                           "sensitive data; use the route \"{}\"",
                           totals.persons(), totals.sensitive_persons(),
                           enum_text(must(proto::ExportRoute_descriptor()->FindValueByNumber(required)))),
               "export.route");
}

Result<void> count_export(Execution& execution, const proto::AttestationState*,
                          proto::AttestationState& filing) {
  const proto::AttestationScope& scope = filing.scope();
  const proto::ExportClaim& claim = filing.export_();
  if (!is_abroad(execution, scope.recipient()))
    return error(Code::E_REF,
                 UserMessage("{} is in mainland China, so no export filing is needed", scope.recipient()),
                 "scope.recipient");
  CIRCULA_TRY(const auto title, find_registered(execution, scope.subject(), "scope.subject"));
  const proto::ProtectionState protection = protection_of(execution, title.id());
  const bool is_important = title.grade() >= kGradeImportant;
  if (protection.assets().empty() && !is_important)
    return error(Code::E_REF, "the data is neither personal nor important, so no export filing is needed",
                 "scope.subject");
  if (!protection.assets().empty() && claim.persons() == 0)
    return error(Code::E_FORMAT, "specify the number of persons in the data", "export.persons");

  const SubjectKey key = exports_key(scope.client(), year_key(execution.time_s()));
  auto totals = execution.read<proto::ExportsState>(key).value_or(proto::ExportsState());
  if (protection.personal_information() == proto::PERSONAL_INFORMATION_SENSITIVE) {
    totals.set_sensitive_persons(totals.sensitive_persons() + claim.persons());
  } else {
    totals.set_persons(totals.persons() + claim.persons());
  }
  if (claim.critical_infrastructure()) totals.set_critical_infrastructure(true);
  CIRCULA_TRY(check_export_route(execution, claim.route(), is_important, totals));
  execution.change(key, kEffectExportCounted, totals, totals);
  return {};
}

}  // namespace

const AttestationRule kExportRule = {.kind = proto::ATTESTATION_KIND_EXPORT,
                                     .scopes = {kScopeTitle | kScopeClient | kScopeRecipient},
                                     .issuer = Issuer::kClient,
                                     .days_max = &proto::Terms::export_days_max,
                                     .check_claim = check_export_claim,
                                     .latest_end = latest_export_end,
                                     .on_issue = count_export};

bool is_abroad(Execution& execution, const std::string& oid) {
  constexpr std::size_t kRegionInCode = 2;  // GB 32100: the registration authority's region
  const auto organisation = execution.read<proto::OrgState>(org_key(oid));
  return organisation &&
         (oid.starts_with(kLeiPrefix) || is_outside_mainland(std::string_view(oid).substr(kRegionInCode)) ||
          is_outside_mainland(organisation->profile().region()));
}

}  // namespace circula::ledger
