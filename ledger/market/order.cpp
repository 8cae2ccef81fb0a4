#include "ledger/market/order.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/agreements/agreement.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/product.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/rights.h"
#include "ledger/market/listing.h"
#include "ledger/market/price_cap.h"
#include "ledger/members/identity.h"
#include "ledger/members/suspension.h"
#include "ledger/money/account.h"
#include "ledger/state/task.h"
#include "ledger/values/amount_text.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"
#include "ledger/values/text.h"

namespace circula::ledger {
namespace {

constexpr std::uint16_t kEffectPlaced = 1601;
constexpr std::uint16_t kEffectAccepted = 1602;
constexpr std::uint16_t kEffectRejected = 1603;
constexpr std::uint16_t kEffectCancelled = 1604;
constexpr std::uint16_t kEffectExpired = 1605;
constexpr std::uint16_t kEffectContracted = 1606;

// "CN", "CN-35", "350200": letters, digits and hyphens.
Result<void> check_territory(const std::string& code, const std::string& field) {
  const bool plain = std::ranges::all_of(
      code, [](char c) { return (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-'; });
  if (!plain || code.size() > kTerritoryCharactersMax)
    return error(Code::E_FORMAT, "the territory must be at most 16 capital letters, digits or '-'", field);
  return check_text(code, kTerritoryCharactersMax, field);
}

// What the body alone decides.
Result<void> check_form(const proto::OrderPlace& body) {
  if (body.quantity() == 0) return error(Code::E_FORMAT, "the quantity must be at least 1", "place.quantity");
  if (!body.purpose().empty()) {
    if (auto good = check_purpose(body.purpose(), "place.purpose"); !good) return good;
  }
  return check_territory(body.territory(), "place.territory");
}

Result<void> check_purpose_of(const proto::ListingState& listing, const std::string& purpose) {
  const bool known = listing.purposes().empty() ||
                     std::ranges::find(listing.purposes(), purpose) != listing.purposes().end();
  if (known) return {};
  return error(Code::E_PURPOSE, UserMessage("the listing does not allow the purpose \"{}\"", purpose),
               "place.purpose");
}

// A buyer who is the only one that could sell would buy from itself.
Result<void> check_buyer(Execution& execution, const proto::ListingState& listing, const std::string& buyer) {
  const proto::RightState sellers =
      right_table(execution, short_id(listing.product()), proto::RIGHT_KIND_OPERATION);
  if (held_ppm(sellers, buyer) == kWholePpm)
    return error(Code::E_BUYER, UserMessage("{} holds all of right O and cannot buy from itself", buyer),
                 "author");
  if (!is_priced(listing)) return {};
  if (buyer == listing.exchange())
    return error(Code::E_BUYER, "an exchange cannot be the buyer in a deal that it settles", "author");
  return require_trading_account(execution, buyer, {listing.exchange(), listing.currency()}, "author");
}

Result<void> check_total(const proto::ListingState& listing, const proto::OrderPlace& body) {
  if (listing.model() == proto::PRICING_MODEL_TIERED) {
    if (body.quantity() == 1 && body.total_minor() >= 1 && body.total_minor() <= kAmountMax) return {};
    return error(
        Code::E_AMOUNT,
        UserMessage("the listing has a tariff, so the quantity must be 1 and the total a budget of {} to {}",
                    amount_text(1, listing.currency()), amount_text(kAmountMax, listing.currency())),
        "place.total_minor");
  }
  if (listing.model() == proto::PRICING_MODEL_NEGOTIATED)
    return check_amount(body.total_minor(), "place.total_minor");
  const Wide total = static_cast<Wide>(listing.price_minor()) * body.quantity();
  if (total <= kAmountMax && total == body.total_minor()) return {};
  return error(Code::E_AMOUNT,
               UserMessage("the total must equal {} x {} and must not exceed {}", body.quantity(),
                           amount_text(listing.price_minor(), listing.currency()),
                           amount_text(kAmountMax, listing.currency())),
               "place.total_minor");
}

Result<void> require_buyer(Execution& execution, const std::string& buyer, std::uint32_t grade) {
  if (grade >= kGradeImportant) return require_for_grade(execution, buyer, grade, "author");
  return execution.require(buyer, kBusiness, "author");
}

proto::OrderState placed(const proto::OrderPlace& body, const proto::ListingState& listing,
                         const std::string& buyer) {
  proto::OrderState state;
  state.set_listing(body.listing());
  state.set_exchange(listing.exchange());
  state.set_product(listing.product());
  state.set_product_version(listing.product_version());
  state.set_agreement(listing.agreement());
  state.set_buyer(buyer);
  state.set_price_version(body.price_version());
  state.set_quantity(body.quantity());
  state.set_total_minor(body.total_minor());
  state.set_currency(listing.currency());
  state.set_purpose(body.purpose());
  state.set_territory(body.territory());
  state.set_open_until_s(body.open_until_s());
  state.set_status(proto::ORDER_STATUS_OPEN);
  return state;
}

// Makes `listing` free if the order is, so the caller must not store it.
Result<void> check_placing(Execution& execution, const proto::OrderPlace& body,
                           proto::ListingState& listing) {
  if (!takes_orders(listing, execution.time_s()))
    return error(Code::E_STATE, "the listing is not open for purchase orders", "place.listing");
  CIRCULA_TRY(check_saleable(execution, listing, "place.listing"));
  if (body.price_version() != listing.price_version())
    return error(
        Code::E_PRICE_CHANGED,
        UserMessage("the current price version is {}, not {}", listing.price_version(), body.price_version()),
        "place.price_version");
  CIRCULA_TRY(apply_operation_terms(execution, body, listing));
  CIRCULA_TRY(check_purpose_of(listing, body.purpose()));
  CIRCULA_TRY(check_buyer(execution, listing, execution.author_oid()));
  CIRCULA_TRY(check_total(listing, body));
  if (body.open_until_s() > execution.time_s() && body.open_until_s() <= kTimeMax) return {};
  return error(Code::E_TERMS, "the purchase order must expire in the future, and by the year 9999",
               "place.open_until_s");
}

Result<void> write_placed(Execution& execution, const proto::OrderPlace& body,
                          const proto::OrderState& order) {
  const SubjectKey key = order_key(execution.new_id());
  if (execution.exists(key)) return error(Code::E_DUPLICATE, UserMessage("{} already exists", key));
  proto::OrderPlaced effect;
  *effect.mutable_place() = body;
  effect.set_buyer(order.buyer());
  execution.change(key, kEffectPlaced, effect, order);
  return {};
}

Result<void> place(Execution& execution, const proto::OrderPlace& body) {
  const std::string& buyer = execution.author_oid();
  CIRCULA_TRY(check_form(body));
  CIRCULA_TRY(auto listing, execution.find_object<proto::ListingState>(body.listing(), "place.listing"));
  CIRCULA_TRY(const auto product,
              execution.find_object<proto::ProductState>(listing.product(), "place.listing"));
  CIRCULA_TRY(require_buyer(execution, buyer, product.grade()));
  CIRCULA_TRY(check_placing(execution, body, listing));
  return write_placed(execution, body, placed(body, listing, buyer));
}

Result<void> check_open(const Execution& execution, const proto::OrderState& order,
                        const std::string& field) {
  if (order.status() == proto::ORDER_STATUS_OPEN && execution.time_s() < order.open_until_s()) return {};
  return error(Code::E_STATE, "the purchase order is no longer open", field);
}

Result<void> require_sellers(Execution& execution, const proto::OrderState& order, const std::string& field) {
  const auto product = execution.find_object<proto::ProductState>(order.product(), field);
  if (!product) return product.error();
  return require_operators(execution, order.product(), product->grade(), kBusiness, field);
}

Result<void> check_seller(Execution& execution, const proto::OrderState& order, const std::string& seller) {
  const proto::RightState sellers =
      right_table(execution, short_id(order.product()), proto::RIGHT_KIND_OPERATION);
  if (held_ppm(sellers, seller) == 0)
    return error(Code::E_NO_RIGHT, UserMessage("{} holds no share of right O", seller), "author");
  if (seller == order.buyer()) return error(Code::E_BUYER, "the buyer cannot be the seller", "author");
  if (order.total_minor() == 0) return {};
  if (seller == order.exchange())
    return error(Code::E_BUYER, "an exchange cannot be the seller in a deal that it settles", "author");
  return require_trading_account(execution, seller, {order.exchange(), order.currency()}, "author");
}

// The conditions of accepting that do not depend on the seller.
Result<void> check_acceptable(Execution& execution, const proto::OrderState& order,
                              const proto::ListingState& listing) {
  if (listing.status() == proto::LISTING_STATUS_SUSPENDED ||
      listing.status() == proto::LISTING_STATUS_DELISTED)
    return error(Code::E_STATE, "the listing was suspended or delisted", "accept.order");
  CIRCULA_TRY(check_active_at(execution, order.buyer(), order.exchange(), "accept.order"));
  return check_saleable(execution, listing, "accept.order");
}

Result<void> accept(Execution& execution, const proto::OrderAccept& body) {
  auto order = execution.find_object<proto::OrderState>(body.order(), "accept.order");
  if (!order) return order.error();
  const auto listing = execution.find_object<proto::ListingState>(order->listing(), "accept.order");
  if (!listing) return listing.error();
  if (auto signed_by = require_sellers(execution, *order, "accept.order"); !signed_by) return signed_by;
  if (auto good = check_open(execution, *order, "accept.order"); !good) return good;
  CIRCULA_TRY(check_acceptable(execution, *order, *listing));
  CIRCULA_TRY(check_seller(execution, *order, execution.author_oid()));
  CIRCULA_TRY(
      execution.permit(Action::kProvide, ordered_from(*order, execution.author_oid()), "accept.order"));
  order->set_seller(execution.author_oid());
  order->set_status(proto::ORDER_STATUS_ACCEPTED);
  proto::OrderAccepted effect;
  effect.set_seller(order->seller());
  execution.change(order_key(short_id(body.order())), kEffectAccepted, effect, *order);
  return {};
}

Result<void> reject(Execution& execution, const proto::OrderReject& body) {
  if (auto good = check_text(execution.rules().number(), body.reason(), kReasonBytesMax, "reject.reason");
      !good)
    return good;
  auto order = execution.find_object<proto::OrderState>(body.order(), "reject.order");
  if (!order) return order.error();
  if (auto signed_by = require_sellers(execution, *order, "reject.order"); !signed_by) return signed_by;
  if (auto good = check_open(execution, *order, "reject.order"); !good) return good;
  order->set_status(proto::ORDER_STATUS_REJECTED);
  proto::OrderRejected effect;
  effect.set_by(execution.author_oid());
  effect.set_reason(body.reason());
  execution.change(order_key(short_id(body.order())), kEffectRejected, effect, *order);
  return {};
}

Result<void> cancel(Execution& execution, const proto::OrderCancel& body) {
  auto order = execution.find_object<proto::OrderState>(body.order(), "cancel.order");
  if (!order) return order.error();
  if (auto signed_by = execution.require(order->buyer(), kBusiness, "cancel.order"); !signed_by)
    return signed_by;
  if (auto good = check_open(execution, *order, "cancel.order"); !good) return good;
  order->set_status(proto::ORDER_STATUS_CANCELLED);
  execution.change(order_key(short_id(body.order())), kEffectCancelled, proto::OrderCancelled(), *order);
  return {};
}

bool waits(const proto::OrderState& order) {
  return order.status() == proto::ORDER_STATUS_OPEN || order.status() == proto::ORDER_STATUS_ACCEPTED;
}

DueTimes end(const proto::OrderState& order) {
  return waits(order) ? DueTimes{ledger_ms(order.open_until_s())} : DueTimes();
}

// Due work: nobody answered, or no contract came of it, in time.
void expire_order(Execution& execution, const SubjectKey& key) {
  auto order = execution.read<proto::OrderState>(key);
  if (!order || !waits(*order)) return;
  order->set_status(proto::ORDER_STATUS_EXPIRED);
  execution.change(key, kEffectExpired, proto::OrderExpired(), *order);
}

Result<void> apply_order(Execution& execution, const proto::Order& body) {
  switch (body.op_case()) {
    case proto::Order::kPlace:
      return place(execution, body.place());
    case proto::Order::kAccept:
      return accept(execution, body.accept());
    case proto::Order::kReject:
      return reject(execution, body.reject());
    case proto::Order::kCancel:
      return cancel(execution, body.cancel());
    case proto::Order::OP_NOT_SET:
      break;
  }
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

void order_tasks(Execution& execution, const proto::OrderState& order, TaskList& list) {
  Task task{
      .action = "answer_order", .due_ms = ledger_ms(order.open_until_s()), .otherwise = "order_expires"};
  if (can_be_contracted(order, execution.time_s())) {
    task.action = "sign_contract";
    task.actors = {order.seller(), order.buyer(), order.exchange()};
    task.permitted = execution.permit(
        Action::kSell, Target::at_version(short_id(order.product()), order.product_version()), {});
    if (const auto product = find_certified(execution, order.product(), {}); task.permitted && !product)
      task.permitted = product.error();
  } else {
    if (!check_open(execution, order, {})) return;
    task.actors = holders_of(execution, short_id(order.product()), proto::RIGHT_KIND_OPERATION);
    task.permitted = check_acceptable(
        execution, order, execution.must_read<proto::ListingState>(listing_key(short_id(order.listing()))));
  }
  // One of several holders may suffice to answer.
  if (task.actors.size() == 1 || task.action == "sign_contract") {
    for (const std::string& actor : task.actors)
      if (task.permitted) task.permitted = check_active_at(execution, actor, order.exchange(), {});
  }
  list.add(std::move(task));
}

SubjectStake order_stake(Execution& execution, const SubjectKey& key) {
  const auto order = execution.must_read<proto::OrderState>(key);
  return {order.product(), order.currency(), order.total_minor(), order.exchange()};
}

constexpr RecordType kOrderRecords[] = {
    record_type<proto::Order, apply_order>(16, 1, "ORDER").with(kByAmountOrGrade)};
constexpr EffectType kOrderEffects[] = {
    effect_type<proto::OrderPlaced>(kEffectPlaced, "placed"),
    effect_type<proto::OrderAccepted>(kEffectAccepted, "accepted"),
    effect_type<proto::OrderRejected>(kEffectRejected, "rejected"),
    effect_type<proto::OrderCancelled>(kEffectCancelled, "cancelled"),
    effect_type<proto::OrderExpired>(kEffectExpired, "expired"),
    effect_type<proto::OrderContracted>(kEffectContracted, "contracted"),
};
constexpr SubjectFields kOrderSubjects[] = {
    subject_fields<proto::OrderState>(SubjectKind::kOrder, "order/", order_stake)};
constexpr DueTime kOrderEnd[] = {due_time<proto::OrderState, end, &proto::OrderState::buyer>()};
constexpr DueRule kOrderDueRules[] = {{kDueOrderOver, "order over", expire_order, kOrderEnd}};

}  // namespace

const Family kOrderFamily = {"order",
                             kOrderRecords,
                             kOrderEffects,
                             kOrderSubjects,
                             kOrderDueRules,
                             {},
                             task_rule<proto::OrderState, waits, order_tasks>};

Target ordered_from(const proto::OrderState& order, const std::string& seller) {
  return Target::at_version(short_id(order.product()), order.product_version())
      .provided(seller, order.buyer(), {order.purpose()});
}

Result<proto::OrderState> write_offered_order(Execution& execution, const proto::OrderPlace& body,
                                              proto::ListingState listing, const std::string& seller) {
  CIRCULA_TRY(check_placing(execution, body, listing));
  proto::OrderState order = placed(body, listing, execution.author_oid());
  CIRCULA_TRY(check_seller(execution, order, seller));
  CIRCULA_TRY(execution.permit(Action::kProvide, ordered_from(order, seller), "place.listing"));
  order.set_seller(seller);
  order.set_status(proto::ORDER_STATUS_CONTRACTED);
  order.set_contract(std::string(execution.new_id().text()));
  CIRCULA_TRY(write_placed(execution, body, order));
  return order;
}

bool can_be_contracted(const proto::OrderState& order, std::int64_t time_s) {
  return order.status() == proto::ORDER_STATUS_ACCEPTED && time_s < order.open_until_s();
}

void mark_contracted(Execution& execution, const ShortId& order, proto::OrderState state,
                     const ShortId& contract) {
  assume(can_be_contracted(state, execution.time_s()), "the order is accepted and has not expired");
  state.set_status(proto::ORDER_STATUS_CONTRACTED);
  state.set_contract(std::string(contract.text()));
  proto::OrderContracted effect;
  effect.set_contract(state.contract());
  execution.change(order_key(order), kEffectContracted, effect, state);
}

}  // namespace circula::ledger
