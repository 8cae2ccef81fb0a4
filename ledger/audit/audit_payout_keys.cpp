#include <fmt/core.h>

#include <deque>
#include <map>

#include "ledger/audit/audit_memory.h"
#include "ledger/audit/audit_roll.h"
#include "ledger/audit/audit_rule.h"
#include "ledger/format/membership.h"
#include "ledger/money/funds.h"
#include "ledger/values/amount_text.h"

namespace circula::ledger {
namespace {

constexpr std::uint64_t kOrdersCountMs = 24 * 3'600'000;

// Two finance keys of the payee order what is above the limit. Since rules 2 its orders of 24 hours in one
// currency count together; execution counts up to an hour more.
class PayoutKeys final : public AuditRule {
 public:
  void entry(const AuditedEntry& entry, AuditFindings& findings) override {
    if (entry.height != height_) roll_.begin_block();
    height_ = entry.height;
    for (const AppliedEffect& effect : entry.effects) {
      const bool is_of_roll = effect.subject.starts_with("key/") || effect.subject.starts_with("config/");
      if (!is_of_roll && !effect.subject.starts_with("payout/")) continue;
      const auto decoded = decode_effect(effect.bytes);
      if (!decoded) continue;  // I04's to find
      if (is_of_roll) roll_.follow(effect.subject, *decoded, static_cast<std::int64_t>(entry.time_ms / 1000));
      proto::PayoutOrdered ordered;
      if (decoded->type == kEffectPayoutOrdered && ordered.ParseFromString(decoded->fields))
        check(entry, effect.subject, ordered.order(), findings);
    }
  }
  void finish(const Ledger&, AuditFindings&) override {}
  void remember(AuditMemory& memory) override { memory(height_, roll_, days_); }

 private:
  struct Ordered {
    std::uint64_t time_ms = 0;
    std::int64_t amount_minor = 0;
    void remember(AuditMemory& memory) { memory(time_ms, amount_minor); }
  };

  void check(const AuditedEntry& entry, const SubjectKey& key, const proto::PayoutOrder& order,
             AuditFindings& findings) {
    // A residual payout is signed by the exchange and a regulator instead of the payee.
    if (entry.record != nullptr && entry.record->fields.version() == 3) return;
    std::deque<Ordered>& day = days_[order.payee() + "/" + order.currency()];
    if (rules_of(roll_.members()) == 1) day.clear();
    while (!day.empty() && day.front().time_ms + kOrdersCountMs <= entry.time_ms) day.pop_front();
    day.push_back({entry.time_ms, order.amount_minor()});
    const std::int64_t limit_minor = roll_.parameters().two_finance_above_minor();
    std::int64_t left_minor = limit_minor;  // counted down, so that no sum leaves its bounds
    bool is_above = false;
    for (const Ordered& one : day) {
      is_above = is_above || one.amount_minor > left_minor;
      left_minor -= is_above ? 0 : one.amount_minor;
    }
    const auto time_s = static_cast<std::int64_t>(entry.time_ms / 1000);
    if (limit_minor > 0 && is_above && entry.record != nullptr &&
        roll_.finance_keys_of(order.payee(), entry.record->fields, time_s) < 2) {
      findings.add(
          "I40", entry.height,
          fmt::format(
              "{} was ordered with one key, though its payee had ordered more than {} within 24 hours", key,
              amount_text(limit_minor, order.currency())),
          entry.index);
    }
  }

  std::uint64_t height_ = 0;
  AuditRoll roll_;
  std::map<std::string, std::deque<Ordered>> days_;  // by payee and currency
};

}  // namespace

std::unique_ptr<AuditRule> make_payout_keys_rule() { return std::make_unique<PayoutKeys>(); }

}  // namespace circula::ledger
