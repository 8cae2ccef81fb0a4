// Commands for recalls, seizures and erasures.
#include <boost/json.hpp>

#include "cli/records/attest_fields.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

Result<void> complete_seizure(Making& making) {
  if (!making.body.contains("amount_minor")) return {};
  CIRCULA_TRY(const auto exchange,
              making.names.exchange_of(making.arguments.text("exchange"), text_at(making.body, "from")));
  making.body["exchange"] = exchange;
  making.body["currency"] = making.arguments.text("currency", "CNY");
  return {};
}

Result<void> complete_erasure(Making& making) {
  boost::json::object scope;
  CIRCULA_TRY(const auto licence, making.names.object(making.arguments.text("LICENCE")));
  CIRCULA_TRY(const auto kind, subject_kind(licence));
  if (kind == "grant" || kind == "share") {
    scope[kind] = licence;
  } else if (kind == "licence" || kind == "contract") {
    scope["licence"] = "lc" + licence.substr(licence.find('-'));  // a contract's licence has the same id
  } else {
    return error(Code::E_USAGE,
                 UserMessage("{} is not a licence, contract or sharing request (lc-…, gr-…, ct-…, sh-…)",
                             short_id(licence)));
  }
  if (making.arguments.has("after")) {
    CIRCULA_TRY(const auto cause, making.names.object(making.arguments.text("after")));
    CIRCULA_TRY(const auto field, subject_kind(cause));
    if (field != "reg_order" && field != "asset")
      return error(Code::E_USAGE, UserMessage("--after requires a recall (ro-…) or an asset (as-…), not {}",
                                              short_id(cause)));
    scope[field] = cause;
  }
  making.record.body["scope"] = std::move(scope);
  return {};
}

constexpr Field kWrittenOrder = {
    "--document", "FILE",      "Written order; the ledger stores only its digest",
    "document",   Form::kFile, kNeeded};
constexpr Field kRecallFields[] = {
    {"TITLE", "", "Asset or product (as-…, pd-…)", "subject", Form::kAnyObject, kNeeded},
    {"--with-products", "", "Also recall products made from the data", "with_products", Form::kFlag},
    {"--reason", "TEXT", "Reason for the recall, which is public", "reason", Form::kText, kNeeded},
    kWrittenOrder,
};
constexpr Field kSeizeFields[] = {
    {"ORDER", "", "Freeze or recall of the property (ro-…)", "reg_order", Form::kObject, kNeeded},
    {"--from", "@ORG", "Owner of the property", "from", Form::kOrganisation, kNeeded},
    {"--to", "@ORG", "Custodian, which also signs", "to", Form::kOrganisation, kNeeded},
    {"--right", "RIGHT", "Seize shares of this right: H, U or O", "right", Form::kRight},
    {"--ppm", "N", "Share in parts per million (default: all unpledged shares)", "ppm", Form::kNumber},
    {"--amount-minor", "N", "Seize this amount", "amount_minor", Form::kNumber},
    {"--exchange", "@ORG", "Exchange of the account (default: the owner's)", "exchange", Form::kOrganisation},
    {"--currency", "CCY", "Currency of the account (default: CNY)", "currency"},
    kWrittenOrder,
};
constexpr Field kErasureFields[] = {
    {"LICENCE", "", "Licence, contract or sharing request that provided the data (lc-…, gr-…, ct-…, sh-…)",
     "", Form::kText, kNeeded},
    {"--after", "ID",
     "Recall (ro-…), or asset whose consent was withdrawn (as-…) (default: the licence's end)"},
    derived("/scope.licence", Form::kObject),
    derived("/scope.grant", Form::kObject),
    derived("/scope.share", Form::kObject),
    derived("/scope.reg_order", Form::kObject),
    derived("/scope.asset", Form::kObject),
    kAttestDocument,
    kAttestNote,
};

constexpr VersionedType kRegOrderV2{33, 2};

constexpr RecordKind kRecallKinds[] = {
    {"recall", "Freeze a title and order its erasure (regulator)", kRegOrderV2, "recall", kOfficerFirst,
     kRecallFields, "as-7k2m4q --with-products --reason \"unlawful source\" --document order.pdf"},
    {"seize", "Move frozen shares or money to a custodian (regulator)", kRegOrderV2, "seize", kOfficerFirst,
     kSeizeFields, "ro-4h8z2t --right O --from @vendor-b --to @bank --document judgment.pdf",
     &complete_seizure,
     "From rules 4, this announces the seizure, which takes effect after the notice period. Until then, a "
     "superior regulator can stop it by lifting the freeze or by adding its own."},
    {"attest erasure", "Attest that you have erased licensed data", 10, "erasure", kCdoFirst, kErasureFields,
     "lc-7k2m4q --after ro-4h8z2t --document certificate.pdf", &complete_erasure},
};

}  // namespace

KindGroup recall_kinds() { return {regulation_kinds().heading, kRecallKinds, ledger::Feature::kRecalls}; }

}  // namespace circula::cli
