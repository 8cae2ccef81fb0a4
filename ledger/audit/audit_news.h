// Decides what a continued audit reports as new. The saved audit stores what earlier ones reported.
#pragma once

#include "ledger/audit/audit.h"
#include "ledger/audit/audit_table.h"

namespace circula::ledger {

class NewsMemory {
 public:
  // `above_hundredths` is the smallest rise of a class that is news, in hundredths of any currency's main unit.
  // Findings and observations are left for a later audit if `is_regional`.
  [[nodiscard]] std::vector<AuditNews> take(const AuditReport& report, std::int64_t above_hundredths,
                                            bool is_regional);
  void remember(AuditMemory& memory) { memory(reported_, baselines_); }

 private:
  using Watched = std::pair<std::pair<std::string, std::string>, TurnoverClass>;  // currency, exchange, class
  struct Baseline {
    Wide minor = 0;
    void remember(AuditMemory& memory);
  };

  void take_rises(const Turnover& turnover, std::int64_t above_hundredths, std::vector<AuditNews>& news);

  AuditSet<Digest> reported_;
  std::map<Watched, Baseline> baselines_;
};

}  // namespace circula::ledger
