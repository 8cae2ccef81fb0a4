#include "cli/proofs/asset_report_content.h"

#include "cli/display/known_names.h"
#include "cli/statements/statement_csv.h"
#include "client/text/amount.h"
#include "client/text/columns.h"
#include "client/text/date_text.h"
#include "client/text/document_text.h"
#include "client/text/end_text.h"
#include "client/text/language.h"
#include "client/text/terms.h"
#include "ledger/values/currency.h"

namespace circula::cli {
namespace {

boost::json::array asset_lines_json(const std::vector<AssetLine>& lines, const KnownNames& names) {
  boost::json::array list;
  for (const AssetLine& line : lines) {
    boost::json::object row{{"item", line.item}};
    if (!line.right.empty()) row.insert({{"right", line.right}, {"ppm", line.ppm}});
    if (!line.party.empty())
      row.insert({{"party", line.party},
                  {"party_name", names.recorded(line.party)},
                  {"first_day", line.first_day},
                  {"last_day", line.last_day}});
    if (!line.reference.empty()) row["reference"] = line.reference;
    if (!line.currency.empty())
      row.insert({{"amount_minor", std::to_string(line.amount_minor)}, {"currency", line.currency}});
    list.push_back(std::move(row));
  }
  return list;
}

boost::json::object asset_report_json(const AssetReport& report) {
  boost::json::array titles;
  for (const ReportedTitle& title : report.titles)
    titles.push_back({{"id", title.id},
                      {"name", report.names.recorded(title.id)},
                      {"certificate", title.certificate},
                      {"last_day", title.last_day},
                      {"lines", asset_lines_json(title.lines, report.names)}});
  return {{"holder", report.holder},
          {"holder_name", report.names.recorded(report.holder)},
          {"year", ledger::year_key(report.year.from)},
          {"as_of", asset_report_date(report)},
          {"provisional", report.is_provisional()},
          {"proven_ms", std::to_string(report.proven_ms)},
          {"titles", std::move(titles)},
          {"totals", asset_lines_json(report.totals, report.names)}};
}

std::string asset_lines_text(const std::vector<AssetLine>& lines, const KnownNames& names,
                             std::size_t indent) {
  std::vector<std::vector<std::string>> rows;
  for (const AssetLine& line : lines) {
    std::vector<std::string> parts;
    if (!line.currency.empty()) parts.push_back(amount_text(line.amount_minor, line.currency));
    if (!line.right.empty()) parts.push_back(right_heading(line.right.front()) + " " + share_text(line.ppm));
    if (!line.party.empty())
      parts.push_back(tr("{} to {}", date_text(line.first_day), date_text(line.last_day)));
    if (!line.reference.empty()) parts.push_back(short_id(line.reference));
    rows.push_back({word(output_language(), "asset_items", line.item), enumerated(parts)});
    if (!line.party.empty()) rows.push_back({"", names.described(line.party)});
  }
  return aligned_rows(rows, indent);
}

std::string asset_report_text(const AssetReport& report) {
  const auto note = [](std::string_view name) { return word(output_language(), "asset_notes", name) + "\n"; };
  std::string text = tr("Data assets of {}, as of {}\n", report.names.described(report.holder),
                        date_text(asset_report_date(report)));
  if (report.is_provisional()) text += note("provisional");
  if (report.titles.empty()) text += "\n" + tr("The node reported no titles (unverified).\n");
  for (const ReportedTitle& title : report.titles)
    text += "\n" + report.names.described(title.id) + "\n" +
            tr("  Certificate {}, valid through {}\n", title.certificate, date_text(title.last_day)) +
            asset_lines_text(title.lines, report.names, 2);
  return text + "\n" + asset_lines_text(report.totals, report.names, 0) + "\n" + note("valuation") +
         note("income") +
         tr("Ledger time of the oldest proof: {}\n", date_text(minute_text(report.proven_ms)));
}

// Values, debts and income have separate columns, so that each column can be summed.
std::string asset_csv_row(const AssetReport& report, const ReportedTitle& title, const AssetLine& line) {
  const NameOf name_of = [&report](const std::string& id) { return report.names.recorded(id); };
  const auto amount = [&line](std::string_view item) {
    return line.item.ends_with(item) && !line.currency.empty()
               ? ledger::format_amount(line.amount_minor, line.currency)
               : "";
  };
  return csv_row({ledger::day_key(report.moment()), name_and_id(name_of, title.id), title.certificate,
                  title.last_day, word(Language::kEnglish, "asset_items", line.item), line.right,
                  line.right.empty() ? "" : share_text(line.ppm), name_and_id(name_of, line.party),
                  line.reference, line.first_day, line.last_day, amount("valuation"), amount("pledge"),
                  amount("income"), line.currency});
}

std::string asset_report_csv(const AssetReport& report) {
  std::string csv = std::string(kCsvBeginning) +
                    csv_row({"As of", "Title", "Certificate", "Valid through", "Item", "Right", "Share",
                             "Counterparty", "Reference", "First day", "Last day",
                             "Appraised value (not book value)", "Secured debt", "Income", "Currency"});
  for (const ReportedTitle& title : report.titles) {
    for (const AssetLine& line : title.lines) csv += asset_csv_row(report, title, line);
  }
  for (const AssetLine& line : report.totals) {
    if (line.item == "other_income") csv += asset_csv_row(report, {}, line);
  }
  return csv;
}

}  // namespace

ProvenContent proven_content(const AssetReport& report) {
  return {asset_report_json(report), asset_report_text(report), asset_report_csv(report)};
}

std::string asset_report_date(const AssetReport& report) {
  return report.is_provisional() ? minute_text(report.proven_ms) : end_instant_text(report.year.to);
}

}  // namespace circula::cli
