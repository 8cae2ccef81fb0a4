#include "ledger/trade/settlement_exchange.h"

#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/assets/certificate.h"
#include "ledger/members/identity.h"
#include "ledger/state/parameters.h"
#include "ledger/trade/bill.h"
#include "ledger/trade/hold.h"
#include "ledger/trade/licence.h"
#include "ledger/trade/side_checks.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/calendar.h"
#include "ledger/values/certificate_number.h"

namespace circula::ledger {
namespace {

constexpr std::uint32_t kExchangeWorkingDays = 3;

// The exchange can always settle. The seller can settle a purchase, and any other contract once the exchange is late.
Result<void> check_signature(Execution& execution, const LiveContract& live,
                             const proto::MilestoneState& milestone) {
  const proto::ContractState& contract = live.state;
  const std::string exchange = exchange_of(execution, contract);
  const bool by_seller =
      execution.author_oid() == contract.seller() && !execution.has_signed(exchange, kFinance);
  if (!by_seller) return execution.require(exchange, kFinance, "contract");
  CIRCULA_TRY(execution.require(contract.seller(), kBusiness, "contract"));
  if (milestone.status() != proto::CONTRACT_STATUS_ACCEPTED) return {};  // said below, as to everybody
  const std::int64_t from_s = settlement_deadline(execution, milestone.accepted_at_s());
  if (live.is_purchase() || execution.time_s() >= from_s) return {};
  return error(Code::E_POLICY,
               UserMessage("only exchange {} can settle now; the seller can settle from {}", exchange,
                           format_time(from_s)),
               "contract");
}

Result<void> check_state(Execution& execution, const proto::Settle& body,
                         const proto::ContractState& contract, const proto::MilestoneState& milestone) {
  if (milestone.status() == proto::CONTRACT_STATUS_SETTLED)
    return error(Code::E_SETTLED, "the milestone is already settled", "milestone");
  if (milestone.status() == proto::CONTRACT_STATUS_CLOSED)
    return error(Code::E_SETTLED,
                 contract.total_minor() == 0 ? "the contract is free of charge, so there is nothing to pay"
                                             : "the milestone's bill is 0, so there is nothing to pay",
                 "milestone");
  if (milestone.status() != proto::CONTRACT_STATUS_ACCEPTED)
    return error(Code::E_NOT_ACCEPTED, "the milestone has not been accepted", "milestone");
  if (body.accepted_at_s() != 0)
    return error(Code::E_FORMAT, "omit the acceptance time, which the ledger has already recorded",
                 "accepted_at_s");
  if (const auto bill = bill_of(execution, short_id(body.contract()), body.milestone())) {
    if (body.amount_minor() == bill->amount_minor()) return {};
    return error(Code::E_AMOUNT,
                 UserMessage("the amount must equal the milestone's bill, {}",
                             amount_text(bill->amount_minor(), contract.currency())),
                 "amount_minor");
  }
  if (auto good = check_amount(body.amount_minor(), "amount_minor"); !good) return good;
  if (body.amount_minor() > milestone.amount_minor())
    return error(Code::E_EXCEEDS_HOLD,
                 UserMessage("the amount exceeds the hold of {}",
                             amount_text(milestone.amount_minor(), contract.currency())),
                 "amount_minor");
  if (body.amount_minor() == milestone.amount_minor()) return {};
  // Its income belongs to more than the seller, who may not give it away alone when the exchange is late.
  const std::string exchange = exchange_of(execution, contract);
  if (auto signed_by = execution.require(exchange, kFinance, "amount_minor"); !signed_by) return signed_by;
  CIRCULA_TRY(execution.require(contract.seller(), kBusiness, "amount_minor"));
  const LiveContract live{short_id(body.contract()), contract};
  CIRCULA_TRY(require_neutral_reduction(execution, live, "amount_minor"));
  return require_consent_to_reduce(execution, live, "amount_minor");
}

MoneyByPayee credit_payees(Postings& postings, const std::map<std::string, std::int64_t>& sums,
                           const SubjectKey& hold) {
  MoneyByPayee money;
  for (const auto& [payee, amount_minor] : sums) {
    const CreditParts before = postings.credited(payee);
    postings.credit(payee, amount_minor, hold);
    const CreditParts& after = postings.credited(payee);
    MoneyMoved& moved = money[payee];
    moved.claims_minor = after.claims_minor - before.claims_minor;
    if (after.suspense_minor > before.suspense_minor) moved.went = proto::MONEY_PLACE_SUSPENSE;
  }
  return money;
}

// Rules 1 counted up, and whoever tried all numbers saw what was sold, by whom and when.
std::string mark_of(const Execution& execution) {
  if (!execution.rules().has(Feature::kUnpredictableCertificates)) return {};
  const bool is_long = execution.rules().has(Feature::kLongCertificateMarks);
  return certificate_mark(execution.unguessable("certificate"),
                          is_long ? kLongMarkCharacters : kShortMarkCharacters);
}

void write_certificate(Execution& execution, const proto::Settle& body, const proto::ContractState& contract,
                       const std::string& number) {
  proto::TradeCertificateIssued effect;
  proto::TradeCertificateState& state = *effect.mutable_certificate();
  state.set_exchange(contract.exchange());
  state.set_contract(body.contract());
  state.set_milestone(body.milestone());
  state.set_product(contract.product());
  state.set_seller(contract.seller());
  state.set_event(std::string(execution.new_id().text()));
  state.set_settled_at_s(execution.time_s());
  execution.change(trade_certificate_key(number), kEffectTradeCertificateIssued, effect, state);
}

}  // namespace

Result<void> settle_on_exchange(Execution& execution, const proto::Settle& body) {
  auto contract = live_contract(execution, body.contract(), "contract");
  if (!contract) return contract.error();
  auto found = find_milestone(*contract, body.milestone(), "milestone");
  if (!found) return found.error();
  proto::MilestoneState& milestone = **found;
  if (auto good = check_signature(execution, *contract, milestone); !good) return good;
  CIRCULA_TRY(execution.permit(Action::kPayOrRepay, Target::of_milestone(contract->id, body.milestone()),
                               "milestone"));
  if (auto good = check_state(execution, body, contract->state, milestone); !good) return good;
  CIRCULA_TRY(permit_settlement(execution, *contract, "contract"));
  const auto hold = must(live_hold(execution, contract->id, body.milestone()));

  Postings postings(execution, contract->venue(), proto::MONEY_CAUSE_SETTLE, execution.new_id());
  const SubjectKey held = hold_key(contract->id, body.milestone());
  auto shared = share_income(execution, body, contract->state, milestone.accepted_at_s(),
                             [&](const Distribution& distribution) -> Result<MoneyByPayee> {
                               return credit_payees(postings, sums_by_payee(distribution), held);
                             });
  if (!shared) return shared;
  end_hold(execution, contract->id, body.milestone(), hold, proto::HOLD_STATUS_POSTED, body.amount_minor(),
           postings);
  const auto code = trade_code(execution, contract->state.exchange(), "contract");
  if (!code) return code.error();
  const auto number = next_certificate_number(execution, *code, mark_of(execution));
  if (!number) return number.error();
  write_certificate(execution, body, contract->state, *number);

  milestone.set_status(proto::CONTRACT_STATUS_SETTLED);
  milestone.set_settled_minor(body.amount_minor());
  milestone.set_event(std::string(execution.new_id().text()));
  milestone.set_trade_certificate(*number);
  proto::MilestoneSettled settled;
  settled.set_n(body.milestone());
  settled.set_settled_minor(body.amount_minor());
  settled.set_accepted_at_s(milestone.accepted_at_s());
  settled.set_event(milestone.event());
  settled.set_trade_certificate(*number);
  OpenItems open_items;
  write_contract(execution, *contract, kEffectMilestoneSettled, settled, open_items);
  if (auto written = postings.write(open_items); !written) return written;
  adjust_open_items(execution, open_items);
  return {};
}

Result<void> permit_settlement(Execution& execution, const LiveContract& contract, const std::string& field) {
  CIRCULA_TRY(permit_on_contract(execution, Action::kSettle, contract.id, field));
  const proto::ContractState& state = contract.state;
  return execution.permit(Action::kSpendHold,
                          Target::account(state.buyer(), state.exchange(), state.currency()), field);
}

std::int64_t settlement_deadline(const Execution& execution, std::int64_t accepted_at_s) {
  return work_calendar(execution.parameters()).deadline(accepted_at_s, kExchangeWorkingDays);
}

}  // namespace circula::ledger
