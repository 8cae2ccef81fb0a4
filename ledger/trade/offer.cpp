#include "ledger/trade/offer.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/assets/asset.h"
#include "ledger/assets/joint_signatures.h"
#include "ledger/assets/operated.h"
#include "ledger/assets/product.h"
#include "ledger/assets/protection.h"
#include "ledger/assets/rights.h"
#include "ledger/market/listing.h"
#include "ledger/members/suspension.h"
#include "ledger/state/task.h"
#include "ledger/trade/contract_exchange.h"
#include "ledger/trade/contract_terms.h"
#include "ledger/trade/licence.h"
#include "ledger/trade/subscription.h"

namespace circula::ledger {
namespace {

constexpr std::uint32_t kOfferedDaysMax = 36'500;
constexpr std::uint64_t kLongestMonthDays = 31;

bool is_tiered(const proto::ListingState& listing) { return listing.model() == proto::PRICING_MODEL_TIERED; }

// Sales of such data depend on who the buyer is, or on what it declares.
Result<void> check_offerable(Execution& execution, const proto::ListingState& listing,
                             const std::string& field) {
  const ShortId product = short_id(listing.product());
  if (listing.model() == proto::PRICING_MODEL_NEGOTIATED)
    return error(Code::E_TERMS, "a listing with a price on request cannot have a standing offer", field);
  if (is_only_described(execution, product, listing.product_version()))
    return error(Code::E_TERMS,
                 "the listed version has no registered data; register the data, add a version that is made "
                 "of it, and list that version",
                 field);
  if (execution.must_read<proto::ProductState>(product_key(product)).grade() < kGradeImportant &&
      protection_of(execution, product, listing.product_version()).assets().empty() &&
      !operated_product(execution, product))
    return {};
  return error(
      Code::E_TERMS,
      "personal data, important data and operated public data cannot have a standing offer; each sale "
      "requires a purchase order",
      field);
}

Result<void> check_offered_months(Execution& execution, const proto::OfferTerms& terms,
                                  const proto::ListingState& listing) {
  const bool is_subscription = terms.period_months() != 0 || terms.snapshot_months() != 0;
  if (is_tiered(listing)) {
    if (is_subscription || terms.modes_size() != 1 || terms.modes(0) != proto::DELIVERY_MODE_API)
      return error(Code::E_TERMS, "an offer with a tariff must have only the mode api, and no subscription",
                   "offer.terms.modes");
    if (terms.quantity_max() <= std::uint32_t{kMilestonesMax}) return {};
    return error(Code::E_LIMIT, UserMessage("a contract can have at most {} months", kMilestonesMax),
                 "offer.terms.quantity_max");
  }
  if (!is_subscription) return {};
  const auto version = execution.must_read<proto::ProductVersionState>(
      product_key(short_id(listing.product()), listing.product_version()));
  if (version.description().unit() != proto::PRODUCT_UNIT_MONTH)
    return error(Code::E_TERMS, "a subscription requires a product that is sold by the month",
                 "offer.terms.period_months");
  if (terms.period_months() == 0 || terms.snapshot_months() < terms.period_months() ||
      terms.quantity_min() < terms.snapshot_months())
    return error(Code::E_TERMS,
                 "the snapshot must cost at least one period, and the least quantity must include it",
                 "offer.terms.snapshot_months");
  if (fits_one_contract({terms.quantity_max(), terms.snapshot_months(), terms.period_months()})) return {};
  return error(Code::E_LIMIT, UserMessage("a contract can have at most {} periods", kMilestonesMax - 1),
               "offer.terms.quantity_max");
}

Result<void> check_offered_terms(Execution& execution, const proto::OfferTerms& terms,
                                 const proto::ListingState& listing) {
  if (terms.quantity_min() == 0 || terms.quantity_max() < terms.quantity_min())
    return error(Code::E_TERMS, "the least quantity must be at least 1, and at most the greatest",
                 "offer.terms.quantity_min");
  CIRCULA_TRY(check_offered_months(execution, terms, listing));
  CIRCULA_TRY(
      check_contract_periods(terms.text(), terms.acceptance_days(), terms.cure_days(), "offer.terms"));
  if (terms.cure_days() == 0 || terms.delivery_days() == 0)
    return error(Code::E_TERMS, "the days to deliver and to cure must be at least 1",
                 "offer.terms.delivery_days");
  const std::uint64_t least = shortest_licence_days(terms, is_tiered(listing));
  if (terms.licence_days() < least || terms.licence_days() > kOfferedDaysMax)
    return error(Code::E_TERMS,
                 UserMessage("the licence must last {} to {} days, to cover the last delivery", least,
                             kOfferedDaysMax),
                 "offer.terms.licence_days");
  CIRCULA_TRY(check_licence_terms(execution, offered_licence(execution, terms, "any"), "offer.terms"));
  return check_forum(execution, terms.forum(), "offer.terms.forum");
}

Result<void> make_offer(Execution& execution, const proto::OfferMake& body) {
  CIRCULA_TRY(const auto listing, listing_to_change(execution, body.listing(), "offer.listing"));
  CIRCULA_TRY(check_offerable(execution, listing, "offer.listing"));
  CIRCULA_TRY(check_offered_terms(execution, body.terms(), listing));
  const SubjectKey key = offer_key(short_id(body.listing()));
  proto::OfferState offer;
  offer.set_version(execution.read<proto::OfferState>(key).value_or(proto::OfferState()).version() + 1);
  *offer.mutable_terms() = body.terms();
  const auto operators = right_table(execution, short_id(listing.product()), proto::RIGHT_KIND_OPERATION);
  for (const proto::Holder& holder : operators.holders()) {
    if (execution.has_signed(holder.oid(), kExecutive)) offer.add_holders(holder.oid());
  }
  const std::string& seller = body.terms().seller();
  if (std::ranges::count(offer.holders(), seller) == 0)
    return error(Code::E_NO_RIGHT, "the seller must hold a share of right O and sign the offer",
                 "offer.terms.seller");
  if (is_priced(listing)) {
    if (seller == listing.exchange())
      return error(Code::E_BUYER, "an exchange cannot be the seller in a deal that it settles",
                   "offer.terms.seller");
    CIRCULA_TRY(require_trading_account(execution, seller, {listing.exchange(), listing.currency()},
                                        "offer.terms.seller"));
  }
  // Otherwise one side could keep a signed offer, and undo a withdrawal or a later offer with it, or
  // apply it to an older price.
  execution.bind(execution.revision_of(key));
  if (listing.price_version() > 1)
    execution.bind({listing_key(short_id(body.listing())), std::to_string(listing.price_version())});
  execution.change(key, kEffectOfferSet, offer, offer);
  return {};
}

Result<void> withdraw_offer(Execution& execution, const proto::OfferWithdraw& body) {
  const std::string field = "withdraw.listing";
  CIRCULA_TRY(const auto listing, execution.find_object<proto::ListingState>(body.listing(), field));
  const SubjectKey key = offer_key(short_id(body.listing()));
  auto offer = execution.read<proto::OfferState>(key);
  if (!offer || offer->withdrawn_at_s() != 0)
    return error(Code::E_STATE, "the listing has no standing offer", field);
  // Each purchase commits the seller to deliver, so it need not find a majority to stop.
  CIRCULA_TRY(execution.author_oid() == offer->terms().seller()
                  ? execution.require(execution.author_oid(), kExecutive, field)
                  : require_either_side(execution, listing, field));
  offer->set_withdrawn_at_s(execution.time_s());
  execution.change(key, kEffectOfferSet, *offer, *offer);
  return {};
}

Result<void> apply_standing_offer(Execution& execution, const proto::StandingOffer& body) {
  if (body.has_offer()) return make_offer(execution, body.offer());
  if (body.has_withdraw()) return withdraw_offer(execution, body.withdraw());
  return error(Code::E_FORMAT, "the record specifies no operation", "op");
}

bool have_signers_majority(Execution& execution, const proto::OfferState& offer,
                           const proto::ListingState& listing) {
  const auto operators = right_table(execution, short_id(listing.product()), proto::RIGHT_KIND_OPERATION);
  std::uint64_t signed_ppm = 0;
  for (const std::string& holder : offer.holders()) signed_ppm += held_ppm(operators, holder);
  return signed_ppm >= kHolderQuorumPpm && held_ppm(operators, offer.terms().seller()) != 0;
}

bool is_open_offer(const proto::OfferState& offer) { return offer.withdrawn_at_s() == 0; }

void add_offer_tasks(Execution& execution, const proto::OfferState& offer, TaskList& list) {
  const auto listing = execution.must_read<proto::ListingState>(listing_key(list.id()));
  if (takes_orders(listing, execution.time_s()) && !have_signers_majority(execution, offer, listing))
    list.add({.action = "renew_offer", .actors = {offer.terms().seller()}});
}

constexpr RecordType kOfferRecords[] = {
    record_type<proto::StandingOffer, apply_standing_offer>(15, 3, "LISTING")};
constexpr EffectType kOfferEffects[] = {effect_type<proto::OfferState>(kEffectOfferSet, "offer set")};
constexpr SubjectFields kOfferSubjects[] = {
    subject_fields<proto::OfferState>(SubjectKind::kOffer, "offer/", listing_stake)};

}  // namespace

const Family kOfferFamily = {"offer",
                             kOfferRecords,
                             kOfferEffects,
                             kOfferSubjects,
                             {},
                             {},
                             task_rule<proto::OfferState, is_open_offer, add_offer_tasks>};

proto::LicenceTerms offered_licence(const Execution& execution, const proto::OfferTerms& terms,
                                    const std::string& purpose) {
  proto::LicenceTerms licence;
  *licence.mutable_acts() = terms.acts();
  licence.add_purposes(purpose);
  *licence.mutable_territory() = terms.territory();
  licence.set_from_s(execution.time_s());
  licence.set_to_s(end_of_day_after(execution.time_s(), terms.licence_days()));
  licence.set_exclusivity(proto::EXCLUSIVITY_NONE);
  *licence.mutable_modes() = terms.modes();
  licence.set_retention_days(terms.retention_days());
  return licence;
}

std::uint64_t shortest_licence_days(const proto::OfferTerms& terms, bool has_tariff) {
  // Metered months can start with the next one.
  if (has_tariff) return (terms.quantity_max() + std::uint64_t{1}) * kLongestMonthDays;
  const std::uint64_t months =
      terms.period_months() == 0 ? 0 : terms.quantity_max() - terms.snapshot_months();
  const std::uint64_t updates = months == 0 ? 0 : months * kLongestMonthDays + terms.cure_days();
  return std::max<std::uint64_t>(terms.delivery_days(), updates) + 1;
}

Result<void> check_offer_stands(Execution& execution, const proto::OfferState& offer,
                                const proto::ListingState& listing, const std::string& field) {
  for (const std::string& holder : offer.holders()) {
    CIRCULA_TRY(check_active_at(execution, holder, listing.exchange(), field));
  }
  if (!have_signers_majority(execution, offer, listing))
    return error(Code::E_NO_RIGHT,
                 "the signers of the standing offer no longer hold a majority of right O; place a purchase "
                 "order instead",
                 field);
  return check_offerable(execution, listing, field);
}

}  // namespace circula::ledger
