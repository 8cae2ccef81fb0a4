#include "ledger/members/govern.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/note.h"
#include "crypto/try.h"
#include "ledger/format/decided.pb.h"
#include "ledger/format/membership.h"
#include "ledger/members/chain_family.h"
#include "ledger/members/decision_tasks.h"
#include "ledger/members/identity.h"
#include "ledger/members/node_limits.h"
#include "ledger/members/pending_upgrade.h"
#include "ledger/members/quorum.h"
#include "ledger/members/terms.h"
#include "ledger/values/object_id.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

const SubjectKey kVotersKey = config_key("voters");
const SubjectKey kNextKey = config_key("voters/next");
const SubjectKey kChangedKey = config_key("voters/changed");

bool agrees(const proto::DecisionState& decision, std::string_view oid) {
  return std::ranges::binary_search(decision.agreed(), oid);
}

// Whose word may count for some decision: who runs a node or is to run one, and regulators.
bool has_a_say(Execution& execution, const proto::Configuration& now, const proto::MemberChange& change,
               const std::string& oid) {
  const auto of_them = [&](const proto::Member& member) { return member.oid() == oid; };
  return std::ranges::any_of(now.members(), of_them) || std::ranges::any_of(change.add(), of_them) ||
         is_active_kind(execution, oid, {proto::ORG_KIND_REGULATOR});
}

// Whether some organisation that runs a voter agrees, but for one.
bool voter_agrees(Execution& execution, const proto::Configuration& now, const proto::DecisionState& decision,
                  std::string_view but_for, std::initializer_list<proto::OrgKind> kinds) {
  return std::ranges::any_of(now.members(), [&](const proto::Member& member) {
    return votes(member) && member.oid() != but_for && agrees(decision, member.oid()) &&
           is_active_kind(execution, member.oid(), kinds);
  });
}

// A node reads every deal, so one neutral operator cannot give an exchange a learner.
bool voter_admits_learners(Execution& execution, const proto::Configuration& now,
                           const proto::DecisionState& decision) {
  const auto is_exchanges = [&](const proto::Member& node) {
    return is_active_kind(execution, node.oid(), {proto::ORG_KIND_EXCHANGE});
  };
  if (execution.rules().has(Feature::kNodeOperators) &&
      std::ranges::none_of(decision.members().add(), is_exchanges))
    return voter_agrees(execution, now, decision, "", kVoterKinds);
  return voter_agrees(execution, now, decision, "", {proto::ORG_KIND_EXCHANGE});
}

Error cannot_run(const Execution& execution, const proto::Member& node, const std::string& field) {
  if (execution.rules().has(Feature::kNodeOperators))
    return error(
        Code::E_ROLE,
        "only node operators, exchanges and banks can run voters; regulators and auditors can run learners",
        field);
  return error(Code::E_ROLE,
               votes(node) ? "only exchanges and banks can run voters"
                           : "only exchanges, banks, regulators and auditors can run nodes",
               field);
}

bool is_enough_at_once(Execution& execution, const proto::Configuration& now, const MemberDifference& change,
                       const proto::DecisionState& decision) {
  switch (change.needs()) {
    case MemberDifference::Needs::kOwners:
      return std::ranges::all_of(change.learners,
                                 [&](const auto& member) { return agrees(decision, member.oid()); }) &&
             voter_admits_learners(execution, now, decision);
    case MemberDifference::Needs::kOwnerAndVoter: {
      const std::string& owner = change.joining.at(0).oid();
      return agrees(decision, owner) && voter_agrees(execution, now, decision, owner, kVoterKinds);
    }
    case MemberDifference::Needs::kVoters:
      break;
  }
  return false;
}

// Nobody has, or had, the node's id or one of its keys.
Result<void> check_unused(Execution& execution, const proto::Member& member, std::set<std::string>& once) {
  if (execution.exists(unique_key("node_id", crypto::sha256(std::to_string(member.node_id())))))
    return error(Code::E_DUPLICATE,
                 UserMessage("node id {} has already been used; choose a new id", member.node_id()),
                 "propose.members.add.node_id");
  for (const std::string* key : keys_of(member)) {
    if (!once.insert(*key).second || is_node_key(execution, *key) ||
        execution.exists(key_key(PublicKey::from(crypto::as_bytes(*key)))))
      return error(Code::E_KEY_REUSED, "one of the node's keys has already been used", "propose.members.add");
  }
  return {};
}

// All sign checkpoints under the log's name, so that four bytes of their keys tell their lines apart. A key
// can be made to have another one's: then no policy could name both nodes.
bool has_log_line_of_its_own(Execution& execution, const proto::Member& member,
                             const proto::Configuration& next) {
  const auto id_of = [&](const proto::Member& of) {
    return crypto::VerifierKey{execution.chain().genesis.origin(), crypto::SignatureType::kEd25519,
                               PublicKey::from(crypto::as_bytes(of.log_key()))}
        .id();
  };
  return std::ranges::none_of(next.members(), [&](const proto::Member& other) {
    return other.node_id() != member.node_id() && id_of(other) == id_of(member);
  });
}

// Who joins may run such a node, and brings an identity of its own. Asked again when the decision counts.
Result<void> check_joining(Execution& execution, const proto::Configuration& now,
                           const proto::Configuration& next) {
  CIRCULA_TRY(check_node_limits(execution, now, next));
  std::set<std::string> once;
  for (const proto::Member& member : next.members()) {
    const proto::Member* before = find_member(now, member.node_id());
    if (before != nullptr && before->role() == member.role()) continue;
    const std::string field = before == nullptr ? "propose.members.add" : "propose.members.promote";
    const auto active = active_organisation(execution, member.oid(), field);
    if (!active) return active.error();
    if (!may_run(member, active->kinds())) return cannot_run(execution, member, field);
    if (before != nullptr) continue;
    if (auto unused = check_unused(execution, member, once); !unused) return unused;
    if (!has_log_line_of_its_own(execution, member, next))
      return error(Code::E_KEY_REUSED,
                   "the log key has the same 4-byte id as another node's; generate a new key", field);
  }
  return {};
}

// The owner of each node that joins, or begins to vote, signs the proposal.
Result<void> require_owners(Execution& execution, const proto::Configuration& now,
                            const proto::Configuration& next) {
  for (const proto::Member& member : next.members()) {
    const proto::Member* before = find_member(now, member.node_id());
    if (before != nullptr && before->role() == member.role()) continue;
    const char* field = before == nullptr ? "propose.members.add" : "propose.members.promote";
    if (auto signed_by = execution.require(member.oid(), kOfficer, field); !signed_by) return signed_by;
  }
  return {};
}

// Whoever agreed to a change knew how many voters there would be after it. When two removals are decided side by
// side, only the first comes about. Several blocks can have one time, so what was proposed at the time of a change
// may stand before it.
Result<void> check_as_proposed(Execution& execution, const MemberDifference& change,
                               const proto::DecisionState& decision) {
  const bool votes_the_same = change.joining.empty() && change.leaving.empty();
  if (!execution.rules().has(Feature::kVoterConflicts) || votes_the_same || change.replaces_one()) return {};
  const auto changed = execution.read<proto::VotersChanged>(kChangedKey);
  if (!changed || decision.proposed_at_ms() > changed->at_ms()) return {};
  return error(Code::E_CONFLICT,
               "the number of voters has changed since the proposal was made; propose it again");
}

// Whether what is agreed is enough, and which change it makes. E_QUORUM, E_TOO_SOON, E_STATE, E_CONFLICT; what
// changed_members() finds, when the members are others than when it was proposed.
Result<proto::Configuration> outcome_of(Execution& execution, const proto::DecisionState& decision) {
  const proto::Configuration now = members_now(execution);
  auto next = changed_members(now, decision.members(), execution.parameters().finality_extra());
  if (!next) return next;
  if (auto good = check_joining(execution, now, *next); !good) return good.error();
  const proto::NextVoters under_way =
      execution.read<proto::NextVoters>(kNextKey).value_or(proto::NextVoters());
  const auto busy = error(Code::E_STATE, "another membership change is in progress");
  if (under_way.joint()) return busy;
  const MemberDifference change = difference(now, *next);
  if (is_enough_at_once(execution, now, change, decision)) {
    // Two organisations do not undo what two thirds have decided.
    return under_way.has_configuration() ? Result<proto::Configuration>(busy) : next;
  }
  // It waits for its turn, or the one before would be lost. Nothing at all takes that one back.
  if (under_way.has_configuration() && !change.empty()) return busy;
  if (auto same = check_as_proposed(execution, change, decision); !same) return same.error();
  const std::uint32_t needed = decision_quorum(voter_count(now));
  if (auto enough = check_voters_agree(execution, now, decision.agreed(), needed); !enough)
    return enough.error();
  const bool regulator_attests = std::ranges::any_of(decision.agreed(), [&](const std::string& oid) {
    return is_active_kind(execution, oid, {proto::ORG_KIND_REGULATOR});
  });
  if (decision.members().silent() && regulator_attests) return next;
  if (auto over = check_no_objection(execution, decision.agreed(), veto_deadline_ms(execution, decision));
      !over)
    return over.error();
  return next;
}

void enact(Execution& execution, const ShortId& id, proto::DecisionState& decision,
           const proto::Configuration& members) {
  decision.set_status(proto::DECISION_STATUS_ENACTED);
  proto::NextVoters next;
  const proto::Configuration now = members_now(execution);
  if (difference(now, members).empty()) {
    withdraw_upgrade(execution);
  } else {
    charge_new_learners(execution, now, members);
    *next.mutable_configuration() = members;
    next.set_decision(std::string(id.text()));
  }
  execution.change(kNextKey, kEffectNextVoters, next, next);
}

void write(Execution& execution, const ShortId& id, const proto::DecisionState& decision) {
  execution.change(decision_key(id), kEffectDecision, decision, decision);
}

// With the signatures of this record the decision may have come about.
void settle(Execution& execution, const ShortId& id, proto::DecisionState decision) {
  if (const auto members = outcome_of(execution, decision)) enact(execution, id, decision, *members);
  write(execution, id, decision);
}

Result<void> propose(Execution& execution, const proto::GovernPropose& body) {
  if (!body.has_members()) return error(Code::E_FORMAT, "the proposal is empty", "propose");
  const proto::MemberChange& change = body.members();
  const auto strictly_ascending = [](const auto& ids) {
    return std::ranges::is_sorted(ids, std::ranges::less_equal());
  };
  if (!strictly_ascending(change.remove()) || !strictly_ascending(change.promote()) ||
      !std::ranges::is_sorted(change.add(), std::ranges::less_equal(), &proto::Member::node_id))
    return error(Code::E_FORMAT, "node ids must be in ascending order, without duplicates",
                 "propose.members");
  const proto::Configuration now = members_now(execution);
  if (!has_a_say(execution, now, change, execution.author_oid()) && !is_proposing_exchange(execution))
    return error(Code::E_ROLE, "only a current or incoming node operator can propose a membership change",
                 "author");
  if (auto signed_by = execution.require(execution.author_oid(), kOfficer, "author"); !signed_by)
    return signed_by;
  auto next = changed_members(now, change, execution.parameters().finality_extra());
  if (!next) return error(next.error().code, next.error().detail, "propose." + next.error().field);
  if (change.silent() && !difference(now, *next).replaces_one())
    return error(Code::E_FORMAT, "an unresponsive voter must be replaced by exactly one new voter",
                 "propose.members.silent");
  if (auto good = check_joining(execution, now, *next); !good) return good;
  if (auto signed_by = require_owners(execution, now, *next); !signed_by) return signed_by;

  proto::DecisionState decision;
  *decision.mutable_members() = change;
  decision.set_status(proto::DECISION_STATUS_OPEN);
  decision.set_proposed_by(execution.author_oid());
  decision.set_proposed_at_ms(execution.time_ms());
  decision.set_window_ends_ms(execution.time_ms() + execution.parameters().veto_window_ms());
  if (auto same = check_as_proposed(execution, difference(now, *next), decision); !same) return same;
  (void)add_agreement(execution, decision, [&](const std::string& oid) {
    return has_a_say(execution, now, decision.members(), oid);
  });
  const ShortId id = execution.new_id();
  settle(execution, id, std::move(decision));
  return {};
}

Result<proto::DecisionState> open_decision(Execution& execution, const std::string& id,
                                           const std::string& field) {
  if (id.size() != ShortId::kSize) return error(Code::E_FORMAT, "the decision id must be 16 bytes", field);
  auto decision = execution.read<proto::DecisionState>(decision_key(short_id(id)));
  if (!decision)
    return error(Code::E_NOT_FOUND, UserMessage("{} does not exist", decision_key(short_id(id))), field);
  if (auto open = check_open(execution, *decision, field); !open) return open.error();
  return *std::move(decision);
}

Result<void> vote(Execution& execution, const proto::GovernVote& body) {
  auto decision = open_decision(execution, body.decision(), "vote.decision");
  if (!decision) return decision.error();
  const proto::Configuration now = members_now(execution);
  if (!has_a_say(execution, now, decision->members(), execution.author_oid()))
    return error(Code::E_ROLE, "only node operators and regulators can decide on membership changes",
                 "author");
  if (auto signed_by = execution.require(execution.author_oid(), kOfficer, "author"); !signed_by)
    return signed_by;
  const bool adds = add_agreement(execution, *decision, [&](const std::string& oid) {
    return has_a_say(execution, now, decision->members(), oid);
  });
  if (!adds) return error(Code::E_DUPLICATE, "all signers have already approved", "vote.decision");
  settle(execution, short_id(body.decision()), *decision);
  return {};
}

Result<void> veto(Execution& execution, const proto::GovernVeto& body) {
  if (auto good = check_text(execution.rules().number(), body.reason(), kReasonBytesMax, "veto.reason");
      !good)
    return good;
  auto decision = open_decision(execution, body.decision(), "veto.decision");
  if (!decision) return decision.error();
  if (auto put = put_veto(execution, *decision, body.reason()); !put) return put;
  write(execution, short_id(body.decision()), *decision);
  return {};
}

Result<void> enact_by_hand(Execution& execution, const proto::GovernEnact& body) {
  auto decision = open_decision(execution, body.decision(), "enact.decision");
  if (!decision) return decision.error();
  if (!has_a_say(execution, members_now(execution), decision->members(), execution.author_oid()) &&
      !is_proposing_exchange(execution))
    return error(Code::E_ROLE, "only node operators and regulators can decide on membership changes",
                 "author");
  if (auto signed_by = execution.require(execution.author_oid(), kOfficer, "author"); !signed_by)
    return signed_by;
  const auto members = outcome_of(execution, *decision);
  if (!members) return error(members.error().code, members.error().detail, "enact.decision");
  const ShortId id = short_id(body.decision());
  enact(execution, id, *decision, *members);
  write(execution, id, *decision);
  return {};
}

Result<void> govern(Execution& execution, const proto::Govern& body) {
  switch (body.op_case()) {
    case proto::Govern::kPropose:
      return propose(execution, body.propose());
    case proto::Govern::kVote:
      return vote(execution, body.vote());
    case proto::Govern::kVeto:
      return veto(execution, body.veto());
    case proto::Govern::kEnact:
      return enact_by_hand(execution, body.enact());
    case proto::Govern::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

// Due work.
void end_veto_window(Execution& execution, const SubjectKey& key) {
  auto decision = execution.read<proto::DecisionState>(key);
  if (!decision || decision->status() != proto::DECISION_STATUS_OPEN) return;
  const ShortId id = first_id_in(key);
  if (extend_veto_window(execution, *decision)) return write(execution, id, *decision);
  const auto members = outcome_of(execution, *decision);
  if (!members) return;
  enact(execution, id, *decision, *members);
  write(execution, id, *decision);
}

// For ever: who once was a member is nobody else afterwards.
void keep_identity(Execution& execution, const proto::Member& member) {
  std::set<SubjectKey> taken{unique_key("node_id", crypto::sha256(std::to_string(member.node_id())))};
  for (const std::string* key : keys_of(member)) taken.insert(unique_key("node_key", crypto::sha256(*key)));
  for (const SubjectKey& key : taken) {
    if (!execution.exists(key)) take_unique(execution, key, kVotersKey);
  }
}

constexpr RecordType kGovernRecords[] = {record_type<proto::Govern, govern>(37, 1, "GOVERN")};
constexpr EffectType kGovernEffects[] = {
    effect_type<proto::DecisionState>(kEffectDecision, "decision changed"),
    effect_type<proto::NextVoters>(kEffectNextVoters, "next voters set"),
};
constexpr SubjectFields kGovernSubjects[] = {
    subject_fields<proto::DecisionState>(SubjectKind::kDecision, "decision/", nothing_at_stake),
    subject_fields<proto::NextVoters>(SubjectKind::kConfig, "config/voters/next", nothing_at_stake, 2),
};
constexpr DueTime kVetoWindowEnd[] = {due_time<proto::DecisionState, veto_window_end<proto::DecisionState>,
                                               &proto::DecisionState::proposed_by>()};
constexpr DueRule kGovernDueRules[] = {
    {kDueVetoWindowOver, "veto window over", end_veto_window, kVetoWindowEnd},
    {kRuleConfigured, "configuration block", nullptr},
};

}  // namespace

const Family kGovernFamily = {"governance",
                              kGovernRecords,
                              kGovernEffects,
                              kGovernSubjects,
                              kGovernDueRules,
                              {},
                              decision_tasks<proto::DecisionState, outcome_of>};

void follow_configuration(Execution& execution, const proto::Configuration& configured) {
  proto::NextVoters next = execution.read<proto::NextVoters>(kNextKey).value_or(proto::NextVoters());
  if (is_joint(configured)) {
    // Another decision may have come while this block was on its way: the block counts.
    *next.mutable_configuration() = members_after(configured);
    next.set_joint(true);
    execution.change(kNextKey, kEffectNextVoters, next, next);
    return;
  }
  const proto::Configuration before = members_now(execution);
  proto::VotersSet effect;
  *effect.mutable_configuration() = configured;
  execution.change(kVotersKey, kEffectVotersSet, effect, configured);
  execution.change(kNextKey, kEffectNextVoters, proto::NextVoters(), proto::NextVoters());
  if (execution.rules().has(Feature::kVoterConflicts) && voter_count(configured) != voter_count(before)) {
    proto::VotersChanged changed;
    changed.set_at_ms(execution.time_ms());
    execution.change(kChangedKey, kEffectVotersChanged, changed, changed);
  }
  // A recovery also ends a change that was under way.
  for (const proto::Configuration& known : {before, next.configuration()}) {
    for (const proto::Member& member : known.members()) {
      if (find_member(configured, member.node_id()) == nullptr) keep_identity(execution, member);
    }
  }
  initialise_terms(execution);
}

bool is_node_key(Execution& execution, const std::string& public_key) {
  if (execution.exists(unique_key("node_key", crypto::sha256(public_key)))) return true;
  const auto has_it = [&](const proto::Member& member) {
    return std::ranges::any_of(keys_of(member), [&](const std::string* key) { return *key == public_key; });
  };
  const auto next = execution.read<proto::NextVoters>(kNextKey);
  return std::ranges::any_of(members_now(execution).members(), has_it) ||
         (next && std::ranges::any_of(next->configuration().members(), has_it));
}

}  // namespace circula::ledger
