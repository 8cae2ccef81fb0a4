#include "ledger/trade/lending.h"

#include <algorithm>
#include <set>

#include "crypto/try.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/custody.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/lent_rights.h"
#include "ledger/assets/pledged_shares.h"
#include "ledger/assets/product_lineage.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/royalties.h"
#include "ledger/assets/title.h"
#include "ledger/assets/title_request.h"
#include "ledger/members/identity.h"
#include "ledger/trade/exclusivity.h"
#include "ledger/trade/firm_licence.h"
#include "ledger/trade/licence.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr std::uint16_t kEffectGrant = 1203;
constexpr std::uint32_t kOnwardDepthMax = 4;
constexpr std::size_t kEndReasonMax = 200;

// --- A licence below another

template <class Values>
bool is_subset(const Values& inner, const Values& outer) {
  return std::ranges::all_of(
      inner, [&](const auto& value) { return std::ranges::find(outer, value) != outer.end(); });
}
// 0 stands for no bound.
bool is_bounded(std::uint64_t inner, std::uint64_t outer) {
  return outer == 0 || (inner != 0 && inner <= outer);
}

Result<void> check_within(const CodeBook& codes, const proto::LicenceTerms& terms,
                          const proto::GrantState& above, const std::string& field) {
  const proto::LicenceTerms& outer = above.terms();
  if (outer.onward_depth() == 0 || terms.onward_depth() >= outer.onward_depth())
    return error(
        Code::E_NO_SUBLICENCE,
        UserMessage("the sublicence exceeds the parent licence's onward depth of {}", outer.onward_depth()),
        field + ".onward_depth");
  if (terms.exclusivity() > outer.exclusivity())
    return error(Code::E_EXCLUSIVE, "a sublicence cannot be more exclusive than its parent licence",
                 field + ".exclusivity");
  const bool in_place =
      outer.territory().empty() ||
      (!terms.territory().empty() && std::ranges::all_of(terms.territory(), [&](const auto& here) {
        return std::ranges::any_of(outer.territory(), [&](const std::string& there) {
          return codes.region_lies_within(here, there);
        });
      }));
  const std::pair<bool, const char*> within[] = {
      {is_subset(terms.acts(), outer.acts()), ".acts"},
      {is_subset(terms.purposes(), outer.purposes()), ".purposes"},
      {in_place, ".territory"},
      {terms.from_s() >= outer.from_s(), ".from_s"},
      {terms.to_s() <= outer.to_s(), ".to_s"},
      {is_bounded(terms.uses_max(), outer.uses_max()), ".uses_max"},
      {is_subset(terms.modes(), outer.modes()), ".modes"},
      {is_bounded(terms.retention_days(), outer.retention_days()), ".retention_days"}};
  for (const auto& [holds, part] : within) {
    if (!holds)
      return error(Code::E_SCOPE_EXCEEDS, "the sublicence exceeds the scope of its parent licence",
                   field + part);
  }
  return {};
}

// --- Granting

struct Lending {
  Registered subject;
  std::optional<proto::GrantState> above;
};

Result<Lending> find_lent(Execution& execution, const proto::LicenceGrant& body) {
  std::optional<proto::GrantState> above;
  if (body.lent_case() == proto::LicenceGrant::kGrant) {
    auto found = execution.find_object<proto::GrantState>(body.grant(), "grant.grant");
    if (!found) return found.error();
    if (found->ended_at_s() != 0 || execution.time_s() >= found->terms().to_s())
      return error(Code::E_LICENCE_INACTIVE, "the licence has ended", "grant.grant");
    above = *std::move(found);
  }
  const std::string field = above ? "grant.grant" : "grant.subject";
  auto subject = find_certified(execution, above ? above->subject() : body.subject(), field);
  if (!subject) return subject.error();
  return Lending{*std::move(subject), std::move(above)};
}

// An exclusive licence takes something from every holder.
Result<void> require_lender(Execution& execution, const Lending& lending, bool exclusive,
                            const std::string& field) {
  if (lending.above) return execution.require(lending.above->licensee(), kExecutive, field);
  const std::uint64_t quorum_ppm = exclusive ? static_cast<std::uint64_t>(kWholePpm) : kHolderQuorumPpm;
  return require_holders(execution, lending.subject.id(), proto::RIGHT_KIND_OPERATION,
                         lending.subject.grade(), kExecutive, field, quorum_ppm);
}

Result<void> check_form(Execution& execution, const proto::LicenceGrant& body) {
  if (auto good = check_licence_form(execution, body.terms(), "grant.terms"); !good) return good;
  if (body.royalty_ppm() > kWholePpm)
    return error(Code::E_PPM,
                 UserMessage("the royalty must be at most 1,000,000 ppm, not {}", body.royalty_ppm()),
                 "grant.royalty_ppm");
  if (body.terms().onward_depth() > kOnwardDepthMax)
    return error(Code::E_LIMIT,
                 UserMessage("the onward depth must be at most 4, not {}", body.terms().onward_depth()),
                 "grant.terms.onward_depth");
  if (has_act(body.terms(), proto::LICENCE_ACT_SUBLICENSE) == (body.terms().onward_depth() > 0)) return {};
  return error(Code::E_FORMAT,
               "the onward depth must be at least 1 if the acts include sublicensing, and 0 otherwise",
               "grant.terms.onward_depth");
}

Result<void> check_signers(Execution& execution, const proto::LicenceGrant& body, const Lending& lending) {
  const proto::TitleState title = title_of(execution, lending.subject);
  if (!has_right(title, proto::RIGHT_KIND_OPERATION))
    return error(Code::E_RIGHT_SOURCE, "a title without right O cannot be licensed", "grant.subject");
  if (auto active = active_organisation(execution, body.licensee(), "grant.licensee"); !active)
    return active.error();
  const bool is_exclusive = body.terms().exclusivity() != proto::EXCLUSIVITY_NONE;
  if (auto signed_by = require_lender(execution, lending, is_exclusive, "grant.subject"); !signed_by)
    return signed_by;
  if (is_exclusive && !lending.above) {
    CIRCULA_TRY(require_pledge_lenders(execution, lending.subject.id(), proto::RIGHT_KIND_OPERATION,
                                       "grant.terms.exclusivity"));
    CIRCULA_TRY(require_signers_transferees(execution, lending.subject, "grant.terms.exclusivity"));
  }
  // Such a licence also restricts right U, whose holders may differ from those of right O.
  if (execution.rules().has(Feature::kStrictExclusivity) && is_exclusive && !lending.above &&
      has_act(body.terms(), proto::LICENCE_ACT_DERIVE) && has_right(title, proto::RIGHT_KIND_USE)) {
    CIRCULA_TRY(require_holders(execution, lending.subject.id(), proto::RIGHT_KIND_USE,
                                lending.subject.grade(), kExecutive, "grant.subject", kWholePpm));
    CIRCULA_TRY(require_pledge_lenders(execution, lending.subject.id(), proto::RIGHT_KIND_USE,
                                       "grant.terms.exclusivity"));
  }
  return lending.subject.grade() < kGradeImportant
             ? execution.require(body.licensee(), kExecutive, "grant.licensee")
             : require_for_grade(execution, body.licensee(), lending.subject.grade(), "grant.licensee");
}

Result<void> check_place(Execution& execution, const proto::LicenceGrant& body, const Lending& lending,
                         const proto::TitleState& title) {
  std::set<std::string> above;
  if (lending.above) {
    if (auto good = check_within(execution.codes(), body.terms(), *lending.above, "grant.terms"); !good)
      return good;
    if (body.royalty_ppm() < lending.above->royalty_ppm())
      return error(Code::E_ROYALTY_BELOW,
                   UserMessage("the parent licence requires a royalty of at least {} ppm",
                               lending.above->royalty_ppm()),
                   "grant.royalty_ppm");
    above = licensees_from(execution, body.grant());
  }
  return check_beside(execution, title, body.licensee(), body.terms(), above, "grant.terms.exclusivity");
}

// The holder with the largest share of those that have signed.
std::string lender_of(Execution& execution, const Lending& lending) {
  if (lending.above) return lending.above->licensee();
  const proto::RightState table = right_table(execution, lending.subject.id(), proto::RIGHT_KIND_OPERATION);
  const proto::Holder* most = nullptr;
  for (const proto::Holder& holder : table.holders()) {
    if (execution.has_signed(holder.oid(), kExecutive) && (most == nullptr || holder.ppm() > most->ppm()))
      most = &holder;
  }
  assume(most != nullptr, "a majority has signed");
  return most->oid();
}

Result<void> grant(Execution& execution, const proto::LicenceGrant& body) {
  if (auto good = check_form(execution, body); !good) return good;
  const auto lending = find_lent(execution, body);
  if (!lending) return lending.error();
  if (auto signed_by = check_signers(execution, body, *lending); !signed_by) return signed_by;
  CIRCULA_TRY(execution.permit(Action::kLicense, Target::title(lending->subject.id()), "grant.subject"));
  CIRCULA_TRY(check_clean_lineage(execution, Target::title(lending->subject.id()), "grant.subject"));
  if (!lending->subject.is_in_force(body.terms().to_s() - 1))
    return error(Code::E_TERMS, "the licence must not end after the title expires", "grant.terms.to_s");
  proto::TitleState title = title_of(execution, lending->subject);
  if (auto good = check_place(execution, body, *lending, title); !good) return good;
  const SubjectKey key = grant_key(execution.new_id());
  if (execution.exists(key)) return error(Code::E_DUPLICATE, UserMessage("{} already exists", key));

  proto::GrantState state;
  state.set_subject(std::string(lending->subject.id().text()));
  state.set_grant(body.grant());
  state.set_licensor(lender_of(execution, *lending));
  state.set_licensee(body.licensee());
  *state.mutable_terms() = body.terms();
  state.set_royalty_ppm(body.royalty_ppm());
  CIRCULA_TRY(appoint_licence_forum(execution, state));
  if (execution.rules().has(Feature::kReviewedState) &&
      body.terms().exclusivity() != proto::EXCLUSIVITY_NONE && !lending->above)
    execution.bind(last_product_change(execution, lending->subject.id()));
  const auto& purposes = body.terms().purposes();
  CIRCULA_TRY(
      execution.permit(Action::kProvide,
                       Target::title(lending->subject.id())
                           .provided(state.licensor(), body.licensee(), {purposes.begin(), purposes.end()}),
                       "grant.licensee"));
  proto::LentRight lent;
  lent.set_grant(std::string(execution.new_id().text()));
  lent.set_below(body.grant());
  lent.set_licensee(body.licensee());
  lent.set_derives(has_act(body.terms(), proto::LICENCE_ACT_DERIVE));
  lent.set_from_s(body.terms().from_s());
  lent.set_to_s(body.terms().to_s());
  lent.set_royalty_ppm(body.royalty_ppm());
  if (auto added = lend(execution, title, lent, "grant.subject"); !added) return added;
  execution.change(key, kEffectGrant, state, state);
  write_title(execution, lending->subject.id(), kEffectTitleLent, title);
  begin_custody(execution, execution.new_id(), body.licensee());
  return {};
}

Result<void> grant_directly(Execution& execution, const proto::LicenceGrant& body) {
  CIRCULA_TRY(grant(execution, body));
  const auto granted = execution.must_read<proto::GrantState>(grant_key(execution.new_id()));
  return execution.permit(Action::kLendDirect, Target::title(short_id(granted.subject())), "grant.subject");
}

// --- Ending

Result<void> require_side(Execution& execution, const std::string& id, const proto::GrantState& state,
                          const Registered& subject) {
  const std::string field = "revoke.grant";
  const bool gives_up = execution.has_signed(state.licensee(), kExecutive);
  // Revoking a used licence bars products that the licensee may have sold or pledged.
  if (gives_up && !(execution.rules().has(Feature::kLastingBars) && is_licence_used(execution, subject, id)))
    return execution.require(state.licensee(), kExecutive, field);
  auto licensor = state.grant().empty()
                      ? require_holders(execution, subject.id(), proto::RIGHT_KIND_OPERATION, subject.grade(),
                                        kExecutive, field, kHolderQuorumPpm)
                      : execution.require(state.licensor(), kExecutive, field);
  if (licensor || !gives_up) return licensor;
  return error(licensor.error().code,
               "products depend on this licence, so revoking it requires the licensor's signature", field);
}

Result<void> revoke(Execution& execution, const proto::LicenceRevoke& body) {
  if (body.reason().empty()) return error(Code::E_FORMAT, "a reason is required", "revoke.reason");
  if (auto good = check_text(execution.rules().number(), body.reason(), kEndReasonMax, "revoke.reason");
      !good)
    return good;
  const auto state = execution.find_object<proto::GrantState>(body.grant(), "revoke.grant");
  if (!state) return state.error();
  const auto subject = find_registered(execution, state->subject(), "revoke.grant");
  if (!subject) return subject.error();
  if (auto signed_by = require_side(execution, body.grant(), *state, *subject); !signed_by) return signed_by;
  if (!is_grant_running(execution, body.grant()))
    return error(Code::E_STATE, "the licence has ended", "revoke.grant");
  const auto ended = revoke_standalone_licence(execution, *subject, body.grant(), body.reason());
  return require_exclusive_licensees(execution, *subject, *state, ended);
}

Result<void> apply_licence(Execution& execution, const proto::Licence& body) {
  switch (body.op_case()) {
    case proto::Licence::kGrant:
      return grant_directly(execution, body.grant());
    case proto::Licence::kRevoke:
      return revoke(execution, body.revoke());
    case proto::Licence::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

SubjectStake grant_stake(Execution& execution, const SubjectKey& key) {
  return {execution.must_read<proto::GrantState>(key).subject()};
}

constexpr RecordType kLendingRecords[] = {
    record_type<proto::Licence, apply_licence>(12, 1, "LICENCE").with(kByGrade)};
constexpr EffectType kLendingEffects[] = {effect_type<proto::GrantState>(kEffectGrant, "licence")};
constexpr SubjectFields kLendingSubjects[] = {
    subject_fields<proto::GrantState>(SubjectKind::kGrant, "grant/", grant_stake)};

}  // namespace

const Family kLendingFamily = {"lending", kLendingRecords, kLendingEffects, kLendingSubjects, {}};

Result<void> grant_standalone_licence(Execution& execution, const proto::LicenceGrant& body) {
  return grant(execution, body);
}

bool is_grant_running(Execution& execution, const std::string& licence) {
  const auto state = execution.read<proto::GrantState>(grant_key(short_id(licence)));
  return state && state->ended_at_s() == 0 && execution.time_s() < state->terms().to_s();
}

std::vector<std::string> revoke_standalone_licence(Execution& execution, const Registered& subject,
                                                   const std::string& licence, const std::string& reason) {
  proto::TitleState title = title_of(execution, subject);
  std::vector<std::string> ids = take_back(execution, title, licence);
  for (const std::string& id : ids) {
    const SubjectKey key = grant_key(short_id(id));
    auto ended = execution.must_read<proto::GrantState>(key);
    ended.set_ended_at_s(execution.time_s());
    ended.set_ended_by(execution.author_oid());
    ended.set_ended_because(reason);
    execution.change(key, kEffectGrant, ended, ended);
  }
  write_title(execution, subject.id(), kEffectTitleLent, title);
  return ids;
}

}  // namespace circula::ledger
