// Record 12 LICENCE: standalone licences and, in version 2, purchased ones.
#include <boost/json.hpp>

#include "cli/records/record_kind.h"
#include "crypto/try.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

// A title is lent; a licence is passed on.
Result<void> name_lent(Making& making) {
  const std::string what = making.arguments.text("WHAT");
  CIRCULA_TRY(const auto id, making.names.object(what));
  making.body[what.starts_with("gr-") ? "grant" : "subject"] = id;
  boost::json::object& terms = making.body["terms"].as_object();
  if (!terms.contains("from"))
    terms["from"] = ledger::format_time(static_cast<ledger::Seconds>(making.names.time_ms() / 1000));
  if (making.arguments.text("onward", "0") == "0") return {};
  // Whoever may pass it on has the act, which stands last.
  boost::json::array& acts = terms["acts"].as_array();
  if (acts.empty() || acts.back() != "sublicense") acts.emplace_back("sublicense");
  return {};
}

constexpr Field kGrantFields[] = {
    {"WHAT", "",
     "Asset or product that you may operate (as-…, pd-…), or a licence that allows sublicensing (gr-…)", "",
     Form::kText, kNeeded},
    {"--licensee", "@ORG", "Licensee, who must also sign", "licensee", Form::kOrganisation, kNeeded},
    {"--acts", "ACTS", "Permitted acts: view, query, download, process, train, derive, redistribute, operate",
     "terms.acts", Form::kEnums, kNeeded},
    {"--purposes", "CODES",
     "Permitted purposes, as codes such as research,traffic-planning. A code has 1 to 32 characters from "
     "a-z0-9._-",
     "terms.purposes", Form::kCodes, kNeeded},
    {"--through", "DAY", "Last day of the licence, no later than that of the title", "terms.to", Form::kTime,
     kNeeded},
    {"--from", "TIME", "Start of the licence (default: now)", "terms.from", Form::kTime},
    {"--territory", "CODES", "Permitted regions, as GB/T 2260 codes (default: the whole country)",
     "terms.territory", Form::kCodes},
    {"--modes", "MODES", "Delivery mode: file (default), api, report, sandbox, tee, mpc, federated",
     "terms.modes", Form::kEnums, "file"},
    {"--exclusivity", "KIND",
     "Exclusivity: none (default), sole (excludes other licensees) or exclusive (also excludes the holders)",
     "terms.exclusivity", Form::kText, "none"},
    {"--uses-max", "N", "Limit the number of uses (default: unlimited)", "terms.uses_max", Form::kNumber},
    {"--retention-days", "N",
     "Require deletion within N days after the licence ends (default: the data may be kept)",
     "terms.retention_days", Form::kNumber},
    {"--onward", "N", "Allow N levels of sublicensing, at most 4 (default: 0)", "terms.onward_depth",
     Form::kNumber},
    {"--royalty-ppm", "N", "Royalty on the gross income of derived products, in ppm", "royalty_ppm",
     Form::kNumber},
    derived("subject"),
    derived("grant"),
};
constexpr Field kTakeBackFields[] = {
    {"LICENCE", "", "Licence id (gr-…)", "grant", Form::kObject, kNeeded},
    {"--reason", "TEXT", "Give the reason", "reason", Form::kText, kNeeded},
};

constexpr RecordKind kLicenceKinds[] = {
    {"licence grant", "Grant a licence or sublicence without a sale", 12, "grant", kOfficerFirst,
     kGrantFields,
     "as-7k2m4q --licensee @vendor-b --acts derive --purposes research --through 2028-06-30 --royalty-ppm "
     "50000",
     &name_lent,
     "From rules 4, an arbitrator named with --signer becomes the forum of a sole or exclusive licence."},
    {"licence revoke", "Revoke a licence and all its sublicences", 12, "revoke", kOfficerFirst,
     kTakeBackFields, "gr-3f8s1v --reason \"unlicensed use\"", nullptr,
     "From rules 4, a sole or exclusive licence also requires its licensee. To record a ruling or an order "
     "instead, name the licence's forum or a regulator with --signer."},
};

constexpr Field kLicenceContract = {
    "CONTRACT", "", "Contract that granted the licence (ct-…)", "contract", Form::kObject, kNeeded};
constexpr Field kLicenceEndFields[] = {
    kLicenceContract,
    {"--reason", "TEXT", "Give the reason", "reason", Form::kText, kNeeded},
};
constexpr Field kLicenceClaimFields[] = {kLicenceContract};

constexpr RecordKind kPurchasedLicenceKinds[] = {
    {"licence end",
     "End a purchased licence by agreement (seller and buyer)",
     {12, 2},
     "end",
     kOfficerFirst,
     kLicenceEndFields,
     "ct-4h8d2x --reason \"no longer needed\""},
    {"licence claim",
     "Make an older purchased licence usable for products",
     {12, 2},
     "claim",
     kOfficerFirst,
     kLicenceClaimFields,
     "ct-4h8d2x"},
};

}  // namespace

KindGroup licence_kinds() { return {"License data", kLicenceKinds, ledger::Feature::kStandaloneLicences}; }
KindGroup purchased_licence_kinds() {
  return {"License data", kPurchasedLicenceKinds, ledger::Feature::kPurchasedLicences};
}

}  // namespace circula::cli
