// A report for programs.
#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "ledger/audit/audit.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

std::string audit_json(const AuditReport& report) {
  namespace json = boost::json;
  const auto list = [](const std::vector<AuditFinding>& findings, const char* name) {
    json::array rows;
    for (const AuditFinding& finding : findings) {
      json::object one{{name, finding.rule}, {"height", finding.height}};
      if (finding.entry) one["entry"] = *finding.entry;
      if (!finding.entries.empty()) one["entries"] = json::value_from(finding.entries);
      one["text"] = finding.text;
      if (finding.time_ms > 0) one["time"] = format_time_ms(finding.time_ms);
      if (!finding.about.empty()) one["about"] = finding.about;
      rows.emplace_back(std::move(one));
    }
    return rows;
  };
  json::object names;
  for (const auto& [oid, name] : report.names) names[oid] = name;
  return json::serialize(json::object{
      {"origin", report.origin},
      {"chain_id", crypto::to_hex(report.chain_id.view())},
      {"height", report.height},
      {"time_ms", report.time_ms},
      {"log_size", report.log_size},
      {"log_root", crypto::to_hex(report.log_root.view())},
      {"state_root", crypto::to_hex(report.state_root.view())},
      {"checkpoint_size", report.checkpoint_size},
      {"blocks", report.blocks},
      {"entries", report.entries},
      {"records", report.records},
      {"signatures", report.signatures},
      {"effects", report.effects},
      {"roots_compared", report.roots_compared},
      {"torn_tails", report.torn_tails},
      {"findings", report.findings.count()},
      {"details", list(report.findings.kept(), "rule")},
      {"observations", report.findings.observed().count},
      {"observed", list(report.findings.observed().kept, "pattern")},
      {"names", std::move(names)},
      {"continued_from", report.continued_from},
      {"earlier_findings", report.earlier.count},
      {"earlier_details", list(report.earlier.kept, "rule")},
      {"guarantees", json::object{{"checked", report.guarantees.checked},
                                  {"legacy_violations", report.guarantees.legacy.count},
                                  {"details", list(report.guarantees.legacy.kept, "rule")}}},
  });
}

}  // namespace circula::ledger
