// DISPUTE.
#include "ledger/money/account.pb.h"
#include "tests/adversary/move.h"
#include "tests/ledger/dispute_records.h"

namespace circula::ledger::testing {
namespace {

std::int64_t any_price(Turn& t, std::int64_t most_minor) {
  return t.one_of<std::int64_t>({0, 1, most_minor / 2, most_minor / 2, most_minor, most_minor + 1});
}

// The body of `open` or `agree`, by either side.
proto::Dispute about_any_milestone(Turn& t, decltype(dispute_open_body) make) {
  const auto contract = t.read<proto::ContractState>("contract", t.id);
  t.signer(t.one_of({contract.buyer(), contract.seller()}));
  const auto at = static_cast<int>(t.one_in(2) ? 0 : t.world.draw.below(contract.milestones_size()));
  return make(short_id(t.id), static_cast<std::uint32_t>(at + 1),
              any_price(t, contract.milestones(at).amount_minor()));
}

void dispute_open(Turn& t, proto::Dispute& body) {
  body = about_any_milestone(t, dispute_open_body);
  if (t.one_in(6)) body.mutable_open()->set_reg_order(t.world.pick("reg_order"));
  if (t.one_in(8)) body.mutable_open()->set_asset(t.world.pick("asset"));
}

void dispute_agree(Turn& t, proto::Dispute& body) {
  body = about_any_milestone(t, dispute_agree_body);
  body.mutable_agree()->set_end_licence(t.one_in(3));
}

void sign_as_either_side(Turn& t) {
  const auto dispute = t.read<proto::DisputeState>("dispute", t.id);
  t.signer(t.one_of({dispute.buyer(), dispute.seller()}));
}

void dispute_reply(Turn& t, proto::Dispute& body) {
  sign_as_either_side(t);
  body = dispute_reply_body(short_id(t.id));
}

void dispute_withdraw(Turn& t, proto::Dispute& body) {
  sign_as_either_side(t);
  body = dispute_withdraw_body(short_id(t.id));
}

void dispute_rule(Turn& t, proto::Dispute& body) {
  const auto dispute = t.read<proto::DisputeState>("dispute", t.id);
  if (t.one_in(8) && dispute.rule_by_s() > t.in_days(0))
    t.world.wait_until(t.one_of({dispute.rule_by_s(), dispute.stay_until_s()}));
  t.signer(t.one_in(2) ? t.named({"arbitrator"}) : t.one_of({t.regulator(), t.anybody()}));
  body = dispute_rule_body(short_id(t.id), any_price(t, dispute.amount_minor()));
  body.mutable_rule()->set_end_licence(t.one_in(3));
}

void dispute_waive(Turn& t, proto::Dispute& body) {
  const std::string exchange = t.exchange();
  std::string debtor;
  proto::AccountState debts;
  for (int attempt = 0; attempt < 16 && debts.claims().empty(); ++attempt) {
    debtor = t.trader();
    debts = t.read<proto::AccountState>(account_key("claw", debtor, exchange, t.currency()));
  }
  const proto::Claim claim = debts.claims().empty() ? proto::Claim() : debts.claims(0);
  t.signer(claim.creditor().empty() || t.one_in(4) ? t.trader() : claim.creditor());
  body = dispute_waive_body(debtor, exchange, any_price(t, claim.left_minor()));
  body.mutable_waive()->set_currency(t.currency());
}

}  // namespace

Moves dispute_moves() {
  return {
      {"DISPUTE 1 open", "contract", 3, dispute_open},
      {"DISPUTE 1 reply", "dispute", 1, dispute_reply},
      {"DISPUTE 1 withdraw", "dispute", 1, dispute_withdraw},
      {"DISPUTE 1 agree", "contract", 1, dispute_agree},
      {"DISPUTE 1 rule", "dispute", 2, dispute_rule},
      {"DISPUTE 1 waive", "", 2, dispute_waive},
  };
}

}  // namespace circula::ledger::testing
