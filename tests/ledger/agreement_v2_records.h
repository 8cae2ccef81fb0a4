// Converts an AGREEMENT `register` record to version 2, whose first fields are those of version 1.
#pragma once

#include "ledger/agreements/agreement_v2.pb.h"
#include "ledger/format/canonical.h"
#include "tests/ledger/test_chain.h"

namespace circula::ledger::testing {

[[nodiscard]] inline TestChain::Options founded_with_rules(std::uint32_t rules) {
  TestChain::Options options;
  options.rules = rules;
  return options;
}

template <class Edit>
[[nodiscard]] RecordSpec as_agreement_v2(RecordSpec record, const Edit& edit) {
  auto body = parse_canonical<proto::AgreementV2>(record.body).value();
  edit(*body.mutable_register_());
  record.version = 2;
  record.body = serialise_canonical(body);
  return record;
}

[[nodiscard]] inline RecordSpec confidential(const RecordSpec& record) {
  return as_agreement_v2(record, [](auto& fields) { fields.set_confidential(true); });
}

[[nodiscard]] inline RecordSpec with_period(const RecordSpec& record, proto::GuaranteePeriod period) {
  return as_agreement_v2(record, [period](auto& fields) { fields.set_guarantee_period(period); });
}

}  // namespace circula::ledger::testing
