#include "ledger/audit/audit_operations.h"

#include <fmt/core.h>
#include <set>

#include "ledger/agreements/event_refund.h"
#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_table.h"
#include "ledger/market/price_cap.h"
#include "ledger/market/tariff.h"
#include "ledger/trade/settlement.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

class OperationAudit final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    each_effect(entry, {"operation/", "operated/"},
                [&](const SubjectKey& key, const Effect& effect) { follow_operation(key, effect); });
    if (operations_of_resource_.empty()) return;
    Faults faults;
    each_effect(entry, {"product/", "listing/", "tariff/", "order/"},
                [&](const SubjectKey& key, const Effect& effect) { follow_offer(key, effect, faults); });
    std::set<SubjectKey> years;
    each_effect(entry, {"operation_year/"}, [&](const SubjectKey& key, const Effect& effect) {
      years.insert(key);
      if (effect.type == kEffectRevenueCap && !follows_from_costs(read_effect<proto::RevenueCap>(effect)))
        faults.push_back(fmt::format("the revenue cap of {} does not follow from its costs", key));
    });
    each_effect(entry, {"event/"}, [&](const SubjectKey& key, const Effect& effect) {
      follow_income(entry, key, effect, years);
    });
    for (const SubjectKey& key : years) {
      if (!has_expected_totals(entry, key))
        faults.push_back(fmt::format("{} differs from the year's settlements and refunds", key));
    }
    for (std::string& text : faults) findings.add("I34", entry.height, std::move(text), entry.index);
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override {
    memory(operations_of_resource_, products_, product_of_listing_, highest_tier_, operation_of_event_,
           totals_);
  }
  [[nodiscard]] std::string memory_name() const override { return "operations"; }

 private:
  using Faults = std::vector<std::string>;

  void follow_operation(const SubjectKey& key, const Effect& effect) {
    if (effect.type == kEffectOperation) {
      const auto operation = read_effect<proto::OperationState>(effect);
      for (const proto::OperationResource& resource : operation.resources())
        operations_of_resource_[id_in_field(resource.asset())].insert(id_in_key(key));
    } else if (effect.type == kEffectOperated) {
      if (auto operated = read_effect<proto::OperatedState>(effect); !operated.operation_id().empty())
        products_[id_in_key(key)] = std::move(operated);
    }
  }

  // Empty for an ordinary product.
  [[nodiscard]] std::string operation_with(const std::string& product) const {
    return products_.contains(product) ? id_in_field(products_.at(product).operation_id()) : std::string();
  }

  void follow_offer(const SubjectKey& key, const Effect& effect, Faults& faults) {
    const std::string id = id_in_key(key);
    if (effect.type == effect_number::kProductVersionMade) {
      if (!has_authorised_inputs(id, read_effect<proto::ProductVersionMade>(effect).description()))
        faults.push_back(fmt::format("{} uses a public resource outside its operations", key));
    } else if (effect.type == effect_number::kListed) {
      const std::string product = id_in_field(read_effect<proto::ListingOpened>(effect).offer().product());
      if (products_.contains(product)) product_of_listing_[id] = product;
    } else if (effect.type == kEffectTariffSet && product_of_listing_.contains(id)) {
      const auto set = read_effect<proto::TariffState>(effect);
      for (const proto::TariffTier& tier : set.tariff().tiers())
        highest_tier_[key] = std::max(highest_tier_[key], tier.price_micros());
    } else if (effect.type == effect_number::kOrderPlaced &&
               !is_within_cap(read_effect<proto::OrderPlaced>(effect).place())) {
      faults.push_back(fmt::format("{} exceeds the price cap for its purpose", key));
    }
  }

  [[nodiscard]] bool has_authorised_inputs(const std::string& product,
                                           const proto::ProductDescription& description) const {
    return std::ranges::all_of(description.inputs(), [&](const proto::ProductInput& input) {
      const auto found = operations_of_resource_.find(id_in_field(input.subject()));
      return found == operations_of_resource_.end() || found->second.contains(operation_with(product));
    });
  }

  [[nodiscard]] bool is_within_cap(const proto::OrderPlace& order) const {
    const auto listing = product_of_listing_.find(id_in_field(order.listing()));
    if (listing == product_of_listing_.end()) return true;
    if (is_public_purpose(order.purpose())) return order.total_minor() == 0;
    const std::int64_t cap = products_.at(listing->second).price_cap_micros();
    const auto tier = highest_tier_.find(tariff_key(listing->first, order.price_version()));
    if (tier != highest_tier_.end()) return tier->second <= cap;
    return Wide{order.total_minor()} * kMicrosPerMinor <= Wide{cap} * order.quantity();
  }

  [[nodiscard]] static bool follows_from_costs(const proto::RevenueCap& cap) {
    const proto::PermittedCosts& costs = cap.costs();
    const Wide net = Wide{costs.cost_minor()} - costs.subsidies_minor();
    const Wide profit = (net * costs.bond_yield_ppm() + net * costs.margin_ppm() + kWholePpm / 2) / kWholePpm;
    return profit == cap.profit_minor() &&
           net + profit + costs.tax_minor() - costs.deduction_minor() == cap.cap_minor();
  }

  void follow_income(const AuditedEntry& entry, const SubjectKey& key, const Effect& effect,
                     std::set<SubjectKey>& years) {
    const bool settles = effect.type == kEffectEventSettled;
    if (settles) {
      const std::string operation =
          operation_with(id_in_field(read_effect<proto::EventSettled>(effect).product()));
      if (!operation.empty()) operation_of_event_[key] = operation;
    }
    if ((!settles && effect.type != kEffectEventRefunded) || !operation_of_event_.contains(key)) return;
    const SubjectKey year = operation_year_key(*operation_of_event_.find(key), year_key(seconds_of(entry)));
    const std::int64_t amount = settles ? read_effect<proto::EventSettled>(effect).gross_minor()
                                        : read_effect<proto::EventRefunded>(effect).amount_minor();
    std::int64_t& total = settles ? totals_[year].first : totals_[year].second;
    total = std::min(total + amount, kAmountMax);
    years.insert(year);
  }

  [[nodiscard]] bool has_expected_totals(const AuditedEntry& entry, const SubjectKey& key) {
    proto::OperationYearState state;
    if (const auto subject = entry.state->subject(key); subject && *subject) {
      if ((*subject)->newest_entry > entry.index) return true;
      (void)state.ParseFromString((*subject)->fields);
    }
    return totals_[key] == std::pair(state.settled_minor(), state.refunded_minor());
  }

  // Only the objects of operations are kept.
  std::map<std::string, std::set<std::string>> operations_of_resource_;
  std::map<std::string, proto::OperatedState> products_;
  std::map<std::string, std::string> product_of_listing_;
  std::map<SubjectKey, std::int64_t> highest_tier_;  // by tariff
  AuditTable<SubjectKey, std::string> operation_of_event_;
  std::map<SubjectKey, std::pair<std::int64_t, std::int64_t>> totals_;  // settled and refunded, by year
};

}  // namespace

std::unique_ptr<AuditRule> make_operations_rule() { return std::make_unique<OperationAudit>(); }

}  // namespace circula::ledger
