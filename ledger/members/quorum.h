// Whose word counts when the members decide something, and when it is enough (govern.h, decisions/resolution.h).
#pragma once

#include <google/protobuf/repeated_field.h>
#include <google/protobuf/repeated_ptr_field.h>

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <set>
#include <string>

#include "crypto/try.h"
#include "ledger/format/genesis.pb.h"
#include "ledger/members/govern.pb.h"
#include "ledger/members/identity.h"
#include "ledger/members/outage.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

using AgreedOids = google::protobuf::RepeatedPtrField<std::string>;  // ascending

// A regulator of all regions and industries has a veto over what the voters decide.
[[nodiscard]] bool may_veto(const google::protobuf::RepeatedField<int>& kinds, const std::string& region,
                            const std::string& industry);

inline constexpr std::initializer_list<proto::OrgKind> kVoterKinds = {
    proto::ORG_KIND_EXCHANGE, proto::ORG_KIND_BANK, proto::ORG_KIND_NODE_OPERATOR};
// Those kinds run any node; regulators and auditors run learners.
[[nodiscard]] bool may_run(const proto::Member& node, const google::protobuf::RepeatedField<int>& kinds);

// An active organisation of one of these kinds.
[[nodiscard]] bool is_active_kind(Execution& execution, const std::string& oid,
                                  std::initializer_list<proto::OrgKind> kinds);

// Whether the author is an exchange that can propose and enact decisions, although it may have no vote.
[[nodiscard]] bool is_proposing_exchange(Execution& execution);
// The configuration in config/voters.
[[nodiscard]] proto::Configuration members_now(Execution& execution);

// Whether the organisation operates a voter, under rules that prevent a regulator from taking its vote away.
[[nodiscard]] bool has_protected_vote(Execution& execution, const std::string& oid);
// Whether the node's operator is part of the quorum for proposals.
[[nodiscard]] bool has_valid_vote(Execution& execution, const proto::Member& node);

// Requires approvals for `needed` valid votes: E_QUORUM.
[[nodiscard]] Result<void> check_voters_agree(Execution& execution, const proto::Configuration& now,
                                              const AgreedOids& agreed, std::uint32_t needed);

// The time to object is over, or every active regulator with a veto agrees: E_TOO_SOON.
[[nodiscard]] Result<void> check_no_objection(Execution& execution, const AgreedOids& agreed,
                                              std::uint64_t window_ends_ms);

[[nodiscard]] bool removes_only_nodes_of(const proto::Configuration& now, const proto::MemberChange& change,
                                         const std::string& oid);

// What both kinds of decisions have in common: DecisionState, about nodes, and ResolutionState, about the rest.

// Whether it can still come about: E_VETOED, E_STATE. What regulators had a time to object to is not kept for years.
template <class State>
[[nodiscard]] Result<void> check_open(const Execution& execution, const State& decision,
                                      const std::string& field) {
  if (decision.status() == proto::DECISION_STATUS_VETOED)
    return error(Code::E_VETOED,
                 UserMessage("{} vetoed the decision: {}", decision.vetoed_by(), decision.reason()), field);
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

// Whether the proposal releases the organisation, changes its roles, or only removes nodes that it operates.
template <class State>
[[nodiscard]] bool is_recused(Execution& execution, const State& decision, const std::string& oid) {
  if (!execution.rules().has(Feature::kNoSelfVeto)) return false;
  if constexpr (requires { decision.proposal(); }) {
    return decision.proposal().release().oid() == oid || decision.proposal().standing().oid() == oid;
  } else {
    return removes_only_nodes_of(members_now(execution), decision.members(), oid);
  }
}

// Records the author's veto: E_ROLE, E_POLICY, E_ORG_SUSPENDED, E_SCOPE.
template <class State>
[[nodiscard]] Result<void> put_veto(Execution& execution, State& decision, const std::string& reason) {
  if (!std::ranges::binary_search(execution.chain().chain.regulators(), execution.author_oid()))
    return error(Code::E_ROLE, "only a regulator of the whole chain can veto a decision", "author");
  if (auto signed_by = execution.require(execution.author_oid(), kOfficer, "author"); !signed_by)
    return signed_by;
  // A suspended regulator gets this far if it also operates a voter.
  CIRCULA_TRY(active_organisation(execution, execution.author_oid(), "author"));
  if (is_recused(execution, decision, execution.author_oid()))
    return error(Code::E_SCOPE, "a regulator cannot veto a proposal about its own membership, roles or nodes",
                 "author");
  decision.set_status(proto::DECISION_STATUS_VETOED);
  decision.set_vetoed_by(execution.author_oid());
  decision.set_reason(reason);
  return {};
}

// The end of the veto window, which an outage can have moved.
template <class State>
[[nodiscard]] std::uint64_t veto_deadline_ms(const Execution& execution, const State& decision) {
  const auto seconds = [](std::uint64_t ms) { return static_cast<Seconds>(ms / 1000); };
  return std::max<std::uint64_t>(decision.window_ends_ms(),
                                 ledger_ms(response_deadline(execution, seconds(decision.window_ends_ms()),
                                                             seconds(decision.proposed_at_ms()))));
}

// Stores that end, unless it is unchanged or the proposal expires first. Returns whether it did.
template <class State>
[[nodiscard]] bool extend_veto_window(const Execution& execution, State& decision) {
  const std::uint64_t end_ms = veto_deadline_ms(execution, decision);
  if (end_ms == decision.window_ends_ms() ||
      end_ms >= decision.proposed_at_ms() + execution.parameters().record_lifetime_max_ms())
    return false;
  decision.set_window_ends_ms(end_ms);
  return true;
}

// When it may count without another record.
template <class State>
[[nodiscard]] DueTimes veto_window_end(const State& decision) {
  const bool opens_one = decision.window_ends_ms() > decision.proposed_at_ms();
  if (decision.status() != proto::DECISION_STATUS_OPEN || !opens_one) return {};
  return {decision.window_ends_ms()};
}

}  // namespace circula::ledger
