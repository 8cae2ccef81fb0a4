// Checks the guarantees of docs/guarantees.md from effects alone. The checks test outcomes, such as the amount that a
// licensor received, and share no logic with the rules that produce them.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/audit/audit_rule.h"

namespace circula::ledger {

// G1 to G7.
inline constexpr std::array<std::string_view, 7> kGuaranteeNames = {
    "royalties", "freezes", "exclusivity", "minimum_income", "control", "payouts", "pledges"};

struct Violation {
  std::string guarantee;    // one of kGuaranteeNames
  std::string cause;        // short and stable, such as "underpaid"
  std::uint64_t entry = 0;  // log index
  std::string text;
  // Permitted by rules 1 or 2, or a defined consequence of an entry under them. Does not fail the audit.
  bool legacy = false;
};

class GuaranteeChecker {
 public:
  GuaranteeChecker();
  GuaranteeChecker(const GuaranteeChecker& other);
  GuaranteeChecker& operator=(const GuaranteeChecker& other);
  ~GuaranteeChecker();

  // `rules` is the version that executed the entry. Only the signers of `entry.record` are read; if it is null,
  // the checks of new keys and new money are skipped.
  // REQUIRES: it is called for every entry in log order, starting with genesis.
  [[nodiscard]] std::vector<Violation> entry(const AuditedEntry& entry, std::uint32_t rules);
  void remember(AuditMemory& memory);

 private:
  struct Checks;
  std::unique_ptr<Checks> checks_;
};

}  // namespace circula::ledger
