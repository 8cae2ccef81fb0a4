#include "ledger/assets/reg_order.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/freeze_scope.h"
#include "ledger/assets/title.h"
#include "ledger/format/data_digest.h"
#include "ledger/members/identity.h"
#include "ledger/members/jurisdiction.h"
#include "ledger/members/precedence.h"
#include "ledger/money/frozen.h"
#include "ledger/state/task.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr std::size_t kOrderReasonMax = 200;
constexpr int kOrdersMax = 16;  // on one target at a time
// Other regulators must leave space for national orders, and for genuine titles in a title list.
constexpr int kLocalTitleOrdersMax = 12;
constexpr int kLocalMoneyOrdersMax = 48;
constexpr std::size_t kLocalListedTitlesMax = 256;

using Ids = google::protobuf::RepeatedPtrField<std::string>;

// --- Whom it lies with

Result<void> require_ordering_regulator(Execution& execution, const Authority& authority,
                                        UserMessage otherwise) {
  if (!is_regulator(execution, execution.author_oid()))
    return error(Code::E_ROLE, "only a regulator can issue a regulatory order", "author");
  return require_authority(execution, execution.author_oid(), authority,
                           error(Code::E_SCOPE, std::move(otherwise), "author"));
}

Result<RegionAndIndustry> place_of(Execution& execution, const proto::RegFreeze& body) {
  const auto of_organisation = [&](const std::string& oid) -> Result<RegionAndIndustry> {
    const auto organisation = execution.read<proto::OrgState>(org_key(oid));
    if (!organisation) return error(Code::E_NOT_FOUND, UserMessage("unknown organisation {}", oid), "freeze");
    return RegionAndIndustry{organisation->profile().region(), organisation->profile().industry()};
  };
  switch (body.target_case()) {
    case proto::RegFreeze::kSubject: {
      const auto subject = find_registered(execution, body.subject(), "freeze.subject");
      return subject ? Result<RegionAndIndustry>(supervised_place(execution, *subject)) : subject.error();
    }
    case proto::RegFreeze::kData:
      if (body.data().size() != Digest::kSize)
        return error(Code::E_FORMAT, "the digest must be 32 bytes", "freeze.data");
      if (!execution.exists(data_key(Digest::from(crypto::as_bytes(body.data())))))
        return error(Code::E_NOT_FOUND, "no title is registered for this digest", "freeze.data");
      return RegionAndIndustry{};  // titles anywhere: a regulator of the whole country
    case proto::RegFreeze::kOrganisation:
      return of_organisation(body.organisation());
    case proto::RegFreeze::kAccount:
      return of_organisation(body.account().oid());
    case proto::RegFreeze::TARGET_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "a freeze requires a target", "freeze");
}

// --- What it stands on

Result<void> check_reserved_orders(Execution& execution, int in_force, int local_max) {
  if (!execution.rules().has(Feature::kRegulatorRanks) || in_force < local_max ||
      is_national_regulator(execution, execution.author_oid()))
    return {};
  return error(
      Code::E_LIMIT,
      UserMessage("the target already has {} freezes; lift one, or ask a national regulator", in_force),
      "freeze");
}

Result<void> add_order(Ids& orders, const ShortId& id) {
  if (orders.size() >= kOrdersMax)
    return error(Code::E_LIMIT, "the target has reached the limit of 16 freezes", "freeze");
  *orders.Add() = id.text();
  return {};
}
void drop_order(Ids& orders, const ShortId& id) {
  const auto found = std::ranges::find(orders, id.text());
  if (found != orders.end()) orders.erase(found);
}

// Adds the order to its target, or takes it off again.
Result<void> mark_title(Execution& execution, const std::string& subject, const ShortId& id, bool lifted) {
  const auto registered = find_registered(execution, subject, "freeze.subject");
  if (!registered) return registered.error();
  proto::TitleState title = title_of(execution, *registered);
  if (lifted) {
    drop_order(*title.mutable_reg_orders(), id);
  } else {
    CIRCULA_TRY(check_reserved_orders(execution, title.reg_orders_size(), kLocalTitleOrdersMax));
    CIRCULA_TRY(add_order(*title.mutable_reg_orders(), id));
  }
  // Twins are found through the title list, which lacks unpublished applications. A full list must not prevent a freeze.
  if (!lifted && !title.data().empty() && execution.rules().has(Feature::kFrozenTwins) &&
      (is_national_regulator(execution, execution.author_oid()) ||
       listed_titles(execution, title.data()).size() < kLocalListedTitlesMax))
    (void)list_in_data(execution, title.data(), registered->id());
  write_title(execution, registered->id(), kEffectTitleStopped, title);
  return {};
}

Result<void> mark_data(Execution& execution, const std::string& data, const ShortId& id, bool lifted) {
  const SubjectKey key = data_key(Digest::from(crypto::as_bytes(data)));
  proto::DataState state = execution.read<proto::DataState>(key).value_or(proto::DataState());
  if (lifted) {
    drop_order(*state.mutable_reg_orders(), id);
  } else if (auto added = add_order(*state.mutable_reg_orders(), id); !added) {
    return added;
  }
  execution.change(key, kEffectDataListed, state, state);
  return {};
}

Result<void> mark_accounts(Execution& execution, const std::string& oid, const std::string& exchange,
                           const std::string& currency, const ShortId& id, bool lifted) {
  if (lifted) return lift_accounts(execution, oid, id);
  const auto frozen = execution.read<proto::FrozenState>(frozen_key(oid));
  CIRCULA_TRY(check_reserved_orders(execution, frozen ? frozen->accounts_size() : 0, kLocalMoneyOrdersMax));
  proto::FrozenAccounts accounts;
  accounts.set_reg_order(std::string(id.text()));
  accounts.set_exchange(exchange);
  accounts.set_currency(currency);
  accounts.set_regulator(execution.author_oid());
  return freeze_accounts(execution, oid, accounts);
}

Result<void> mark(Execution& execution, const proto::RegFreeze& body, const ShortId& id, bool lifted) {
  switch (body.target_case()) {
    case proto::RegFreeze::kSubject:
      return mark_title(execution, body.subject(), id, lifted);
    case proto::RegFreeze::kData:
      return mark_data(execution, body.data(), id, lifted);
    case proto::RegFreeze::kOrganisation:
      return mark_accounts(execution, body.organisation(), {}, {}, id, lifted);
    default:
      return mark_accounts(execution, body.account().oid(), body.account().exchange(),
                           body.account().currency(), id, lifted);
  }
}

// The issuer can lift its order even if the target has since left its jurisdiction.
Result<void> require_lifter(Execution& execution, const proto::RegOrderState& order) {
  return require_ordering_regulator(
      execution, {.orders_of = order.regulator()},
      execution.rules().has(Feature::kRegulatorRanks)
          ? UserMessage("only {} or a superior regulator can lift this freeze", order.regulator())
          : UserMessage("only {} or a national regulator can lift this freeze", order.regulator()));
}

void mark_reversed_freeze(Execution& execution, const proto::RegOrderState& order) {
  const proto::RegFreeze& freeze = order.freeze();
  if (freeze.has_subject()) {
    mark_reversal(execution, order.regulator(), title_key(short_id(freeze.subject())));
  } else if (!freeze.has_data()) {
    mark_reversal(execution, order.regulator(),
                  frozen_key(freeze.has_account() ? freeze.account().oid() : freeze.organisation()));
  }
}

Result<void> unfreeze(Execution& execution, const proto::RegUnfreeze& body) {
  if (body.reason().empty()) return error(Code::E_FORMAT, "a reason is required", "unfreeze.reason");
  if (auto good = check_text(execution.rules().number(), body.reason(), kOrderReasonMax, "unfreeze.reason");
      !good)
    return good;
  auto state = execution.find_object<proto::RegOrderState>(body.reg_order(), "unfreeze.reg_order");
  if (!state) return state.error();
  if (auto signed_by = require_lifter(execution, *state); !signed_by) return signed_by;
  if (state->lifted_at_s() != 0)
    return error(Code::E_STATE, "the freeze has already been lifted", "unfreeze.reg_order");
  const ShortId id = short_id(body.reg_order());
  state->set_lifted_at_s(execution.time_s());
  state->set_lifted_by(execution.author_oid());
  state->set_lifted_because(body.reason());
  execution.change(reg_order_key(id), kEffectRegOrder, *state, *state);
  record_lifting(execution, state->freeze());
  mark_reversed_freeze(execution, *state);
  return mark(execution, state->freeze(), id, true);
}

Result<void> apply_order(Execution& execution, const proto::RegOrder& body) {
  switch (body.op_case()) {
    case proto::RegOrder::kFreeze:
      return issue_freeze(execution, body.freeze());
    case proto::RegOrder::kUnfreeze:
      return unfreeze(execution, body.unfreeze());
    case proto::RegOrder::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

bool is_unlifted(const proto::RegOrderState& order) { return order.lifted_at_s() == 0; }

constexpr RecordType kRegOrderRecords[] = {record_type<proto::RegOrder, apply_order>(33, 1, "REG_ORDER")};
constexpr EffectType kRegOrderEffects[] = {
    effect_type<proto::RegOrderState>(kEffectRegOrder, "order of a regulator"),
    effect_type<proto::FrozenState>(kEffectFrozen, "frozen accounts"),
};
constexpr SubjectFields kRegOrderSubjects[] = {
    subject_fields<proto::RegOrderState>(SubjectKind::kRegOrder, "reg_order/", nothing_at_stake),
    subject_fields<proto::FrozenState>(SubjectKind::kFrozen, "frozen/", nothing_at_stake),
};

}  // namespace

const Family kRegOrderFamily = {"regulator's order",
                                kRegOrderRecords,
                                kRegOrderEffects,
                                kRegOrderSubjects,
                                {},
                                {},
                                task_rule<proto::RegOrderState, is_unlifted>};

Result<void> issue_freeze(Execution& execution, const proto::RegFreeze& body) {
  if (body.reason().empty())
    return error(Code::E_FORMAT, "a regulatory order requires a reason", "freeze.reason");
  if (auto good = check_text(execution.rules().number(), body.reason(), kOrderReasonMax, "freeze.reason");
      !good)
    return good;
  if (auto good = check_data_digest(body.document(), "freeze.document"); !good) return good;
  const auto place = place_of(execution, body);
  if (!place) return place.error();
  CIRCULA_TRY(require_ordering_regulator(execution, {.in = *place},
                                         "the target is outside the regulator's region or industry"));
  if (body.has_account()) {
    const auto bank =
        settlement_bank(execution, body.account().exchange(), body.account().currency(), "freeze.account");
    if (!bank) return bank.error();
  }
  const ShortId id = execution.new_id();
  if (execution.exists(reg_order_key(id)))
    return error(Code::E_DUPLICATE, UserMessage("{} already exists", reg_order_key(id)));
  if (auto marked = mark(execution, body, id, false); !marked) return marked;
  proto::RegOrderState state;
  state.set_regulator(execution.author_oid());
  *state.mutable_freeze() = body;
  state.set_from_s(execution.time_s());
  execution.change(reg_order_key(id), kEffectRegOrder, state, state);
  return {};
}

Result<void> check_order_liftable(Execution& execution, const ShortId& order, const std::string& issuer) {
  if (can_lift_freeze(execution, execution.author_oid(), issuer)) return {};
  return error(Code::E_SCOPE,
               UserMessage("regulatory order {} of {} freezes this property; only a regulator that can lift "
                           "all its freezes can dispose of it",
                           object_text(ObjectKind::kRegOrder, order), issuer),
               "author");
}

Result<void> check_orders_liftable(Execution& execution, const ShortId& title) {
  for (const StandingOrder& order : standing_orders(execution, Target::title(title))) {
    CIRCULA_TRY(check_order_liftable(execution, order.id, order.regulator));
  }
  return {};
}

}  // namespace circula::ledger
