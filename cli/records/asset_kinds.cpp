// Records 6 ASSET_REGISTER, 8 CERTIFY and 11 RIGHTS.
#include <algorithm>
#include <boost/json.hpp>

#include "cli/records/asset_description.h"
#include "cli/records/record_kind.h"
#include "client/files/data_digest_file.h"
#include "client/files/local_file.h"
#include "client/nodes/subjects.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/assets/title.pb.h"

namespace circula::cli {
namespace {

// Of "derived:as-…" or "collected".
Result<boost::json::array> sources(Making& making) {
  boost::json::array list;
  for (const std::string& text : making.arguments.list("source")) {
    const auto colon = text.find(':');
    boost::json::object source{{"how", text.substr(0, colon)}};
    if (colon != std::string::npos) {
      CIRCULA_TRY(const auto asset, making.names.object(text.substr(colon + 1)));
      source["asset"] = asset;
    }
    list.push_back(std::move(source));
  }
  return list;
}

// `salt_path` is empty for a plain digest.
boost::json::object content_digest(Making& making, const crypto::Digest& digest,
                                   const std::string& salt_path) {
  if (!salt_path.empty())
    making.shell.terminal().note(
        tr("The digest's salt is in {}. Keep this file: the ledger does not store it.", salt_path));
  return {{"suite", 1}, {"salted", !salt_path.empty()}, {"digest", crypto::to_hex(digest.view())}};
}

}  // namespace

Result<boost::json::object> digest_data_file(Making& making, const std::string& path, bool salted) {
  const std::string salt = path + ".salt";
  CIRCULA_TRY(const auto digest, !salted        ? plain_digest(path)
                                 : exists(salt) ? salted_digest(path, salt)
                                                : make_salted_digest(path, salt));
  return content_digest(making, digest, salted ? salt : "");
}

Result<void> describe_data(Making& making) {
  const Arguments& arguments = making.arguments;
  CIRCULA_TRY(at_most_one(arguments, {"--content", "--endpoint"}));
  if (!arguments.has("title") || (!arguments.has("content") && !arguments.has("endpoint")))
    return error(Code::E_USAGE,
                 "an asset requires --title, and either --content FILE or, for an API, --endpoint URL");
  const std::string path = arguments.text("content"), personal = arguments.text("personal");
  const bool is_salted = personal != "none" && personal != "anonymised";
  if (path.find("://") != std::string::npos && !exists(path))
    return error(Code::E_USAGE, "--content requires a file; to register an API, use --endpoint URL");
  CIRCULA_TRY(auto from, sources(making));
  making.body["sources"] = std::move(from);
  if (arguments.has("endpoint")) {
    CIRCULA_TRY(const auto api, api_digest(arguments.text("endpoint"), is_salted));
    making.body["content"] = content_digest(making, api.digest, api.salt_path);
    return {};
  }
  CIRCULA_TRY(auto content, digest_data_file(making, path, is_salted));
  CIRCULA_TRY(const auto size_bytes, file_bytes(path));
  making.body["content"] = std::move(content);
  making.body["size_bytes"] = size_bytes;
  return {};
}

Result<void> describe_data_in(Making& making, std::string_view name) {
  Making described{making.shell, making.names, making.arguments, making.record,
                   making.body[name].get_object()};
  return describe_data(described);
}

namespace {

// A title has the rights that were applied for; before rules 2 all three.
Result<bool> has_right(Making& making, std::string_view right) {
  const auto title = read_subject<ledger::proto::TitleState>(making.names.client(),
                                                             "title/" + text_at(making.body, "subject"));
  if (!title) return is_absence(title.error()) ? Result<bool>(true) : title.error();
  return std::ranges::any_of(title->rights(), [&](int one) {
    return enum_name(one, ledger::proto::RightKind_descriptor()) == right;
  });
}

// What only the records of rules 2 can say.
void add_words_of_issue(Making& making) {
  const Arguments& arguments = making.arguments;
  if (!arguments.has("beside") && !arguments.has("national-no") && !arguments.has("remark")) return;
  const std::vector<std::string> remarks = arguments.list("remark");
  boost::json::object issue{{"issue", std::move(making.body)},
                            {"beside_because", arguments.text("beside")},
                            {"national_no", arguments.text("national-no")},
                            {"remarks", boost::json::array(remarks.begin(), remarks.end())}};
  making.record.version = 2;
  making.record.body = {{"issue", std::move(issue)}};
}

// --holders stands for each right that has no option of its own.
Result<void> open_tables(Making& making) {
  for (const char* right : {"holding", "use", "operation"}) {
    if (making.body.contains(right)) continue;
    CIRCULA_TRY(const bool is_included, has_right(making, right));
    if (!is_included) continue;
    CIRCULA_TRY(auto shares, shares_of(making.names, right, making.arguments.list("holders")));
    if (shares.empty()) {
      return error(
          Code::E_USAGE,
          UserMessage("the {} right has no holders; use --{} @org=1000000, or --holders for all three rights",
                      right, right));
    }
    making.body[right] = std::move(shares);
  }
  add_words_of_issue(making);
  return {};
}

// --to @a --ppm N, or --to @a=N,@b=M.
Result<void> move_shares(Making& making) {
  const Arguments& arguments = making.arguments;
  CIRCULA_TRY(const auto ppm, arguments.number("ppm"));
  std::vector<std::string> texts = arguments.list("to");
  if (texts.size() == 1 && texts.front().find('=') == std::string::npos) {
    if (ppm == 0) return error(Code::E_USAGE, "the share is missing; use --ppm N (1000000 is 100%)");
    texts.front() += "=" + std::to_string(ppm);
  }
  CIRCULA_TRY(auto to, shares_of(making.names, "to", texts));
  std::uint64_t sum = 0;
  for (const boost::json::value& share : to) sum += number_at(object_in(share), "ppm");
  if (ppm != 0 && ppm != sum)
    return error(Code::E_USAGE, UserMessage("--ppm is {}, but the shares in --to total {}", ppm, sum));
  making.body["to"] = std::move(to);
  making.body["ppm"] = sum;
  if (making.body.contains("price_minor")) making.body["currency"] = arguments.text("currency", "CNY");
  return {};
}

constexpr Field kAsset = {"ASSET",          "",     "Asset or product id (as-… or pd-…)", "subject",
                          Form::kAnyObject, kNeeded};
constexpr Field kNote = {"--note", "TEXT", "Add a note", "note"};

constexpr Field kAssetFields[] = {
    {"--title", "TEXT", "Name the asset", "title", Form::kName, kChecked},
    custom({"--content", "FILE", "Read the data from FILE; the ledger stores only its digest", "content",
            Form::kFile, kChecked}),
    kApiEndpoint,
    {"--summary", "TEXT", "Describe the data", "summary"},
    {"--class", "CLASS", "Class of data: enterprise (default), public, personal or mixed", "asset_class",
     Form::kText, "enterprise"},
    {"--form", "FORM", "Form of the data: dataset (default), resource, model, index or report", "form",
     Form::kText, "dataset"},
    {"--grade", "N", "Security grade: 1 to 4 for general data, 5 for important data (default: 1)", "grade",
     Form::kNumber, "1"},
    {"--personal", "KIND",
     "Personal information: none (default), anonymised or, from rules 3, deidentified, personal or sensitive",
     "personal_information", Form::kText, "none"},
    {"--persons", "N", "Approximate number of people in the data: 100, 1000, 10000, 100000 or 1000000",
     "data_subjects_bucket", Form::kNumber},
    {"--industry", "CODE", "Industry code (GB/T 4754)", "industry"},
    {"--region", "CODE", "Region code (GB/T 2260)", "region"},
    kClaimedStandards,
    {"--rows", "N", "Number of rows", "rows", Form::kNumber},
    {"--update", "RHYTHM", "Update frequency: once (default), day, week, month or stream", "update",
     Form::kText, "once"},
    {"--rights", "RIGHTS", "Claim the rights to hold (H), use (U) or operate (O) (default: H,U,O)",
     "rights_claimed", Form::kRights, "H,U,O"},
    custom({"--source", "SOURCE", "Source of the data: collected, public, bought, authorised or derived:as-…",
            "sources", Form::kTexts}),
    {"--from-file", "FILE", "Read the record body from a JSON file instead of the options", "", Form::kBody},
    derived("size_bytes"),
};
constexpr Field kNoticeFields[] = {kAsset};
constexpr Field kIssueFields[] = {
    kAsset,
    {"--through", "DAY", "Last day of validity", "valid_to", Form::kTime, kNeeded},
    {"--holders", "@ORG=PPM", "Holders of all three rights; the shares must total 1000000 ppm", "",
     Form::kTexts},
    {"--holding", "@ORG=PPM", "Holders of the right to hold (H)", "holding", Form::kShares},
    {"--use", "@ORG=PPM", "Holders of the right to use (U)", "use", Form::kShares},
    {"--operation", "@ORG=PPM", "Holders of the right to operate (O)", "operation", Form::kShares},
    {"--beside", "REASON", "Justify certifying data that already has another title (requires rules 2)"},
    {"--national-no", "NUMBER", "National registration number (requires rules 2)"},
    {"--remark", "TEXT", "Add a remark, such as a condition or a seizure (requires rules 2)", "",
     Form::kTexts},
};
constexpr Field kRefuseFields[] = {
    kAsset,
    {"--reason", "REASON",
     "Reason for refusal: description (default), source, rights, privacy, objection or withdrawn", "reason",
     Form::kText, "description"},
    kNote,
};
constexpr Field kRevokeFields[] = {
    kAsset,
    {"--reason", "REASON", "Reason for revocation: ruling, order or falsehood (default)", "reason",
     Form::kText, "falsehood"},
    kNote,
    {"--document", "FILE", "Ruling, order or evidence; the ledger stores only its digest", "document",
     Form::kFile},
};
constexpr Field kTakers =
    custom({"--to", "@ORG", "Recipient, or several as @a=PPM,@b=PPM", "to", Form::kShares, kNeeded});
constexpr Field kRight = {"--right", "RIGHT",      "Right to hold (H), use (U) or operate (O)",
                          "right",   Form::kRight, kNeeded};
constexpr Field kPart = custom({"--ppm", "N", "Share in parts per million: 250000 is 25%", "ppm"});
constexpr Field kGiver = {
    "--from",        "@ORG", "Current holder (default: your organisation)", "from", Form::kOrganisation,
    kOwnOrganisation};
constexpr Field kSurrenderFields[] = {kAsset, kTakers, kRight, kPart, kGiver};
constexpr Field kTransferFields[] = {
    kAsset,
    kTakers,
    kRight,
    kPart,
    kGiver,
    {"--contract", "CT", "Contract that the transfer fulfils", "contract", Form::kAnyObject},
    {"--price-minor", "N", "Price of the share", "price_minor", Form::kNumber},
    custom({"--currency", "CCY", "Currency of the price (default: CNY)", "currency"}),
};

constexpr RecordKind kAssetKinds[] = {
    {"asset", "Apply to register a data asset", 6, "description", kCdoFirst, kAssetFields,
     "--title \"Bus GPS\" --content gps.csv --rights H,U,O", &describe_data},
    {"transfer", "Transfer a share of a right", 11, "transfer", kCdoFirst, kTransferFields,
     "as-7k2m4q --to @vendor-b --right O --ppm 250000", &move_shares},
    {"surrender", "Surrender a share of a right to other holders", 11, "surrender", kCdoFirst,
     kSurrenderFields, "as-7k2m4q --to @vendor-b --right U --ppm 1000", &move_shares},
};

constexpr RecordKind kCertificateKinds[] = {
    {"certify notice", "Give public notice of an application", 8, "notice", kOfficerFirst, kNoticeFields,
     "as-7k2m4q --home D/homes/registrar"},
    {"certify issue", "Issue a certificate and register the holders", 8, "issue", kOfficerFirst, kIssueFields,
     "as-7k2m4q --through 2029-12-31 --holders @provider=1000000", &open_tables},
    {"certify refuse", "Refuse an application", 8, "refuse", kOfficerFirst, kRefuseFields,
     "as-7k2m4q --reason source --note \"no proof of collection\""},
    {"certify revoke", "Revoke a certificate", 8, "revoke", kOfficerFirst, kRevokeFields,
     "as-7k2m4q --reason ruling --document ruling.pdf"},
};

}  // namespace

KindGroup asset_kinds() { return {"Register and transfer titles", kAssetKinds}; }
KindGroup certificate_kinds() { return {"Examine and certify titles (registrar)", kCertificateKinds}; }

}  // namespace circula::cli
