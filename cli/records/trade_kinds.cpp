// Records 17 CONTRACT, 20 DELIVERY and 22 ACCEPTANCE.
#include <boost/json.hpp>

#include "cli/records/deal_amount.h"
#include "cli/records/record_kind.h"
#include "cli/shell/local_file.h"
#include "crypto/encoding.h"
#include "ledger/values/calendar.h"

namespace circula::cli {
namespace {

Error no_milestone(const std::string& text) {
  return error(Code::E_USAGE, "--milestone AMOUNT@DATE such as 6000.00@2023-06-01, not \"" + text + "\"");
}

// A whole number counts minor units; a point or a currency makes it an amount as people write it.
Result<std::uint64_t> milestone_amount(Names& names, const std::string& deal, const std::string& text) {
  const std::string typed = text.substr(0, text.find('@'));
  if (typed.find_first_of(". ") != std::string::npos) return amount_of_deal(names, deal, typed);
  const auto minor = crypto::u64_from_decimal(typed);
  if (!minor) return no_milestone(text);
  return *minor;
}

// "--milestone 6000.00@2023-06-01", or 600000 minor units, in their order; and their sum as `total_minor`.
Result<void> put_schedule(Making& making, const std::string& deal) {
  boost::json::array milestones;
  std::uint64_t total = 0;
  for (const std::string& text : making.arguments.list("milestone")) {
    const auto at = text.find('@');
    const std::string due = at == std::string::npos ? std::string{} : text.substr(at + 1);
    if (!ledger::parse_time(due)) return no_milestone(text);
    const auto amount = milestone_amount(making.names, deal, text);
    if (!amount) return amount.error();
    if (__builtin_add_overflow(total, *amount, &total)) return no_milestone(text);
    milestones.push_back(boost::json::object{
        {"n", milestones.size() + 1}, {"amount_minor", *amount}, {"trigger", "delivery"}, {"due", due}});
  }
  making.body["milestones"] = std::move(milestones);
  making.body["total_minor"] = total;
  return {};
}

// The licence is for what the order says, unless --purposes say it.
Result<void> put_terms(Making& making) {
  boost::json::object& licence = making.body["licence"].as_object();
  licence["exclusivity"] = "none";
  if (!licence.contains("purposes")) {
    auto order = making.names.fields("order/" + text_at(making.body, "order"));
    if (!order) return order.error();
    licence["purposes"] = boost::json::array{text_at(*order, "purpose")};
  }
  return put_schedule(making, text_at(making.body, "order"));
}

Result<void> amend_schedule(Making& making) { return put_schedule(making, text_at(making.body, "contract")); }

Result<void> say_what_was_delivered(Making& making) {
  const Arguments& arguments = making.arguments;
  if (arguments.has("content") == arguments.has("endpoint"))
    return error(Code::E_USAGE, "what was delivered is --content FILE, or is to be had at --endpoint TEXT");
  if (arguments.has("endpoint")) return {};
  auto size_bytes = file_bytes(arguments.text("content"));
  if (!size_bytes) return size_bytes.error();
  making.body["size_bytes"] = *size_bytes;
  return {};
}

constexpr Field kContract = {"CONTRACT", "", "ct-…", "contract", Form::kObject, kNeeded};
constexpr Field kSchedule = {
    "--milestone", "AMOUNT@DATE", "6000.00 (or 600000 minor units), delivered before DATE; all in order", "",
    Form::kTexts,  kNeeded};
// Deliveries and acceptances name them beside their operation.
constexpr Field kTheContract = {"CONTRACT", "", "ct-…", "/contract", Form::kObject, kNeeded};
constexpr Field kTheMilestone = {"--milestone", "N", "Default 1", "/milestone", Form::kNumber, "1"};

constexpr Field kReportFields[] = {
    {"FILE", "", "The body as JSON; @names stand for oids", "", Form::kBody, kNeeded}};
constexpr Field kSignFields[] = {
    {"ORDER", "", "or-…, accepted", "order", Form::kObject, kNeeded},
    {"--acts", "ACTS", "view, query, download, process, train, derive, redistribute, operate", "licence.acts",
     Form::kEnums, kNeeded},
    {"--to", "TIME", "Exclusive end of the licence", "licence.to", Form::kTime, kNeeded},
    kSchedule,
    {"--acceptance-days", "N", "1 to 90: then a delivery counts as accepted", "acceptance_days",
     Form::kNumber, kNeeded},
    {"--forum", "@ORG", "The arbitrator who rules on disputes", "forum", Form::kOrganisation, kNeeded},
    {"--text", "FILE", "Of the contract; its digest goes to the ledger", "text", Form::kFile, kNeeded},
    {"--purposes", "CODES", "Default: the order's", "licence.purposes", Form::kCodes},
    {"--territory", "CODES", "Regions of GB/T 2260; without, the whole country", "licence.territory",
     Form::kCodes},
    {"--modes", "MODES", "file (default), api, report, sandbox, tee, mpc, federated", "licence.modes",
     Form::kEnums, "file"},
    {"--from", "TIME", "The licence begins then (with the contract)", "licence.from", Form::kTime},
    {"--uses-max", "N", "Unlimited if not given", "licence.uses_max", Form::kNumber},
    {"--retention-days", "N",
     "Days after the licence ends in which the data must be deleted; if not given, they may be kept",
     "licence.retention_days", Form::kNumber},
    {"--cure-days", "N", "To deliver again after a rejection (10)", "cure_days", Form::kNumber},
};
constexpr Field kAmendFields[] = {kContract, kSchedule};
constexpr Field kTerminateFields[] = {kContract};
constexpr Field kStartFields[] = {
    kTheContract,
    {"--provider-process", "NAME", "The transfer in the seller's system", "provider_process", Form::kText,
     kNeeded},
    {"--consumer-process", "NAME", "The transfer in the buyer's system", "consumer_process", Form::kText,
     kNeeded},
    kTheMilestone,
    {"--mode", "MODE", "file (default), api, report, sandbox, tee, mpc, federated", "mode", Form::kText,
     "file"},
    {"--environment", "ENV", "plain (default), sandbox, tee, mpc, federated", "environment", Form::kText,
     "plain"},
};
constexpr Field kMilestoneFields[] = {kTheContract, kTheMilestone};
constexpr Field kCompleteFields[] = {
    kTheContract,
    kTheMilestone,
    {"--content", "FILE", "What was delivered; its digest goes to the ledger", "content", Form::kFile},
    {"--endpoint", "TEXT", "Or where it is to be had: a text, or file:PATH, by its digest", "endpoint",
     Form::kAddress},
    {"--rows", "N", "How many", "rows", Form::kNumber},
};
constexpr Field kJudgeFields[] = {
    kTheContract,
    kTheMilestone,
    {"--score-ppm", "N", "Up to 1,000,000", "score_ppm", Form::kNumber},
    {"--findings", "FILE", "Its digest goes to the ledger; a rejection has one", "/findings", Form::kFile},
};

constexpr RecordKind kTradeKinds[] = {
    {"contract", "Report a deal made off the exchange (17 CONTRACT)", 17, "", kCdoFirst, kReportFields,
     "contract.json", nullptr,
     "{\"report\": {\"seller\": \"@provider\", \"buyer\": \"@buyer\", \"product\": \"as-…\",\n"
     "\"signed_at\": \"2023-05-01T08:00:00+08:00\", \"currency\": \"CNY\", \"total_minor\": \"1000000\",\n"
     "\"milestones\": [{\"n\": 1, \"amount_minor\": \"1000000\", \"trigger\": \"delivery\"}], \"agreement\": "
     "\"ag-…\",\n"
     "\"follows_versions\": true, \"text\": {\"suite\": 1, \"digest\": \"…\"}}}\n"
     "The text is the paper: `circula digest make FILE`."},
    {"contract sign", "Make an accepted order a contract; seller, buyer and exchange sign (17 CONTRACT)", 17,
     "sign", kCdoFirst, kSignFields,
     "or-5t7r3n --acts process,derive --to 2024-06-01 --milestone 6000.00@2023-06-01 "
     "--milestone 4000.00@2023-07-01 --acceptance-days 5 --forum @arbitrator --text contract.pdf",
     &put_terms,
     "Begun as a draft by one of them: `circula draft contract sign …`, then each signs it in its own home."},
    {"contract amend", "Agree on other milestones; seller, buyer and exchange sign", 17, "amend", kCdoFirst,
     kAmendFields, "ct-4h8d2x --milestone 6000.00@2023-06-01 --milestone 4000.00@2023-09-01", &amend_schedule,
     "All milestones are written again; those with money held, delivered or settled as they are."},
    {"contract terminate", "End what is not delivered, both sides or the one that was failed", 17,
     "terminate", kCdoFirst, kTerminateFields, "ct-4h8d2x"},
    {"delivery start", "Begin to deliver, as the seller; the money must be held (20 DELIVERY)", 20, "start",
     kCdoOrFinance, kStartFields, "ct-4h8d2x --provider-process transfer-17 --consumer-process in-204"},
    {"delivery suspend", "Interrupt a delivery, as the seller", 20, "suspend", kCdoOrFinance,
     kMilestoneFields, "ct-4h8d2x --milestone 1"},
    {"delivery complete", "Say what was delivered, as the seller", 20, "complete", kCdoOrFinance,
     kCompleteFields, "ct-4h8d2x --content index.csv --rows 12000", &say_what_was_delivered},
    {"delivery acknowledge", "Say that it has come, as the buyer; no judgement", 20, "acknowledge",
     kCdoOrFinance, kMilestoneFields, "ct-4h8d2x"},
    {"delivery terminate", "Give a delivery up, as the seller: the money is free again", 20, "terminate",
     kCdoOrFinance, kMilestoneFields, "ct-4h8d2x --milestone 2"},
    {"acceptance accept", "Accept a delivery, as the buyer (22 ACCEPTANCE)", 22, "accept", kCdoOrFinance,
     kJudgeFields, "ct-4h8d2x --score-ppm 980000"},
    {"acceptance reject", "Reject a delivery, as the buyer; it may be delivered again", 22, "reject",
     kCdoOrFinance, kJudgeFields, "ct-4h8d2x --findings report.pdf"},
};

}  // namespace

KindGroup trade_kinds() { return {"Contracts and delivery", kTradeKinds}; }

}  // namespace circula::cli
