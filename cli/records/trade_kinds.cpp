// Records 17 CONTRACT, 20 DELIVERY and 22 ACCEPTANCE.
#include <fmt/core.h>
#include <boost/json.hpp>

#include "cli/records/deal_amount.h"
#include "cli/records/metering_options.h"
#include "cli/records/record_kind.h"
#include "cli/shell/language.h"
#include "cli/shell/local_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

Error no_milestone(const std::string& text) {
  return error(
      Code::E_USAGE,
      fmt::format("--milestone must have the form AMOUNT@DATE, such as 6000.00@2023-06-01, not \"{}\"",
                  text));
}

// A whole number counts minor units; a point or a currency makes it an amount as people write it.
Result<std::uint64_t> milestone_amount(Making& making, const std::string& deal, const std::string& text) {
  const std::string typed = text.substr(0, text.find('@'));
  if (typed.find_first_of(". ") != std::string::npos) return amount_of_deal(making.names, deal, typed, true);
  const auto minor = crypto::u64_from_decimal(typed);
  if (!minor) return no_milestone(text);
  if (*minor != 0)
    making.shell.terminal().complain(
        tr("{} --milestone {} is in minor units, such as fen. For major units, add the decimal places or the "
           "currency.\n",
           making.shell.terminal().attention(), text));
  return *minor;
}

// "--milestone 6000.00@2023-06-01", or 600000 minor units, in their order; and their sum as `total_minor`.
Result<void> put_schedule(Making& making, const std::string& deal) {
  if (making.arguments.has("milestone") == making.arguments.has("monthly"))
    return error(Code::E_USAGE,
                 "specify either --milestone AMOUNT@DATE or, for a deal with a tariff, --monthly MONTHS");
  if (making.arguments.has("monthly")) return put_monthly_schedule(making, deal);
  boost::json::array milestones;
  std::uint64_t total = 0;
  for (const std::string& text : making.arguments.list("milestone")) {
    const auto at = text.find('@');
    const std::string due = at == std::string::npos ? std::string{} : text.substr(at + 1);
    if (!ledger::parse_time(due)) return no_milestone(text);
    CIRCULA_TRY(const auto amount, milestone_amount(making, deal, text));
    if (__builtin_add_overflow(total, amount, &total)) return no_milestone(text);
    milestones.push_back(boost::json::object{
        {"n", milestones.size() + 1}, {"amount_minor", amount}, {"trigger", "delivery"}, {"due", due}});
  }
  making.body["milestones"] = std::move(milestones);
  making.body["total_minor"] = total;
  return {};
}

// The licence is for what the order says, unless --purposes say it.
Result<void> put_terms(Making& making) {
  boost::json::object& licence = making.body["licence"].as_object();
  licence["exclusivity"] = "none";
  if (making.typed.has("monthly") && !making.typed.has("modes")) licence["modes"] = boost::json::array{"api"};
  if (!licence.contains("purposes")) {
    CIRCULA_TRY(const auto order, making.names.fields("order/" + text_at(making.body, "order")));
    licence["purposes"] = boost::json::array{text_at(order, "purpose")};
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
  return {};
}

constexpr Field kContract = {"CONTRACT", "", "Contract id (ct-…)", "contract", Form::kObject, kNeeded};
constexpr Field kSchedule =
    custom({"--milestone", "AMOUNT@DATE",
            "Amount (6000.00, or 600000 in minor units) and exclusive delivery deadline; "
            "repeat for each milestone, in order",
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
    {"--to", "TIME", "End of the licence, exclusive", "licence.to", Form::kTime, kNeeded},
    kSchedule,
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
constexpr Field kAmendFields[] = {kContract, kSchedule, kMonthly, derived("total_minor")};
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
    {"--content", "FILE", "Delivered file; the ledger stores only its digest", "content", Form::kFile},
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
  "currency": "CNY", "total_minor": "1000000",
  "milestones": [{"n": 1, "amount_minor": "1000000", "trigger": "delivery"}],
  "agreement": "ag-…", "follows_versions": true,
  "text": {"suite": 1, "digest": "…"}}})"},
    {"contract sign", "Sign a contract (seller, buyer and exchange)", 17, "sign", kCdoFirst, kSignFields,
     "or-5t7r3n --acts process,derive --to 2024-06-01 --milestone 6000.00@2023-06-01 "
     "--milestone 4000.00@2023-07-01 --acceptance-days 5 --forum @arbitrator --text contract.pdf",
     &put_terms,
     "Turns an accepted purchase order into a contract. One party runs `circula draft contract sign …`, then "
     "each party signs the draft in its own home."},
    {"contract amend", "Change the milestones (seller, buyer and exchange)", 17, "amend", kCdoFirst,
     kAmendFields, "ct-4h8d2x --milestone 6000.00@2023-06-01 --milestone 4000.00@2023-09-01", &amend_schedule,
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
