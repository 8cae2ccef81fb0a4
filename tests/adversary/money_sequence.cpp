#include "tests/adversary/money_sequence.h"

#include <fmt/core.h>
#include <stdexcept>
#include <utility>

#include "ledger/money/position.h"
#include "tests/ledger/clearing_records.h"
#include "tests/ledger/dispute_records.h"
#include "tests/ledger/duty_records.h"
#include "tests/ledger/identity_records.h"
#include "tests/ledger/trade_model.h"
#include "tests/ledger/usage_records.h"

namespace circula::ledger::testing {
namespace {

constexpr model::Minor kMonthBudget = 2'000, kClearingLimit = 4'000;
const std::array<std::string, 2> kModelExchanges = {"exchange", "exchange-2"};
const std::array<std::string, 3> kModelPayees = {"provider", "vendor-b", "broker"};
const std::vector<model::Minor> kModelShares = {570'000, 300'001, 129'999};
// The guest is a member of the second exchange, and buys at the first.
const std::array<std::string, 5> kModelMembers = {"provider", "vendor-b", "broker", "buyer", "guest"};

// Changes the body of a prepared record.
template <class Body>
RecordSpec with_body(RecordSpec record, const std::function<void(Body&)>& change) {
  Body body = parse_canonical<Body>(record.body).value();
  change(body);
  record.body = serialise_canonical(body);
  return record;
}

}  // namespace

MoneySequence::MoneySequence(TradeChain& chain, Seen& seen) : chain_(chain), seen_(seen) {
  (void)chain.organisation_entry("guest", test_oid(77), {}, {});
  proto::Org guest = registration(chain, "guest", oid("guest"));
  guest.mutable_register_()->set_kinds(0, proto::ORG_KIND_BUYER);
  chain.must(spec("exchange-2", kOrg, guest));
  chain.must(spec("guest", kKey, addition(chain, "guest.finance", oid("guest"), proto::KEY_USAGE_FINANCE)));
  for (const std::string& exchange : kModelExchanges)
    chain.must(spec(exchange, kRecordClearing, clearing_join_body(kClearingLimit), {"bank"}));
  SplitStep split;
  for (std::size_t at = 0; at < kModelPayees.size(); ++at)
    split.payees.push_back(part(oid(kModelPayees[at]), kModelShares[at]));
  RevenueAgreement terms = all_to(oid("provider"));
  terms.steps = {split};
  const OnSale sale = metered_sale(chain, terms, tariff_with({{100, 0}, {1000, 1'500'000}, {0, 700'000}}));
  product_ = sale.product;
  for (const char* buyer : {"buyer", "buyer", "guest"}) {
    const ShortId order = chain.made_by(chain.order_spec(buyer, sale.listing, kMonthBudget, 1, 1, kDay));
    chain.must(chain.order_accept_spec("provider", order));
    proto::Contract body = chain.sign_body(order, {kMonthBudget});
    make_monthly(*body.mutable_sign(), chain.now_s());
    body.mutable_sign()->mutable_licence()->set_to_s(chain.now_s() + 300 * kDay);
    deals_.push_back({chain.made_by(chain.sign_spec(body, "provider", buyer)), buyer});
  }
  chain.fund("buyer", books_[0].available["buyer"] = 2 * kMonthBudget);
  chain.feed_guarantee_fund(books_[0].fund = 150);
  deposited_ = books_[0].bank = books_[0].available["buyer"] + books_[0].fund;
  began_s_ = month_around(chain.now_s()).to;
  chain.set_time_ms(ledger_ms(began_s_));
}

void MoneySequence::run(std::uint64_t seed, int records) {
  using Self = MoneySequence;
  static constexpr std::array<void (Self::*)(), 12> kMoves = {
      &Self::deposit,       &Self::order_payout, &Self::finish_payout, &Self::leave,
      &Self::toggle_freeze, &Self::wait,         &Self::move,          &Self::cut,
      &Self::report_cycle,  &Self::open_dispute, &Self::refund,        &Self::waive};
  draw_ = Draw(seed);
  trace_ = fmt::format("seed {}:", seed);
  while (records_ < records) {
    const int before = records_;
    if (draw_.one_in(2)) {
      draw_.one_in(6) ? end_dispute() : advance_deal();
    } else {
      (this->*draw_.of(kMoves))();
    }
    if (records_ != before) compare();
  }
}

bool MoneySequence::attempt(const std::string& name, bool is_valid, const RecordSpec& record) {
  if (!is_valid && !draw_.one_in(6)) return false;
  Error outcome;
  created_ = ShortId::from(chain_.submit_for_id(record, &outcome).view().first(ShortId::kSize));
  ++records_;
  trace_ +=
      fmt::format("\n  {} by {}: {} {}", name, record.author, ledger::name(outcome.code), outcome.detail);
  if (is_valid != (outcome.code == Code::E_OK)) throw std::runtime_error(trace_ + "\nunexpected outcome");
  ++seen_[is_valid ? name : std::string(ledger::name(outcome.code))];
  return is_valid;
}

void MoneySequence::compare() {
  const auto same = [&](std::string_view what, const std::string& name, Minor found, Minor expected) {
    if (found != expected)
      throw std::runtime_error(
          fmt::format("{}\n{} of {} is {}, not {}", trace_, what, name, found, expected));
  };
  Minor total = 0, held = 0;
  for (std::size_t at = 0; at < books_.size(); ++at) {
    model::Books& books = books_[at];
    const std::string& exchange = kModelExchanges[at];
    const auto account = [&](AccountKind kind, const std::string& name, Minor expected) {
      same(to_string(kind), name, chain_.balance(kind, name, exchange), expected);
    };
    for (const std::string& name : kModelMembers) {
      account(AccountKind::kAvailable, name, books.available[name]);
      account(AccountKind::kSuspense, name, books.suspense[name]);
      account(AccountKind::kOwed, name, books.owed(name));
      account(AccountKind::kDue, name, books.owed({}, name));
    }
    account(AccountKind::kBank, exchange, books.bank);
    account(AccountKind::kFund, exchange, books.fund);
    const auto position = chain_.read<proto::PositionState>(position_key(oid(exchange), "CNY")).value();
    same("position", exchange, position.position_minor(), books.position);
    same("receivable", exchange, position.receivable_minor(), books.receivable);
    same("payable", exchange, payable_minor(position), books.payable);
    same("payouts", exchange, position.pending_payouts_minor(), books.in_transit);
    same("imbalance", exchange, books.imbalance(), 0);
    same("overdraft", exchange, std::min<Minor>(books.cash(), 0), 0);
    total += books.bank + books.position + books.receivable - books.payable;
  }
  for (const Deal& deal : deals_) {
    const auto hold = chain_.read<proto::HoldState>(hold_key(deal.id, 1));
    if (hold && hold->status() == proto::HOLD_STATUS_LIVE) held += hold->amount_minor();
  }
  same("the sum", "holds", held, books_[0].held);
  same("the sum", "all money", total, deposited_);
}

// Often the limit itself, or just beyond it.
model::Minor MoneySequence::around(Minor limit) {
  return draw_.one_in(2) ? std::max<Minor>(limit + (draw_.one_in(4) ? 1 : 0), 1)
                         : draw_.between(1, limit + 1);
}

// --- accounts and members

bool MoneySequence::can_spend(const std::string& name, std::size_t at, Minor amount) {
  return is_member(name) && !now_.frozen.contains(name) && books_[at].owed(name) == 0 &&
         books_[at].available[name] >= amount;
}

void MoneySequence::deposit() {
  const std::string name = draw_.one_in(2) ? "guest" : draw_.of(kModelMembers);
  if (!is_member(name)) return;
  const std::size_t at = name == "guest" ? 1 : any_exchange();
  const Minor amount = around(kMonthBudget);
  proto::FundsIn body = chain_.funds_body(name, amount);
  body.set_exchange(oid(kModelExchanges[at]));
  attempt("deposit", true, spec("bank.finance", kFundsIn, body));
  deposited_ += amount;
  books_[at].bank += amount;
  books_[at].credit(name, amount, now_);
}

void MoneySequence::order_payout() {
  const std::string& name = draw_.one_in(2) ? draw_.of(kModelPayees) : draw_.of(kModelMembers);
  const std::size_t at = any_exchange();
  if (is_member(name)) pay_out(name, at, around(books_[at].available[name]));
}

void MoneySequence::pay_out(const std::string& name, std::size_t at, Minor amount) {
  const bool awaits_cut = name == "guest" && at == 0 && has_guest_moved_in_ &&
                          books_[0].position > books_[0].available[name] - amount;
  const RecordSpec record = with_body<proto::Payout>(chain_.payout_spec(name, amount), [&](auto& body) {
    body.mutable_order()->set_exchange(oid(kModelExchanges[at]));
  });
  if (!attempt("payout", can_spend(name, at, amount) && amount <= books_[at].cash() && !awaits_cut, record))
    return;
  books_[at].available[name] -= amount;
  books_[at].in_transit += amount;
  payouts_.push_back({created_, name, at, amount});
}

void MoneySequence::finish_payout() {
  if (!payouts_.empty()) finish_payout(0, !draw_.one_in(4));
}

void MoneySequence::finish_payout(std::size_t index, bool is_paid) {
  const Payout payout = payouts_[index];
  const std::string reference = fmt::format("out {}", records_);
  attempt(is_paid ? "payout paid" : "payout returned", true,
          is_paid ? chain_.paid_spec(payout.id, reference) : chain_.returned_spec(payout.id, reference));
  payouts_.erase(payouts_.begin() + static_cast<std::ptrdiff_t>(index));
  books_[payout.at].in_transit -= payout.amount;
  if (!is_paid) return books_[payout.at].credit(payout.payee, payout.amount, now_);
  books_[payout.at].bank -= payout.amount;
  deposited_ -= payout.amount;
}

// A buyer whose deals have ended withdraws its money, and exits.
void MoneySequence::leave() {
  const std::string name = draw_.of(deals_).buyer;
  if (!is_member(name) || now_.frozen.contains(name)) return;
  bool is_free = std::ranges::none_of(
      deals_, [&](const Deal& deal) { return deal.buyer == name && deal.stage < Stage::kSettled; });
  for (std::size_t at = 0; is_free && at < books_.size(); ++at) {
    if (books_[at].available[name] > 0) pay_out(name, at, books_[at].available[name]);
    compare();
    if (!payouts_.empty()) finish_payout(payouts_.size() - 1, true);
    compare();
    is_free = books_[at].available[name] + books_[at].owed({}, name) == 0;
  }
  if (attempt("exit", is_free && std::ranges::count(payouts_, name, &Payout::payee) == 0,
              spec(name, kOrg, exit_of(oid(name)), {"exchange-2"})))
    now_.exited.insert(name);
}

void MoneySequence::toggle_freeze() {
  if (now_.frozen.empty() || draw_.one_in(4)) {
    const std::string name = draw_.one_in(6) ? "product" : draw_.of(kModelMembers);
    if (!is_member(name) || !now_.frozen.insert(name).second) return;
    attempt("freeze " + name, true, plain_freeze_spec(name == "product" ? id_text(product_) : oid(name)));
    freezes_[name] = created_;
    return;
  }
  const std::string name = now_.frozen.extract(now_.frozen.begin()).value();
  attempt("lift " + name, true, lifting_spec(freezes_[name]));
  for (model::Books& books : books_)
    books.credit(name, std::exchange(books.available[name], 0) + std::exchange(books.suspense[name], 0),
                 now_);
}

// The sequence ends before the licences and the holds.
void MoneySequence::wait() {
  const std::int64_t days = draw_.one_in(4) ? draw_.between(25, 120) : draw_.between(1, 8);
  if (chain_.now_s() + days * kDay > began_s_ + 200 * kDay) return;
  for (std::int64_t left = days; left > 0; left -= 30) {
    chain_.advance_ms(ledger_ms(std::min<std::int64_t>(left, 30) * kDay));
    chain_.execute({});
    compare();
  }
  trace_ += fmt::format("\n  {} days pass", days);
  for (Deal& deal : deals_) {
    if (deal.stage == Stage::kBilled && deal.accepted_s <= chain_.now_s()) deal.stage = Stage::kAccepted;
  }
}

// --- clearing

bool MoneySequence::can_move(std::size_t from, Minor amount) const {
  model::Books source = books_[from];
  source.position -= amount;
  const Minor raised = books_[1 - from].position + amount;
  const auto is_late = [&](const Cycle& cycle) {
    return (cycle.debtor == from || raised > 0) && !cycle.is_paid && cycle.due_s <= chain_.now_s();
  };
  return source.cash() >= 0 && std::ranges::none_of(cycles_, is_late) &&
         (raised <= 0 || raised + books_[1 - from].receivable <= kClearingLimit);
}

void MoneySequence::move() {
  const std::string& name = draw_.of(kModelMembers);
  const std::size_t from = any_exchange();
  move(name, from, around(books_[from].available[name]));
}

void MoneySequence::move(const std::string& name, std::size_t from, Minor amount) {
  const auto body = clearing_move_body(oid(kModelExchanges[from]), oid(kModelExchanges[1 - from]), amount);
  if (!attempt("move", can_spend(name, from, amount) && can_move(from, amount),
               spec(name + ".finance", kRecordClearing, body)))
    return;
  books_[from].available[name] -= amount;
  if (name == "guest" && from == 1) has_guest_moved_in_ = true;
  books_[from].position -= amount;
  books_[1 - from].position += amount;
  books_[1 - from].credit(name, amount, now_);
}

void MoneySequence::cut() {
  const std::size_t debtor = books_[0].position < 0 ? 0 : 1;
  const Minor amount = -books_[debtor].position;
  if (!attempt("cut", amount > 0 && chain_.now_s() >= next_cut_s_,
               spec("exchange", kRecordClearing, clearing_cut_body())))
    return;
  next_cut_s_ = TradeModel::working_days_after(chain_.now_s(), 1) - kDay;
  cycles_.push_back({created_, debtor, amount, TradeModel::working_days_after(chain_.now_s(), 2)});
  books_[0].position = books_[1].position = 0;
  has_guest_moved_in_ = false;
  books_[debtor].payable += amount;
  books_[1 - debtor].receivable += amount;
}

void MoneySequence::report_cycle() {
  if (cycles_.empty()) return;
  Cycle& cycle = draw_.of(cycles_);
  const bool pays = draw_.one_in(2);
  bool& is_done = pays ? cycle.is_paid : cycle.is_received;
  proto::CyclePayment payment;
  payment.set_from(oid(kModelExchanges[cycle.debtor]));
  payment.set_amount_minor(cycle.amount);
  const auto body = (pays ? clearing_paid_body : clearing_received_body)(cycle.id, payment,
                                                                         fmt::format("cycle {}", records_));
  if (!attempt(pays ? "cycle paid" : "cycle received", !is_done, spec("bank.finance", kRecordClearing, body)))
    return;
  is_done = true;
  model::Books& books = books_[pays ? cycle.debtor : 1 - cycle.debtor];
  (pays ? books.payable : books.receivable) -= cycle.amount;
  books.bank += pays ? -cycle.amount : cycle.amount;
}

// --- metering

bool MoneySequence::can_bill(const Deal& deal, Minor amount) const {
  return amount > 0 || !(is_stayed(deal) || is_product_frozen());
}

void MoneySequence::set_bill(Deal& deal, Minor amount) {
  deal.bill = amount;
  if (amount > 0) return;
  ++seen_["bill of 0"];
  deal.stage = Stage::kClosed;
  books_[0].held -= kMonthBudget;
  books_[0].credit(deal.buyer, kMonthBudget, now_);
}

void MoneySequence::advance_deal() {
  Deal& deal = draw_.of(deals_);
  if (deal.stage == Stage::kSigned) {
    const Minor missing = kMonthBudget - books_[0].available[deal.buyer];
    if (missing > 0 && !draw_.one_in(4)) return move(deal.buyer, 1, missing);
    const RecordSpec record = with_body<proto::Hold>(
        chain_.hold_spec(deal.buyer, deal.id, 1, kMonthBudget),
        [&](auto& body) { body.mutable_place()->set_expires_s(began_s_ + 300 * kDay); });
    if (!attempt("hold", can_spend(deal.buyer, 0, kMonthBudget) && !is_product_frozen(), record)) return;
    deal.stage = Stage::kFunded;
    books_[0].available[deal.buyer] -= kMonthBudget;
    books_[0].held += kMonthBudget;
  } else if (deal.stage == Stage::kFunded) {
    if (attempt("running total",
                !is_product_frozen() && !now_.frozen.contains(deal.buyer) && books_[0].owed(deal.buyer) == 0,
                count_spec("provider", deal.id, 1, 7)))
      deal.stage = Stage::kCounting;
  } else if (deal.stage == Stage::kCounting) {
    deal.calls = draw_.one_in(8) ? draw_.between(99, 102) : draw_.below(2'300);
    const Minor price = model::price_of_calls(deal.calls, kMonthBudget);
    if (!attempt("seller's count", can_bill(deal, price),
                 count_spec("provider", deal.id, 1, static_cast<std::uint64_t>(deal.calls), true)))
      return;
    deal.stage = Stage::kBilled;
    deal.accepted_s = chain_.now_s() + 7 * kDay;
    set_bill(deal, price);
  } else if ((deal.stage == Stage::kBilled) != draw_.one_in(8)) {
    count_as_buyer(deal);
  } else {
    settle(deal);
  }
}

void MoneySequence::count_as_buyer(Deal& deal) {
  const Minor calls = std::max<Minor>(deal.calls - draw_.between(-2, deal.calls / 100 + 3), 0);
  const Minor price = model::price_of_calls(calls, kMonthBudget);
  const bool is_billed = calls < deal.calls && 100 * calls >= 99 * deal.calls;
  if (!attempt("buyer's count", deal.stage == Stage::kBilled && (!is_billed || can_bill(deal, price)),
               count_spec(deal.buyer, deal.id, 1, static_cast<std::uint64_t>(calls), true)))
    return;
  deal.stage = Stage::kAccepted;
  deal.accepted_s = chain_.now_s();
  if (is_billed) set_bill(deal, price);
  if (price >= deal.bill || !deal.claimant.empty()) return;
  ++seen_["dispute over counts"];
  start_dispute(deal, deal.buyer);
}

void MoneySequence::settle(Deal& deal) {
  const Minor amount = deal.bill + (draw_.one_in(8) ? draw_.between(-1, 1) : 0);
  const bool is_valid = deal.stage == Stage::kAccepted && amount == deal.bill &&
                        !now_.frozen.contains(deal.buyer) && !is_stayed(deal) && !is_product_frozen();
  if (!attempt(deal.claimant.empty() ? "settle" : "settle after a silent forum", is_valid,
               chain_.exchange_settle_spec("exchange", deal.id, 1, amount)))
    return;
  deal.stage = Stage::kSettled;
  deal.event = created_;
  deal.shares = model::divide(amount, kModelShares);
  for (std::size_t at = 0; at < kModelPayees.size(); ++at)
    books_[0].credit(kModelPayees[at], deal.shares[at], now_);
  books_[0].held -= kMonthBudget;
  books_[0].credit(deal.buyer, kMonthBudget - amount, now_);
}

// --- refunds and disputes

model::Minor MoneySequence::disputable(const Deal& deal) {
  return deal.is_held() ? kMonthBudget : std::accumulate(deal.shares.begin(), deal.shares.end(), Minor{0});
}

bool MoneySequence::is_stayed(const Deal& deal) const {
  return !deal.claimant.empty() && chain_.now_s() < TradeModel::working_days_after(deal.opened_s, 80);
}

// The fund advances money for the payees in the order of their codes.
void MoneySequence::reverse(Deal& deal, Minor amount, bool fund_advances) {
  if (amount == 0) return;
  const std::vector<Minor> parts = model::divide(amount, deal.shares);
  std::array<std::size_t, 3> order = {0, 1, 2};
  std::ranges::sort(order, {}, [&](std::size_t at) { return oid(kModelPayees[at]); });
  for (const std::size_t at : order) {
    deal.shares[at] -= parts[at];
    books_[0].refund(kModelPayees[at], deal.buyer, parts[at], fund_advances, now_);
  }
  if (!is_member(deal.buyer)) ++seen_["refund to a former member"];
}

void MoneySequence::refund() {
  Deal& deal = draw_.of(deals_);
  if (deal.stage != Stage::kSettled) return;
  const Minor amount = around(disputable(deal));
  RecordSpec record = chain_.exchange_refund_spec("provider", deal.event, amount);
  const bool is_approved = amount % 4 != 0;
  if (is_approved) record.signers.emplace_back("regulator");
  if (attempt("refund", amount <= disputable(deal) && !is_stayed(deal), record))
    reverse(deal, amount, is_approved);
}

void MoneySequence::start_dispute(Deal& deal, const std::string& claimant) {
  deal.dispute = created_;
  deal.claimant = claimant;
  deal.opened_s = chain_.now_s();
  deal.have_disputed.insert(claimant);
}

void MoneySequence::open_dispute() {
  Deal& deal = draw_.of(deals_);
  const std::string side = draw_.one_in(4) ? "provider" : deal.buyer;
  const bool is_late = deal.stage >= Stage::kAccepted && chain_.now_s() > deal.accepted_s + 30 * kDay;
  const bool is_valid = is_member(side) && disputable(deal) > 0 && deal.claimant.empty() &&
                        (deal.stage == Stage::kCounting || !deal.have_disputed.contains(side)) && !is_late;
  if (attempt("dispute", is_valid, spec(side, kRecordDispute, dispute_open_body(deal.id, 1, 0))))
    start_dispute(deal, side);
}

void MoneySequence::end_dispute() {
  Deal& deal = draw_.of(deals_);
  const bool is_open = !deal.claimant.empty();
  if (is_open && draw_.one_in(6)) {
    if (attempt("withdrawal", is_member(deal.buyer),
                spec(deal.claimant, kRecordDispute, dispute_withdraw_body(deal.dispute),
                     {deal.claimant == deal.buyer ? "provider" : deal.buyer})))
      deal.claimant.clear();
    return;
  }
  const Minor most = disputable(deal), price = draw_.one_in(6) ? 0 : around(most);
  const std::string when = deal.is_held() ? " before settlement" : " after settlement";
  const bool is_allowed = price <= (deal.stage == Stage::kFunded ? 0 : most);
  if (draw_.one_in(5)) {
    const bool evades_freeze =
        deal.stage == Stage::kAccepted && price < deal.bill && now_.frozen.contains("provider");
    const bool is_valid = is_allowed && !evades_freeze && (is_open || most > 0) && is_member(deal.buyer) &&
                          !(deal.is_held() && is_product_frozen());
    if (!attempt("agreement" + when, is_valid,
                 spec("provider", kRecordDispute, dispute_agree_body(deal.id, 1, price),
                      {deal.buyer, "exchange"})))
      return;
  } else {
    if (!attempt("ruling" + when, is_allowed && is_open,
                 spec("arbitrator", kRecordDispute, dispute_rule_body(deal.dispute, price))))
      return;
    if (most > 0) deal.have_disputed = {"provider", deal.buyer};
  }
  deal.claimant.clear();
  if (!deal.is_held()) return reverse(deal, most - price, false);
  if (std::exchange(deal.stage, Stage::kAccepted) != Stage::kAccepted) deal.accepted_s = chain_.now_s();
  set_bill(deal, price);
}

void MoneySequence::waive() {
  const std::string &creditor = draw_.of(deals_).buyer, &debtor = draw_.of(kModelPayees);
  const Minor claim = books_[0].owed(debtor, creditor);
  Minor amount = around(claim);
  if (!attempt("waiver", amount <= claim && can_spend(creditor, 0, 0),
               spec(creditor, kRecordDispute, dispute_waive_body(oid(debtor), oid("exchange"), amount))))
    return;
  for (model::Books::Debt& debt : books_[0].debts[debtor]) {
    if (debt.creditor == creditor) amount -= model::Books::take(debt.amount, amount);
  }
}

}  // namespace circula::ledger::testing
