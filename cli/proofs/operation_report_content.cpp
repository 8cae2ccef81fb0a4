// An operation's report as text, JSON, CSV and the values of its document.
#include <fmt/core.h>

#include "cli/display/known_names.h"
#include "cli/proofs/operation_report.h"
#include "cli/statements/statement_csv.h"
#include "client/text/columns.h"
#include "client/text/date_text.h"
#include "client/text/document_text.h"
#include "client/text/language.h"
#include "ledger/values/currency.h"
#include "ledger/values/unit_price.h"

namespace circula::cli {
namespace {

std::string operation_word(Language language, std::string_view name) {
  return word(language, "operation_report", name);
}

std::string capped_unit(const ledger::proto::OperatedState& operated) {
  return enum_name(operated.unit(), ledger::proto::ProductUnit_descriptor());
}

std::string price_cap_text(const ledger::proto::OperatedState& operated, Language language) {
  if (operated.capped_at_s() == 0) return operation_word(language, "no_price_cap");
  return ledger::unit_price_text(operated.price_cap_micros(), operated.currency()) + " / " +
         word(language, "terms", capped_unit(operated));
}

boost::json::object operation_report_json(const OperationReport& report) {
  const auto with_name = [&](const std::string& id) {
    return boost::json::object{{"id", id}, {"name", report.names.recorded(id)}};
  };
  boost::json::array resources, products, figures;
  for (const std::string& id : report.resources) resources.push_back(with_name(id));
  for (const auto& [id, operated] : report.products) {
    boost::json::object product = with_name(id);
    product["unit"] = capped_unit(operated);
    if (operated.capped_at_s() != 0)
      product["price_cap_micros"] = std::to_string(operated.price_cap_micros());
    products.push_back(std::move(product));
  }
  for (const OperationFigure& one : report.figures()) {
    figures.push_back(
        one.is_ppm ? boost::json::object{{"item", one.item}, {"ppm", one.value}}
                   : boost::json::object{{"item", one.item}, {"amount_minor", std::to_string(one.value)}});
  }
  return {{"operation_id", report.id},
          {"year", ledger::year_key(report.year.from)},
          {"proven_ms", std::to_string(report.proven_ms)},
          {"department", with_name(report.operation.department())},
          {"operator", with_name(report.operation.operator_())},
          {"first_day", ledger::day_key(report.operation.from_s())},
          {"last_day", report.last_day()},
          {"currency", report.operation.currency()},
          {"resources", std::move(resources)},
          {"products", std::move(products)},
          {"figures", std::move(figures)},
          {"conclusion", report.conclusion()}};
}

std::string operation_report_text(const OperationReport& report, Language language) {
  constexpr std::size_t kFigureColumns = 22;
  const auto label = [language](std::string_view name) { return operation_word(language, name); };
  std::string text = tr("Report on operation {} for {}\n", report.id, ledger::year_key(report.year.from));
  text += aligned_rows({{label("department"), report.names.described(report.operation.department())},
                        {label("operator"), report.names.described(report.operation.operator_())},
                        {label("first_day"), date_text(ledger::day_key(report.operation.from_s()))},
                        {label("last_day"), date_text(report.last_day())}});
  std::vector<std::vector<std::string>> resources, products, figures;
  for (const std::string& id : report.resources) resources.push_back({report.names.described(id)});
  for (const auto& [id, operated] : report.products)
    products.push_back({report.names.described(id), price_cap_text(operated, language)});
  for (const OperationFigure& one : report.figures())
    figures.push_back({label(one.item), align_right(report.figure_text(one), kFigureColumns)});
  const auto section = [&](std::string_view name, const auto& rows) {
    return "\n" + label(name) + "\n" + (rows.empty() ? "  " + label("none") + "\n" : aligned_rows(rows));
  };
  return text + section("resources", resources) + section("products", products) +
         section("figures", figures) + "\n" + label(report.conclusion()) + "\n" +
         tr("Ledger time of the oldest proof: {}\n", date_text(minute_text(report.proven_ms)));
}

std::string operation_report_csv(const OperationReport& report) {
  const std::string& currency = report.operation.currency();
  std::string csv = std::string(kCsvBeginning) + csv_row({"Year", "Item", "Amount", "Currency"});
  for (const OperationFigure& one : report.figures())
    csv += csv_row({ledger::year_key(report.year.from), operation_word(Language::kEnglish, one.item),
                    one.is_ppm ? report.figure_text(one) : ledger::format_amount(one.value, currency),
                    one.is_ppm ? "" : currency});
  return csv;
}

}  // namespace

ProvenContent proven_content(const OperationReport& report, Language language) {
  return {operation_report_json(report), operation_report_text(report, language),
          operation_report_csv(report)};
}

boost::json::object operation_values(const OperationReport& report, Language language) {
  boost::json::array resources, products, figures;
  for (const std::string& id : report.resources) resources.push_back(named(id, report.names));
  for (const auto& [id, operated] : report.products)
    products.emplace_back(named(id, report.names)).as_object()["cap"] = price_cap_text(operated, language);
  for (const OperationFigure& one : report.figures())
    figures.push_back({{"item", operation_word(language, one.item)},
                       {"figure", report.figure_text(one)},
                       {"total", one.item == "income" || one.item == "revenue_cap"}});
  boost::json::object labels;
  for (const char* name : {"department", "operator", "first_day", "last_day", "resources", "products",
                           "figures", "none", "proven", "unproven"})
    labels[name] = operation_word(language, name);
  return {{"label", std::move(labels)},
          {"operation", report.id},
          {"year", ledger::year_key(report.year.from)},
          {"department", named(report.operation.department(), report.names)},
          {"operator", named(report.operation.operator_(), report.names)},
          {"first", ledger::day_key(report.operation.from_s())},
          {"last", report.last_day()},
          {"resources", std::move(resources)},
          {"products", std::move(products)},
          {"figures", std::move(figures)},
          {"conclusion", operation_word(language, report.conclusion())}};
}

}  // namespace circula::cli
