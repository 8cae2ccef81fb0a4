#include "ledger/values/classification_code.h"

#include <gtest/gtest.h>

namespace circula::ledger {
namespace {

std::string refusal(const Result<void>& checked) { return checked ? "" : checked.error().detail.text(); }

TEST(Region, has_the_sizes_of_the_standard) {
  for (const std::uint32_t rules : {1U, 2U}) {
    for (const char* code : {"", "35", "3502", "350203", "350203001", "350203001002", "350000", "441900003"})
      EXPECT_TRUE(check_region(rules, code, "region")) << rules << " " << code;
    for (const char* code : {"3", "350", "35020", "3502030", "3502030010020", "FJ", "35 ", "35020a"}) {
      const auto checked = check_region(rules, code, "region");
      ASSERT_FALSE(checked) << rules << " " << code;
      EXPECT_EQ(checked.error().code, Code::E_FORMAT);
      EXPECT_EQ(checked.error().field, "region");
    }
  }
  EXPECT_TRUE(check_region(1, "000000", "region"));
  EXPECT_EQ(refusal(check_region(2, "000000", "region")),
            "GB/T 2260 has no province 00; omit the region to cover the whole country");
}

TEST(Region, of_rules_1_lies_within_the_texts_that_it_begins_with) {
  EXPECT_TRUE(region_lies_within(1, "350203", "35"));
  EXPECT_TRUE(region_lies_within(1, "350203", "3502"));
  EXPECT_TRUE(region_lies_within(1, "350203", ""));
  EXPECT_FALSE(region_lies_within(1, "350203", "350000"));
  EXPECT_FALSE(region_lies_within(1, "35", "350000"));
  EXPECT_FALSE(region_lies_within(1, "350203", "350203000000"));
}

TEST(Region, of_rules_2_is_the_same_with_zeros_that_fill_it_up_and_without) {
  const char* fujian[] = {"35", "3500", "350000", "350000000", "350000000000"};
  const char* xiamen[] = {"3502", "350200", "350200000", "350200000000"};
  const char* siming[] = {"350203", "350203000", "350203000000"};
  for (const char* province : fujian) {
    for (const char* other : fujian) EXPECT_TRUE(region_lies_within(2, other, province)) << other << province;
    for (const char* city : xiamen) {
      EXPECT_TRUE(region_lies_within(2, city, province)) << city << " in " << province;
      EXPECT_FALSE(region_lies_within(2, province, city)) << province << " in " << city;
      for (const char* county : siming) {
        EXPECT_TRUE(region_lies_within(2, county, city)) << county << " in " << city;
        EXPECT_FALSE(region_lies_within(2, city, county)) << city << " in " << county;
      }
    }
    EXPECT_TRUE(region_lies_within(2, province, ""));
    EXPECT_FALSE(region_lies_within(2, "", province));
    EXPECT_FALSE(region_lies_within(2, "360000", province));
  }
}

TEST(Region, of_rules_2_is_filled_up_by_whole_levels) {
  // Dongguan has no counties: its towns follow 00.
  EXPECT_TRUE(region_lies_within(2, "441900003", "441900"));
  EXPECT_FALSE(region_lies_within(2, "441900004", "441900003"));
  EXPECT_FALSE(region_lies_within(2, "430111", "430110"));
  EXPECT_FALSE(region_lies_within(2, "110101", "100000"));
}

TEST(Industry, of_rules_1_is_a_letter_and_digits) {
  for (const char* code : {"", "I", "I6", "I64", "I6421", "A64", "Z99"})
    EXPECT_TRUE(check_industry(1, code, "industry")) << code;
  for (const char* code : {"64", "6421", "i64", "I64210", "I-64"})
    EXPECT_EQ(refusal(check_industry(1, code, "industry")), "expected a GB/T 4754 industry code such as I64")
        << code;
  EXPECT_TRUE(industry_lies_within(1, "I6421", "I64"));
  EXPECT_FALSE(industry_lies_within(1, "I6421", "I6400"));
  EXPECT_FALSE(industry_lies_within(1, "I6421", "J"));
}

TEST(Industry, of_rules_2_is_a_section_or_digits_with_or_without_its_letter) {
  for (const char* code : {"", "A", "T", "I64", "I642", "I6421", "64", "642", "6421", "01", "97", "T97"})
    EXPECT_TRUE(check_industry(2, code, "industry")) << code;
  for (const char* code : {"i64", "6", "I6", "64210", "I64210", "I-64", "6A", " 64"}) {
    EXPECT_EQ(refusal(check_industry(2, code, "industry")),
              "expected a GB/T 4754 industry code such as I, 64, I64 or 6421")
        << code;
  }
  EXPECT_EQ(check_industry(2, "A64", "industry").error().code, Code::E_FORMAT);
  EXPECT_EQ(check_industry(2, "A64", "industry").error().field, "industry");
  EXPECT_EQ(refusal(check_industry(2, "A64", "industry")), "division 64 of GB/T 4754 is in section I, not A");
  EXPECT_EQ(refusal(check_industry(2, "00", "industry")), "the GB/T 4754 division must be 01 to 97, not 00");
  EXPECT_EQ(refusal(check_industry(2, "T981", "industry")),
            "the GB/T 4754 division must be 01 to 97, not 98");
  EXPECT_EQ(refusal(check_industry(2, "U", "industry")), "the GB/T 4754 section must be A to T, not U");
}

TEST(Industry, each_division_is_in_the_section_of_the_standard) {
  struct Section {
    char letter;
    int first, last;
  };
  constexpr Section kSections[] = {{'A', 1, 5},   {'B', 6, 12},  {'C', 13, 43}, {'D', 44, 46}, {'E', 47, 50},
                                   {'F', 51, 52}, {'G', 53, 60}, {'H', 61, 62}, {'I', 63, 65}, {'J', 66, 69},
                                   {'K', 70, 70}, {'L', 71, 72}, {'M', 73, 75}, {'N', 76, 79}, {'O', 80, 82},
                                   {'P', 83, 83}, {'Q', 84, 85}, {'R', 86, 90}, {'S', 91, 96}, {'T', 97, 97}};
  for (const Section& section : kSections) {
    for (int division = 1; division <= 97; ++division) {
      const std::string digits = (division < 10 ? "0" : "") + std::to_string(division);
      const std::string letter(1, section.letter);
      const bool inside = division >= section.first && division <= section.last;
      EXPECT_EQ(check_industry(2, letter + digits, "industry").has_value(), inside) << letter << digits;
      EXPECT_EQ(industry_lies_within(2, digits, letter), inside) << digits << " in " << letter;
    }
  }
}

TEST(Industry, of_rules_2_lies_within_with_or_without_its_letter) {
  for (const char* scope : {"", "I", "64", "I64", "6400", "642", "I642", "6420", "6421", "I6421"}) {
    EXPECT_TRUE(industry_lies_within(2, "6421", scope)) << scope;
    EXPECT_TRUE(industry_lies_within(2, "I6421", scope)) << scope;
  }
  for (const char* scope : {"J", "65", "I65", "643", "6422", "I6429"})
    EXPECT_FALSE(industry_lies_within(2, "6421", scope)) << scope;
  EXPECT_FALSE(industry_lies_within(2, "I", "64"));
  EXPECT_FALSE(industry_lies_within(2, "", "I"));
  EXPECT_FALSE(industry_lies_within(2, "6421", "C10"));
}

TEST(Industry, that_rules_1_took_lies_under_rules_2_where_its_letter_says) {
  EXPECT_TRUE(industry_lies_within(2, "A64", "A"));
  EXPECT_FALSE(industry_lies_within(2, "A64", "I"));
  EXPECT_TRUE(industry_lies_within(2, "I64", "I6"));
}

}  // namespace
}  // namespace circula::ledger
