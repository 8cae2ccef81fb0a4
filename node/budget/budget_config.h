// The section [budget] of node.toml (docs/operations/budgets.md).
#pragma once

#include <cstdint>
#include <map>
#include <string>

namespace circula::node {

// A limit of 0 means none.
struct BudgetLimits {
  std::uint64_t bytes_per_day = 0;
  std::uint64_t seconds_per_hour = 0;

  friend bool operator==(const BudgetLimits&, const BudgetLimits&) = default;
};

struct BudgetConfig {
  static constexpr std::uint64_t kInstitutionFactor = 4;
  // Of revoked keys, of a suspended organisation, and of each reserve.
  static constexpr BudgetLimits kSmall{std::uint64_t{4} << 20, 60};

  BudgetLimits member{std::uint64_t{2} << 30, 600};   // an anonymous address has the same time
  std::map<std::string, BudgetLimits> organisations;  // by code, in place of the default
  std::uint64_t envelope_accesses = 500'000;

  friend bool operator==(const BudgetConfig&, const BudgetConfig&) = default;
};

}  // namespace circula::node
