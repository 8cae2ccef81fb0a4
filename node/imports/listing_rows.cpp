#include "node/imports/listing_rows.h"

#include "ledger/agreements/agreement.pb.h"
#include "ledger/agreements/agreement_lookup.h"
#include "ledger/market/listing.h"
#include "ledger/market/listing_details.pb.h"
#include "ledger/money/account.pb.h"
#include "node/runtime/percentage.h"

namespace circula::node::imports {
namespace {

constexpr RecordVersion kListingRecord{15}, kDetailedListingRecord{15, 2}, kAgreementRecord{26};

// The fields of a listing that an import compares.
proto::ListingOpen offer_of(const proto::ListingState& listing) {
  proto::ListingOpen offer;
  offer.set_exchange(listing.exchange());
  offer.set_product(listing.product());
  offer.set_product_version(listing.product_version());
  offer.set_model(listing.model());
  offer.set_price_minor(listing.price_minor());
  offer.set_currency(listing.currency());
  offer.set_agreement(listing.agreement());
  *offer.mutable_purposes() = listing.purposes();
  *offer.mutable_offer() = listing.offer();
  return offer;
}

void fill_offer(Row& row, proto::ListingOpen& offer, bool is_new) {
  row.fill("offer", offer, is_new);
  if (row.text("price") == kOnRequest) {
    if (!row.has_feature(ledger::Feature::kPriceOnRequest)) row.report("price", "on_request");
    offer.clear_price_minor();
    offer.set_model(proto::PRICING_MODEL_NEGOTIATED);
  } else if (const auto price = row.amount("price", offer.currency())) {
    offer.set_price_minor(*price);
    offer.set_model(*price == 0 ? proto::PRICING_MODEL_FREE : proto::PRICING_MODEL_FIXED);
  }
}

std::optional<std::uint32_t> announced_fee(const Row& row, const std::string& exchange) {
  return row.facts(std::string(kFeePrefix) + exchange).transform([](const std::string& ppm) {
    return static_cast<std::uint32_t>(std::stoul(ppm));
  });
}

// For a product without an agreement.
void check_fee(Row& row, const std::string& exchange) {
  const auto fee = announced_fee(row, exchange);
  if (!fee) return;
  if (const auto* typed = row.value("fee"); typed != nullptr && typed->as_int64() != *fee)
    row.report("fee", "other_fee", percentage_text(typed->to_number<std::uint32_t>()), percentage_text(*fee));
  else if (typed == nullptr && *fee != 0)
    row.note({"", "fee", "", percentage_text(*fee)});
}

proto::DetailedListingOpen new_listing(Row& row, const std::string& exchange) {
  proto::DetailedListingOpen listing;
  proto::ListingOpen& offer = *listing.mutable_offer();
  offer.set_exchange(exchange);
  *offer.mutable_offer() = text_digest(row.text("description"));
  row.require("price");
  fill_offer(row, offer, true);
  row.fill("details", *listing.mutable_details(), true);
  if (!exchange.empty() && (offer.price_minor() != 0 || offer.model() == proto::PRICING_MODEL_NEGOTIATED) &&
      !row.facts(ledger::bank_key(exchange, offer.currency())))
    row.report("currency", "no_bank", offer.currency(), exchange);
  return listing;
}

// The exchange's fee, if any; the owner receives the remainder.
proto::AgreementTerms imported_terms(const Row& row, const std::string& owner, const std::string& exchange) {
  proto::AgreementTerms terms;
  terms.set_rounding(proto::ROUNDING_LARGEST_REMAINDER);
  const auto* typed = row.value("fee");
  if (const std::uint32_t fee =
          typed != nullptr ? typed->to_number<std::uint32_t>() : announced_fee(row, exchange).value_or(0)) {
    auto& percent = *terms.add_steps()->mutable_percent();
    percent.set_payee(exchange);
    percent.set_base(proto::SHARE_BASE_GROSS);
    percent.set_rate_ppm(fee);
  }
  auto& payee = *terms.add_steps()->mutable_split()->add_payees();
  payee.set_party(owner);
  payee.set_share_ppm(1'000'000);
  return terms;
}

void plan_agreement(Row& row, const std::string& owner, const proto::ListingOpen& offer) {
  check_fee(row, offer.exchange());
  proto::Agreement body;
  proto::AgreementRegister& agreement = *body.mutable_register_();
  agreement.set_version(1);
  agreement.set_product(offer.product());
  agreement.set_currency(offer.currency());
  *agreement.mutable_terms() = imported_terms(row, owner, offer.exchange());
  Step& step = row.send("agreement", owner, kAgreementRecord, body);
  if (agreement.terms().steps(0).has_percent()) step.cosigners = {offer.exchange()};
}

// An existing agreement may have been negotiated, so an import never replaces it.
void check_agreement(Row& row, const ledger::ObjectId& id, const std::string& owner,
                     const std::string& exchange) {
  const auto state = row.read<proto::AgreementState>(ledger::agreement_key(id));
  if (!state) return;
  const std::string name = ledger::object_text(ledger::ObjectKind::kAgreement, id);
  if (row.text("currency", state->currency()) != state->currency())
    row.report("currency", "immutable", "", name);
  if (row.value("fee") == nullptr) return;
  const auto newest =
      row.read<proto::AgreementVersionState>(ledger::agreement_key(id, state->versions_size()));
  if (!newest || !is_same(newest->terms(), imported_terms(row, owner, exchange)))
    row.report("fee", "agreement", "", name);
}

void send_listing(Row& row, const std::string& owner, const proto::DetailedListingOpen& listing) {
  if (row.has_feature(ledger::Feature::kListingDetails) && !listing.details().description().empty()) {
    proto::DetailedListing body;
    *body.mutable_list() = listing;
    row.send("list", owner, kDetailedListingRecord, body);
  } else {
    proto::Listing body;
    *body.mutable_list() = listing.offer();
    row.send("list", owner, kListingRecord, body);
  }
  row.plan.step->cosigners = {listing.offer().exchange()};
}

void plan_listing_change(Row& row, const ledger::ObjectId& id, const proto::ListingState& state,
                         const proto::ProductState& product) {
  const auto details =
      row.read<proto::ListingDetails>(ledger::listing_details_key(id)).value_or(proto::ListingDetails());
  proto::ListingOpen offer = offer_of(state);
  proto::DetailedListingOpen wanted;
  fill_offer(row, *wanted.mutable_offer() = offer, false);
  wanted.mutable_offer()->set_product_version(product.versions());
  row.fill("details", *wanted.mutable_details() = details, false);
  offer.set_price_minor(wanted.offer().price_minor());
  const bool needs_new_listing = !is_same(offer, wanted.offer());
  // Repeating an import must not undo a delisting.
  if (state.status() == proto::LISTING_STATUS_DELISTED || state.status() == proto::LISTING_STATUS_EXPIRED)
    return needs_new_listing ? send_listing(row, product.maker(), wanted) : row.wait("ended");
  if (needs_new_listing) return row.wait("relist");

  if (offer.price_minor() != state.price_minor()) {
    proto::Listing body;
    body.mutable_price()->set_listing(std::string(id.text()));
    body.mutable_price()->set_price_minor(offer.price_minor());
    row.send("price", product.maker(), kListingRecord, body).cosigners = {state.exchange()};
  } else if (row.has_feature(ledger::Feature::kListingDetails) && !is_same(details, wanted.details())) {
    proto::DetailedListing body;
    body.mutable_describe()->set_listing(std::string(id.text()));
    *body.mutable_describe()->mutable_details() = wanted.details();
    row.send("describe", product.maker(), kDetailedListingRecord, body).cosigners = {state.exchange()};
  }
}

}  // namespace

void check_listing(Row& row, const std::string& owner) {
  const std::string exchange = row.exchange_of(owner);
  new_listing(row, exchange);
  check_fee(row, exchange);
}

void plan_listing(Row& row, const ledger::ObjectId& id, const proto::ProductState& product) {
  const std::string exchange = row.exchange_of(product.maker());
  if (exchange.empty()) return;
  const auto agreement = row.taken_by(ledger::governing_key(id));
  if (agreement) check_agreement(row, *agreement, product.maker(), exchange);
  if (const auto latest = row.taken_by(ledger::latest_listing_key(std::string(id.text()), exchange))) {
    if (const auto state = row.read<proto::ListingState>(ledger::listing_key(*latest)))
      return plan_listing_change(row, *latest, *state, product);
  }
  proto::DetailedListingOpen listing = new_listing(row, exchange);
  listing.mutable_offer()->set_product(std::string(id.text()));
  listing.mutable_offer()->set_product_version(product.versions());
  if (!agreement) return plan_agreement(row, product.maker(), listing.offer());
  listing.mutable_offer()->set_agreement(std::string(agreement->text()));
  send_listing(row, product.maker(), listing);
}

}  // namespace circula::node::imports
