// Valid bodies of record 32 OPERATION, for tests to alter, and an operation with a product that is ready to list.
#pragma once

#include "ledger/market/tariff.h"
#include "ledger/operations/operation.h"
#include "tests/ledger/attest_records.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {

[[nodiscard]] inline proto::AssetRegister public_asset_body(const std::string& title) {
  proto::AssetRegister body = asset_body(title);
  body.mutable_description()->set_asset_class(proto::ASSET_CLASS_PUBLIC);
  return body;
}

// For the purpose "research".
[[nodiscard]] inline proto::AuthorisedOperation operation_authorise_body(const std::string& operator_oid,
                                                                         Seconds to_s) {
  proto::AuthorisedOperation body;
  proto::OperationAuthorise& authorise = *body.mutable_authorise();
  authorise.set_operator_(operator_oid);
  authorise.set_currency("CNY");
  authorise.add_purposes("research");
  authorise.set_to_s(to_s);
  *authorise.mutable_document() = data_digest("operating agreement");
  return body;
}

[[nodiscard]] inline proto::AuthorisedOperation operation_add_body(const ShortId& operation,
                                                                   const ShortId& asset) {
  proto::AuthorisedOperation body;
  body.mutable_add()->set_operation_id(id_text(operation));
  body.mutable_add()->set_asset(id_text(asset));
  return body;
}

[[nodiscard]] inline proto::AuthorisedOperation price_cap_body(const ShortId& operation,
                                                               const ShortId& product,
                                                               std::int64_t price_micros) {
  proto::AuthorisedOperation body;
  proto::OperationPriceCap& cap = *body.mutable_price_cap();
  cap.set_operation_id(id_text(operation));
  cap.set_product(id_text(product));
  cap.set_price_micros(price_micros);
  cap.set_currency("CNY");
  return body;
}

// The example of docs/reference/records/operations.md: a cap of 8,565,330.00 CNY.
[[nodiscard]] inline proto::AuthorisedOperation revenue_cap_body(const ShortId& operation,
                                                                 std::uint32_t year) {
  proto::AuthorisedOperation body;
  proto::OperationRevenueCap& cap = *body.mutable_revenue_cap();
  cap.set_operation_id(id_text(operation));
  cap.set_year(year);
  cap.set_currency("CNY");
  proto::PermittedCosts& costs = *cap.mutable_costs();
  costs.set_cost_minor(800'000'000);
  costs.set_subsidies_minor(50'000'000);
  costs.set_bond_yield_ppm(17'400);
  costs.set_margin_ppm(60'000);
  costs.set_tax_minor(48'483'000);
  return body;
}

[[nodiscard]] inline proto::AuthorisedOperation operation_end_body(const ShortId& operation) {
  proto::AuthorisedOperation body;
  body.mutable_end()->set_operation_id(id_text(operation));
  body.mutable_end()->set_reason("agreement terminated");
  return body;
}

[[nodiscard]] inline proto::Attest year_report_body(const ShortId& operation, std::uint32_t year) {
  proto::AttestationScope scope;
  scope.set_operation_id(id_text(operation));
  scope.set_year(year);
  return attest_body(proto::ATTESTATION_KIND_YEAR_REPORT, scope);
}

// A product of one input, which is an asset unless a version is given.
[[nodiscard]] inline RecordSpec operated_product_spec(TradeChain& chain, const std::string& maker,
                                                      const ShortId& input,
                                                      proto::InputBasis basis = proto::INPUT_BASIS_LICENCE,
                                                      std::uint32_t version = 0) {
  auto body =
      parse_canonical<proto::Product>(chain.product_spec(maker, input, "Credit check").body, Code::E_FORMAT)
          .value();
  proto::ProductInput& named = *body.mutable_register_()->mutable_description()->mutable_inputs(0);
  named.set_basis(basis);
  named.set_version(version);
  return spec(maker + ".cdo", kProduct, body);
}

// "department" authorises "merchant" for 300 days. The product has no price cap or listing yet.
struct TestOperation {
  explicit TestOperation(TradeChain& chain)
      : asset(certified(chain, "department", public_asset_body("Company register"))) {
    chain.upgrade_to(3);
    accredit(chain, "department");
    accredit(chain, "merchant");
    id = chain.made_by(spec("department", kRecordOperation,
                            operation_authorise_body(chain.oid("merchant"), chain.now_s() + 300 * kDay),
                            {"merchant"}));
    grant = chain.made_by(spec("department", kRecordOperation, operation_add_body(id, asset), {"merchant"}));
    sale.product = chain.made_by(operated_product_spec(chain, "merchant", asset));
    chain.certify(sale.product, "merchant");
    sale.agreement = chain.agree("merchant", sale.product, all_to(chain.oid("merchant")));
  }

  // Reports and settles a sale to "buyer", and returns the event.
  ShortId sell(TradeChain& chain, std::int64_t amount_minor) const {
    const auto body = chain.contract_body("merchant", "buyer", sale.product, sale.agreement, {amount_minor});
    const ShortId deal = chain.made_by(spec("merchant", kContract, body, {"buyer", "department"}));
    return chain.settle("merchant", "buyer", deal, 1, amount_minor);
  }

  ShortId asset, id{}, grant{};
  OnSale sale;
};

}  // namespace circula::ledger::testing
