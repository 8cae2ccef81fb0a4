// Whose word counts when the members decide something, and when it is enough (govern.h, decisions/resolution.h).
#pragma once

#include <fmt/core.h>

#include <google/protobuf/repeated_field.h>
#include <google/protobuf/repeated_ptr_field.h>

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <set>
#include <string>

#include "ledger/format/genesis.pb.h"
#include "ledger/members/govern.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

using AgreedOids = google::protobuf::RepeatedPtrField<std::string>;  // ascending

// A regulator of all regions and industries has a veto over what the voters decide.
[[nodiscard]] bool may_veto(const google::protobuf::RepeatedField<int>& kinds, const std::string& region,
                            const std::string& industry);

// Exchanges and banks run voters; regulators and auditors may run other nodes.
[[nodiscard]] bool may_run(const proto::Member& node, const google::protobuf::RepeatedField<int>& kinds);

// An active organisation of one of these kinds.
[[nodiscard]] bool is_active_kind(Execution& execution, const std::string& oid,
                                  std::initializer_list<proto::OrgKind> kinds);

// So many voters agree, counting those of active exchanges and banks: E_QUORUM.
[[nodiscard]] Result<void> check_voters_agree(Execution& execution, const proto::Configuration& now,
                                              const AgreedOids& agreed, std::uint32_t needed);

// The time to object is over, or every active regulator with a veto agrees: E_TOO_SOON.
[[nodiscard]] Result<void> check_no_objection(Execution& execution, const AgreedOids& agreed,
                                              std::uint64_t window_ends_ms);

// What both kinds of decisions have in common: DecisionState, about nodes, and ResolutionState, about the rest.

// Whether it can still come about: E_VETOED, E_STATE. What regulators had a time to object to is not kept for years.
template <class State>
[[nodiscard]] Result<void> check_open(const Execution& execution, const State& decision,
                                      const std::string& field) {
  if (decision.status() == proto::DECISION_STATUS_VETOED)
    return error(Code::E_VETOED,
                 fmt::format("{} vetoed the decision: {}", decision.vetoed_by(), decision.reason()), field);
  if (decision.status() != proto::DECISION_STATUS_OPEN)
    return error(Code::E_STATE, "the decision has already been enacted", field);
  if (execution.time_ms() >= decision.proposed_at_ms() + execution.parameters().record_lifetime_max_ms())
    return error(Code::E_STATE, "the proposal has expired; propose it again", field);
  return {};
}

// Every officer that signs the record agrees, if its organisation has a say. False when that adds nobody.
template <class State, class HasASay>
bool add_agreement(Execution& execution, State& decision, const HasASay& has_a_say) {
  std::set<std::string> agreed(decision.agreed().begin(), decision.agreed().end());
  const std::size_t before = agreed.size();
  for (const Signer& signer : execution.signers()) {
    if ((usage(signer.usage) & kOfficer) == 0 || !has_a_say(signer.oid)) continue;
    agreed.insert(signer.oid);
    execution.note_signed(signer.oid, kOfficer);
  }
  decision.mutable_agreed()->Assign(agreed.begin(), agreed.end());
  return agreed.size() > before;
}

// The author ends it: E_ROLE, E_POLICY.
template <class State>
[[nodiscard]] Result<void> put_veto(Execution& execution, State& decision, const std::string& reason) {
  if (!std::ranges::binary_search(execution.chain().chain.regulators(), execution.author_oid()))
    return error(Code::E_ROLE, "only a regulator of the whole chain can veto a decision", "author");
  if (auto signed_by = execution.require(execution.author_oid(), kOfficer, "author"); !signed_by)
    return signed_by;
  decision.set_status(proto::DECISION_STATUS_VETOED);
  decision.set_vetoed_by(execution.author_oid());
  decision.set_reason(reason);
  return {};
}

// When it may count without another record.
template <class State>
[[nodiscard]] DueTimes veto_window_end(const State& decision) {
  const bool opens_one = decision.window_ends_ms() > decision.proposed_at_ms();
  if (decision.status() != proto::DECISION_STATUS_OPEN || !opens_one) return {};
  return {decision.window_ends_ms()};
}

}  // namespace circula::ledger
