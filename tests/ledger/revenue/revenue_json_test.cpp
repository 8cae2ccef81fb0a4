#include "ledger/revenue/revenue_json.h"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include <boost/json.hpp>
#include <ctime>

#include "crypto/sanitized.h"

namespace circula::ledger {
namespace {

namespace json = boost::json;

constexpr std::string_view kDocument =
    R"({"format":"revenue-cases","version":1,"money":"fen","share":"ppm","cases":[
{"id":"c","title":"t","currency":"CNY","agreements":[{"agreement":"A","version":1,"product":"P","effective_from":0,
"rounding":"lrm","steps":[{"kind":"percent","payee":"x","rate_ppm":10000,"base":"gross"},
{"kind":"split","payees":[{"party":"a","ppm":1000000}]}]}],
"events":[{"type":"revenue","id":"e","product":"P","time":0,"amount":1000}]}]})";

std::string with(std::string_view old_text, std::string_view new_text) {
  std::string text(kDocument);
  const std::size_t at = text.find(old_text);
  EXPECT_NE(at, std::string::npos) << old_text;
  return text.replace(at, old_text.size(), new_text);
}

TEST(RevenueDocument, is_given_back_with_what_came_out) {
  const auto evaluated = evaluate_revenue_document(kDocument);
  ASSERT_TRUE(evaluated) << evaluated.error().field;
  const json::value document = json::parse(*evaluated);
  EXPECT_EQ(document.at("money"), "fen");
  const json::value& one = document.at("cases").at(0);
  EXPECT_EQ(one.at("title"), "t");
  EXPECT_EQ(one.at("expected"), json::parse(R"({"agreements":[{"agreement":"A","version":1,"ok":true}],
    "results":[{"id":"e","ok":true,"nodes":[{"path":"0","product":"P","agreement":"A","version":1,"gross":1000,"lines":[
      {"step":0,"kind":"percent","payee":"x","amount":10},{"step":1,"kind":"share","payee":"a","amount":990,"for":"a"}]}]}],
    "totals":{"a":990,"x":10},"state":{"used":{},"tiers":{},"carry":{}}})"));
}

TEST(RevenueDocument, treats_null_as_absent_and_ignores_what_was_expected) {
  const auto plain = evaluate_revenue_document(kDocument);
  const auto nulls = evaluate_revenue_document(
      with("\"base\":\"gross\"", "\"base\":\"gross\",\"min\":null,\"max\":null,\"cap\":null"));
  ASSERT_TRUE(plain && nulls);
  EXPECT_EQ(json::parse(*plain).at("cases").at(0).at("expected"),
            json::parse(*nulls).at("cases").at(0).at("expected"));
  const auto wrong =
      evaluate_revenue_document(with("\"events\":", "\"expected\":{\"results\":7},\"events\":"));
  ASSERT_TRUE(wrong);
  EXPECT_EQ(json::parse(*wrong).at("cases").at(0).at("expected"),
            json::parse(*plain).at("cases").at(0).at("expected"));
}

// Most of it was for sales that nothing asks for again, and for results that were kept until all were there.
TEST(RevenueDocument, takes_memory_as_large_as_the_answer) {
  if (kSanitized) GTEST_SKIP() << "a sanitizer keeps what was freed";
  constexpr int kEvents = 20'000;
  std::string events;
  for (int at = 0; at < kEvents; ++at)
    events +=
        R"({"type":"revenue","id":"e)" + std::to_string(at) + R"(","product":"P","time":0,"amount":1000},)";
  const std::string document = with(R"("events":[)", R"("events":[)" + events);
  const auto peak_bytes = [] {
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    return 1024 * static_cast<std::size_t>(usage.ru_maxrss);
  };
  const std::size_t before = peak_bytes();
  const auto evaluated = evaluate_revenue_document(document);
  ASSERT_TRUE(evaluated) << evaluated.error().detail;
  EXPECT_GT(evaluated->size(), 200U * kEvents);
  EXPECT_LT(peak_bytes() - before, 6 * evaluated->size());
}

struct Fault {
  std::string text;
  const char* place;
};

TEST(RevenueDocument, names_the_place_of_what_is_wrong) {
  const Fault faults[] = {
      {with("revenue-cases", "other"), "format"},
      {with("\"version\":1,\"money\"", "\"version\":2,\"money\""), "version"},
      {with("\"share\":\"ppm\"", "\"share\":\"percent\""), "share"},
      {R"({"format":"revenue-cases","version":1})", "cases"},
      {R"({"format":"revenue-cases","version":1,"cases":[7]})", "cases[0]"},
      {R"([])", ""},
      {with("\"rate_ppm\":10000", "\"rate_ppm\":0.01"), "cases[0].agreements[0].steps[0].rate_ppm"},
      {with("\"rate_ppm\":10000", "\"rate_ppm\":1e4"), "cases[0].agreements[0].steps[0].rate_ppm"},
      {with("\"rate_ppm\":10000", "\"rate_ppm\":\"10000\""), "cases[0].agreements[0].steps[0].rate_ppm"},
      {with("\"rate_ppm\":10000,", ""), "cases[0].agreements[0].steps[0].rate_ppm"},
      {with("\"rate_ppm\":10000", "\"rate_pmm\":10000"), "cases[0].agreements[0].steps[0].rate_pmm"},
      {with("\"amount\":1000", "\"amount\":9223372036854775808"), "cases[0].events[0].amount"},
      {with("\"amount\":1000", "\"amount\":true"), "cases[0].events[0].amount"},
      {with("\"ppm\":1000000", "\"ppm\":1000000,\"cap\":{\"id\":\"k\",\"total\":1}"),
       "cases[0].agreements[0].steps[1].payees[0].cap.overflow"},
      {with("\"ppm\":1000000", "\"ppm\":1000000,\"cap\":[]"),
       "cases[0].agreements[0].steps[1].payees[0].cap"},
      {with("\"payees\":[{\"party\":\"a\",\"ppm\":1000000}]", "\"payees\":{}"),
       "cases[0].agreements[0].steps[1].payees"},
      {with("\"type\":\"revenue\"", "\"type\":\"sale\""), "cases[0].events[0].type"},
      {with("\"kind\":\"split\",", ""), "cases[0].agreements[0].steps[1].kind"},
      {with("\"events\"", "\"event\""), "cases[0].event"},
  };
  for (const Fault& fault : faults) {
    const auto evaluated = evaluate_revenue_document(fault.text);
    ASSERT_FALSE(evaluated) << fault.text;
    EXPECT_EQ(evaluated.error().code, Code::E_FORMAT);
    EXPECT_EQ(evaluated.error().field, fault.place) << evaluated.error().detail;
  }
}

TEST(RevenueDocument, names_line_and_column_where_it_is_no_json) {
  EXPECT_EQ(evaluate_revenue_document("").error().code, Code::E_FORMAT);
  EXPECT_EQ(evaluate_revenue_document("{}x").error().field, "line 1, column 3");
  EXPECT_EQ(evaluate_revenue_document("{\n  \"a\": ,\n}").error().field, "line 2, column 8");
  const std::string cut(kDocument.substr(0, kDocument.size() - 1));
  EXPECT_EQ(evaluate_revenue_document(cut).error().code, Code::E_FORMAT);
  EXPECT_EQ(evaluate_revenue_document(std::string(100'000, '[')).error().code, Code::E_FORMAT)
      << "bounded depth";
  EXPECT_TRUE(evaluate_revenue_document(std::string(kDocument) + "\n \n"));
}

TEST(RevenueDocument, takes_an_unknown_kind_or_rounding_as_an_agreement_error) {
  for (const auto& text : {with("\"kind\":\"percent\"", "\"kind\":\"lottery\""), with("\"lrm\"", "\"even\""),
                           with("\"base\":\"gross\"", "\"base\":\"profit\"")}) {
    const auto evaluated = evaluate_revenue_document(text);
    ASSERT_TRUE(evaluated) << evaluated.error().field;
    const json::value expected = json::parse(*evaluated).at("cases").at(0).at("expected");
    EXPECT_EQ(expected.at("agreements").at(0).at("error"), "E_STEPS");
    EXPECT_EQ(expected.at("results").at(0).at("error"), "E_NO_AGREEMENT");
  }
}

TEST(RevenueDocument, refuses_totals_that_leave_64_bits) {
  std::string events;
  for (int i = 0; i < 1'100; ++i) {
    if (i > 0) events += ",";
    events += R"({"type":"revenue","id":")" + std::to_string(i) +
              R"(","product":"P","time":0,"amount":9000000000000000})";
  }
  const auto evaluated = evaluate_revenue_document(
      with(R"({"type":"revenue","id":"e","product":"P","time":0,"amount":1000})", events));
  ASSERT_FALSE(evaluated);
  EXPECT_EQ(evaluated.error().code, Code::E_AMOUNT);
  EXPECT_EQ(evaluated.error().field, "cases[0].expected.totals.a");
}

// A month of a busy market: sales through a cascade with tiers, caps and carry, refunds and closes.
std::string ten_thousand_events() {
  std::string text = R"({"format":"revenue-cases","version":1,"cases":[{"id":"big","agreements":[
{"agreement":"A","version":1,"product":"P","effective_from":0,"rounding":"carry","steps":[
{"kind":"tax","payee":"tax","rate_ppm":60000},{"kind":"tiered","id":"t","payee":"x","base":"net","period":"month","tiers":[{"upto":1000000,"rate_ppm":30000},{"rate_ppm":10000}]},
{"kind":"royalty","base":"net","items":[{"product":"Q","rate_ppm":250000},{"product":"R","rate_ppm":83333}]},
{"kind":"recoup","id":"r","payee":"i","rate_ppm":500000,"total":900000000},
{"kind":"split","payees":[{"party":"a","ppm":600000,"cap":{"id":"k","total":900000000,"overflow":"f"}},{"party":"b","ppm":400000,"withhold":{"payee":"iit","rate_ppm":200000}}]}],
"guarantees":[{"party":"b","guarantor":"a","amount":1000000}]},
{"agreement":"B","version":1,"product":"Q","effective_from":0,"rounding":"carry","steps":[{"kind":"royalty","base":"gross","items":[{"product":"R","rate_ppm":400000}]},{"kind":"split","payees":[{"party":"q","ppm":700001},{"party":"w","ppm":299999}]}]},
{"agreement":"C","version":1,"product":"R","effective_from":0,"rounding":"lrm","steps":[{"kind":"split","payees":[{"party":"u","ppm":500000},{"party":"v","ppm":300000},{"party":"y","ppm":200000}]}]}],"events":[)";
  for (int i = 0; i < 10'000; ++i) {
    if (i > 0) text += ",\n";
    const std::string id = "e" + std::to_string(i);
    if (i % 10 == 9) {
      text += R"({"type":"refund","id":")" + id + R"(","of":"e)" + std::to_string(i - 9) +
              R"(","time":0,"amount":)" + std::to_string(i % 97 + 1) + "}";
    } else if (i % 100 == 98) {
      text += R"({"type":"close","id":")" + id + R"(","agreement":"A","from":0,"to":2000000000})";
    } else {
      text += R"({"type":"revenue","id":")" + id + R"(","product":"P","time":)" +
              std::to_string(1'700'000'000 + i * 300) + R"(,"amount":)" + std::to_string(12'345 + i) + "}";
    }
  }
  return text + "]}]}";
}

// About a second on the machine of docs/operations/performance.md, which this prints to compare with.
TEST(RevenueDocument, evaluates_ten_thousand_events) {
  const std::string text = ten_thousand_events();
  // Of this process alone: what else the machine does is not measured.
  const std::clock_t before = std::clock();
  const auto evaluated = evaluate_revenue_document(text);
  const auto took_ms = (std::clock() - before) * 1'000 / CLOCKS_PER_SEC;
  ASSERT_TRUE(evaluated) << evaluated.error().field;
  const json::value expected = json::parse(*evaluated).at("cases").at(0).at("expected");
  for (const json::value& result : expected.at("results").as_array()) ASSERT_TRUE(result.at("ok").as_bool());
  RecordProperty("milliseconds", static_cast<int>(took_ms));
  std::cout << took_ms << " ms for 10,000 events\n";
}

}  // namespace
}  // namespace circula::ledger
