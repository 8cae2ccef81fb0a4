#include "ledger/assets/title_request.h"

#include <algorithm>
#include <set>

#include "crypto/try.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/certificate.h"
#include "ledger/assets/frozen_consent.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/pledged_shares.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "ledger/assets/title_records.h"
#include "ledger/format/canonical.h"
#include "ledger/members/affiliation.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

// Of a title at a time: one change, renewal and end, and few moves of each giver, so that nobody keeps others from asking.
constexpr int kMovesOfOneMax = 4;
constexpr int kRequestsMax = 128;  // keep the title's row within its 16 KiB
constexpr std::size_t kRequestReasonMax = 200;
constexpr std::int64_t kPledgedRenewalDaysMin = 365;

// Whoever gives; empty, if nothing moves.
std::string giver_of(const proto::TitleRequestState& asked) {
  return asked.has_transfer() ? asked.transfer().from() : asked.surrender().from();
}

Result<void> check_room(Execution& execution, const proto::TitleState& title,
                        const proto::TitleRequestState& asked) {
  const std::string giver = giver_of(asked);
  int alike = 0;
  for (const std::string& id : title.title_requests()) {
    const auto other = execution.must_read<proto::TitleRequestState>(title_request_key(short_id(id)));
    const bool is_alike = giver.empty() ? other.asked_case() == asked.asked_case() : giver_of(other) == giver;
    alike += is_alike ? 1 : 0;
  }
  if (giver.empty() && alike > 0)
    return error(Code::E_DUPLICATE, "a request of this kind is already awaiting the registrar", "subject");
  if (giver.empty() || (alike < kMovesOfOneMax && title.title_requests_size() < kRequestsMax)) return {};
  return error(Code::E_LIMIT,
               "too many transfers are awaiting the registrar; combine several recipients in one transfer",
               "subject");
}

// Takes a request off the title's list.
void drop(proto::TitleState& title, const std::string& request) {
  auto& waiting = *title.mutable_title_requests();
  const auto found = std::ranges::find(waiting, request);
  if (found != waiting.end()) waiting.erase(found);
}

// A majority of any of its rights speaks for a title; all holders of each give it up.
enum class Speaks : std::uint8_t { kMajority, kAll };
Result<void> require_title_holders(Execution& execution, const Registered& subject, Speaks who,
                                   const std::string& field) {
  const proto::TitleState title = title_of(execution, subject);
  const std::uint64_t quorum_ppm =
      who == Speaks::kAll ? static_cast<std::uint64_t>(kWholePpm) : kHolderQuorumPpm;
  Result<void> last;
  for (const int right : title.rights()) {
    last = require_holders(execution, subject.id(), static_cast<proto::RightKind>(right), subject.grade(),
                           kExecutive, field, quorum_ppm);
    if (last.has_value() == (who == Speaks::kMajority)) return last;
  }
  return last;
}

Result<void> ask_change(Execution& execution, const proto::TitleChange& body) {
  if (auto good = check_asset_description(execution.rules().number(), body.description()); !good) return good;
  const auto subject = find_certified(execution, body.subject(), "change.subject");
  if (!subject) return subject.error();
  if (subject->asset() == nullptr)
    return error(Code::E_REF, "to change a product's description, register a new version of it",
                 "change.subject");
  if (auto signed_by = require_title_holders(execution, *subject, Speaks::kMajority, "change.subject");
      !signed_by)
    return signed_by;
  const proto::AssetDescription& before = subject->asset()->description();
  proto::AssetDescription same = body.description();
  *same.mutable_content() = before.content();
  *same.mutable_sources() = before.sources();
  *same.mutable_rights_claimed() = before.rights_claimed();
  same.set_grade(before.grade());
  same.set_personal_information(before.personal_information());
  const Bytes wanted = serialise_canonical(body.description());
  if (serialise_canonical(same) != wanted)
    return error(
        Code::E_REF,
        "the content, sources, rights, grade and personal information cannot change; apply for a new title",
        "change.description");
  if (serialise_canonical(before) == wanted)
    return error(Code::E_DUPLICATE, "nothing would change", "change.description");
  if (auto good = check_form_texts(before, body.description()); !good) return good;
  CIRCULA_TRY(require_relocation_approval(execution, {before.region(), before.industry()},
                                          {body.description().region(), body.description().industry()}));
  proto::TitleRequestState asked;
  *asked.mutable_change() = body;
  return ask_registrar(execution, *subject, std::move(asked));
}

// In the last months alone: whoever looks at a title shall know how long it has been examined for.
Result<void> check_renewal(Execution& execution, const proto::TitleState& title, std::int64_t to_s,
                           const std::string& field) {
  const std::int64_t from_s =
      title.ends_s() - std::int64_t{title_terms(execution).renewal_days()} * kSecondsPerDay;
  if (title.ends_s() == 0)
    return error(Code::E_STATE, "a certificate issued under rules 1 cannot be renewed", field);
  if (execution.time_s() < from_s)
    return error(Code::E_TOO_SOON, UserMessage("the title cannot be renewed before {}", format_time(from_s)),
                 field);
  if (to_s <= title.ends_s() || to_s > kTimeMax)
    return error(Code::E_TIME,
                 UserMessage("the new expiry must be later than {}", format_time(title.ends_s())), field);
  return check_title_end(execution, title.ends_s(), to_s, field);
}

Result<void> ask_renewal(Execution& execution, const proto::TitleRenewal& body) {
  const auto subject = find_certified(execution, body.subject(), "renew.subject");
  if (!subject) return subject.error();
  const proto::PledgedState pledged = open_pledges(execution, subject->id());
  const bool by_lender =
      std::ranges::count(pledged.pledges(), execution.author_oid(), &proto::PledgedShare::lender) > 0;
  CIRCULA_TRY(by_lender ? execution.require(execution.author_oid(), kExecutive, "author")
                        : require_title_holders(execution, *subject, Speaks::kMajority, "renew.subject"));
  const proto::TitleState title = title_of(execution, *subject);
  CIRCULA_TRY(check_renewal(execution, title, body.to_s(), "renew.to_s"));
  // Only one renewal can be pending, so a token extension would let either side make the title lapse.
  const std::int64_t least_s = std::min(title.ends_s() + kPledgedRenewalDaysMin * kSecondsPerDay,
                                        last_title_end(execution, title.ends_s()));
  if (!pledged.pledges().empty() && body.to_s() < least_s)
    return error(Code::E_TIME,
                 UserMessage("a pledged title must be renewed until {} or later", format_time(least_s)),
                 "renew.to_s");
  proto::TitleRequestState asked;
  *asked.mutable_renew() = body;
  return ask_registrar(execution, *subject, std::move(asked));
}

Result<void> check_unused(const Registered& subject, const std::string& field) {
  if (subject.product() == nullptr || subject.product()->live_listings() == 0) return {};
  return error(Code::E_IN_USE,
               UserMessage("the product still has live listings ({}); delist it first",
                           subject.product()->live_listings()),
               field);
}

Result<void> ask_deregistration(Execution& execution, const proto::TitleDeregistration& body) {
  if (auto good =
          check_text(execution.rules().number(), body.reason(), kRequestReasonMax, "deregister.reason");
      !good)
    return good;
  const auto subject = find_certified(execution, body.subject(), "deregister.subject");
  if (!subject) return subject.error();
  if (auto signed_by = require_title_holders(execution, *subject, Speaks::kAll, "deregister.subject");
      !signed_by)
    return signed_by;
  CIRCULA_TRY(execution.permit(Action::kDeregister, Target::title(subject->id()), "deregister.subject"));
  if (auto good = check_unused(*subject, "deregister.subject"); !good) return good;
  proto::TitleRequestState asked;
  *asked.mutable_deregister() = body;
  return ask_registrar(execution, *subject, std::move(asked));
}

struct Waiting {
  ShortId id;
  proto::TitleRequestState state;
};
Result<Waiting> find_waiting(Execution& execution, const std::string& id, const std::string& field) {
  auto state = execution.find_object<proto::TitleRequestState>(id, field);
  if (!state) return state.error();
  if (state->status() != proto::TITLE_REQUEST_STATUS_AGREED)
    return error(Code::E_STATE, "the request has already been answered or withdrawn", field);
  return Waiting{short_id(id), *std::move(state)};
}

void close(Execution& execution, Waiting waiting, proto::TitleRequestStatus status,
           const std::string& reason) {
  waiting.state.set_status(status);
  waiting.state.set_reason(reason);
  execution.change(title_request_key(waiting.id), kEffectRequestDecided, waiting.state, waiting.state);
}

std::set<std::string> holders_of_any_right(Execution& execution, const ShortId& subject) {
  std::set<std::string> holders;
  for (const proto::RightKind right : kRightKinds) {
    const proto::RightState table = right_table(execution, subject, right);
    for (const proto::Holder& holder : table.holders()) holders.insert(holder.oid());
  }
  return holders;
}

// The transferor or the request's author can withdraw it. A deregistration needs all holders, so each of them can too.
std::string withdrawer_of(Execution& execution, const proto::TitleRequestState& asked) {
  if (execution.has_signed(giver_of(asked), kExecutive)) return giver_of(asked);
  const bool by_holder =
      asked.has_deregister() && execution.rules().has(Feature::kStrictRequests) &&
      !execution.has_signed(asked.by(), kExecutive) &&
      holders_of_any_right(execution, short_id(asked.subject())).contains(execution.author_oid());
  return by_holder ? execution.author_oid() : asked.by();
}

// For a change or deregistration.
Result<void> check_requesters(Execution& execution, const Registered& subject,
                              const proto::TitleRequestState& asked, const std::string& field) {
  const std::set<std::string> holders = holders_of_any_right(execution, subject.id());
  for (const std::string& oid : asked.has_deregister() ? holders : std::set{asked.by()}) {
    CIRCULA_TRY(active_organisation(execution, oid, field));
  }
  // A request can have survived a sale under earlier rules. Only its author is stored, not its signers or its time.
  const bool has_moved = std::ranges::any_of(kRightKinds, [&](proto::RightKind right) {
    return execution.version(right_key(subject.id(), right_letter(right))) > 1;
  });
  if (!has_moved || holders.contains(asked.by())) return {};
  return require_title_holders(execution, subject, asked.has_deregister() ? Speaks::kAll : Speaks::kMajority,
                               field);
}

// Holders and lenders rely on each other's pending renewal, even if the lender has since released its pledge.
Result<void> require_renewal_beneficiaries(Execution& execution, const Registered& subject,
                                           const std::string& field) {
  if (!execution.rules().has(Feature::kPledges) || !execution.exists(pledged_key(subject.id()))) return {};
  const proto::PledgedState pledged = open_pledges(execution, subject.id());
  for (const proto::PledgedShare& share : pledged.pledges()) {
    CIRCULA_TRY(execution.require(share.lender(), kExecutive, field, Code::E_ENCUMBERED));
    CIRCULA_TRY(require_creditors_regulators(execution, share.lender(), field));
  }
  return require_title_holders(execution, subject, Speaks::kMajority, field);
}

Result<void> withdraw(Execution& execution, const proto::TitleRequestWithdrawal& body) {
  auto waiting = find_waiting(execution, body.title_request(), "withdraw.title_request");
  if (!waiting) return waiting.error();
  CIRCULA_TRY(
      execution.require(withdrawer_of(execution, waiting->state), kExecutive, "withdraw.title_request"));
  const auto subject = find_registered(execution, waiting->state.subject(), "withdraw.title_request");
  if (!subject) return subject.error();
  if (waiting->state.has_renew()) {
    CIRCULA_TRY(require_renewal_beneficiaries(execution, *subject, "withdraw.title_request"));
  }
  proto::TitleState title = title_of(execution, *subject);
  drop(title, body.title_request());
  write_title(execution, subject->id(), kEffectTitleAnswered, title);
  close(execution, *std::move(waiting), proto::TITLE_REQUEST_STATUS_WITHDRAWN, {});
  return {};
}

// --- What counts now

void renew(Execution& execution, Registered subject, std::int64_t to_s, proto::TitleState& title) {
  title.set_ends_s(to_s);
  subject.alter([&](auto& state) { state.set_valid_to_s(to_s); });
  proto::AssetCertified effect;
  effect.set_certificate(subject.certificate());
  effect.set_valid_to_s(to_s);
  subject.write(execution, kEffectAssetCertified, effect);
  const SubjectKey key = certificate_key(subject.certificate());
  auto certificate = execution.read<proto::CertificateState>(key).value_or(proto::CertificateState());
  certificate.set_valid_to_s(to_s);
  execution.change(key, kEffectCertificateRenewed, certificate, certificate);
}

void describe_anew(Execution& execution, const Registered& subject,
                   const proto::AssetDescription& description) {
  proto::AssetState state = must(subject.asset());
  *state.mutable_description() = description;
  proto::AssetRegistered effect;
  effect.set_applicant(state.applicant());
  *effect.mutable_description() = description;
  execution.change(subject.key(), kEffectAssetRegistered, effect, state);
}

// Whatever must hold, holds again. The title is written by the caller, but for one that is over.
Result<bool> carry_out(Execution& execution, const Registered& subject, const Waiting& waiting,
                       proto::TitleState& title) {
  const std::string field = "answer.title_request";
  const proto::TitleRequestState& asked = waiting.state;
  if (!subject.is_in_force(execution.time_s())) return error(Code::E_STATE, "the title has ended", field);
  // Of a move it looks at those who gain.
  if (auto good = giver_of(asked).empty()
                      ? check_unrelated(execution, execution.author_oid(), asked.by(), field)
                      : Result<void>();
      !good)
    return good.error();
  CIRCULA_TRY(permit_approval(execution, subject, asked, field));
  switch (asked.asked_case()) {
    case proto::TitleRequestState::kTransfer:
    case proto::TitleRequestState::kSurrender: {
      CIRCULA_TRY(asked.has_transfer() ? count_transfer(execution, subject, asked.transfer(), field)
                                       : count_surrender(execution, subject, asked.surrender(), field));
      end_holder_requests(execution, title);
      return true;
    }
    case proto::TitleRequestState::kChange:
      describe_anew(execution, subject, asked.change().description());
      return true;
    case proto::TitleRequestState::kRenew:
      if (auto good = check_renewal(execution, title, asked.renew().to_s(), field); !good)
        return good.error();
      renew(execution, subject, asked.renew().to_s(), title);
      return true;
    case proto::TitleRequestState::kDeregister: {
      if (auto good = check_unused(subject, field); !good) return good.error();
      proto::CertificateRevoked why;
      why.set_note(asked.deregister().reason());
      end_certificate(execution, subject, Ending::kGivenUp, why, waiting.id.text());
      return false;
    }
    case proto::TitleRequestState::ASKED_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the request specifies no change", field);
}

}  // namespace

bool registrar_has_signed(Execution& execution, const Registered& subject) {
  const std::string registrar = registrar_in_charge(execution, subject);
  if (subject.grade() < kGradeImportant) return execution.has_signed(registrar, kExecutive);
  return execution.has_signed(registrar, kCdo) && execution.has_signed(registrar, kOfficer);
}

Result<void> ask_registrar(Execution& execution, const Registered& subject, proto::TitleRequestState asked) {
  proto::TitleState title = title_of(execution, subject);
  if (auto good = check_room(execution, title, asked); !good) return good;
  const SubjectKey key = title_request_key(execution.new_id());
  if (execution.exists(key)) return error(Code::E_DUPLICATE, UserMessage("{} already exists", key));
  asked.set_subject(std::string(subject.id().text()));
  asked.set_by(execution.author_oid());
  asked.set_registrar(registrar_in_charge(execution, subject));
  asked.set_answer_by_s(
      working_days_later(execution, execution.time_s(), title_terms(execution).answer_working_days()));
  asked.set_status(proto::TITLE_REQUEST_STATUS_AGREED);
  execution.change(key, kEffectRequestDecided, asked, asked);
  title.add_title_requests(std::string(execution.new_id().text()));
  write_title(execution, subject.id(), kEffectTitleRequested, title);
  return {};
}

Result<void> answer_request(Execution& execution, const proto::TitleAnswer& body) {
  if (auto good = check_text(execution.rules().number(), body.reason(), kRequestReasonMax, "answer.reason");
      !good)
    return good;
  if (body.refused() && body.reason().empty())
    return error(Code::E_FORMAT, "a refusal requires a reason", "answer.reason");
  auto waiting = find_waiting(execution, body.title_request(), "answer.title_request");
  if (!waiting) return waiting.error();
  const auto subject = find_registered(execution, waiting->state.subject(), "answer.title_request");
  if (!subject) return subject.error();
  if (auto registrar = require_registrar(execution, *subject); !registrar) return registrar.error();
  proto::TitleState title = title_of(execution, *subject);
  bool stands = true;
  if (!body.refused()) {
    const auto counted = carry_out(execution, *subject, *waiting, title);
    if (!counted) return counted.error();
    stands = *counted;
  }
  drop(title, body.title_request());
  if (stands) write_title(execution, subject->id(), kEffectTitleAnswered, title);
  close(execution, *std::move(waiting),
        body.refused() ? proto::TITLE_REQUEST_STATUS_REFUSED : proto::TITLE_REQUEST_STATUS_COUNTED,
        body.reason());
  return {};
}

Result<void> permit_approval(Execution& execution, const Registered& subject,
                             const proto::TitleRequestState& asked, const std::string& field) {
  // Blocking a renewal would let an objector make the title lapse.
  if (asked.has_renew()) return {};
  const bool moves = asked.has_transfer() || asked.has_surrender();
  CIRCULA_TRY(
      execution.permit(moves ? Action::kTransfer : Action::kChange, Target::title(subject.id()), field));
  if (asked.has_deregister()) {
    CIRCULA_TRY(execution.permit(Action::kDeregister, Target::title(subject.id()), field));
  }
  if (!execution.rules().has(Feature::kStrictRequests)) return {};
  if (asked.has_change() &&
      asked.change().description().asset_class() != must(subject.asset()).description().asset_class()) {
    CIRCULA_TRY(execution.permit(Action::kReclassify, Target::title(subject.id()), field));
  }
  if (!moves) return check_requesters(execution, subject, asked, field);
  const auto& recipients = asked.has_transfer() ? asked.transfer().to() : asked.surrender().to();
  CIRCULA_TRY(execution.permit(Action::kDispose,
                               Target::title(subject.id()).passed(giver_of(asked), recipients), field));
  CIRCULA_TRY(active_organisation(execution, giver_of(asked), field));
  return {};
}

std::uint64_t reserved_ppm(Execution& execution, const Registered& subject, proto::RightKind right,
                           const std::string& holder) {
  if (!execution.rules().has(Feature::kStrictRequests)) return 0;
  const auto promised = [&](const auto& move) {
    return move.from() == holder && move.right() == right ? move.ppm() : 0U;
  };
  const proto::TitleState title = title_of(execution, subject);
  std::uint64_t reserved = 0;
  for (const std::string& id : title.title_requests()) {
    if (const auto asked = execution.read<proto::TitleRequestState>(title_request_key(short_id(id))))
      reserved += promised(asked->transfer()) + promised(asked->surrender());
  }
  return reserved;
}

Result<void> require_signers_transferees(Execution& execution, const Registered& subject,
                                         std::string_view field) {
  if (!execution.rules().has(Feature::kStrictRequests)) return {};
  const proto::TitleState title = title_of(execution, subject);
  for (const std::string& id : title.title_requests()) {
    const auto asked = execution.read<proto::TitleRequestState>(title_request_key(short_id(id)));
    if (!asked || !execution.has_signed(asked->transfer().from(), kExecutive)) continue;
    for (const proto::Holder& recipient : asked->transfer().to()) {
      // Unlike require(), this does not name the recipient of a private request in a dry run.
      if (!execution.has_signed(recipient.oid(), kExecutive))
        return error(Code::E_COSIGN, "a transfer is pending; add its recipients as signers, or withdraw it",
                     std::string(field));
      execution.note_signed(recipient.oid(), kExecutive);
    }
  }
  return {};
}

bool end_holder_requests(Execution& execution, proto::TitleState& title) {
  if (!execution.rules().has(Feature::kStrictRequests)) return false;
  const auto pending = title.title_requests();
  for (const std::string& id : pending) {
    auto asked = execution.read<proto::TitleRequestState>(title_request_key(short_id(id)));
    if (!asked || (!asked->has_change() && !asked->has_deregister())) continue;
    drop(title, id);
    close(execution, {short_id(id), *std::move(asked)}, proto::TITLE_REQUEST_STATUS_ENDED, {});
  }
  return title.title_requests_size() != pending.size();
}

void end_requests_on_seizure(Execution& execution, const Registered& subject, proto::RightKind right,
                             const std::string& holder) {
  const auto is_seized = [&](const auto& move) { return move.from() == holder && move.right() == right; };
  proto::TitleState title = title_of(execution, subject);
  const auto pending = title.title_requests();
  for (const std::string& id : pending) {
    auto asked = execution.read<proto::TitleRequestState>(title_request_key(short_id(id)));
    if (!asked || (!is_seized(asked->transfer()) && !is_seized(asked->surrender()))) continue;
    drop(title, id);
    close(execution, {short_id(id), *std::move(asked)}, proto::TITLE_REQUEST_STATUS_ENDED, {});
  }
  end_holder_requests(execution, title);
  if (title.title_requests_size() != pending.size())
    write_title(execution, subject.id(), kEffectTitleAnswered, title);
}

void postpone_expiry(Execution& execution, const ShortId& id, proto::TitleState title) {
  const proto::TitleTerms terms = title_terms(execution);
  const Seconds days = std::max(std::min(terms.renewal_days(), terms.title_days_max()), 1U);
  renew(execution, must(read_registered(execution, id)), title.ends_s() + days * kSecondsPerDay, title);
  write_title(execution, id, kEffectTitleNoted, title);
}

bool silence_counts(Execution& execution, const Registered& subject,
                    const proto::TitleRequestState& request) {
  return !execution.rules().has(Feature::kSisterCompanies) ||
         !are_affiliated(execution, registrar_in_charge(execution, subject), request.by());
}

bool renewed_by_silence(Execution& execution, const ShortId& id, proto::TitleState title) {
  for (const std::string& request : title.title_requests()) {
    const ShortId asked = short_id(request);
    auto state = execution.read<proto::TitleRequestState>(title_request_key(asked));
    if (!state || !state->has_renew()) continue;
    const auto subject = read_registered(execution, id);
    const std::int64_t to_s = state->renew().to_s();
    if (!subject || execution.time_s() < state->answer_by_s() || !check_renewal(execution, title, to_s, {}) ||
        !silence_counts(execution, *subject, *state))
      return false;
    renew(execution, *subject, to_s, title);
    drop(title, std::string(asked.text()));
    write_title(execution, id, kEffectTitleAnswered, title);
    close(execution, {asked, *std::move(state)}, proto::TITLE_REQUEST_STATUS_COUNTED,
          "the registrar did not answer in time");
    return true;
  }
  return false;
}

void end_requests(Execution& execution, const proto::TitleState& title, std::string_view decided) {
  for (const std::string& request : title.title_requests()) {
    auto state = execution.read<proto::TitleRequestState>(title_request_key(short_id(request)));
    if (state && request != decided)
      close(execution, {short_id(request), *std::move(state)}, proto::TITLE_REQUEST_STATUS_ENDED, {});
  }
}

Result<void> update_title(Execution& execution, const proto::TitleUpdate& body) {
  switch (body.op_case()) {
    case proto::TitleUpdate::kChange:
      return ask_change(execution, body.change());
    case proto::TitleUpdate::kRenew:
      return ask_renewal(execution, body.renew());
    case proto::TitleUpdate::kDeregister:
      return ask_deregistration(execution, body.deregister());
    case proto::TitleUpdate::kWithdraw:
      return withdraw(execution, body.withdraw());
    case proto::TitleUpdate::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

}  // namespace circula::ledger
