#include "ledger/duties/seizure.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/custody.h"
#include "ledger/assets/reg_order.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.h"
#include "ledger/assets/title_request.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/affiliation.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/outage.h"
#include "ledger/members/precedence.h"
#include "ledger/money/frozen.h"
#include "ledger/money/posting.h"
#include "ledger/pledges/pledge.h"
#include "ledger/state/task.h"

namespace circula::ledger {
namespace {

constexpr const char* kSeizedOrderField = "seize.reg_order";

Result<void> require_custodian(Execution& execution, const proto::RegSeize& body) {
  // A suspended custodian cannot sign an announcement. Suspending it later must not let any regulator stop a seizure.
  if (const auto custodian = active_organisation(execution, body.to(), "seize.to");
      !custodian &&
      !(custodian.error().code == Code::E_ORG_SUSPENDED && execution.has_signed(body.to(), kOfficer) &&
        execution.rules().has(Feature::kSeizureNotice)))
    return custodian.error();
  if (is_regulator(execution, body.to()) || are_affiliated(execution, body.to(), execution.author_oid()) ||
      body.to() == body.from())
    return error(Code::E_RELATED,
                 UserMessage("{} cannot be the custodian; choose an organisation other than the owner, a "
                             "regulator or the author's affiliates",
                             body.to()),
                 "seize.to");
  return execution.require(body.to(), kExecutive, "seize.to");
}

Result<std::uint32_t> seizable_ppm(Execution& execution, const ShortId& title, const proto::RegSeize& body) {
  const std::uint32_t held = held_ppm(right_table(execution, title, body.right()), body.from());
  if (held == 0)
    return error(Code::E_NO_RIGHT,
                 UserMessage("{} holds no share of right {}", body.from(), right_letter(body.right())),
                 "seize.from");
  if (body.ppm() > held)
    return error(Code::E_PPM, UserMessage("{} holds only {} ppm, not {}", body.from(), held, body.ppm()),
                 "seize.ppm");
  const std::uint32_t unpledged = held - pledged_ppm(execution, title, body.right(), body.from());
  if (unpledged == 0 || body.ppm() > unpledged)
    return error(Code::E_ENCUMBERED,
                 UserMessage("{} has only {} unpledged ppm; the lender, or a regulator with a court's order, "
                             "must release the pledge first",
                             body.from(), unpledged),
                 "seize.ppm");
  return body.ppm() == 0 ? unpledged : body.ppm();
}

// Sets the ppm that moved.
Result<void> seize_shares(Execution& execution, const proto::RegFreeze& freeze, proto::RegSeize& body) {
  if (body.right() == proto::RIGHT_KIND_UNSPECIFIED || body.amount_minor() != 0 || !body.exchange().empty() ||
      !body.currency().empty())
    return error(Code::E_FORMAT, "the order freezes a title; specify a right, and no amount or account",
                 "seize.right");
  CIRCULA_TRY(const auto title, find_certified(execution, freeze.subject(), kSeizedOrderField));
  const RegionAndIndustry place = supervised_place(execution, title);
  if (!has_jurisdiction_in(execution, execution.author_oid(), place))
    return error(Code::E_SCOPE, "the target is outside the regulator's region or industry", "author");
  CIRCULA_TRY(check_orders_liftable(execution, title.id()));
  CIRCULA_TRY(const std::uint32_t ppm, seizable_ppm(execution, title.id(), body));
  if (body.right() == proto::RIGHT_KIND_USE &&
      held_ppm(right_table(execution, title.id(), body.right()), body.to()) == 0) {
    CIRCULA_TRY(execution.permit(Action::kAcquireUse, Target::title(title.id()).by(body.to()), "seize.to"));
  }
  body.set_ppm(ppm);
  proto::RightSeized effect;
  effect.set_from(body.from());
  effect.add_to()->set_oid(body.to());
  effect.mutable_to(0)->set_ppm(ppm);
  effect.set_ppm(ppm);
  effect.set_reg_order(body.reg_order());
  end_requests_on_seizure(execution, title, body.right(), body.from());
  return write_seized_shares(execution, title.id(), body.right(), effect);
}

Result<void> seize_money(Execution& execution, const ShortId& id, const proto::RegSeize& body) {
  if (body.right() != proto::RIGHT_KIND_UNSPECIFIED || body.ppm() != 0)
    return error(Code::E_FORMAT, "the order freezes money; specify an amount, and no right or share",
                 "seize.right");
  CIRCULA_TRY(check_amount(body.amount_minor(), "seize.amount_minor"));
  CIRCULA_TRY(settlement_bank(execution, body.exchange(), body.currency(), "seize.exchange"));
  const Venue venue{body.exchange(), body.currency()};
  const auto frozen =
      execution.read<proto::FrozenState>(frozen_key(body.from())).value_or(proto::FrozenState());
  bool is_named = false;
  for (const proto::FrozenAccounts& accounts : frozen.accounts()) {
    if (!covers(accounts, venue)) continue;
    CIRCULA_TRY(check_order_liftable(execution, short_id(accounts.reg_order()), accounts.regulator()));
    is_named |= accounts.reg_order() == body.reg_order();
  }
  if (!is_named)
    return error(Code::E_REF, UserMessage("the order does not freeze this account of {}", body.from()),
                 "seize.from");
  CIRCULA_TRY(require_account(execution, body.to(), {body.exchange(), body.currency()}, "seize.to"));
  const SubjectKey seizure = seizure_key(id);
  Postings postings(execution, venue, proto::MONEY_CAUSE_UNSPECIFIED, id);
  if (postings.balance(AccountKind::kOwed, body.to()) > 0)
    return error(Code::E_CLAWBACK,
                 UserMessage("the money would repay debts of {}; choose another custodian", body.to()),
                 "seize.to");
  CIRCULA_TRY(postings.seize(body.from(), body.amount_minor(), seizure, "seize.amount_minor"));
  postings.credit(body.to(), body.amount_minor(), seizure);
  return postings.commit();
}

// Checks everything but the property itself, and returns the freeze.
Result<proto::RegOrderState> authorise_seizure(Execution& execution, const proto::RegSeize& body) {
  CIRCULA_TRY(check_data_digest(body.document(), "seize.document"));
  CIRCULA_TRY(auto order, execution.find_object<proto::RegOrderState>(body.reg_order(), kSeizedOrderField));
  const std::string& author = execution.author_oid();
  if (!is_regulator(execution, author))
    return error(Code::E_ROLE, "only a regulator can issue a regulatory order", "author");
  if (order.lifted_at_s() != 0)
    return error(Code::E_STATE, "the freeze has already been lifted", kSeizedOrderField);
  CIRCULA_TRY(check_order_liftable(execution, short_id(body.reg_order()), order.regulator()));
  CIRCULA_TRY(execution.require(author, kOfficer, "author"));
  CIRCULA_TRY(execution.require(author, kCdo, "author"));
  if (order.freeze().has_data())
    return error(Code::E_REF, "the order freezes all titles to the data; freeze the title itself to seize it",
                 kSeizedOrderField);
  if (!execution.exists(org_key(body.from())))
    return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", body.from()), "seize.from");
  CIRCULA_TRY(check_may_dispossess(execution, body.from(), "seize.from"));
  CIRCULA_TRY(check_not_reversed(execution, order.freeze().has_subject()
                                                ? title_key(short_id(order.freeze().subject()))
                                                : frozen_key(body.from())));
  CIRCULA_TRY(require_custodian(execution, body));
  return order;
}

Result<void> move_seized_property(Execution& execution, const ShortId& id, const proto::RegOrderState& order,
                                  proto::RegSeize& body) {
  return order.freeze().has_subject() ? seize_shares(execution, order.freeze(), body)
                                      : seize_money(execution, id, body);
}

bool is_announced(const proto::SeizureState& state) {
  return state.has_notice_ends_s() && state.seized_at_s() == 0 && !state.has_stopped_with();
}

DueTimes seizure_notice_end(const proto::SeizureState& state) {
  return is_announced(state) ? DueTimes{ledger_ms(state.notice_ends_s())} : DueTimes();
}

// Runs as the record would, with the signatures that announced the seizure.
Result<void> carry_out_seizure(Execution& execution, const ShortId& id, proto::SeizureState& state) {
  execution.set_signers({{{}, state.regulator(), proto::KEY_USAGE_OFFICER},
                         {{}, state.regulator(), proto::KEY_USAGE_CDO},
                         {{}, state.seize().to(), proto::KEY_USAGE_OFFICER}});
  CIRCULA_TRY(active_organisation(execution, state.regulator(), {}));
  CIRCULA_TRY(const auto order, authorise_seizure(execution, state.seize()));
  CIRCULA_TRY(move_seized_property(execution, id, order, *state.mutable_seize()));
  return execution.within_limits();
}

void end_seizure_notice(Execution& execution, const SubjectKey& key) {
  auto state = execution.must_read<proto::SeizureState>(key);
  state.set_notice_ends_s(response_deadline(execution, state.notice_ends_s(), state.notice_from_s()));
  if (execution.time_s() < state.notice_ends_s())
    return execution.change(key, kEffectSeizureAnnounced, state, state);
  if (const auto done = carry_out_seizure(execution, first_id_in(key), state); !done) {
    execution.roll_back();
    state.set_stopped_with(std::string(name(done.error().code)));
    return execution.change(key, kEffectSeizureStopped, state, state);
  }
  state.set_seized_at_s(execution.time_s());
  execution.change(key, kEffectSeized, state, state);
}

void seizure_tasks(Execution& execution, const proto::SeizureState& state, TaskList& list) {
  if (execution.must_read<proto::RegOrderState>(reg_order_key(short_id(state.seize().reg_order())))
          .lifted_at_s() != 0)
    return;
  Task task{.action = "answer_seizure",
            .actors = {state.seize().from()},
            .due_ms = ledger_ms(response_deadline(execution, state.notice_ends_s(), state.notice_from_s())),
            .otherwise = "property_seized",
            .optional = true};
  list.add(task);
  task.action = "review_seizure";
  task.role = "regulator";
  task.actors.clear();
  if (has_authority(execution, list.candidate,
                    {.except = {state.regulator()}, .orders_of = state.regulator(), .is_active = true}))
    task.actors = {list.candidate};
  list.add(std::move(task));
}

constexpr EffectType kSeizureNoticeEffects[] = {
    effect_type<proto::SeizureState>(kEffectSeizureAnnounced, "seizure announced"),
    effect_type<proto::SeizureState>(kEffectSeizureStopped, "seizure stopped")};
constexpr DueTime kSeizureNoticeEnd[] = {
    due_time<proto::SeizureState, seizure_notice_end, &proto::SeizureState::regulator>()};
constexpr DueRule kSeizureDueRules[] = {
    {kDueSeizure, "seizure notice over", end_seizure_notice, kSeizureNoticeEnd}};

}  // namespace

const Family kSeizureNoticeFamily = {"seizure_notice",
                                     {},
                                     kSeizureNoticeEffects,
                                     {},
                                     kSeizureDueRules,
                                     {},
                                     task_rule<proto::SeizureState, is_announced, seizure_tasks>};

Result<void> apply_seizure(Execution& execution, const proto::RegSeize& body) {
  CIRCULA_TRY(const auto order, authorise_seizure(execution, body));
  const SubjectKey key = seizure_key(execution.new_id());
  if (execution.exists(key)) return error(Code::E_DUPLICATE, UserMessage("{} already exists", key));
  proto::SeizureState state;
  state.set_regulator(execution.author_oid());
  *state.mutable_seize() = body;
  CIRCULA_TRY(move_seized_property(execution, execution.new_id(), order, *state.mutable_seize()));
  const std::uint32_t days = execution.parameters().notice_working_days();
  if (!execution.rules().has(Feature::kSeizureNotice) || days == 0) {
    state.set_seized_at_s(execution.time_s());
    execution.change(key, kEffectSeized, state, state);
    return {};
  }
  if (order.regulator() != state.regulator())
    return error(
        Code::E_SCOPE,
        UserMessage(
            "{} could lift this freeze during the notice period; issue your own freeze, and cite that one",
            order.regulator()),
        kSeizedOrderField);
  execution.roll_back();  // the move only showed that the seizure is possible now
  state.set_notice_from_s(execution.time_s());
  state.set_notice_ends_s(working_days_later(execution, execution.time_s(), days));
  execution.change(key, kEffectSeizureAnnounced, state, state);
  return {};
}

}  // namespace circula::ledger
