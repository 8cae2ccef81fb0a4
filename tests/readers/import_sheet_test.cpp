// Reading files and cells for an import. tests/e2e/imports.py covers the stages.
#include "readers/imports/import_sheet.h"

#include <gtest/gtest.h>

#include <boost/algorithm/string/join.hpp>
#include <boost/json.hpp>

#include "client/text/web_files.h"
#include "node/api/simplified_chinese.h"
#include "node/imports/cell_text.h"
#include "node/imports/cell_value.h"
#include "readers/tables/layout.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli::importing {
namespace {

const imports::Kind& import_kind(std::string_view name) { return *imports::definition().find(name); }

// Each row's checked value in one column, or its first problem; or the file's error.
std::string column_of(std::string_view kind, const std::string& column, std::string_view file,
                      const SheetOptions& options = {}) {
  auto sheet = read_sheet(import_kind(kind), file, options);
  if (!sheet) return sheet.error().detail.text();
  const imports::CodeLabels labels;
  const imports::PlanRequest request{import_kind(kind), labels, {}, "", 0, "zh"};
  std::string text;
  for (InputRow& row : sheet->rows) {
    imports::RowPlan plan;
    plan.problems = row.problems;
    const auto value = imports::cell_value(request, 3, *request.kind.find(column), row.cells[column], plan);
    text += (text.empty() ? "" : " ") +
            (plan.problems.empty() ? boost::json::serialize(value) : plan.problems.front().problem);
  }
  return text;
}

TEST(ImportSheet, templates_map_every_column) {
  for (const imports::Kind& kind : imports::definition().kinds) {
    for (const bool in_chinese : {false, true}) {
      const auto sheet = read_sheet(kind, template_text(kind, in_chinese), {}).value();
      EXPECT_EQ(std::ssize(sheet.headings),
                std::ranges::count(kind.columns, true, &imports::Column::is_in_template))
          << kind.name;
      EXPECT_TRUE(sheet.ignored.empty()) << kind.name;
      EXPECT_TRUE(sheet.rows.at(0).problems.empty()) << kind.name;
    }
  }
}

TEST(ImportSheet, each_heading_belongs_to_one_column) {
  for (const imports::Kind& kind : imports::definition().kinds) {
    for (const imports::Column& column : kind.columns) {
      for (const std::string& heading : column.headings) {
        // A heading such as "Member" can have codes or names.
        const bool is_shared = heading != "category" && kind.find(heading + "_name") != nullptr;
        EXPECT_EQ(read_sheet(kind, heading + "\nx", {}).value().headings.size(), is_shared ? 2U : 1U)
            << heading;
      }
    }
  }
}

TEST(ImportSheet, reconcile_knows_the_headings_of_deposits) {
  for (const imports::Column& column : import_kind("deposits").columns) {
    for (const std::string& heading : column.roles.empty() ? std::vector<std::string>() : column.headings)
      EXPECT_EQ(std::ranges::count(column.roles, tables::heading_role(heading)), 1) << heading;
  }
}

TEST(ImportSheet, the_vocabulary_has_every_traditional_form_of_its_characters) {
  ASSERT_TRUE(node::api::check_chinese_dictionaries());
  auto vocabulary = boost::json::parse(web_file("reconciliation/vocabulary.json").value()).as_object();
  vocabulary.erase("scripts");
  std::string words = boost::json::serialize(vocabulary);
  for (const imports::Column& column : import_kind("deposits").columns)
    words += boost::join(column.headings, " ");
  const auto utf8 = [](char32_t point) {
    return std::string{static_cast<char>(0xE0 | point >> 12), static_cast<char>(0x80 | (point >> 6 & 0x3F)),
                       static_cast<char>(0x80 | (point & 0x3F))};
  };
  for (char32_t point = U'一'; point <= U'鿿'; ++point) {
    const char32_t simple = node::api::simplified_character(point);
    if (simple == point || simple > 0xFFFF || words.find(utf8(simple)) == std::string::npos) continue;
    EXPECT_EQ(tables::simplified(utf8(point)), tables::simplified(utf8(simple)));
  }
  EXPECT_EQ(tables::simplified(words), words);
}

// Released versions ignored these headings.
TEST(ImportSheet, a_loose_heading_neither_refuses_a_file_nor_changes_its_owner) {
  const auto reads = [](const char* file) {
    return read_sheet(import_kind("products"), file, {}).value().headings.size();
  };
  EXPECT_EQ(reads("Title,Supplier\na,Acme"), 2U);
  for (const char* file : {"Title,Supplier,Supplier\na,Acme,b", "Title,供应商\na,甲（91350211M000100Y46）",
                           "Title,Overview\na,b"})
    EXPECT_EQ(reads(file), 1U) << file;
}

TEST(ImportSheet, saved_answers_survive_a_further_column_but_not_a_missing_one) {
  SheetOptions options;
  options.layouts = {{{"Ref", "Amount", "Code"}, {{"Code", {{"0", true}, {"E", false}}}}}};
  EXPECT_EQ(column_of("deposits", "amount", "Code,Memo,Ref,Amount\n0,x,a,1\nE,x,b,2", options), R"("1.00")");
  EXPECT_TRUE(column_of("deposits", "amount", "Code,Ref,Credit\n0,a,1\nE,b,2", options)
                  .starts_with(R"(the column "Code" may be a status)"));
}

TEST(ImportSheet, formats_agree) {
  for (const std::string_view file :
       {"Code,Name\n1,道路", "\xEF\xBB\xBF目录\r\n\r\n目录代码*;名称（必填）;\r\n1; 道路\u200B ;\r\n;;\r\n",
        "Code\tName\n1\t\xB5\xC0\xC2\xB7\nCode\tName\n",
        R"({"id": 1, "name": {"en": "Roads", "zh-CN": "道路"}})",
        R"({"title": "All", "dataset": [{"title": "道路"}, {"@type": "Dataset", "listing": "x"}]})",
        R"({"@graph": [{"@type": "dcat:Catalog"}, {"@type": ["dcat:Dataset"], "dct:title": [
               {"@language": "en", "@value": "Roads"}, {"@language": "zh", "@value": "道路"}]}]})"})
    EXPECT_EQ(column_of("catalogue", "name", file), R"("道路")") << file;
}

TEST(ImportSheet, the_label_of_a_blank_node_is_not_a_value) {
  EXPECT_EQ(column_of("catalogue", "coverage", R"({"spatial": {"@id": "urn:port"}})"), R"("urn:port")");
  EXPECT_EQ(column_of("catalogue", "coverage", R"({"spatial": {"@id": "_:b1"}})"), "structure");
}

TEST(ImportSheet, oversized_cells_are_bounded_before_they_are_read) {
  const auto value_of = [](const std::string& column, const std::string& cell) {
    return column_of("products", column, boost::json::serialize(boost::json::object{{column, cell}}));
  };
  const std::string spaces(128 << 10, ' ');
  EXPECT_EQ(value_of("purposes", "research" + spaces.substr(8)), R"(["research"])");
  EXPECT_EQ(value_of("purposes", "research" + spaces), "too_long");
  EXPECT_EQ(value_of("title", "Roads" + spaces + "unread"), "too_long");
  std::string marks = "a";
  while (marks.size() < 500'000) marks += "\u0301\u0316";
  EXPECT_EQ(value_of("title", marks), "too_long");
}

TEST(ImportSheet, unreadable_files_name_the_cause) {
  const std::map<std::string, std::string> causes{{"", "empty"},
                                                  {"%PDF-1.7", "unsupported"},
                                                  {"Code,Name\n", "no rows"},
                                                  {"a,b\n1,2", "--column"},
                                                  {"Name,Name\n1,2", "name=#NUMBER"},
                                                  {"Code,Name\n1,\"a\n", "quotation mark"},
                                                  {"{}\n\n{", "line 3"},
                                                  {"// note\n{}", "JSON"},
                                                  {"Code,Name\n1,\"a\n2,b\n3,\"c\"", "quotation mark"},
                                                  {"[1]", "JSON object"},
                                                  {"Code,Name\n1,a,b", "extra_cells"}};
  for (const auto& [file, cause] : causes)
    EXPECT_NE(column_of("catalogue", "name", file).find(cause), std::string::npos) << file;
}

TEST(ImportSheet, quoted_prose_spans_lines) {
  EXPECT_EQ(column_of("catalogue", "summary", "Code,Summary\n1,\"\"\"A\"\"\nb, c, d\""),
            "\"\\\"A\\\" b, c, d\"");
}

TEST(ImportSheet, options_choose_columns_and_fill_empty_cells) {
  EXPECT_EQ(column_of("catalogue", "name", "Name,Name\na,b\nc,", {{}, {{"name", "#2"}}, {{"name", "d"}}}),
            R"("b" "d")");
  EXPECT_EQ(column_of("catalogue", "name", "Code,Name\n1,a", {{}, {{"name", ""}}}), "null");
}

TEST(ImportSheet, ambiguous_values_are_not_guessed) {
  EXPECT_EQ(column_of("deposits", "amount", "Ref;Amount\na;1.200\nb;7,50"), R"("1200.00" "7.50")");
  EXPECT_EQ(column_of("deposits", "amount", "Ref;Amount\na;1.200"), "amount");
  EXPECT_EQ(column_of("deposits", "value_date", "Ref,Date\na,01/02/2026"), "date");
  EXPECT_EQ(column_of("deposits", "reference", "Ref\n2.02605E+17"), "rounded");
  EXPECT_EQ(column_of("products", "fee", "Fee\n2.5%\n0.02\n100%"), "25000 percent percent");
  EXPECT_EQ(column_of("assets", "rows", "Title;Rows\na;1,234,567\nb;1.000\nc;1,5"), "1234567 number number");
}

TEST(ImportSheet, lists_choices_and_links) {
  EXPECT_EQ(column_of("catalogue", "data_items", "Fields\n甲、乙（丙、丁）、甲\n甲、乙；丙"),
            R"(["甲","乙（丙、丁）"] ["甲、乙","丙"])");
  EXPECT_EQ(column_of("catalogue", "data_items", R"({"fields": ["a; b"]})"), R"(["a; b"])");
  EXPECT_EQ(column_of("catalogue", "update_frequency",
                      "Frequency\n每年\nR/P1W\nhttp://example.org/frequency/DAILY\noften"),
            R"("yearly" "weekly" "daily" choice)");
  EXPECT_EQ(column_of("catalogue", "landing_page", "URL\nhttp://example.org/路\nexample"),
            R"("http://example.org/%E8%B7%AF" link)");
}

TEST(ImportSheet, fixes_keep_the_rest_of_a_text) {
  EXPECT_EQ(imports::shortened("道路车速", 11), "道路…");
  EXPECT_EQ(imports::shortened("道路车速", 12), "道路车速");
  std::string text = "证件11010519491231002X，电话138-0013-8000，a.b@mail.example. 2026";
  EXPECT_EQ(imports::redact(text, ledger::kNewestRules).first, "11010519491231002X");
  EXPECT_EQ(text, "证件***，电话***，***. 2026");
}

}  // namespace
}  // namespace circula::cli::importing
