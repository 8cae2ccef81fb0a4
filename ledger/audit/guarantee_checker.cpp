#include "ledger/audit/guarantee_checker.h"

#include <tuple>

#include "ledger/audit/guarantee_checks.h"

namespace circula::ledger {

struct GuaranteeChecker::Checks {
  GuaranteeFacts facts;
  // In the order of kGuaranteeNames.
  std::tuple<RoyaltiesCheck, FreezesCheck, ExclusivityCheck, MinimumIncomeCheck, ControlCheck, PayoutsCheck,
             PledgesCheck>
      all;
};

GuaranteeChecker::GuaranteeChecker() : checks_(std::make_unique<Checks>()) {}
GuaranteeChecker::GuaranteeChecker(const GuaranteeChecker& other)
    : checks_(std::make_unique<Checks>(*other.checks_)) {}
GuaranteeChecker::~GuaranteeChecker() = default;

GuaranteeChecker& GuaranteeChecker::operator=(const GuaranteeChecker& other) {
  if (this != &other) *checks_ = *other.checks_;
  return *this;
}

std::vector<Violation> GuaranteeChecker::entry(const AuditedEntry& entry, std::uint32_t rules) {
  const CheckedEntry checked(entry, rules);
  checks_->facts.follow(checked);
  std::vector<Violation> violations;
  const auto* name = kGuaranteeNames.data();
  std::apply(
      [&](auto&... one) {
        (one.check(checked, checks_->facts, {*name++, checked, violations}), ...);
      },
      checks_->all);
  return violations;
}

void GuaranteeChecker::remember(AuditMemory& memory) {
  memory(checks_->facts);
  std::apply(memory, checks_->all);
}

}  // namespace circula::ledger
