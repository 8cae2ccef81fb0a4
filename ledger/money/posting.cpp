#include "ledger/money/posting.h"

#include <algorithm>
#include <deque>

#include "crypto/try.h"
#include "ledger/members/identity.h"
#include "ledger/members/suspension.h"
#include "ledger/money/frozen.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/apportion.h"

namespace circula::ledger {
namespace {

// Far above what all amounts of a market add up to, and far below what overflows.
constexpr std::int64_t kBalanceMax = 1'000 * kAmountMax;
static_assert(kBalanceMax / 1'000 == kAmountMax);

std::string bytes_of(const ShortId& id) { return std::string(id.text()); }

}  // namespace

Postings::Account& Postings::account(AccountKind kind, std::string_view oid) {
  const SubjectKey subject = key(kind, oid);
  const auto [place, fresh] = accounts_.try_emplace(subject);
  if (fresh) {
    place->second.oid = oid;
    place->second.kind = kind;
    place->second.state = execution_.read<proto::AccountState>(subject).value_or(proto::AccountState());
    place->second.before_minor = place->second.state.balance_minor();
  }
  return place->second;
}

std::int64_t Postings::balance(AccountKind kind, std::string_view oid) {
  return account(kind, oid).state.balance_minor();
}

void Postings::post(AccountKind kind, std::string_view oid, std::int64_t amount_minor,
                    const SubjectKey& counter) {
  if (amount_minor == 0) return;
  Account& account = this->account(kind, oid);
  std::int64_t after = 0;
  if (__builtin_add_overflow(account.state.balance_minor(), amount_minor, &after) || after > kBalanceMax) {
    overflowed_ = true;
    return;
  }
  assume(after >= 0 || kind == AccountKind::kBank, "every move looks at the balance first");
  account.state.set_balance_minor(after);
  proto::PostingLine& line = *account.effect.add_lines();
  line.set_amount_minor(amount_minor);
  line.set_counter(counter);
}

void Postings::bank_receives(std::int64_t amount_minor, const SubjectKey& counter) {
  post(AccountKind::kBank, venue_.exchange, amount_minor, counter);
}
void Postings::bank_pays(std::int64_t amount_minor, const SubjectKey& counter) {
  post(AccountKind::kBank, venue_.exchange, -amount_minor, counter);
}
void Postings::fund_receives(std::int64_t amount_minor, const SubjectKey& counter) {
  post(AccountKind::kFund, venue_.exchange, amount_minor, counter);
}

Result<void> Postings::check_not_frozen(std::string_view oid, const std::string& field) {
  const auto frozen = frozen_by(execution_, oid, venue_);
  if (!frozen) return {};
  return frozen_error(UserMessage("the account of {}", oid), frozen->reg_order(), frozen->regulator(), field);
}

Result<void> Postings::repay(const std::string& oid, const std::string& field) {
  CIRCULA_TRY(check_not_frozen(oid, field));
  const SubjectKey debts = key(AccountKind::kOwed, oid);
  const std::int64_t taken = take_what_is_there(oid, balance(AccountKind::kOwed, oid), debts);
  if (taken == 0)
    return error(Code::E_STATE,
                 UserMessage("{} has no debts at this exchange, or no money to repay them", oid), field);
  credit(oid, taken, debts);
  return {};
}

Result<void> Postings::take(std::string_view oid, std::int64_t amount_minor, const SubjectKey& counter,
                            const std::string& field, AccountKind from) {
  CIRCULA_TRY(check_not_frozen(oid, field));
  // Claims that more than one credit fills wait beside money: it is theirs.
  if (const std::int64_t owed = balance(AccountKind::kOwed, oid); owed > 0)
    return error(Code::E_CLAWBACK,
                 UserMessage("{} owes {} at this exchange", oid, amount_text(owed, venue_.currency)), field);
  const std::int64_t there = balance(from, oid);
  if (there < amount_minor) {
    return error(Code::E_FUNDS,
                 UserMessage("{} has {} available, but {} is required", oid,
                             amount_text(there, venue_.currency), amount_text(amount_minor, venue_.currency)),
                 field);
  }
  post(from, oid, -amount_minor, counter);
  return {};
}

Result<void> Postings::seize(const std::string& oid, std::int64_t amount_minor, const SubjectKey& counter,
                             const std::string& field) {
  std::int64_t taken = take_up_to(AccountKind::kAvailable, oid, amount_minor, counter);
  taken += take_up_to(AccountKind::kSuspense, oid, amount_minor - taken, counter);
  if (taken == amount_minor) return {};
  // The error omits the balance, because the custodian can read it.
  return error(Code::E_FUNDS,
               UserMessage("{} has less than {} available and in suspense", oid,
                           amount_text(amount_minor, venue_.currency)),
               field);
}

std::int64_t Postings::take_up_to(AccountKind kind, const std::string& oid, std::int64_t amount_minor,
                                  const SubjectKey& counter) {
  // A guarantee fund is its exchange's money.
  if (kind == AccountKind::kFund && execution_.rules().has(Feature::kFrozenReserves) &&
      frozen_by(execution_, oid, venue_))
    return 0;
  const std::int64_t taken = std::min(amount_minor, balance(kind, oid));
  post(kind, oid, -taken, counter);
  return taken;
}

std::int64_t Postings::take_what_is_there(const std::string& oid, std::int64_t amount_minor,
                                          const SubjectKey& counter) {
  if (frozen_by(execution_, oid, venue_)) return 0;  // it owes the rest
  const std::int64_t available = take_up_to(AccountKind::kAvailable, oid, amount_minor, counter);
  return available + take_up_to(AccountKind::kSuspense, oid, amount_minor - available, counter);
}

// Postings apply freezes themselves, because a guard can only refuse, and a freeze also diverts credits.
bool Postings::cannot_use(const std::string& oid) {
  const auto organisation = execution_.read<proto::OrgState>(org_key(oid));
  return !organisation || organisation->status() == proto::ORG_STATUS_EXITED ||
         frozen_by(execution_, oid, venue_);
}

void Postings::release_suspense(const std::string& oid, const SubjectKey& counter) {
  std::int64_t back = take_up_to(AccountKind::kSuspense, oid, balance(AccountKind::kSuspense, oid), counter);
  // What it came to owe meanwhile is paid out of what it had.
  if (balance(AccountKind::kOwed, oid) > 0)
    back += take_up_to(AccountKind::kAvailable, oid, balance(AccountKind::kAvailable, oid), counter);
  if (back > 0) credit(oid, back, counter);
}

// Fills the debtor's claims, oldest first; what is left of the amount.
std::int64_t Postings::pay_claims(const std::string& oid, std::int64_t amount_minor,
                                  const SubjectKey& counter,
                                  std::map<std::string, std::int64_t>& to_creditors) {
  Account& owed = account(AccountKind::kOwed, oid);
  while (amount_minor > 0 && !owed.state.claims().empty() && claim_payments_ < kClaimPaymentsMax) {
    ++claim_payments_;
    proto::Claim& claim = *owed.state.mutable_claims(0);
    const std::int64_t paid = std::min(amount_minor, claim.left_minor());
    const std::string creditor = claim.creditor();
    claim.set_left_minor(claim.left_minor() - paid);
    if (claim.left_minor() == 0) owed.state.mutable_claims()->DeleteSubrange(0, 1);
    amount_minor -= paid;
    credited_[oid].claims_minor += paid;
    if (creditor.empty()) {
      post(AccountKind::kOwed, oid, -paid, key(AccountKind::kFund, venue_.exchange));
      post(AccountKind::kFund, venue_.exchange, paid, counter);
      continue;
    }
    post(AccountKind::kOwed, oid, -paid, key(AccountKind::kDue, creditor));
    post(AccountKind::kDue, creditor, -paid, key(AccountKind::kOwed, oid));
    to_creditors[creditor] += paid;
  }
  return amount_minor;
}

void Postings::credit(const std::string& oid, std::int64_t amount_minor, const SubjectKey& counter) {
  struct Open {
    std::string receiver;
    std::int64_t amount_minor;
    SubjectKey from;
  };
  std::deque<Open> open = {{oid, amount_minor, counter}};
  while (!open.empty()) {
    const auto [receiver, amount, from] = open.front();
    open.pop_front();
    std::map<std::string, std::int64_t> to_creditors;
    // Under a freeze all of it waits; what is owed is paid when that is lifted.
    const std::int64_t rest =
        frozen_by(execution_, receiver, venue_) ? amount : pay_claims(receiver, amount, from, to_creditors);
    for (const auto& [creditor, paid] : to_creditors)
      open.push_back({creditor, paid, key(AccountKind::kOwed, receiver)});
    const bool waits = rest > 0 && cannot_use(receiver);
    post(waits ? AccountKind::kSuspense : AccountKind::kAvailable, receiver, rest, from);
    (waits ? credited_[receiver].suspense_minor : credited_[receiver].available_minor) += rest;
  }
}

Result<void> Postings::add_claim(const std::string& debtor, const std::string& creditor, const ShortId& cause,
                                 std::int64_t amount_minor) {
  if (amount_minor == 0) return {};
  Account& owed = account(AccountKind::kOwed, debtor);
  auto& claims = *owed.state.mutable_claims();
  const bool merges = execution_.rules().has(Feature::kMergedClaims);
  // Guarantees cost nothing to create, so they must not exhaust the balance that refunds need.
  if (merges && cause_ == proto::MONEY_CAUSE_PERIOD_CLOSE && owed.state.balance_minor() > kBalanceMax / 2)
    overflowed_ = true;
  const auto latest = std::ranges::find(claims.rbegin(), claims.rend(), creditor, &proto::Claim::creditor);
  if (merges && claims.size() >= kClaimsMax && latest != claims.rend()) {
    latest->set_left_minor(latest->left_minor() + amount_minor);
  } else if (claims.size() < std::max(claims_max_, merges ? kMergedClaimsMax : 0)) {
    proto::Claim& claim = *claims.Add();
    claim.set_creditor(creditor);
    claim.set_cause(bytes_of(cause));
    claim.set_left_minor(amount_minor);
  } else {
    return error(
        Code::E_LIMIT,
        merges ? UserMessage("{} has too many creditors; a claim must first be repaid or waived", debtor)
               : UserMessage("{} has reached the limit of {} unpaid refunds", debtor, claims_max_),
        "amount_minor");
  }
  const SubjectKey other =
      creditor.empty() ? key(AccountKind::kFund, venue_.exchange) : key(AccountKind::kDue, creditor);
  post(AccountKind::kOwed, debtor, amount_minor, other);
  if (!creditor.empty()) post(AccountKind::kDue, creditor, amount_minor, key(AccountKind::kOwed, debtor));
  return {};
}

Result<void> Postings::waive(const std::string& creditor, const std::string& debtor,
                             std::int64_t amount_minor, const SubjectKey& counter, const std::string& field) {
  // A claim is an asset, so the restrictions on spending apply.
  CIRCULA_TRY(take(creditor, 0, counter, field));
  auto& claims = *account(AccountKind::kOwed, debtor).state.mutable_claims();
  std::int64_t waived = 0;
  for (auto claim = claims.begin(); claim != claims.end();) {
    const std::int64_t part =
        claim->creditor() == creditor ? std::min(amount_minor - waived, claim->left_minor()) : 0;
    waived += part;
    claim->set_left_minor(claim->left_minor() - part);
    claim = claim->left_minor() == 0 ? claims.erase(claim) : claim + 1;
  }
  if (waived < amount_minor)
    return error(Code::E_AMOUNT,
                 UserMessage("{} owes {} only {} at this exchange", debtor, creditor,
                             amount_text(waived, venue_.currency)),
                 field);
  post(AccountKind::kOwed, debtor, -waived, counter);
  post(AccountKind::kDue, creditor, -waived, counter);
  return {};
}

Result<void> Postings::take_back(const std::string& oid, From from, std::int64_t amount_minor,
                                 const std::string& bank, const SubjectKey& counter) {
  // A bank has no claim against itself, so it would keep the frozen money and also pass it on.
  if (oid == bank && execution_.rules().has(Feature::kFrozenCorrections)) {
    CIRCULA_TRY(check_not_frozen(oid, "correct.deposit"));
  }
  std::int64_t taken =
      from == From::kFund ? take_up_to(AccountKind::kFund, venue_.exchange, amount_minor, counter) : 0;
  taken += take_what_is_there(oid, amount_minor - taken, counter);
  bank_pays(taken, counter);
  if (oid != bank) return add_claim(oid, bank, reference_, amount_minor - taken);
  // A shortfall would leave no claim, so the bank could keep money that is held or awaiting a payout.
  if (taken == amount_minor || !execution_.rules().has(Feature::kFrozenCorrections)) return {};
  return error(Code::E_FUNDS,
               UserMessage("the bank lacks {} to correct its own deposit; record a deposit first",
                           amount_text(amount_minor - taken, venue_.currency)),
               "correct.deposit");
}

Result<std::map<std::string, std::int64_t>> Postings::give_back(
    const std::map<std::string, std::int64_t>& debtors, const std::string& creditor, const SubjectKey& shown,
    const ShortId& cause, Fund fund) {
  const SubjectKey to = key(AccountKind::kAvailable, creditor);
  std::int64_t paid = 0;
  std::map<std::string, std::int64_t> missing;
  for (const auto& [debtor, amount_minor] : debtors) {
    if (debtor == creditor) continue;  // owes itself nothing
    // A beneficiary closes a period alone, which must not let money out of a suspended guarantor's account.
    const bool is_deferred = cause_ == proto::MONEY_CAUSE_PERIOD_CLOSE &&
                             execution_.rules().has(Feature::kGuarantorSafeguards) &&
                             is_suspended_at(execution_, debtor, venue_.exchange);
    const std::int64_t taken = is_deferred ? 0 : take_what_is_there(debtor, amount_minor, to);
    paid += taken;
    missing[debtor] = amount_minor - taken;
  }
  // The fund advances for one debtor after the other; the creditor's own claim stands before the fund's.
  for (const auto& [debtor, left] : missing) {
    const std::int64_t advanced =
        fund == Fund::kAdvances ? take_up_to(AccountKind::kFund, venue_.exchange, left, to) : 0;
    paid += advanced;
    if (auto added = add_claim(debtor, creditor, cause, left - advanced); !added) return added.error();
    if (auto added = add_claim(debtor, {}, cause, advanced); !added) return added.error();
  }
  // Only when everything is taken: what the creditor owes may go back to one of the debtors.
  if (paid > 0) credit(creditor, paid, shown);
  return missing;
}

Result<void> Postings::write(std::map<std::string, int>& open_items) {
  if (overflowed_) return error(Code::E_AMOUNT, "an account balance would overflow", "amount_minor");
  for (auto& [subject, account] : accounts_) {
    if (account.effect.lines().empty()) continue;
    if (account.state.balance_minor() < 0)
      return error(Code::E_FUNDS, UserMessage("the bank account of {} would be overdrawn; first record its "
                                              "incoming payments with `clearing received`",
                                              venue_.exchange));
    account.state.set_lines(account.state.lines() + static_cast<std::uint64_t>(account.effect.lines_size()));
    account.effect.set_cause(cause_);
    account.effect.set_reference(bytes_of(reference_));
    account.effect.set_balance_minor(account.state.balance_minor());
    execution_.change(subject, kEffectPosted, account.effect, account.state);
    if (account.kind == AccountKind::kBank || account.kind == AccountKind::kFund) continue;
    open_items[account.oid] +=
        static_cast<int>(account.state.balance_minor() > 0) - static_cast<int>(account.before_minor > 0);
  }
  return {};
}

Result<void> Postings::commit(std::map<std::string, int> open_items) {
  CIRCULA_TRY(write(open_items));
  adjust_open_items(execution_, open_items);
  return {};
}

}  // namespace circula::ledger
