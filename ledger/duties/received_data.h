// A common view of the three ways in which a licensee receives data: a contract's licence, a reported deal and a
// standalone licence or sublicence.
#pragma once

#include "ledger/state/execution.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

struct ReceivedData {
  SubjectKey subject;  // licence/<id>, contract/<id> or grant/<id>
  std::string provider, recipient;
  ShortId title{};
  // The product version. 0 for an asset, and if the licence is not limited to one version.
  std::uint32_t version = 0;
  Seconds received_s = 0;
  Seconds ends_s = 0;  // 0: the licence has no known end
  std::uint32_t retention_days = 0;

  // The versions whose lineage the recipient has.
  [[nodiscard]] Target target() const;
};

// Empty if the subject is missing or of another kind, or if no data has been provided under it.
[[nodiscard]] std::optional<ReceivedData> received_under(Execution& execution, const SubjectKey& key);

// Whether the data is this title or derives from it.
[[nodiscard]] bool includes_title(Execution& execution, const ReceivedData& data, const ShortId& title);

// "as-…" or "pd-…".
[[nodiscard]] std::string received_title(Execution& execution, const ReceivedData& data);

}  // namespace circula::ledger
