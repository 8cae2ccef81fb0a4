#include "node/imports/payout_rows.h"

#include "ledger/money/funds.pb.h"
#include "ledger/values/amount_text.h"
#include "node/imports/cell_text.h"
#include "node/imports/transfer_reference.h"
#include "node/runtime/text_form.h"

namespace circula::node::imports {
namespace {

constexpr RecordVersion kPayoutRecord{29};
constexpr std::size_t kQuotesMax = 8;

struct Payout {
  ledger::SubjectKey key;
  std::string reference;
  proto::PayoutState state;
};

std::vector<Payout> existing_payouts(const Row& row, const std::vector<QuotedPayout>& quotes) {
  std::vector<Payout> found;
  for (const QuotedPayout& quote : quotes) {
    for (const std::string& key : row.listed(kKeysPrefix, quote.key_prefix)) {
      if (auto state = row.read<proto::PayoutState>(key))
        found.push_back({key, quote.reference, std::move(*state)});
    }
  }
  return found;
}

// The digest of the bank reference with which the payout is recorded as paid, or will be by another row of this request.
std::optional<std::string> debit_reference(const Row& row, const Payout& payout) {
  if (auto recorded = row.facts(std::string(kPaidPrefix) + payout.key)) return recorded;
  if (row.request.debits.count(payout.reference) != 1) return std::nullopt;
  const boost::json::object& debit = *row.request.debits.find(payout.reference)->second;
  const std::string reference = one_form(first_text(debit, "reference"));
  if (reference.empty() || first_text(debit, "amount") != row.raw_text("amount")) return std::nullopt;
  return text_digest(reference).digest();
}

// The bank's account has both movements of a returned payout, so the ledger needs both too, with the debit first.
void plan_result(Row& row, const Payout& payout, bool is_debit) {
  const auto paid_with = is_debit ? std::nullopt : debit_reference(row, payout);
  proto::DataDigest reference = text_digest(row.plan.label);
  const std::string own = reference.digest();
  if (paid_with == own) reference = text_digest(row.plan.label + kReturnSuffix);
  const std::string fact = std::string(is_debit ? kPaidPrefix : kReturnedPrefix) + payout.key;
  row.plan.keys.push_back({kPayoutCell, fact});
  const auto recorded = row.facts(fact);
  if (recorded == reference.digest() || recorded == own) return;
  if (recorded || payout.state.status() == proto::PAYOUT_STATUS_RETURNED)
    return row.report("reference", "payout_ended", row.plan.label, ledger::shown_key(payout.key));
  if (!row.has_feature(ledger::Feature::kLateReturns)) return row.wait("individually");
  if (!is_debit && !paid_with) return row.wait("unpaid");

  proto::Payout body;
  const auto fill = [&](auto& result) {
    result.set_payout(std::string(ledger::first_id_in(payout.key).text()));
    *result.mutable_bank_reference() = reference;
  };
  is_debit ? fill(*body.mutable_paid()) : fill(*body.mutable_returned());
  row.send(is_debit ? "paid" : "returned", row.request.caller, kPayoutRecord, body).usages = {"finance"};
}

}  // namespace

void survey_payout(PlanRequest& request, const boost::json::object& cells) {
  if (first_text(cells, kFlowCell) != "debit") return;
  const auto quotes = quoted_payouts(first_text(cells, kPayoutCell));
  if (quotes.size() > kQuotesMax) return;
  for (const QuotedPayout& quote : quotes) request.debits.emplace(quote.reference, &cells);
}

bool plan_payout(Row& row) {
  const std::string text = row.raw_text(kPayoutCell), flow = row.raw_text(kFlowCell);
  const auto quotes = quoted_payouts(text);
  const auto payouts = quotes.size() > kQuotesMax ? std::vector<Payout>() : existing_payouts(row, quotes);
  if (payouts.size() > 1 || quotes.size() > kQuotesMax) {
    row.report("", "several_payouts", text);
    return true;
  }
  if (payouts.empty() && flow.empty()) {
    if (!quotes.empty()) row.note({"", "no_payout", quotes.front().reference});
    return false;
  }
  if (payouts.empty() ||
      row.text("exchange", payouts.front().state.exchange()) != payouts.front().state.exchange()) {
    row.report("", "unknown_payout", quotes.empty() ? text : quotes.front().reference);
    return true;
  }
  const Payout& payout = payouts.front();
  row.identify(ledger::ObjectKind::kPayout, ledger::first_id_in(payout.key));
  row.plan.keys.clear();  // its debit and its return are separate rows
  row.plan.exchange = payout.state.exchange();
  const std::string currency = row.text("currency", row.request.kind.find("currency")->otherwise);
  const auto amount = row.require("amount") ? row.amount("amount", currency) : std::nullopt;
  if (flow == "unclear") {
    row.report("", "unclear_payout", "", ledger::shown_key(payout.key));
  } else if (amount && (*amount != payout.state.amount_minor() || currency != payout.state.currency())) {
    row.report("amount", "payout_amount", ledger::amount_text(*amount, currency),
               ledger::amount_text(payout.state.amount_minor(), payout.state.currency()));
  } else if (row.require("reference")) {
    plan_result(row, payout, flow == "debit");
  }
  return true;
}

}  // namespace circula::node::imports
