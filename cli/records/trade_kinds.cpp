// Records 17 CONTRACT, 20 DELIVERY and 22 ACCEPTANCE.
#include <boost/json.hpp>

#include "cli/records/asset_description.h"
#include "cli/records/contract_defaults.h"
#include "cli/records/deal_amount.h"
#include "cli/records/metering_options.h"
#include "cli/records/record_kind.h"
#include "cli/shell/end_option.h"
#include "client/files/local_file.h"
#include "client/nodes/subjects.h"
#include "client/text/end_text.h"
#include "client/text/language.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/market/order.pb.h"
#include "ledger/values/calendar.h"
#include "services/connector/deal.h"
#include "services/folders/statement.h"

namespace circula::cli {
namespace {

struct TypedMilestone {
  std::uint64_t amount_minor = 0;
  ledger::Seconds due_s = 0;
};

Result<TypedMilestone> read_instalment(Making& making, const std::string& deal, const std::string& text) {
  const auto at = text.find('@');
  const auto due = at == std::string::npos ? std::nullopt : end_after(text.substr(at + 1));
  if (!due)
    return error(Code::E_USAGE,
                 UserMessage("--instalment must have the form AMOUNT@DAY, such as 6000.00@2023-05-31, not "
                             "\"{}\"; a comma separates milestones, so omit it from amounts",
                             text));
  CIRCULA_TRY(const auto minor, amount_of_deal(making.names, deal, text.substr(0, at), true));
  return TypedMilestone{minor, *due};
}

// The milestones in their order, and their sum as `total_minor`.
Result<void> put_schedule(Making& making, const std::string& deal) {
  const Arguments& arguments = making.arguments;
  CIRCULA_TRY(at_most_one(arguments, {"--instalment", "--monthly"}));
  if (arguments.has("monthly")) return put_monthly_schedule(making, deal);
  const std::vector<std::string> texts = arguments.list("instalment");
  if (texts.empty())
    return error(Code::E_USAGE,
                 "specify either --instalment AMOUNT@DAY or, for a deal with a tariff, --monthly MONTHS");
  boost::json::array milestones;
  std::uint64_t total = 0;
  for (const std::string& text : texts) {
    CIRCULA_TRY(const auto typed, read_instalment(making, deal, text));
    if (__builtin_add_overflow(total, typed.amount_minor, &total))
      return error(Code::E_USAGE, "the total of the milestones is too large");
    milestones.push_back(boost::json::object{{"n", milestones.size() + 1},
                                             {"amount_minor", typed.amount_minor},
                                             {"trigger", "delivery"},
                                             {"due", ledger::format_time(typed.due_s)}});
  }
  making.body["milestones"] = std::move(milestones);
  making.body["total_minor"] = total;
  return {};
}

// The licence is for what the order says, unless --purposes say it.
Result<void> put_terms(Making& making) {
  boost::json::object& licence = making.body["licence"].as_object();
  licence["exclusivity"] = "none";
  if (making.typed.has("monthly") && !making.typed.has("modes"))
    licence["modes"] = boost::json::array{contract_default<std::string>("/modes/tariff")};
  if (!licence.contains("purposes")) {
    CIRCULA_TRY(const auto order, read_subject<ledger::proto::OrderState>(
                                      making.names.client(), "order/" + text_at(making.body, "order")));
    licence["purposes"] = boost::json::array{order.purpose()};
  }
  return put_schedule(making, text_at(making.body, "order"));
}

Result<void> amend_schedule(Making& making) { return put_schedule(making, text_at(making.body, "contract")); }

Result<void> say_what_was_delivered(Making& making) {
  const Arguments& arguments = making.arguments;
  if (arguments.has("content") == arguments.has("endpoint"))
    return error(Code::E_USAGE, "specify exactly one of --content FILE and --endpoint TEXT");
  if (arguments.has("endpoint")) return {};
  CIRCULA_TRY(const auto size_bytes, file_bytes(arguments.text("content")));
  making.body["size_bytes"] = size_bytes;
  // A revision's statement has randomness of its own, so it is never salted.
  const auto text = read_text(arguments.text("content"), service::kTokenBytesMax);
  if (const auto statement = folders::parse_statement(text ? *text : "")) {
    making.body["size_bytes"] = statement->size_bytes;
    CIRCULA_TRY(making.body["content"], digest_data_file(making, arguments.text("content"), false));
    return {};
  }
  CIRCULA_TRY(const auto contract, making.names.object(arguments.id("CONTRACT"), "contract"));
  CIRCULA_TRY(const auto licence, making.names.fields("licence/lc" + contract.substr(2)));
  CIRCULA_TRY(const auto product, ledger::parse_object_name(text_at(licence, "product")));
  CIRCULA_TRY(const bool is_personal, connector::is_personal_title(
                                          making.names.client(), product.id,
                                          static_cast<std::uint32_t>(number_at(licence, "product_version"))));
  CIRCULA_TRY(making.body["content"], digest_data_file(making, arguments.text("content"), is_personal));
  return {};
}

constexpr Field kContract = {"CONTRACT", "", "Contract id (ct-…)", "contract", Form::kObject, kNeeded};
constexpr Field kInstalment =
    custom({"--instalment", "AMOUNT@DAY",
            "Amount of a milestone in yuan or another major unit, and last day for its "
            "delivery; repeat for each milestone, in order",
            "milestones", Form::kTexts, kChecked});
constexpr Field kMonthly = {
    "--monthly", "MONTHS",
    "Meter these months instead, with the delivery mode api: 2026-03 or 2026-03..2026-05 shares the total "
    "equally, and 1500.00@2026-03 sets a month's budget",
    "", Form::kTexts};
// Deliveries and acceptances name them beside their operation.
constexpr Field kTheContract = {"CONTRACT", "", "Contract id (ct-…)", "/contract", Form::kObject, kNeeded};
constexpr Field kTheMilestone = {"--milestone", "N",           "Milestone number (default: 1)",
                                 "/milestone",  Form::kNumber, "1"};

constexpr Field kReportFields[] = {
    {"FILE", "", "JSON file with the record body; an @alias can replace an oid", "", Form::kBody, kNeeded}};
constexpr Field kSignFields[] = {
    {"ORDER", "", "Id of an accepted purchase order (or-…)", "order", Form::kObject, kNeeded},
    {"--acts", "ACTS", "Permitted acts: view, query, download, process, train, derive, redistribute, operate",
     "licence.acts", Form::kEnums, kNeeded},
    {"--through", "DAY", "Last day of the licence", "licence.to", Form::kTime, kNeeded},
    kInstalment,
    kMonthly,
    {"--acceptance-days", "N", "Treat a delivery as accepted after N days (1 to 90)", "acceptance_days",
     Form::kNumber, kNeeded},
    {"--forum", "@ORG", "Arbitrator for disputes", "forum", Form::kOrganisation, kNeeded},
    {"--text", "FILE", "Contract document; the ledger stores only its digest", "text", Form::kFile, kNeeded},
    {"--purposes", "CODES",
     "Permitted purposes, as codes such as research,traffic-planning. A code has 1 to 32 characters from "
     "a-z0-9._- (default: the order's purpose)",
     "licence.purposes", Form::kCodes},
    {"--territory", "CODES", "Permitted regions, as GB/T 2260 codes (default: the whole country)",
     "licence.territory", Form::kCodes},
    {"--modes", "MODES", "Delivery mode: file (default), api, report, sandbox, tee, mpc, federated",
     "licence.modes", Form::kEnums, "file"},
    {"--from", "TIME", "Start of the licence (default: when the contract is signed)", "licence.from",
     Form::kTime},
    {"--uses-max", "N", "Limit the number of uses (default: unlimited)", "licence.uses_max", Form::kNumber},
    {"--retention-days", "N",
     "Require deletion within N days after the licence ends (default: the data may be kept)",
     "licence.retention_days", Form::kNumber},
    {"--cure-days", "N", "Allow N days to deliver again after a rejection (default: 10)", "cure_days",
     Form::kNumber},
    derived("total_minor"),
    derived("licence.exclusivity", Form::kText, "none"),
};
constexpr Field kAmendFields[] = {kContract, kInstalment, kMonthly, derived("total_minor")};
constexpr Field kTerminateFields[] = {kContract};
constexpr Field kStartFields[] = {
    kTheContract,
    {"--provider-process", "NAME", "Id of the data transfer in the seller's system", "provider_process",
     Form::kText, kNeeded},
    {"--consumer-process", "NAME", "Id of the data transfer in the buyer's system", "consumer_process",
     Form::kText, kNeeded},
    kTheMilestone,
    {"--mode", "MODE", "Delivery mode: file (default), api, report, sandbox, tee, mpc, federated", "mode",
     Form::kText, "file"},
    {"--environment", "ENV", "Processing environment: plain (default), sandbox, tee, mpc or federated",
     "environment", Form::kText, "plain"},
};
constexpr Field kMilestoneFields[] = {kTheContract, kTheMilestone};
constexpr Field kCompleteFields[] = {
    kTheContract,
    kTheMilestone,
    {"--content", "FILE",
     "Delivered file; the ledger stores only its digest, which for personal data is salted with FILE.salt",
     "content", Form::kFile},
    {"--endpoint", "TEXT",
     "Access address instead of a file, as text or file:PATH; the ledger stores only its digest", "endpoint",
     Form::kAddress},
    {"--rows", "N", "Number of rows", "rows", Form::kNumber},
    derived("size_bytes"),
};
constexpr Field kJudgeFields[] = {
    kTheContract,
    kTheMilestone,
    {"--score-ppm", "N", "Quality score, up to 1000000", "score_ppm", Form::kNumber},
    {"--findings", "FILE", "Inspection report, required for a rejection; the ledger stores only its digest",
     "/findings", Form::kFile},
};

constexpr RecordKind kTradeKinds[] = {
    {"contract", "Report a deal made outside the exchange", 17, "", kCdoFirst, kReportFields, "contract.json",
     nullptr,
     "Compute the digest of the contract document with `circula digest make`. Example of FILE:\n"
     R"({"report": {"seller": "@provider", "buyer": "@buyer", "product": "as-…",
  "signed_at": "2023-05-01T08:00:00+08:00",
  "currency": "CNY", "total": "10000.00",
  "milestones": [{"n": 1, "amount": "10000.00", "trigger": "delivery"}],
  "agreement": "ag-…", "follows_versions": true,
  "text": {"suite": 1, "digest": "…"}}})"},
    {"contract sign", "Sign a contract (seller, buyer and exchange)", 17, "sign", kCdoFirst, kSignFields,
     "or-5t7r3n --acts process,derive --through 2024-05-31 --instalment 6000.00@2023-05-31 "
     "--instalment 4000.00@2023-06-30 --acceptance-days 5 --forum @arbitrator --text contract.pdf",
     &put_terms,
     "Turns an accepted purchase order into a contract. One party runs `circula draft contract sign …`, then "
     "each party signs the draft in its own home."},
    {"contract amend", "Change the milestones (seller, buyer and exchange)", 17, "amend", kCdoFirst,
     kAmendFields, "ct-4h8d2x --instalment 6000.00@2023-05-31 --instalment 4000.00@2023-08-31",
     &amend_schedule,
     "List every milestone again. A milestone that has a hold, a delivery or a settlement must stay "
     "unchanged."},
    {"contract terminate", "End undelivered milestones by consent or for breach", 17, "terminate", kCdoFirst,
     kTerminateFields, "ct-4h8d2x"},
    {"delivery start", "Start a delivery once the money is held (seller)", 20, "start", kCdoOrFinance,
     kStartFields, "ct-4h8d2x --provider-process transfer-17 --consumer-process in-204"},
    {"delivery suspend", "Suspend a delivery (seller)", 20, "suspend", kCdoOrFinance, kMilestoneFields,
     "ct-4h8d2x --milestone 1"},
    {"delivery complete", "Record a completed delivery (seller)", 20, "complete", kCdoOrFinance,
     kCompleteFields, "ct-4h8d2x --content index.csv --rows 12000", &say_what_was_delivered},
    {"delivery acknowledge", "Acknowledge a delivery without accepting it (buyer)", 20, "acknowledge",
     kCdoOrFinance, kMilestoneFields, "ct-4h8d2x"},
    {"delivery terminate", "Abandon a delivery and release the hold (seller)", 20, "terminate", kCdoOrFinance,
     kMilestoneFields, "ct-4h8d2x --milestone 2"},
    {"acceptance accept", "Accept a delivery (buyer)", 22, "accept", kCdoOrFinance, kJudgeFields,
     "ct-4h8d2x --score-ppm 980000"},
    {"acceptance reject", "Reject a delivery, allowing redelivery (buyer)", 22, "reject", kCdoOrFinance,
     kJudgeFields, "ct-4h8d2x --findings report.pdf"},
};

}  // namespace

KindGroup trade_kinds() { return {"Order, contract and deliver", kTradeKinds}; }

}  // namespace circula::cli
