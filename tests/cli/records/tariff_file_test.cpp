#include "cli/records/tariff_file.h"

#include <gmock/gmock.h>
#include <re2/re2.h>

#include "client/files/local_file.h"
#include "ledger/market/tariff.h"
#include "tests/crypto/vectors.h"
#include "tests/paths.h"

namespace circula::cli::testing {
namespace {

// "END@MICROS " for each tier, or the error.
std::string tiers_in(std::string_view file) {
  const auto read = read_tariff(file, "CNY", "call");
  if (!read) return read.error().detail.text();
  std::string text;
  for (const auto& tier : read->tariff.tiers())
    text += fmt::format("{}@{} ", tier.up_to_units(), tier.price_micros());
  return text;
}

// The price list of github.com/qwd/dev-site, which gives each tier's size. The amounts are the vendor's own examples.
TEST(TariffFile, loads_three_published_tariffs_up_to_their_tier_on_request) {
  const std::string name = "../data/qweather-prices/price.yaml";
  CIRCULA_NEEDS_VECTORS(name);
  const std::string yaml = read_text(paths::vectors(name)).value();
  std::vector<std::string> files;
  re2::StringPiece rest(yaml);
  for (std::string first, size, price;
       RE2::FindAndConsume(&rest, R"((price:\s+)?- tier: (\d+)\s+value: (\S+))", &first, &size, &price);) {
    if (!first.empty()) files.emplace_back("size,price\n");
    files.back() += fmt::format("{},{}\n", size, price);
  }
  ASSERT_EQ(files.size(), 3U);
  EXPECT_EQ(tiers_in(files[0]),
            "50000@0 1000000@70000 5000000@50000 10000000@35000 50000000@15000 100000000@10000 ");
  EXPECT_EQ(tiers_in(files[1]), "1000000@300000 5000000@250000 10000000@150000 ");
  EXPECT_EQ(tiers_in(files[2]), "100000@30000000 500000@20000000 ");
  const auto weather = read_tariff(files[0], "CNY", "call").value().tariff;
  EXPECT_EQ(ledger::tariff_price(weather, 30'000), 0);
  EXPECT_EQ(ledger::tariff_price(weather, 1'000'000), 66'500);
  EXPECT_EQ(ledger::tariff_price(weather, 2'000'000), 116'500);
}

TEST(TariffFile, accepts_titles_separators_and_both_languages) {
  EXPECT_EQ(tiers_in("up_to,price\n\"50,000\",0\n,0.0007"), "50000@0 0@70000 ");
  EXPECT_EQ(tiers_in("Prices\r\nPrice;Note;Up to\r\n0.3 CNY;first;10\r\nOn request;;"), "10@30000000 ");
  EXPECT_EQ(tiers_in("本档用量\t单价\n10\t0.2\n10\t0.1\n\t面议"), "10@20000000 20@10000000 ");
}

TEST(TariffFile, converts_stated_units_to_single_calls) {
  for (const char* file :
       {"价目表,\n单位：元/千次,\n上限,单价\n1000000,0.70\n,0.50",
        "单位：元/万次、万次\n上限,单价\n100,7\n,5", "上限（万次/月）,单价（元/百次）\n100,0.07\n,0.05",
        "上限,单价\n100万,0.7元/千次\n,5元/万次", "上限,单价（分/次）\n100万次,0.07\n,0.05",
        "上限,单价,计价单位\n1000000,0.7,千次\n,0.0005,元/次", "上限,单价\n万次,元/千次\n100,0.7\n,0.5",
        "上限,单价\n1000000,0.7\n,0.5\n注：单价单位为元/千次",
        "Up to (millions);Price per 1,000 calls\n1;0,70\n;0,50",
        "Prices per 1,000 calls\nup_to;price\n1000K;0.700\n;0.500"})
    EXPECT_EQ(tiers_in(file), "1000000@70000 0@50000 ") << file;
  EXPECT_EQ(tiers_in("up_to,price\n10,free\n,1.500"), "10@0 0@150000000 ");
  EXPECT_EQ(tiers_in("up_to,price\n10.0,1.5E-06\n,4e-08"), "10@150 0@4 ");
}

TEST(TariffFile, reads_tiers_as_price_lists_write_them) {
  for (const char* file :
       {"月调用量,单价\n0-10000,0.05\n10000以上,0.03", "调用量,单价\n1万次（含）以下,0.05\n超出部分,0.03",
        "调用量（万次）,每千次价格\n0~1,50\n＞1,30", "调用量,价格（元/次）\n0＜X≤1万,0.05\nX＞1万,0.03",
        "Volume,Price\n1 - 10K,0.05\n\"10,001+\",0.03",
        "调用量下限,调用量上限,单价\n1,10000,0.05\n10001,—,0.03", "上限,单价\n≤10000,0.05\n不限,0.03",
        "本档用量,单价\n1万,0.05\n无上限,0.03"})
    EXPECT_EQ(tiers_in(file), "10000@5000000 0@3000000 ") << file;
  EXPECT_EQ(tiers_in("上限,单价,说明\n1000,0,每月免费1000次\n,0.03,"), "1000@0 0@3000000 ");
}

TEST(TariffFile, reads_tiers_as_inequalities) {
  const auto tiers = [](const char* first, const char* second, const char* third) {
    return tiers_in(fmt::format("月调用量,单价\n\"{}\",0\n\"{}\",0.05\n\"{}\",0.03", first, second, third));
  };
  for (const std::string& read :
       {tiers("0 < 调用量 ≤ 1万", "1万 < 调用量 ≤ 10万", "调用量 > 10万"),
        tiers("calls <= 10,000", "10,000 < calls <= 100,000", "calls >= 100,001"),
        tiers("月调用量≦1万次", "1万次＜月调用量≦10万次", "10万次＜月调用量"),
        tiers("1万≥N", "10万≥N>1万", "N>10万"), tiers("≤1万", "X>1万且X≤10万", "10万<X<∞"),
        tiers("<10001", ">1万，≤10万", ">10万"), tiers("[0, 1万]", "（1万，10万]", "(10万, +∞)")})
    EXPECT_EQ(read, "10000@0 100000@5000000 0@3000000 ");
  for (const std::string& read :
       {tiers("用量<1万", "1万≤用量<10万", "用量≥10万"), tiers("[0,1万)", "[1万,10万)", "[10万,∞)")})
    EXPECT_EQ(read, "9999@0 99999@5000000 0@3000000 ");
  EXPECT_THAT(tiers("<1万", "1万<X≤10万", ">10万"), ::testing::HasSubstr("call 10000 belongs to neither"));
  EXPECT_THAT(tiers("≤1万", "2万<X≤10万", ">10万"), ::testing::HasSubstr("must start at 10001"));
  EXPECT_THAT(tiers("<1", "1≤X≤10万", ">10万"), ::testing::HasSubstr("expected a number"));
  for (const char* first : {"日调用量≤1万", "QPS≤100", "调用量(万次)≤1", "0<X>1万", "调用量", "(0,10,000]"})
    EXPECT_THAT(tiers(first, "1万<X≤10万", ">10万"), ::testing::HasSubstr("expected a range")) << first;
}

TEST(TariffFile, reports_the_texts_that_it_does_not_apply) {
  const auto read = read_tariff(
      "Weather API\nUnit: CNY\nup_to,price,QPS\n10,1,5\n20,contact sales,\nAsk Wang\nValid in 2026", "CNY",
      "call");
  EXPECT_EQ(tables::reading_text(read.value().reading),
            "Only units are read from titles and remarks. Check the rest: "
            "\"Ask Wang\", \"Valid in 2026\", \"Weather API\", \"QPS\"\n"
            "Skipped (note or heading): row 6-7\n"
            "Skipped (tier without a price): row 5\n");
}

TEST(TariffFile, refuses_terms_that_tiers_cannot_express) {
  for (const char* file :
       {"每月赠送1000次调用\n上限,单价\n10,1", "阶梯按自然年累计\n上限,单价\n10,1",
        "上限,单价\n10,1\n不足1000次按1000次计", "上限,单价\n10,1\n超出部分八折",
        "上限,单价,备注\n10,1,每月保底300元", "上限,单价,月费\n10,0,300", "上限,单价,会员价\n10,1,0.8",
        "up_to,price\n10,1\nPrices exclude VAT", "up_to,price\n10,1\nFirst 500 calls are on us"})
    EXPECT_THAT(tiers_in(file), ::testing::HasSubstr("only tiers")) << file;
}

TEST(TariffFile, reads_the_visible_sheet_with_all_its_digits) {
  EXPECT_EQ(tiers_in(read_text(paths::source("tests/vectors/tables/tariff.xlsx")).value()),
            "10000000@150 0@40 ");
}

TEST(TariffFile, refuses_what_could_be_misread) {
  for (const auto& [file, fault] :
       {std::pair("50000,0.1", "heading row"),
        {"up_to,price\n50,000,0.1", "row 2 has more cells"},
        {"up_to;price\n10;1,500", "row 2: expected a unit price"},
        {"up_to;price\n10;-1", "row 2: expected a unit price"},
        {"up_to;price\n50.000;1", "row 2: expected a number"},
        {"up_to,price\n10,0.000000001", "at most 8 decimal places"},
        {"up_to,price (元/万次)\n10,0.00001", "at most 8 decimal places"},
        {"up_to,price (USD)\n10,1", "specifies \"USD\", but the currency is CNY"},
        {"up_to,price,currency\n10,1,EUR", "specifies \"EUR\""},
        {"Prices in USD\nup_to,price\n10,1", "specifies \"PRICES IN USD\""},
        {"up_to,price\n10,$1", "expected a unit price in CNY"},
        {"上限,单价（元/月）\n10,1", "\"元/月\", but the product's unit is call"},
        {"上限,单价（元/500次）\n10,1", "\"元/500次\" cannot be applied"},
        {"上限（次/日）,单价\n10,1", "\"次/日\" cannot be applied"},
        {"单位：元/千次\n上限,单价（元/次）\n10,1", "contradicts"},
        {"单位：万次\n上限,单价\n10,1", "the prices or to the tiers"},
        {"In thousands\nup_to,price\n10,1", "the prices or to the tiers"},
        {"上限,单价,单位\n10,1,万次", "\"万次\" cannot be applied"},
        {"价格按每千次调用量结算\n上限,单价\n10,1", "row 1: \"价格按每千次调用量结算\" may change the unit"},
        {"上限,用量单位,单价\n10,万次,1", "\"万次\" cannot be applied"},
        {"上限,单价,备注\n10,1,每千次调用的价格", "cannot be applied"},
        {"上限,单价,折扣\n10,1,0.8", "\"折扣\" cannot be applied"},
        {"上限,单价\n10,1\n注：每月前5万次免费", "only tiers"},
        {"下限,上限,单价\n0,10,1\n21,,1", "starts at 21, but must start at 11"},
        {"调用量,单价\n1万以上,1", "starts at 10000, but must start at 1"},
        {"调用量,单价\n10000,1", "expected a range"},
        {"调用量,单价\n0-1万（不含）,1", "expected a range"},
        {"上限,价格\n10000,500", "has no pricing unit"},
        {"Plan,up_to,price\nBasic,10,500\nPro,20,900", "several products or packages"},
        {"up_to,price,price\n10,1,2", "both the columns"},
        {"up_to,price\n10,\n20,0.1", "row 2: expected a unit price"},
        {"up_to,price\n0,0.1", "row 2: expected a number"},
        {"up_to,price\n20,0.1\n10,0.1", "tier 2 must end above"},
        {"up_to,price", "requires a tier"}})
    EXPECT_THAT(tiers_in(file), ::testing::HasSubstr(fault));
}

}  // namespace
}  // namespace circula::cli::testing
