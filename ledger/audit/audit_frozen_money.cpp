#include <fmt/core.h>

#include <algorithm>
#include <map>

#include "ledger/assets/reg_order.h"
#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_memory.h"
#include "ledger/money/account.h"

namespace circula::ledger {
namespace {

// While a regulator's order stands on an organisation's money nothing leaves it, neither what is available nor what waits
// in suspense.
class FrozenMoney final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    // What an order has kept is given back in the entry that lifts it.
    each_effect(entry, {"reg_order/"}, [&](const SubjectKey& key, const Effect& effect) {
      follow_order(key, read_effect<proto::RegOrderState>(effect));
    });
    if (orders_.empty() || changes_subject(entry, "seizure/")) return;  // I30 checks its postings
    each_effect(entry, {"account/avail/", "account/susp/"}, [&](const SubjectKey& key, const Effect& effect) {
      const SubjectKey order = order_on_account(key);
      if (order.empty()) return;
      const auto posted = read_effect<proto::Posted>(effect);
      if (std::ranges::any_of(posted.lines(), [](const auto& line) { return line.amount_minor() < 0; }))
        findings.add("I29", entry.height, fmt::format("{} was debited while frozen by {}", key, order),
                     entry.index);
    });
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(orders_); }

 private:
  void follow_order(const SubjectKey& key, const proto::RegOrderState& order) {
    proto::FrozenAccountRef frozen = order.freeze().account();
    if (order.freeze().has_organisation()) frozen.set_oid(order.freeze().organisation());
    if (frozen.oid().empty()) return;
    auto& standing = orders_[frozen.oid()];
    order.lifted_at_s() == 0 ? (void)(standing[key] = frozen) : (void)standing.erase(key);
    if (standing.empty()) orders_.erase(frozen.oid());
  }

  // The key is account/<kind>/<oid>@<exchange>/<currency>.
  [[nodiscard]] SubjectKey order_on_account(const SubjectKey& key) const {
    const std::size_t oid_at = key.find('/', key.find('/') + 1) + 1;
    const std::size_t venue_at = key.find('@', oid_at);
    const auto standing = orders_.find(key.substr(oid_at, venue_at - oid_at));
    if (standing == orders_.end()) return {};
    const std::string venue = key.substr(venue_at + 1);
    for (const auto& [order, frozen] : standing->second) {
      if (frozen.exchange().empty() || venue == frozen.exchange() + "/" + frozen.currency()) return order;
    }
    return {};
  }

  std::map<std::string, std::map<SubjectKey, proto::FrozenAccountRef>> orders_;  // by organisation
};

}  // namespace

std::unique_ptr<AuditRule> make_frozen_money_rule() { return std::make_unique<FrozenMoney>(); }

}  // namespace circula::ledger
