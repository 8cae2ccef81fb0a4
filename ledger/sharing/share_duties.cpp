#include "ledger/sharing/share_duties.h"

#include "crypto/try.h"
#include "ledger/sharing/catalogue_content.h"
#include "ledger/sharing/share_bar.h"
#include "ledger/sharing/share_terms.h"
#include "ledger/sharing/sharing_checks.h"

namespace circula::ledger {
namespace {

// --- entries

bool has_unpublished_revision(const proto::CatalogueState& entry) {
  return entry.has_proposed() || awaits_review(entry);
}

void add_entry_tasks(Execution& /*execution*/, const proto::CatalogueState& entry, TaskList& list) {
  if (!awaits_review(entry)) list.add({.action = "revise_entry", .actors = {entry.provider()}});
}

// Timely reviews are dropped, so that a regulator's task list does not scan the whole catalogue.
Obligor entry_obligor(const proto::CatalogueState& entry) {
  const proto::CatalogueReview& review = entry.review();
  const bool was_late = entry.has_review() && review.reviewed_at_s() >= review.due_s();
  return awaits_review(entry) || was_late ? review.regulator() : Obligor();
}

void add_review_duty(Execution& /*execution*/, const proto::CatalogueState& entry, TaskList& list) {
  list.duties.push_back({.action = "review_entry",
                         .owed_by = entry.review().regulator(),
                         .owed_to = entry.provider(),
                         .title = shown_key(list.key),
                         .due_s = entry.review().due_s(),
                         .done_s = entry.review().reviewed_at_s(),
                         .evidence = list.key});
}

// --- the receiver's reports

std::int32_t share_year_of(Seconds time_s) { return civil_date(day_of(time_s)).year; }

// Each duty's evidence is the key of its report, even if that is not filed yet.
std::vector<Duty> receiver_duties(Execution& execution, const ShortId& id, const proto::ShareState& share) {
  std::vector<Duty> duties;
  if (share.provided_at_s() == 0) return duties;
  proto::AttestationScope scope;
  scope.set_share(std::string(id.text()));
  const auto add = [&](proto::AttestationKind kind, Duty duty) {
    duty.owed_to = share.provider();
    duty.due_s = std::min(duty.due_s, kTimeMax);
    duty.evidence = attested_key(kind, scope);
    if (const auto report = attestation_in_force(execution, kind, scope)) duty.done_s = report->issued_at_s();
    duties.push_back(std::move(duty));
  };
  const Seconds over_s = share_over_at(share, execution.time_s());
  const Seconds last_use_s = std::max(over_s - 1, share.provided_at_s());
  if (over_s != 0 && share.terms().retention_days() != 0)
    add(proto::ATTESTATION_KIND_ERASURE,
        {.action = "erase_after_share",
         .owed_by = share.receiver(),
         .due_s = start_of_day(day_of(last_use_s) + 1) + share.terms().retention_days() * kSecondsPerDay,
         .since_s = over_s});
  const std::int32_t last_year =
      over_s != 0 ? share_year_of(last_use_s) : share_year_of(execution.time_s()) - 1;
  for (std::int32_t year = share_year_of(share.provided_at_s()); year <= last_year; ++year) {
    scope.set_year(static_cast<std::uint32_t>(year));
    add(proto::ATTESTATION_KIND_USE,
        {.action = "report_use",
         .owed_by = share.receiver(),
         .occasion = std::to_string(year),
         .due_s = start_of_day(day_number({year + 1, 2, 1})),
         .since_s = over_s != 0 && year == last_year ? over_s : start_of_day(day_number({year + 1, 1, 1}))});
  }
  return duties;
}

// Returns the deadline of the duty that the report fulfils.
Result<Seconds> accept_share_report(Execution& execution, proto::AttestationState& report,
                                    const char* not_owed) {
  const ShortId id = short_id(report.scope().share());
  const auto share = execution.read<proto::ShareState>(share_key(id));
  // One refusal for all cases, because requests are private.
  if (!share || share->receiver() != report.issuer() || share->provided_at_s() == 0)
    return error(Code::E_ROLE,
                 UserMessage("{} has received no data under this sharing request", report.issuer()),
                 "author");
  const std::vector<Duty> duties = receiver_duties(execution, id, *share);
  const auto duty = std::ranges::find(duties, attested_key(report.kind(), report.scope()), &Duty::evidence);
  if (duty == duties.end()) return error(Code::E_STATE, not_owed, "scope");
  if (duty->done_s != 0)
    return error(Code::E_DUPLICATE,
                 UserMessage("this report was filed at {}; revoke it before filing another",
                             format_time(duty->done_s)),
                 "scope");
  report.add_readers(share->provider());
  return duty->due_s;
}

Result<void> file_use_report(Execution& execution, const proto::AttestationState* /*previous*/,
                             proto::AttestationState& report) {
  CIRCULA_TRY(accept_share_report(
      execution, report,
      "no report is owed for this year; report a year of use after that year or the sharing has ended"));
  return {};
}

// --- requests

bool is_unanswered_share(const proto::ShareState& share) {
  return share.status() == proto::SHARE_STATUS_REQUESTED || share.status() == proto::SHARE_STATUS_INCOMPLETE;
}

void add_share_tasks(Execution& /*execution*/, const proto::ShareState& share, TaskList& list) {
  if (share.status() == proto::SHARE_STATUS_INCOMPLETE)
    list.add({.action = "complete_share", .actors = {share.receiver()}});
}

Obligor share_provider(const proto::ShareState& share) { return share.provider(); }
Obligor share_receiver(const proto::ShareState& share) {
  return share.provided_at_s() != 0 ? share.receiver() : Obligor();
}

void list_share_duty(const proto::ShareState& share, Duty duty, TaskList& list) {
  duty.title = object_text(ObjectKind::kCatalogue, short_id(share.catalogue()));
  list.duties.push_back(std::move(duty));
}

Result<void> check_providable(Execution& execution, const proto::ShareState& share) {
  if (share.status() == proto::SHARE_STATUS_SUSPENDED)
    return error(Code::E_STATE, "the sharing is suspended");
  if (const auto bars = bars_on_grant(execution, share); !bars.empty())
    return error(
        Code::E_POLICY,
        UserMessage("{} stopped an earlier use of this data; that regulator or a superior one must also sign",
                    *bars.begin()));
  return check_share_departments(execution, share, {});
}

void add_provider_duties(Execution& execution, const proto::ShareState& share, TaskList& list) {
  for (Duty& duty : provider_duties(share, execution.time_s())) {
    duty.evidence = list.key;
    if (duty.action == "provide_share" && duty.done_s == 0)
      duty.permitted = check_providable(execution, share);
    list_share_duty(share, std::move(duty), list);
  }
}

void add_receiver_duties(Execution& execution, const proto::ShareState& share, TaskList& list) {
  for (Duty& duty : receiver_duties(execution, list.id(), share))
    list_share_duty(share, std::move(duty), list);
}

}  // namespace

std::vector<Duty> provider_duties(const proto::ShareState& share, Seconds now_s) {
  const Seconds over_s = share_over_at(share, now_s);
  std::vector<Duty> duties;
  const auto add = [&](Duty duty, Seconds due_s, Seconds done_s) {
    if (due_s == 0 || (done_s == 0 && over_s != 0 && over_s < due_s)) return;
    duty.owed_to = share.receiver();
    duty.due_s = due_s;
    duty.done_s = done_s != 0 ? done_s : over_s;
    duty.is_unfulfilled = done_s == 0 && over_s != 0;
    duties.push_back(std::move(duty));
  };
  add({.action = "answer_share", .owed_by = share.provider()}, share.answer_due_s(), share.answered_at_s());
  add({.action = "provide_share", .owed_by = share.provider()}, share.provide_due_s(), share.provided_at_s());
  add({.action = "correct_share", .owed_by = share.provider()}, share.correction().due_s(),
      share.correction().corrected_at_s());
  return duties;
}

void sharing_tasks(TaskList& list) {
  task_rule<proto::CatalogueState, has_unpublished_revision, add_entry_tasks>(list);
  duty_rule<proto::CatalogueState, entry_obligor, add_review_duty>(list);
  task_rule<proto::ShareState, is_unanswered_share, add_share_tasks>(list);
  duty_rule<proto::ShareState, share_provider, add_provider_duties>(list);
  duty_rule<proto::ShareState, share_receiver, add_receiver_duties>(list);
}

Result<void> file_share_erasure(Execution& execution, proto::AttestationState& report) {
  CIRCULA_TRY(const Seconds due_s,
              accept_share_report(
                  execution, report,
                  "no erasure is owed: the sharing has not ended, or its grant has no retention period"));
  report.set_erase_by_s(due_s);
  return {};
}

const AttestationRule kUseRule = {.kind = proto::ATTESTATION_KIND_USE,
                                  .scopes = {kScopeShare | kScopeYear},
                                  .issuer = Issuer::kCustom,
                                  .on_issue = file_use_report};

}  // namespace circula::ledger
