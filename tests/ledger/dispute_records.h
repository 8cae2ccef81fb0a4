// Valid bodies of record 25 DISPUTE, for tests to alter.
#pragma once

#include "ledger/disputes/dispute.h"
#include "tests/ledger/asset_records.h"

namespace circula::ledger::testing {

[[nodiscard]] inline proto::Dispute dispute_open_body(const ShortId& contract, std::uint32_t n,
                                                      std::int64_t price_minor) {
  proto::Dispute body;
  proto::DisputeOpen& open = *body.mutable_open();
  open.set_contract(std::string(contract.text()));
  open.set_milestone(n);
  open.set_ground(proto::DISPUTE_GROUND_QUALITY);
  open.set_price_minor(price_minor);
  *open.mutable_evidence() = data_digest("tests");
  return body;
}

[[nodiscard]] inline proto::Dispute dispute_reply_body(const ShortId& dispute) {
  proto::Dispute body;
  body.mutable_reply()->set_dispute(std::string(dispute.text()));
  *body.mutable_reply()->mutable_evidence() = data_digest("logs");
  return body;
}

[[nodiscard]] inline proto::Dispute dispute_withdraw_body(const ShortId& dispute) {
  proto::Dispute body;
  body.mutable_withdraw()->set_dispute(std::string(dispute.text()));
  return body;
}

[[nodiscard]] inline proto::Dispute dispute_agree_body(const ShortId& contract, std::uint32_t n,
                                                       std::int64_t price_minor) {
  proto::Dispute body;
  body.mutable_agree()->set_contract(std::string(contract.text()));
  body.mutable_agree()->set_milestone(n);
  body.mutable_agree()->set_price_minor(price_minor);
  return body;
}

[[nodiscard]] inline proto::Dispute dispute_rule_body(const ShortId& dispute, std::int64_t price_minor) {
  proto::Dispute body;
  body.mutable_rule()->set_dispute(std::string(dispute.text()));
  body.mutable_rule()->set_price_minor(price_minor);
  *body.mutable_rule()->mutable_document() = data_digest("award");
  return body;
}

[[nodiscard]] inline proto::Dispute dispute_waive_body(const std::string& debtor_oid,
                                                       const std::string& exchange_oid,
                                                       std::int64_t amount_minor) {
  proto::Dispute body;
  proto::DisputeWaive& waive = *body.mutable_waive();
  waive.set_debtor(debtor_oid);
  waive.set_exchange(exchange_oid);
  waive.set_currency("CNY");
  waive.set_amount_minor(amount_minor);
  return body;
}

}  // namespace circula::ledger::testing
