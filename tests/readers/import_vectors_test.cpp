// Runs tests/vectors/tables, as web/tests/import_vectors.test.ts does for the web UI.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <sstream>

#include "client/files/local_file.h"
#include "readers/imports/import_sheet.h"
#include "readers/tables/sheet.h"
#include "tests/paths.h"

namespace circula::cli::importing {
namespace {

struct ImportVector {
  std::string name, import, bytes, expected, error, undecided;
  SheetOptions options;
};

std::string table_fixture(const std::string& name) {
  return read_text(paths::source("tests/vectors/tables/" + name)).value();
}

std::pair<std::string, std::string> split_once(const std::string& text, char separator) {
  const std::size_t at = std::min(text.find(separator), text.size());
  return {text.substr(0, at), text.substr(std::min(at + 1, text.size()))};
}

std::vector<ImportVector> import_vectors() {
  std::vector<ImportVector> all;
  std::istringstream lines(table_fixture("imports.txt"));
  std::string import;
  for (std::string line; std::getline(lines, line);) {
    const auto [key, rest] = split_once(line, ' ');
    if (key == "case") all.emplace_back().name = rest;
    ImportVector& one = all.back();
    if (key == "import") import = rest;
    one.import = import;
    if (key == "|") one.bytes += rest + "\n";
    if (key == "file") {
      one.bytes = table_fixture(split_once(rest, ' ').first);
      one.options.table.sheet = split_once(rest, ' ').second;
    }
    if (key == "set") one.options.defaults.insert(split_once(rest, '='));
    if (key == "column") one.options.table.columns.insert(split_once(rest, '='));
    if (key == "meaning") one.options.table.meanings.insert(split_once(rest, '='));
    if (key == "skip") one.options.table.skip_rows.insert(std::stoul(rest));
    if (key == "hidden") one.options.table.hidden_rows = rest;
    if (key == "ask") one.options.can_ask = true;
    if (key == "answer") {
      const auto [heading, answer] = split_once(rest, '=');
      const auto [value, is_deposit] = split_once(answer, '=');
      one.options.layouts.resize(1);
      auto& answers = one.options.layouts[0].answers[heading];
      if (!is_deposit.empty()) answers[value] = is_deposit == "yes";
    }
    if (key == ">") one.expected += rest + "\n";
    if (key == "!") one.error = rest;
    if (key == "?") one.undecided = rest;
  }
  return all;
}

std::string row_text(const InputRow& row, const std::string& columns) {
  std::string text = std::to_string(row.number);
  if (!row.problems.empty()) {
    const imports::Problem& first = row.problems.front();
    return text + " ! " + first.problem + ": " + first.detail.substr(0, first.detail.find(". "));
  }
  std::istringstream names(columns);
  for (std::string name; names >> name;) {
    const auto* cell = row.cells.if_contains(name);
    if (cell == nullptr || cell->is_null()) {
      text += " -";
    } else {
      text += " " + (cell->is_string() ? std::string(cell->get_string()) : boost::json::serialize(*cell));
    }
  }
  return text;
}

std::string review_text(const LayoutReview& review) {
  if (review.question) return "Asks about " + review.question->heading + "\n";
  std::string text;
  for (const auto& [heading, answers] : review.layout.answers) {
    text += "Saves " + heading;
    for (const auto& [value, is_deposit] : answers) text += " " + value + (is_deposit ? "=yes" : "=no");
    text += "\n";
  }
  return text;
}

TEST(ImportSheet, passes_the_shared_vectors) {
  const auto vectors = import_vectors();
  ASSERT_GT(vectors.size(), 50U);
  for (const ImportVector& vector : vectors) {
    SCOPED_TRACE(vector.name);
    const auto [kind, columns] = split_once(vector.import, ' ');
    const auto sheet = read_sheet(*imports::definition().find(kind), vector.bytes, vector.options);
    std::string result = sheet ? "" : sheet.error().detail.text();
    if (!vector.undecided.empty()) {
      EXPECT_NE(result.find("--column " + vector.undecided + "="), std::string::npos) << result;
    } else if (!vector.error.empty()) {
      EXPECT_EQ(result.substr(0, vector.error.size()), vector.error) << result;
    } else {
      for (std::size_t at = 0; sheet && at < sheet->rows.size(); ++at)
        result += row_text(sheet->rows[at], columns) + "\n";
      if (sheet) result += tables::reading_text(sheet->reading);
      if (sheet && vector.options.can_ask) result += review_text(sheet->review);
      EXPECT_EQ(result, vector.expected);
    }
  }
}

TEST(VisibleSheets, a_reader_without_options_sees_only_what_is_displayed) {
  const auto visible = tables::read_sheets(table_fixture("deposits.xlsx")).value();
  ASSERT_EQ(visible.size(), 1U);
  EXPECT_EQ(visible[0].rows.at(5).at(2).text, "2026-05-04");  // merged
  EXPECT_STREQ(visible[0].fault.value().what(),
               "these rows are hidden or filtered out: 4. Unhide or delete them.");
  const auto sheets = tables::read_sheets(table_fixture("sheets.xlsx")).value();
  EXPECT_EQ(std::ranges::find(sheets, "hidden amounts", &tables::Sheet::sheet)->rows.at(1).at(2).text, "");
}

}  // namespace
}  // namespace circula::cli::importing
