// What rules 2 bring to titles: records 6 and 8 of version 2, 7 ASSET_UPDATE, 9 OBJECTION and 33 REG_ORDER.
#include <boost/json.hpp>

#include "cli/records/asset_description.h"
#include "cli/records/record_kind.h"
#include "crypto/try.h"
#include "ledger/values/currency.h"

namespace circula::cli {
namespace {

// What no option says stays.
Result<void> describe_anew(Making& making) {
  CIRCULA_TRY(const auto asset, making.names.fields("asset/" + text_at(making.body, "subject")));
  boost::json::object description = object_at(asset, "description");
  for (const char* name : {"title", "summary", "region", "industry", "update"}) {
    if (making.arguments.has(name)) description[name] = making.arguments.text(name);
  }
  if (making.arguments.has("standards")) {
    CIRCULA_TRY(auto codes, field_value(kClaimedStandards, nullptr, making.arguments, making.names));
    description["standards"] = std::move(codes);
  }
  making.body["description"] = std::move(description);
  return {};
}

Result<void> answer(Making& making) {
  making.body["refused"] = making.arguments.has("refuse");
  return {};
}

// The digest under which a title is listed with others.
Result<void> name_data(Making& making, const std::string& title) {
  CIRCULA_TRY(const auto state, making.names.fields("title/" + title));
  const std::string grouped = text_at(state, "grouped");
  const std::string data = grouped.empty() ? text_at(state, "data") : grouped;
  if (data.empty())
    return error(Code::E_USAGE, "a product cannot be grouped with other titles; specify an asset (as-…)");
  making.body["data"] = data;
  return {};
}

Result<void> list_with(Making& making) {
  auto other = making.names.object(making.arguments.text("with"), "asset");
  return other ? name_data(making, *other) : other.error();
}

Result<void> adopt(Making& making) { return describe_data_in(making, "description"); }

// What no option says stays: a new number takes no remark away.
Result<void> note_title(Making& making) {
  if (making.arguments.has("remark")) return {};
  CIRCULA_TRY(const auto title, making.names.find("title/" + text_at(making.body, "subject")));
  if (title) making.body["remarks"] = array_at(*title, "remarks");
  return {};
}

Result<void> check_upheld_has_document(Making& making) {
  if (!making.arguments.has("uphold") || making.arguments.has("document")) return {};
  return error(Code::E_USAGE, "--uphold requires the ruling or case file; specify it with --document FILE");
}

// An option that the target has no use for would stop something else than was meant.
Result<void> check_fits(const Arguments& arguments, bool is_title) {
  for (const std::string_view option : {"only", "all-titles", "with-products", "exchange", "currency"}) {
    const bool fits = is_title != (option == "exchange" || option == "currency");
    if (arguments.has(option) && !fits)
      return error(Code::E_USAGE, is_title
                                      ? UserMessage("--{} applies only to an organisation's money", option)
                                      : UserMessage("--{} applies only to titles (as-… or pd-…)", option));
  }
  if (!arguments.has("currency") || arguments.has("exchange")) return {};
  return error(Code::E_USAGE, "--currency requires --exchange to identify the account");
}

// Names the data instead of the title, if it has other titles and the regulator may freeze them all. Otherwise the order
// names the title, because only such an order can be followed by a seizure.
bool names_all_titles(Making& making, const std::string& id) {
  if (!id.starts_with("as-") || !name_data(making, id)) return false;
  const auto listed = making.names.fields("data/" + text_at(making.body, "data"));
  if (listed && std::ranges::any_of(array_at(*listed, "assets"),
                                    [&](const auto& other) { return other != id.c_str(); })) {
    const auto trial = draft_record(making.shell, making.names.client(), making.names, making.record, {});
    if (trial && text_at(trial->dry_run, "code") == "E_OK") return true;
  }
  making.body.erase("data");
  return false;
}

// An asset or product, all titles to its data, an organisation, or its account at one exchange.
Result<void> name_target(Making& making) {
  const Arguments& arguments = making.arguments;
  const std::string target = arguments.text("TARGET");
  const bool is_title = target.starts_with("as-") || target.starts_with("pd-");
  CIRCULA_TRY(check_fits(arguments, is_title));
  if (is_title) {
    CIRCULA_TRY(const auto id, making.names.object(target));
    if (!arguments.has("only")) making.body["with_products"] = true;
    if (arguments.has("all-titles")) return name_data(making, id);
    if (!arguments.has("only") && names_all_titles(making, id)) return {};
    making.body["subject"] = id;
    return {};
  }
  CIRCULA_TRY(const auto oid, making.names.organisation(target));
  if (!arguments.has("exchange")) {
    making.body["organisation"] = oid;
    return {};
  }
  CIRCULA_TRY(const auto exchange, making.names.oid(arguments.text("exchange")));
  making.body["account"] = {
      {"oid", oid}, {"exchange", exchange}, {"currency", arguments.text("currency", "CNY")}};
  return {};
}

constexpr Field kTitle = {"TITLE",          "",     "Asset or product id (as-… or pd-…)", "subject",
                          Form::kAnyObject, kNeeded};
constexpr Field kAssetTitle = {"ASSET", "", "Asset id (as-…)", "subject", Form::kAnyObject, kNeeded};
constexpr Field kRequest = {"REQUEST", "", "Request id (tr-…)", "title_request", Form::kObject, kNeeded};
constexpr Field kObjectionId = {"OBJECTION", "", "Objection id (ob-…)", "objection", Form::kObject, kNeeded};
constexpr Field kWhy = {"--reason", "TEXT", "Give the reason", "reason", Form::kText, kNeeded};
constexpr Field kEvidence = {"--evidence", "FILE", "Supporting evidence; the ledger stores only its digest",
                             "evidence", Form::kFile};

constexpr Field kApplyFields[] = {
    {"--title", "TEXT", "Name the asset", "title", Form::kName, kChecked},
    custom({"--content", "FILE", "Read the data from FILE; the ledger stores only its digest", "content",
            Form::kFile, kChecked}),
    kApiEndpoint,
    {"--summary", "TEXT", "Describe the data", "summary"},
    {"--applicants", "@ORGS", "All applicants, including your organisation; each must sign", "/applicants",
     Form::kOrganisations, kOwnOrganisation},
    {"--basis", "BASIS", "Legal basis: own (default), agreement, derived, published, fused or entrusted",
     "/basis", Form::kText, "own"},
    {"--replaces-nothing", "",
     "Declare that products of this published data do not substitute for the source's products",
     "/replaces_nothing", Form::kFlag},
    {"--partners", "@ORGS", "Other contributors to fused data", "/partners", Form::kOrganisations},
    {"--restrictions", "TEXT", "Restrict users, environment, region, resale or export", "/restrictions"},
    {"--class", "CLASS", "Class of data: enterprise (default), public, personal or mixed", "asset_class",
     Form::kText, "enterprise"},
    {"--form", "FORM", "Form of the data: dataset (default), resource, model, index or report", "form",
     Form::kText, "dataset"},
    {"--grade", "N", "Security grade: 1 to 4 for general data, 5 for important data (default: 1)", "grade",
     Form::kNumber, "1"},
    {"--personal", "KIND",
     "Personal information: none (default), anonymised or, from rules 3, deidentified, personal or sensitive",
     "personal_information", Form::kText, "none"},
    {"--industry", "CODE", "Industry code (GB/T 4754)", "industry"},
    {"--region", "CODE", "Region code (GB/T 2260)", "region"},
    kClaimedStandards,
    {"--update", "RHYTHM", "Update frequency: once (default), day, week, month or stream", "update",
     Form::kText, "once"},
    {"--rights", "RIGHTS", "Claim the rights to hold (H), use (U) or operate (O) (default: H,U,O)",
     "rights_claimed", Form::kRights, "H,U,O"},
    custom({"--source", "SOURCE", "Source of the data: collected, public, bought, authorised or derived:as-…",
            "sources", Form::kTexts}),
    derived("size_bytes"),
};
constexpr Field kChangeFields[] = {
    kAssetTitle,
    {"--title", "TEXT", "Name the asset"},
    {"--summary", "TEXT", "Describe the data"},
    {"--region", "CODE", "Region code (GB/T 2260)"},
    {"--industry", "CODE", "Industry code (GB/T 4754)"},
    {"--update", "RHYTHM", "Update frequency: once, day, week, month or stream"},
    {kClaimedStandards.name, kClaimedStandards.value, kClaimedStandards.help, "", Form::kCodes},
    derived("description"),
};
constexpr Field kRenewFields[] = {kTitle,
                                  {"--through", "DAY", "Last day of validity", "to", Form::kTime, kNeeded}};
constexpr Field kDeregisterFields[] = {kTitle, kWhy};
constexpr Field kWithdrawFields[] = {kRequest};
constexpr Field kAcceptFields[] = {kTitle};
constexpr Field kExtendFields[] = {kTitle, kWhy};
constexpr Field kWaiveFields[] = {
    kTitle,
    {"--reason", "TEXT", "Justify waiving the notice period", "waived_because", Form::kText, kNeeded}};
constexpr Field kNoteFields[] = {
    kTitle,
    {"--national-no", "NUMBER", "National registration number", "national_no"},
    {"--remark", "TEXT", "Replace all remarks, such as conditions, seizures or temporary control", "remarks",
     Form::kTexts},
};
constexpr Field kAnswerFields[] = {
    kRequest,
    {"--refuse", "REASON", "Refuse the request instead of approving it", "reason"},
    derived("refused")};
constexpr Field kGroupFields[] = {
    kAssetTitle, {"--with", "ASSET", "Another title to the same data", "", {}, kNeeded}, derived("data")};
constexpr Field kAdoptFields[] = {
    {"--applicant", "@ORG", "Owner of the external certificate", "applicant", Form::kOrganisation, kNeeded},
    {"--national-no", "NUMBER", "National registration number", "national_no", Form::kText, kNeeded},
    {"--through", "DAY", "Last day of validity", "valid_to", Form::kTime, kNeeded},
    {"--extract", "FILE", "Extract from the external register; the ledger stores only its digest", "extract",
     Form::kFile, kNeeded},
    {"--holding", "@ORG=PPM", "Holders of the right to hold (H)", "holding", Form::kShares},
    {"--use", "@ORG=PPM", "Holders of the right to use (U)", "use", Form::kShares},
    {"--operation", "@ORG=PPM", "Holders of the right to operate (O)", "operation", Form::kShares},
    {"--title", "TEXT", "Name the asset", "description.title", Form::kName, kNeeded},
    custom({"--content", "FILE", "Read the data from FILE; the ledger stores only its digest",
            "description.content", Form::kFile, kChecked}),
    kApiEndpoint,
    {"--class", "CLASS", "Class of data: enterprise (default), public or mixed", "description.asset_class",
     Form::kText, "enterprise"},
    {"--form", "FORM", "Form of the data: dataset (default), resource, model, index or report",
     "description.form", Form::kText, "dataset"},
    {"--grade", "N", "Security grade: 1 to 4 for general data, 5 for important data (default: 1)",
     "description.grade", Form::kNumber, "1"},
    {"--personal", "KIND", "Personal information: none (default) or anonymised",
     "description.personal_information", Form::kText, "none"},
    {"--update", "RHYTHM", "Update frequency: once (default), day, week, month or stream",
     "description.update", Form::kText, "once"},
    {"--rights", "RIGHTS", "Rights in the external certificate (default: H,U,O)",
     "description.rights_claimed", Form::kRights, "H,U,O"},
    derived("description.size_bytes"),
};

constexpr Field kObjectFields[] = {
    kTitle,
    {"--ground", "GROUND", "Ground for the objection: ownership, source, privacy, content or public_interest",
     "ground", Form::kText, kNeeded},
    {"--note", "TEXT", "Give an explanation", "note"},
    kEvidence,
};
constexpr Field kReplyFields[] = {kObjectionId, {"--note", "TEXT", "Give an explanation", "note"}, kEvidence};
constexpr Field kObjectionFields[] = {kObjectionId};
constexpr Field kResolveFields[] = {
    kObjectionId,
    {"--uphold", "", "Uphold the objection, ending the application or certificate", "upheld", Form::kFlag},
    {"--reason", "TEXT", "Give an explanation", "reason", Form::kText, kNeeded},
    {"--document", "FILE", "Ruling or case file; required with --uphold", "document", Form::kFile},
};
constexpr Field kFreezeFields[] = {
    {"TARGET", "", "Title to freeze (as-… or pd-…), or @org to freeze an organisation's money", "",
     Form::kText, kNeeded},
    {"--only", "",
     "Freeze only this title, without the other titles to its data and the products made from it", "",
     Form::kFlag},
    {"--all-titles", "", "Freeze all titles to the same data, including later ones", "", Form::kFlag},
    {"--with-products", "", "With --only, also freeze the products made from the data", "with_products",
     Form::kFlag},
    {"--exchange", "@ORG", "Freeze only the account at this exchange"},
    {"--currency", "CCY", "Currency of the account (default: CNY)"},
    kWhy,
    {"--document", "FILE", "Written order; the ledger stores only its digest", "document", Form::kFile,
     kNeeded},
    derived("subject"),
    derived("data"),
    derived("organisation", Form::kOrganisation),
    derived("account"),
};
constexpr Field kUnfreezeFields[] = {
    {"ORDER", "", "Regulatory order id (ro-…)", "reg_order", Form::kObject, kNeeded}, kWhy};

constexpr VersionedType kApplicationV2{6, 2}, kCertifyV2{8, 2};

constexpr RecordKind kTitleKinds[] = {
    {"title apply", "Apply for a title jointly or with a legal basis", kApplicationV2, "description",
     kCdoFirst, kApplyFields, "--title \"Bus GPS\" --content gps.csv --applicants @provider,@vendor-b",
     &describe_data},
    {"title change", "Request a change to an asset's description", 7, "change", kCdoFirst, kChangeFields,
     "as-7k2m4q --title \"Bus positions\"", &describe_anew},
    {"title renew", "Request renewal in a title's last six months", 7, "renew", kCdoFirst, kRenewFields,
     "as-7k2m4q --through 2036-06-30"},
    {"title deregister", "Request deregistration of a title (all holders)", 7, "deregister", kCdoFirst,
     kDeregisterFields, "as-7k2m4q --reason \"data deleted\""},
    {"title withdraw", "Withdraw a pending request", 7, "withdraw", kCdoFirst, kWithdrawFields, "tr-5w1x8c"},
};

constexpr RecordKind kRegistrarKinds[] = {
    {"certify accept", "Accept an application for examination", kCertifyV2, "accept", kOfficerFirst,
     kAcceptFields, "as-7k2m4q"},
    {"certify extend", "Double the examination period", kCertifyV2, "extend", kOfficerFirst, kExtendFields,
     "as-7k2m4q --reason \"documents missing\""},
    {"certify waive", "Publish an application without a notice period", kCertifyV2, "notice", kOfficerFirst,
     kWaiveFields, "as-7k2m4q --reason \"published before\""},
    {"certify note", "Set a title's national number and remarks", kCertifyV2, "note", kOfficerFirst,
     kNoteFields, "as-7k2m4q --national-no SJ3512026070042 --remark \"seized by a court\"", &note_title},
    {"certify answer", "Approve or refuse a request, such as a transfer", kCertifyV2, "answer", kOfficerFirst,
     kAnswerFields, "tr-5w1x8c", &answer},
    {"certify group", "Group titles that cover the same data", kCertifyV2, "group", kOfficerFirst,
     kGroupFields, "as-7k2m4q --with as-2m9q4d", &list_with},
    {"certify adopt", "Import an external certificate (registrar or exchange)", kCertifyV2, "adopt",
     kOfficerFirst, kAdoptFields,
     "--applicant @provider --national-no SJ3512026070042 --through 2030-06-30 --extract register.pdf "
     "--title Roads "
     "--content roads.csv --holding @provider=1000000",
     &adopt},
};

constexpr RecordKind kRegulationKinds[] = {
    {"objection open", "Object to an application or a title", 9, "open", kOfficerFirst, kObjectFields,
     "as-7k2m4q --ground ownership --note \"we collected it\""},
    {"objection reply", "Reply to an objection (applicant or holder)", 9, "reply", kOfficerFirst,
     kReplyFields, "ob-9d3k7p --note \"collected in 2020\" --evidence log.csv"},
    {"objection withdraw", "Withdraw an objection", 9, "withdraw", kOfficerFirst, kObjectionFields,
     "ob-9d3k7p"},
    {"objection resolve", "Decide an objection (registrar; regulator if overdue)", 9, "resolve",
     kOfficerFirst, kResolveFields, "ob-9d3k7p --reason \"ownership is documented\"",
     &check_upheld_has_document},
    {"freeze", "Freeze a title or a member's money (regulator)", 33, "freeze", kOfficerFirst, kFreezeFields,
     "as-7k2m4q --reason inquiry --document order.pdf", &name_target,
     "A freeze includes the products made from the data and, for a national regulator, the other titles to "
     "it."},
    {"unfreeze", "Lift a freeze (regulator)", 33, "unfreeze", kOfficerFirst, kUnfreezeFields,
     "ro-4h8z2t --reason \"inquiry closed\""},
};

}  // namespace

KindGroup title_kinds() { return {asset_kinds().heading, kTitleKinds, ledger::Feature::kTitles}; }
KindGroup registrar_kinds() {
  return {certificate_kinds().heading, kRegistrarKinds, ledger::Feature::kTitles};
}
KindGroup regulation_kinds() {
  return {"Handle objections and freezes", kRegulationKinds, ledger::Feature::kFreezes};
}

}  // namespace circula::cli
