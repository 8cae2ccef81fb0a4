#include "ledger/decisions/resolution.h"
#include "ledger/assets/title.pb.h"

#include <algorithm>
#include <set>

#include "crypto/encoding.h"
#include "ledger/decisions/matter.h"
#include "ledger/format/membership.h"
#include "ledger/members/decision_tasks.h"
#include "ledger/members/govern.h"
#include "ledger/members/identity.h"
#include "ledger/members/quorum.h"
#include "ledger/values/object_id.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

// So that its subject has room for who agrees, and for a veto.
constexpr std::size_t kProposalBytesMax = 12'000;

// A subject of a proposal, and what is done about it.
struct Matter {
  proto::Proposal::SubjectCase subject;
  Result<void> (*check)(Execution&, const proto::Proposal&);
  void (*carry_out)(Execution&, const proto::Proposal&);
};

template <auto get, auto check, auto carry_out>
constexpr Matter matter(proto::Proposal::SubjectCase subject) {
  return {
      subject,
      [](Execution& execution, const proto::Proposal& proposal) {
        return check(execution, (proposal.*get)());
      },
      [](Execution& execution, const proto::Proposal& proposal) { carry_out(execution, (proposal.*get)()); }};
}

using proto::Proposal;
constexpr Matter kMatters[] = {
    matter<&Proposal::rules, check_rules, change_rules>(Proposal::kRules),
    matter<&Proposal::admit, check_admission, admit>(Proposal::kAdmit),
    matter<&Proposal::standing, check_standing, change_standing>(Proposal::kStanding),
    matter<&Proposal::release, check_release, release>(Proposal::kRelease),
    matter<&Proposal::bank, check_bank, change_bank>(Proposal::kBank),
    matter<&Proposal::calendar, check_calendar, change_calendar>(Proposal::kCalendar),
    matter<&Proposal::parameter, check_parameter, change_parameter>(Proposal::kParameter),
    matter<&Proposal::currency, check_currency_addition, add_currency>(Proposal::kCurrency),
    matter<&Proposal::region, check_region_addition, add_region>(Proposal::kRegion),
    matter<&Proposal::stop, check_stop, change_stop>(Proposal::kStop),
};

const Matter& matter_of(const Proposal& proposal) {
  const auto* found = std::ranges::find(kMatters, proposal.subject_case(), &Matter::subject);
  assume(found != std::end(kMatters), "a proposal is checked for a subject first");
  return *found;
}

// Whoever gets duties by it takes them on by signing.
std::string taken_on_by(const Proposal& proposal) {
  if (proposal.has_bank()) return proposal.bank().after();
  if (proposal.has_standing()) return proposal.standing().successor();
  return proposal.has_release() ? proposal.release().successor() : std::string();
}

bool has_a_say(Execution& execution, const proto::Configuration& now, const std::string& oid) {
  return std::ranges::find(now.members(), oid, &proto::Member::oid) != now.members().end() ||
         is_active_kind(execution, oid, {proto::ORG_KIND_REGULATOR});
}

Result<void> require_a_say(Execution& execution, const proto::Configuration& now) {
  if (!has_a_say(execution, now, execution.author_oid()))
    return error(Code::E_ROLE, "only node operators and regulators can take part in decisions", "author");
  return execution.require(execution.author_oid(), kOfficer, "author");
}

Result<void> require_proposer(Execution& execution, const proto::Configuration& now) {
  return is_proposing_exchange(execution) ? execution.require(execution.author_oid(), kOfficer, "author")
                                          : require_a_say(execution, now);
}

// Whether it counts now. What the check finds; E_QUORUM, E_TOO_SOON.
Result<void> is_decided(Execution& execution, const proto::ResolutionState& decision) {
  const Proposal& proposal = decision.proposal();
  if (auto good = matter_of(proposal).check(execution, proposal); !good) return good;
  const proto::Configuration now = members_now(execution);
  const std::uint32_t voters = voter_count(now);
  if (!proposal.has_stop()) {
    if (auto enough = check_voters_agree(execution, now, decision.agreed(), decision_quorum(voters)); !enough)
      return enough;
    return check_no_objection(execution, decision.agreed(), veto_deadline_ms(execution, decision));
  }
  if (auto enough = check_voters_agree(execution, now, decision.agreed(), (voters + 1) / 2); !enough)
    return enough;
  const bool regulator_agrees = std::ranges::any_of(decision.agreed(), [&](const std::string& oid) {
    return is_active_kind(execution, oid, {proto::ORG_KIND_REGULATOR});
  });
  if (regulator_agrees) return {};
  return error(Code::E_QUORUM, "a regulator must also approve");
}

void write(Execution& execution, const ShortId& id, const proto::ResolutionState& decision) {
  execution.change(resolution_key(id), kEffectResolution, decision, decision);
}

void enact(Execution& execution, const ShortId& id, proto::ResolutionState& decision) {
  matter_of(decision.proposal()).carry_out(execution, decision.proposal());
  decision.set_status(proto::DECISION_STATUS_ENACTED);
  write(execution, id, decision);
}

// With the signatures of this record the decision may have come about.
void settle(Execution& execution, const ShortId& id, proto::ResolutionState decision) {
  if (is_decided(execution, decision)) return enact(execution, id, decision);
  write(execution, id, decision);
}

Result<void> propose(Execution& execution, const Proposal& proposal) {
  if (proposal.subject_case() == Proposal::SUBJECT_NOT_SET)
    return error(Code::E_FORMAT, "the proposal is empty", "propose");
  if (proposal.ByteSizeLong() > kProposalBytesMax)
    return error(Code::E_LIMIT,
                 UserMessage("the proposal must be at most 12,000 bytes, not {}", proposal.ByteSizeLong()),
                 "propose");
  const proto::Configuration now = members_now(execution);
  CIRCULA_TRY(require_proposer(execution, now));
  Result<void> good = proposal.has_admit() ? check_entry(execution, proposal.admit()) : Result<void>();
  if (good) good = matter_of(proposal).check(execution, proposal);
  if (!good) return error(good.error().code, good.error().detail, "propose." + good.error().field);
  if (const std::string oid = taken_on_by(proposal); !oid.empty()) {
    if (auto signed_by = execution.require(oid, kOfficer, "propose"); !signed_by) return signed_by;
  }
  proto::ResolutionState decision;
  *decision.mutable_proposal() = proposal;
  decision.set_status(proto::DECISION_STATUS_OPEN);
  decision.set_proposed_by(execution.author_oid());
  decision.set_proposed_at_ms(execution.time_ms());
  decision.set_window_ends_ms(execution.time_ms() + execution.parameters().veto_window_ms());
  (void)add_agreement(execution, decision,
                      [&](const std::string& oid) { return has_a_say(execution, now, oid); });
  settle(execution, execution.new_id(), std::move(decision));
  return {};
}

Result<proto::ResolutionState> open_decision(Execution& execution, const std::string& id,
                                             const std::string& field) {
  auto decision = execution.find_object<proto::ResolutionState>(id, field);
  if (!decision) return decision;
  if (auto open = check_open(execution, *decision, field); !open) return open.error();
  return decision;
}

Result<void> vote(Execution& execution, const proto::GovernVote& body) {
  auto decision = open_decision(execution, body.decision(), "vote.decision");
  if (!decision) return decision.error();
  const proto::Configuration now = members_now(execution);
  if (auto allowed = require_a_say(execution, now); !allowed) return allowed;
  const auto says = [&](const std::string& oid) { return has_a_say(execution, now, oid); };
  if (!add_agreement(execution, *decision, says))
    return error(Code::E_DUPLICATE, "all signers have already approved", "vote.decision");
  settle(execution, short_id(body.decision()), *std::move(decision));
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
  CIRCULA_TRY(require_proposer(execution, members_now(execution)));
  if (auto decided = is_decided(execution, *decision); !decided)
    return error(decided.error().code, decided.error().detail, "enact.decision");
  enact(execution, short_id(body.decision()), *decision);
  return {};
}

Result<void> resolve(Execution& execution, const proto::Resolution& body) {
  switch (body.op_case()) {
    case proto::Resolution::kPropose:
      return propose(execution, body.propose());
    case proto::Resolution::kVote:
      return vote(execution, body.vote());
    case proto::Resolution::kVeto:
      return veto(execution, body.veto());
    case proto::Resolution::kEnact:
      return enact_by_hand(execution, body.enact());
    case proto::Resolution::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

// Due work.
void end_veto_window(Execution& execution, const SubjectKey& key) {
  auto decision = execution.read<proto::ResolutionState>(key);
  if (!decision || decision->status() != proto::DECISION_STATUS_OPEN) return;
  if (extend_veto_window(execution, *decision)) return write(execution, first_id_in(key), *decision);
  if (is_decided(execution, *decision)) enact(execution, first_id_in(key), *decision);
}

constexpr RecordType kResolutionRecords[] = {record_type<proto::Resolution, resolve>(37, 2, "GOVERN")};
constexpr EffectType kResolutionEffects[] = {
    effect_type<proto::ResolutionState>(kEffectResolution, "decision changed"),
    effect_type<proto::Successors>(kEffectSuccessors, "successors set"),
    effect_type<proto::BankAppointments>(kEffectBanks, "banks set"),
    effect_type<proto::AddedCodes>(kEffectCodes, "codes added"),
    effect_type<proto::Stops>(kEffectStops, "stops set"),
    effect_type<proto::ChainFounded>(kEffectRegulators, "regulators set"),
    effect_type<proto::VotersChanged>(kEffectVotersChanged, "number of voters changed"),
    effect_type<proto::StandingSet>(kEffectStanding, "standing set"),
    effect_type<proto::TitleTerms>(kEffectTitleTerms, "title terms set"),
};
constexpr SubjectFields kResolutionSubjects[] = {
    subject_fields<proto::ResolutionState>(SubjectKind::kResolution, "resolution/", nothing_at_stake),
    subject_fields<proto::Successors>(SubjectKind::kConfig, "config/successors", nothing_at_stake),
    subject_fields<proto::BankAppointments>(SubjectKind::kConfig, "config/banks", nothing_at_stake),
    subject_fields<proto::AddedCodes>(SubjectKind::kConfig, "config/codes", nothing_at_stake),
    subject_fields<proto::Stops>(SubjectKind::kConfig, "config/stops", nothing_at_stake),
    subject_fields<proto::VotersChanged>(SubjectKind::kConfig, "config/voters/changed", nothing_at_stake, 2),
};
constexpr DueTime kVetoWindowEnd[] = {
    due_time<proto::ResolutionState, veto_window_end<proto::ResolutionState>,
             &proto::ResolutionState::proposed_by>()};
constexpr DueRule kResolutionDueRules[] = {
    {kDueResolutionWindowOver, "veto window over", end_veto_window, kVetoWindowEnd},
};

}  // namespace

const Family kResolutionFamily = {"resolutions",
                                  kResolutionRecords,
                                  kResolutionEffects,
                                  kResolutionSubjects,
                                  kResolutionDueRules,
                                  {},
                                  decision_tasks<proto::ResolutionState, is_decided>};

Result<void> check_room(const google::protobuf::Message& fields, const std::string& field) {
  constexpr std::size_t kBytesMax = 15'000;  // kSubjectValueBytesMax, but for one row and what stands beside
  if (fields.ByteSizeLong() <= kBytesMax) return {};
  return error(Code::E_LIMIT, "the chain has reached its limit for decisions of this type", field);
}

}  // namespace circula::ledger
