#include "cli/reports/market_figures.h"

#include <algorithm>
#include <boost/json.hpp>

#include "client/text/amount.h"
#include "client/text/columns.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "client/text/terms.h"
#include "crypto/try.h"

namespace circula::cli {
namespace {

// GB/T 2260
constexpr std::pair<std::string_view, const char*> kProvinceNames[] = {
    {"11", "Beijing"},        {"12", "Tianjin"},   {"13", "Hebei"},     {"14", "Shanxi"},
    {"15", "Inner Mongolia"}, {"21", "Liaoning"},  {"22", "Jilin"},     {"23", "Heilongjiang"},
    {"31", "Shanghai"},       {"32", "Jiangsu"},   {"33", "Zhejiang"},  {"34", "Anhui"},
    {"35", "Fujian"},         {"36", "Jiangxi"},   {"37", "Shandong"},  {"41", "Henan"},
    {"42", "Hubei"},          {"43", "Hunan"},     {"44", "Guangdong"}, {"45", "Guangxi"},
    {"46", "Hainan"},         {"50", "Chongqing"}, {"51", "Sichuan"},   {"52", "Guizhou"},
    {"53", "Yunnan"},         {"54", "Xizang"},    {"61", "Shaanxi"},   {"62", "Gansu"},
    {"63", "Qinghai"},        {"64", "Ningxia"},   {"65", "Xinjiang"},  {"71", "Taiwan"},
    {"81", "Hong Kong"},      {"82", "Macao"}};

std::string province_text(std::string_view code) {
  for (const auto& [known, name] : kProvinceNames) {
    if (known == code) return translated(name);
  }
  return std::string(code);
}

Result<std::string> currency_totals_text(const boost::json::object& report, std::string_view key) {
  if (!report.contains(key) || !report.at(key).is_object()) return malformed_field(code_text(key));
  std::vector<std::string> items;
  for (const auto& row : object_at(report, key)) {
    const auto minor = amount_at(object_at(report, key), row.key());
    if (!minor) return malformed_field(code_text(key));
    items.push_back(amount_text(*minor, std::string(row.key())));
  }
  return items.empty() ? term_text("none") : enumerated(items);
}

std::string market_section(const std::string& heading, std::vector<std::vector<std::string>> rows) {
  right_align_column(rows, 1);
  return "\n" + heading + "\n" + (rows.empty() ? "  " + term_text("none") + "\n" : aligned_rows(rows));
}

template <class Label>
std::string counts_section(const std::string& heading, const boost::json::object& counts,
                           const Label& label) {
  std::vector<std::vector<std::string>> rows;
  rows.reserve(counts.size());
  for (const auto& row : counts)
    rows.push_back({label(row.key()), std::to_string(number_at(counts, row.key()))});
  return market_section(heading, std::move(rows));
}

std::string registrations_section(const boost::json::object& report) {
  std::uint64_t certified = 0, dormant = 0;
  std::vector<std::string> idle;
  for (const auto& province : object_at(report, "provinces")) {
    const boost::json::object& assets = object_in(province.value());
    certified += number_at(assets, "certified");
    dormant += number_at(assets, "dormant");
    if (number_at(assets, "dormant") == number_at(assets, "certified"))
      idle.push_back(province_text(province.key()));
  }
  return market_section(tr("Registrations"), {{tr("Products"), std::to_string(number_at(report, "products"))},
                                              {tr("Certified assets"), std::to_string(certified)},
                                              {tr("  of which dormant"), std::to_string(dormant)}}) +
         (idle.empty() ? "" : tr("  Provinces with only dormant assets: {}\n", enumerated(idle)));
}

bool venue_has_funds(const boost::json::object& sums) {
  return std::ranges::any_of(sums, [&](const auto& sum) {
    return sum.key().ends_with("_minor") && text_at(sums, sum.key()) != "0";
  });
}

Result<std::string> venue_section(Names& names, const std::string& venue, const boost::json::object& sums) {
  const auto slash = venue.find('/');
  std::vector<std::vector<std::string>> rows{{tr("Available funds"), "available_minor"},
                                             {tr("Holds"), "held_minor"},
                                             {tr("Payouts in transit"), "transit_minor"},
                                             {tr("Owed in clearing"), "clearing_minor"},
                                             {tr("Guarantee fund"), "fund_minor"},
                                             {tr("Suspense"), "suspense_minor"},
                                             {tr("Total"), "claimed_minor"},
                                             {tr("Settlement bank balance"), "bank_minor"}};
  for (std::vector<std::string>& row : rows) {
    CIRCULA_TRY(const auto minor, amount_at(sums, row[1]));
    row[1] = amount_text(minor, venue.substr(slash + 1));
  }
  if (!venue_has_funds(sums)) return std::string();
  rows.back().push_back(sums.at("bank_minor") == sums.at("claimed_minor") ? "" : tr("DOES NOT ADD UP"));
  return market_section(tr("Funds at {}", names.display(venue.substr(0, slash))), std::move(rows));
}

}  // namespace

boost::json::object market_json(Names& names, boost::json::object report) {
  boost::json::object listed, venues = object_at(report, "venues");
  for (const auto& row : object_at(report, "listed")) listed[names.display(row.key())] = row.value();
  for (auto& row : venues) {
    if (auto* sums = row.value().if_object()) (*sums)["exchange"] = names.display(text_at(*sums, "exchange"));
  }
  report["listed"] = std::move(listed);
  report["venues"] = std::move(venues);
  return report;
}

Result<std::string> market_text(Names& names, const boost::json::object& report) {
  const auto term = [](const std::string& name) {
    std::string text = as_sentence(term_text(name));
    std::ranges::replace(text, '_', ' ');
    return text;
  };
  std::string text = counts_section(tr("Members by role"), object_at(report, "institutions"), term);
  text += registrations_section(report);
  text += counts_section(tr("Listings by exchange"), object_at(report, "listed"),
                         [&names](const std::string& oid) { return names.display(oid); });
  text += counts_section(tr("Contracts"), object_at(report, "contracts"), term);
  CIRCULA_TRY(const auto paid, currency_totals_text(report, "paid_minor"));
  CIRCULA_TRY(const auto reported, currency_totals_text(report, "reported_minor"));
  CIRCULA_TRY(const auto refunded, currency_totals_text(report, "refunded_minor"));
  text += market_section(tr("Trades"), {{tr("Number of sales"), std::to_string(number_at(report, "trades"))},
                                        {tr("Paid sales"), paid},
                                        {tr("Reported sales"), reported},
                                        {tr("Amount refunded"), refunded}});
  std::vector<std::vector<std::string>> income;
  const boost::json::value* by_role = report.if_contains("income_minor");
  if (by_role == nullptr || !by_role->is_object()) return malformed_field("income_minor");
  for (const auto& row : by_role->get_object()) {
    CIRCULA_TRY(const auto totals, currency_totals_text(by_role->get_object(), row.key()));
    income.push_back({term(row.key()), totals});
  }
  // The ledger keeps one total for each payee, which would add paid and reported amounts.
  if (reported == term_text("none"))
    text += market_section(tr("Income by role"), std::move(income));
  else
    text += tr("\nIncome by role includes reported sales, so it appears only with --json.\n");
  std::size_t omitted = 0;
  for (const auto& row : object_at(report, "venues")) {
    CIRCULA_TRY(const auto section, venue_section(names, row.key(), object_in(row.value())));
    text += section;
    if (section.empty()) ++omitted;
  }
  if (omitted > 0) text += tr("\nExchange accounts without funds: {} (see --json)\n", omitted);
  return text;
}

}  // namespace circula::cli
