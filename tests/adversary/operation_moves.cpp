// OPERATION, and the yearly report.
#include "tests/adversary/move.h"
#include "tests/ledger/operation_records.h"

namespace circula::ledger::testing {
namespace {

// The asset's applicant acts as the department.
void operation_authorise(Turn& t, proto::AuthorisedOperation& body) {
  t.signer(t.registration(t.id).maker());
  body = operation_authorise_body(t.signer(t.trader()), t.in_days(t.one_of({40, 400, 400, 2000})));
  if (t.one_in(5)) return;
  for (const std::string& oid : t.attempt.signers) {
    Focus unused;
    (void)t.world.submit({spec("", kRecordAttest, credential_body(oid)), {t.regulator()}}, unused);
  }
}

// Usually the department signs.
proto::OperationState signed_operation(Turn& t, const std::string& id) {
  auto operation = t.read<proto::OperationState>("operation", id);
  const bool by_operator = t.one_in(6);
  t.signer(by_operator ? operation.operator_() : operation.department());
  t.honest_if(!by_operator);
  return operation;
}

void operation_add(Turn& t, proto::OperationAdd& op) {
  signed_operation(t, t.id);
  op.set_operation_id(t.id);
  op.set_asset(t.world.pick("asset"));
  t.holders_sign(op.asset());
}

void operation_price_cap(Turn& t, proto::OperationPriceCap& op) {
  const auto operation = signed_operation(t, t.id);
  op.set_operation_id(t.id);
  op.set_product(operation.products().empty() ? t.world.pick("product") : *operation.products().rbegin());
  op.set_price_micros(std::min(t.amount(), kAmountMax / kMicrosPerMinor) * kMicrosPerMinor -
                      (t.one_in(4) ? 1 : 0));
  op.set_currency(t.currency());
}

void operation_revenue_cap(Turn& t, proto::AuthorisedOperation& body) {
  t.signer(t.one_in(6) ? t.anybody() : t.regulator());
  body = revenue_cap_body(short_id(t.id),
                          operating_years(t.read<proto::OperationState>("operation", t.id)).first);
  proto::PermittedCosts& costs = *body.mutable_revenue_cap()->mutable_costs();
  costs.set_subsidies_minor(t.amount());
  costs.set_deduction_minor(t.amount());
  costs.set_margin_ppm(t.one_of({0U, 60'000U, 60'001U}));
}

void operation_end(Turn& t, proto::AuthorisedOperation& body) {
  if (t.one_in(3)) t.signer(t.regulator());
  signed_operation(t, t.id);
  body = operation_end_body(short_id(t.id));
}

void operation_report(Turn& t, proto::Attest& body) {
  body = year_report_body(short_id(t.id), operating_years(signed_operation(t, t.id)).first);
}

}  // namespace

Moves operation_moves() {
  return {
      {"OPERATION 1 authorise", "asset", 1, operation_authorise},
      {"OPERATION 1 add", "operation", 1, operation_add},
      {"OPERATION 1 price_cap", "operation", 1, operation_price_cap},
      {"OPERATION 1 revenue_cap", "operation", 1, operation_revenue_cap},
      {"OPERATION 1 end", "operation", 1, operation_end},
      {"ATTEST 1 year_report", "operation", 1, operation_report},
  };
}

}  // namespace circula::ledger::testing
