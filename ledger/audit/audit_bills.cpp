#include "ledger/audit/audit_bills.h"

#include <fmt/core.h>

#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_memory.h"
#include "ledger/market/order.pb.h"
#include "ledger/market/tariff.h"
#include "ledger/members/identity.pb.h"
#include "ledger/metering/usage.h"
#include "ledger/trade/bill.h"
#include "ledger/trade/buy.h"
#include "ledger/trade/hold.h"

namespace circula::ledger {
namespace {

class BillAudit final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    const auto report = [&](std::string text) {
      findings.add("I43", entry.height, std::move(text), entry.index);
    };
    each_effect(entry, {"tariff/"}, [&](const SubjectKey& key, const Effect& effect) {
      if (effect.seq != 0) report(fmt::format("{} changed after it was published", key));
    });
    std::map<std::string, std::optional<proto::BillState>> bills;  // a termination can end two months
    each_effect(entry, {"usage/"}, [&](const SubjectKey& key, const Effect&) { open_[milestone_in(key)]; });
    each_effect(entry, {"bill/"}, [&](const SubjectKey& key, const Effect& effect) {
      const auto& bill = bills[milestone_in(key)] = read_effect<proto::BillState>(effect);
      open_[milestone_in(key)].billed_minor = bill->amount_minor();
      if (!changes_subject(entry, "usage/" + milestone_in(key)) && !changes_subject(entry, "dispute/"))
        report(fmt::format("{} was written without a count or a dispute", key));
    });
    each_effect(entry, {"usage/"}, [&](const SubjectKey& key, const Effect&) {
      if (!is_billed_correctly(entry, key, open_[milestone_in(key)], bills[milestone_in(key)]))
        report(fmt::format("the bill for {} does not follow from the tariff and the counts", key));
    });
    if (open_.empty()) return;
    each_effect(entry, {"hold/"}, [&](const SubjectKey& key, const Effect& effect) {
      const auto open = open_.find(milestone_in(key));
      if (effect.type != kEffectHoldEnded || open == open_.end()) return;
      const auto ended = read_effect<proto::HoldEnded>(effect);
      if (ended.status() == proto::HOLD_STATUS_POSTED && ended.posted_minor() != open->second.billed_minor)
        report(fmt::format("the amount settled from {} differs from its bill", key));
      open_.erase(open);
    });
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(open_); }
  [[nodiscard]] std::string memory_name() const override { return "bills"; }

 private:
  struct Billing {
    std::optional<std::uint64_t> seller_units, buyer_units;  // final counts
    std::optional<std::uint64_t> running_units;              // the seller's
    std::optional<std::int64_t> billed_minor;

    void remember(AuditMemory& memory) { memory(seller_units, buyer_units, running_units, billed_minor); }
  };

  static std::string milestone_in(const SubjectKey& key) { return key.substr(key.find('/') + 1); }

  template <class Fields>
  static Fields stored(const AuditedEntry& entry, const SubjectKey& key) {
    Fields fields;
    if (const auto subject = entry.state->subject(key); subject && *subject)
      (void)fields.ParseFromString((*subject)->fields);
    return fields;
  }

  // Charges all units at the first price, then corrects the units beyond each tier by the change in price.
  static Wide price_of(const proto::Tariff& tariff, std::uint64_t units) {
    Wide micros = 0, beyond = units, previous = 0;
    for (const proto::TariffTier& tier : tariff.tiers()) {
      micros += beyond * (tier.price_micros() - previous);
      previous = tier.price_micros();
      beyond = tier.up_to_units() != 0 && units > tier.up_to_units() ? units - tier.up_to_units() : 0;
    }
    return (micros - beyond * previous + kMicrosPerMinor / 2) / kMicrosPerMinor;
  }

  // A termination acts as the seller's final count of its running total.
  static std::optional<proto::UsageCount> count_of(const AuditedEntry& entry, const SubjectKey& key,
                                                   const Billing& billing) {
    const proto::Record& record = entry.record->fields;
    if (proto::Usage body; record.type() == kRecordUsage && body.ParseFromString(record.body()))
      return body.count();
    proto::Contract body;
    if (record.type() != kRecordContract || !entry.state->rules.has(Feature::kBilledTerminations) ||
        !body.ParseFromString(record.body()) || !body.has_terminate() || !billing.running_units)
      return std::nullopt;
    proto::UsageCount count;
    count.set_contract(body.terminate().contract());
    if (const auto n = crypto::u64_from_decimal(key.substr(key.rfind('/') + 1)))
      count.set_milestone(static_cast<std::uint32_t>(*n));
    count.set_units(*billing.running_units);
    count.set_final(true);
    return count;
  }

  static bool is_billed_correctly(const AuditedEntry& entry, const SubjectKey& key, Billing& billing,
                                  const std::optional<proto::BillState>& bill) {
    const auto counted = entry.record != nullptr ? count_of(entry, key, billing) : std::nullopt;
    if (!counted) return false;
    const proto::Record& record = entry.record->fields;
    const proto::UsageCount& count = *counted;
    const std::string id = id_in_field(count.contract());
    const auto contract = stored<proto::ContractState>(entry, contract_key(id));
    const std::string side = record.type() != kRecordUsage ? contract.seller()
                             : record.on_behalf().empty()
                                 ? stored<proto::KeyState>(entry, key_key(id_in_field(record.author()))).oid()
                                 : record.on_behalf();
    if (!count.final()) {
      if (side == contract.seller()) billing.running_units = count.units();
      return !bill;
    }
    if (side == contract.buyer() && !billing.seller_units && billing.running_units)
      billing.seller_units = std::max(*billing.running_units, count.units());
    auto& own = side == contract.seller() ? billing.seller_units : billing.buyer_units;
    if (own || (side != contract.seller() && (side != contract.buyer() || !billing.seller_units)))
      return false;
    own = count.units();

    const auto order = stored<proto::OrderState>(entry, order_key(id_in_field(contract.order())));
    const auto tariff =
        stored<proto::TariffState>(entry, tariff_key(id_in_field(order.listing()), order.price_version()))
            .tariff();
    std::uint64_t units = billing.seller_units.value();
    if (Wide{count.units()} * kWholePpm >= Wide{units} * (kWholePpm - tariff.tolerance_ppm()))
      units = std::min(units, count.units());
    const Wide held = stored<proto::HoldState>(entry, hold_key(id, count.milestone())).amount_minor();
    return billing.billed_minor == static_cast<std::int64_t>(std::min(price_of(tariff, units), held)) &&
           (!bill || bill->metered().units() == units);
  }

  std::map<std::string, Billing>
      open_;  // by "<contract>/<n>", from the first count or bill until the hold ends
};

}  // namespace

std::unique_ptr<AuditRule> make_bills_rule() { return std::make_unique<BillAudit>(); }

}  // namespace circula::ledger
