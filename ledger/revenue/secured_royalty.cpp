#include "ledger/revenue/secured_royalty.h"

#include <algorithm>

#include "ledger/values/apportion.h"
#include "ledger/values/rule_fault.h"

namespace circula::ledger {
namespace {

// Runs the steps on a gross of 1,000,000, with every step taking as much as it ever can.
class GreedySteps {
 public:
  explicit GreedySteps(std::string_view product) : product_(product) {}
  [[nodiscard]] std::int64_t paid() const { return paid_; }

  void operator()(const TaxStep& step) { net_ = left_ = left_ * kWholePpm / (kWholePpm + step.rate_ppm); }
  // A fixed amount or a minimum consumes the whole of a small sale.
  void operator()(const FixedStep& step) {
    if (step.amount_minor > 0) left_ = 0;
  }
  void operator()(const PercentStep& step) {
    if (step.min_minor > 0) left_ = 0;
    take(base(step.base), step.rate_ppm);
  }
  void operator()(const TieredStep& step) {
    assume(!step.tiers.empty(), "check_terms() requires a tier");
    take(base(step.base), std::ranges::max(step.tiers, {}, &Tier::rate_ppm).rate_ppm);
  }
  void operator()(const RoyaltyStep& step) {
    const std::int64_t amount = base(step.base);
    for (const RoyaltyItem& item : step.items) {
      const std::int64_t taken = take(amount, item.rate_ppm);
      if (step.base == ShareBase::kGross && item.product == product_) paid_ += taken;
    }
  }
  void operator()(const RecoupStep& step) { take(left_, step.rate_ppm); }
  void operator()(const SplitStep&) { left_ = 0; }
  void operator()(const std::monostate&) { left_ = 0; }

 private:
  [[nodiscard]] std::int64_t base(ShareBase kind) const {
    if (kind == ShareBase::kGross) return kWholePpm;
    return kind == ShareBase::kNet ? net_ : left_;
  }
  std::int64_t take(std::int64_t amount, std::int64_t rate_ppm) {
    const std::int64_t taken = std::min(left_, (amount * rate_ppm + kWholePpm - 1) / kWholePpm);
    left_ -= taken;
    return taken;
  }

  std::string_view product_;
  std::int64_t net_ = kWholePpm;
  std::int64_t left_ = kWholePpm;
  std::int64_t paid_ = 0;
};

}  // namespace

std::int64_t secured_royalty_ppm(const std::vector<RevenueStep>& steps, std::string_view product) {
  GreedySteps greedy(product);
  for (const RevenueStep& step : steps) std::visit(greedy, step);
  return greedy.paid();
}

}  // namespace circula::ledger
