// Decides which days a PERIOD_CLOSE must cover, so that a guarantee pays at most once per period and neither side can
// choose the days that it is measured by (docs/reference/records/agreements.md, "Guarantee periods").
//
// A series is a sequence of consecutive versions whose guarantees have the same period and do not lapse. Calendar
// periods are clipped to the series. Invariant: at most one close pays top-ups for each series and calendar period.
#pragma once

#include <optional>

#include "ledger/agreements/agreement_lookup.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

// Whether a version ended by itself, and one of its beneficiaries is no party to the next version.
// REQUIRES: the agreement has the next version.
[[nodiscard]] bool guarantee_lapses(const LedgerAgreements& agreements, const std::string& agreement,
                                    int version);

// The midnight that ends a version's days. A day on which the next version starts belongs to that version.
[[nodiscard]] Seconds end_of_version_days(const proto::AgreementState& agreement, int version);

// Whether every day of the period has been closed.
[[nodiscard]] bool is_period_closed(const proto::AgreementState& agreement, const Period& period);

struct MeasuredGuarantees {
  const RevenueAgreement* terms;
  Period days;
};
// The guarantees towards which earnings at this time count, if any.
[[nodiscard]] std::optional<MeasuredGuarantees> guarantees_of_day(const LedgerAgreements& agreements,
                                                                  const std::string& agreement, Seconds time);

// E_NO_AGREEMENT for a close that would include days before `end_s`, at which a guarantee ended.
[[nodiscard]] Error spans_ended_guarantee(Seconds end_s);

// The days whose earnings the guarantees are compared with, or nothing if the close pays no top-ups. E_TERMS unless
// `closing` is a whole period. REQUIRES: Feature::kGuaranteePeriods; `version` applies to `closing`.
[[nodiscard]] Result<std::optional<Period>> guaranteed_days(const LedgerAgreements& agreements,
                                                            const std::string& agreement, int version,
                                                            const Period& closing);

}  // namespace circula::ledger
