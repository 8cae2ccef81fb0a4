#include "ledger/assets/certificate.h"

#include <algorithm>

#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/assets/adoption.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/affiliation.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/outage.h"
#include "ledger/members/quorum.h"
#include "ledger/members/successors.h"
#include "ledger/state/parameters.h"
#include "ledger/state/parsed_fields.h"
#include "ledger/state/task.h"
#include "ledger/values/calendar.h"
#include "ledger/values/certificate_number.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr std::size_t kNoteBytesMax = 200;

constexpr std::uint16_t kEffectNoticeOpened = 801;
constexpr std::uint16_t kEffectNoticeOver = 802;
constexpr std::uint16_t kEffectAssetRefused = 804;
constexpr std::uint16_t kEffectAssetRevoked = 805;
constexpr std::uint16_t kEffectCertificateIssued = 806;
constexpr std::uint16_t kEffectCertificateRevoked = 807;  // 808: right opened (rights.h)
constexpr std::uint16_t kEffectSerialGiven = 809;

using Holders = google::protobuf::RepeatedPtrField<proto::Holder>;

Seconds notice_deadline(const Execution& execution, const Registered& subject) {
  if (subject.notice_over()) return subject.notice_ends_s();
  const Seconds from_s =
      subject.asset() != nullptr ? subject.asset()->notice_from_s() : must(subject.product()).notice_from_s();
  return response_deadline(execution, subject.notice_ends_s(), from_s);
}

bool is_independent(Execution& execution, const std::string& registrar, const Registered& subject) {
  bool related = !check_unrelated(execution, registrar, subject.applicant(), {});
  if (execution.rules().has(Feature::kTitles)) {
    const proto::TitleState title = title_of(execution, subject);
    for (const std::string& applicant : title.applicants())
      related = related || !check_unrelated(execution, registrar, applicant, {});
  }
  return !related;
}

}  // namespace

std::string registrar_in_charge(Execution& execution, const Registered& subject) {
  std::string registrar = successor_of(execution, subject.registrar(), proto::ORG_KIND_REGISTRAR);
  if (!execution.rules().has(Feature::kTitles) || registrar.empty()) return registrar;
  // An exchange hands the vouchers that it has looked up on with its members.
  const auto organisation = read_cached<proto::OrgState>(execution, org_key(registrar));
  const bool is_registrar = organisation && has_kind(*organisation, proto::ORG_KIND_REGISTRAR);
  return is_registrar ? registrar : successor_of(execution, registrar, proto::ORG_KIND_EXCHANGE);
}

Result<proto::OrgState> require_registrar(Execution& execution, const Registered& subject) {
  auto registrar = active_organisation(execution, execution.author_oid(), "author");
  if (!registrar) return registrar.error();
  const std::string in_charge = registrar_in_charge(execution, subject);
  // Since rules 2 an exchange deals with the vouchers that it has looked up.
  const bool is_its_own = execution.rules().has(Feature::kTitles) && in_charge == execution.author_oid();
  if (!has_kind(*registrar, proto::ORG_KIND_REGISTRAR) && !is_its_own)
    return error(Code::E_ROLE, "only a registrar can decide on a registration", "author");
  const bool important = subject.grade() >= kGradeImportant;
  auto signed_by = important ? require_for_grade(execution, execution.author_oid(), kGradeImportant, "author")
                             : execution.require(execution.author_oid(), kExecutive, "author");
  if (!signed_by) return signed_by.error();
  if (!in_charge.empty() && in_charge != execution.author_oid())
    return error(Code::E_SCOPE, UserMessage("this application is handled by {}", in_charge), "author");
  return registrar;
}

Result<proto::OrgState> require_independent_registrar(Execution& execution, const Registered& subject) {
  CIRCULA_TRY(auto registrar, require_registrar(execution, subject));
  if (is_independent(execution, execution.author_oid(), subject)) return registrar;
  return error(Code::E_RELATED, "the registrar is not independent of the applicant", "author");
}

namespace {

// An application of an organisation that has left can be refused, and nothing else.
Result<void> check_applicant(Execution& execution, const Registered& subject, const std::string& field) {
  const auto applicant = execution.read<proto::OrgState>(org_key(subject.applicant()));
  if (!applicant || applicant->status() != proto::ORG_STATUS_EXITED) return {};
  return error(Code::E_STATE, UserMessage("the applicant, {}, is no longer a member", subject.applicant()),
               field);
}

Result<void> check_reason(std::uint32_t rules, int reason, const std::string& note,
                          const std::string& field) {
  if (reason == 0) return error(Code::E_FORMAT, "a reason is required", field + ".reason");
  return check_text(rules, note, kNoteBytesMax, field + ".note");
}

}  // namespace

Result<void> open_notice(Execution& execution, const std::string& id, bool waived, const std::string& field) {
  auto subject = find_registered(execution, id, field);
  if (!subject) return subject.error();
  const auto registrar = require_independent_registrar(execution, *subject);
  if (!registrar) return registrar.error();
  if (subject->status() != proto::ASSET_STATUS_APPLIED)
    return error(Code::E_STATE, "the application is no longer at this stage", field);
  if (auto good = check_applicant(execution, *subject, field); !good) return good;
  // The certificate will need a number.
  if (auto good = check_registrar_code(registrar->registrar_code(), "author"); !good) return good;
  if (execution.rules().has(Feature::kTitles) && subject->asset() != nullptr) {
    const std::string& data = subject->asset()->description().content().digest();
    if (auto listed = list_in_data(execution, data, subject->id()); !listed) return listed;
  }

  const std::uint32_t days = waived ? 0 : execution.parameters().notice_working_days();
  const std::int64_t ends_s = work_calendar(execution.parameters()).deadline(execution.time_s(), days);
  subject->alter([&](auto& state) {
    state.set_status(proto::ASSET_STATUS_NOTICE);
    state.set_registrar(execution.author_oid());
    state.set_notice_from_s(execution.time_s());
    state.set_notice_ends_s(ends_s);
    state.set_notice_over(ends_s <= execution.time_s());
  });
  proto::AssetNoticeOpened effect;
  effect.set_registrar(execution.author_oid());
  effect.set_notice_ends_s(ends_s);
  subject->write(execution, kEffectNoticeOpened, effect);
  return {};
}

namespace {

// Due work: tells that the period has ended. Nothing depends on it.
void end_notice(Execution& execution, const SubjectKey& key) {
  const auto id = must(crypto::fixed_from_hex<ShortId>(key.substr(key.find('/') + 1)));
  auto subject = read_registered(execution, id);
  if (!subject || subject->status() != proto::ASSET_STATUS_NOTICE || subject->notice_over()) return;
  if (const Seconds ends_s = notice_deadline(execution, *subject); ends_s > subject->notice_ends_s()) {
    subject->alter([&](auto& state) { state.set_notice_ends_s(ends_s); });
    proto::AssetNoticeOpened effect;
    effect.set_registrar(subject->registrar());
    effect.set_notice_ends_s(ends_s);
    return subject->write(execution, kEffectNoticeOpened, effect);
  }
  subject->alter([](auto& state) { state.set_notice_over(true); });
  subject->write(execution, kEffectNoticeOver, proto::AssetNoticeOver());
}

template <class State>
DueTimes notice_end(const State& state) {
  if (state.status() != proto::ASSET_STATUS_NOTICE || state.notice_over()) return {};
  return {ledger_ms(state.notice_ends_s())};
}

struct Table {
  proto::RightKind right;
  const Holders& holders;
  std::string field;
};
template <class Body>
std::vector<Table> tables_of(const Body& body, const std::string& operation) {
  return {{proto::RIGHT_KIND_HOLDING, body.holding(), operation + ".holding"},
          {proto::RIGHT_KIND_USE, body.use(), operation + ".use"},
          {proto::RIGHT_KIND_OPERATION, body.operation(), operation + ".operation"}};
}

// A registrar decides whose the rights are, so that none are its own or its relatives'.
Result<void> check_may_hold(Execution& execution, const Table& table) {
  for (int item = 0; item < table.holders.size(); ++item) {
    const std::string field = table.field + "[" + std::to_string(item) + "].oid";
    const std::string& holder = table.holders[item].oid();
    if (auto active = active_organisation(execution, holder, field); !active) return active.error();
    if (auto good = check_unrelated(execution, execution.author_oid(), holder, field); !good) return good;
  }
  return {};
}

Result<void> check_whole(const Table& table) {
  const bool each =
      std::ranges::all_of(table.holders, [](const proto::Holder& holder) { return holder.ppm() > 0; });
  if (each && is_whole(table.holders)) return {};
  return error(
      Code::E_PPM,
      UserMessage("the holders' shares must be at least 1 ppm each and total 1,000,000 ppm; they total {}",
                  sum_ppm(table.holders)),
      table.field);
}

Result<void> check_notice_over(const Execution& execution, const Registered& subject) {
  if (subject.status() == proto::ASSET_STATUS_APPLIED)
    return error(Code::E_NOTICE,
                 "the notice period has not started; start it with `circula submit certify notice`",
                 "issue.subject");
  if (subject.status() != proto::ASSET_STATUS_NOTICE)
    return error(Code::E_STATE, "the application is no longer at this stage", "issue.subject");
  const Seconds ends_s = notice_deadline(execution, subject);
  if (execution.time_s() >= ends_s) return {};
  return error(Code::E_NOTICE, UserMessage("the notice period does not end until {}", format_time(ends_s)),
               "issue.subject");
}

// Those of the rights that were applied for: since rules 2 a title has no others.
Result<std::vector<Table>> tables_of_title(const proto::TitleState& title, const std::vector<Table>& named) {
  std::vector<Table> tables;
  for (const Table& table : named) {
    if (has_right(title, table.right)) {
      tables.push_back(table);
    } else if (!table.holders.empty()) {
      return error(Code::E_RIGHT_SOURCE,
                   UserMessage("the title does not include right {}", right_letter(table.right)),
                   table.field);
    }
  }
  return tables;
}

void open_tables(Execution& execution, const ShortId& subject, const std::string& certificate,
                 const std::vector<Table>& tables) {
  std::map<std::string, int> open_items;
  for (const Table& table : tables) {
    open_right(execution, subject, table.right, certificate, table.holders);
    for (const proto::Holder& holder : table.holders) ++open_items[holder.oid()];
  }
  adjust_open_items(execution, open_items);
}

// What rules 2 ask beside.
Result<void> check_title(Execution& execution, const Registered& subject, const Issue& issue) {
  CIRCULA_TRY(execution.permit(Action::kCertify, Target::title(subject.id()), "issue.subject"));
  if (auto good = check_title_end(execution, execution.time_s(), issue.valid_to_s, "issue.valid_to_s"); !good)
    return good;
  const int others = other_titles_in_force(execution, title_of(execution, subject), subject.id());
  if (others == 0 || !issue.beside_because.empty()) return {};
  return error(
      Code::E_DUP_CONTENT,
      UserMessage("a reason is required because the same data has other titles in force ({})", others),
      "issue.subject");
}

// A first holder that did not apply receives the data from the applicant.
Result<void> permit_first_holders(Execution& execution, const Registered& subject,
                                  const std::vector<Table>& tables) {
  const proto::TitleState title = title_of(execution, subject);
  std::set<std::string> permitted(title.applicants().begin(), title.applicants().end());
  for (const Table& table : tables) {
    for (const proto::Holder& holder : table.holders) {
      if (!permitted.insert(holder.oid()).second) continue;
      CIRCULA_TRY(execution.permit(Action::kProvide,
                                   Target::title(subject.id()).provided(subject.applicant(), holder.oid()),
                                   table.field));
    }
  }
  return {};
}

// Any registrar can publish an application, and could otherwise give the title away.
Result<void> require_displaced_applicants(Execution& execution, const Registered& subject,
                                          const std::vector<Table>& tables) {
  if (!execution.rules().has(Feature::kApplicantConsent)) return {};
  const proto::TitleState title = title_of(execution, subject);
  const std::set<std::string> applicants(title.applicants().begin(), title.applicants().end());
  const auto has_applied = [&](const proto::Holder& holder) { return applicants.contains(holder.oid()); };
  for (const Table& table : tables) {
    if (!std::ranges::all_of(table.holders, has_applied))
      return require_each(execution, applicants, kExecutive, table.field, Code::E_POLICY);
  }
  return {};
}

void write_issued_title(Execution& execution, const Registered& subject, const Issue& issue) {
  proto::TitleState title = title_of(execution, subject);
  title.set_ends_s(issue.valid_to_s);
  title.set_national_no(issue.national_no);
  *title.mutable_remarks() = issue.remarks;
  title.set_beside_because(issue.beside_because);
  write_title(execution, subject.id(), kEffectTitleIssued, title);
  name_voucher(execution, issue.national_no, subject.id());
}

void write_certificate(Execution& execution, const std::string& subject, std::int64_t valid_to_s,
                       const std::string& number) {
  proto::CertificateIssued effect;
  effect.set_asset(subject);
  effect.set_registrar(execution.author_oid());
  effect.set_valid_to_s(valid_to_s);
  proto::CertificateState state;
  state.set_asset(subject);
  state.set_registrar(execution.author_oid());
  state.set_issued_at_s(execution.time_s());
  state.set_valid_to_s(valid_to_s);
  execution.change(certificate_key(number), kEffectCertificateIssued, effect, state);
}

}  // namespace

Result<void> issue_certificate(Execution& execution, const Issue& issue) {
  const proto::CertifyIssue& body = issue.body;
  std::vector<Table> tables = tables_of(body, "issue");
  for (const Table& table : tables) {
    if (auto good = check_holders(table.holders, table.field); !good) return good;
  }
  auto subject = find_registered(execution, body.subject(), "issue.subject");
  if (!subject) return subject.error();
  const auto registrar = require_independent_registrar(execution, *subject);
  if (!registrar) return registrar.error();
  for (const Table& table : tables) {
    if (auto good = check_may_hold(execution, table); !good) return good;
  }
  if (auto good = check_notice_over(execution, *subject); !good) return good;
  if (auto good = check_applicant(execution, *subject, "issue.subject"); !good) return good;
  if (body.valid_to_s() <= execution.time_s() || body.valid_to_s() > kTimeMax)
    return error(Code::E_TIME, "the certificate must expire in the future, and by the year 9999",
                 "issue.valid_to_s");
  if (execution.rules().has(Feature::kTitles)) {
    auto of_title = tables_of_title(title_of(execution, *subject), tables);
    if (!of_title) return of_title.error();
    tables.swap(*of_title);
    if (auto good = check_title(execution, *subject, issue); !good) return good;
    CIRCULA_TRY(permit_first_holders(execution, *subject, tables));
  }
  for (const Table& table : tables) {
    if (auto good = check_whole(table); !good) return good;
  }
  CIRCULA_TRY(require_displaced_applicants(execution, *subject, tables));
  const auto number = next_certificate_number(execution, registrar->registrar_code());
  if (!number) return number.error();

  subject->alter([&](auto& state) {
    state.set_status(proto::ASSET_STATUS_CERTIFIED);
    state.set_certificate(*number);
    state.set_valid_to_s(issue.valid_to_s);
  });
  proto::AssetCertified effect;
  effect.set_certificate(*number);
  effect.set_valid_to_s(issue.valid_to_s);
  subject->write(execution, kEffectAssetCertified, effect);
  write_certificate(execution, body.subject(), issue.valid_to_s, *number);
  if (execution.rules().has(Feature::kTitles)) write_issued_title(execution, *subject, issue);
  open_tables(execution, subject->id(), *number, tables);
  return {};
}

Result<void> adopt_certificate(Execution& execution, const proto::TitleAdoption& body,
                               proto::TitleState title) {
  const ShortId id = execution.new_id();
  std::vector<Table> tables;
  for (const Table& table : tables_of(body, "adopt")) {
    if (table.holders.empty()) continue;
    if (auto good = check_holders(table.holders, table.field); !good) return good;
    if (auto good = check_whole(table); !good) return good;
    title.add_rights(table.right);
    tables.push_back(table);
  }
  if (tables.empty())
    return error(Code::E_FORMAT, "the national certificate must have holders for at least one right",
                 "adopt.holding");
  const auto author = active_organisation(execution, execution.author_oid(), "author");
  if (!author) return author.error();
  for (const Table& table : tables) {
    if (auto good = check_may_hold(execution, table); !good) return good;
  }
  if (read_registered(execution, id))
    return error(Code::E_DUPLICATE, "an asset or product with this id already exists");
  if (body.valid_to_s() <= execution.time_s())
    return error(Code::E_TIME, "the national certificate has expired", "adopt.valid_to_s");
  if (auto good = check_title_end(execution, execution.time_s(), body.valid_to_s(), "adopt.valid_to_s");
      !good)
    return good;
  const auto code = author->registrar_code().empty() ? trade_code(execution, execution.author_oid(), "author")
                                                     : Result<std::string>(author->registrar_code());
  if (!code) return code.error();
  const auto number = next_certificate_number(execution, *code);
  if (!number) return number.error();

  title.set_data(body.description().content().digest());
  CIRCULA_TRY(execution.permit(Action::kAdopt, Target::data(title.data()).by(body.applicant()),
                               "adopt.description.content"));
  CIRCULA_TRY(check_adoption(execution, body));
  title.set_ends_s(body.valid_to_s());
  title.set_national_no(body.national_no());
  if (auto listed = list_in_data(execution, title.data(), id); !listed) return listed;
  proto::AssetRegistered effect;
  effect.set_applicant(body.applicant());
  *effect.mutable_description() = body.description();
  proto::AssetState state;
  state.set_applicant(body.applicant());
  *state.mutable_description() = body.description();
  state.set_status(proto::ASSET_STATUS_CERTIFIED);
  state.set_registrar(execution.author_oid());
  state.set_certificate(*number);
  state.set_valid_to_s(body.valid_to_s());
  execution.change(asset_key(id), kEffectAssetRegistered, effect, state);
  write_certificate(execution, std::string(id.text()), body.valid_to_s(), *number);
  write_title(execution, id, kEffectTitleIssued, title);
  name_voucher(execution, body.national_no(), id);
  open_tables(execution, id, *number, tables);
  if (!execution.rules().has(Feature::kStrictAdoption)) return {};
  return permit_first_holders(execution, must(read_registered(execution, id)), tables);
}

void end_application(Execution& execution, Registered subject, const proto::AssetRefused& why,
                     std::string_view decided) {
  subject.alter([&](auto& state) {
    state.set_status(proto::ASSET_STATUS_REFUSED);
    state.set_registrar(why.registrar());
  });
  subject.write(execution, kEffectAssetRefused, why);
  if (!execution.rules().has(Feature::kTitles)) return;
  proto::TitleState title = title_of(execution, subject);
  for (const std::string& data : {title.data(), title.grouped()}) {
    if (!data.empty() && !stays_listed(execution, subject)) take_from_data(execution, data, subject.id());
  }
  end_title(execution, subject.id(), std::move(title), decided);
}

void end_certificate(Execution& execution, Registered subject, Ending ending,
                     const proto::CertificateRevoked& why, std::string_view decided) {
  // Deregistration has already ended the certificate and released its holders.
  const bool was_deregistered = subject.status() == proto::ASSET_STATUS_CANCELLED;
  subject.alter([&](auto& state) {
    state.set_status(ending == Ending::kRevoked ? proto::ASSET_STATUS_REVOKED
                                                : proto::ASSET_STATUS_CANCELLED);
  });
  proto::AssetRevoked effect;
  effect.set_certificate(subject.certificate());
  subject.write(execution, kEffectAssetRevoked, effect);
  const SubjectKey certificate = certificate_key(subject.certificate());
  auto state = execution.read<proto::CertificateState>(certificate).value_or(proto::CertificateState());
  state.set_revoked(true);
  if (!was_deregistered) state.set_revoked_at_s(execution.time_s());
  execution.change(certificate, kEffectCertificateRevoked, why, state);
  bool is_bound = true;
  if (execution.rules().has(Feature::kTitles)) {
    proto::TitleState title = title_of(execution, subject);
    is_bound = !title.lapsed() && !was_deregistered;
    if (is_bound) title.set_ends_s(0);
    end_title(execution, subject.id(), std::move(title), decided);
  }
  if (is_bound) release_holders(execution, subject.id());
}

// The tables stay as they are, for what they were; their holders may leave the ledger.
void release_holders(Execution& execution, const ShortId& subject) {
  std::map<std::string, int> open_items;
  for (const proto::RightKind right : kRightKinds) {
    const proto::RightState table = right_table(execution, subject, right);
    for (const proto::Holder& holder : table.holders()) --open_items[holder.oid()];
  }
  adjust_open_items(execution, open_items);
}

namespace {

Result<void> refuse(Execution& execution, const proto::CertifyRefuse& body) {
  if (auto good = check_reason(execution.rules().number(), body.reason(), body.note(), "refuse"); !good)
    return good;
  auto subject = find_registered(execution, body.subject(), "refuse.subject");
  if (!subject) return subject.error();
  if (const auto registrar = require_registrar(execution, *subject); !registrar) return registrar.error();
  if (subject->status() != proto::ASSET_STATUS_APPLIED && subject->status() != proto::ASSET_STATUS_NOTICE)
    return error(Code::E_STATE, "the application has already been decided", "refuse.subject");
  proto::AssetRefused effect;
  effect.set_registrar(execution.author_oid());
  effect.set_reason(body.reason());
  effect.set_note(body.note());
  end_application(execution, *std::move(subject), effect);
  return {};
}

// A holder that cannot deregister its title must not have an affiliate revoke it instead.
Result<void> require_neutral_revocation(Execution& execution, const Registered& subject) {
  const auto is_held_by_affiliate = [&](proto::RightKind right) {
    return std::ranges::any_of(right_table(execution, subject.id(), right).holders(),
                               [&](const proto::Holder& holder) {
                                 return are_affiliated(execution, execution.author_oid(), holder.oid());
                               });
  };
  if (!execution.rules().has(Feature::kSisterCompanies) ||
      std::ranges::none_of(kRightKinds, is_held_by_affiliate) ||
      execution.permit(Action::kDeregister, Target::title(subject.id()), {}))
    return {};
  return require_any_authority(
      execution, {.except = {execution.author_oid()}, .in = supervised_place(execution, subject)},
      error(Code::E_RELATED,
            "the registrar is affiliated with a holder, and others rely on this title; add the signature of "
            "its regulator",
            "signers"));
}

Result<void> revoke(Execution& execution, const proto::CertifyRevoke& body) {
  if (auto good = check_reason(execution.rules().number(), body.reason(), body.note(), "revoke"); !good)
    return good;
  if (!body.has_document())
    return error(Code::E_FORMAT, "revocation requires the digest of a ruling, order or other evidence",
                 "revoke.document");
  if (auto good = check_data_digest(body.document(), "revoke.document"); !good) return good;
  auto subject = find_registered(execution, body.subject(), "revoke.subject");
  if (!subject) return subject.error();
  if (const auto registrar = require_registrar(execution, *subject); !registrar) return registrar.error();
  if (!is_revocable(execution, *subject))
    return error(Code::E_STATE, "there is no certificate to revoke", "revoke.subject");
  CIRCULA_TRY(require_neutral_revocation(execution, *subject));

  proto::CertificateRevoked why;
  why.set_reason(body.reason());
  why.set_note(body.note());
  *why.mutable_document() = body.document();
  end_certificate(execution, *std::move(subject), Ending::kRevoked, why);
  return {};
}

// Programs of rules 1 name ends that lie far away: since rules 2 their certificates end when a title does at the latest.
std::int64_t end_of_issue(Execution& execution, std::int64_t valid_to_s) {
  return execution.rules().has(Feature::kTitles)
             ? std::min(valid_to_s, last_title_end(execution, execution.time_s()))
             : valid_to_s;
}

Result<void> apply_certify(Execution& execution, const proto::Certify& body) {
  switch (body.op_case()) {
    case proto::Certify::kNotice:
      return open_notice(execution, body.notice().subject(), false, "notice.subject");
    case proto::Certify::kIssue:
      return issue_certificate(execution, {body.issue(), end_of_issue(execution, body.issue().valid_to_s())});
    case proto::Certify::kRefuse:
      return refuse(execution, body.refuse());
    case proto::Certify::kRevoke:
      return revoke(execution, body.revoke());
    case proto::Certify::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

template <class State>
bool is_undecided(const State& state) {
  if constexpr (std::is_same_v<State, proto::ProductState>) {
    if (state.retired()) return false;
  }
  return state.status() == proto::ASSET_STATUS_APPLIED || state.status() == proto::ASSET_STATUS_NOTICE;
}

Result<void> check_issuable(Execution& execution, const Registered& subject) {
  CIRCULA_TRY(execution.permit(Action::kCertify, Target::title(subject.id()), {}));
  CIRCULA_TRY(active_organisation(execution, subject.applicant(), {}));
  if (is_independent(execution, registrar_in_charge(execution, subject), subject)) return {};
  return error(Code::E_RELATED, "the registrar is not independent of the applicant");
}

template <class State>
void application_tasks(Execution& execution, const State& state, TaskList& list) {
  const Registered subject(list.id(), state);
  if (check_notice_over(execution, subject))
    list.add({.action = "issue",
              .actors = {registrar_in_charge(execution, subject)},
              .permitted = check_issuable(execution, subject)});
  if (subject.status() != proto::ASSET_STATUS_APPLIED) return;
  const proto::TitleState title = title_of(execution, subject);
  Task task{.action = "examine", .due_ms = ledger_ms(title.examine_by_s())};
  if (awaits_acceptance(title, execution.time_s()))
    task = {.action = "accept_application",
            .due_ms = ledger_ms(title.accept_by_s()),
            .otherwise = "application_accepted"};
  task.role = "registrar";
  if (!list.candidate.empty() && is_active_kind(execution, list.candidate, {proto::ORG_KIND_REGISTRAR}) &&
      is_independent(execution, list.candidate, subject))
    task.actors = {list.candidate};
  list.add(std::move(task));
}

void certificate_tasks(TaskList& list) {
  using proto::AssetState, proto::ProductState;
  task_rule<AssetState, is_undecided<AssetState>, application_tasks<AssetState>>(list);
  task_rule<ProductState, is_undecided<ProductState>, application_tasks<ProductState>>(list);
}

constexpr RecordType kCertificateRecords[] = {
    record_type<proto::Certify, apply_certify>(8, 1, "CERTIFY").with(kByGrade)};
constexpr EffectType kCertificateEffects[] = {
    effect_type<proto::AssetNoticeOpened>(kEffectNoticeOpened, "notice opened"),
    effect_type<proto::AssetNoticeOver>(kEffectNoticeOver, "notice over"),
    effect_type<proto::AssetCertified>(kEffectAssetCertified, "certified"),
    effect_type<proto::AssetRefused>(kEffectAssetRefused, "refused"),
    effect_type<proto::AssetRevoked>(kEffectAssetRevoked, "revoked"),
    effect_type<proto::CertificateIssued>(kEffectCertificateIssued, "issued"),
    effect_type<proto::CertificateRevoked>(kEffectCertificateRevoked, "certificate revoked"),
    effect_type<proto::SerialGiven>(kEffectSerialGiven, "serial given"),
};
constexpr SubjectFields kCertificateSubjects[] = {
    subject_fields<proto::CertificateState>(SubjectKind::kCertificate, "certificate/", nothing_at_stake),
    subject_fields<proto::SerialState>(SubjectKind::kSerial, "serial/", nothing_at_stake),
};
constexpr DueTime kNoticeEnds[] = {due_time<proto::AssetState, notice_end>(),
                                   due_time<proto::ProductState, notice_end>()};
constexpr DueRule kCertificateDueRules[] = {{kDueNoticeOver, "notice over", end_notice, kNoticeEnds}};

}  // namespace

const Family kCertificateFamily = {"certificate",        kCertificateRecords,  kCertificateEffects,
                                   kCertificateSubjects, kCertificateDueRules, {},
                                   certificate_tasks};

Result<std::string> next_certificate_number(Execution& execution, const std::string& code,
                                            const std::string& mark) {
  const std::string year = year_key(execution.time_s());
  const SubjectKey key = serial_key(code, year);
  proto::SerialState state = execution.read<proto::SerialState>(key).value_or(proto::SerialState());
  state.set_last(state.last() + 1);
  const CertificateNumber number{code, static_cast<std::uint32_t>(std::stoul(year)), state.last(), mark};
  auto text = format_certificate_number(number);
  if (!text) return text;
  proto::SerialGiven effect;
  effect.set_serial(state.last());
  execution.change(key, kEffectSerialGiven, effect, state);
  return text;
}

Result<std::string> trade_code(Execution& execution, const std::string& exchange, const std::string& field) {
  const auto organisation = execution.read<proto::OrgState>(org_key(exchange));
  if (!organisation) return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", exchange), field);
  constexpr std::size_t kNameAt = 8, kNameCharacters = 8;
  std::string code = organisation->registrar_code();
  if (code.empty() && !exchange.starts_with("lei:")) code = exchange.substr(kNameAt, kNameCharacters);
  if (auto good = check_registrar_code(code, field); !good) return good.error();
  return code;
}

}  // namespace circula::ledger
