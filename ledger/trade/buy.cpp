#include "ledger/trade/buy.h"

#include <algorithm>

#include "crypto/hash.h"
#include "crypto/try.h"
#include "ledger/market/listing.h"
#include "ledger/market/order.h"
#include "ledger/members/chain_family.h"
#include "ledger/trade/contract_exchange.h"
#include "ledger/trade/hold.h"
#include "ledger/trade/licence.h"
#include "ledger/trade/monthly.h"
#include "ledger/trade/offer.h"
#include "ledger/trade/subscription.h"

namespace circula::ledger {
namespace {

Result<proto::OfferTerms> current_offer(Execution& execution, const proto::ContractBuy& body,
                                        const proto::ListingState& listing) {
  const auto offer = execution.read<proto::OfferState>(offer_key(short_id(body.listing())));
  if (!offer || offer->withdrawn_at_s() != 0)
    return error(Code::E_STATE, "the listing has no standing offer; place a purchase order instead",
                 "buy.listing");
  if (body.offer_version() != offer->version())
    return error(
        Code::E_PRICE_CHANGED,
        UserMessage("the current offer version is {}, not {}", offer->version(), body.offer_version()),
        "buy.offer_version");
  CIRCULA_TRY(check_offer_stands(execution, *offer, listing, "buy.listing"));
  const proto::OfferTerms& terms = offer->terms();
  if (body.quantity() >= terms.quantity_min() && body.quantity() <= terms.quantity_max()) return terms;
  return error(Code::E_TERMS,
               UserMessage("the quantity must be {} to {}, not {}", terms.quantity_min(),
                           terms.quantity_max(), body.quantity()),
               "buy.quantity");
}

void add_milestone(proto::ContractSign& contract, std::int64_t amount_minor, Seconds due_s,
                   proto::MilestoneTrigger trigger = proto::MILESTONE_TRIGGER_DELIVERY) {
  proto::Milestone& milestone = *contract.add_milestones();
  milestone.set_n(static_cast<std::uint32_t>(contract.milestones_size()));
  milestone.set_amount_minor(amount_minor);
  milestone.set_trigger(trigger);
  milestone.set_due_s(due_s);
}

// The start of the first month that the buyer's latest purchase leaves free. Its earlier purchases end before that one.
Seconds first_free_month(Execution& execution, const SubjectKey& latest) {
  const auto taken = execution.read<proto::UniqueState>(latest);
  if (!taken) return 0;
  const auto contract = execution.must_read<proto::ContractState>(taken->subject());
  Seconds free_s = month_around(contract.milestones(0).due_s()).from;
  for (const proto::MilestoneState& month : contract.milestones()) {
    if (month.status() != proto::CONTRACT_STATUS_TERMINATED) free_s = month.due_s() + 1;
  }
  return free_s;
}

// A later start would reserve today's tariff at no cost, because the buyer can release its holds.
Result<void> add_metered_months(Execution& execution, const proto::ContractBuy& body,
                                proto::ContractSign& contract) {
  Period month = month_around(execution.time_s());
  if (body.first_month() != month_key(month.from)) {
    if (body.first_month() != month_key(month.to))
      return error(
          Code::E_TERMS,
          UserMessage("the first month must be {} or {}", month_key(month.from), month_key(month.to)),
          "buy.first_month");
    month = month_around(month.to);
  }
  const SubjectKey latest = unique_key("months", crypto::sha256(body.listing() + execution.author_oid()));
  if (const Seconds free_s = first_free_month(execution, latest); month.from < free_s)
    return error(Code::E_DUPLICATE,
                 UserMessage("you have already bought the months before {}; to raise a budget, place a "
                             "purchase order",
                             month_key(free_s)),
                 "buy.first_month");
  take_unique(execution, latest, contract_key(execution.new_id()));
  const std::int64_t months = body.quantity(), total = body.total_minor();
  if (total < months)
    return error(Code::E_AMOUNT, "the budget must be at least 1 minor unit for each month",
                 "buy.total_minor");
  for (std::int64_t at = 0; at < months; ++at, month = month_around(month.to))
    add_milestone(contract, total / months + (at < total % months ? 1 : 0), month.to - 1,
                  proto::MILESTONE_TRIGGER_USAGE);
  return {};
}

void add_deliveries(const Execution& execution, const proto::ContractBuy& body,
                    const proto::OfferTerms& terms, proto::ContractSign& contract) {
  add_milestone(contract, body.total_minor(), end_of_day_after(execution.time_s(), terms.delivery_days()));
  if (terms.period_months() == 0) return;
  proto::Milestone& snapshot = *contract.mutable_milestones(0);
  for (const SubscriptionPeriod& period :
       subscription_periods({body.quantity(), terms.snapshot_months(), terms.period_months()},
                            body.total_minor(), end_of_day_after(execution.time_s(), 0), terms.cure_days())) {
    snapshot.set_amount_minor(snapshot.amount_minor() - period.amount_minor);
    add_milestone(contract, period.amount_minor, period.due);
  }
}

proto::OrderPlace order_of_buy(const Execution& execution, const proto::ContractBuy& body,
                               const proto::OfferTerms& terms, bool is_metered) {
  proto::OrderPlace order;
  order.set_listing(body.listing());
  order.set_price_version(body.price_version());
  order.set_quantity(is_metered ? 1 : body.quantity());
  order.set_total_minor(body.total_minor());
  order.set_purpose(body.purpose());
  if (!terms.territory().empty()) order.set_territory(terms.territory(0));
  order.set_open_until_s(end_of_day_after(execution.time_s(), 0));
  return order;
}

Result<proto::ContractSign> contract_of_buy(Execution& execution, const proto::ContractBuy& body,
                                            const proto::OfferTerms& terms, bool is_metered) {
  proto::ContractSign contract;
  contract.set_order(std::string(execution.new_id().text()));
  *contract.mutable_licence() = offered_licence(execution, terms, body.purpose());
  contract.set_total_minor(body.total_minor());
  contract.set_acceptance_days(terms.acceptance_days());
  contract.set_cure_days(terms.cure_days());
  contract.set_forum(terms.forum());
  *contract.mutable_text() = terms.text();
  if (is_metered) {
    CIRCULA_TRY(add_metered_months(execution, body, contract));
  } else if (body.first_month().empty()) {
    add_deliveries(execution, body, terms, contract);
  } else {
    return error(Code::E_FORMAT, "only a listing with a tariff has a first month", "buy.first_month");
  }
  return contract;
}

Result<void> buy_offered(Execution& execution, const proto::ContractBuy& body) {
  const std::string& buyer = execution.author_oid();
  CIRCULA_TRY(check_purpose(body.purpose(), "buy.purpose"));
  CIRCULA_TRY(const auto listing, execution.find_object<proto::ListingState>(body.listing(), "buy.listing"));
  CIRCULA_TRY(execution.require(buyer, kExecutive, "author"));
  if (is_priced(listing)) {
    CIRCULA_TRY(require_finance(execution, buyer, body.total_minor(), "author"));
  }
  CIRCULA_TRY(const auto terms, current_offer(execution, body, listing));
  const bool is_metered = listing.model() == proto::PRICING_MODEL_TIERED;
  CIRCULA_TRY(const auto order,
              write_offered_order(execution, order_of_buy(execution, body, terms, is_metered), listing,
                                  terms.seller()));
  CIRCULA_TRY(const auto signing, contract_of_buy(execution, body, terms, is_metered));
  CIRCULA_TRY(const auto contract, write_funded_contract(execution, signing, order));
  OpenItems open_items{{order.seller(), 1}, {buyer, 1}};
  if (!contract.is_free()) {
    CIRCULA_TRY(hold_all_milestones(execution, contract, open_items, "buy.total_minor"));
  }
  adjust_open_items(execution, open_items);
  return {};
}

// The reused checks name fields of the records that the purchase replaces.
std::string field_of_buy(const std::string& field) {
  for (const char* name : {".price_version", ".purpose", ".total_minor"}) {
    if (field.ends_with(name)) return std::string("buy") + name;
  }
  return field == "author" || field.starts_with("buy.") ? field : "buy.listing";
}

Result<void> apply_offered_contract(Execution& execution, const proto::OfferedContract& body) {
  if (!body.has_buy()) return error(Code::E_FORMAT, "the record specifies no operation", "op");
  const Result<void> bought = buy_offered(execution, body.buy());
  if (bought) return {};
  return error(bought.error().code, bought.error().detail, field_of_buy(bought.error().field));
}

constexpr RecordType kBuyRecords[] = {
    record_type<proto::OfferedContract, apply_offered_contract>(kRecordContract, 2, "CONTRACT")};

}  // namespace

const Family kBuyFamily = {"buy", kBuyRecords, {}, {}, {}};

}  // namespace circula::ledger
