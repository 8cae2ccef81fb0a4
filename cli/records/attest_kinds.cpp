// Record 10 ATTEST: credentials, assessments, and the revocation of any kind.
#include <algorithm>
#include <boost/json.hpp>
#include <set>

#include "cli/records/attest_fields.h"
#include "cli/records/quality_scores.h"
#include "client/files/local_file.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

boost::json::object& attested_scope(Making& making) {
  return making.record.body.emplace("scope", boost::json::object()).first->value().as_object();
}

// An organisation, a title or a licence.
Result<void> set_attested_target(Making& making) {
  const std::string typed = making.arguments.id("TARGET");
  if (!subject_kind(typed)) {
    CIRCULA_TRY(const auto oid, making.names.oid(typed));
    attested_scope(making)["organisation"] = oid;
    return {};
  }
  CIRCULA_TRY(std::string id, making.names.object(typed));
  if (id.starts_with("ct-")) id.replace(0, 2, "lc");  // a purchased licence has its contract's id
  attested_scope(making)[id.starts_with("lc-")   ? "licence"
                         : id.starts_with("gr-") ? "grant"
                         : id.starts_with("sh-") ? "share"
                         : id.starts_with("op-") ? "operation_id"
                                                 : "subject"] = id;
  return {};
}

Result<void> complete_cdo_appointment(Making& making) {
  CIRCULA_TRY(const auto home, making.shell.home());
  attested_scope(making)["organisation"] = home.settings.oid;
  return {};
}

Result<void> complete_conformity(Making& making) {
  CIRCULA_TRY(set_attested_target(making));
  return default_attested_version(making);
}

Result<void> complete_quality(Making& making) {
  const std::string path = making.arguments.text("figures");
  CIRCULA_TRY(const auto bytes, read_text(path, kScoresFileBytesMax));
  auto scores = read_quality_scores(bytes);
  if (!scores)
    return error(Code::E_FORMAT,
                 UserMessage("cannot read the scores in {}: {}", path, scores.error().detail));
  making.body = *std::move(scores);
  return default_attested_version(making);
}

Result<void> complete_attest_revoke(Making& making) {
  CIRCULA_TRY(set_attested_target(making));
  if (making.arguments.has("after")) {
    CIRCULA_TRY(const auto id, making.names.object(making.arguments.text("after")));
    attested_scope(making)[id.starts_with("ro-") ? "reg_order" : "asset"] = id;
  }
  std::string kind = making.arguments.text("KIND");
  std::ranges::replace(kind, '-', '_');  // commands are spelled "yearly-risk"
  making.body["kind"] = kind;
  if (kind == "credential" && !making.arguments.has("for"))
    return error(Code::E_USAGE, "specify the activity to revoke, such as --for quality");
  const bool has_client = kind == "valuation" || kind == "risk" || kind == "export";
  return has_client ? default_attest_client(making) : default_attested_version(making);
}

// The holders of any right or, before certification, the applicant.
Result<std::set<std::string>> reported_title_owners(Names& names, const std::string& id) {
  std::set<std::string> owners;
  for (const char letter : {'H', 'U', 'O'}) {
    const auto table = names.fields("right/" + id + "/" + letter);
    if (!table && table.error().code == Code::E_NOT_FOUND) continue;
    if (!table) return table.error();
    for (const boost::json::value& holder : array_at(*table, "holders"))
      owners.insert(text_at(object_in(holder), "oid"));
  }
  if (!owners.empty()) return owners;
  const bool is_product = id.starts_with("pd-");
  CIRCULA_TRY(const auto title, names.fields((is_product ? "product/" : "asset/") + id));
  return std::set{text_at(title, is_product ? "maker" : "applicant")};
}

constexpr Field kAttestClient = {
    "--client", "@ORG", "Client (default: your organisation if it holds the title, or else the only holder)",
    "/scope.client", Form::kOrganisation};

constexpr Field kCredentialFields[] = {
    {"ORG", "", "Organisation to accredit", "/scope.organisation", Form::kOrganisation, kNeeded},
    {"--for", "ACTIVITIES",
     "Activities: conformity, quality, compliance, valuation, deidentification, risk, department, operator",
     "activities", Form::kEnums, kNeeded},
    kAttestDocument,
    kAttestFrom,
    kAttestTo,
    kAttestNote};
constexpr Field kCdoAppointmentFields[] = {
    derived("/scope.organisation", Form::kOrganisation, kOwnOrganisation), kAttestDocument, kAttestFrom,
    kAttestTo, kAttestNote};
constexpr Field kConformityFields[] = {
    {"TARGET", "", "Asset, product or organisation (as-…, pd-…, @name)", "", Form::kText, kNeeded},
    derived("/scope.subject"),
    derived("/scope.organisation", Form::kOrganisation),
    kAttestedVersion,
    {"--standard", "CODE", "Code of the standard, such as \"GB/T 36344-2018\"", "/scope.standard",
     Form::kName, kNeeded},
    {"--level", "N", "Level achieved, from 1 to 10, if the standard has levels", "level", Form::kNumber},
    kAttestDocument,
    kAttestFrom,
    kAttestTo,
    kAttestNote};
constexpr Field kQualityFields[] = {
    kAttestedTitle,
    kAttestedVersion,
    {"--figures", "FILE",
     "CSV or Excel file with six rows such as \"accuracy,98.5%\": conformance, completeness, accuracy, "
     "consistency, timeliness, accessibility",
     "", Form::kText, kNeeded},
    derived("conformance_ppm"),
    derived("completeness_ppm"),
    derived("accuracy_ppm"),
    derived("consistency_ppm"),
    derived("timeliness_ppm"),
    derived("accessibility_ppm"),
    kAttestDocument,
    kAttestFrom,
    kAttestTo,
    kAttestNote};
constexpr Field kComplianceFields[] = {kAttestedTitle, kAttestedVersion, kAttestDocument,
                                       kAttestFrom,    kAttestTo,        kAttestNote};
constexpr Field kValuationFields[] = {
    kAttestedTitle,
    kAttestClient,
    {"--value-minor", "N", "Value of the whole title", "value_minor", Form::kNumber, kNeeded},
    {"--low-minor", "N", "Lower bound of the value", "low_minor", Form::kNumber},
    {"--high-minor", "N", "Upper bound of the value", "high_minor", Form::kNumber},
    {"--currency", "CODE", "Currency (default: CNY)", "currency", Form::kText, "CNY"},
    {"--methods", "METHODS", "Valuation methods: cost, income, market. A single method requires --note",
     "methods", Form::kEnums, kNeeded},
    kAttestDocument,
    {"--from", "TIME", "Base date of the valuation (default: now)", "/from", Form::kTime},
    kAttestTo,
    kAttestNote};
constexpr Field kAttestRevokeFields[] = {
    {"KIND", "", "Kind of attestation, such as credential, quality or valuation", "kind", Form::kText,
     kNeeded},
    {"TARGET", "", "Asset, product, organisation or licence that it concerns", "", Form::kText, kNeeded},
    derived("/scope.subject"),
    derived("/scope.organisation", Form::kOrganisation),
    derived("/scope.licence"),
    derived("/scope.grant"),
    derived("/scope.share"),
    derived("/scope.operation_id"),
    kAttestedVersion,
    {"--for", "ACTIVITY", "Activity of a credential", "/scope.activity"},
    {"--standard", "CODE", "Standard of a conformity assessment", "/scope.standard", Form::kName},
    {"--year", "YEAR", "Year of a yearly assessment or report", "/scope.year", Form::kNumber},
    kAttestClient,
    {"--recipient", "@ORG", "Recipient in a risk assessment or export filing", "/scope.recipient",
     Form::kOrganisation},
    {"--after", "ID", "Recall or asset named in an erasure report (ro-…, as-…)"},
    derived("/scope.reg_order"),
    derived("/scope.asset"),
    {"--reason", "TEXT", "Give the reason", "reason", Form::kText, kNeeded}};

constexpr RecordKind kAttestKinds[] = {
    {"attest credential", "Accredit an assessor, department or operator (regulator)", 10, "credential",
     kOfficerFirst, kCredentialFields, "@assessor --for quality,conformity,valuation --document licence.pdf"},
    {"attest cdo", "Appoint a Chief Data Officer (officer and CDO)", 10, "cdo", kOfficerFirst,
     kCdoAppointmentFields, "--document appointment.pdf --through 2028-12-31", &complete_cdo_appointment},
    {"attest conformity", "Attest conformity to a standard (assessor)", 10, "conformity", kOfficerFirst,
     kConformityFields, "as-7k2m4q --standard \"GB/T 36344-2018\" --document report.pdf",
     &complete_conformity},
    {"attest quality", "Attest data quality scores (assessor)", 10, "quality", kOfficerFirst, kQualityFields,
     "as-7k2m4q --figures scores.csv --document report.pdf", &complete_quality},
    {"attest compliance", "Attest a passed compliance assessment (assessor)", 10, "compliance", kOfficerFirst,
     kComplianceFields, "pd-3c9x2m --document opinion.pdf", &default_attested_version},
    {"attest valuation", "Value an asset or product (assessor)", 10, "valuation", kOfficerFirst,
     kValuationFields, "as-7k2m4q --value 3000000.00 --methods cost,income --document report.pdf",
     &default_attest_client},
    {"attest revoke", "Revoke an attestation (issuer or regulator)", 10, "revoke", kOfficerFirst,
     kAttestRevokeFields, "quality as-7k2m4q --reason \"sampling error\"", &complete_attest_revoke},
};

}  // namespace

Result<void> default_attested_version(Making& making) {
  boost::json::object& scope = attested_scope(making);
  const std::string id = text_at(scope, "subject");
  if (!id.starts_with("pd-") || scope.contains("version")) return {};
  CIRCULA_TRY(const auto product, making.names.fields("product/" + id));
  scope["version"] = number_at(product, "versions");
  return {};
}

Result<void> default_attest_client(Making& making) {
  boost::json::object& scope = attested_scope(making);
  if (scope.contains("client") || !scope.contains("subject")) return {};
  CIRCULA_TRY(const auto home, making.shell.home());
  CIRCULA_TRY(const auto owners, reported_title_owners(making.names, text_at(scope, "subject")));
  const bool is_own = owners.contains(home.settings.oid);
  if (!is_own && owners.size() > 1)
    return error(Code::E_USAGE, "the title has several holders; specify the client with --client @ORG");
  scope["client"] = is_own ? home.settings.oid : *owners.begin();
  return {};
}

KindGroup attest_kinds() { return {"Assess and attest", kAttestKinds, ledger::Feature::kAttestations}; }

}  // namespace circula::cli
