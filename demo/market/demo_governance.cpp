// Checks the outcome of the sample year's assessments, controls, duties and pledges.
#include <fmt/core.h>
#include <fmt/format.h>
#include <algorithm>
#include <boost/json.hpp>

#include "client/nodes/responses.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "demo/market/demo_checks.h"
#include "ledger/members/terms.h"
#include "ledger/values/apportion.h"

namespace circula::cli {
namespace {

// Every subject with the truth's label must exist and match. The label is also the check's id.
void check_labelled(DemoSubject& demo, NodeClient& client, const CheckName& what,
                    const std::function<bool(const boost::json::object&)>& matches) {
  const std::vector<std::string> keys = demo.truth.hidden(what.id);
  for (const std::string& key : keys) {
    const auto subject = client.get("/v1/subjects/" + key);
    if (!subject) return demo.report.fail(what, subject.error());
    const boost::json::object& fields = object_at(*subject, "fields");
    if (!matches(fields)) return demo.report.check(what, false, key + ": " + boost::json::serialize(fields));
  }
  demo.report.check(what, !keys.empty(), fmt::format("{} checked", keys.size()));
}

void check_governed_subjects(DemoSubject& demo, NodeClient& client) {
  const auto has_status = [](const char* status) {
    return [status](const auto& fields) { return text_at(fields, "status") == status; };
  };
  check_labelled(demo, client, {"switches", tr("Risk and compliance assessments are mandatory")},
                 [](const auto& terms) {
                   return flag_at(terms, "risk_required") && flag_at(terms, "compliance_required");
                 });
  check_labelled(demo, client, {"attestation", tr("Assessments, appointments and filings are on the ledger")},
                 [](const auto& attestation) { return !text_at(attestation, "issuer").empty(); });
  check_labelled(demo, client, {"approved", tr("Contract took effect after the CDO's approval")},
                 has_status("executed"));
  check_labelled(demo, client, {"mandate", tr("Broker's order is charged to its mandate")},
                 [&](const auto& mandate) {
                   const auto ordered = demo.truth.counts.find("brokered_minor");
                   return ordered != demo.truth.counts.end() &&
                          text_at(mandate, "used_minor") == std::to_string(ordered->second);
                 });
  check_labelled(demo, client, {"exports", tr("Yearly exports exceed the threshold for exemption")},
                 [](const auto& totals) {
                   return number_at(totals, "persons") >= ledger::default_terms().export_contract_persons();
                 });
  check_labelled(
      demo, client, {"seizure", tr("Regulator seized a right to the recalled data")},
      [](const auto& seizure) { return number_at(object_at(seizure, "seize"), "ppm") == ledger::kWholePpm; });
  check_labelled(demo, client, {"ruled", tr("Ruling refunds 2,500 yuan")},
                 [](const auto& dispute) { return text_at(dispute, "refunded_minor") == "250000"; });
  check_labelled(demo, client, {"disputed", tr("Second dispute awaits its ruling")}, has_status("open"));
  check_labelled(demo, client,
                 {"free order", tr("Public data are ordered free of charge for public governance")},
                 [](const auto& order) { return text_at(order, "total_minor") == "0"; });
  check_labelled(demo, client, {"revenue cap", tr("Operator's income is tracked against its revenue cap")},
                 [](const auto& year) {
                   return text_at(year, "settled_minor") == "9500000" &&
                          text_at(object_at(year, "revenue_cap"), "cap_minor") == "8565330";
                 });
  check_labelled(demo, client, {"released", tr("Pledge for a repaid loan is released")},
                 has_status("released"));
  check_labelled(demo, client, {"enforced", tr("Pledge for a defaulted loan is enforced")},
                 has_status("enforced"));
  check_labelled(demo, client, {"pledged", tr("Pledge for an outstanding loan is open")}, has_status("open"));
}

// The check's id is a status of duties, and the truth's label for the organisations that owe them.
void check_duty_status(DemoSubject& demo, NodeClient& client, const CheckName& what) {
  const auto duties = client.get_all("/v1/duties?limit=1000&status=" + what.id, "duties");
  if (!duties) return demo.report.fail(what, duties.error());
  std::vector<std::string> owed_by;
  for (const api::Duty duty : *duties) {
    if (!duty.subject().starts_with("share/"))  // see check_late_department()
      owed_by.push_back(duty.owed_by());
  }
  const std::vector<std::string> expected = demo.truth.hidden(what.id);
  demo.report.compare(what, fmt::to_string(fmt::join(owed_by, ", ")),
                      fmt::to_string(fmt::join(expected, ", ")));
}

void check_late_department(DemoSubject& demo, NodeClient& client) {
  const CheckName what{"late department", tr("Only one of the 20 departments misses sharing deadlines")};
  const auto report = api::as<api::SharingReport>(client.get("/v1/reports/sharing"));
  if (!report) return demo.report.fail(what, report.error());
  std::vector<std::string> late;
  for (const auto& row : report->departments()) {
    if (row.overdue() + row.answered_late() > 0) late.push_back(row.oid());
  }
  demo.report.compare(what, fmt::to_string(fmt::join(late, ", ")),
                      fmt::to_string(fmt::join(demo.truth.hidden(what.id), ", ")));
}

Result<bool> has_draft_to_sign(DemoSubject& demo, const ClusterMember& member) {
  CIRCULA_TRY(auto client, client_of(demo, demo.cluster.nodes.back(), member.name));
  CIRCULA_TRY(client.get("/v1/whoami"));  // without a session, the node omits private subjects
  CIRCULA_TRY(const auto approvals, client.get_all("/v1/tasks?kind=approval&for=" + member.oid, "subjects"));
  return std::ranges::any_of(
      approvals, [](const auto& approval) { return !array_at(object_in(approval), "tasks").empty(); });
}

void check_inboxes(DemoSubject& demo) {
  const CheckName what{"inbox", tr("Each role has a draft to sign")};
  const std::vector<std::string> names = demo.truth.hidden(what.id);
  for (const ClusterMember& member : demo.cluster.members) {
    if (std::ranges::count(names, member.name) == 0) continue;
    const auto found = has_draft_to_sign(demo, member);
    if (!found) return demo.report.fail(what, found.error());
    if (!*found) return demo.report.check(what, false, fmt::format("the inbox of {} is empty", member.name));
  }
  demo.report.check(what, !names.empty(), fmt::format("{} checked", names.size()));
}

}  // namespace

void check_governance(DemoSubject& demo) {
  auto regulator = client_of(demo, demo.cluster.nodes.back(), "regulator");
  if (!regulator) return demo.report.fail({"governance", tr("Regulator can sign in")}, regulator.error());
  check_governed_subjects(demo, *regulator);
  check_duty_status(demo, *regulator, {"overdue", tr("The buyer that ignored the recall is overdue")});
  check_duty_status(demo, *regulator, {"late", tr("One erasure was reported late")});
  check_late_department(demo, *regulator);
  check_inboxes(demo);
}

}  // namespace circula::cli
