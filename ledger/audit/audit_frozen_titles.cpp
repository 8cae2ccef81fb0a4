#include <fmt/core.h>

#include <algorithm>
#include <map>

#include "ledger/assets/asset.h"
#include "ledger/assets/certificate.pb.h"
#include "ledger/assets/product.pb.h"
#include "ledger/assets/reg_order.h"
#include "ledger/assets/rights.h"
#include "ledger/assets/title.pb.h"
#include "ledger/audit/audit_stored_subject.h"
#include "ledger/audit/audit_table.h"
#include "ledger/market/listing.pb.h"
#include "ledger/market/order.pb.h"
#include "ledger/trade/contract.h"
#include "ledger/trade/contract_exchange.h"
#include "ledger/trade/reported_version.h"

namespace circula::ledger {
namespace {

// What is listed, ordered or sold.
struct SoldVersion {
  std::string product;        // or an asset
  std::uint32_t version = 0;  // 0: the newest, for a deal reported before rules 3
  void remember(AuditMemory& memory) { memory(product, version); }
};

// By which an order on all titles to some data reaches an asset.
struct DataOfTitle {
  std::string own, grouped;
  void remember(AuditMemory& memory) { memory(own, grouped); }
};

// Whether goods or money move with it. Either side of a deal may still say what has come, and whether it is good.
bool moves_a_sale(const Effect& effect) {
  switch (effect.type) {
    case effect_number::kListed:
    case effect_number::kOrderPlaced:
    case effect_number::kOrderAccepted:
    case kEffectContractReported:
    case kEffectMilestoneSettled:
    case kEffectContractSigned:
    case kEffectContractTerminated:
    case kEffectMilestoneFunded:
    case kEffectMilestoneReleased:
    case effect_number::kDeliveryStarted:
    case effect_number::kDeliveryCompleted:
    case effect_number::kDeliveryTerminated:
      return true;
    case effect_number::kListingStatus:
      return read_effect<proto::ListingStatusChanged>(effect).status() == proto::LISTING_STATUS_LISTED;
    default:
      return false;
  }
}

bool unwinds_a_sale(const Effect& effect) {
  return effect.type == kEffectContractTerminated || effect.type == kEffectMilestoneReleased ||
         effect.type == effect_number::kDeliveryTerminated;
}

// From rules 5, silence does not accept a frozen delivery. It still accepts a count.
bool accepts_undownloadable(const AuditedEntry& entry, const SubjectKey& key, const Effect& effect) {
  if (effect.type != effect_number::kMilestonesDeemed || entry.state == nullptr ||
      !entry.state->rules.has(Feature::kFrozenAcceptance))
    return false;
  const auto contract = StoredSubject<proto::ContractState>(entry, key).fields;
  return std::ranges::count(contract.milestones(), proto::MILESTONE_TRIGGER_USAGE,
                            &proto::MilestoneState::trigger) == 0;
}

// While a regulator's order stands on a title, or on all titles to its data, no right to it moves, it gets no certificate,
// and nothing of it is listed, ordered, delivered or settled. When the order says so, nor is what is made of it.
// A recall lets sales be unwound. Seizures are checked by I30.
class FrozenTitles final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    const auto each = [&](const auto& visit) {
      each_effect(entry,
                  {"asset/", "title/", "product/", "licence/", "listing/", "order/", "contract/",
                   "reported_version/", "certificate/", "right/"},
                  visit);
    };
    each_effect(entry, {"reg_order/"}, [&](const SubjectKey& key, const Effect& effect) {
      follow_order(entry, key, read_effect<proto::RegOrderState>(effect));
    });
    each([&](const SubjectKey& key, const Effect& effect) { follow(key, effect); });
    if (orders_.empty()) return;
    each([&](const SubjectKey& key, const Effect& effect) {
      SubjectKey order;
      if (effect.type == kEffectRightTransferred || effect.type == kEffectRightSurrendered ||
          effect.type == kEffectRightEnforced) {
        order = order_on(id_in_key(key));
      } else if (effect.type == effect_number::kCertificateIssued) {
        order = order_on(id_in_field(read_effect<proto::CertificateIssued>(effect).asset()));
      } else if (moves_a_sale(effect) || accepts_undownloadable(entry, key, effect)) {
        order = order_on_sale(sold_[key], unwinds_a_sale(effect));
      }
      if (!order.empty())
        findings.add("I29", entry.height, fmt::format("{} changed while frozen by {}", key, order),
                     entry.index);
    });
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(orders_, data_, made_of_, sold_); }

 private:
  void follow(const SubjectKey& key, const Effect& effect) {
    if (effect.type == kEffectAssetRegistered) {
      const auto registered = read_effect<proto::AssetRegistered>(effect);
      data_[id_in_key(key)].own = id_in_field(registered.description().content().digest());
    } else if (key.starts_with("title/")) {
      data_[id_in_key(key)].grouped = id_in_field(read_effect<proto::TitleState>(effect).grouped());
    } else if (effect.type == effect_number::kProductVersionMade) {
      std::vector<std::string>& inputs = made_of_[id_in_key(key)].emplace_back();
      const auto made = read_effect<proto::ProductVersionMade>(effect);
      for (const std::string& ancestor : made.ancestors()) inputs.push_back(id_in_field(ancestor));
    } else {
      follow_sale(key, effect);
    }
  }

  // A recall is remembered under the key recall/<id>.
  void follow_order(const AuditedEntry& entry, const SubjectKey& key, const proto::RegOrderState& order) {
    const proto::RegFreeze& freeze = order.freeze();
    if (!freeze.has_subject() && !freeze.has_data()) return;
    const std::string target = id_in_field(freeze.has_subject() ? freeze.subject() : freeze.data());
    auto& standing = orders_[target];
    const SubjectKey recall = recall_key(id_in_key(key));
    if (order.lifted_at_s() == 0) {
      standing[changes_subject(entry, recall) ? recall : key] = freeze.with_products();
    } else {
      standing.erase(key);
      standing.erase(recall);
    }
    if (standing.empty()) orders_.erase(target);
  }

  void follow_sale(const SubjectKey& key, const Effect& effect) {
    if (effect.type == effect_number::kListed) {
      const auto listed = read_effect<proto::ListingOpened>(effect);
      sold_[key] = {id_in_field(listed.offer().product()), listed.offer().product_version()};
    } else if (effect.type == effect_number::kOrderPlaced) {
      const auto placed = read_effect<proto::OrderPlaced>(effect);
      sold_[key] = sold_["listing/" + id_in_field(placed.place().listing())];
    } else if (effect.type == effect_number::kLicenceGranted) {
      const auto granted = read_effect<proto::LicenceGranted>(effect);
      sold_["contract/" + id_in_field(granted.licence().contract())] = {
          id_in_field(granted.licence().product()), granted.licence().product_version()};
    } else if (effect.type == kEffectContractReported) {
      sold_[key] = {id_in_field(read_effect<proto::ContractReported>(effect).report().product())};
    } else if (effect.type == kEffectVersionReported) {
      sold_["contract/" + id_in_key(key)].version =
          read_effect<proto::ReportedVersionState>(effect).product_version();
    }
  }

  // What stops the version of a product, or an asset; empty: nothing.
  [[nodiscard]] SubjectKey order_on_sale(const SoldVersion& sold, bool unwinds) const {
    SubjectKey order = order_on(sold.product, false, unwinds);
    const auto* made = made_of_.find(sold.product);
    if (!order.empty() || made == nullptr || sold.version > made->size()) return order;
    for (const std::string& input : sold.version == 0 ? made->back() : (*made)[sold.version - 1]) {
      order = order_on(input, true, unwinds);
      if (!order.empty()) break;
    }
    return order;
  }

  // On the title or on all to its data. Of an input only those that reach what is made of it.
  [[nodiscard]] SubjectKey order_on(const std::string& id, bool is_input = false,
                                    bool unwinds = false) const {
    const DataOfTitle& data = data_.value_or_empty(id);
    for (const std::string& target : {id, data.own, data.grouped}) {
      const auto standing = orders_.find(target);
      if (standing == orders_.end()) continue;
      for (const auto& [order, reaches_products] : standing->second) {
        if (unwinds && order.starts_with("recall/")) continue;
        if (reaches_products || !is_input) return order;
      }
    }
    return {};
  }

  std::map<std::string, std::map<SubjectKey, bool>> orders_;  // by title or data; whether with products
  AuditTable<std::string, DataOfTitle> data_;                 // by asset
  AuditTable<std::string, std::vector<std::vector<std::string>>> made_of_;  // by product and version
  AuditTable<SubjectKey, SoldVersion> sold_;                                // by listing, order and contract
};

}  // namespace

std::unique_ptr<AuditRule> make_frozen_titles_rule() { return std::make_unique<FrozenTitles>(); }

}  // namespace circula::ledger
