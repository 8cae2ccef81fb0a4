// Valid POLICY and DELEGATE records, for tests to alter.
#pragma once

#include <google/protobuf/text_format.h>

#include <stdexcept>

#include "ledger/controls/mandate.h"
#include "ledger/controls/policy.h"
#include "tests/ledger/trade_chain.h"

namespace circula::ledger::testing {

// Each rule is a PolicyRule in Protobuf's text format.
[[nodiscard]] inline proto::ApprovalPolicy policy_body(const std::vector<std::string>& rules) {
  proto::ApprovalPolicy body;
  body.mutable_set()->set_currency("CNY");
  for (const std::string& rule : rules) {
    if (!google::protobuf::TextFormat::ParseFromString(rule, body.mutable_set()->add_approval_rules()))
      throw std::invalid_argument(rule);
  }
  return body;
}

[[nodiscard]] inline RecordSpec policy_spec(const std::string& key, const std::vector<std::string>& rules) {
  return spec(key, kRecordPolicy, policy_body(rules));
}

// For "broker": all record types, 50,000.00 per deal and 120,000.00 in total, for 30 days.
[[nodiscard]] inline proto::MandateTerms mandate_terms(const TradeChain& chain,
                                                       const std::string& principal) {
  proto::MandateTerms terms;
  terms.set_principal(chain.oid(principal));
  terms.set_agent(chain.oid("broker"));
  for (int type = 1; type <= proto::MandateType_MAX; ++type) terms.add_record_types(proto::MandateType(type));
  terms.set_currency("CNY");
  terms.set_deal_limit_minor(5'000'000);
  terms.set_total_limit_minor(12'000'000);
  terms.set_to_s(chain.now_s() + 30 * kDay);
  return terms;
}

[[nodiscard]] inline RecordSpec mandate_spec(const TradeChain& chain, const proto::MandateTerms& terms) {
  proto::Delegate body;
  *body.mutable_grant() = terms;
  return spec(chain.name_of(terms.principal()), kRecordDelegate, body,
              {chain.name_of(terms.agent()) + ".cdo"});
}

[[nodiscard]] inline RecordSpec mandate_revocation(const std::string& key, const ShortId& mandate) {
  proto::Delegate body;
  body.mutable_revoke()->set_mandate(id_text(mandate));
  return spec(key, kRecordDelegate, body);
}

// The record with the agent's CDO as its author, and with only these other signers.
[[nodiscard]] inline RecordSpec as_agent(TradeChain& chain, const ShortId& mandate, RecordSpec record,
                                         std::vector<std::string> signers = {}) {
  const proto::MandateTerms terms = chain.read<proto::MandateState>(mandate_key(mandate)).value().terms();
  record.author = chain.name_of(terms.agent()) + ".cdo";
  record.signers = std::move(signers);
  record.on_behalf = terms.principal();
  record.delegation = id_text(mandate);
  return record;
}

[[nodiscard]] inline RecordSpec also_signed_by(RecordSpec record, const std::vector<std::string>& keys) {
  record.signers.insert(record.signers.end(), keys.begin(), keys.end());
  return record;
}

}  // namespace circula::ledger::testing
