#include "demo/generator/generator_assets.h"

#include <algorithm>
#include <cassert>

#include "crypto/hash.h"
#include "demo/generator/generator_assessments.h"
#include "demo/generator/generator_deals.h"
#include "ledger/assets/asset.pb.h"
#include "ledger/assets/certificate.pb.h"
#include "ledger/assets/rights.pb.h"
#include "ledger/values/apportion.h"
#include "ledger/values/calendar.h"
#include "ledger/values/feature.h"

namespace circula::cli {
namespace {

namespace proto = ledger::proto;
using ledger::Code;

constexpr std::int64_t kValidForS = 2 * 365 * ledger::kSecondsPerDay;
constexpr std::uint32_t kShareStepPpm = 50'000;
// By role, in days after the core asset. A derived asset waits until its sources have agreements.
constexpr std::int64_t kApplicationDays[kAssetRoles] = {0, 4, 24, 44, 12};

constexpr std::string_view kRegions[] = {"3501", "3502", "44", "31", "11", "35", "12", "4403"};
constexpr std::string_view kDormantRegions[] = {"46", "52", "54", "62", "64"};

// Every second archive is in a province that has no other data.
std::string_view asset_region(const GeneratedAsset& asset) {
  if (asset.role == AssetRole::kArchive && asset.portfolio % 2 == 1)
    return kDormantRegions[asset.portfolio / 2 % std::size(kDormantRegions)];
  return kRegions[asset.portfolio % std::size(kRegions)];
}

proto::AssetRegister register_body(GeneratorYearPlan& year, const GeneratedAsset& asset) {
  constexpr proto::AssetForm kFormByRole[kAssetRoles] = {
      proto::ASSET_FORM_RESOURCE, proto::ASSET_FORM_RESOURCE, proto::ASSET_FORM_DATASET,
      proto::ASSET_FORM_INDEX, proto::ASSET_FORM_DATASET};
  constexpr proto::UpdateRhythm kUpdateByRole[kAssetRoles] = {
      proto::UPDATE_RHYTHM_STREAM, proto::UPDATE_RHYTHM_DAY, proto::UPDATE_RHYTHM_WEEK,
      proto::UPDATE_RHYTHM_MONTH, proto::UPDATE_RHYTHM_ONCE};
  const std::vector<ledger::ShortId>& sources = asset.sources;
  Draw& draw = year.draw;
  const SampleSector& sector = sector_of(asset.portfolio);
  const auto role = static_cast<std::size_t>(asset.role);
  proto::AssetRegister body;
  proto::AssetDescription& description = *body.mutable_description();
  description.set_asset_class(!sector.public_data ? proto::ASSET_CLASS_ENTERPRISE
                              : sources.empty()   ? proto::ASSET_CLASS_PUBLIC
                                                  : proto::ASSET_CLASS_MIXED);
  description.set_form(kFormByRole[role]);
  description.set_title(portfolio_title(year.language, sector.assets[role], asset.portfolio));
  description.set_industry(std::string(sector.industry));
  description.set_region(std::string(asset_region(asset)));
  const std::uint64_t graded = draw.below(98);
  description.set_grade(std::max(asset.grade, graded < 18 ? 1U : graded < 59 ? 2U : graded < 90 ? 3U : 4U));
  description.set_personal_information(proto::PERSONAL_INFORMATION_NONE);
  description.set_rows((10 + draw.below(890)) * (sources.empty() ? 100'000 : 1'000));
  description.set_size_bytes(description.rows() * (80 + draw.below(400)));
  description.set_update(kUpdateByRole[role]);
  *description.mutable_content() = generated_digest(std::to_string(year.seed) + " " + description.title());
  if (sources.empty()) description.add_sources()->set_how(proto::SOURCE_KIND_COLLECTED);
  for (const ledger::ShortId& source : sources) {
    proto::AssetSource& entry = *description.add_sources();
    entry.set_how(proto::SOURCE_KIND_DERIVED);
    entry.set_asset(bytes_of(source));
  }
  for (const int right : {1, 2, 3}) description.add_rights_claimed(static_cast<proto::RightKind>(right));
  if (draw.one_in(2)) description.add_standards(kGeneratedQualityStandard);
  return body;
}

void transfer(GeneratorYearPlan& year, const RightName& right, const GeneratedOrganisation& from,
              const GeneratedOrganisation& to, std::uint32_t ppm) {
  Signers signers{&from.cdo(), &to.cdo()};
  if (has_feature(year.rules, ledger::Feature::kRegisteredTransfers))
    signers.push_back(&registrar_of(year.world).cdo());  // so that it counts at once
  Holders& holders = year.truth.holders[right];
  const GeneratedAsset& asset = *std::ranges::find(year.assets, right.first, &GeneratedAsset::id);
  ledger::ReviewedState reviewed;
  if (has_feature(year.rules, ledger::Feature::kReviewedState) && right.second == 'O' &&
      asset.versions != 0 && holders[from.oid] + holders[to.oid] >= ledger::kWholePpm / 2)
    reviewed[ledger::agreement_key(asset.agreement)] = std::to_string(asset.versions);
  year.diary.submit(
      year.diary.draft(11, transfer_body(right, from.oid, to.oid, ppm), signers, 1, nullptr, reviewed));
  holders[to.oid] += ppm;
  if ((holders[from.oid] -= ppm) == 0) holders.erase(from.oid);
  ++year.truth.moves[right];
  ++year.truth.counts["transfers"];
}

// A transfer, and now and then one that must fail.
void some_transfer(GeneratorYearPlan& year, std::uint64_t number) {
  const GeneratedAsset& asset = year.draw.pick(year.assets);
  const bool has_story = asset.portfolio == kVendorPortfolio && asset.role == AssetRole::kCore;
  const RightName right{asset.id, "UOH"[year.draw.below(has_story ? 2 : 3)]};  // see plan_chain_of_title()
  const GeneratedOrganisation& from = main_holder(year, right);
  const std::uint32_t held = year.truth.holders.at(right).at(from.oid);
  const GeneratedOrganisation& to = pick_other(year, sellers(year), {from.oid});
  if (held < 2 * kShareStepPpm) return;
  const auto ppm = kShareStepPpm * static_cast<std::uint32_t>(year.draw.between(1, held / 2 / kShareStepPpm));
  transfer(year, right, from, to, ppm);
  if (number % 4 == 0) {
    std::vector<std::string> holders{to.oid};
    for (const auto& [oid, share] : year.truth.holders.at(right)) holders.push_back(oid);
    const GeneratedOrganisation& stranger = pick_other(year, sellers(year), holders);
    year.diary.write(11, transfer_body(right, stranger.oid, to.oid, kShareStepPpm),
                     {&stranger.cdo(), &to.cdo()}, Code::E_NO_RIGHT, "transfer by a non-holder");
  } else if (number % 4 == 1) {
    const std::uint32_t left = year.truth.holders.at(right).at(from.oid);
    year.diary.write(11, transfer_body(right, from.oid, to.oid, left + 1), {&from.cdo(), &to.cdo()},
                     Code::E_PPM, "transfer of more than is held");
  } else if (number % 4 == 2) {
    year.diary.write(11, transfer_body(right, from.oid, to.oid, kShareStepPpm), {&from.finance(), &to.cdo()},
                     Code::E_POLICY, "transfer signed by a finance key");
  }
}

// The right to hold the vendor's core asset has the same history with every seed.
void plan_chain_of_title(GeneratorYearPlan& year) {
  struct Sale {
    std::int64_t day;
    std::string_view from, to;
    std::uint32_t ppm;
  };
  static constexpr Sale kSales[] = {{116, "vendor-b", "provider", 300'000},
                                    {207, "vendor-b", "merchant", 100'000},
                                    {270, "provider", "merchant", 50'000},
                                    {340, "merchant", "vendor-b", 150'000}};
  for (const Sale& sale : kSales) {
    year.at_day(sale.day, [&year, &sale] {
      transfer(year, {asset_of(year, kVendorPortfolio, AssetRole::kCore).id, 'H'},
               *find_named(year.world, sale.from), *find_named(year.world, sale.to), sale.ppm);
    });
  }
}

void open_tables(GeneratorYearPlan& year, const GeneratedAsset& asset, const proto::CertifyIssue& issue) {
  const auto open = [&](char letter, const auto& table) {
    const RightName right{asset.id, letter};
    for (const proto::Holder& holder : table) year.truth.holders[right][holder.oid()] = holder.ppm();
    year.truth.moves[right] = 1;
  };
  open('H', issue.holding());
  open('U', issue.use());
  open('O', issue.operation());
}

void add_holders(google::protobuf::RepeatedPtrField<proto::Holder>& table, const Holders& shares) {
  for (const auto& [oid, ppm] : shares) {
    proto::Holder& holder = *table.Add();
    holder.set_oid(oid);
    holder.set_ppm(ppm);
  }
}

// Nearly always everything goes to the applicant; one in six shares what it operates.
proto::Certify issue_body(GeneratorYearPlan& year, const GeneratedAsset& asset, bool shared) {
  proto::Certify body;
  proto::CertifyIssue& issue = *body.mutable_issue();
  issue.set_subject(bytes_of(asset.id));
  issue.set_valid_to_s(year.diary.now_s() + kValidForS);
  const Holders all{{asset.applicant->oid, ledger::kWholePpm}};
  add_holders(*issue.mutable_holding(), all);
  add_holders(*issue.mutable_use(), all);
  if (!shared) {
    add_holders(*issue.mutable_operation(), all);
    return body;
  }
  const GeneratedOrganisation& partner = pick_other(year, sellers(year), {asset.applicant->oid});
  add_holders(*issue.mutable_operation(), {{asset.applicant->oid, 700'000}, {partner.oid, 300'000}});
  return body;
}

void certify(GeneratorYearPlan& year, const GeneratedAsset& asset) {
  const GeneratedOrganisation& registrar = registrar_of(year.world);
  const bool shared = year.draw.one_in(6);
  const proto::Certify body = issue_body(year, asset, shared);
  Signers signers{&registrar.cdo()};
  if (shared && has_feature(year.rules, ledger::Feature::kApplicantConsent))
    signers.push_back(&asset.applicant->cdo());
  year.diary.write(8, body, signers);
  open_tables(year, asset, body.issue());
  ++year.truth.counts["certificates"];
  year.certified_provinces.insert(asset.province);
  if (asset.role == AssetRole::kArchive) return;
  if (has_feature(year.rules, ledger::Feature::kAttestations)) assess_generated_asset(year, asset);
  year.assets.push_back(asset);
  GeneratedAsset& certified = year.assets.back();
  year.days_later(1, [&year, &certified] { make_agreement(year, certified); });
}

void refuse(GeneratorYearPlan& year, const GeneratedAsset& asset) {
  proto::Certify body;
  body.mutable_refuse()->set_subject(bytes_of(asset.id));
  body.mutable_refuse()->set_reason(proto::REFUSAL_REASON_SOURCE);
  body.mutable_refuse()->set_note(
      year.text({"No evidence of lawful collection.", "未提供合法采集的证明材料。"}));
  year.diary.write(8, body, {&registrar_of(year.world).cdo()});
  ++year.truth.counts["refused applications"];
}

// The registrar publishes the application; a day after the notice it decides.
void publish(GeneratorYearPlan& year, const GeneratedAsset& asset, std::size_t number) {
  const GeneratedOrganisation& registrar = registrar_of(year.world);
  proto::Certify body;
  body.mutable_notice()->set_subject(bytes_of(asset.id));
  if (number % 16 == 1) {
    year.diary.write(8, body, {&asset.applicant->cdo()}, Code::E_ROLE, "notice by the applicant");
  }
  year.diary.write(8, body, {&registrar.cdo()});
  const std::int64_t over_s = ledger::WorkCalendar().deadline(year.diary.now_s(), year.notice_working_days);
  if (number % 8 == 2 && year.notice_working_days > 1) {
    year.days_later(1, [&year, asset] {
      year.diary.write(8, issue_body(year, asset, false), {&registrar_of(year.world).cdo()}, Code::E_NOTICE,
                       "certificate before the notice is over");
    });
  }
  const bool refused = asset.role == AssetRole::kArchive && asset.portfolio % 4 == 3;
  const std::int64_t decided_s = over_s + year.draw.between(0, 3) * ledger::kSecondsPerDay + 9 * 3600;
  year.at_time(decided_s, [&year, asset, refused] {
    if (refused) return refuse(year, asset);
    certify(year, asset);
  });
}

// The applicant first acquires a share of the right to use the source, if it has none.
void take_source(GeneratorYearPlan& year, GeneratedAsset& derived, AssetRole role) {
  const GeneratedAsset& source = asset_of(year, derived.portfolio, role);
  const RightName use{source.id, 'U'};
  if (!year.truth.holders.at(use).contains(derived.applicant->oid))
    transfer(year, use, main_holder(year, use), *derived.applicant, kShareStepPpm);
  derived.sources.push_back(source.id);
  derived.grade = std::max(derived.grade, source.grade);
}

void apply_for(GeneratorYearPlan& year, std::size_t number) {
  GeneratedAsset asset;
  asset.portfolio = number / kAssetRoles;
  asset.role = static_cast<AssetRole>(number % kAssetRoles);
  const GeneratedOrganisation& owner = portfolio_owner(year.world, asset.portfolio);
  asset.applicant = asset.role == AssetRole::kIndex ? find_named(year.world, "merchant") : &owner;
  // Founding members have accounts everywhere. They share one exchange so that they can buy from one another.
  asset.home = owner.admitted_by.empty() ? all_of_kind(year.world, proto::ORG_KIND_EXCHANGE).front()
                                         : find_oid(year.world, owner.admitted_by);
  if (asset.role == AssetRole::kCombined) {
    take_source(year, asset, AssetRole::kCore);
    take_source(year, asset, AssetRole::kSecondary);
  } else if (asset.role == AssetRole::kIndex) {
    take_source(year, asset, AssetRole::kCombined);
  }
  const proto::AssetRegister body = register_body(year, asset);
  asset.title = body.description().title();
  asset.grade = body.description().grade();
  asset.province = body.description().region().substr(0, 2);
  if (number % 16 == 3) {
    year.diary.write(6, body, {&asset.applicant->finance()}, Code::E_POLICY,
                     "registration signed by a finance key");
  }
  asset.id = object_of(year.diary.write(6, body, {&asset.applicant->cdo()}));
  ++year.truth.counts["assets"];
  if (number % 16 == 5 && asset.sources.empty() && !has_feature(year.rules, ledger::Feature::kTitles)) {
    year.diary.write(6, body, {&asset.applicant->cdo()}, Code::E_DUP_CONTENT,
                     "the same content registered again");
  }
  year.days_later(1, [&year, asset, number] { publish(year, asset, number); });
}

}  // namespace

const GeneratedAsset& asset_of(const GeneratorYearPlan& year, std::size_t portfolio, AssetRole role) {
  const auto found = std::ranges::find_if(year.assets, [&](const GeneratedAsset& asset) {
    return asset.portfolio == portfolio && asset.role == role;
  });
  assert(found != year.assets.end());
  return *found;
}

GeneratedProduct& product_of(GeneratorYearPlan& year, std::size_t portfolio, std::size_t place) {
  const auto found = std::ranges::find_if(year.products, [&](const GeneratedProduct& one) {
    return one.item.portfolio == portfolio && one.sample == &sector_of(portfolio).products[place];
  });
  assert(found != year.products.end());
  return *found;
}

proto::Rights transfer_body(const RightName& right, const std::string& from, const std::string& to,
                            std::uint32_t ppm) {
  proto::Rights body;
  proto::RightsTransfer& transfer = *body.mutable_transfer();
  transfer.set_subject(bytes_of(right.first));
  transfer.set_right(right.second == 'H'   ? proto::RIGHT_KIND_HOLDING
                     : right.second == 'U' ? proto::RIGHT_KIND_USE
                                           : proto::RIGHT_KIND_OPERATION);
  transfer.set_from(from);
  transfer.set_ppm(ppm);
  proto::Holder& receiver = *transfer.add_to();
  receiver.set_oid(to);
  receiver.set_ppm(ppm);
  return body;
}

const GeneratedOrganisation& main_holder(const GeneratorYearPlan& year, const RightName& right) {
  const Holders& holders = year.truth.holders.at(right);
  const auto most = std::ranges::max_element(holders, {}, [](const auto& holder) { return holder.second; });
  const GeneratedOrganisation* organisation = find_oid(year.world, most->first);
  assert(organisation != nullptr && "holders are organisations of the world");
  return *organisation;
}

Signers holders_cdos(const GeneratorYearPlan& year, const RightName& right) {
  Signers signers{&main_holder(year, right).cdo()};
  for (const auto& [oid, ppm] : year.truth.holders.at(right)) {
    const crypto::SigningKey* key = &find_oid(year.world, oid)->cdo();
    if (key != signers.front()) signers.push_back(key);
  }
  return signers;
}

std::vector<const GeneratedOrganisation*> sellers(const GeneratorYearPlan& year) {
  auto found = all_of_kind(year.world, proto::ORG_KIND_PROVIDER);
  const auto merchants = all_of_kind(year.world, proto::ORG_KIND_MERCHANT);
  found.insert(found.end(), merchants.begin(), merchants.end());
  return found;
}

const GeneratedOrganisation& pick_other(GeneratorYearPlan& year,
                                        const std::vector<const GeneratedOrganisation*>& among,
                                        const std::vector<std::string>& but) {
  std::vector<const GeneratedOrganisation*> others;
  for (const GeneratedOrganisation* one : among) {
    if (std::ranges::find(but, one->oid) == but.end()) others.push_back(one);
  }
  assert(!others.empty() && "the world has more sellers than an asset has holders");
  return *year.draw.pick(others);
}

proto::DataDigest generated_digest(const std::string& of) {
  proto::DataDigest digest;
  digest.set_suite(1);
  digest.set_digest(std::string(crypto::sha256("circula generated data\n" + of).text()));
  return digest;
}

proto::AssetDescription plain_description(std::uint64_t seed, const std::string& title) {
  proto::AssetDescription description;
  description.set_asset_class(proto::ASSET_CLASS_ENTERPRISE);
  description.set_form(proto::ASSET_FORM_DATASET);
  description.set_title(title);
  description.set_grade(1);
  description.set_personal_information(proto::PERSONAL_INFORMATION_NONE);
  description.set_size_bytes(std::uint64_t{1} << 20);
  description.set_update(proto::UPDATE_RHYTHM_ONCE);
  *description.mutable_content() = generated_digest(std::to_string(seed) + " " + title);
  return description;
}

void plan_assets(GeneratorYearPlan& year, std::int64_t from_day, std::int64_t to_day) {
  const auto portfolios = static_cast<std::int64_t>(year.scaled(500));
  std::size_t applications = 0;
  for (std::int64_t portfolio = 0; portfolio < portfolios; ++portfolio) {
    for (const std::int64_t days : kApplicationDays) {
      year.at_day(from_day + portfolio * (to_day - from_day) / portfolios + days,
                  [&year, number = applications++] { apply_for(year, number); });
    }
  }
  plan_chain_of_title(year);
  const std::uint64_t transfers = year.scaled(1'000);
  constexpr std::int64_t kTransfersFromDay = 60;
  constexpr std::int64_t kTransfersToDay = 360;
  for (std::uint64_t number = 0; number < transfers; ++number) {
    const auto day = kTransfersFromDay + static_cast<std::int64_t>(number) *
                                             (kTransfersToDay - kTransfersFromDay) /
                                             static_cast<std::int64_t>(transfers);
    year.at_day(day, [&year, number] { some_transfer(year, number); });
  }
}

// These can differ from kDormantRegions, because an application can be refused.
void label_dormant_provinces(GeneratorYearPlan& year) {
  std::set<std::string> dormant = year.certified_provinces;
  for (const GeneratedAsset& asset : year.assets) {
    if (asset.versions > 0) dormant.erase(asset.province);
  }
  year.truth.labels["dormant region"].assign(dormant.begin(), dormant.end());
}

}  // namespace circula::cli
