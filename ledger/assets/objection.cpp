#include "ledger/assets/objection.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/adoption.h"
#include "ledger/assets/certificate.h"
#include "ledger/assets/reg_order.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/affiliation.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/outage.h"
#include "ledger/members/precedence.h"
#include "ledger/state/task.h"
#include "ledger/values/calendar.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr int kObjectionsMax = 32;  // of a title at a time
constexpr int kHeardMax = 64;
constexpr int kAnswersMax = 16;
constexpr std::size_t kObjectionNoteMax = 400;

void write(Execution& execution, const ShortId& id, const proto::ObjectionState& state) {
  execution.change(objection_key(id), kEffectObjection, state, state);
}

// Whether it is one of those against whom an objection is raised.
bool has_part(Execution& execution, const proto::TitleState& title, const ShortId& subject,
              const std::string& oid) {
  if (std::ranges::find(title.applicants(), oid) != title.applicants().end()) return true;
  return std::ranges::any_of(kRightKinds, [&](proto::RightKind right) {
    return held_ppm(right_table(execution, subject, right), oid) > 0;
  });
}

Result<void> check_said(std::uint32_t rules, const std::string& note, const proto::DataDigest& evidence,
                        bool has_evidence, const std::string& field) {
  if (note.empty() && !has_evidence)
    return error(Code::E_FORMAT, "a note or evidence is required", field + ".note");
  if (auto good = check_text(rules, note, kObjectionNoteMax, field + ".note"); !good) return good;
  return has_evidence ? check_data_digest(evidence, field + ".evidence") : Result<void>();
}

// An organisation is heard once on each ground.
Result<void> check_not_heard(Execution& execution, const proto::TitleState& title,
                             const proto::ObjectionOpen& body) {
  const std::string& objector = execution.author_oid();
  for (const std::string& other : title.objections()) {
    const auto state = execution.read<proto::ObjectionState>(objection_key(short_id(other)));
    if (state && state->objector() == objector)
      return error(Code::E_DUPLICATE, UserMessage("{} already has an open objection to this title", objector),
                   "open.subject");
  }
  const bool heard = std::ranges::any_of(title.heard(), [&](const proto::HeardObjection& before) {
    return before.objector() == objector && before.ground() == body.ground();
  });
  if (!heard) return {};
  return error(
      Code::E_DUPLICATE,
      "your objection on this ground has already been decided; a further challenge requires a court ruling",
      "open.ground");
}

Result<void> open(Execution& execution, const proto::ObjectionOpen& body) {
  if (body.ground() == proto::OBJECTION_GROUND_UNSPECIFIED)
    return error(Code::E_FORMAT, "an objection requires a ground", "open.ground");
  if (auto good =
          check_said(execution.rules().number(), body.note(), body.evidence(), body.has_evidence(), "open");
      !good)
    return good;
  const auto subject = find_registered(execution, body.subject(), "open.subject");
  if (!subject) return subject.error();
  const std::string& objector = execution.author_oid();
  if (auto signed_by = execution.require(objector, kExecutive, "author"); !signed_by) return signed_by;
  const bool has_certificate = execution.rules().has(Feature::kLateChallenges)
                                   ? is_revocable(execution, *subject)
                                   : subject->is_in_force(execution.time_s());
  if (subject->status() != proto::ASSET_STATUS_NOTICE && !has_certificate)
    return error(Code::E_STATE, "objections apply only to a published application or a title in force",
                 "open.subject");
  proto::TitleState title = title_of(execution, *subject);
  if (has_part(execution, title, subject->id(), objector))
    return error(Code::E_STANDING,
                 UserMessage("{} is a party to the title and cannot object to it", objector), "author");
  if (title.objections_size() >= kObjectionsMax)
    return error(Code::E_LIMIT, "the title has reached the limit of 32 open objections", "open.subject");
  if (auto good = check_not_heard(execution, title, body); !good) return good;
  proto::ObjectionState state;
  state.set_subject(body.subject());
  state.set_objector(objector);
  state.set_ground(body.ground());
  state.set_note(body.note());
  if (body.has_evidence()) *state.mutable_evidence() = body.evidence();
  state.set_decide_by_s(
      working_days_later(execution, execution.time_s(), title_terms(execution).answer_working_days()));
  state.set_status(proto::OBJECTION_STATUS_OPEN);
  const SubjectKey key = objection_key(execution.new_id());
  if (execution.exists(key)) return error(Code::E_DUPLICATE, UserMessage("{} already exists", key));
  write(execution, execution.new_id(), state);
  title.add_objections(std::string(execution.new_id().text()));
  write_title(execution, subject->id(), kEffectTitleObjected, title);
  return {};
}

struct Open {
  ShortId id;
  proto::ObjectionState state;
  Registered subject;
  proto::TitleState title;
};
Result<Open> find_open(Execution& execution, const std::string& id, const std::string& field) {
  auto state = execution.find_object<proto::ObjectionState>(id, field);
  if (!state) return state.error();
  if (state->status() != proto::OBJECTION_STATUS_OPEN)
    return error(Code::E_STATE, "the objection is no longer open", field);
  auto subject = find_registered(execution, state->subject(), field);
  if (!subject) return subject.error();
  proto::TitleState title = title_of(execution, *subject);
  return Open{short_id(id), *std::move(state), *std::move(subject), std::move(title)};
}

Result<void> reply(Execution& execution, const proto::ObjectionReply& body) {
  if (auto good =
          check_said(execution.rules().number(), body.note(), body.evidence(), body.has_evidence(), "reply");
      !good)
    return good;
  auto found = find_open(execution, body.objection(), "reply.objection");
  if (!found) return found.error();
  const std::string& author = execution.author_oid();
  if (auto signed_by = execution.require(author, kExecutive, "author"); !signed_by) return signed_by;
  if (!has_part(execution, found->title, found->subject.id(), author))
    return error(Code::E_STANDING, "only an applicant or holder can answer an objection", "author");
  if (found->state.answers_size() >= kAnswersMax)
    return error(Code::E_LIMIT, "the objection has reached the limit of 16 answers", "reply.objection");
  proto::ObjectionAnswer& answer = *found->state.add_answers();
  answer.set_by(author);
  answer.set_note(body.note());
  if (body.has_evidence()) *answer.mutable_evidence() = body.evidence();
  write(execution, found->id, found->state);
  return {};
}

// The title goes on.
void drop(Execution& execution, Open& open) {
  auto& objections = *open.title.mutable_objections();
  const auto found = std::ranges::find(objections, open.id.text());
  if (found != objections.end()) objections.erase(found);
  auto& heard = *open.title.mutable_heard();
  if (heard.size() >= kHeardMax) heard.erase(heard.begin());
  proto::HeardObjection& last = *heard.Add();
  last.set_objector(open.state.objector());
  last.set_ground(open.state.ground());
  write_title(execution, open.subject.id(), kEffectTitleObjected, open.title);
}

Result<void> withdraw(Execution& execution, const proto::ObjectionWithdraw& body) {
  auto found = find_open(execution, body.objection(), "withdraw.objection");
  if (!found) return found.error();
  if (auto signed_by = execution.require(found->state.objector(), kExecutive, "withdraw.objection");
      !signed_by)
    return signed_by;
  found->state.set_status(proto::OBJECTION_STATUS_WITHDRAWN);
  write(execution, found->id, found->state);
  drop(execution, *found);
  return {};
}

// Nobody decides after the regulator, so it can reject even its own affiliate's objection.
Result<void> check_impartial(Execution& execution, const std::string& judge,
                             const proto::ObjectionState& objection, bool upholds) {
  if (execution.rules().has(Feature::kDecidableObjections) && !upholds &&
      execution.time_s() >= response_deadline(execution, objection.decide_by_s()))
    return {};
  return check_unrelated(execution, judge, objection.objector(), "author");
}

// A regulator can make an objection overdue by suspending the registrar, so upholding has the limits of a seizure.
Result<void> check_regulator_may_uphold(Execution& execution, const Open& open) {
  CIRCULA_TRY(check_orders_liftable(execution, open.subject.id()));
  std::set<std::string> owners;
  for (const proto::RightKind right : kRightKinds) {
    const proto::RightState table = right_table(execution, open.subject.id(), right);
    for (const proto::Holder& holder : table.holders()) owners.insert(holder.oid());
  }
  if (owners.empty()) owners.insert(open.title.applicants().begin(), open.title.applicants().end());
  for (const std::string& owner : owners) {
    CIRCULA_TRY(check_may_dispossess(execution, owner, "author"));
  }
  return check_not_reversed(execution, title_key(open.subject.id()));
}

Result<void> require_judge(Execution& execution, const Open& open, bool upholds) {
  if (auto good = check_impartial(execution, execution.author_oid(), open.state, upholds); !good) return good;
  if (execution.time_s() < response_deadline(execution, open.state.decide_by_s())) {
    const auto registrar = require_independent_registrar(execution, open.subject);
    return registrar ? Result<void>() : registrar.error();
  }
  if (!has_authority(execution, execution.author_oid(), {.in = supervised_place(execution, open.subject)}))
    return error(Code::E_LATE,
                 UserMessage("the registrar's deadline passed at {}; a responsible regulator must now decide",
                             format_time(response_deadline(execution, open.state.decide_by_s()))),
                 "author");
  if (upholds && execution.rules().has(Feature::kRegulatorRanks)) {
    CIRCULA_TRY(check_regulator_may_uphold(execution, open));
  }
  return execution.require(execution.author_oid(), kExecutive, "author");
}

// REQUIRES: published or revocable, since objections end with a title.
void uphold(Execution& execution, const Open& open, const proto::ObjectionResolve& body) {
  if (open.subject.status() == proto::ASSET_STATUS_NOTICE) {
    proto::AssetRefused why;
    why.set_registrar(open.subject.registrar());
    why.set_reason(proto::REFUSAL_REASON_OBJECTION);
    end_application(execution, open.subject, why, open.id.text());
    prevent_adoption(execution, open.subject);
    return;
  }
  proto::CertificateRevoked why;
  why.set_reason(proto::REVOCATION_REASON_RULING);
  *why.mutable_document() = body.document();
  end_certificate(execution, open.subject, Ending::kRevoked, why, open.id.text());
}

Result<void> resolve(Execution& execution, const proto::ObjectionResolve& body) {
  if (body.reason().empty()) return error(Code::E_FORMAT, "the decision requires a reason", "resolve.reason");
  if (auto good = check_text(execution.rules().number(), body.reason(), kObjectionNoteMax, "resolve.reason");
      !good)
    return good;
  if (body.upheld() && !body.has_document())
    return error(Code::E_FORMAT, "upholding an objection requires the digest of the ruling or case file",
                 "resolve.document");
  if (body.has_document()) {
    if (auto good = check_data_digest(body.document(), "resolve.document"); !good) return good;
  }
  auto found = find_open(execution, body.objection(), "resolve.objection");
  if (!found) return found.error();
  if (auto signed_by = require_judge(execution, *found, body.upheld()); !signed_by) return signed_by;
  found->state.set_status(body.upheld() ? proto::OBJECTION_STATUS_UPHELD : proto::OBJECTION_STATUS_REJECTED);
  found->state.set_decided_by(execution.author_oid());
  found->state.set_reason(body.reason());
  if (body.has_document()) *found->state.mutable_document() = body.document();
  write(execution, found->id, found->state);
  if (!body.upheld()) {
    drop(execution, *found);
  } else {
    uphold(execution, *found, body);
  }
  return {};
}

Result<void> apply_objection(Execution& execution, const proto::Objection& body) {
  switch (body.op_case()) {
    case proto::Objection::kOpen:
      return open(execution, body.open());
    case proto::Objection::kReply:
      return reply(execution, body.reply());
    case proto::Objection::kWithdraw:
      return withdraw(execution, body.withdraw());
    case proto::Objection::kResolve:
      return resolve(execution, body.resolve());
    case proto::Objection::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

std::optional<Veto> objection_guard(Execution& execution, const Target& target) {
  const auto title = execution.read<proto::TitleState>(title_key(target.id));
  if (!title || title->objections().empty()) return std::nullopt;
  return Veto{error(Code::E_OBJECTION_OPEN,
                    UserMessage("the title has open objections ({})", title->objections_size()))};
}

bool is_open_objection(const proto::ObjectionState& objection) {
  return objection.status() == proto::OBJECTION_STATUS_OPEN;
}

std::set<std::string> challenged_parties(Execution& execution, const Registered& subject) {
  const proto::TitleState title = title_of(execution, subject);
  std::set<std::string> parties(title.applicants().begin(), title.applicants().end());
  for (const proto::RightKind right : kRightKinds) {
    for (std::string& oid : holders_of(execution, subject.id(), right)) parties.insert(std::move(oid));
  }
  return parties;
}

void judge_task(Execution& execution, const proto::ObjectionState& objection, TaskList& list) {
  const auto subject = read_registered(execution, short_id(objection.subject()));
  if (!subject) return;
  const std::uint64_t due_ms = ledger_ms(response_deadline(execution, objection.decide_by_s()));
  const std::set<std::string> owners = challenged_parties(execution, *subject);
  if (execution.time_ms() < due_ms) {
    const std::string registrar = registrar_in_charge(execution, *subject);
    Result<void> is_impartial = check_unrelated(execution, registrar, objection.objector(), {});
    for (const proto::TitleState title = title_of(execution, *subject);
         const std::string& oid : title.applicants()) {
      if (is_impartial) is_impartial = check_unrelated(execution, registrar, oid, {});
    }
    return list.add({.action = "decide_objection",
                     .actors = {registrar},
                     .due_ms = due_ms,
                     .otherwise = "regulator_decides",
                     .permitted = is_impartial,
                     .waiting = {owners.begin(), owners.end()}});
  }
  list.add({.action = "decide_instead",
            .role = "regulator",
            .due_ms = due_ms,
            .waiting = {owners.begin(), owners.end()}});
  if (list.candidate.empty() || !check_impartial(execution, list.candidate, objection, false)) return;
  if (has_authority(execution, list.candidate,
                    {.in = supervised_place(execution, *subject), .is_active = true}))
    list.tasks.back().actors = {list.candidate};
}

void reply_task(Execution& execution, const proto::ObjectionState& objection, TaskList& list) {
  const auto subject = read_registered(execution, short_id(objection.subject()));
  if (!subject || objection.answers_size() >= kAnswersMax) return;
  std::set<std::string> parties = challenged_parties(execution, *subject);
  for (const proto::ObjectionAnswer& answer : objection.answers()) parties.erase(answer.by());
  if (parties.empty()) return;
  list.add({.action = "reply_objection",
            .actors = {parties.begin(), parties.end()},
            .due_ms = ledger_ms(response_deadline(execution, objection.decide_by_s())),
            .otherwise = "decided_without_reply"});
}

constexpr RecordType kObjectionRecords[] = {
    record_type<proto::Objection, apply_objection>(9, 1, "OBJECTION")};
constexpr EffectType kObjectionEffects[] = {
    effect_type<proto::ObjectionState>(kEffectObjection, "objection")};
constexpr SubjectFields kObjectionSubjects[] = {
    subject_fields<proto::ObjectionState>(SubjectKind::kObjection, "objection/", nothing_at_stake)};
constexpr Action kObjectedActions[] = {Action::kCertify, Action::kChange, Action::kTransfer,
                                       Action::kLicense};
constexpr Guard kObjectionGuards[] = {{kObjectedActions, objection_guard}};

}  // namespace

const Family kObjectionFamily = {"objection",
                                 kObjectionRecords,
                                 kObjectionEffects,
                                 kObjectionSubjects,
                                 {},
                                 kObjectionGuards,
                                 task_rule<proto::ObjectionState, is_open_objection, judge_task, reply_task>};

void end_objections(Execution& execution, const proto::TitleState& title, std::string_view decided) {
  for (const std::string& objection : title.objections()) {
    auto state = execution.read<proto::ObjectionState>(objection_key(short_id(objection)));
    if (!state || objection == decided) continue;
    state->set_status(proto::OBJECTION_STATUS_ENDED);
    write(execution, short_id(objection), *state);
  }
}

}  // namespace circula::ledger
