#include "cli/consortium/fictional_names.h"

#include <fmt/core.h>

#include <algorithm>
#include <cassert>
#include <utility>

namespace circula::cli {
namespace {

// The lengths are coprime, so counting through both lists at once yields every pair.
constexpr Bilingual kFirstSyllables[] = {{"Lan", "岚"},  {"Ji", "霁"},   {"Heng", "蘅"}, {"Yan", "砚"},
                                         {"Di", "荻"},   {"Qiao", "樵"}, {"Yun", "筠"},  {"Zhi", "芷"},
                                         {"Xing", "荇"}, {"Lin", "粼"},  {"Cang", "苍"}, {"Song", "凇"}};
constexpr Bilingual kSecondSyllables[] = {
    {"zhu", "渚"}, {"ting", "汀"}, {"pu", "浦"},  {"lu", "麓"}, {"wu", "坞"},  {"cen", "岑"}, {"jian", "涧"},
    {"mei", "湄"}, {"jia", "岬"},  {"xiu", "岫"}, {"qi", "碛"}, {"tan", "潭"}, {"xun", "浔"}};

// By the beginning of the alias.
constexpr std::pair<std::string_view, Bilingual> kInstitutionBusinesses[] = {
    {"exchange", {"Exchange", "数交所"}},
    {"regulator", {"Data Bureau", "数据局"}},
    {"auditor", {"Audit", "审计"}},
    {"bank", {"Bank", "银行"}},
    {"registrar", {"Registry", "登记中心"}},
    {"provider", {"Ports", "港务"}},
    {"vendor", {"Data", "数科"}},
    {"buyer", {"Insurance", "财险"}},
    {"merchant", {"Analytics", "数研"}},
    {"broker", {"Brokers", "经纪"}},
    {"assessor", {"Appraisal", "评估"}},
    {"arbitrator", {"Arbitration", "仲裁院"}},
    {"department", {"Statistics", "统计局"}},
    {"tax-authority", {"Tax Bureau", "税务局"}},
};

}  // namespace

FictionalPlace fictional_place(std::size_t number) {
  const Bilingual& first = kFirstSyllables[number % std::size(kFirstSyllables)];
  const Bilingual& second = kSecondSyllables[number % std::size(kSecondSyllables)];
  return {std::string(first.english).append(second.english),
          std::string(first.chinese).append(second.chinese)};
}

std::string fictional_name(std::size_t place, const Bilingual& business) {
  const FictionalPlace town = fictional_place(place);
  return fmt::format("{}{} {} {} (demo)", town.chinese, business.chinese, town.english, business.english);
}

std::string fictional_institution(std::size_t place, std::string_view alias) {
  const auto* found = std::ranges::find_if(kInstitutionBusinesses,
                                           [&](const auto& row) { return alias.starts_with(row.first); });
  assert(found != std::end(kInstitutionBusinesses));
  return fictional_name(place, found->second);
}

}  // namespace circula::cli
