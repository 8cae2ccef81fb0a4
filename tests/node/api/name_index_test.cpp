// Names are found as people type them, and in the same order whatever way they came in.
#include "node/api/name_index.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <random>

#include "node/api/folded_text.h"

namespace circula::node::api {
namespace {

FoldedName named(const std::string& key, const std::string& name, bool is_over = false,
                 const std::string& owner = {}) {
  return {key, folded_text(name), folded_text(owner), {}, is_over};
}

std::vector<std::string> keys(const NameIndex::Found& matches) {
  std::vector<std::string> found;
  for (const NamePlace& place : matches.places) found.push_back(place.key);
  return found;
}

using FoundKeys = std::vector<std::string>;

TEST(FoldedText, case_width_and_punctuation_do_not_matter) {
  EXPECT_EQ(folded_text("  River–Weather (２０２３) "), "river weather 2023");
  EXPECT_EQ(folded_text("《上海市》天气，数据　集"), "上海市 天气 数据 集");
  EXPECT_EQ(folded_text("ÄRZTE Ωmega ДАННЫЕ Ёлка"), "arzte ωmega данные елка");
  EXPECT_EQ(folded_text("a\xff"
                        "b\xe4\xb8"),
            "a b");
  EXPECT_EQ(folded_text("，。"), "");
}

TEST(FoldedText, removes_accents_but_keeps_marks_that_distinguish_words) {
  EXPECT_EQ(folded_text("Données MÉTÉO Zu\u0308rich"), "donnees meteo zurich");
  EXPECT_EQ(folded_text("Łódź Straße Øresund Đà Nẵng İzmir"), "lodz strasse oresund da nang izmir");
  EXPECT_EQ(folded_text("ガス ｶﾞｽ 서울 मौसम"), "ガス ガス 서울 मौसम");
}

TEST(FoldedText, maps_both_chinese_scripts_to_the_same_text) {
  EXPECT_EQ(folded_text("臺灣海峽船舶軌跡"), "台湾海峡船舶轨迹");
  EXPECT_EQ(folded_text("什麼 裡 裏 衞生 乾燥 隨著 頭髮"), folded_text("什么 里 里 卫生 干燥 随着 头发"));
  EXPECT_TRUE(folded_text("乾隆").starts_with(folded_text("乾"))) << "the mapping ignores context";
}

TEST(NameIndex, the_nearest_name_comes_first) {
  NameIndex names;
  names.note(named("org/1", "Hydrometeorology of the upper river"));
  names.note(named("org/2", "Meteorology"));
  names.note(named("org/3", "Meteorology of the coast"));
  names.note(named("org/4", "National meteorology"));
  names.note(named("org/5", "Meteorology", true));
  names.take();
  EXPECT_EQ(keys(names.find({"meteorology", {}, 9})),
            (FoundKeys{"org/2", "org/5", "org/3", "org/4", "org/1"}));
  EXPECT_EQ(keys(names.find({"river METEO", {}, 9})), (FoundKeys{"org/1"}));
  EXPECT_EQ(keys(names.find({"river meteorite", {}, 9})), FoundKeys{});
}

TEST(NameIndex, words_of_a_title_are_found_together_with_its_owner) {
  NameIndex names;
  names.note(named("asset/1", "River weather", false, "Vendor B"));
  names.note(named("asset/2", "River weather", false, "Harbour"));
  names.note(named("asset/3", "River weather of vendors"));
  names.note(named("org/1", "Vendor B"));
  names.take();
  EXPECT_EQ(keys(names.find({"weather vendor river", {}, 9})), (FoundKeys{"asset/3", "asset/1"}));
  EXPECT_EQ(keys(names.find({"vendor b", {}, 9})), (FoundKeys{"org/1"})) << "not all that it has";
  EXPECT_EQ(keys(names.find({"river vendor harbour", {}, 9})), FoundKeys{});
}

TEST(NameIndex, a_new_name_takes_the_place_of_the_old_one) {
  NameIndex names;
  names.note(named("org/1", "Harbour"));
  names.take();
  names.note(named("org/1", "Hill"));
  names.note(named("org/1", "River"));
  names.take();
  EXPECT_EQ(keys(names.find({"harbour", {}, 9})), FoundKeys{});
  EXPECT_EQ(keys(names.find({"hill", {}, 9})), FoundKeys{});
  EXPECT_EQ(keys(names.find({"river", {}, 9})), (FoundKeys{"org/1"}));
}

// Thousands of names, added and changed in a random order, against a look at each.
TEST(NameIndex, finds_what_a_look_at_each_name_finds) {
  std::mt19937 random(7);
  const std::vector<std::string> words = {"上海", "天气", "交通", "road", "rail", "ad", "air", "data"};
  NameIndex names;
  std::map<std::string, std::string> present;
  for (int round = 0; round < 40; ++round) {
    for (int n = 0; n < 100; ++n) {
      const std::string key = "org/" + std::to_string(10'000 + random() % 3'000);
      std::string& name = present[key];
      name.clear();
      for (unsigned count = 1 + random() % 3; count > 0; --count) {
        if (!name.empty() && random() % 2 == 0) name += ' ';
        name += words[random() % words.size()];
      }
      names.note(named(key, name));
    }
    names.take();
  }
  ASSERT_GT(present.size(), 1'500U) << "several chunks";
  for (const std::string question : {"天气", "ad", "road 上海", "海天"}) {
    std::vector<std::string> expected;
    for (const auto& [key, name] : present) {
      const std::size_t blank = question.find(' ');
      if (name.find(question.substr(0, blank)) != std::string::npos &&
          (blank == std::string::npos || name.find(question.substr(blank + 1)) != std::string::npos))
        expected.push_back(key);
    }
    ASSERT_FALSE(expected.empty()) << question;
    const std::vector<NamePlace> all = names.find({question, {}, present.size()}).places;
    std::vector<std::string> found = keys({all, {}});
    std::ranges::sort(found);
    EXPECT_EQ(found, expected) << question;
    EXPECT_TRUE(std::ranges::is_sorted(all)) << question;

    std::vector<NamePlace> paged;
    while (true) {
      const auto [page, total] =
          names.find({question, paged.empty() ? std::nullopt : std::optional(paged.back()), 7});
      EXPECT_EQ(total, all.size());
      if (page.empty()) break;
      paged.insert(paged.end(), page.begin(), page.end());
    }
    EXPECT_EQ(paged, all) << question;
  }
}

TEST(NameIndex, counts_no_hidden_name_and_checks_only_so_many) {
  NameIndex names;
  const auto note = [&names](const std::string& kind, std::size_t count) {
    for (std::size_t n = 0; n < count; ++n) names.note({kind + "/" + std::to_string(n), "bus", {}, {}});
    names.take();
  };
  const NameIndex::Question question{.text = "bus", .limit = 2, .is_hidden = [](const NamePlace& place) {
                                       return place.key.starts_with("asset/");
                                     }};
  note("asset", 5);
  note("org", NameIndex::kCheckedMax);
  EXPECT_EQ(names.find(question).total, NameIndex::kCheckedMax);
  note("product", 1);
  EXPECT_EQ(names.find(question).total, std::nullopt);
  EXPECT_EQ(keys(names.find(question)), (FoundKeys{"org/0", "org/1"}));
  EXPECT_EQ(names.find({"bus", {}, 2}).total, NameIndex::kCheckedMax + 6);
}

}  // namespace
}  // namespace circula::node::api
