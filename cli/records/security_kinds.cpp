// Record 10 ATTEST: lawful bases, de-identification, risk assessments and exports.
#include <boost/json.hpp>

#include "cli/records/asset_description.h"
#include "cli/records/attest_fields.h"
#include "cli/shell/shell.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

Result<void> salt_basis_document(Making& making) {
  CIRCULA_TRY(auto document, digest_data_file(making, making.arguments.text("document"), /*salted=*/true));
  making.record.body["document"] = std::move(document);
  return {};
}

Result<void> set_own_client(Making& making) {
  CIRCULA_TRY(const auto home, making.shell.home());
  making.record.body["scope"].as_object()["client"] = home.settings.oid;
  return {};
}

// An assessor files for the holder. Any other organisation, such as a licensee, files for itself.
Result<void> default_risk_client(Making& making) {
  if (making.arguments.has("client")) return {};
  CIRCULA_TRY(const auto home, making.shell.home());
  const auto credential = making.names.fields("attestation/" + home.settings.oid + "/credential/risk");
  if (credential) return default_attest_client(making);
  if (credential.error().code != Code::E_NOT_FOUND) return credential.error();
  return set_own_client(making);
}

constexpr Field kDataRecipient = {
    "--recipient",       "@ORG", "Organisation that will receive the data", "/scope.recipient",
    Form::kOrganisation, kNeeded};

constexpr Field kLawfulBasisFields[] = {
    {"ASSET", "", "Asset id (as-…)", "/scope.subject", Form::kAnyObject, kNeeded},
    {"--ground", "GROUND",
     "Legal ground: consent, contract, legal_duty, emergency, public_interest, disclosed or other_law",
     "ground", Form::kText, kNeeded},
    {"--persons", "N", "Number of persons that the basis covers", "persons", Form::kNumber, kNeeded},
    {"--purposes", "CODES", "Purposes for which the data may be licensed (at most 16)", "purposes",
     Form::kCodes, kNeeded},
    {"--withdrawn", "N",
     "Number of persons who have withdrawn consent since the previous basis; recipients must erase their "
     "data",
     "withdrawn", Form::kNumber},
    custom(
        {"--document", "FILE",
         "Evidence, such as the consents; its digest is salted with FILE.salt, which is created if missing",
         "/document", Form::kFile, kNeeded}),
    kAttestFrom,
    kAttestTo,
    kAttestNote};
constexpr Field kDeidentificationFields[] = {
    {"PRODUCT", "", "Product id (pd-…)", "/scope.subject", Form::kAnyObject, kNeeded},
    kAttestedVersion,
    kAttestDocument,
    kAttestFrom,
    kAttestTo,
    kAttestNote};
constexpr Field kRiskFields[] = {
    kAttestedTitle,
    kDataRecipient,
    {"--client", "@ORG",
     "Provider of the data (default: your organisation; for an accredited assessor, the only holder)",
     "/scope.client", Form::kOrganisation},
    kAttestDocument,
    kAttestFrom,
    kAttestTo,
    kAttestNote};
constexpr Field kYearlyRiskFields[] = {
    {"ORG", "", "Assessed organisation (default: your own)", "/scope.organisation", Form::kOrganisation,
     kOwnOrganisation},
    {"--year", "YEAR", "Assessed calendar year, such as 2026", "/scope.year", Form::kNumber, kNeeded},
    kAttestDocument,
    kAttestNote};
constexpr Field kDataExportFields[] = {
    kAttestedTitle,
    kDataRecipient,
    {"--route", "ROUTE",
     "Route: exempt, contract (includes certification) or assessment (a national regulator also signs)",
     "route", Form::kText, kNeeded},
    {"--persons", "N", "Number of persons in the export; required for personal data", "persons",
     Form::kNumber},
    {"--critical-infrastructure", "", "Declare that you operate critical information infrastructure",
     "critical_infrastructure", Form::kFlag},
    derived("/scope.client", Form::kOrganisation, kOwnOrganisation),
    kAttestDocument,
    kAttestFrom,
    kAttestTo,
    kAttestNote};

constexpr RecordKind kSecurityKinds[] = {
    {"attest basis", "File the lawful basis of personal data", 10, "basis", kCdoFirst, kLawfulBasisFields,
     "as-7k2m4q --ground consent --persons 60000 --purposes credit --document consents.csv",
     &salt_basis_document},
    {"attest deidentification", "Attest a product's de-identification (assessor)", 10, "deidentification",
     kOfficerFirst, kDeidentificationFields, "pd-3c9x2m --document report.pdf", &default_attested_version},
    {"attest risk", "File a risk assessment for one recipient", 10, "risk", kCdoFirst, kRiskFields,
     "pd-3c9x2m --recipient @buyer --document assessment.pdf", &default_risk_client},
    {"attest yearly-risk", "File an organisation's yearly risk assessment", 10, "yearly_risk", kCdoFirst,
     kYearlyRiskFields, "--year 2026 --document assessment.pdf"},
    {"attest export", "File an export of personal or important data", 10, "export", kCdoFirst,
     kDataExportFields, "pd-3c9x2m --recipient @buyer --route exempt --persons 60000 --document filing.pdf",
     &set_own_client},
};

}  // namespace

KindGroup security_kinds() { return {"Assess and attest", kSecurityKinds, ledger::Feature::kSecurityGates}; }

}  // namespace circula::cli
