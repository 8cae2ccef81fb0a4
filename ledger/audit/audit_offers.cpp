#include "ledger/audit/audit_offers.h"

#include <fmt/core.h>
#include <algorithm>

#include "ledger/assets/product.pb.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/audit/audit_stored_subject.h"
#include "ledger/audit/audit_table.h"
#include "ledger/market/order.pb.h"
#include "ledger/trade/contract_exchange.h"
#include "ledger/trade/hold.h"
#include "ledger/trade/offer.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

// Listings and rights come from the state, and prove nothing if they changed later in the block.
class OfferAudit final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    if (entry.state == nullptr) return;
    each_effect(entry, {"offer/", "contract/"}, [&](const SubjectKey& key, const Effect& effect) {
      const char* fault = nullptr;
      if (effect.type == kEffectOfferSet) fault = follow_offer(entry, key, effect);
      if (effect.type == kEffectContractSigned) fault = purchase_fault(entry, key, effect);
      if (fault != nullptr) findings.add("I49", entry.height, fmt::format("{}: {}", key, fault), entry.index);
    });
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(offers_); }
  [[nodiscard]] std::string memory_name() const override { return "offers"; }

 private:
  static bool lacks_majority(const AuditedEntry& entry, const proto::OfferState& offer,
                             const proto::ListingState& listing) {
    const StoredSubject<proto::RightState> right(entry,
                                                 fmt::format("right/{}/O", id_in_field(listing.product())));
    std::uint64_t ppm = 0;
    for (const proto::Holder& holder : right.fields.holders())
      ppm += std::ranges::count(offer.holders(), holder.oid()) != 0 ? holder.ppm() : 0;
    return !right.changed_later && 2 * ppm <= kWholePpm;
  }

  const char* follow_offer(const AuditedEntry& entry, const SubjectKey& key, const Effect& effect) {
    const auto offer = read_effect<proto::OfferState>(effect);
    const std::string id = id_in_key(key);
    if (offer.withdrawn_at_s() != 0) {
      offers_.erase(id);
      return nullptr;
    }
    offers_[id] = offer;
    const auto listing = StoredSubject<proto::ListingState>(entry, listing_key(id)).fields;
    const StoredSubject<proto::ProductVersionState> version(
        entry, product_key(id_in_field(listing.product()), listing.product_version()));
    if (version.fields.description().inputs().empty()) return "the offered version has no inputs";
    const auto has_signed = [&](const std::string& oid) {
      return (signed_usages(entry, oid) & kExecutive) != 0;
    };
    const bool is_signed = has_signed(listing.exchange()) && has_signed(offer.terms().seller()) &&
                           std::ranges::all_of(offer.holders(), has_signed);
    return is_signed && !lacks_majority(entry, offer, listing)
               ? nullptr
               : "the offer was not signed by a majority of right O and the exchange";
  }

  static bool has_terms(const proto::ContractSign& contract, const proto::OfferTerms& terms, Seconds time) {
    const proto::LicenceTerms& licence = contract.licence();
    return std::ranges::equal(licence.acts(), terms.acts()) &&
           std::ranges::equal(licence.modes(), terms.modes()) &&
           std::ranges::equal(licence.territory(), terms.territory()) && licence.purposes_size() == 1 &&
           licence.exclusivity() == proto::EXCLUSIVITY_NONE && licence.from_s() == time &&
           day_of(licence.to_s() - 1) - day_of(time) == std::int64_t{terms.licence_days()} &&
           licence.retention_days() == terms.retention_days() && contract.forum() == terms.forum() &&
           contract.acceptance_days() == terms.acceptance_days() &&
           contract.cure_days() == terms.cure_days() && contract.text().digest() == terms.text().digest();
  }

  static bool has_price(const proto::ContractSign& contract, const proto::OfferTerms& terms,
                        const proto::OrderState& order, const proto::ListingState& listing) {
    const bool is_metered = listing.model() == proto::PRICING_MODEL_TIERED;
    const std::int64_t quantity = is_metered ? contract.milestones_size() : std::int64_t{order.quantity()};
    const std::int64_t first = terms.period_months() == 0 ? quantity : terms.snapshot_months();
    if (contract.milestones().empty() || quantity < terms.quantity_min() || quantity > terms.quantity_max())
      return false;
    return is_metered || (Wide{listing.price_minor()} * quantity == contract.total_minor() &&
                          Wide{listing.price_minor()} * first == contract.milestones(0).amount_minor());
  }

  [[nodiscard]] const char* purchase_fault(const AuditedEntry& entry, const SubjectKey& key,
                                           const Effect& effect) const {
    if (!changes_subject(entry, order_key(id_in_key(key)))) return nullptr;
    const auto made = read_effect<proto::ContractSigned>(effect);
    const auto order = StoredSubject<proto::OrderState>(entry, order_key(id_in_key(key))).fields;
    const StoredSubject<proto::ListingState> listing(entry, listing_key(id_in_field(order.listing())));
    const proto::OfferState* offer = offers_.find(id_in_field(order.listing()));
    if (offer == nullptr || lacks_majority(entry, *offer, listing.fields))
      return "the purchase had no standing offer of a majority of right O";
    if (made.seller() != offer->terms().seller() ||
        !has_terms(made.sign(), offer->terms(), seconds_of(entry)) ||
        (!listing.changed_later && !has_price(made.sign(), offer->terms(), order, listing.fields)))
      return "the purchase differs from the standing offer";
    std::int64_t held_minor = 0;
    each_effect(entry, {"hold/"}, [&](const SubjectKey&, const Effect& hold) {
      held_minor += read_effect<proto::HoldPlaced>(hold).amount_minor();
    });
    const Usages keys = signed_usages(entry, made.buyer());
    const bool is_approved = (keys & kExecutive) != 0 && (held_minor == 0 || (keys & kFinance) != 0);
    return is_approved && held_minor == made.sign().total_minor()
               ? nullptr
               : "the buyer did not approve the purchase, or did not fund it";
  }

  AuditTable<std::string, proto::OfferState> offers_;  // by listing, until they are withdrawn
};

}  // namespace

std::unique_ptr<AuditRule> make_offers_rule() { return std::make_unique<OfferAudit>(); }

}  // namespace circula::ledger
