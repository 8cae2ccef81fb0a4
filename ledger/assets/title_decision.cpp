// Record 8 CERTIFY, version 2: what a registrar does beside publishing, refusing and revoking.
#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/certificate.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "ledger/assets/title_records.h"
#include "ledger/assets/title_request.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/affiliation.h"
#include "ledger/members/identity.h"
#include "ledger/members/outage.h"
#include "ledger/values/calendar.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr std::size_t kDecisionReasonMax = 200;

// An application that the registrar has not published yet, and its title.
struct Examined {
  Registered subject;
  proto::TitleState title;
};
Result<Examined> find_examined(Execution& execution, const std::string& id, const std::string& field) {
  auto subject = find_registered(execution, id, field);
  if (!subject) return subject.error();
  if (auto registrar = require_independent_registrar(execution, *subject); !registrar)
    return registrar.error();
  if (subject->status() != proto::ASSET_STATUS_APPLIED)
    return error(Code::E_STATE, "the application is no longer at this stage", field);
  proto::TitleState title = title_of(execution, *subject);
  return Examined{*std::move(subject), std::move(title)};
}

Result<void> accept(Execution& execution, const proto::TitleAcceptance& body) {
  CIRCULA_TRY(auto examined, find_examined(execution, body.subject(), "accept.subject"));
  proto::TitleState& title = examined.title;
  if (!awaits_acceptance(title, execution.time_s()))
    return error(Code::E_STATE, "the application has already been accepted", "accept.subject");
  title.set_accepted_at_s(execution.time_s());
  title.set_examine_by_s(
      working_days_later(execution, execution.time_s(), title_terms(execution).examine_working_days()));
  write_title(execution, examined.subject.id(), kEffectTitleClock, title);
  return {};
}

Result<void> extend(Execution& execution, const proto::TitleExtension& body) {
  if (body.reason().empty()) return error(Code::E_FORMAT, "a reason is required", "extend.reason");
  if (auto good = check_text(execution.rules().number(), body.reason(), kDecisionReasonMax, "extend.reason");
      !good)
    return good;
  auto examined = find_examined(execution, body.subject(), "extend.subject");
  if (!examined) return examined.error();
  proto::TitleState& title = examined->title;
  if (title.extended())
    return error(Code::E_STATE, "the examination can be extended only once", "extend.subject");
  if (execution.time_s() >= response_deadline(execution, title.examine_by_s()))
    return error(Code::E_LATE,
                 UserMessage("the examination deadline passed at {}", format_time(title.examine_by_s())),
                 "extend.subject");
  title.set_extended(true);
  title.set_examine_by_s(
      working_days_later(execution, title.examine_by_s() - 1, title_terms(execution).examine_working_days()));
  write_title(execution, examined->subject.id(), kEffectTitleClock, title);
  return {};
}

Result<void> notice(Execution& execution, const proto::TitleNotice& body) {
  if (auto good = check_text(execution.rules().number(), body.waived_because(), kDecisionReasonMax,
                             "notice.waived_because");
      !good)
    return good;
  return open_notice(execution, body.subject(), !body.waived_because().empty(), "notice.subject");
}

Result<void> issue(Execution& execution, const proto::TitleIssue& body) {
  if (auto good =
          check_text(execution.rules().number(), body.beside_because(), kDecisionReasonMax, "beside_because");
      !good)
    return good;
  if (auto good = check_remarks(execution.rules().number(), body.remarks(), "remarks"); !good) return good;
  if (!body.national_no().empty()) {
    const auto subject = find_registered(execution, body.issue().subject(), "issue.subject");
    if (!subject) return subject.error();
    if (auto good = check_national_no(execution, body.national_no(), subject->id(), "national_no"); !good)
      return good;
  }
  return issue_certificate(execution, {body.issue(), body.issue().valid_to_s(), body.beside_because(),
                                       body.national_no(), body.remarks()});
}

Result<void> note(Execution& execution, const proto::TitleNotes& body) {
  if (auto good = check_remarks(execution.rules().number(), body.remarks(), "note.remarks"); !good)
    return good;
  const auto subject = find_certified(execution, body.subject(), "note.subject");
  if (!subject) return subject.error();
  if (auto registrar = require_registrar(execution, *subject); !registrar) return registrar.error();
  proto::TitleState title = title_of(execution, *subject);
  if (!body.national_no().empty()) {
    if (auto good = check_national_no(execution, body.national_no(), subject->id(), "note.national_no");
        !good)
      return good;
    title.set_national_no(body.national_no());
  }
  *title.mutable_remarks() = body.remarks();
  write_title(execution, subject->id(), kEffectTitleNoted, title);
  name_voucher(execution, body.national_no(), subject->id());
  return {};
}

Result<void> group(Execution& execution, const proto::TitleGrouping& body) {
  if (body.data().size() != Digest::kSize)
    return error(Code::E_FORMAT, "the digest must be 32 bytes", "group.data");
  const auto subject = find_registered(execution, body.subject(), "group.subject");
  if (!subject) return subject.error();
  CIRCULA_TRY(const auto registrar, require_registrar(execution, *subject));
  CIRCULA_TRY(execution.permit(Action::kGroup, Target::title(subject->id()), "group.subject"));
  proto::TitleState title = title_of(execution, *subject);
  if (title.data().empty())
    return error(Code::E_REF, "only titles to data assets can be grouped", "group.subject");
  if (is_title_over(execution, *subject)) return error(Code::E_STATE, "the title has ended", "group.subject");
  if (!execution.exists(data_key(Digest::from(crypto::as_bytes(body.data())))))
    return error(Code::E_NOT_FOUND, "no title is registered for this digest", "group.data");
  const std::string before = title.grouped();
  if (body.data() == (before.empty() ? title.data() : before))
    return error(Code::E_DUPLICATE, "the title is already in this group", "group.data");
  // A group shares its freezes, so an exchange could otherwise direct one at any title.
  if (execution.rules().has(Feature::kStrictAdoption) && !has_kind(registrar, proto::ORG_KIND_REGISTRAR) &&
      body.data() != title.data())
    return error(Code::E_ROLE, "only a registrar can group titles; ask the other title's registrar",
                 "author");
  if (!before.empty()) take_from_data(execution, before, subject->id());
  // It stays with those of its own file, who have the first claim to be told.
  title.set_grouped(body.data() == title.data() ? std::string() : body.data());
  if (auto listed = list_in_data(execution, body.data(), subject->id()); !listed) return listed;
  write_title(execution, subject->id(), kEffectTitleNoted, title);
  return {};
}

// A registrar, or an exchange that wants to trade by it.
Result<void> require_adopter(Execution& execution, const proto::TitleAdoption& body) {
  const auto author = active_organisation(execution, execution.author_oid(), "author");
  if (!author) return author.error();
  if (!has_kind(*author, proto::ORG_KIND_REGISTRAR) && !has_kind(*author, proto::ORG_KIND_EXCHANGE))
    return error(Code::E_ROLE, "only a registrar or an exchange can adopt a national certificate", "author");
  const bool is_important = body.description().grade() >= kGradeImportant;
  auto signed_by = is_important
                       ? require_for_grade(execution, execution.author_oid(), kGradeImportant, "author")
                       : execution.require(execution.author_oid(), kExecutive, "author");
  if (!signed_by) return signed_by;
  if (auto active = active_organisation(execution, body.applicant(), "adopt.applicant"); !active)
    return active.error();
  return check_unrelated(execution, execution.author_oid(), body.applicant(), "adopt.applicant");
}

Result<void> adopt(Execution& execution, const proto::TitleAdoption& body) {
  if (auto good = check_asset_description(execution.rules().number(), body.description()); !good) return good;
  if (auto good = check_data_digest(body.extract(), "adopt.extract"); !good) return good;
  if (body.national_no().empty())
    return error(Code::E_FORMAT, "the national registration number is required", "adopt.national_no");
  if (auto good = check_national_no(execution, body.national_no(), execution.new_id(), "adopt.national_no");
      !good)
    return good;
  if (auto signed_by = require_adopter(execution, body); !signed_by) return signed_by;
  CIRCULA_TRY(check_registrable(execution, body.description()));
  if (!is_impersonal(body.description().personal_information()))
    return error(Code::E_NO_BASIS,
                 "personal data cannot be adopted; apply with `circula submit title apply`, then file its "
                 "lawful basis",
                 "description.personal_information");
  if (auto good = check_sources(execution, body.description(), body.applicant()); !good) return good;
  proto::TitleState title;
  title.add_applicants(body.applicant());
  *title.mutable_extract() = body.extract();
  return adopt_certificate(execution, body, std::move(title));
}

}  // namespace

Result<void> decide_title(Execution& execution, const proto::TitleDecision& body) {
  switch (body.op_case()) {
    case proto::TitleDecision::kAccept:
      return accept(execution, body.accept());
    case proto::TitleDecision::kExtend:
      return extend(execution, body.extend());
    case proto::TitleDecision::kNotice:
      return notice(execution, body.notice());
    case proto::TitleDecision::kIssue:
      return issue(execution, body.issue());
    case proto::TitleDecision::kNote:
      return note(execution, body.note());
    case proto::TitleDecision::kAnswer:
      return answer_request(execution, body.answer());
    case proto::TitleDecision::kGroup:
      return group(execution, body.group());
    case proto::TitleDecision::kAdopt:
      return adopt(execution, body.adopt());
    case proto::TitleDecision::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

}  // namespace circula::ledger
