// The money that a record moves, or fixes as payable.
#include <algorithm>

#include "ledger/agreements/event.pb.h"
#include "ledger/agreements/income.pb.h"
#include "ledger/approvals/approval.pb.h"
#include "ledger/attestations/attestation.h"
#include "ledger/consequences/record_changes.h"
#include "ledger/disputes/dispute.pb.h"
#include "ledger/money/account.pb.h"
#include "ledger/pledges/pledge.pb.h"
#include "ledger/trade/bill.pb.h"
#include "ledger/trade/hold.pb.h"
#include "ledger/values/apportion.h"

namespace circula::ledger {
namespace {

using enum Consequence::Kind;
using std::to_string;

// A sale or refund changes the account of every payee, which would bury the signers' own.
void add_balances(RecordChanges& changes) {
  const bool is_of_sale = !changes.of<proto::EventState>().empty();
  for (const auto& [key, is_new, before, after] : changes.of<proto::AccountState>()) {
    const std::string kind = key_part(key, 1), place = key_part(key, 2);
    const std::string owner = place.substr(0, place.find('@'));
    if (kind == to_string(AccountKind::kBank) || before.balance_minor() == after.balance_minor() ||
        (is_of_sale && !changes.signers.contains(owner)))
      continue;
    changes.add(kMoney, "balance", key,
                {{"account", kind},
                 {"oid", owner},
                 {"exchange", place.substr(place.find('@') + 1)},
                 {"currency", key_part(key, 3)},
                 {"before_minor", to_string(before.balance_minor())},
                 {"after_minor", to_string(after.balance_minor())}});
  }
}

std::string title_text(const RecordChanges& changes, const std::string& bytes) {
  const ShortId id = short_id(bytes);
  return object_text(changes.now.exists(asset_key(id)) ? ObjectKind::kAsset : ObjectKind::kProduct, id);
}

void add_shares(RecordChanges& changes, const proto::EventState& sale) {
  for (const auto& [key, is_new, before, node] : changes.of<proto::EventNodeState>()) {
    if (!is_new) continue;
    std::map<std::pair<std::string, std::string>, std::int64_t> sums;  // by source of a royalty, or payee
    for (const proto::NodeLine& line : node.lines())
      sums[{line.royalty_product(), line.payee()}] += line.amount_minor();
    boost::json::array lines;
    for (const auto& [recipient, sum] : sums) {
      const auto& [source, payee] = recipient;
      if (sum == 0) continue;
      boost::json::object line{{"amount_minor", to_string(sum)}};
      line[payee.empty() ? "royalty_product" : "payee"] = payee.empty() ? title_text(changes, source) : payee;
      lines.push_back(std::move(line));
    }
    if (lines.empty()) continue;
    changes.add(kMoney, "shares", key,
                {{"product", title_text(changes, node.product())},
                 {"currency", sale.currency()},
                 {"lines", std::move(lines)}});
  }
}

void add_sales(RecordChanges& changes) {
  const bool is_of_dispute = !changes.of<proto::DisputeState>().empty();
  for (const auto& [key, is_new, before, after] : changes.of<proto::EventState>()) {
    if (is_new) add_shares(changes, after);
    if (is_of_dispute || after.refunded_minor() == before.refunded_minor()) continue;
    changes.add(kMoney, "refunds", key,
                {{"currency", after.currency()},
                 {"gross_minor", to_string(after.gross_minor())},
                 {"before_minor", to_string(before.refunded_minor())},
                 {"after_minor", to_string(after.refunded_minor())}});
  }
}

// A payee that has withdrawn its share owes it instead, so a refund can pay less than its amount.
void add_unpaid_claims(RecordChanges& changes) {
  if (changes.of<proto::EventState>().empty()) return;
  for (const auto& [key, is_new, before, after] : changes.of<proto::AccountState>()) {
    if (key_part(key, 1) != to_string(AccountKind::kDue) || after.balance_minor() <= before.balance_minor())
      continue;
    const std::string place = key_part(key, 2);
    changes.add(kMoney, "unpaid", key,
                {{"oid", place.substr(0, place.find('@'))},
                 {"currency", key_part(key, 3)},
                 {"amount_minor", to_string(after.balance_minor() - before.balance_minor())}});
  }
}

// The seller cannot read the buyer's balance. A record ends the holds of one contract at most.
void add_voided_holds(RecordChanges& changes) {
  auto holds = changes.of<proto::HoldState>();
  std::erase_if(holds, [](const auto& one) { return one.after.status() != proto::HOLD_STATUS_VOIDED; });
  if (holds.empty()) return;
  std::int64_t amount_minor = 0;
  for (const auto& hold : holds) amount_minor += hold.after.amount_minor();
  const proto::HoldState& first = holds.front().after;
  changes.add(
      kMoney, "returned", holds.front().key,
      {{"oid", first.buyer()}, {"currency", first.currency()}, {"amount_minor", to_string(amount_minor)}});
}

// A dispute that the record creates has no readers yet. Its amounts follow from the contract.
void add_decided_prices(RecordChanges& changes) {
  for (const auto& [key, is_new, before, after] : changes.of<proto::DisputeState>()) {
    if (after.status() != proto::DISPUTE_STATUS_AGREED && after.status() != proto::DISPUTE_STATUS_RULED)
      continue;
    changes.add(kMoney, "decided_price", is_new ? contract_key(short_id(after.contract())) : key,
                {{"currency", after.currency()},
                 {"buyer", after.buyer()},
                 {"before_minor", to_string(after.amount_minor())},
                 {"after_minor", to_string(after.price_minor())},
                 {"refund_minor", to_string(after.refunded_minor())}});
    const auto is_reply = [&claimant = after.claimant()](const auto& one) { return one.by() != claimant; };
    if (after.status() == proto::DISPUTE_STATUS_RULED && changes.now.time_s() < after.reply_by_s() &&
        std::ranges::none_of(after.submissions(), is_reply))
      changes.add(kUnusual, "unanswered", key,
                  {{"oid", after.claimant() == after.buyer() ? after.seller() : after.buyer()},
                   {"due_s", to_string(after.reply_by_s())}});
  }
}

void add_bills(RecordChanges& changes) {
  for (const auto& [key, is_new, before, after] : changes.of<proto::BillState>()) {
    if (after.priced_by() > proto::BILL_BASIS_BUYER_COUNT) continue;  // a decided price
    changes.add(kMoney, "bill", key,
                {{"currency", after.currency()},
                 {"month", after.metered().month()},
                 {"before_minor", to_string(before.amount_minor())},
                 {"after_minor", to_string(after.amount_minor())}});
  }
}

// Anybody can name itself as the lender in a dry run. It sees the private valuation only once the holder has signed
// this very pledge in the inbox.
SubjectKey valuation_source(const RecordChanges& changes, const proto::PledgeState& pledge) {
  SubjectKey key = approval_key(changes.record);
  const auto request = changes.now.read<proto::ApprovalState>(key).value_or(proto::ApprovalState());
  const auto is_holders = [&](const proto::ApprovalSigner& one) {
    return one.oid() == pledge.holder() && !one.signature().empty();
  };
  const auto is_party = [&](const proto::ApprovalSigner& one) {
    return one.oid() == pledge.holder() || one.oid() == pledge.lender() || one.oid() == pledge.registrar();
  };
  if (request.status() == proto::APPROVAL_STATUS_OPEN && std::ranges::any_of(request.signers(), is_holders) &&
      std::ranges::all_of(request.signers(), is_party))
    return key;
  return attested_key(proto::ATTESTATION_KIND_VALUATION,
                      client_scope(short_id(pledge.subject()), pledge.holder()));
}

void add_valuations(RecordChanges& changes) {
  for (const auto& [key, is_new, before, pledge] : changes.of<proto::PledgeState>()) {
    if (!is_new) continue;
    const proto::PledgeValuation& valuation = pledge.valuation();
    const auto share_minor =
        static_cast<std::int64_t>(static_cast<Wide>(valuation.value_minor()) * pledge.ppm() / kWholePpm);
    const bool exceeds = pledge.currency() == valuation.currency() && pledge.secured_minor() > share_minor;
    changes.add(exceeds ? kUnusual : kMoney, "valuation", valuation_source(changes, pledge),
                {{"currency", valuation.currency()},
                 {"issuer", valuation.issuer()},
                 {"value_minor", to_string(valuation.value_minor())},
                 {"share_minor", to_string(share_minor)},
                 {"exceeds", exceeds}});
  }
}

}  // namespace

void find_money(RecordChanges& changes) {
  add_bills(changes);
  add_decided_prices(changes);
  add_sales(changes);
  add_unpaid_claims(changes);
  add_voided_holds(changes);
  add_valuations(changes);
  add_balances(changes);
}

}  // namespace circula::ledger
