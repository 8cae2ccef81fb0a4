#include "ledger/sharing/share_request.h"

#include "crypto/try.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/title.h"
#include "ledger/format/data_digest.h"
#include "ledger/format/json_field.h"
#include "ledger/members/outage.h"
#include "ledger/members/terms.h"
#include "ledger/sharing/catalogue.h"
#include "ledger/sharing/share.h"
#include "ledger/sharing/share_bar.h"
#include "ledger/sharing/share_parties.h"
#include "ledger/sharing/share_terms.h"
#include "ledger/sharing/sharing_checks.h"

namespace circula::ledger {
namespace {

constexpr std::size_t kShareScenarioBytesMax = 1'000;

Result<void> check_share_status(const Execution& execution, const proto::ShareState& share,
                                std::initializer_list<proto::ShareStatus> allowed) {
  if (std::ranges::count(allowed, share.status()) == 0)
    return error(
        Code::E_STATE,
        UserMessage("this operation is not allowed while the request's status is {}",
                    enum_text(must(proto::ShareStatus_descriptor()->FindValueByNumber(share.status())))));
  if (share_over_at(share, execution.time_s()) == 0) return {};
  return error(Code::E_LICENCE_INACTIVE,
               UserMessage("the grant expired at {}; further use requires a new request",
                           format_time(share.terms().to_s())));
}

// --- before the answer

void start_answer_period(Execution& execution, proto::ShareState& share) {
  const proto::Terms terms = chain_terms(execution);
  const std::uint32_t days = share.attribute() == proto::SHARING_ATTRIBUTE_CONDITIONAL
                                 ? terms.share_conditional_working_days()
                                 : terms.share_unconditional_working_days();
  share.set_status(proto::SHARE_STATUS_REQUESTED);
  share.set_answer_due_s(
      working_days_later(execution, execution.time_s(), days + share.extended_working_days()));
}

Result<void> request_share(Execution& execution, const proto::ShareRequest& body) {
  CIRCULA_TRY(check_data_digest(body.basis(), "request.basis"));
  CIRCULA_TRY(check_sharing_text(execution.rules().number(), body.scenario(), "request.scenario",
                                 kShareScenarioBytesMax));
  const std::string& receiver = execution.author_oid();
  CIRCULA_TRY(regulator_of_department(execution, receiver, "author"));
  CIRCULA_TRY(execution.require(receiver, kCdo, "author"));
  CIRCULA_TRY(const auto entry, find_shareable_entry(execution, body.catalogue(), "request.catalogue"));
  if (entry.provider() == receiver)
    return error(Code::E_REF, "a department cannot request its own data", "request.catalogue");
  CIRCULA_TRY(const auto regulator,
              regulator_of_department(execution, entry.provider(), "request.catalogue"));
  CIRCULA_TRY(check_requested_terms(body.terms(), entry.content(), execution.time_s()));
  const SubjectKey key = share_key(execution.new_id());
  if (execution.exists(key)) return error(Code::E_DUPLICATE, UserMessage("{} already exists", key));

  proto::ShareState share;
  share.set_catalogue(body.catalogue());
  share.set_name(entry.content().name());
  share.set_attribute(entry.content().attribute());
  share.set_grade(entry.content().grade());
  share.set_provider(entry.provider());
  share.set_receiver(receiver);
  share.set_regulator(regulator);
  *share.mutable_basis() = body.basis();
  share.set_scenario(body.scenario());
  *share.mutable_requested() = body.terms();
  share.set_requested_at_s(execution.time_s());
  start_answer_period(execution, share);
  execution.change(key, kEffectShare, share, share);
  return {};
}

Result<void> check_answer_postponable(const Execution& execution, const proto::ShareState& share) {
  CIRCULA_TRY(check_share_status(execution, share, {proto::SHARE_STATUS_REQUESTED}));
  if (execution.time_s() < response_deadline(execution, share.answer_due_s())) return {};
  return error(Code::E_LATE,
               UserMessage("the answer was due by {} and can no longer be postponed; answer the request",
                           day_key(share.answer_due_s() - 1)));
}

Result<void> ask_for_documents(Execution& execution, const proto::ShareReason& body,
                               proto::ShareState& share) {
  CIRCULA_TRY(check_answer_postponable(execution, share));
  if (share.asked_at_s() != 0) return error(Code::E_STATE, "the provider can ask for documents only once");
  share.set_status(proto::SHARE_STATUS_INCOMPLETE);
  share.set_reason(body.reason());
  share.set_asked_at_s(execution.time_s());
  share.clear_answer_due_s();
  return {};
}

Result<void> complete_share(Execution& execution, const proto::ShareEvidence& body,
                            proto::ShareState& share) {
  CIRCULA_TRY(check_data_digest(body.document(), "complete.document"));
  CIRCULA_TRY(check_share_status(execution, share, {proto::SHARE_STATUS_INCOMPLETE}));
  *share.mutable_supplement() = body.document();
  share.set_completed_at_s(execution.time_s());
  start_answer_period(execution, share);
  return {};
}

Result<void> extend_share(Execution& execution, const proto::ShareExtend& body, proto::ShareState& share) {
  CIRCULA_TRY(check_answer_postponable(execution, share));
  if (share.extended_working_days() != 0)
    return error(Code::E_STATE, "the time to answer can be extended only once");
  const std::uint32_t days_max = chain_terms(execution).share_extension_working_days();
  if (body.working_days() == 0 || body.working_days() > days_max)
    return error(
        Code::E_LIMIT,
        UserMessage("the extension must be 1 to {} working days, not {}", days_max, body.working_days()),
        "extend.working_days");
  CIRCULA_TRY(require_share_regulator(execution, share));
  share.set_reason(body.reason());
  share.set_extended_working_days(body.working_days());
  share.set_answer_due_s(working_days_later(execution, share.answer_due_s() - 1, body.working_days()));
  return {};
}

// --- the answer

void record_share_answer(const Execution& execution, proto::ShareState& share, proto::ShareStatus status) {
  share.set_status(status);
  share.set_decided_by(execution.author_oid());
  if (share.answered_at_s() == 0) share.set_answered_at_s(execution.time_s());
}

void start_provision_period(Execution& execution, proto::ShareState& share) {
  share.set_provide_due_s(working_days_later(execution, execution.time_s(),
                                             chain_terms(execution).share_provision_working_days()));
}

// A regulator can also replace a grant, whose narrow terms may amount to a refusal.
Result<void> check_open_to_grant(const Execution& execution, const proto::ShareState& share) {
  if (share.status() != proto::SHARE_STATUS_GRANTED || execution.author_oid() == share.provider())
    return check_share_status(
        execution, share,
        {proto::SHARE_STATUS_REQUESTED, proto::SHARE_STATUS_INCOMPLETE, proto::SHARE_STATUS_REFUSED});
  if (share.provided_at_s() == 0) return {};
  return check_share_status(execution, share, {proto::SHARE_STATUS_GRANTED});
}

Result<void> grant_share(Execution& execution, const proto::ShareGrant& body, proto::ShareState& share) {
  const Seconds now_s = execution.time_s();
  CIRCULA_TRY(check_open_to_grant(execution, share));
  CIRCULA_TRY(check_share_precedence(execution, share, share.decided_by()));
  CIRCULA_TRY(check_share_rank(execution, share, share.resumed_by()));
  CIRCULA_TRY(const auto entry, find_shareable_entry(execution, share.catalogue(), "grant.share"));
  CIRCULA_TRY(check_share_departments(execution, share, "grant.share"));
  proto::ShareTerms widest = share.requested();
  // The provider released the data on this condition.
  if (share.provided_at_s() != 0) widest.set_retention_days(share.terms().retention_days());
  CIRCULA_TRY(auto terms, granted_share_terms(body.terms(), widest, now_s));
  CIRCULA_TRY(lift_all_share_bars(execution, share));
  share.set_grade(std::max(share.grade(), entry.content().grade()));
  if (execution.author_oid() == share.provider() && share.grade() >= kGradeImportant) {
    CIRCULA_TRY(execution.require(share.provider(), kOfficer, "signers"));
  }
  if (share.granted_at_s() == 0 || share_over_at(share, now_s) != 0) start_provision_period(execution, share);
  if (share.granted_at_s() == 0) share.set_granted_at_s(now_s);
  *share.mutable_terms() = std::move(terms);
  share.clear_reason();
  record_share_answer(execution, share, proto::SHARE_STATUS_GRANTED);
  return {};
}

// False once a grant has become impossible, so that the provider can still answer.
bool must_grant_share(Execution& execution, const proto::ShareState& share) {
  const auto entry = find_shareable_entry(execution, share.catalogue(), {});
  return share.attribute() == proto::SHARING_ATTRIBUTE_UNCONDITIONAL && entry &&
         entry->content().attribute() == share.attribute() && check_share_departments(execution, share, {}) &&
         execution.time_s() < share.requested().to_s() && !is_share_barred(execution, share);
}

Result<void> refuse_share(Execution& execution, const proto::ShareReason& body, proto::ShareState& share) {
  CIRCULA_TRY(
      check_share_status(execution, share, {proto::SHARE_STATUS_REQUESTED, proto::SHARE_STATUS_INCOMPLETE}));
  if (must_grant_share(execution, share))
    return error(Code::E_STATE,
                 "the data is shared unconditionally; grant the request, or ask a regulator to end it");
  share.set_reason(body.reason());
  share.set_refused_at_s(execution.time_s());
  record_share_answer(execution, share, proto::SHARE_STATUS_REFUSED);
  CIRCULA_TRY(bar_share(execution, share));
  return {};
}

// --- after the grant

Result<void> confirm_provision(Execution& execution, const proto::ShareEvidence& body,
                               proto::ShareState& share) {
  CIRCULA_TRY(check_share_status(execution, share, {proto::SHARE_STATUS_GRANTED}));
  if (share.provided_at_s() != 0) return error(Code::E_STATE, "the data has already been provided");
  CIRCULA_TRY(check_share_departments(execution, share, "provided.share"));
  CIRCULA_TRY(require_barring_regulators(execution, share));
  if (body.has_document()) {
    CIRCULA_TRY(check_data_digest(body.document(), "provided.document"));
    *share.mutable_document() = body.document();
  }
  share.set_provided_at_s(execution.time_s());
  return {};
}

Result<void> check_share_provided(const Execution& execution, const proto::ShareState& share) {
  CIRCULA_TRY(
      check_share_status(execution, share, {proto::SHARE_STATUS_GRANTED, proto::SHARE_STATUS_SUSPENDED}));
  if (share.provided_at_s() == 0) return error(Code::E_STATE, "the data has not been provided yet");
  return {};
}

bool has_open_defect(const proto::ShareState& share) {
  return share.has_correction() && share.correction().corrected_at_s() == 0;
}

Result<void> report_share_defect(Execution& execution, const proto::ShareReason& body,
                                 proto::ShareState& share) {
  CIRCULA_TRY(check_share_provided(execution, share));
  if (has_open_defect(share))
    return error(Code::E_STATE, "the provider must first answer the previous defect report");
  proto::ShareCorrection& correction = *share.mutable_correction();
  correction.Clear();
  correction.set_defect(body.reason());
  correction.set_reported_at_s(execution.time_s());
  correction.set_due_s(working_days_later(execution, execution.time_s(),
                                          chain_terms(execution).share_correction_working_days()));
  share.set_corrections(share.corrections() + 1);
  return {};
}

Result<void> answer_share_defect(Execution& execution, const proto::ShareReason& body,
                                 proto::ShareState& share) {
  CIRCULA_TRY(check_share_provided(execution, share));
  if (!has_open_defect(share)) return error(Code::E_STATE, "no defect report awaits an answer");
  share.mutable_correction()->set_corrected_at_s(execution.time_s());
  share.mutable_correction()->set_response(body.reason());
  if (execution.time_s() >= response_deadline(execution, share.correction().due_s()))
    share.set_late_corrections(share.late_corrections() + 1);
  return {};
}

Result<void> authorise_over_suspension(Execution& execution, const proto::ShareState& share) {
  // The receiver's own regulator cannot override the provider.
  if (share.suspended_by() == share.provider() && execution.author_oid() != share.provider()) {
    CIRCULA_TRY(require_share_regulator(execution, share));
  }
  return check_share_precedence(execution, share, share.suspended_by());
}

// A regulator can take over a suspension; otherwise, suspending first would keep the right to resume.
Result<void> suspend_share(Execution& execution, const proto::ShareReason& body, proto::ShareState& share) {
  if (execution.author_oid() == share.provider()) {
    CIRCULA_TRY(check_share_provided(execution, share));
  } else {
    CIRCULA_TRY(
        check_share_status(execution, share, {proto::SHARE_STATUS_GRANTED, proto::SHARE_STATUS_SUSPENDED}));
    CIRCULA_TRY(check_share_rank(execution, share, share.decided_by()));
  }
  CIRCULA_TRY(check_share_rank(execution, share, share.resumed_by()));
  if (share.suspended_by() == execution.author_oid())
    return error(Code::E_STATE, "the sharing is already suspended");
  CIRCULA_TRY(authorise_over_suspension(execution, share));
  if (share.provided_at_s() == 0 && execution.time_s() < share.provide_due_s()) share.clear_provide_due_s();
  share.set_status(proto::SHARE_STATUS_SUSPENDED);
  share.set_reason(body.reason());
  share.set_suspended_by(execution.author_oid());
  CIRCULA_TRY(bar_share(execution, share));
  return {};
}

Result<void> resume_share(Execution& execution, const proto::ShareResume& /*body*/,
                          proto::ShareState& share) {
  CIRCULA_TRY(check_share_status(execution, share, {proto::SHARE_STATUS_SUSPENDED}));
  CIRCULA_TRY(authorise_over_suspension(execution, share));
  CIRCULA_TRY(check_share_departments(execution, share, "resume.share"));
  CIRCULA_TRY(require_barring_regulators(execution, share));
  const std::string& author = execution.author_oid();
  if (author != share.suspended_by() && oversees_share_provider(execution, author, share))
    share.set_resumed_by(author);
  if (share.provide_due_s() == 0) start_provision_period(execution, share);
  lift_share_bars(execution, share);
  share.set_status(proto::SHARE_STATUS_GRANTED);
  share.clear_reason();
  share.clear_suspended_by();
  return {};
}

// A regulator's `end` of a closed request adds only the bar; otherwise, ending it first would prevent one.
Result<void> end_share(Execution& execution, const proto::ShareReason& body, proto::ShareState& share) {
  auto is_open = check_share_status(execution, share,
                                    {proto::SHARE_STATUS_REQUESTED, proto::SHARE_STATUS_INCOMPLETE,
                                     proto::SHARE_STATUS_GRANTED, proto::SHARE_STATUS_SUSPENDED});
  const std::string& author = execution.author_oid();
  if (!is_open && author == share.provider()) return is_open;
  if (author == share.provider()) {
    // Suspending and ending must not undo a regulator's grant or suspension.
    if (share.suspended_by() != author || share.decided_by() != author) {
      CIRCULA_TRY(execution.require(share.receiver(), kCdo, "signers"));
    }
  } else if (author != share.receiver()) {
    CIRCULA_TRY(check_share_precedence(execution, share, share.decided_by()));
    // The receiver's regulator must not preserve a grant by suspending it first.
    if (!oversees_share_provider(execution, author, share) ||
        oversees_share_provider(execution, share.suspended_by(), share)) {
      CIRCULA_TRY(check_share_precedence(execution, share, share.suspended_by()));
    }
    CIRCULA_TRY(check_share_rank(execution, share, share.resumed_by()));
  }
  CIRCULA_TRY(const bool is_barred, bar_share(execution, share));
  if (!is_open) return is_barred ? Result<void>() : is_open;
  share.set_status(proto::SHARE_STATUS_ENDED);
  share.set_reason(body.reason());
  share.set_ended_at_s(execution.time_s());
  share.set_ended_by(author);
  return {};
}

template <class Body>
Result<void> update_share(Execution& execution, const std::string& operation, const Body& body,
                          ShareAuthor allowed,
                          Result<void> (*update)(Execution&, const Body&, proto::ShareState&)) {
  if constexpr (requires { body.reason(); }) {
    CIRCULA_TRY(check_sharing_text(execution.rules().number(), body.reason(), operation + ".reason"));
  }
  const std::string field = operation + ".share";
  CIRCULA_TRY(auto share, execution.find_object<proto::ShareState>(body.share(), field));
  CIRCULA_TRY(require_share_author(execution, share, allowed));
  if (const auto updated = update(execution, body, share); !updated) {
    Error refusal = updated.error();
    if (refusal.field.empty()) refusal.field = field;
    return refusal;
  }
  execution.change(share_key(short_id(body.share())), kEffectShare, share, share);
  return {};
}

}  // namespace

Result<void> apply_share_request(Execution& execution, const proto::Share& body) {
  switch (body.op_case()) {
    case proto::Share::kRequest:
      return request_share(execution, body.request());
    case proto::Share::kAsk:
      return update_share(execution, "ask", body.ask(), ShareAuthor::kProvider, ask_for_documents);
    case proto::Share::kComplete:
      return update_share(execution, "complete", body.complete(), ShareAuthor::kReceiver, complete_share);
    case proto::Share::kExtend:
      return update_share(execution, "extend", body.extend(), ShareAuthor::kProvider, extend_share);
    case proto::Share::kGrant:
      return update_share(execution, "grant", body.grant(), ShareAuthor::kDecider, grant_share);
    case proto::Share::kRefuse:
      return update_share(execution, "refuse", body.refuse(), ShareAuthor::kDecider, refuse_share);
    case proto::Share::kProvided:
      return update_share(execution, "provided", body.provided(), ShareAuthor::kProvider, confirm_provision);
    case proto::Share::kCorrect:
      return update_share(execution, "correct", body.correct(), ShareAuthor::kReceiver, report_share_defect);
    case proto::Share::kCorrected:
      return update_share(execution, "corrected", body.corrected(), ShareAuthor::kProvider,
                          answer_share_defect);
    case proto::Share::kSuspend:
      return update_share(execution, "suspend", body.suspend(), ShareAuthor::kSupervisor, suspend_share);
    case proto::Share::kResume:
      return update_share(execution, "resume", body.resume(), ShareAuthor::kSupervisor, resume_share);
    case proto::Share::kEnd:
      return update_share(execution, "end", body.end(), ShareAuthor::kAnyParty, end_share);
    default:
      return error(Code::E_FORMAT, "the record specifies no operation", "op");
  }
}

}  // namespace circula::ledger
