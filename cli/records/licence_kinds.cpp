// Record 12 LICENCE: a right that is lent without a sale.
#include <boost/json.hpp>

#include "cli/records/record_kind.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

// A title is lent; a licence is passed on.
Result<void> name_lent(Making& making) {
  const std::string what = making.arguments.text("WHAT");
  auto id = making.names.object(what);
  if (!id) return id.error();
  making.body[what.starts_with("gr-") ? "grant" : "subject"] = *id;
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
    {"WHAT", "", "as-… or pd-… with right O, or gr-… that may be passed on", "", Form::kText, kNeeded},
    {"--licensee", "@ORG", "Who may use it; signs as well", "licensee", Form::kOrganisation, kNeeded},
    {"--acts", "ACTS", "view, query, download, process, train, derive, redistribute, operate", "terms.acts",
     Form::kEnums, kNeeded},
    {"--purposes", "CODES", "Such as research", "terms.purposes", Form::kCodes, kNeeded},
    {"--to", "TIME", "Exclusive end, no later than the title's", "terms.to", Form::kTime, kNeeded},
    {"--from", "TIME", "It begins then (at once)", "terms.from", Form::kTime},
    {"--territory", "CODES", "Regions of GB/T 2260; without, the whole country", "terms.territory",
     Form::kCodes},
    {"--modes", "MODES", "file (default), api, report, sandbox, tee, mpc, federated", "terms.modes",
     Form::kEnums, "file"},
    {"--exclusivity", "KIND", "none (default), sole: no other licensee, exclusive: nor the holders",
     "terms.exclusivity", Form::kText, "none"},
    {"--uses-max", "N", "Unlimited if not given", "terms.uses_max", Form::kNumber},
    {"--retention-days", "N",
     "Days after its end in which the data must be deleted; if not given, they may be kept",
     "terms.retention_days", Form::kNumber},
    {"--onward", "N", "How often it may be passed on, at most 4 (0)", "terms.onward_depth", Form::kNumber},
    {"--royalty-ppm", "N", "Of the gross income of what is made of it, for the title", "royalty_ppm",
     Form::kNumber},
};
constexpr Field kTakeBackFields[] = {
    {"LICENCE", "", "gr-…", "grant", Form::kObject, kNeeded},
    {"--reason", "TEXT", "At most 200 bytes", "reason", Form::kText, kNeeded},
};

constexpr RecordKind kLicenceKinds[] = {
    {"licence grant", "Lend a title without a sale, or pass a licence on (12 LICENCE)", 12, "grant",
     kOfficerFirst, kGrantFields,
     "as-7k2m4q --licensee @vendor-b --acts derive --purposes research --to 2028-06-30 --royalty-ppm 50000",
     &name_lent},
    {"licence revoke", "End a licence before its time, with all that was passed on from it", 12, "revoke",
     kOfficerFirst, kTakeBackFields, "gr-3f8s1v --reason \"used for something else\""},
};

}  // namespace

KindGroup licence_kinds() { return {"Licences without a sale, since rules 2", kLicenceKinds}; }

}  // namespace circula::cli
