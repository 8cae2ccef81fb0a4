// Terms on which a seller is underpaid, or a buyer cannot defend itself.
#include <algorithm>

#include "ledger/agreements/agreement_lookup.h"
#include "ledger/assets/own_bytes.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/rights.h"
#include "ledger/hazards/hazards.h"
#include "ledger/market/listing.h"
#include "ledger/market/order.pb.h"
#include "ledger/members/affiliation.h"
#include "ledger/members/identity.h"
#include "ledger/trade/exclusivity.h"
#include "ledger/trade/monthly.h"
#include "ledger/trade/offer.h"
#include "ledger/trade/paid_months.h"

namespace circula::ledger {
namespace {

// A shorter period can pass over a weekend, on a day that the seller chooses.
constexpr std::uint32_t kAcceptanceDaysMin = 3;

proto::ProductUnit unit_of(Execution& now, const std::string& product, std::uint32_t version) {
  return now.must_read<proto::ProductVersionState>(product_key(short_id(product), version))
      .description()
      .unit();
}

bool allows_api(const auto& terms) {
  return std::ranges::count(terms.modes(), proto::DELIVERY_MODE_API) != 0;
}

// The buyer chooses the quantity, and a connector delivers the same whatever it is.
std::optional<Hazard> underpriced_offer(Execution& now, const proto::OfferTerms& terms,
                                        const proto::ListingState& listing) {
  if (!is_priced(listing) || listing.model() == proto::PRICING_MODEL_TIERED) return std::nullopt;
  const proto::ProductUnit unit = unit_of(now, listing.product(), listing.product_version());
  if (unit == proto::PRODUCT_UNIT_MONTH && allows_api(terms)) {
    if (ends_with_paid_months(terms.licence_days()) ||
        terms.licence_days() <= terms.quantity_min() * kMonthDaysMax)
      return std::nullopt;
    return Hazard{
        "unpaid_months",
        UserMessage("the price is for a month, but each purchase gives access for {} days; make the offer "
                    "with the standard terms, under which access ends with the paid months",
                    terms.licence_days())};
  }
  // One seat is the buying organisation.
  if (unit == proto::PRODUCT_UNIT_FILE || (unit == proto::PRODUCT_UNIT_SEAT && terms.quantity_max() == 1) ||
      (unit == proto::PRODUCT_UNIT_MONTH && terms.period_months() != 0))
    return std::nullopt;
  return Hazard{
      "uncounted_unit",
      "the price is for a unit that no delivery counts, so the least quantity would buy everything; sell "
      "by the file, by the month or with a tariff, or agree each purchase order"};
}

void add_short_acceptance(std::uint32_t days, Hazards& found) {
  if (days >= kAcceptanceDaysMin) return;
  found.push_back(
      {"short_acceptance",
       UserMessage("the offer allows fewer than {} days to reject a delivery, so silence could accept one "
                   "that the buyer has not seen; the seller must allow more days",
                   kAcceptanceDaysMin)});
}

struct DisputableSale {
  std::string forum, product;
  std::set<std::string> sides;
  std::map<std::string, std::uint32_t> versions;  // of the agreements that share its income
};

// Follows check_forum_can_rule(), which needs a dispute.
void add_unfit_forum(Execution& now, DisputableSale sale, Hazards& found) {
  const auto add_if_interested = [&](const std::set<std::string>& oids, std::vector<SubjectKey> subjects) {
    if (std::ranges::none_of(oids,
                             [&](const std::string& oid) { return are_affiliated(now, sale.forum, oid); }))
      return;
    found.push_back(
        {"unfit_forum",
         UserMessage("the arbitrator {} cannot rule, because it is related to a side or shares in the "
                     "income; the terms must name another arbitrator",
                     sale.forum),
         std::move(subjects)});
  };
  const auto operators = right_table(now, short_id(sale.product), proto::RIGHT_KIND_OPERATION);
  for (const proto::Holder& holder : operators.holders()) sale.sides.insert(holder.oid());
  add_if_interested(sale.sides, {});
  const LedgerAgreements agreements(now);
  for (const auto& [id, version] : sale.versions) {
    const RevenueAgreement* terms = agreements.version(agreement_name(short_id(id)), version);
    if (terms == nullptr) continue;
    const SubjectKey confidential = terms_key(short_id(id), version);
    add_if_interested(parties_of(*terms),
                      now.exists(confidential) ? std::vector{confidential} : std::vector<SubjectKey>());
  }
}

Hazards hazards_of_offer(Execution& now, const proto::OfferTerms& terms, const proto::ListingState& listing) {
  Hazards found;
  if (auto hazard = underpriced_offer(now, terms, listing)) found.push_back(*std::move(hazard));
  if (is_priced(listing)) add_short_acceptance(terms.acceptance_days(), found);
  DisputableSale sale{terms.forum(), listing.product(), {}, {}};
  for (const std::string& id : listing.agreements())
    sale.versions[id] =
        version_in_force(now.must_read<proto::AgreementState>(agreement_key(short_id(id))), now.time_s());
  add_unfit_forum(now, std::move(sale), found);
  return found;
}

// A negotiated licence gives access for its whole term.
void add_long_licence(Execution& now, const SubjectKey& key, const proto::ContractState& contract,
                      Hazards& found) {
  constexpr Seconds kDaysToDeliver = 31;
  const auto licence = now.must_read<proto::LicenceState>(licence_key(first_id_in(key)));
  const auto order = now.must_read<proto::OrderState>(order_key(short_id(contract.order())));
  const auto model = now.must_read<proto::ListingState>(listing_key(short_id(order.listing()))).model();
  if (model == proto::PRICING_MODEL_TIERED || model == proto::PRICING_MODEL_NEGOTIATED ||
      !allows_api(licence.terms()) ||
      unit_of(now, licence.product(), licence.product_version()) != proto::PRODUCT_UNIT_MONTH)
    return;
  const Seconds days =
      (licence.terms().to_s() - std::max(licence.terms().from_s(), now.time_s())) / kSecondsPerDay;
  if (days > Seconds{order.quantity()} * kMonthDaysMax + kDaysToDeliver)
    found.push_back(
        {"unpaid_months",
         UserMessage("the licence gives access for {} days, but the number of months ordered is {}; "
                     "shorten the licence, or order more months",
                     days, order.quantity()),
         {key}});
}

bool is_standing(const proto::OfferState& offer) { return offer.withdrawn_at_s() == 0; }

void add_replacement_task(Execution& execution, const proto::OfferState& offer, TaskList& list) {
  const auto listing = execution.must_read<proto::ListingState>(listing_key(list.id()));
  if (!takes_orders(listing, execution.time_s())) return;
  Hazards found = hazards_of_offer(execution, offer.terms(), listing);
  if (auto hazard =
          exclusive_data_hazard(execution, short_id(listing.product()), listing.product_version(),
                                {offer.terms().seller()}, offered_licence(execution, offer.terms(), "any")))
    found.push_back(*std::move(hazard));
  // Anybody can read the tasks of an offer.
  std::erase_if(found, [](const Hazard& hazard) { return !hazard.subjects.empty(); });
  if (!found.empty())
    list.add(
        {.action = "replace_offer", .actors = {offer.terms().seller()}, .cause = found.front().as_error()});
}

}  // namespace

void find_offer_hazards(const RecordChanges& changes, Hazards& found) {
  Execution& now = changes.now;
  for (const auto& [key, is_new, before, offer] : changes.of<proto::OfferState>()) {
    if (!is_standing(offer)) continue;
    const auto listing = now.must_read<proto::ListingState>(listing_key(first_id_in(key)));
    std::ranges::move(hazards_of_offer(now, offer.terms(), listing), std::back_inserter(found));
  }
  for (const auto& [key, is_new, before, contract] : changes.of<proto::ContractState>()) {
    const LiveContract live{first_id_in(key), contract};
    if (!is_new || contract.exchange().empty() || live.is_free()) continue;
    if (live.is_purchase())
      add_short_acceptance(contract.acceptance_days(), found);
    else
      add_long_licence(now, key, contract, found);
    DisputableSale sale{contract.forum(), contract.product(), {contract.seller(), contract.buyer()}, {}};
    for (int at = 0; at < contract.versions_size(); ++at)
      sale.versions[contract.agreements(at)] = contract.versions(at);
    add_unfit_forum(now, std::move(sale), found);
  }
}

void offer_hazard_tasks(TaskList& list) {
  task_rule<proto::OfferState, is_standing, add_replacement_task>(list);
}

}  // namespace circula::ledger
