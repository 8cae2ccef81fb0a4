// The assets of a generated data set: registered, published, certified or refused; their rights transferred;
// works derived from them. And what the parts of a data set share while it is made.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "demo/generator/generator_diary.h"
#include "demo/generator/generator_vocabulary.h"
#include "demo/generator/generator_world.h"
#include "ledger/agreements/agreement.pb.h"
#include "ledger/assets/asset.pb.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/market/tariff.pb.h"

namespace circula::cli {

inline constexpr std::int64_t kGeneratedLastDay = 374;                       // 31 July 2023
inline constexpr const char* kGeneratedQualityStandard = "GB/T 36344-2018";  // half of the assets claim it

struct GeneratedAsset {
  ledger::ShortId id{};
  std::string title;
  std::size_t portfolio = 0;
  AssetRole role = AssetRole::kCore;
  std::string province;
  const GeneratedOrganisation* applicant = nullptr;
  const GeneratedOrganisation* home = nullptr;  // the exchange where all who share its income have accounts
  std::uint32_t grade = 0;
  std::vector<ledger::ShortId> sources;
  ledger::ShortId agreement{};
  std::int64_t income_from_s = 0;  // its agreement is in force since; 0: none
  std::uint32_t versions = 0;
  bool revised = false;                 // has, or will have, more than one version
  ledger::proto::AgreementTerms terms;  // of the newest
};

// A product that is made of an asset or of another product, in the words of an asset with one source.
struct GeneratedProduct {
  GeneratedAsset item;
  const SampleProduct* sample = nullptr;
  const GeneratedOrganisation* exchange = nullptr;
  ledger::ShortId listing{};
  std::uint32_t price_version = 0;  // 0: not listed yet
  std::int64_t price_minor = 0;     // the present one
  ledger::proto::DataDigest table;  // of its sample rows, if it has a document
  ledger::proto::Tariff tariff;     // replaces the price if it has tiers

  [[nodiscard]] std::int64_t regular_price_minor() const { return sample->price_yuan * 100; }
  [[nodiscard]] bool is_metered() const { return !tariff.tiers().empty(); }
  [[nodiscard]] std::string purpose() const { return std::string(sector_of(item.portfolio).purpose); }
};

// A year that is being made: what is to happen, by time, and everything that has happened.
struct GeneratorYearPlan {
  std::uint64_t seed = 0;
  std::uint32_t scale_ppm = 0;
  std::uint32_t notice_working_days = 0;
  std::uint32_t rules = 1;
  Language language = Language::kEnglish;
  std::int64_t begin_s = 0;
  GeneratedWorld& world;
  GeneratorDiary& diary;
  GeneratorTruth& truth;
  Draw draw;  // the records of rules 3 do not use it, so they leave the year's deals unchanged
  std::multimap<std::int64_t, std::function<void()>> actions;  // of one time in the order of planning
  std::deque<GeneratedAsset> assets;                           // certified ones
  std::deque<GeneratedProduct> products;
  std::set<const GeneratedOrganisation*> sold_in_parts = {};  // to stay below what two finance keys must sign
  std::set<std::string> certified_provinces = {};
  // Income is counted apart by where it comes from, as the ledger does; all agreements stand in both.
  ledger::RevenueScenario posted, reported;
  GeneratedWorld newcomers = {};  // outside `world`, so that they are not drawn for deals
  GeneratedMandate buyer_mandate = {};
  std::map<std::string, std::int64_t> positions = {};  // in clearing, by exchange
  std::vector<GeneratedDocument> documents = {};

  // REQUIRES: a founding member has this name.
  [[nodiscard]] const GeneratedOrganisation& member(std::string_view name) const {
    return *find_named(world, name);
  }
  [[nodiscard]] std::string text(const Bilingual& both) const { return sample_text(language, both); }
  [[nodiscard]] std::uint64_t scaled(std::uint64_t count) const;  // rounded up
  void at_day(std::int64_t day, std::function<void()> action);    // of the year, from 0
  void at_time(std::int64_t time_s, std::function<void()> action);
  void days_later(std::int64_t days, std::function<void()> action);
};

// Registrations from one day of the year to another, with all that follows from them.
void plan_assets(GeneratorYearPlan& year, std::int64_t from_day, std::int64_t to_day);
// Labels the provinces that have certified assets but use none of them. Call it at the end of the year.
void label_dormant_provinces(GeneratorYearPlan& year);

// REQUIRES: the asset is certified.
[[nodiscard]] const GeneratedAsset& asset_of(const GeneratorYearPlan& year, std::size_t portfolio,
                                             AssetRole role);
// REQUIRES: the product at this place in the portfolio's sector is registered.
[[nodiscard]] GeneratedProduct& product_of(GeneratorYearPlan& year, std::size_t portfolio, std::size_t place);
// Admits an organisation with a fictional name. Only its officer key is registered.
const GeneratedOrganisation& admit_newcomer(GeneratorYearPlan& year, ledger::proto::OrgKind kind,
                                            const Bilingual& business,
                                            const ledger::proto::OrgProfile& profile,
                                            const GeneratedOrganisation* parent = nullptr);
// Admits a merchant with all its keys. It has no kind in `world`, so no deal is drawn for it. `number` is from 0.
const GeneratedOrganisation& admit_bystander(GeneratorYearPlan& year, const GeneratedOrganisation& exchange,
                                             std::size_t number, const Bilingual& business,
                                             const std::string& region);
[[nodiscard]] ledger::proto::Rights transfer_body(const RightName& right, const std::string& from,
                                                  const std::string& to, std::uint32_t ppm);
// Who holds most of a right, and the keys of all its holders, the largest one's first.
[[nodiscard]] const GeneratedOrganisation& main_holder(const GeneratorYearPlan& year, const RightName& right);
[[nodiscard]] Signers holders_cdos(const GeneratorYearPlan& year, const RightName& right);
// Providers and merchants, those admitted so far.
[[nodiscard]] std::vector<const GeneratedOrganisation*> sellers(const GeneratorYearPlan& year);
// Any of `among` but those of these oids.
[[nodiscard]] const GeneratedOrganisation& pick_other(GeneratorYearPlan& year,
                                                      const std::vector<const GeneratedOrganisation*>& among,
                                                      const std::vector<std::string>& but);
[[nodiscard]] ledger::proto::DataDigest generated_digest(const std::string& of);
// A data set about which nothing is special; its content follows from the title. No rights are claimed yet.
[[nodiscard]] ledger::proto::AssetDescription plain_description(std::uint64_t seed, const std::string& title);

}  // namespace circula::cli
