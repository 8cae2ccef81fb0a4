#include "ledger/pledges/pledge.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/agreements/later_holders.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/certificate.h"
#include "ledger/assets/frozen_consent.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/reg_order.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/royalties.h"
#include "ledger/assets/title.h"
#include "ledger/assets/title_request.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/affiliation.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/money/account.h"
#include "ledger/money/frozen.h"
#include "ledger/state/task.h"
#include "ledger/trade/exclusivity.h"

namespace circula::ledger {
namespace {

constexpr int kPledgesPerHolderMax = 16;
constexpr int kPledgesPerTitleMax = 192;  // keeps pledged/<title> within 16 KiB

Result<void> require_pledge_registrar(Execution& execution, const Registered& title) {
  const std::string registrar = registrar_in_charge(execution, title);
  return title.grade() < kGradeImportant ? execution.require(registrar, kExecutive, "signers")
                                         : require_for_grade(execution, registrar, title.grade(), "signers");
}

// A regulator that records a court's order. As for a seizure, it also covers the party that loses its property.
Result<void> require_pledge_regulator(Execution& execution, const std::string& oid, const Registered& title,
                                      const std::string& dispossessed, const std::string& field) {
  CIRCULA_TRY(active_organisation(execution, oid, field));
  if (!has_authority(execution, oid, {.in = supervised_place(execution, title)}))
    return error(Code::E_SCOPE, UserMessage("{} is not a regulator with jurisdiction over the title", oid),
                 field);
  return require_authority(execution, oid, {.over = {dispossessed}}, organisation_out_of_scope(field));
}

// False for an expired title whose deadline is unprocessed, because a pending renewal can still take effect.
bool has_collateral_ended(Execution& execution, const Registered& title) {
  if (title.status() != proto::ASSET_STATUS_CERTIFIED) return true;
  const proto::TitleState state = title_of(execution, title);
  return state.ends_s() == 0 ? !title.is_in_force(execution.time_s()) : state.lapsed();
}

// --- open

Result<void> check_pledge_form(Execution& execution, const proto::PledgeOpen& body) {
  if (body.right() == proto::RIGHT_KIND_UNSPECIFIED)
    return error(Code::E_FORMAT, "the right must be H, U or O", "open.right");
  CIRCULA_TRY(check_amount(body.secured_minor(), "open.secured_minor"));
  CIRCULA_TRY(execution.codes().check_current_currency(body.currency(), "open.currency"));
  if (body.maturity_s() > kTimeMax - kSecondsPerDay || day_of(body.maturity_s()) < day_of(execution.time_s()))
    return error(Code::E_TIME,
                 UserMessage("the due date must be {} or later, and before the title expires",
                             day_key(execution.time_s())),
                 "open.maturity_s");
  return {};
}

Result<void> require_pledge_parties(Execution& execution, const Registered& title,
                                    const std::string& lender) {
  const std::string& holder = execution.author_oid();
  if (lender == holder)
    return error(Code::E_REF, "the lender must differ from the holder, who is the record's author",
                 "open.lender");
  CIRCULA_TRY(active_organisation(execution, lender, "open.lender"));
  CIRCULA_TRY(require_for_grade(execution, holder, title.grade(), "author"));
  CIRCULA_TRY(execution.require(lender, kExecutive, "open.lender"));
  CIRCULA_TRY(require_pledge_registrar(execution, title));
  const std::string registrar = registrar_in_charge(execution, title);
  CIRCULA_TRY(check_unrelated(execution, registrar, holder, "author"));
  return check_unrelated(execution, registrar, lender, "open.lender");
}

Result<void> check_pledgeable(Execution& execution, const Registered& title, const proto::PledgeOpen& body) {
  if (title.product() != nullptr && title.product()->retired())
    return error(Code::E_STATE, "the product is retired", "open.subject");
  CIRCULA_TRY(execution.permit(Action::kTransfer, Target::title(title.id()), "open.subject"));
  if (!title.is_in_force(enforceable_from(body.maturity_s())))
    return error(Code::E_TERMS,
                 UserMessage("the title must still be in force after the due date {}; choose an earlier "
                             "date, or renew the title",
                             day_key(body.maturity_s())),
                 "open.maturity_s");
  const std::string& holder = execution.author_oid();
  const char right = right_letter(body.right());
  const std::uint32_t held = held_ppm(right_table(execution, title.id(), body.right()), holder);
  if (held == 0)
    return error(Code::E_NO_RIGHT, UserMessage("{} holds no share of right {}", holder, right), "open.right");
  const std::uint64_t committed = body.ppm() + reserved_ppm(execution, title, body.right(), holder);
  if (body.ppm() == 0 || committed > held)
    return error(Code::E_PPM,
                 UserMessage("{} can pledge 1 to {} ppm, less any pending transfers, not {}", holder, held,
                             body.ppm()),
                 "open.ppm");
  return execution.permit(Action::kDispose, Target::shares(title.id(), right, holder, committed), "open.ppm");
}

// Otherwise the holder could collect the signatures, burden the title, and only then submit the pledge.
Result<void> check_unburdened_since_draft(Execution& execution, const Registered& title) {
  const Revision product = last_product_change(execution, title.id());
  const Revision licences = last_exclusive_licence(execution, title.id());
  if (!execution.changed_since_draft(product) && !execution.changed_since_draft(licences)) return {};
  return error(Code::E_CONFLICT,
               UserMessage("{} has gained an exclusive licence or a version since this pledge was drafted; "
                           "review it and draft the pledge again",
                           title.text()),
               "open.subject");
}

Result<proto::PledgeValuation> valuation_for(Execution& execution, const Registered& title,
                                             const std::string& lender) {
  CIRCULA_TRY(const auto attested,
              require_attestation(execution, proto::ATTESTATION_KIND_VALUATION,
                                  client_scope(title.id(), execution.author_oid()), "open.subject"));
  // The refusal omits the assessor, because the valuation is private.
  if (are_affiliated(execution, attested.issuer(), lender))
    return error(
        Code::E_RELATED,
        UserMessage("the valuation's assessor is not independent of {}; engage another assessor", lender),
        "open.lender");
  const auto credential = execution.read<proto::AttestationState>(attested_key(
      proto::ATTESTATION_KIND_CREDENTIAL, credential_scope(attested.issuer(), proto::ACTIVITY_VALUATION)));
  if (credential && credential->revoked_at_s() != 0)
    return error(Code::E_CRED,
                 "the credential of the valuation's assessor was revoked; engage another assessor",
                 "open.subject");
  proto::PledgeValuation copy;
  copy.set_issuer(attested.issuer());
  copy.set_value_minor(attested.valuation().value_minor());
  copy.set_currency(attested.valuation().currency());
  copy.set_from_s(attested.from_s());
  *copy.mutable_document() = attested.document();
  return copy;
}

Result<void> list_pledge(Execution& execution, const ShortId& title, const proto::PledgeOpen& body) {
  proto::PledgedState listed = open_pledges(execution, title);
  if (listed.pledges_size() >= kPledgesPerTitleMax ||
      std::ranges::count(listed.pledges(), execution.author_oid(), &proto::PledgedShare::holder) >=
          kPledgesPerHolderMax)
    return error(
        Code::E_LIMIT,
        UserMessage("a title can have at most {} open pledges per holder and {} in total; release one first",
                    kPledgesPerHolderMax, kPledgesPerTitleMax),
        "open.subject");
  proto::PledgedShare& share = *listed.add_pledges();
  share.set_pledge(std::string(execution.new_id().text()));
  share.set_right(body.right());
  share.set_holder(execution.author_oid());
  share.set_lender(body.lender());
  share.set_ppm(body.ppm());
  execution.change(pledged_key(title), kEffectPledgesListed, listed, listed);
  return {};
}

Result<void> open_pledge(Execution& execution, const proto::PledgeOpen& body) {
  CIRCULA_TRY(check_pledge_form(execution, body));
  CIRCULA_TRY(const auto title, find_certified(execution, body.subject(), "open.subject"));
  CIRCULA_TRY(require_pledge_parties(execution, title, body.lender()));
  CIRCULA_TRY(check_pledgeable(execution, title, body));
  CIRCULA_TRY(check_unburdened_since_draft(execution, title));
  CIRCULA_TRY(auto valuation, valuation_for(execution, title, body.lender()));
  const SubjectKey key = pledge_key(execution.new_id());
  if (execution.exists(key)) return error(Code::E_DUPLICATE, UserMessage("{} already exists", key));

  proto::PledgeState state;
  state.set_subject(body.subject());
  state.set_right(body.right());
  state.set_ppm(body.ppm());
  state.set_holder(execution.author_oid());
  state.set_lender(body.lender());
  state.set_registrar(registrar_in_charge(execution, title));
  state.set_secured_minor(body.secured_minor());
  state.set_currency(body.currency());
  state.set_maturity_s(body.maturity_s());
  *state.mutable_valuation() = std::move(valuation);
  state.set_status(proto::PLEDGE_STATUS_OPEN);
  state.set_opened_at_s(execution.time_s());
  execution.change(key, kEffectPledge, state, state);
  CIRCULA_TRY(list_pledge(execution, title.id(), body));
  adjust_open_items(execution, {{state.holder(), 1}, {state.lender(), 1}});
  return {};
}

// --- release and enforce

bool is_open_pledge(const proto::PledgeState& pledge) { return pledge.status() == proto::PLEDGE_STATUS_OPEN; }

Result<proto::PledgeState> find_open_pledge(Execution& execution, const std::string& id,
                                            const std::string& field) {
  CIRCULA_TRY(auto pledge, execution.find_object<proto::PledgeState>(id, field));
  if (!is_open_pledge(pledge))
    return error(Code::E_STATE, "the pledge has already been released or enforced", field);
  return pledge;
}

// Returns the changes to the parties' open items, which the caller must apply.
std::map<std::string, int> end_pledge(Execution& execution, const std::string& id, proto::PledgeState& pledge,
                                      proto::PledgeStatus status) {
  pledge.set_status(status);
  pledge.set_ended_at_s(execution.time_s());
  pledge.set_ended_by(execution.author_oid());
  execution.change(pledge_key(short_id(id)), kEffectPledge, pledge, pledge);
  const ShortId title = short_id(pledge.subject());
  proto::PledgedState listed = open_pledges(execution, title);
  const auto share = std::ranges::find(listed.pledges(), id, &proto::PledgedShare::pledge);
  assume(share != listed.pledges().end(), "an open pledge is listed");
  listed.mutable_pledges()->erase(share);
  execution.change(pledged_key(title), kEffectPledgesListed, listed, listed);
  return {{pledge.holder(), -1}, {pledge.lender(), -1}};
}

// A pledge is the lender's property, but belongs to no exchange, so only a freeze on all its money applies.
Result<void> check_lender_unfrozen(Execution& execution, const proto::PledgeState& pledge,
                                   const std::string& field) {
  const auto frozen = frozen_by(execution, pledge.lender(), {});
  if (!frozen) return {};
  return error(
      Code::E_FROZEN,
      UserMessage(
          "the lender's money is frozen by regulatory order {}; ending the pledge requires a regulator",
          object_text(ObjectKind::kRegOrder, short_id(frozen->reg_order()))),
      field);
}

Result<void> require_pledge_releaser(Execution& execution, const proto::PledgeState& pledge,
                                     bool has_document) {
  CIRCULA_TRY(const auto title, find_registered(execution, pledge.subject(), "release.pledge"));
  const std::string& author = execution.author_oid();
  if (author == pledge.holder() && has_collateral_ended(execution, title))
    return execution.require(author, kExecutive, "author");
  if (author == pledge.holder() || author == pledge.lender() || !is_regulator(execution, author)) {
    CIRCULA_TRY(execution.require(pledge.lender(), kExecutive, "release.pledge"));
    if (has_collateral_ended(execution, title)) return {};
    return check_lender_unfrozen(execution, pledge, "release.pledge");
  }
  // Affiliation is not checked: a holder could protect a sham pledge by naming the regulator as its parent.
  CIRCULA_TRY(require_pledge_regulator(execution, author, title, pledge.lender(), "author"));
  CIRCULA_TRY(check_orders_liftable(execution, title.id()));
  if (has_document) return require_creditors_regulators(execution, pledge.lender(), "release.pledge");
  return error(Code::E_FORMAT, "a regulator must supply a court's order as the document", "release.document");
}

Result<void> release_pledge(Execution& execution, const proto::PledgeRelease& body) {
  CIRCULA_TRY(auto pledge, find_open_pledge(execution, body.pledge(), "release.pledge"));
  CIRCULA_TRY(require_pledge_releaser(execution, pledge, body.has_document()));
  if (body.has_document()) {
    CIRCULA_TRY(check_data_digest(body.document(), "release.document"));
    *pledge.mutable_document() = body.document();
  }
  adjust_open_items(execution, end_pledge(execution, body.pledge(), pledge, proto::PLEDGE_STATUS_RELEASED));
  return {};
}

Result<void> require_enforcers(Execution& execution, const proto::PledgeEnforce& body,
                               const proto::PledgeState& pledge, const Registered& title) {
  CIRCULA_TRY(execution.require(pledge.lender(), kExecutive, "enforce.pledge"));
  CIRCULA_TRY(active_organisation(execution, body.to(), "enforce.to"));
  CIRCULA_TRY(require_for_grade(execution, body.to(), title.grade(), "enforce.to"));
  CIRCULA_TRY(require_pledge_registrar(execution, title));
  CIRCULA_TRY(check_unrelated(execution, registrar_in_charge(execution, title), body.to(), "enforce.to"));
  if (body.regulator().empty()) {
    CIRCULA_TRY(require_for_grade(execution, pledge.holder(), title.grade(), "enforce.pledge"));
    CIRCULA_TRY(check_lender_unfrozen(execution, pledge, "enforce.regulator"));
    return require_grade_approval(execution, title);
  }
  CIRCULA_TRY(
      require_pledge_regulator(execution, body.regulator(), title, pledge.holder(), "enforce.regulator"));
  CIRCULA_TRY(require_creditors_regulators(execution, pledge.lender(), "enforce.regulator"));
  CIRCULA_TRY(check_unaffiliated(execution, body.regulator(), pledge.lender(), "enforce.regulator"));
  return check_unaffiliated(execution, body.regulator(), body.to(), "enforce.regulator");
}

Result<void> check_pledge_sale(const Execution& execution, const proto::PledgeEnforce& body,
                               const proto::PledgeState& pledge) {
  if (body.subject() != pledge.subject() || body.right() != pledge.right())
    return error(Code::E_REF, "the title and the right must be those of the pledge", "enforce.subject");
  if (body.to() == pledge.holder())
    return error(Code::E_REF, "the holder cannot purchase its own shares; release the pledge instead",
                 "enforce.to");
  if (body.ppm() == 0 || body.ppm() > pledge.ppm())
    return error(Code::E_PPM,
                 UserMessage("the pledge allows a sale of 1 to {} ppm, not {}", pledge.ppm(), body.ppm()),
                 "enforce.ppm");
  // The refusal omits the date, because anybody can name itself as the purchaser in a dry run.
  if (execution.time_s() < enforceable_from(pledge.maturity_s()))
    return error(Code::E_TOO_SOON, "the pledge cannot be enforced until the day after its due date",
                 "enforce.pledge");
  return {};
}

Result<void> enforce_pledge(Execution& execution, const proto::PledgeEnforce& body) {
  CIRCULA_TRY(check_data_digest(body.document(), "enforce.document"));
  CIRCULA_TRY(auto pledge, find_open_pledge(execution, body.pledge(), "enforce.pledge"));
  CIRCULA_TRY(const auto title, find_certified(execution, pledge.subject(), "enforce.pledge"));
  CIRCULA_TRY(require_enforcers(execution, body, pledge, title));
  CIRCULA_TRY(check_pledge_sale(execution, body, pledge));
  CIRCULA_TRY(execution.permit(Action::kTransfer, Target::title(title.id()), "enforce.pledge"));
  Target sold = Target::shares(title.id(), right_letter(pledge.right()), pledge.holder(), body.ppm());
  sold.recipients = {body.to()};
  auto outdated = newer_licence_guard(execution, sold);
  // Below half, others can schedule an agreement version without the lender, which must not delay a court's sale.
  // The sum prevents the sale of a majority in parts.
  const std::uint32_t at_stake_ppm = pledged_ppm(execution, title.id(), pledge.right(), pledge.holder()) +
                                     held_ppm(right_table(execution, title.id(), pledge.right()), body.to());
  if (!outdated && (body.regulator().empty() || at_stake_ppm >= kHolderQuorumPpm - 1))
    outdated = outdated_draft_guard(execution, sold);
  if (outdated) return error(outdated->refusal.code, outdated->refusal.detail, "enforce.pledge");

  proto::RightEnforced sale;
  sale.set_from(pledge.holder());
  sale.add_to()->set_oid(body.to());
  sale.mutable_to(0)->set_ppm(body.ppm());
  sale.set_ppm(body.ppm());
  sale.set_pledge(body.pledge());
  // An unwilling holder must not be able to block the sale by withholding a filing.
  const std::string& provider = body.regulator().empty() ? pledge.holder() : pledge.lender();
  CIRCULA_TRY(permit_recipients(execution, title.id(), pledge.right(), provider, sale.to(), "enforce.to"));

  if (proto::TitleState state = title_of(execution, title); end_holder_requests(execution, state))
    write_title(execution, title.id(), kEffectTitleAnswered, state);
  *pledge.mutable_document() = body.document();
  pledge.set_purchaser(body.to());
  pledge.set_purchased_ppm(body.ppm());
  auto open_items = end_pledge(execution, body.pledge(), pledge, proto::PLEDGE_STATUS_ENFORCED);
  return write_enforced_shares(execution, title.id(), body.right(), sale, std::move(open_items));
}

Result<void> apply_pledge(Execution& execution, const proto::Pledge& body) {
  switch (body.op_case()) {
    case proto::Pledge::kOpen:
      return open_pledge(execution, body.open());
    case proto::Pledge::kRelease:
      return release_pledge(execution, body.release());
    case proto::Pledge::kEnforce:
      return enforce_pledge(execution, body.enforce());
    case proto::Pledge::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

void pledge_tasks(Execution& execution, const proto::PledgeState& pledge, TaskList& list) {
  const auto title = read_registered(execution, short_id(pledge.subject()));
  if (!title) return;
  if (has_collateral_ended(execution, *title)) {
    list.add({.action = "release_pledge", .actors = {pledge.lender(), pledge.holder()}});
    return;
  }
  Seconds ends_s =
      title->asset() != nullptr ? title->asset()->valid_to_s() : must(title->product()).valid_to_s();
  if (execution.rules().has(Feature::kLastingCollateral) && title_of(execution, *title).ends_s() != 0)
    ends_s = std::max(ends_s, secured_until(pledge.maturity_s()));
  const Seconds warning_s = Seconds{title_terms(execution).renewal_days()} * kSecondsPerDay;
  Task task{.action = "review_pledge",
            .actors = {pledge.lender()},
            .due_ms = ledger_ms(ends_s),
            .otherwise = "title_expires"};
  if (execution.time_s() >= enforceable_from(pledge.maturity_s())) {
    task.action = "enforce_pledge";
    task.permitted = execution.permit(Action::kTransfer, Target::title(title->id()), {});
  } else if (execution.time_s() + warning_s < ends_s) {
    return;
  }
  list.add(std::move(task));
}

SubjectStake pledge_stake(Execution& execution, const SubjectKey& key) {
  const auto pledge = execution.must_read<proto::PledgeState>(key);
  return {pledge.subject(), pledge.currency(), pledge.secured_minor()};
}

constexpr RecordType kPledgeRecords[] = {
    record_type<proto::Pledge, apply_pledge>(kRecordPledge, 1, "PLEDGE").with(kByAmountOrGrade)};
constexpr EffectType kPledgeEffects[] = {
    effect_type<proto::PledgeState>(kEffectPledge, "pledge"),
    effect_type<proto::PledgedState>(kEffectPledgesListed, "pledges"),
    effect_type<proto::RightEnforced>(kEffectRightEnforced, "enforced"),
};
constexpr SubjectFields kPledgeSubjects[] = {
    subject_fields<proto::PledgeState>(SubjectKind::kPledge, "pledge/", pledge_stake),
    subject_fields<proto::PledgedState>(SubjectKind::kPledged, "pledged/", nothing_at_stake),
};

}  // namespace

const Family kPledgeFamily = {"pledge",
                              kPledgeRecords,
                              kPledgeEffects,
                              kPledgeSubjects,
                              {},
                              {},
                              task_rule<proto::PledgeState, is_open_pledge, pledge_tasks>};

}  // namespace circula::ledger
