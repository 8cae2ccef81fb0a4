#include "ledger/controls/mandated_deal.h"

#include <algorithm>

#include "ledger/controls/mandate.h"
#include "ledger/market/listing.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/members/successors.h"
#include "ledger/metering/usage.pb.h"
#include "ledger/trade/contract.pb.h"
#include "ledger/trade/delivery.pb.h"

namespace circula::ledger {
namespace {

template <class Body>
Body mandated_body(const proto::Record& record) {
  Body body;
  body.ParseFromString(record.body());
  return body;
}

// Orders, contracts and reports use the same field names.
template <class Fields>
MandatedDeal deal_from(const ShortId& id, const Fields& fields) {
  return {id, {}, fields.buyer(), fields.seller(), fields.product(), fields.currency(), fields.total_minor()};
}

std::optional<MandatedDeal> stored_order_deal(Execution& execution, const std::string& id) {
  const auto order = execution.find_object<proto::OrderState>(id, {});
  // Holders can read an order that they have not accepted only while it is open.
  if (!order || (order->seller().empty() && order->status() != proto::ORDER_STATUS_OPEN)) return {};
  return deal_from(short_id(id), *order);
}

std::optional<MandatedDeal> stored_contract_deal(Execution& execution, const std::string& id) {
  const auto contract = execution.find_object<proto::ContractState>(id, {});
  if (!contract) return {};
  MandatedDeal deal = deal_from(short_id(id), *contract);
  deal.order = contract->order();
  deal.forum = contract->forum();
  return deal;
}

std::optional<MandatedDeal> changed_contract_deal(Execution& execution, const std::string& id) {
  auto deal = stored_contract_deal(execution, id);
  if (deal)
    deal->approver = exchange_in_charge(
        execution, execution.must_read<proto::ContractState>(contract_key(deal->id)).exchange());
  return deal;
}

std::optional<MandatedDeal> deal_in_order(Execution& execution, const proto::Order& body,
                                          const std::string& principal) {
  if (body.has_reject()) return stored_order_deal(execution, body.reject().order());
  if (body.has_cancel()) return stored_order_deal(execution, body.cancel().order());
  if (body.has_accept()) {
    auto deal = stored_order_deal(execution, body.accept().order());
    if (deal) deal->charge_minor = deal->total_minor;
    return deal;
  }
  const auto listing = execution.find_object<proto::ListingState>(body.place().listing(), {});
  if (!listing) return {};
  return MandatedDeal{.id = execution.new_id(),
                      .buyer = principal,
                      .product = listing->product(),
                      .currency = listing->currency(),
                      .total_minor = body.place().total_minor(),
                      .charge_minor = body.place().total_minor()};
}

std::optional<MandatedDeal> deal_in_contract(Execution& execution, const proto::Contract& body) {
  if (body.has_terminate()) return changed_contract_deal(execution, body.terminate().contract());
  if (body.has_report()) {
    MandatedDeal deal = deal_from(execution.new_id(), body.report());
    deal.charge_minor = deal.total_minor;
    return deal;
  }
  if (body.has_sign()) {
    auto deal = stored_order_deal(execution, body.sign().order());
    if (!deal) return {};
    deal->id = execution.new_id();
    deal->order = body.sign().order();
    deal->forum = body.sign().forum();
    return deal;
  }
  auto deal = changed_contract_deal(execution, body.amend().contract());
  if (deal && body.amend().total_minor() > deal->total_minor) {
    deal->charge_minor = body.amend().total_minor() - deal->total_minor;
    deal->total_minor = body.amend().total_minor();
  }
  return deal;
}

}  // namespace

std::optional<MandatedDeal> mandated_deal(Execution& execution, const proto::Record& record) {
  switch (record.type()) {
    case mandated_record(proto::MANDATE_TYPE_ORDER):
      return deal_in_order(execution, mandated_body<proto::Order>(record), record.on_behalf());
    case mandated_record(proto::MANDATE_TYPE_CONTRACT):
      return deal_in_contract(execution, mandated_body<proto::Contract>(record));
    case mandated_record(proto::MANDATE_TYPE_DELIVERY):
      return stored_contract_deal(execution, mandated_body<proto::Delivery>(record).contract());
    case mandated_record(proto::MANDATE_TYPE_USAGE):
      return stored_contract_deal(execution, mandated_body<proto::Usage>(record).count().contract());
    default:
      return stored_contract_deal(execution, mandated_body<proto::Acceptance>(record).contract());
  }
}

}  // namespace circula::ledger
