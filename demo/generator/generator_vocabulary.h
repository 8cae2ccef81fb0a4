// The businesses, assets and products of a generated data set.
//
// A portfolio is one company's assets and products in one sector. The smallest data set has one portfolio for
// each sector. Larger ones repeat the sectors, and add a town to each title.
#pragma once

#include <array>
#include <cstdint>
#include <span>

#include "cli/consortium/fictional_names.h"
#include "ledger/assets/product.pb.h"

namespace circula::cli {

// An asset's part in its portfolio.
enum class AssetRole : std::uint8_t {
  kCore,       // the source of the products
  kSecondary,  // sold only outside the exchange, like the next two
  kCombined,   // derived from the first two
  kIndex,      // derived from the combined asset, by a merchant
  kArchive,    // never sold
};
inline constexpr std::size_t kAssetRoles = 5;

struct SampleProduct {
  Bilingual title;
  ledger::proto::ProductKind kind{};
  ledger::proto::ProductUnit unit{};  // a month, or a seat for a year
  std::int64_t price_yuan = 0;
  std::size_t depth = 0;  // 1: made from the core asset; otherwise from the sector's product one level lower
  Bilingual description;
};

struct SampleSector {
  Bilingual business;
  std::string_view industry;  // GB/T 4754
  std::string_view purpose;   // for which its products are licensed
  bool public_data = false;
  std::array<Bilingual, kAssetRoles> assets;
  std::span<const SampleProduct> products;
  std::string_view category;
  Bilingual coverage;
};

// Portfolios with a fixed part in the story. Traders own all but the first two.
inline constexpr std::size_t kVendorPortfolio = 0;
inline constexpr std::size_t kProviderPortfolio = 1;
inline constexpr std::size_t kFirstTraderPortfolio = 2;
inline constexpr std::size_t kFrozenPortfolio = 3;

[[nodiscard]] const SampleSector& sector_of(std::size_t portfolio);
[[nodiscard]] const Bilingual& buyer_business(std::size_t number);
// "Bus GPS traces 公交轨迹" in edition 0, "Bus GPS traces, Jiting 霁汀公交轨迹" in edition 1.
[[nodiscard]] std::string sample_title(Language language, const Bilingual& title, std::size_t edition = 0);
[[nodiscard]] std::string portfolio_title(Language language, const Bilingual& title, std::size_t portfolio);

}  // namespace circula::cli
