#include <fmt/core.h>

#include <algorithm>
#include <optional>

#include "ledger/agreements/agreement.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/audit/audit_grants.h"
#include "ledger/trade/purchased_licence.h"

namespace circula::ledger {
namespace {

using AgreementSteps = google::protobuf::RepeatedPtrField<proto::AgreementStep>;

// What these steps give of the gross income to an asset or a product.
std::uint64_t given_ppm(const AgreementSteps& steps, const std::string& to) {
  std::uint64_t sum_ppm = 0;
  for (const proto::AgreementStep& step : steps) {
    if (step.royalty().base() != proto::SHARE_BASE_GROSS) continue;
    for (const proto::RoyaltyItem& item : step.royalty().items()) {
      if (id_in_field(item.product()) == to) sum_ppm += item.rate_ppm();
    }
  }
  return sum_ppm;
}

// I17: whoever makes a product by licence has one, and each agreement of that product gives the data at least the royalty
// that the licence asks for, of sales and of royalties alike. Of several licences the cheapest counts, of several versions of
// the product the dearest.
class AskedRoyalties final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    each_effect(entry, {"purchases/"}, [&](const SubjectKey& key, const Effect& effect) {
      follow_purchase(id_in_key(key), effect, seconds_of(entry));
    });
    std::string maker, product;  // that this entry is about
    each_effect(
        entry, {"grant/", "product/", "agreement/", "terms/"},
        [&](const SubjectKey& key, const Effect& effect) {
          if (effect.type == effect_number::kGrant) {
            running_.follow(key, read_effect<proto::GrantState>(effect), seconds_of(entry));
          } else if (effect.type == effect_number::kProductVersionOpened) {
            maker = read_effect<proto::ProductVersionOpened>(effect).maker();
          } else if (effect.type == effect_number::kProductVersionMade) {
            const auto made = read_effect<proto::ProductVersionMade>(effect);
            if (!note_licences(id_in_key(key), maker, made.description(), seconds_of(entry)))
              findings.add("I17", entry.height,
                           fmt::format("{} relies on a licence that its maker does not hold", key),
                           entry.index);
          } else if (effect.type == effect_number::kAgreementOpened) {
            product = id_in_field(read_effect<proto::AgreementVersionOpened>(effect).product());
          } else if (effect.type == effect_number::kAgreementTerms) {
            if (!gives_enough(product, read_effect<proto::AgreementVersionRegistered>(effect).terms()))
              findings.add("I17", entry.height,
                           fmt::format("{} pays a lower royalty than a licence requires", key), entry.index);
          }
        });
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(running_, asked_ppm_); }

 private:
  // Purchased licences share running_, whose saved layout is fixed, under names that no title can have.
  static std::string purchase_name(const std::string& buyer, const std::string& product,
                                   std::uint32_t version) {
    return buyer + product + std::to_string(version);
  }

  void follow_purchase(const std::string& buyer, const Effect& effect, std::int64_t time_s) {
    const bool ends = effect.type == kEffectPurchaseEnded;
    const proto::Purchase purchase = ends ? read_effect<proto::PurchaseEnded>(effect).purchase()
                                          : read_effect<proto::PurchaseAdded>(effect).purchase();
    proto::GrantState grant;
    grant.set_subject(purchase_name(buyer, purchase.product(), purchase.product_version()));
    grant.set_licensee(buyer);
    grant.mutable_terms()->add_acts(proto::LICENCE_ACT_DERIVE);
    grant.mutable_terms()->set_to_s(purchase.to_s());
    if (ends) grant.set_ended_at_s(time_s);
    running_.follow("licence/" + id_in_field(purchase.contract()), grant, time_s);
  }

  // Whether there is a licence for each input that needs one.
  bool note_licences(const std::string& product, const std::string& maker,
                     const proto::ProductDescription& description, std::int64_t time_s) {
    bool has_all = true;
    for (const proto::ProductInput& input : description.inputs()) {
      if (input.basis() != proto::INPUT_BASIS_LICENCE) continue;
      const std::string id = id_in_field(input.subject());
      auto royalty_ppm = cheapest_ppm(id, maker, time_s);
      if (!royalty_ppm)
        royalty_ppm =
            cheapest_ppm(id_in_field(purchase_name(maker, input.subject(), input.version())), maker, time_s);
      has_all = has_all && royalty_ppm.has_value();
      std::uint32_t& asked_ppm = asked_ppm_[product][id];
      asked_ppm = std::max(asked_ppm, royalty_ppm.value_or(0));
    }
    return has_all;
  }

  [[nodiscard]] std::optional<std::uint32_t> cheapest_ppm(const std::string& title, const std::string& maker,
                                                          std::int64_t time_s) const {
    std::optional<std::uint32_t> least_ppm;
    for (const auto& [id, grant] : running_.of(title)) {
      const proto::LicenceTerms& terms = grant.terms();
      const bool derives = std::ranges::count(terms.acts(), int{proto::LICENCE_ACT_DERIVE}) > 0;
      if (grant.licensee() == maker && derives && terms.from_s() <= time_s && time_s < terms.to_s())
        least_ppm = std::min(least_ppm.value_or(grant.royalty_ppm()), grant.royalty_ppm());
    }
    return least_ppm;
  }

  [[nodiscard]] bool gives_enough(const std::string& product, const proto::AgreementTerms& terms) const {
    const AgreementSteps& onward = terms.royalty_steps().empty() ? terms.steps() : terms.royalty_steps();
    return std::ranges::all_of(asked_ppm_.value_or_empty(product), [&](const auto& one) {
      return std::min(given_ppm(terms.steps(), one.first), given_ppm(onward, one.first)) >= one.second;
    });
  }

  RunningGrants running_;
  AuditTable<std::string, std::map<std::string, std::uint32_t>>
      asked_ppm_;  // by product and what it is made of
};

}  // namespace

std::unique_ptr<AuditRule> make_asked_royalties_rule() { return std::make_unique<AskedRoyalties>(); }

}  // namespace circula::ledger
