// Valid recalls, seizures and erasures, for tests to alter.
#pragma once

#include "ledger/assets/reg_order.pb.h"
#include "ledger/duties/recall.pb.h"
#include "tests/ledger/security_records.h"
#include "tests/ledger/title_records.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {

inline constexpr std::uint16_t kRegulatoryOrder = 33;

[[nodiscard]] inline RecordSpec recall_spec(const ShortId& title, bool with_products = true,
                                            const std::string& by = "regulator") {
  proto::RegEnforcement body;
  body.mutable_recall()->set_subject(id_text(title));
  body.mutable_recall()->set_with_products(with_products);
  body.mutable_recall()->set_reason("unlawful source");
  *body.mutable_recall()->mutable_document() = data_digest("order");
  return title_spec(by, kRegulatoryOrder, 2, body);
}

// `target` is the id of a title, or an organisation's code.
[[nodiscard]] inline RecordSpec plain_freeze_spec(const std::string& target,
                                                  const std::string& by = "regulator") {
  proto::RegOrder body;
  proto::RegFreeze& freeze = *body.mutable_freeze();
  *(target.size() == ShortId::kSize ? freeze.mutable_subject() : freeze.mutable_organisation()) = target;
  freeze.set_reason("inquiry");
  *freeze.mutable_document() = data_digest("order");
  return spec(by, kRegulatoryOrder, body);
}

[[nodiscard]] inline RecordSpec lifting_spec(const ShortId& order) {
  proto::RegOrder body;
  body.mutable_unfreeze()->set_reg_order(id_text(order));
  body.mutable_unfreeze()->set_reason("inquiry closed");
  return spec("regulator", kRegulatoryOrder, body);
}

// From provider to broker: the amount, or without one all shares of right O.
[[nodiscard]] inline proto::RegSeize seizure_body(TestChain& chain, const ShortId& order,
                                                  std::int64_t amount_minor = 0) {
  proto::RegSeize body;
  body.set_reg_order(id_text(order));
  body.set_from(chain.oid("provider"));
  body.set_to(chain.oid("broker"));
  *body.mutable_document() = data_digest("judgment");
  if (amount_minor == 0) {
    body.set_right(proto::RIGHT_KIND_OPERATION);
    return body;
  }
  body.set_exchange(chain.oid("exchange"));
  body.set_currency("CNY");
  body.set_amount_minor(amount_minor);
  return body;
}

[[nodiscard]] inline RecordSpec seizure_spec(const proto::RegSeize& seize,
                                             const std::string& by = "regulator") {
  proto::RegEnforcement body;
  *body.mutable_seize() = seize;
  return title_spec(by, kRegulatoryOrder, 2, body, {by + ".cdo", "broker"});
}

// `cause` is the key of a regulatory order or an asset, or empty for the licence's end.
[[nodiscard]] inline proto::AttestationScope erasure_scope(const SubjectKey& licence,
                                                           const SubjectKey& cause = {}) {
  const auto id = [](const SubjectKey& key) {
    return id_text(crypto::fixed_from_hex<ShortId>(key.substr(key.find('/') + 1)).value());
  };
  proto::AttestationScope scope;
  *(licence.starts_with("grant/") ? scope.mutable_grant() : scope.mutable_licence()) = id(licence);
  if (!cause.empty())
    *(cause.starts_with("asset/") ? scope.mutable_asset() : scope.mutable_reg_order()) = id(cause);
  return scope;
}

[[nodiscard]] inline RecordSpec erasure_spec(const std::string& by, const SubjectKey& licence,
                                             const SubjectKey& cause = {}) {
  return spec(by, kRecordAttest, attest_body(proto::ATTESTATION_KIND_ERASURE, erasure_scope(licence, cause)));
}

// A contract of provider's for 1,000 fen, funded and in delivery. Its licence lasts a year.
[[nodiscard]] inline ShortId started_delivery(TradeChain& chain, const OnSale& sale, const std::string& buyer,
                                              std::uint32_t retention_days = 0) {
  proto::Contract body = chain.sign_body(chain.ordered(sale, buyer), {1'000});
  body.mutable_sign()->mutable_licence()->set_retention_days(retention_days);
  const ShortId contract = chain.made_by(chain.sign_spec(body, "provider", buyer));
  chain.fund(buyer, 1'000);
  chain.must(chain.hold_spec(buyer, contract, 1, 1'000));
  chain.must(chain.start_spec("provider", contract, 1));
  return contract;
}

[[nodiscard]] inline ShortId only_input(TestChain& chain, const OnSale& sale) {
  return short_id(chain.read<proto::ProductVersionState>(product_key(sale.product, 1))->ancestors(0));
}

// Provider's lawful basis for a personal asset.
[[nodiscard]] inline RecordSpec consent_spec(const ShortId& asset, std::uint64_t withdrawn) {
  proto::Attest body = lawful_basis_body(asset);
  body.mutable_basis()->set_withdrawn(withdrawn);
  return spec("provider", kRecordAttest, body);
}

// A personal product of provider's that buyer and merchant can obtain.
[[nodiscard]] inline OnSale consented_sale(TradeChain& chain) {
  const ShortId asset = registered(chain, "provider", personal_asset_body("passengers"));
  chain.must(consent_spec(asset, 0));
  certify(chain, asset, "provider");
  auto product =
      parse_canonical<proto::Product>(chain.product_spec("provider", asset, "profiles").body, Code::E_FORMAT)
          .value();
  product.mutable_register_()->mutable_description()->set_personal_information(
      proto::PERSONAL_INFORMATION_PERSONAL);
  OnSale sale{chain.made_by(spec("provider.cdo", kProduct, product))};
  chain.certify(sale.product, "provider");
  sale.agreement =
      chain.made_by(chain.agreement_spec("provider", sale.product, all_to(chain.oid("provider"))));
  sale.listing = chain.made_by(chain.listing_spec("provider", sale, 1'000));
  for (const char* recipient : {"buyer", "merchant"})
    chain.must(spec("provider", kRecordAttest,
                    attest_body(proto::ATTESTATION_KIND_RISK,
                                client_scope(sale.product, chain.oid("provider"), chain.oid(recipient)))));
  return sale;
}

}  // namespace circula::ledger::testing
