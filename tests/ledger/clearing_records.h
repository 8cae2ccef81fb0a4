// Bodies of record 30 CLEARING, in CNY. Exchanges are given by oid.
#pragma once

#include "ledger/clearing/clearing.h"
#include "tests/ledger/asset_records.h"

namespace circula::ledger::testing {

[[nodiscard]] inline proto::Clearing clearing_join_body(std::int64_t limit_minor) {
  proto::Clearing body;
  body.mutable_join()->set_currency("CNY");
  body.mutable_join()->set_limit_minor(limit_minor);
  return body;
}

[[nodiscard]] inline proto::Clearing clearing_move_body(const std::string& from, const std::string& to,
                                                        std::int64_t amount_minor) {
  proto::Clearing body;
  body.mutable_move()->set_from(from);
  body.mutable_move()->set_to(to);
  body.mutable_move()->set_currency("CNY");
  body.mutable_move()->set_amount_minor(amount_minor);
  return body;
}

[[nodiscard]] inline proto::Clearing clearing_cut_body() {
  proto::Clearing body;
  body.mutable_cut()->set_currency("CNY");
  return body;
}

[[nodiscard]] inline proto::Clearing clearing_paid_body(const ShortId& cycle,
                                                        const proto::CyclePayment& payment,
                                                        const std::string& reference) {
  proto::Clearing body;
  body.mutable_paid()->set_cycle(std::string(cycle.text()));
  body.mutable_paid()->set_from(payment.from());
  body.mutable_paid()->set_to(payment.to());
  body.mutable_paid()->set_amount_minor(payment.amount_minor());
  *body.mutable_paid()->mutable_bank_reference() = data_digest(reference);
  return body;
}

[[nodiscard]] inline proto::Clearing clearing_received_body(const ShortId& cycle,
                                                            const proto::CyclePayment& payment,
                                                            const std::string& reference) {
  proto::Clearing body;
  *body.mutable_received() = clearing_paid_body(cycle, payment, reference).paid();
  return body;
}

[[nodiscard]] inline proto::Clearing clearing_leave_body() {
  proto::Clearing body;
  body.mutable_leave()->set_currency("CNY");
  return body;
}

}  // namespace circula::ledger::testing
