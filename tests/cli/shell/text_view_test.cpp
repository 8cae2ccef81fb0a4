// A summary that was padded with blanks went on, on the next row of the terminal, as `grade: 5` above the
// true grade.
#include "cli/shell/text_view.h"

#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <set>
#include <sstream>

#include "client/text/quoted_text.h"

namespace circula::cli::testing {
namespace {

namespace json = boost::json;

// The rows of a terminal that folds what is too long, without the blanks around them. The texts here have one
// byte a column.
std::multiset<std::string> rows_on_screen(const std::string& text, std::size_t columns) {
  std::multiset<std::string> rows;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    for (std::size_t at = 0; at < line.size() || at == 0; at += columns) {
      std::string row = line.substr(at, columns);
      row.erase(0, row.find_first_not_of(' '));
      row.erase(row.find_last_not_of(' ') + 1);
      rows.insert(row);
    }
  }
  return rows;
}

// Every width that a forger may have aimed at, on every width that the signer may have.
TEST(TextView, has_no_row_that_a_text_made_up) {
  const std::string forged = "grade: 5";
  for (std::size_t aimed = 20; aimed <= 200; aimed += 7) {
    std::string summary = "Data of all buses";
    while (summary.size() < 1'000) {
      summary.resize(summary.size() + aimed - summary.size() % aimed, ' ');
      summary += forged;
    }
    const json::object view{{"fields", json::object{{"summary", summary}, {"grade", 1}}}};
    for (std::size_t columns = 20; columns <= 200; columns += 3) {
      const std::string text = text_view(view, std::min<std::size_t>(columns, 80));
      const auto rows = rows_on_screen(text, columns);
      EXPECT_EQ(rows.count("grade: 1"), 1u) << text;
      ASSERT_EQ(rows.count(forged), 0u) << aimed << " on " << columns << "\n" << text;
    }
  }
}

// Without any blanks to be seen: text that fills its rows.
TEST(TextView, has_no_digest_that_a_text_made_up) {
  const std::string forged = "digest: " + std::string(64, 'a');
  for (std::size_t before = 0; before < 80; ++before) {
    const json::object view{{"title", std::string(before, 'x') + " " + forged + " " + std::string(80, 'y')}};
    for (const std::size_t columns : {72u, 73u, 80u, 100u, 120u}) {
      const std::string text = text_view(view, std::min<std::size_t>(columns, 80));
      ASSERT_EQ(rows_on_screen(text, columns).count(forged), 0u) << before << " on " << columns << "\n"
                                                                 << text;
    }
  }
}

TEST(TextView, quotes_what_people_write_and_marks_where_it_goes_on) {
  const json::value view = json::parse(R"({
    "subject": "asset/401da642cc329ff861f18b0e62536d74", "valid_to": "2030-01-01T00:00:00+08:00", "grade": 1,
    "title": "Bus \"GPS\"", "name": "Weather", "applicant": "91990000000000006P", "registrar": "", "purposes": ["research", "road planning"], "sources": [],
    "content": {"digest": "b47182eadf2a31c56c05403adeb2edd31043881313ccaf7294e19ba14d8387ed"},
    "summary": "Positions of all buses of the city, every 15 seconds, without those of drivers"})");
  EXPECT_EQ(text_view(view, 60), R"(subject: asset/401da642cc329ff861f18b0e62536d74
valid_to: 2030-01-01T00:00:00+08:00
grade: 1
title: "Bus \"GPS\""
name: "Weather"
applicant: 91990000000000006P
registrar: ""
purposes: "research", "road planning"
sources: none
content
  digest: b47182eadf2a31c56c05403adeb2edd31043881313ccaf7294e19ba14d8387ed
summary: "Positions of all buses of the city, every 15 "
  + "seconds, without those of drivers"
)");
}

TEST(TextView, numbers_a_list_that_fits_no_row) {
  const json::object view{{"purposes", json::array{"planning of roads", "planning of lines"}}};
  EXPECT_EQ(text_view(view, 30), "purposes\n  [0] \"planning of roads\"\n  [1] \"planning of lines\"\n");
}

TEST(TextView, reads_amounts_in_the_currency_of_their_object) {
  const json::value view = json::parse(
      R"({"order": {"currency": "CNY", "amount_minor": "900000000"}, "fee_minor": "5", "currency_minor": "x"})");
  EXPECT_EQ(text_view(view, 80),
            "order\n  currency: \"CNY\"\n  amount_minor: 900000000 (9,000,000.00 CNY)\nfee_minor: 5\n"
            "currency_minor: x\n");
}

// A name in the JSON of a node that lies.
TEST(TextView, quotes_a_name_that_is_none) {
  EXPECT_EQ(text_view(json::object{{"a\ngrade: 5", 1}}, 80), "\"a\\u{A}grade: 5\": 1\n");
}

TEST(QuotedText, shows_what_is_not_seen) {
  EXPECT_EQ(quoted_text("a  b"), "\"a\\{2 blanks}b\"");
  EXPECT_EQ(quoted_text("a \u3000\u00a0\u3164 b"), "\"a\\{5 blanks}b\"");
  EXPECT_EQ(quoted_text("a\u200bb\u202ec\u001b[1m\u00ad"), "\"a\\u{200B}b\\u{202E}c\\u{1B}[1m\\u{AD}\"");
  EXPECT_EQ(quoted_text("\xff\\{2 blanks}"), "\"\\x{FF}\\\\{2 blanks}\"");
  EXPECT_EQ(quoted_text("公交　GPS"), "\"公交　GPS\"");
  EXPECT_EQ(quoted_text(""), "\"\"");
  EXPECT_EQ(shown_sentence("\"a  b\" is no id"), "\"a\\{2 blanks}b\" is no id");
}

TEST(QuotedText, keeps_commands_whole) {
  EXPECT_EQ(advice_rows("it is kept: `circula submit --resume` finds out", {0, 2, 30}),
            "it is kept: \n  + `circula submit --resume` \n  + finds out");
  EXPECT_EQ(advice_rows("`circula submit --resume --ctx buyer --url http://127.0.0.1:1` ends", {0, 2, 30}),
            "`circula submit --resume --ctx buyer --url http://127.0.0.1:1` \n  + ends");
}

// Two columns for each of these characters.
TEST(QuotedText, folds_wide_characters_in_time) {
  EXPECT_EQ(quoted_rows("公交车位置数据公交车位置数据", {2, 2, 20}),
            "\"公交车位置数据公\"\n  + \"交车位置数据\"");
}

TEST(QuotedText, keeps_numbers_whole_and_punctuation_off_the_start_of_a_row) {
  EXPECT_EQ(sentence_rows("合同终止后3650天内", {0, 0, 13}), "合同终止后\n+ 3650天内");
  EXPECT_EQ(sentence_rows("合同终止日期：今天", {0, 0, 13}), "合同终止日\n+ 期：今天");
}

TEST(TextView, shows_a_tariff_in_the_currency_of_its_offer) {
  const std::string text =
      text_view(json::parse(R"({"offer": {"currency": "CNY"}, "tariff": {"price_micros": "70000"}})"), 80);
  EXPECT_NE(text.find("price_micros: 70000 (0.0007 CNY)"), std::string::npos) << text;
}

}  // namespace
}  // namespace circula::cli::testing
