// How the planner changes, approximates and refuses single cells, and how catalogues in JSON supply them.
#include <gtest/gtest.h>

#include <boost/json.hpp>

#include "node/imports/api_address.h"
#include "node/imports/cell_text.h"
#include "node/imports/cell_value.h"
#include "node/imports/lost_digits.h"
#include "readers/imports/import_sheet.h"
#include "tests/ledger/scratch_directory.h"
#include "tests/paths.h"

namespace circula::cli::importing {
namespace {

namespace json = boost::json;

// The value, followed by "~change" for each change and "!cause" for each problem.
std::string cell_outcome(std::string_view kind, std::string_view column, const json::value& cell,
                         const std::vector<std::string>& fixes = {}) {
  const imports::CodeLabels labels;
  const imports::PlanRequest request{*imports::definition().find(kind), labels, {}, "", 0, "zh", fixes};
  imports::RowPlan plan;
  const json::value value = imports::cell_value(request, 3, *request.kind.find(column), cell, plan);
  std::string text = value.is_string() ? std::string(value.get_string()) : json::serialize(value);
  const json::value words = json::parse(imports::kWordsJson);
  const auto add = [&](const imports::Problem& one, std::string_view table, std::string_view mark) {
    const std::string& name = one.cause.empty() ? one.problem : one.cause;
    EXPECT_TRUE(words.at(table).as_object().contains(name)) << name;
    text.append(mark).append(name);
  };
  for (const imports::Problem& change : plan.fixed) add(change, "changes", " ~");
  for (const imports::Problem& problem : plan.problems) add(problem, "problems", " !");
  return text;
}

using Outcomes = std::vector<std::pair<std::string, std::string>>;

void expect_outcomes(std::string_view kind, std::string_view column, const Outcomes& outcomes,
                     const std::vector<std::string>& fixes = {}) {
  for (const auto& [cell, outcome] : outcomes)
    EXPECT_EQ(cell_outcome(kind, column, json::value(cell), fixes), outcome) << cell;
}

TEST(CellChanges, every_change_to_a_text_is_reported) {
  expect_outcomes("catalogue", "summary",
                  {{" a b\n", "a b"},
                   {"a\r\n\r\n- b", "a - b ~line_breaks"},
                   {"a\u2028b", "a b ~line_breaks"},
                   {"a  b", "a b ~spaces"},
                   {"道\u3000路", "道 路 ~spaces"},
                   {"a\tb\u200B\x01", "a b ~invisible ~spaces"},
                   {"e\u0301", "\u00E9 ~composed"}});
  expect_outcomes("catalogue", "keywords",
                  {{"a\nb", R"(["a","b"])"}, {"a;b  c;a", R"(["a","b c"] ~spaces ~repeated)"}});
  expect_outcomes("deposits", "reference", {{"T-17", "T-17"}, {"ｔ – 17", "T-17 ~normalised"}});
  expect_outcomes("products", "category", {{"Ports", "ports ~normalised"}});
  expect_outcomes(
      "assets", "industry",
      {{"A0131", "A0131"}, {"0131", "0131"}, {"\u0600", " ~normalised"}, {"131", "131 ~no_section"}});
  expect_outcomes("catalogue", "modes", {{"库表", R"(["file"] ~approximated)"}});
  EXPECT_EQ(
      cell_outcome("catalogue", "landing_page", json::array{"https://a.example/路", "https://b.example"}),
      "https://a.example/%E8%B7%AF ~first_value ~encoded");
  EXPECT_EQ(cell_outcome("catalogue", "format", json::array{"CSV", "XML", "CSV"}), "CSV; XML");
}

TEST(CellChanges, only_chinese_text_gets_the_size_of_its_characters) {
  const std::string latin(300, 'x');
  EXPECT_TRUE(cell_outcome("catalogue", "name", json::value(latin + "é")).ends_with(" !too_long"));
  EXPECT_TRUE(cell_outcome("catalogue", "name", json::value(latin + "路")).ends_with(" !too_long_chinese"));
  EXPECT_TRUE(
      cell_outcome("catalogue", "name", json::value(latin + "路"), {"shorten"}).ends_with(" ~too_long"));
}

TEST(CellChanges, redaction_leaves_no_broken_link) {
  expect_outcomes(
      "catalogue", "summary",
      {{"Ask [a@mail.example](mailto:a@mail.example).", "Ask ***. ~personal_data"},
       {"[Docs](https://a.example), [us](mailto:a@mail.example?subject=x)",
        "[Docs](https://a.example), us ~personal_data"},
       {"[Docs](https://a.example) (a@mail.example)", "[Docs](https://a.example) (***) ~personal_data"},
       {"[Call](tel:+86-13800138000)", "Call ~personal_data"},
       {R"(<a href="mailto:a@mail.example">a@mail.example</a>!)", "***! ~personal_data"},
       {"mailto:a@mail.example", "*** ~personal_data"}},
      {"redact"});
  std::string many;
  for (int count = 0; count < 40; ++count) many += "a@mail.example ";
  EXPECT_TRUE(cell_outcome("catalogue", "summary", json::value(many), {"redact"})
                  .ends_with("*** ~personal_data ~cut"));
}

TEST(CellChanges, frequencies_never_promise_more_updates) {
  expect_outcomes(
      "catalogue", "update_frequency",
      {{"R/P12M", "yearly"},
       {"R/P365D", "yearly"},
       {"R/2026-01-01/PT24H", "daily"},
       {"R/PT15M", "hourly ~approximated"},
       {"R/P0.33W", "weekly ~approximated"},
       {"R/P2W", "monthly ~approximated"},
       {"R/P6M", "yearly ~approximated"},
       {"每半年", "yearly ~approximated"},
       {"http://publications.europa.eu/resource/authority/frequency/ANNUAL_2", "yearly ~approximated"},
       {"R/P10Y", "irregular ~approximated"},
       {"unknown", "irregular ~approximated"},
       {"R/P", "null !choice"},
       {"R/P1X", "null !choice"},
       {"-", "null !choice"}});
  expect_outcomes("assets", "update",
                  {{"按月", "month"}, {"hourly", "day ~approximated"}, {"每年", "once ~approximated"}});
  expect_outcomes("assets", "form", {{"R/P6M", "null !choice"}});
  EXPECT_EQ(
      cell_outcome("catalogue", "update_frequency", json::object{{"@id", "http://purl.org/cld/freq/daily"}}),
      "daily");
}

TEST(CellChanges, links_name_their_fault_and_are_repaired) {
  const std::vector<std::array<std::string, 3>> links{
      {"https://a.example/{id} 100%", "link_character", "https://a.example/%7Bid%7D%20100%25 ~link"},
      {"HTTPS://A.example/Path", "link_scheme", "https://a.example/Path ~link"},
      {"http://a.example", "link_scheme", "https://a.example ~link"},
      {"www.a.example/?u=http://b", "link_scheme", "https://www.a.example/?u=http://b ~link"},
      {"terms.pdf", "link_scheme", "null ~link_omitted"},
      {"https://10.0.0.7/", "link_host", "null ~link_omitted"},
      {"https://a.example/?to=a@mail.example", "link_personal_data", "null ~link_omitted"},
      {"https://a.example/" + std::string(500, 'x'), "link_size", "null ~link_omitted"}};
  for (const auto& [link, cause, repaired] : links) {
    expect_outcomes("products", "terms_url", {{link, "null !" + cause}});
    expect_outcomes("products", "terms_url", {{link, repaired}}, {"links"});
  }
  expect_outcomes("catalogue", "landing_page", {{"http://A.example", "http://a.example ~link"}}, {"links"});
}

TEST(CellChanges, a_code_is_found_beside_a_name) {
  const std::string code = "91350211M000100Y46";
  expect_outcomes("deposits", "member",
                  {{"示例物流（" + code + "）", code},
                   {code + " or 91350100M000100Y43", "null !organisation"},
                   {"913502110001002000", "null !rounded"}});
  EXPECT_EQ(cell_outcome("catalogue", "owner", json::object{{"name", "Example"}, {"identifier", code}}),
            code);
}

TEST(CellChanges, rounding_shows_in_the_digits_after_the_fifteenth) {
  for (const std::string_view number : {"1234567890123450", "00123456789012345000"})
    EXPECT_TRUE(imports::may_be_rounded(number)) << number;
  for (const std::string_view number : {"123456789012000", "000123456789012000", "123456789012345100",
                                        "T1234567890123450", "0000000000000000"})
    EXPECT_FALSE(imports::may_be_rounded(number)) << number;
  expect_outcomes("deposits", "reference", {{"2.02603E17", "null !rounded"}, {"20260309E17", "20260309E17"}});
}

TEST(CellChanges, api_addresses_match_the_vectors) {
  const json::value vectors =
      json::parse(ledger::test::read_text(paths::source("tests/vectors/api_addresses.json")));
  for (const json::value& one : vectors.as_array()) {
    const auto normal = imports::normal_api_address(one.at(0).as_string());
    EXPECT_EQ(normal ? json::value(*normal) : json::value(), one.at(1)) << one.at(0);
  }
  expect_outcomes("assets", "content",
                  {{"https://a:b@api.example.com", "null !address"}, {"roads.csv", "null !digest"}});
}

// The cells of all rows, or the file's error.
std::string catalogue_cells(const std::string& file) {
  const auto sheet = read_sheet(*imports::definition().find("catalogue"), file, {});
  if (!sheet) return sheet.error().detail.text();
  std::string text;
  for (const InputRow& row : sheet->rows) text += json::serialize(row.cells);
  return text;
}

TEST(JsonCatalogues, ckan_supplies_titles_notes_and_resources) {
  const std::string dataset =
      R"({"id":"1","name":"rivers","title":"Rivers","notes":"Hourly","resources":[{"format":"CSV"}]})";
  const std::string cells = R"({"code":"1","format":["CSV"],"name":"Rivers","summary":"Hourly"})";
  const std::string search = R"({"success":true,"result":{"count":1,"results":[)" + dataset + "]}}";
  for (const std::string& file : {dataset, search, R"({"success":true,"result":)" + dataset + "}"})
    EXPECT_EQ(catalogue_cells(file), cells) << file;
  EXPECT_EQ(catalogue_cells(search + "\n" + search), cells + cells);
  EXPECT_NE(catalogue_cells(R"({"success":true,"result":["rivers"]})").find("package_search"),
            std::string::npos);
  EXPECT_NE(catalogue_cells(R"({"success":false,"error":{}})").find("error from CKAN"), std::string::npos);
  EXPECT_NE(catalogue_cells("```json\n{}\n```").find("Markdown"), std::string::npos);
  // Elsewhere, notes are often internal.
  EXPECT_EQ(catalogue_cells("Name,Notes\nRivers,Do not publish"), R"({"name":"Rivers"})");
}

TEST(JsonCatalogues, rows_that_are_left_out_are_reported) {
  const auto notes = [](const std::string& file) {
    const auto sheet = read_sheet(*imports::definition().find("catalogue"), file, {}).value();
    EXPECT_EQ(sheet.rows.size(), 1U);
    return tables::reading_text(sheet.reading);
  };
  EXPECT_EQ(
      notes(R"({"success":true,"result":{"count":250,"results":[{"name":"a","title":"A","private":true},
                      {"name":"b","title":"B","private":false,"state":"active"},{"name":"c","title":"C","state":"deleted"}]}})"),
      "The file contains only part of CKAN's 250 datasets. Add the other pages, one response per line.\n"
      "Skipped (private, draft or deleted in CKAN): row 1, 3\n");
  EXPECT_EQ(notes(R"({"dataset":[{"title":"A"},{"@type":"dcat:Dataset","title":"B","listing":"ls-1"}]})"),
            "Skipped (listed product): row 2\n");
}

TEST(JsonCatalogues, nodes_that_only_type_a_value_are_not_rows) {
  const std::string typed = R"({"@id":"urn:daily","@type":"dct:Frequency"})",
                    dataset = R"({"@type":"dcat:Dataset","title":"Roads"})";
  for (const std::string& file :
       {"[" + typed + "," + dataset + "]", typed + "\n" + dataset,
        R"({"dataset":[)" + dataset + R"(],"@included":[)" + typed + "]}",
        R"({"@graph":[)" + typed + R"(,{"@type":"dcat:Catalog","dataset":)" + dataset + "}]}"})
    EXPECT_EQ(catalogue_cells(file), R"({"name":"Roads"})") << file;
}

}  // namespace
}  // namespace circula::cli::importing
