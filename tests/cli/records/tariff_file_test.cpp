#include "cli/records/tariff_file.h"

#include <gmock/gmock.h>
#include <re2/re2.h>

#include "cli/shell/local_file.h"
#include "ledger/market/tariff.h"
#include "tests/crypto/vectors.h"
#include "tests/paths.h"

namespace circula::cli::testing {
namespace {

// "END@MICROS " for each tier, or the error.
std::string tiers_in(std::string_view file) {
  const auto tariff = read_tariff(file, "CNY");
  if (!tariff) return tariff.error().detail;
  std::string text;
  for (const auto& tier : tariff->tiers())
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
  const auto weather = read_tariff(files[0], "CNY").value();
  EXPECT_EQ(ledger::tariff_price(weather, 30'000), 0);
  EXPECT_EQ(ledger::tariff_price(weather, 1'000'000), 66'500);
  EXPECT_EQ(ledger::tariff_price(weather, 2'000'000), 116'500);
}

TEST(TariffFile, accepts_titles_separators_and_both_languages) {
  EXPECT_EQ(tiers_in("up_to,price\n\"50,000\",0\n,0.0007"), "50000@0 0@70000 ");
  EXPECT_EQ(tiers_in("Prices\r\nPrice;Note;Up to\r\n0.3 CNY;first;10\r\nOn request;;"), "10@30000000 ");
  EXPECT_EQ(tiers_in("本档用量\t单价\n10\t0.2\n10\t0.1\n\t面议"), "10@20000000 20@10000000 ");
}

TEST(TariffFile, refuses_what_could_be_misread) {
  for (const auto& [file, fault] : {std::pair("50000,0.1", "heading row"),
                                    {"up_to,price\n50,000,0.1", "row 2 has more cells"},
                                    {"up_to;price\n10;0,5", "row 2: expected a unit price"},
                                    {"up_to,price\n10,\n20,0.1", "row 2: expected a unit price"},
                                    {"up_to,price\n0,0.1", "row 2: expected a number"},
                                    {"up_to,price\n20,0.1\n10,0.1", "tier 2 must end above"},
                                    {"up_to,price", "requires a tier"}})
    EXPECT_THAT(tiers_in(file), ::testing::HasSubstr(fault));
}

}  // namespace
}  // namespace circula::cli::testing
