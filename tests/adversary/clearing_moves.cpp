// CLEARING.
#include "ledger/money/account.pb.h"
#include "ledger/money/participants.h"
#include "tests/adversary/move.h"
#include "tests/ledger/clearing_records.h"

namespace circula::ledger::testing {
namespace {

std::string either_exchange(Turn& t) { return t.named({"exchange", "exchange-2"}); }

void clearing_join(Turn& t, proto::Clearing& body) {
  const auto clearing = t.read<proto::ClearingState>(clearing_key(t.currency()));
  std::string exchange = either_exchange(t);
  for (const char* name : {"exchange", "exchange-2"}) {
    if (participant_status(clearing, t.named({name})) != proto::PARTICIPANT_STATUS_ACTIVE)
      exchange = t.named({name});
  }
  t.signer(exchange);
  body = clearing_join_body(t.one_in(5)                 ? t.amount() - 1
                            : t.world.dimensions.limits ? kAmountMax
                                                        : 20'000'000);
  body.mutable_join()->set_currency(t.currency());
}

void clearing_move(Turn& t, proto::Clearing& body) {
  std::string from = t.named({"exchange"}), to = t.named({"exchange-2"});
  if (t.one_in(3)) std::swap(from, to);
  const auto balance = [&](const std::string& oid) {
    return t.read<proto::AccountState>(account_key("avail", oid, from, t.currency())).balance_minor();
  };
  std::string owner = t.trader();
  for (int tries = 0; tries < 8 && balance(owner) == 0; ++tries) owner = t.trader();
  t.signer(owner);
  body = clearing_move_body(from, to, t.one_in(2) ? t.amount() : std::min(balance(owner), kAmountMax));
  body.mutable_move()->set_currency(t.currency());
}

void clearing_cut(Turn& t, proto::Clearing& body) {
  t.signer(either_exchange(t));
  body = clearing_cut_body();
  body.mutable_cut()->set_currency(t.currency());
}

// A cycle of two exchanges has one payment.
proto::CyclePayment payment_of_cycle(Turn& t) {
  const auto cycle = t.read<proto::CycleState>("cycle", t.id);
  return cycle.payments().empty() ? proto::CyclePayment() : cycle.payments(0);
}

void clearing_paid(Turn& t, proto::Clearing& body) {
  const proto::CyclePayment payment = payment_of_cycle(t);
  t.signer(t.one_in(8) ? t.anybody() : t.bank_of(payment.from()));
  body = clearing_paid_body(short_id(t.id), payment, std::to_string(t.world.serial()));
}

void clearing_received(Turn& t, proto::Clearing& body) {
  const proto::CyclePayment payment = payment_of_cycle(t);
  t.signer(t.one_in(8) ? t.anybody() : t.bank_of(payment.to()));
  body = clearing_received_body(short_id(t.id), payment, std::to_string(t.world.serial()));
}

void clearing_leave(Turn& t, proto::Clearing& body) {
  t.signer(either_exchange(t));
  body = clearing_leave_body();
  body.mutable_leave()->set_currency(t.currency());
}

}  // namespace

Moves clearing_moves() {
  return {
      {"CLEARING 1 join", "", 1, clearing_join},
      {"CLEARING 1 move", "", 2, clearing_move},
      {"CLEARING 1 cut", "", 1, clearing_cut},
      {"CLEARING 1 paid", "cycle", 1, clearing_paid},
      {"CLEARING 1 received", "cycle", 1, clearing_received},
      {"CLEARING 1 leave", "", 1, clearing_leave},
  };
}

}  // namespace circula::ledger::testing
