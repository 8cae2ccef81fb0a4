// A report for programs.
#include <fmt/format.h>

#include <boost/json.hpp>

#include "crypto/encoding.h"
#include "ledger/audit/audit.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {
namespace {

namespace json = boost::json;

json::array turnover_rows_json(const TurnoverRows& rows, const char* party) {
  json::array list;
  for (const auto& [place, row] : rows) {
    json::object one{{"currency", place.first},
                     {party, place.second},
                     {"sales", row.sales},
                     {"gross_minor", fmt::to_string(row.gross_minor)}};
    for (std::size_t at = 0; at < row.minor.size(); ++at)
      one[fmt::format("{}_minor", kTurnoverClasses[at])] = fmt::to_string(row.minor[at]);
    list.push_back(std::move(one));
  }
  return list;
}

json::value turnover_json(const std::optional<Turnover>& turnover) {
  if (!turnover) return nullptr;
  return json::object{{"method", 1},
                      {"from", turnover->from},
                      {"to", turnover->to},
                      {"log_size", turnover->log_size},
                      {"for", turnover->regulator},
                      {"affiliates_sha256", turnover->affiliates_sha256},
                      {"deals_sha256", turnover->deals_sha256},
                      {"exchanges", turnover_rows_json(turnover->exchanges, "exchange")},
                      {"sellers", turnover_rows_json(turnover->sellers, "seller")}};
}

json::object news_json(const AuditNews& news) {
  if (news.kind != AuditNews::Kind::kTurnover)
    return {{"kind", news.kind == AuditNews::Kind::kFinding ? "finding" : "observation"},
            {"text", news.finding.text}};
  return {{"kind", "turnover"},
          {"currency", news.currency},
          {"exchange", news.exchange},
          {"class", kTurnoverClasses[std::to_underlying(news.turnover_class)]},
          {"before_minor", fmt::to_string(news.before_minor)},
          {"now_minor", fmt::to_string(news.now_minor)}};
}

}  // namespace

std::string audit_json(const AuditReport& report) {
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
  json::array news;
  for (const AuditNews& one : report.news) news.push_back(news_json(one));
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
      {"guarantees", json::object{{"checked", true},
                                  {"legacy_violations", report.guarantees.legacy.count},
                                  {"details", list(report.guarantees.legacy.kept, "rule")}}},
      {"turnover", turnover_json(report.turnover)},
      {"news", std::move(news)},
  });
}

}  // namespace circula::ledger
