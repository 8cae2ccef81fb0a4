// Record 13 PLEDGE.
#include <boost/json.hpp>

#include "cli/records/record_kind.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

Result<void> copy_pledged_shares(Making& making) {
  CIRCULA_TRY(const auto pledge, making.names.fields("pledge/" + text_at(making.body, "pledge")));
  making.body["subject"] = text_at(pledge, "subject");
  making.body["right"] = text_at(pledge, "right");
  if (!making.body.contains("ppm")) making.body["ppm"] = number_at(pledge, "ppm");
  return {};
}

constexpr Field kPledgeId = {"PLEDGE", "", "Pledge id (pl-…)", "pledge", Form::kObject, kNeeded};

constexpr Field kPledgeOpenFields[] = {
    {"TITLE", "", "Asset or product (as-…, pd-…)", "subject", Form::kAnyObject, kNeeded},
    {"--right", "RIGHT", "Right to hold (H), use (U) or operate (O)", "right", Form::kRight, kNeeded},
    {"--ppm", "N", "Share in parts per million: 250000 is 25%", "ppm", Form::kNumber, kNeeded},
    {"--lender", "@ORG", "Lender, who must also sign", "lender", Form::kOrganisation, kNeeded},
    {"--secures-minor", "N", "Secured debt", "secured_minor", Form::kNumber, kNeeded},
    {"--currency", "CCY", "Currency (default: CNY)", "currency", Form::kText, "CNY"},
    {"--due", "DATE", "Last day for repayment; the title must remain in force beyond it", "maturity",
     Form::kTime, kNeeded},
};
constexpr Field kPledgeReleaseFields[] = {
    kPledgeId,
    {"--document", "FILE", "Court order, which a regulator must supply; only its digest is recorded",
     "document", Form::kFile},
};
constexpr Field kPledgeEnforceFields[] = {
    kPledgeId,
    {"--to", "@ORG", "Purchaser, who must also sign", "to", Form::kOrganisation, kNeeded},
    {"--document", "FILE", "Sale agreement or court order; only its digest is recorded", "document",
     Form::kFile, kNeeded},
    {"--ppm", "N", "Sell only this share, and release the rest (default: all pledged shares)", "ppm",
     Form::kNumber},
    {"--regulator", "@ORG", "Regulator that signs instead of the holder, under a court order", "regulator",
     Form::kOrganisation},
    derived("subject", Form::kAnyObject),
    derived("right", Form::kRight),
};

constexpr RecordKind kPledgeKinds[] = {
    {"pledge open", "Pledge your share of a right (holder, lender and registrar)", 13, "open", kCdoFirst,
     kPledgeOpenFields,
     "as-7k2m4q --right O --ppm 400000 --lender @bank --secures 1000000.00 --due 2027-06-30"},
    {"pledge release", "Release a pledge (lender)", 13, "release", kOfficerFirst, kPledgeReleaseFields,
     "pl-3f8s1v"},
    {"pledge enforce", "Sell pledged shares after the due date (lender)", 13, "enforce", kOfficerFirst,
     kPledgeEnforceFields, "pl-3f8s1v --to @vendor-b --document sale.pdf", &copy_pledged_shares},
};

}  // namespace

KindGroup pledge_kinds() { return {"Pledge shares", kPledgeKinds, ledger::Feature::kPledges}; }

}  // namespace circula::cli
