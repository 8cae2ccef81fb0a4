#include "ledger/audit/audit_exports.h"

#include <fmt/core.h>

#include "ledger/security/exports.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

bool is_route_sufficient(const proto::AttestationState& filing, const proto::ExportsState& totals,
                         const GateFacts& facts, std::int64_t time_s) {
  if (filing.export_().route() == proto::EXPORT_ROUTE_ASSESSMENT) return true;
  const proto::Terms& terms = facts.terms();
  if (year_key(filing.to_s() - 1) != year_key(time_s) || totals.critical_infrastructure() ||
      facts.is_important(id_in_field(filing.scope().subject())) ||
      totals.persons() >= terms.export_assessment_persons() ||
      totals.sensitive_persons() >= terms.export_assessment_sensitive_persons())
    return false;
  return filing.export_().route() == proto::EXPORT_ROUTE_CONTRACT ||
         (totals.sensitive_persons() == 0 && totals.persons() < terms.export_contract_persons());
}

// The largest basis, rather than the sum, because assets can cover the same persons.
std::uint64_t persons_in_bases(const GateFacts::Data& data, const GateFacts& facts, std::int64_t time_s) {
  std::uint64_t persons = 0;
  for (const std::string& asset : data.assets) {
    if (const auto* filed = facts.attestation(fmt::format("filing/{}/basis", asset), time_s))
      persons = std::max(persons, filed->basis().persons());
  }
  return persons;
}

}  // namespace

void ExportsCheck::check(const CheckedEntry& entry, const GateFacts& facts, AuditFindings& findings) {
  const AuditedEntry& at = entry.audited();
  std::map<SubjectKey, std::string> expected, written;
  entry.each<proto::AttestationState>(
      kEffectAttested, [&](const SubjectKey& key, const proto::AttestationState& filing) {
        if (!filing.has_export_()) return;
        const GateFacts::Data& data = facts.data({id_in_field(filing.scope().subject()), 0});
        const std::uint64_t persons = filing.export_().persons();
        const std::uint64_t sensitive = data.personal == proto::PERSONAL_INFORMATION_SENSITIVE ? persons : 0;
        const SubjectKey year = exports_key(filing.scope().client(), year_key(entry.time_s()));
        proto::ExportsState& totals = totals_[year];
        totals.set_persons(totals.persons() + persons - sensitive);
        totals.set_sensitive_persons(totals.sensitive_persons() + sensitive);
        totals.set_critical_infrastructure(totals.critical_infrastructure() ||
                                           filing.export_().critical_infrastructure());
        expected[year] = totals.SerializeAsString();
        if (!is_route_sufficient(filing, totals, facts, entry.time_s()))
          findings.add("I25", at.height, fmt::format("{} requires a stricter export route", key), at.index);
        // An export can be a lawful subset of the data, so this is not a finding.
        if (const std::uint64_t covered = persons_in_bases(data, facts, entry.time_s()); persons < covered)
          findings.observe("partial_export", at.height,
                           fmt::format("{} declares {} persons, but a lawful basis of the data covers {}",
                                       key, persons, covered),
                           at.index);
      });
  entry.each<proto::ExportsState>(kEffectExportCounted, [&](const auto& key, const auto& totals) {
    written[key] = totals.SerializeAsString();
  });
  if (written != expected)
    findings.add("I25", at.height, "the yearly export totals do not match the filings", at.index);
}

}  // namespace circula::ledger
