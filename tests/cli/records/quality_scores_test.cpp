#include "cli/records/quality_scores.h"

#include <gmock/gmock.h>

#include <boost/json.hpp>

namespace circula::cli {
namespace {

// The scores in the order of the file, or the error.
std::string scores_in(const std::string& file) {
  const auto scores = read_quality_scores(file);
  if (!scores) return scores.error().detail.text();
  std::string text;
  for (const auto& score : *scores) text += boost::json::serialize(score.value()) + " ";
  return text;
}

const std::string kFiveScores =
    "conformance,100\ncompleteness,90\naccuracy,80\nconsistency,70\ntimeliness,0\n";
const std::string kScoreColumns = "conformance,completeness,accuracy,consistency,timeliness,accessibility\n";

TEST(QualityScores, reads_rows_columns_and_units) {
  for (const std::string& file : std::vector<std::string>{
           kFiveScores + "accessibility,98.5%",
           "\xEF\xBB\xBFQuality report\r\n\r\nDimension,Score (%)\r\n" + kFiveScores +
               " Accessibility ,\"98,5\"\nTotal,73",
           "指标;权重;得分\n规范性;1;100\n完整性;1;90\n准确性;2;80\n一致性;1;70\n时效性;1;0\n可访问性;1;"
           "９８．５％",
           kScoreColumns + "1,0.9,0.8,0.7,0,0.985", kFiveScores + "accessibility_ppm,985000"})
    EXPECT_EQ(scores_in(file), "1000000 900000 800000 700000 0 985000 ") << file;
}

TEST(QualityScores, refuses_missing_repeated_and_ambiguous_scores) {
  using ::testing::HasSubstr;
  EXPECT_THAT(scores_in(""), HasSubstr("for conformance, found 0"));
  EXPECT_THAT(scores_in(kFiveScores), HasSubstr("for accessibility, found 0"));
  EXPECT_THAT(scores_in(kFiveScores + "accuracy,5"), HasSubstr("for accuracy, found 2"));
  EXPECT_THAT(scores_in(kFiveScores + "accessibility,98,5"),
              HasSubstr("row 6 has a value without a heading"));
  EXPECT_THAT(scores_in(kScoreColumns + "9,9,9,9,9,9\n8,8,8,8,8,8"), HasSubstr("exactly one row"));
  for (const char* score : {"", "%", "0.98", "100.01", "985000", "-5", "nan", "1e999", "good", "9/10"})
    EXPECT_THAT(scores_in(kFiveScores + "accessibility," + score), HasSubstr("row 6 has an invalid"))
        << score;
}

}  // namespace
}  // namespace circula::cli
