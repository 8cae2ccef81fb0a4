// Record 32 OPERATION: a department authorises an operator to make and sell products of public data.
//
// Invariants
//  1. each resource is licensed to the operator by an ordinary grant/, which ends no later than the operation;
//  2. an operator has a resource under at most one operation at a time;
//  3. an operation expires without deadline processing, so rules compare its end with ledger time.
//
// A product's unit is fixed because a smaller unit would raise the price.
#pragma once

#include "ledger/assets/operated.h"
#include "ledger/operations/operation.pb.h"
#include "ledger/state/registry.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

extern const Family kOperationFamily;

inline constexpr std::uint16_t kRecordOperation = 32;

[[nodiscard]] inline bool is_operating(const proto::OperationState& operation, Seconds time_s) {
  return operation.ended_at_s() == 0 && time_s < operation.to_s();
}

// The calendar years in which an operation runs, inclusive.
struct OperatingYears {
  std::uint32_t first, last;
};
[[nodiscard]] OperatingYears operating_years(const proto::OperationState& operation);
// E_TERMS for any other year.
[[nodiscard]] Result<void> check_operating_year(const proto::OperationState& operation, std::uint32_t year,
                                                const std::string& field);

// E_LICENCE_INACTIVE if the operation has ended, E_CRED if the operator has no credential.
[[nodiscard]] Result<void> check_operable(Execution& execution, const proto::OperationState& operation,
                                          const std::string& field);

// Requires the signature of the author, who must be a regulator of the department and not the operator.
[[nodiscard]] Result<void> require_operation_regulator(Execution& execution,
                                                       const proto::OperationState& operation);

}  // namespace circula::ledger
