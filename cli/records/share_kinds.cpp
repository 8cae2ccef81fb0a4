// Record 31 SHARE, and the report on the use of shared data.
#include "cli/records/attest_fields.h"

namespace circula::cli {
namespace {

constexpr Field kCatalogueContentFields[] = {
    {"--code", "CODE", "Your organisation's own identifier for the entry", "code", Form::kName, kNeeded},
    {"--name", "TEXT", "Name of the data", "name", Form::kName, kNeeded},
    {"--summary", "TEXT", "Describe the data", "summary", Form::kName},
    {"--data-items", "NAMES", "Names of up to 64 data items, such as time,road,speed", "data_items",
     Form::kTexts},
    {"--attribute", "SHARING", "Sharing attribute, for departments: unconditional, conditional or not_shared",
     "attribute"},
    {"--conditions", "TEXT", "Conditions, if the data is shared conditionally", "conditions", Form::kName},
    {"--legal-basis", "TEXT", "Legal basis, if the data is not shared", "legal_basis", Form::kName},
    {"--modes", "MODES", "Offered delivery modes: file, api, report, sandbox, tee, mpc or federated", "modes",
     Form::kEnums},
    {"--grade", "N", "Security grade: 1 to 4 general, 5 important, 6 core; required with --attribute",
     "grade", Form::kNumber},
    {"--personal", "LEVEL",
     "Personal information: none, anonymised, deidentified, personal or sensitive; required with --attribute",
     "personal_information"},
    {"--keywords", "WORDS", "Up to 64 keywords", "keywords", Form::kTexts},
    {"--data-format", "TEXT", "Format of the data, such as CSV", "format", Form::kName},
    {"--updates", "FREQUENCY",
     "Update frequency: real_time, hourly, daily, weekly, monthly, quarterly, yearly, irregular or never",
     "update_frequency"},
    {"--coverage", "TEXT", "Area, period and population covered", "coverage", Form::kName},
    {"--landing-page", "URL", "Link to a web page about the data", "landing_page"},
};

constexpr Field kCatalogueEntryId = {"ENTRY",       "",     "Catalogue entry (en-…)", "catalogue",
                                     Form::kObject, kNeeded};
// The default is not the newest revision, which the provider could submit after the regulator has read the entry.
constexpr Field kReviewedRevision = {
    "--revision", "N", "Revision that you have reviewed (default: 1)", "revision", Form::kNumber, "1"};
constexpr Field kSharingReason = {"--reason", "TEXT", "Give the reason", "reason", Form::kText, kNeeded};
constexpr Field kCatalogueRetireFields[] = {kCatalogueEntryId};
constexpr Field kCataloguePublishFields[] = {kCatalogueEntryId, kReviewedRevision};
constexpr Field kCatalogueReturnFields[] = {kCatalogueEntryId, kReviewedRevision, kSharingReason};

constexpr Field kShareId = {"REQUEST", "", "Sharing request (sh-…)", "share", Form::kObject, kNeeded};
constexpr Field kShareRequestFields[] = {
    kCatalogueEntryId,
    {"--purposes", "CODES", "Purposes of use, as codes such as public-governance", "terms.purposes",
     Form::kCodes, kNeeded},
    {"--basis", "FILE", "Document that establishes your legal duty; only its digest is recorded", "basis",
     Form::kFile, kNeeded},
    {"--scenario", "TEXT", "Describe how you will use the data", "scenario", Form::kText, kNeeded},
    {"--modes", "MODES", "Delivery modes, from those that the entry lists", "terms.modes", Form::kEnums,
     kNeeded},
    {"--through", "DAY", "Last day of use", "terms.to", Form::kTime, kNeeded},
    {"--retention-days", "N", "Days after the end within which you will erase the data",
     "terms.retention_days", Form::kNumber},
};
constexpr Field kShareGrantFields[] = {
    kShareId,
    {"--purposes", "CODES", "Grant only these purposes (default: as requested)", "terms.purposes",
     Form::kCodes},
    {"--modes", "MODES", "Grant only these delivery modes (default: as requested)", "terms.modes",
     Form::kEnums},
    {"--through", "DAY", "Last day of use (default: as requested)", "terms.to", Form::kTime},
    {"--retention-days", "N", "Require erasure within this many days after the end (default: as requested)",
     "terms.retention_days", Form::kNumber},
};
constexpr Field kShareAskFields[] = {
    kShareId, {"--reason", "TEXT", "List all missing documents", "reason", Form::kText, kNeeded}};
constexpr Field kShareCompleteFields[] = {
    kShareId, {"--document", "FILE", kAttestDocument.help, "document", Form::kFile, kNeeded}};
constexpr Field kShareExtendFields[] = {
    kShareId,
    {"--working-days", "N", "Working days to add to the deadline", "working_days", Form::kNumber, kNeeded},
    kSharingReason};
constexpr Field kShareProvidedFields[] = {
    kShareId, {"--document", "FILE", kAttestDocument.help, "document", Form::kFile}};
constexpr Field kShareCorrectFields[] = {
    kShareId, {"--reason", "TEXT", "Describe the defect", "reason", Form::kText, kNeeded}};
constexpr Field kShareCorrectedFields[] = {
    kShareId,
    {"--reason", "TEXT", "Describe the correction, or why none is needed", "reason", Form::kText, kNeeded}};
constexpr Field kShareReasonFields[] = {kShareId, kSharingReason};
constexpr Field kShareResumeFields[] = {kShareId};
constexpr Field kUseReportFields[] = {
    {"REQUEST", "", kShareId.help, "/scope.share", Form::kObject, kNeeded},
    {"--year", "YEAR", "Calendar year of use", "/scope.year", Form::kNumber, kNeeded},
    kAttestDocument,
    kAttestNote,
};

constexpr std::string_view kCatalogueExample =
    "--code CA-001 --name \"Marriage registrations\" --attribute unconditional --modes api --grade 3 "
    "--personal personal";

constexpr RecordKind kShareKinds[] = {
    {"catalogue enter", "Add an entry to the data catalogue", 31, "enter", kCdoFirst, kCatalogueContentFields,
     kCatalogueExample},
    {"catalogue change", "Replace all content of your catalogue entry", 31, "change", kCdoFirst,
     kCatalogueContentFields, kCatalogueExample},
    {"catalogue retire", "Retire your catalogue entry", 31, "retire", kCdoFirst, kCatalogueRetireFields,
     "en-5t9w2c"},
    {"catalogue publish", "Approve a revision of a catalogue entry (regulator)", 31, "publish", kOfficerFirst,
     kCataloguePublishFields, "en-5t9w2c --revision 2"},
    {"catalogue return", "Reject a revision of a catalogue entry (regulator)", 31, "return", kOfficerFirst,
     kCatalogueReturnFields, "en-5t9w2c --reason \"no data items\""},
    {"share request", "Request another department's data", 31, "request", kCdoFirst, kShareRequestFields,
     "en-5t9w2c --purposes benefits --basis duty.pdf --scenario \"Eligibility checks\" --modes api --through "
     "2026-12-31"},
    {"share ask", "Request missing documents (provider)", 31, "ask", kCdoFirst, kShareAskFields,
     "sh-8d4n6r --reason \"security plan\""},
    {"share complete", "Submit the missing documents (receiver)", 31, "complete", kCdoFirst,
     kShareCompleteFields, "sh-8d4n6r --document plan.pdf"},
    {"share extend", "Move the deadline to answer (provider and regulator)", 31, "extend", kCdoFirst,
     kShareExtendFields, "sh-8d4n6r --working-days 10 --reason \"legal review\""},
    {"share grant", "Grant a sharing request (provider or regulator)", 31, "grant", kCdoFirst,
     kShareGrantFields, "sh-8d4n6r --retention-days 30"},
    {"share refuse", "Refuse a sharing request (provider or regulator)", 31, "refuse", kCdoFirst,
     kShareReasonFields, "sh-8d4n6r --reason \"conditions not met\""},
    {"share provided", "Confirm that you have provided the data", 31, "provided", kCdoFirst,
     kShareProvidedFields, "sh-8d4n6r"},
    {"share correct", "Report a defect in shared data (receiver)", 31, "correct", kCdoFirst,
     kShareCorrectFields, "sh-8d4n6r --reason \"March is missing\""},
    {"share corrected", "Reply to a defect report (provider)", 31, "corrected", kCdoFirst,
     kShareCorrectedFields, "sh-8d4n6r --reason \"March was added\""},
    {"share suspend", "Suspend sharing for misuse (provider or regulator)", 31, "suspend", kCdoFirst,
     kShareReasonFields, "sh-8d4n6r --reason \"other purpose\""},
    {"share resume", "Resume suspended sharing (provider or regulator)", 31, "resume", kCdoFirst,
     kShareResumeFields, "sh-8d4n6r"},
    {"share end", "End a sharing request or its grant", 31, "end", kCdoFirst, kShareReasonFields,
     "sh-8d4n6r --reason \"no longer needed\""},
    {"attest use", "Report a year's use of shared data (receiver)", 10, "use", kCdoFirst, kUseReportFields,
     "sh-8d4n6r --year 2026 --document log.csv"},
};

}  // namespace

KindGroup share_kinds() { return {"Catalogue and share data", kShareKinds, ledger::Feature::kSharing}; }

}  // namespace circula::cli
