#include "cli/sale/revenue_split.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <boost/json.hpp>

namespace circula::cli {
namespace {

Result<RevenueSplit> split_of(std::vector<std::string> shares, const std::string& fee = "0%") {
  Arguments arguments;
  arguments.set("share", std::move(shares));
  arguments.set("commission", {fee});
  return read_revenue_split(arguments, "seller", "exchange", 0,
                            [](const std::string& typed) -> Result<std::string> { return typed.substr(1); });
}

std::string steps_of(const Result<RevenueSplit>& split) {
  return split ? boost::json::serialize(split->terms().at("steps")) : split.error().detail.text();
}

TEST(RevenueSplit, pays_the_fee_first_and_the_remainder_to_the_seller) {
  EXPECT_EQ(
      steps_of(split_of({"@b=30%", "@a=0.0125％"}, "2.5%")),
      R"([{"percent":{"payee":"exchange","base":"gross","rate_ppm":25000}},{"split":{"payees":[)"
      R"({"party":"seller","share_ppm":699875},{"party":"a","share_ppm":125},{"party":"b","share_ppm":300000}]}}])");
}

TEST(RevenueSplit, omits_a_fee_or_a_seller_of_zero) {
  EXPECT_EQ(steps_of(split_of({})), R"([{"split":{"payees":[{"party":"seller","share_ppm":1000000}]}}])");
  EXPECT_EQ(steps_of(split_of({"@a=100%"})), R"([{"split":{"payees":[{"party":"a","share_ppm":1000000}]}}])");
}

TEST(RevenueSplit, refuses_numbers_that_are_not_clearly_percentages) {
  for (const std::string typed : {"30", "300000", "0.3", "-1%", "100.0001%", "1.00001%", "%", "1e1%"}) {
    EXPECT_THAT(steps_of(split_of({"@a=" + typed})), ::testing::StartsWith("--share must have the form"))
        << typed;
    EXPECT_THAT(steps_of(split_of({}, typed)), ::testing::StartsWith("--commission must be a percentage"))
        << typed;
  }
  EXPECT_FALSE(split_of({"@a=0%"}));
  EXPECT_FALSE(split_of({"30%"}));
}

TEST(RevenueSplit, names_the_share_that_does_not_fit) {
  using ::testing::HasSubstr;
  EXPECT_THAT(steps_of(split_of({"@a=60%", "@b=40.01%"})), HasSubstr("\"@b=40.01%\" takes the total above"));
  EXPECT_THAT(steps_of(split_of({"@a=1%", "@a=2%"})), HasSubstr("\"@a=2%\" repeats a payee"));
  EXPECT_THAT(steps_of(split_of({"@seller=70%"})), HasSubstr("names the seller"));
  std::vector<std::string> many;
  for (char name = 'a'; name < 'a' + 15; ++name) many.push_back(std::string("@") + name + "=1%");
  EXPECT_TRUE(split_of(many));
  many.emplace_back("@z=1%");
  EXPECT_THAT(steps_of(split_of(many)), HasSubstr("17 payees"));
}

}  // namespace
}  // namespace circula::cli
