#include "ledger/agreements/guarantors.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/agreements/guarantee_period.h"
#include "ledger/agreements/income.h"
#include "ledger/money/account.h"

namespace circula::ledger {
namespace {

std::map<std::string, std::int64_t> sums_by_guarantor(const RevenueAgreement& terms) {
  std::map<std::string, std::int64_t> sums;
  if (terms.guaranteed_at.empty()) return sums;
  for (const Guarantee& guarantee : terms.guarantees) sums[guarantee.guarantor] += guarantee.amount_minor;
  return sums;
}

// 1 while the version retains its guarantors.
std::string retention_counter(std::int64_t version) { return fmt::format("@unclosed-{}", version); }

// At least one day, so that a close also releases a version that was superseded on its first day.
Period days_to_close(const proto::AgreementState& state, int version) {
  const Seconds from_s = start_of_day(day_of(state.versions(version - 1).from_s()));
  return {from_s, std::max(from_s + kSecondsPerDay, end_of_version_days(state, version))};
}

std::vector<int> retaining_versions(Execution& execution, const ShortId& agreement,
                                    const proto::AgreementState& state, const Period& days) {
  std::vector<int> versions;
  if (!execution.rules().has(Feature::kGuarantorSafeguards)) return versions;
  for (int version = 1; version <= state.versions_size(); ++version) {
    const Period own = days_to_close(state, version);
    if (own.from < days.to && days.from < own.to &&
        internal_counter(execution, agreement, retention_counter(version)) != 0)
      versions.push_back(version);
  }
  return versions;
}

}  // namespace

Result<void> require_guarantors(Execution& execution, const RevenueAgreement& terms) {
  if (!execution.rules().has(Feature::kGuarantorSafeguards)) return {};
  for (const auto& [guarantor, sum_minor] : sums_by_guarantor(terms)) {
    CIRCULA_TRY(require_finance(execution, guarantor, sum_minor, "register.terms.guarantees"));
  }
  return {};
}

void retain_guarantors(Execution& execution, const RevenueAgreement& terms,
                       std::map<std::string, int>& open_items) {
  if (!execution.rules().has(Feature::kGuarantorSafeguards) || terms.guaranteed_at.empty()) return;
  const ShortId agreement = agreement_of(terms.id);
  // The stored state can lack an end that this record sets, but such recent days cannot have been closed.
  const auto state = execution.must_read<proto::AgreementState>(agreement_key(agreement));
  if (is_period_closed(state, days_to_close(state, static_cast<int>(terms.version)))) return;
  adjust_internal_counter(execution, agreement, retention_counter(terms.version), 1);
  for (const auto& [guarantor, sum_minor] : sums_by_guarantor(terms)) ++open_items[guarantor];
}

bool awaits_close(Execution& execution, const ShortId& agreement, const Period& days,
                  const std::string& oid) {
  const LedgerAgreements agreements(execution);
  const std::string name = agreement_name(agreement);
  return std::ranges::any_of(
      retaining_versions(execution, agreement, must(agreements.state(name)), days),
      [&](int version) { return sums_by_guarantor(must(agreements.version(name, version))).contains(oid); });
}

void release_guarantors(Execution& execution, const ShortId& agreement, const proto::AgreementState& closed,
                        const Period& days, std::map<std::string, int>& open_items) {
  const LedgerAgreements agreements(execution);
  for (const int version : retaining_versions(execution, agreement, closed, days)) {
    if (!is_period_closed(closed, days_to_close(closed, version))) continue;
    adjust_internal_counter(execution, agreement, retention_counter(version), -1);
    for (const auto& [guarantor, sum_minor] :
         sums_by_guarantor(must(agreements.version(agreement_name(agreement), version))))
      --open_items[guarantor];
  }
}

}  // namespace circula::ledger
