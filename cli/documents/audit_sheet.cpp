// What an auditor says: everything in it is out of the report, and nothing of that is proven.
#include "cli/documents/audit_sheet.h"

#include "cli/documents/sheet.h"
#include "client/text/document_text.h"
#include "ledger/audit/audit_rule.h"
#include "ledger/format/json_text.h"
#include "ledger/values/visible_text.h"

namespace circula::cli {
namespace {

namespace json = boost::json;

// Numbers as they are; nothing for what is not there.
std::string text_in(const json::object& object, std::string_view name) {
  const json::value* value = object.if_contains(name);
  if (value == nullptr) return {};
  return ledger::visible_text(value->is_string() ? std::string(value->get_string())
                                                 : json::serialize(*value));
}

json::array finding_list(const json::object& report, std::string_view list, std::string_view name) {
  json::array rows;
  const json::value* found = report.if_contains(list);
  if (found == nullptr || !found->is_array()) return rows;
  for (const json::value& item : found->get_array()) {
    if (const auto* finding = item.if_object())
      rows.push_back(json::object{{"rule", text_in(*finding, name)},
                                  {"height", text_in(*finding, "height")},
                                  {"time", text_in(*finding, "time")},
                                  {"text", text_in(*finding, "text")}});
  }
  return rows;
}

// The value, forced into the form of `shape`. Every name is then present, so the template never falls back to an
// enclosing list, with which a small report could produce a huge page.
json::value shaped(const json::value* value, const json::value& shape) {
  if (shape.is_bool()) return value != nullptr && *value == true;
  if (shape.is_string())
    return json::string(value != nullptr && value->is_string() ? ledger::visible_text(value->get_string())
                                                               : "");
  if (shape.is_array()) {
    json::array items;
    if (value == nullptr || !value->is_array()) return items;
    for (const json::value& item : value->get_array()) {
      if (item.is_object() && item.get_object().size() == shape.at(0).get_object().size())
        items.push_back(shaped(&item, shape.at(0)));
    }
    return items;
  }
  json::object members;
  for (const auto& [name, member] : shape.get_object())
    members[name] = shaped(
        value != nullptr && value->is_object() ? value->get_object().if_contains(name) : nullptr, member);
  return members;
}

}  // namespace

Result<json::object> read_audit_report(std::string_view text) {
  const auto invalid = [](const UserMessage& fault) {
    return error(Code::E_PROOF, UserMessage("invalid audit report: {}", fault));
  };
  auto report = ledger::parse_json(text);
  if (!report) return invalid(report.error().detail);
  if (!report->is_object()) return invalid("not a JSON object");
  for (const char* list : {"details", "observed"}) {
    const json::value* items = report->get_object().if_contains(list);
    if (items != nullptr && items->is_array() && items->get_array().size() > ledger::AuditList::kKeptMax)
      return invalid(UserMessage("{} has more than {} items", list, ledger::AuditList::kKeptMax));
  }
  return std::move(report->get_object());
}

Sheet audit_sheet(const json::object& report) {
  json::object values;
  for (const char* name :
       {"height", "findings", "blocks", "records", "signatures", "effects", "roots_compared"})
    values[name] = text_in(report, name);
  values["good"] = values["findings"] == "0";
  if (const std::string height = text_in(report, "continued_from"); height != "0")
    values["continued_from"] = height;
  for (const auto& [list, name] : {std::pair("details", "rule"), std::pair("observed", "pattern")}) {
    json::array rows = finding_list(report, list, name);
    values["has_" + std::string(list)] = !rows.empty();
    values[list] = std::move(rows);
  }
  return Sheet{"audit", std::move(values)};
}

Sheet turnover_sheet(const json::object& report, Language language) {
  Sheet audit = audit_sheet(report);
  audit.values[language_name(language)] = true;
  json::object values =
      shaped(report.if_contains("page"), json::parse(document_file("turnover.json"))).get_object();
  values["good"] = audit.values.at("good") == true && text_in(report, "earlier_findings") == "0";
  values["audit"] = filled("audit.html", audit.values);
  return Sheet{"turnover", std::move(values)};
}

}  // namespace circula::cli
