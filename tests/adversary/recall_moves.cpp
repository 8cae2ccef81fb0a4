// REG_ORDER version 2, and erasures.
#include "ledger/assets/reg_order.pb.h"
#include "ledger/assets/rights.h"
#include "ledger/attestations/attestation.pb.h"
#include "ledger/duties/recall.pb.h"
#include "ledger/trade/lending.pb.h"
#include "tests/adversary/move.h"

namespace circula::ledger::testing {
namespace {

void recall_target(Turn& t, proto::RegRecall& op) {
  t.signer(t.regulator());
  op.set_subject(t.id);
  op.set_with_products(!t.one_in(3));
  op.set_reason("unlawful source");
  *op.mutable_document() = t.new_digest();
}

void seize_property(Turn& t, proto::RegSeize& op) {
  t.signer(t.one_in(6) ? t.anybody() : t.regulator());
  op.set_reg_order(t.id);
  op.set_to(t.one_in(4) ? t.anybody() : t.trader());
  *op.mutable_document() = t.new_digest();
  const proto::RegFreeze freeze = t.read<proto::RegOrderState>("reg_order", t.id).freeze();
  if (freeze.has_subject()) {
    op.set_right(t.one_of({proto::RIGHT_KIND_HOLDING, proto::RIGHT_KIND_USE, proto::RIGHT_KIND_OPERATION}));
    op.set_from(t.among(t.holders(freeze.subject(), right_letter(op.right()))));
    op.set_ppm(t.one_of({0U, 1U, 500'000U}));
    return;
  }
  op.set_from(freeze.has_account() ? freeze.account().oid() : freeze.organisation());
  if (t.one_in(6)) op.set_from(t.anybody());
  op.set_exchange(t.exchange());
  op.set_currency(t.currency());
  op.set_amount_minor(t.amount());
}

void attest_erasure(Turn& t, proto::Attest& body) {
  proto::AttestationScope& scope = *body.mutable_scope();
  std::string licensee;
  if (t.one_in(3)) {
    scope.set_licence(t.world.pick("contract"));
    licensee = t.read<proto::ContractState>("contract", scope.licence()).buyer();
  } else {
    scope.set_grant(t.world.pick("grant"));
    licensee = t.read<proto::GrantState>("grant", scope.grant()).licensee();
  }
  t.signer(licensee.empty() || t.one_in(8) ? t.trader() : licensee);
  if (t.one_in(4)) {
    scope.set_asset(t.world.pick("withdrawal"));
  } else {
    scope.set_reg_order(t.world.pick("recall"));
  }
  *body.mutable_document() = t.new_digest();
}

}  // namespace

Moves recall_moves() {
  return {{"REG_ORDER 2 recall", "title", 1, recall_target},
          {"REG_ORDER 2 seize", "reg_order", 3, seize_property},
          {"ATTEST 1 erasure", "", 1, attest_erasure}};
}

}  // namespace circula::ledger::testing
