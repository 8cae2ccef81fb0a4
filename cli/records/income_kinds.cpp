// Records 26 AGREEMENT, 23 SETTLE, 24 REFUND and 28 PERIOD_CLOSE.
#include <fmt/core.h>

#include "cli/records/record_kind.h"
#include "client/nodes/subject_path.h"
#include "client/nodes/subjects.h"
#include "client/text/amount.h"
#include "client/text/language.h"
#include "ledger/agreements/agreement.pb.h"
#include "ledger/trade/bill.pb.h"

namespace circula::cli {
namespace {

// A version inherits confidentiality. Record version 1 works under all rules, so it is used where it suffices.
Result<void> complete_agreement(Names& names, RecordInput& record) {
  boost::json::value* registered = record.body.if_contains("register");
  if (registered == nullptr || !registered->is_object()) return {};
  boost::json::object& fields = registered->get_object();
  if (const std::uint64_t version = number_at(fields, "version");
      version > 1 && !fields.contains("confidential")) {
    const auto previous = read_subject<ledger::proto::AgreementVersionState>(
        names.client(),
        fmt::format("agreement/{}/{}", percent_encoded(text_at(fields, "agreement")), version - 1));
    if (previous && previous->terms().steps().empty()) fields["confidential"] = true;
  }
  if (fields.contains("confidential") || fields.contains("guarantee_period")) record.version = 2;
  return {};
}

std::string bill_subject_of(const boost::json::object& settlement) {
  return fmt::format("bill/{}/{}", text_at(settlement, "contract"), number_at(settlement, "milestone"));
}

// Otherwise, a mistyped amount would appear only as a missing signature.
void warn_of_reduced_settlement(Making& making) {
  const auto contract = read_subject<ledger::proto::ContractState>(
      making.names.client(), "contract/" + text_at(making.body, "contract"));
  const std::uint64_t number = number_at(making.body, "milestone");
  if (!contract || number == 0 || std::cmp_greater(number, contract->milestones_size())) return;
  const std::int64_t agreed = contract->milestones(static_cast<int>(number) - 1).amount_minor();
  const auto amount = amount_at(making.body, "amount_minor");
  if (!amount || *amount >= agreed || making.names.fields(bill_subject_of(making.body))) return;
  const std::string& currency = contract->currency();
  Terminal& terminal = making.shell.terminal();
  terminal.note(
      tr("{} The amount {} is less than the milestone's {}. Check --amount: a reduction requires the "
         "seller's signature, and the rest cannot be settled later.",
         terminal.attention(), amount_text(*amount, currency), amount_text(agreed, currency)));
}

Result<void> complete_settlement(Making& making) {
  if (making.body.contains("amount_minor")) {
    if (!making.shell.json()) warn_of_reduced_settlement(making);
    return {};
  }
  const auto bill =
      read_subject<ledger::proto::BillState>(making.names.client(), bill_subject_of(making.body));
  if (!bill && bill.error().code != Code::E_NOT_FOUND) return bill.error();
  if (!bill)
    return error(Code::E_USAGE,
                 "the amount is missing, and the milestone has no bill; use --amount 12000.00");
  making.body["amount_minor"] = bill->amount_minor();
  return {};
}

constexpr Field kAgreementFields[] = {
    {"FILE", "", "JSON file with the record body; an @alias can replace an oid", "", Form::kBody, kNeeded}};
constexpr Field kSettleFields[] = {
    {"CONTRACT", "", "Contract id (ct-…)", "contract", Form::kAnyObject, kNeeded},
    {"--amount-minor", "N",
     "Amount to settle, up to the milestone's amount (default: its bill, if it has one)", "amount_minor",
     Form::kNumber, kChecked},
    {"--accepted-at", "TIME", "Time of acceptance, which dates the revenue event (reported deals only)",
     "accepted_at", Form::kTime},
    {"--milestone", "N", "Milestone number (default: 1)", "milestone", Form::kNumber, "1"},
    {"--invoice", "FILE", "Invoice; the ledger stores only its digest", "invoice", Form::kFile, kNeeded},
};
constexpr Field kRefundFields[] = {
    {"EVENT", "", "Revenue event id (ev-…)", "event", Form::kAnyObject, kNeeded},
    {"--amount-minor", "N", "Amount of money", "amount_minor", Form::kNumber, kNeeded},
    {"--reason", "REASON", "Reason for the refund: agreed (default), ruling, recall or duplicate", "reason",
     Form::kText, "agreed"},
};
constexpr Field kCloseFields[] = {
    {"AGREEMENT", "", "Revenue agreement id (ag-…)", "agreement", Form::kAnyObject, kNeeded},
    {"--from", "DATE", "First day of the period", "from", Form::kTime, kNeeded},
    {"--through", "DAY", "Last day of the period", "to", Form::kTime, kNeeded},
};

constexpr RecordKind kIncomeKinds[] = {
    {"agreement", "Register or end a revenue agreement", 26, "", kCdoFirst, kAgreementFields,
     "agreement.json", nullptr,
     "From rules 3, \"register\" also accepts a Boolean \"confidential\" (default: as in the previous "
     "version). "
     "Guarantees require a \"guarantee_period\" of month, quarter or year. Example of FILE:\n"
     R"({"register": {"version": 1, "product": "as-…", "currency": "CNY",
  "terms": {"rounding": "largest_remainder", "steps": [
    {"split": {"payees": [{"party": "@a", "share_ppm": 1000000}]}}]}}})",
     &complete_agreement},
    {"settle", "Settle a milestone and share its revenue", 23, "", kFinanceFirst, kSettleFields,
     "ct-4h8d2x --amount 10000.00 --invoice invoice.pdf", &complete_settlement,
     "The exchange settles its own trades, using the acceptance time on the ledger. For a reported deal, "
     "both parties confirm that time with --accepted-at."},
    {"refund", "Refund all or part of a revenue event", 24, "", kFinanceFirst, kRefundFields,
     "ev-9p3v7c --amount 250.00 --reason agreed"},
    {"close", "Close a period and settle its guarantees", 28, "", kCdoFirst, kCloseFields,
     "ag-2n6t5w --from 2023-05-01 --through 2023-05-31"},
};

}  // namespace

KindGroup income_kinds() { return {"Share revenue", kIncomeKinds}; }

}  // namespace circula::cli
