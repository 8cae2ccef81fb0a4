#include "tests/adversary/full_balance.h"

#include "ledger/money/funds.pb.h"
#include "tests/adversary/move.h"
#include "tests/ledger/clearing_records.h"

namespace circula::ledger::testing {

void fill_balance(World& world, const std::string& oid, const std::string& exchange) {
  Turn turn{world, {}};
  Focus unused;
  const auto submit = [&](const char* operation, const auto& body, const std::string& author, Push push) {
    const std::uint16_t type = record_operations().at(operation).type->number;
    (void)world.submit({.record = spec("", type, body), .signers = {author}, .push = push}, unused);
  };
  const auto deposit = [&](const std::string& at, Push push) {
    proto::FundsIn body;
    body.set_oid(oid);
    body.set_exchange(at);
    body.set_currency(world.currency());
    body.set_amount_minor(1);
    *body.mutable_bank_reference() = turn.new_digest();
    submit("FUNDS_IN 1", body, turn.bank_of(at), push);
  };
  const std::string other =
      world.chain.oid(exchange == world.chain.oid("exchange") ? "exchange-2" : "exchange");
  proto::Clearing join = clearing_join_body(kAmountMax), move = clearing_move_body(other, exchange, 1);
  join.mutable_join()->set_currency(world.currency());
  move.mutable_move()->set_currency(world.currency());
  for (const std::string& member : {exchange, other})
    submit("CLEARING 1 join", join, member, Push::kLargestAmount);
  deposit(exchange, Push::kLargestAmountRepeated);
  deposit(exchange, Push::kLargestAmount);
  deposit(other, Push::kLargestAmount);
  submit("CLEARING 1 move", move, oid, Push::kLargestAmount);
}

}  // namespace circula::ledger::testing
