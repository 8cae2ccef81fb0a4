#include <algorithm>

#include "ledger/agreements/agreement.pb.h"
#include "ledger/assets/certificate.h"
#include "ledger/assets/rights.h"
#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_table.h"
#include "ledger/market/listing.pb.h"

namespace circula::ledger {
namespace {

// A product is listed, and listed again, while its certificate is in force and somebody can hold its right O, from a time
// on at which its agreement is in force.
class Listings final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    each_effect(entry, {"product/", "right/", "agreement/", "listing/"},
                [&](const SubjectKey& key, const Effect& effect) {
                  if (key.starts_with("listing/")) {
                    look_at_listing(entry, key, effect, findings);
                  } else {
                    follow(key, effect);
                  }
                });
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(valid_to_s_, operated_, agreements_, live_); }

 private:
  void follow(const SubjectKey& key, const Effect& effect) {
    if (effect.type == kEffectAssetCertified) {
      valid_to_s_[id_in_key(key)] = read_effect<proto::AssetCertified>(effect).valid_to_s();
    } else if (effect.type == effect_number::kAssetRevoked) {
      valid_to_s_.erase(id_in_key(key));
    } else if (effect.type == kEffectRightOpened && key.ends_with("/O")) {
      operated_.insert(id_in_key(key));
    } else if (effect.type == effect_number::kAgreementOpened) {
      const auto opened = read_effect<proto::AgreementVersionOpened>(effect);
      proto::AgreementState& agreement = agreements_[id_in_key(key)];
      agreement.set_product(opened.product());
      *agreement.add_versions() = opened.period();
    } else if (effect.type == effect_number::kAgreementEnded) {
      proto::AgreementState& agreement = agreements_[id_in_key(key)];
      if (!agreement.versions().empty())
        agreement.mutable_versions()->rbegin()->set_to_s(
            read_effect<proto::AgreementEnded>(effect).effective_to_s());
    }
  }

  void look_at_listing(const AuditedEntry& entry, const SubjectKey& key, const Effect& effect,
                       AuditFindings& findings) {
    if (effect.type == effect_number::kListed) {
      const auto listed = read_effect<proto::ListingOpened>(effect);
      proto::ListingOpen& offer = live_[key] = listed.offer();
      offer.set_from_s(listed.from_s());
    } else if (effect.type == effect_number::kListingStatus) {
      const proto::ListingStatus status = read_effect<proto::ListingStatusChanged>(effect).status();
      if (status == proto::LISTING_STATUS_DELISTED || status == proto::LISTING_STATUS_EXPIRED)
        live_.erase(key);
      if (status != proto::LISTING_STATUS_LISTED) return;
    } else {
      return;
    }
    const proto::ListingOpen& offer = live_[key];
    const std::string product = id_in_field(offer.product());
    const auto find = [&](const std::string& text) {
      findings.add("I26", entry.height, key + ": " + text, entry.index);
    };
    if (valid_to_s_.value_or_empty(product) <= seconds_of(entry))
      find("the product was listed without a certificate in force");
    if (!operated_.contains(product)) find("the product was listed without the right to operate (O)");
    if (!has_agreement(offer, std::max(offer.from_s(), seconds_of(entry))))
      find("the product was listed without an agreement in force");
  }

  [[nodiscard]] bool has_agreement(const proto::ListingOpen& offer, std::int64_t time_s) const {
    const proto::AgreementState* agreement = agreements_.find(id_in_field(offer.agreement()));
    if (agreement == nullptr || agreement->product() != offer.product()) return false;
    // The next version ends the one before, also when that one had no end.
    const proto::VersionPeriod* last = nullptr;
    for (const proto::VersionPeriod& version : agreement->versions()) {
      if (version.from_s() <= time_s) last = &version;
    }
    return last != nullptr && (last->to_s() == 0 || time_s < last->to_s());
  }

  AuditTable<std::string, std::int64_t> valid_to_s_;  // of certificates that were not revoked, by product
  AuditSet<std::string> operated_;                    // what has a table of right O
  AuditTable<std::string, proto::AgreementState> agreements_;
  AuditTable<SubjectKey, proto::ListingOpen> live_;
};

}  // namespace

std::unique_ptr<AuditRule> make_listings_rule() { return std::make_unique<Listings>(); }

}  // namespace circula::ledger
