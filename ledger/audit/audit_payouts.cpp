#include <fmt/core.h>
#include <algorithm>

#include "ledger/audit/audit_effects.h"
#include "ledger/audit/audit_table.h"
#include "ledger/money/account.h"
#include "ledger/money/funds.h"

namespace circula::ledger {
namespace {

// I06: each payout is paid at most once and returned at most once, in that order, and changes the balance at the
// bank by exactly its amount. Payouts ordered before rules 3 are skipped, so that 0.2.0 can continue
// a saved audit of its chains.
class PayoutResults final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    each_effect(entry, {"payout/"}, [&](const SubjectKey& key, const Effect& effect) {
      if (effect.type == kEffectPayoutOrdered) {
        if (std::ranges::count(entry.effects, payout_bank_key(id_in_key(key)), &AppliedEffect::subject) == 0)
          return;
        payouts_[key].amount_minor = read_effect<proto::PayoutOrdered>(effect).order().amount_minor();
        return;
      }
      if (!payouts_.contains(key)) return;
      Progress& payout = payouts_[key];
      const bool pays = read_effect<proto::PayoutEnded>(effect).status() == proto::PAYOUT_STATUS_PAID;
      const std::int64_t refunded_minor = payout.paid ? payout.amount_minor : 0;
      if (payout.returned || (pays && payout.paid) ||
          change_at_bank(entry) != (pays ? -payout.amount_minor : refunded_minor))
        findings.add("I06", entry.height,
                     fmt::format("{} was paid or returned twice, or for a different amount", key),
                     entry.index);
      (pays ? payout.paid : payout.returned) = true;
    });
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(payouts_); }
  [[nodiscard]] std::string memory_name() const override { return "payout_results"; }

 private:
  struct Progress {
    std::int64_t amount_minor = 0;
    bool paid = false;
    bool returned = false;
    void remember(AuditMemory& memory) { memory(amount_minor, paid, returned); }
  };

  static std::int64_t change_at_bank(const AuditedEntry& entry) {
    std::int64_t change_minor = 0;
    each_effect(entry, {"account/bank/"}, [&](const SubjectKey&, const Effect& effect) {
      const auto posted = read_effect<proto::Posted>(effect);
      for (const proto::PostingLine& line : posted.lines()) change_minor += line.amount_minor();
    });
    return change_minor;
  }

  AuditTable<SubjectKey, Progress> payouts_;
};

}  // namespace

std::unique_ptr<AuditRule> make_payout_results_rule() { return std::make_unique<PayoutResults>(); }

}  // namespace circula::ledger
