#include "ledger/format/json_text.h"

#include <gtest/gtest.h>

namespace circula::ledger {
namespace {

TEST(JsonText, is_read_as_it_stands) {
  const auto value = parse_json(R"({"a": [1, {"a": 2}, {"a": 3}], "b": {"a": "x"}})");
  ASSERT_TRUE(value) << value.error().detail;
  EXPECT_EQ(value->at("a").at(2).at("a").as_int64(), 3);
}

// Boost.JSON keeps the last of two values and says nothing, other readers keep the first: what one party
// reads in a draft another would not.
TEST(JsonText, has_no_key_twice_in_one_object) {
  for (const char* text : {R"({"a": 1, "a": 1})", R"({"a": {"b": 1, "c": [{"d": 1, "d": 2}]}})",
                           R"({"\u0061": 1, "a": 2})", R"([{"": 1, "": 2}])"}) {
    const auto refused = parse_json(text);
    ASSERT_FALSE(refused) << text;
    EXPECT_EQ(refused.error().code, Code::E_FORMAT);
    EXPECT_NE(refused.error().detail.text().find("duplicate key"), std::string::npos)
        << refused.error().detail;
  }
}

TEST(JsonText, says_where_it_is_wrong) {
  const auto refused = parse_json("{\"a\": 1,\n \"b\": 2,\n \"a\": 3}");
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().field.substr(0, 8), "line 3, ");
  const auto malformed = parse_json("{\n\"a\" 1}");
  ASSERT_FALSE(malformed);
  EXPECT_EQ(malformed.error().field, "line 2, column 5");
}

TEST(JsonText, is_the_same_behind_a_byte_order_mark) {
  const auto value = parse_json("\xEF\xBB\xBF{\"a\": 1}\r\n");
  ASSERT_TRUE(value) << value.error().detail;
  EXPECT_EQ(value->at("a").as_int64(), 1);
  EXPECT_EQ(parse_json("\xEF\xBB\xBF{\"a\" 1}").error().field, "line 1, column 6");
}

TEST(JsonText, names_what_editors_and_people_do_to_it) {
  const std::pair<std::string_view, std::string_view> causes[] = {
      {std::string_view("\xFF\xFE{\0}\0", 6), "invalid JSON: the file is UTF-16; save it as UTF-8"},
      {" \r\n", "invalid JSON: the input is empty"},
      {"{\u201ca\u201d: 1}", "invalid JSON: use a straight quote (\") instead of \u201c"},
      {"{\"a\": [1, 2,\n]}", "invalid JSON: remove the trailing comma"},
      {"{\"a\": 1,}", "invalid JSON: remove the trailing comma"},
      {"// terms\n{}", "invalid JSON: comments are not allowed"},
      {"{\"a\": 1 // one\n}", "invalid JSON: comments are not allowed"},
      {"{\"a\": one}", "invalid JSON: syntax error"},
  };
  for (const auto& [text, cause] : causes) {
    const auto refused = parse_json(text);
    ASSERT_FALSE(refused) << text;
    EXPECT_EQ(refused.error().detail.text().substr(0, cause.size()), cause) << text;
  }
}

TEST(JsonText, is_one_value_and_ends) {
  for (const char* text : {"", " ", "{", "[1", "\"a", "{} {}", "{}x", "nul", "{\"a\":1,}", "// x\n{}"}) {
    EXPECT_FALSE(parse_json(text)) << text;
  }
}

TEST(JsonText, is_at_most_32_levels_deep) {
  const auto nested = [](std::size_t depth) { return std::string(depth, '[') + std::string(depth, ']'); };
  EXPECT_TRUE(parse_json(nested(32)));
  EXPECT_FALSE(parse_json(nested(33)));
  EXPECT_FALSE(parse_json(nested(1'000'000)));
}

TEST(JsonText, limits_the_number_of_values_of_every_type) {
  const std::string text = R"([{}, "a", -1, 18446744073709551615, 0.5, true, null])";
  EXPECT_TRUE(parse_json(text, {}, 8));
  const auto refused = parse_json(text, {}, 7);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().detail, "more than 7 JSON values");
}

}  // namespace
}  // namespace circula::ledger
