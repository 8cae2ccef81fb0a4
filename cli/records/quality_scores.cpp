#include "cli/records/quality_scores.h"

#include <algorithm>
#include <boost/json.hpp>
#include <charconv>
#include <cmath>

#include "client/text/typed_text.h"
#include "crypto/try.h"
#include "readers/tables/sheet.h"
#include "readers/tables/vocabulary.h"

namespace circula::cli {
namespace {

struct QualityDimension {
  std::string_view name, chinese;
};
// The indicators of GB/T 36344-2018.
constexpr QualityDimension kQualityDimensions[] = {{"conformance", "规范性"}, {"completeness", "完整性"},
                                                   {"accuracy", "准确性"},    {"consistency", "一致性"},
                                                   {"timeliness", "时效性"},  {"accessibility", "可访问性"}};
constexpr std::string_view kScoreHeadings[] = {"SCORE", "得分", "分数", "评分"};

struct ScoreCell {
  std::string_view dimension;
  std::size_t row = 0;
  std::string text;
  std::string heading;  // may end with the unit
};
using ScoreCells = std::vector<ScoreCell>;

// "SCOREPPM" for "Score (ppm)".
std::string score_label(std::string_view text) {
  std::string label = tables::word_key(text);
  std::erase_if(label, [](char c) { return c == '(' || c == ')'; });
  return label;
}

bool is_labelled(const std::string& label, std::string_view word) {
  if (!label.starts_with(word)) return false;
  const std::string unit = label.substr(word.size());
  return unit.empty() || unit == "%" || unit == "PPM";
}

// Empty if the cell names no dimension.
std::string_view dimension_in(const tables::Cell& cell) {
  const std::string label = score_label(cell.text);
  for (const QualityDimension& one : kQualityDimensions) {
    if (is_labelled(label, tables::word_key(one.name)) || is_labelled(label, one.chinese)) return one.name;
  }
  return {};
}

bool names_dimension(const tables::Cell& cell) { return !dimension_in(cell).empty(); }

bool is_score_heading(const tables::Cell& cell) {
  const std::string label = score_label(cell.text);
  return label == "PPM" ||
         std::ranges::any_of(kScoreHeadings, [&](std::string_view word) { return is_labelled(label, word); });
}

std::string score_text(const tables::Cell& cell) {
  return cell.format && cell.format->is_percent ? tables::formatted_text(cell, false) : cell.text;
}

// An unquoted decimal comma would otherwise truncate a score.
Result<void> check_score_columns(const tables::Row& row, std::size_t columns) {
  for (std::size_t column = columns; column < row.cells.size(); ++column) {
    if (!row.at(column).text.empty())
      return error(
          Code::E_FORMAT,
          UserMessage(
              "row {} has a value without a heading, {}; use decimal points, and label the scores \"score\"",
              row.number, tables::excerpt(row.at(column).text)));
  }
  return {};
}

// The first row contains the dimensions.
Result<ScoreCells> scores_by_column(std::span<const tables::Row> rows) {
  const tables::Row& headings = rows.front();
  if (rows.size() != 2)
    return error(Code::E_FORMAT,
                 UserMessage("row {} must be followed by exactly one row of scores", headings.number));
  CIRCULA_TRY(check_score_columns(rows[1], headings.cells.size()));
  ScoreCells scores;
  for (std::size_t column = 0; column < headings.cells.size(); ++column) {
    const tables::Cell& heading = headings.at(column);
    if (names_dimension(heading))
      scores.push_back({dimension_in(heading), rows[1].number, score_text(rows[1].at(column)), heading.text});
  }
  return scores;
}

Result<ScoreCells> find_scores(const tables::Sheet& table) {
  if (table.fault) return error(Code::E_FORMAT, table.fault->what());
  ScoreCells scores;
  const tables::Row* headings = nullptr;
  for (std::size_t at = 0; at < table.rows.size(); ++at) {
    const tables::Row& row = table.rows[at];
    if (scores.empty() && std::ranges::count_if(row.cells, names_dimension) > 2)
      return scores_by_column(std::span(table.rows).subspan(at));
    const auto name = std::ranges::find_if(row.cells, names_dimension);
    if (name == row.cells.end()) {
      if (std::ranges::count_if(row.cells, is_score_heading) == 1) headings = &row;
      continue;
    }
    const auto column = static_cast<std::size_t>(
        headings == nullptr
            ? name - row.cells.begin() + 1
            : std::ranges::find_if(headings->cells, is_score_heading) - headings->cells.begin());
    CIRCULA_TRY(check_score_columns(row, headings == nullptr ? column + 1 : headings->cells.size()));
    // A dimension and its score may be merged over the rows of its indicators.
    if (table.is_merged(row, column) &&
        table.is_merged(row, static_cast<std::size_t>(name - row.cells.begin())))
      continue;
    scores.push_back({dimension_in(*name), row.number, score_text(row.at(column)),
                      headings == nullptr ? name->text : headings->at(column).text});
  }
  return scores;
}

// Uses every sheet, or the CSV separator, that yields several dimensions.
Result<ScoreCells> find_scores(const std::vector<tables::Sheet>& sheets) {
  ScoreCells all;
  for (const tables::Sheet& table : sheets) {
    std::ptrdiff_t named = 0;
    for (const tables::Row& row : table.rows) named += std::ranges::count_if(row.cells, names_dimension);
    if (named < 2) continue;
    CIRCULA_TRY(const auto scores, find_scores(table));
    all.insert(all.end(), scores.begin(), scores.end());
  }
  for (const QualityDimension& one : kQualityDimensions) {
    if (const auto count = std::ranges::count(all, one.name, &ScoreCell::dimension); count != 1)
      return error(
          Code::E_FORMAT,
          UserMessage(
              "expected 1 score for {}, found {}; write one row per dimension, such as \"accuracy,98.5%\"",
              one.name, count));
  }
  return all;
}

constexpr double kPpmPerPercent = 1e4;
constexpr double kPpmPerWhole = 1e6;

struct ScoreNumber {
  double value = -1;    // negative: not a number
  double unit_ppm = 0;  // 0: not stated
};

ScoreNumber score_number(const ScoreCell& cell) {
  std::string text = one_form(cell.text);
  const std::string heading = score_label(cell.heading);
  ScoreNumber number;
  if (text.ends_with('%')) {
    text.pop_back();
    number.unit_ppm = kPpmPerPercent;
  } else if (heading.ends_with("PPM")) {
    if (text.find('.') != std::string::npos) return number;
    std::erase(text, ',');
    number.unit_ppm = 1;
  }
  std::ranges::replace(text, ',', '.');
  const char* end = text.data() + text.size();
  if (std::from_chars(text.data(), end, number.value).ptr != end || !std::isfinite(number.value))
    number.value = -1;
  return number;
}

}  // namespace

Result<boost::json::object> read_quality_scores(std::string_view bytes) {
  CIRCULA_TRY(const auto sheets, tables::read_sheets(bytes));
  CIRCULA_TRY(const auto cells, find_scores(sheets));
  const auto may_be_fraction = [](ScoreNumber number) { return number.unit_ppm == 0 && number.value <= 1; };
  // A workbook stores percentages as fractions.
  const bool are_fractions = std::ranges::all_of(cells, may_be_fraction, score_number);
  boost::json::object scores;
  for (const ScoreCell& cell : cells) {
    ScoreNumber number = score_number(cell);
    const bool is_ambiguous = !are_fractions && may_be_fraction(number) && number.value != 0;
    if (number.unit_ppm == 0) number.unit_ppm = are_fractions ? kPpmPerWhole : kPpmPerPercent;
    const double ppm = number.value * number.unit_ppm;
    if (is_ambiguous || ppm < 0 || ppm > kPpmPerWhole)
      return error(
          Code::E_FORMAT,
          UserMessage("row {} has an invalid or ambiguous score, {}; write a percentage from 0% to 100%",
                      cell.row, tables::excerpt(cell.text)));
    scores[std::string(cell.dimension) + "_ppm"] = std::lround(ppm);
  }
  return scores;
}

}  // namespace circula::cli
