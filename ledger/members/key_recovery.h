// An exchange's recovery of an institution's officer key (record 2 KEY, `recover`).
//
// Under rules 1 and 2 one exchange can do this alone, and the key controls the institution unless it is revoked
// before it becomes valid. Health findings, tasks and the audit all use this definition. It is not part of the rules.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "ledger/format/envelope.pb.h"
#include "ledger/format/subject.h"

namespace circula::ledger {

struct KeyRecovery {
  std::string institution;          // oid
  std::string exchange;             // oid of the record's author
  std::string public_key;           // hex
  std::uint64_t valid_from_ms = 0;  // 0: the chain has no recovery delay
  std::uint64_t revoked_at_ms = 0;  // 0: not revoked

  [[nodiscard]] bool is_pending(std::uint64_t ledger_time_ms) const {
    return revoked_at_ms == 0 && ledger_time_ms < valid_from_ms;
  }
  [[nodiscard]] UserMessage describe(std::uint64_t ledger_time_ms) const;
};

[[nodiscard]] bool recovers_a_key(const proto::Record& record);

using SubjectReader = std::function<Result<std::optional<Subject>>(const SubjectKey&)>;
// The current state of the recovery that `record` started. Empty if it is another kind of record, or if the
// organisation is not an institution. REQUIRES: the record's outcome was E_OK.
[[nodiscard]] Result<std::optional<KeyRecovery>> institution_key_recovery(const proto::Record& record,
                                                                          const SubjectReader& read);

}  // namespace circula::ledger
