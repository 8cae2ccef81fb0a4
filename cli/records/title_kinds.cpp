// What rules 2 bring to titles: records 6 and 8 of version 2, 7 ASSET_UPDATE, 9 OBJECTION and 33 REG_ORDER.
#include <boost/json.hpp>

#include "cli/records/asset_description.h"
#include "cli/records/record_kind.h"
#include "ledger/values/currency.h"

namespace circula::cli {
namespace {

// Organisations that no option of one field takes, ascending.
Result<boost::json::array> organisations(Making& making, std::string_view option) {
  std::vector<std::string> oids;
  for (const std::string& text : making.arguments.list(option)) {
    auto oid = making.names.oid(text);
    if (!oid) return oid.error();
    oids.push_back(std::move(*oid));
  }
  std::ranges::sort(oids);
  return boost::json::array(oids.begin(), oids.end());
}

Result<void> apply_together(Making& making) {
  if (auto described = describe_data(making); !described) return described;
  auto applicants = organisations(making, "applicants");
  if (!applicants) return applicants.error();
  auto partners = organisations(making, "partners");
  if (!partners) return partners.error();
  if (!making.arguments.has("basis")) making.record.body["basis"] = "own";
  making.record.body["applicants"] = std::move(*applicants);
  making.record.body["partners"] = std::move(*partners);
  return {};
}

// What no option says stays.
Result<void> describe_anew(Making& making) {
  auto asset = making.names.fields("asset/" + text_at(making.body, "subject"));
  if (!asset) return asset.error();
  boost::json::object description = object_at(*asset, "description");
  for (const char* name : {"title", "summary", "region", "industry", "update"}) {
    if (making.arguments.has(name)) description[name] = making.arguments.text(name);
  }
  making.body["description"] = std::move(description);
  return {};
}

Result<void> answer(Making& making) {
  making.body["refused"] = making.arguments.has("refuse");
  if (making.arguments.has("refuse")) making.body["reason"] = making.arguments.text("refuse");
  return {};
}

// The digest under which a title is listed with others.
Result<void> name_data(Making& making, const std::string& title) {
  auto state = making.names.fields("title/" + title);
  if (!state) return state.error();
  const std::string grouped = text_at(*state, "grouped");
  const std::string data = grouped.empty() ? text_at(*state, "data") : grouped;
  if (data.empty()) return error(Code::E_USAGE, "a product is listed with no others: name the data, as-…");
  making.body["data"] = data;
  return {};
}

Result<void> list_with(Making& making) {
  auto other = making.names.object(making.arguments.text("with"), "asset");
  return other ? name_data(making, *other) : other.error();
}

Result<void> adopt(Making& making) {
  if (auto described = describe_data_in(making, "description"); !described) return described;
  for (const char* right : {"holding", "use", "operation"}) {
    if (!making.arguments.has(right)) continue;
    auto shares = shares_of(making.names, right, making.arguments.list(right));
    if (!shares) return shares.error();
    making.body[right] = std::move(*shares);
  }
  return {};
}

// What no option says stays: a new number takes no remark away.
Result<void> note_title(Making& making) {
  if (making.arguments.has("remark")) return {};
  const auto title = making.names.fields("title/" + text_at(making.body, "subject"));
  if (title) making.body["remarks"] = array_at(*title, "remarks");
  return {};
}

// An option that the target has no use for would stop something else than was meant.
Result<void> check_fits(const Arguments& arguments, bool is_title) {
  for (const std::string_view option : {"all-titles", "with-products", "exchange", "currency"}) {
    const bool fits = is_title == (option == "all-titles" || option == "with-products");
    if (arguments.has(option) && !fits)
      return error(Code::E_USAGE, "--" + std::string(option) + " is for " +
                                      (is_title ? "the money of an organisation" : "titles: as-… or pd-…"));
  }
  if (!arguments.has("currency") || arguments.has("exchange")) return {};
  return error(Code::E_USAGE, "an account is at an exchange: add --exchange, or leave --currency out");
}

// An asset or product, all titles to its data, an organisation, or its account at one exchange.
Result<void> name_target(Making& making) {
  const Arguments& arguments = making.arguments;
  const std::string target = arguments.text("TARGET");
  const bool is_title = target.starts_with("as-") || target.starts_with("pd-");
  if (auto good = check_fits(arguments, is_title); !good) return good;
  if (is_title) {
    auto id = making.names.object(target);
    if (!id) return id.error();
    if (!arguments.has("all-titles")) {
      making.body["subject"] = *id;
      return {};
    }
    return name_data(making, *id);
  }
  auto oid = making.names.organisation(target);
  if (!oid) return oid.error();
  if (!arguments.has("exchange")) {
    making.body["organisation"] = *oid;
    return {};
  }
  auto exchange = making.names.oid(arguments.text("exchange"));
  if (!exchange) return exchange.error();
  making.body["account"] = {
      {"oid", *oid}, {"exchange", *exchange}, {"currency", arguments.text("currency", "CNY")}};
  return {};
}

constexpr Field kTitle = {"TITLE", "", "as-… or pd-…", "subject", Form::kAnyObject, kNeeded};
constexpr Field kAssetTitle = {"ASSET", "", "as-…", "subject", Form::kAnyObject, kNeeded};
constexpr Field kRequest = {"REQUEST", "", "tr-…", "title_request", Form::kObject, kNeeded};
constexpr Field kObjectionId = {"OBJECTION", "", "ob-…", "objection", Form::kObject, kNeeded};
constexpr Field kWhy = {"--reason", "TEXT", "At most 200 bytes", "reason", Form::kText, kNeeded};
constexpr Field kEvidence = {"--evidence", "FILE", "What shows it: its digest goes to the ledger", "evidence",
                             Form::kFile};

constexpr Field kApplyFields[] = {
    {"--title", "TEXT", "At most 40 characters", "title", Form::kName},
    {"--content", "FILE", "The data, of which only the digest goes to the ledger"},
    {"--summary", "TEXT", "At most 400 characters", "summary"},
    {"--applicants", "@ORGS", "All who apply, with oneself; each signs", "", Form::kTexts, kOwnOrganisation},
    {"--basis", "BASIS", "own (default), agreement, derived, published, fused, entrusted", "/basis"},
    {"--replaces-nothing", "", "Published data: what is made of them takes no place of the source's products",
     "/replaces_nothing", Form::kFlag},
    {"--partners", "@ORGS", "Fused data: who else made them", "", Form::kTexts},
    {"--restrictions", "TEXT", "On users, environment, region, resale, export", "/restrictions"},
    {"--class", "CLASS", "enterprise (default), public, personal, mixed", "asset_class", Form::kText,
     "enterprise"},
    {"--form", "FORM", "dataset (default), resource, model, index, report", "form", Form::kText, "dataset"},
    {"--grade", "N", "1 (default) to 4 general, 5 important", "grade", Form::kNumber, "1"},
    {"--personal", "KIND", "none (default), anonymised", "personal_information", Form::kText, "none"},
    {"--industry", "CODE", "GB/T 4754", "industry"},
    {"--region", "CODE", "GB/T 2260", "region"},
    {"--update", "RHYTHM", "once (default), day, week, month, stream", "update", Form::kText, "once"},
    {"--rights", "RIGHTS", "Rights claimed: H,U,O (default all)", "rights_claimed", Form::kRights, "H,U,O"},
    {"--source", "SOURCE", "collected, public, bought, authorised, or derived:as-…", "", Form::kTexts},
};
constexpr Field kChangeFields[] = {
    kAssetTitle,
    {"--title", "TEXT", "At most 40 characters"},
    {"--summary", "TEXT", "At most 400 characters"},
    {"--region", "CODE", "GB/T 2260"},
    {"--industry", "CODE", "GB/T 4754"},
    {"--update", "RHYTHM", "once, day, week, month, stream"},
};
constexpr Field kRenewFields[] = {
    kTitle,
    {"--to", "DATE", "Exclusive end: 2031-01-01 means valid until 2030-12-31", "to", Form::kTime, kNeeded}};
constexpr Field kDeregisterFields[] = {kTitle, kWhy};
constexpr Field kWithdrawFields[] = {kRequest};
constexpr Field kAcceptFields[] = {kTitle};
constexpr Field kExtendFields[] = {kTitle, kWhy};
constexpr Field kWaiveFields[] = {
    kTitle, {"--reason", "TEXT", "Why there is no notice period", "waived_because", Form::kText, kNeeded}};
constexpr Field kNoteFields[] = {
    kTitle,
    {"--national-no", "NUMBER", "Of the national register", "national_no"},
    {"--remark", "TEXT", "Terms of exercise, seizures, temporary control; all that hold from now on",
     "remarks", Form::kTexts},
};
constexpr Field kAnswerFields[] = {kRequest, {"--refuse", "REASON", "Instead of signing"}};
constexpr Field kGroupFields[] = {kAssetTitle,
                                  {"--with", "ASSET", "Another title to the same data", "", {}, kNeeded}};
constexpr Field kAdoptFields[] = {
    {"--applicant", "@ORG", "Whose voucher it is", "applicant", Form::kOrganisation, kNeeded},
    {"--national-no", "NUMBER", "Of the national register", "national_no", Form::kText, kNeeded},
    {"--valid-to", "DATE", "Exclusive end: 2031-01-01 means valid until 2030-12-31", "valid_to", Form::kTime,
     kNeeded},
    {"--extract", "FILE", "What the register showed: its digest goes to the ledger", "extract", Form::kFile,
     kNeeded},
    {"--holding", "@ORG=PPM", "Who holds right H"},
    {"--use", "@ORG=PPM", "Who holds right U"},
    {"--operation", "@ORG=PPM", "Who holds right O"},
    {"--title", "TEXT", "Title, at most 200 bytes", "description.title", Form::kName, kNeeded},
    {"--content", "FILE", "The data, of which only the digest goes to the ledger", "", {}, kNeeded},
    {"--class", "CLASS", "enterprise (default), public, mixed", "description.asset_class", Form::kText,
     "enterprise"},
    {"--form", "FORM", "dataset (default), resource, model, index, report", "description.form", Form::kText,
     "dataset"},
    {"--grade", "N", "1 (default) to 4 general, 5 important", "description.grade", Form::kNumber, "1"},
    {"--personal", "KIND", "none (default), anonymised", "description.personal_information", Form::kText,
     "none"},
    {"--update", "RHYTHM", "once (default), day, week, month, stream", "description.update", Form::kText,
     "once"},
    {"--rights", "RIGHTS", "Rights of the voucher: H,U,O (default all)", "description.rights_claimed",
     Form::kRights, "H,U,O"},
};

constexpr Field kObjectFields[] = {
    kTitle,
    {"--ground", "GROUND", "ownership, source, privacy, content, public_interest", "ground", Form::kText,
     kNeeded},
    {"--note", "TEXT", "Why, at most 400 bytes", "note"},
    kEvidence,
};
constexpr Field kReplyFields[] = {kObjectionId, {"--note", "TEXT", "At most 400 bytes", "note"}, kEvidence};
constexpr Field kObjectionFields[] = {kObjectionId};
constexpr Field kResolveFields[] = {
    kObjectionId,
    {"--uphold", "", "The application or certificate ends", "upheld", Form::kFlag},
    {"--reason", "TEXT", "At most 400 bytes", "reason", Form::kText, kNeeded},
    {"--document", "FILE", "The ruling or the file; needed with --uphold", "document", Form::kFile},
};
constexpr Field kFreezeFields[] = {
    {"TARGET", "", "as-… or pd-…, or @org: its money", "", {}, kNeeded},
    {"--all-titles", "", "All titles to the same data", "", Form::kFlag},
    {"--with-products", "", "Also what was made of the data", "with_products", Form::kFlag},
    {"--exchange", "@ORG", "Only the account there"},
    {"--currency", "CCY", "Of that account (CNY)"},
    kWhy,
    {"--document", "FILE", "The order on paper: its digest goes to the ledger", "document", Form::kFile,
     kNeeded},
};
constexpr Field kUnfreezeFields[] = {{"ORDER", "", "ro-…", "reg_order", Form::kObject, kNeeded}, kWhy};

constexpr RecordKind kTitleKinds[] = {
    {"title apply",
     "Apply together, and say what gives the rights (6 ASSET_REGISTER, version 2)",
     6,
     "description",
     kCdoFirst,
     kApplyFields,
     "--title \"Bus GPS\" --content gps.csv --applicants @provider,@vendor-b",
     &apply_together,
     {},
     2},
    {"title change", "Ask the registrar to change what is said of the data (7 ASSET_UPDATE)", 7, "change",
     kCdoFirst, kChangeFields, "as-7k2m4q --title \"Bus positions\"", &describe_anew},
    {"title renew", "Ask for a later end, in the last six months", 7, "renew", kCdoFirst, kRenewFields,
     "as-7k2m4q --to 2036-06-30"},
    {"title deregister", "Give a title up, with all its holders", 7, "deregister", kCdoFirst,
     kDeregisterFields, "as-7k2m4q --reason \"the data are gone\""},
    {"title withdraw", "Take a request back", 7, "withdraw", kCdoFirst, kWithdrawFields, "tr-5w1x8c"},
    {"certify accept",
     "Accept an application for examination (8 CERTIFY, version 2)",
     8,
     "accept",
     kOfficerFirst,
     kAcceptFields,
     "as-7k2m4q",
     nullptr,
     {},
     2},
    {"certify extend",
     "Examine for as long again",
     8,
     "extend",
     kOfficerFirst,
     kExtendFields,
     "as-7k2m4q --reason \"papers are missing\"",
     nullptr,
     {},
     2},
    {"certify waive",
     "Publish an application without a notice period",
     8,
     "notice",
     kOfficerFirst,
     kWaiveFields,
     "as-7k2m4q --reason \"published before\"",
     nullptr,
     {},
     2},
    {"certify note",
     "Set the national number and the remarks of a title",
     8,
     "note",
     kOfficerFirst,
     kNoteFields,
     "as-7k2m4q --national-no SJ3512026070042 --remark \"seized by a court\"",
     &note_title,
     {},
     2},
    {"certify answer",
     "Sign what holders have agreed, such as a transfer, or refuse it",
     8,
     "answer",
     kOfficerFirst,
     kAnswerFields,
     "tr-5w1x8c",
     &answer,
     {},
     2},
    {"certify group",
     "List a title with others to the same data",
     8,
     "group",
     kOfficerFirst,
     kGroupFields,
     "as-7k2m4q --with as-2m9q4d",
     &list_with,
     {},
     2},
    {"certify adopt",
     "Take over a voucher of a registrar outside, as a registrar or an exchange",
     8,
     "adopt",
     kOfficerFirst,
     kAdoptFields,
     "--applicant @provider --national-no SJ3512026070042 --valid-to 2030-06-30 --extract register.pdf "
     "--title Roads "
     "--content roads.csv --holding @provider=1000000",
     &adopt,
     {},
     2},
    {"objection open", "Object to a title (9 OBJECTION)", 9, "open", kOfficerFirst, kObjectFields,
     "as-7k2m4q --ground ownership --note \"we collected it\""},
    {"objection reply", "Answer an objection, as an applicant or a holder", 9, "reply", kOfficerFirst,
     kReplyFields, "ob-9d3k7p --note \"collected in 2020\" --evidence log.csv"},
    {"objection withdraw", "Take an objection back", 9, "withdraw", kOfficerFirst, kObjectionFields,
     "ob-9d3k7p"},
    {"objection resolve", "Decide on it, as the registrar, or as a regulator when that one is late", 9,
     "resolve", kOfficerFirst, kResolveFields, "ob-9d3k7p --reason \"the papers show it\""},
    {"freeze", "Stop a title or an organisation's money, as a regulator (33 REG_ORDER)", 33, "freeze",
     kOfficerFirst, kFreezeFields, "as-7k2m4q --with-products --reason inquiry --document order.pdf",
     &name_target},
    {"unfreeze", "Lift an order", 33, "unfreeze", kOfficerFirst, kUnfreezeFields,
     "ro-4h8z2t --reason \"it is over\""},
};

}  // namespace

KindGroup title_kinds() { return {"Titles, since rules 2", kTitleKinds}; }

}  // namespace circula::cli
