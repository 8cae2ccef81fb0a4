#include "cli/documents/asset_sheet.h"

#include "cli/display/known_names.h"
#include "client/text/amount.h"
#include "client/text/document_text.h"

namespace circula::cli {
namespace {

boost::json::array asset_line_values(const std::vector<AssetLine>& lines, const KnownNames& names,
                                     Language language) {
  boost::json::array list;
  for (const AssetLine& line : lines) {
    boost::json::object values{{"item", word(language, "asset_items", line.item)}};
    if (!line.right.empty())
      values.insert({{"right", word(language, "rights", line.right)}, {"share", share_text(line.ppm)}});
    if (!line.party.empty())
      values.insert(
          {{"party", named(line.party, names)}, {"first", line.first_day}, {"last", line.last_day}});
    if (!line.reference.empty()) values["reference"] = line.reference;
    if (!line.currency.empty()) values["amount"] = amount_text(line.amount_minor, line.currency);
    list.push_back(std::move(values));
  }
  return list;
}

}  // namespace

Sheet asset_sheet(const AssetReport& report, Language language) {
  boost::json::array titles;
  for (const ReportedTitle& title : report.titles)
    titles.push_back({{"object", named(title.id, report.names)},
                      {"number", title.certificate},
                      {"until", title.last_day},
                      {"lines", asset_line_values(title.lines, report.names, language)}});
  boost::json::object values{{"owner", named(report.holder, report.names)},
                             {"year", ledger::year_key(report.year.from)},
                             {"open", report.is_provisional()},
                             {"proven_for", minute_text(report.proven_ms)},
                             {"has_titles", !report.titles.empty()},
                             {"titles", std::move(titles)},
                             {"totals", asset_line_values(report.totals, report.names, language)}};
  for (const char* note : {"provisional", "empty", "valuation", "income", "proven", "unproven"})
    values[note] = word(language, "asset_notes", note);
  return {"assets", std::move(values)};
}

}  // namespace circula::cli
