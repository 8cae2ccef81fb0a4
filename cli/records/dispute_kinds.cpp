// Record 25 DISPUTE.
#include "cli/records/record_kind.h"

namespace circula::cli {
namespace {

constexpr Field kDisputeId = {"DISPUTE", "", "Dispute id (dp-…)", "dispute", Form::kObject, kNeeded};
constexpr Field kDisputedContract = {"CONTRACT",    "",     "Contract id (ct-…)", "contract",
                                     Form::kObject, kNeeded};
constexpr Field kDisputedMilestone = {"--milestone", "N",           "Milestone number (default: 1)",
                                      "milestone",   Form::kNumber, "1"};
constexpr Field kDisputedPrice =
    or_zero({"--price-minor", "N", "Price that the buyer should pay for the milestone", "price_minor",
             Form::kNumber, kNeeded});
constexpr Field kDisputeEvidence = {
    "--evidence", "FILE",      "Evidence; only its digest is recorded, so send the file to the forum",
    "evidence",   Form::kFile, kNeeded};
constexpr Field kDisputeEndsLicence = {
    "--end-licence", "", "End the buyer's licence; at a price of 0, also bar its derived products",
    "end_licence", Form::kFlag};

constexpr Field kDisputeOpenFields[] = {
    kDisputedContract,
    kDisputedMilestone,
    {"--ground", "GROUND", "Ground: quality, delivery, rejection, usage, legality or other", "ground",
     Form::kText, kNeeded},
    kDisputedPrice,
    kDisputeEvidence,
    {"--recall", "ORDER", "Recall (ro-…) that reopens the buyer's dispute window", "reg_order",
     Form::kObject},
    {"--withdrawal", "ASSET", "Asset (as-…) whose withdrawal of consent reopens the window", "asset",
     Form::kObject},
};
constexpr Field kDisputeReplyFields[] = {kDisputeId, kDisputeEvidence};
constexpr Field kDisputeWithdrawFields[] = {kDisputeId};
constexpr Field kDisputeAgreeFields[] = {
    kDisputedContract,
    kDisputedMilestone,
    kDisputedPrice,
    kDisputeEndsLicence,
    {"--document", "FILE", "Written agreement; only its digest is recorded", "document", Form::kFile},
};
constexpr Field kDisputeRuleFields[] = {
    kDisputeId,
    kDisputedPrice,
    kDisputeEndsLicence,
    {"--document", "FILE", "Award; only its digest is recorded", "document", Form::kFile, kNeeded},
};
constexpr Field kDisputeWaiveFields[] = {
    {"DEBTOR", "", "Organisation that owes you money", "debtor", Form::kOrganisation, kNeeded},
    {"--exchange", "@ORG", "Exchange at which the debt arose", "exchange", Form::kOrganisation, kNeeded},
    {"--amount-minor", "N", "Amount of money", "amount_minor", Form::kNumber, kNeeded},
    {"--currency", "CCY", "Currency (default: CNY)", "currency", Form::kText, "CNY"},
};

constexpr RecordKind kDisputeKinds[] = {
    {"dispute open", "File a dispute about a milestone's price (buyer or seller)", 25, "open", kOfficerFirst,
     kDisputeOpenFields, "ct-4h8d2x --ground quality --price 6000.00 --evidence tests.pdf"},
    {"dispute reply", "Submit evidence in a dispute (buyer or seller)", 25, "reply", kOfficerFirst,
     kDisputeReplyFields, "dp-6r1w9k --evidence logs.zip"},
    {"dispute withdraw", "Withdraw your dispute (the other side may have to sign)", 25, "withdraw",
     kOfficerFirst, kDisputeWithdrawFields, "dp-6r1w9k"},
    {"dispute agree", "Agree on a milestone's price (both sides and the exchange)", 25, "agree",
     kOfficerFirst, kDisputeAgreeFields, "ct-4h8d2x --price 8000.00"},
    {"dispute rule", "Decide a dispute by setting the milestone's price (forum)", 25, "rule", kOfficerFirst,
     kDisputeRuleFields, "dp-6r1w9k --price 7500.00 --document award.pdf"},
    {"dispute waive", "Cancel a debt that is owed to you", 25, "waive", kOfficerFirst, kDisputeWaiveFields,
     "@vendor-b --exchange @exchange --amount 735.00"},
};

}  // namespace

KindGroup dispute_kinds() { return {"Resolve disputes", kDisputeKinds, ledger::Feature::kDisputes}; }

}  // namespace circula::cli
