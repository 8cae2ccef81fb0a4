#include "cli/shell/catalogue.h"

#include <gtest/gtest.h>

#include "cli/shell/language.h"

namespace circula::cli::testing {
namespace {

Catalogue small_catalogue() {
  return Catalogue({{"order", "订单"},
                    {"receipt {}", "回执 {0}"},
                    {"Permission denied", "权限不足"},
                    {"no key \"{}\" in {}", "{1} 中没有密钥 \"{0}\""},
                    {"cannot read {}: {}", "无法读取 {0}：{1:t}"},
                    {"{} is not a regular file or a pipe", "{0} 不是普通文件或管道"},
                    {"did you mean \"{}\"?", "是否指 \"{0}\"？"}});
}

TEST(Catalogue, reorders_values_and_keeps_the_layout) {
  EXPECT_EQ(small_catalogue().format("  no key \"{}\" in {}\n", {"a", "keys"}), "  keys 中没有密钥 \"a\"\n");
  EXPECT_EQ(small_catalogue().translate("  no key \"a\" in keys\n"), "  keys 中没有密钥 \"a\"\n");
}

TEST(Catalogue, falls_back_to_english) {
  EXPECT_EQ(small_catalogue().format("{} and {}", {"a", "b"}), "a and b");
  EXPECT_EQ(small_catalogue().translate("an older node: its words"), "an older node: its words");
  EXPECT_EQ(small_catalogue().translate("cannot read f: its words"), "无法读取 f：its words");
  EXPECT_EQ(small_catalogue().translate(""), "");
}

TEST(Catalogue, translates_nested_and_joined_messages) {
  EXPECT_EQ(small_catalogue().translate("cannot read f: g is not a regular file or a pipe"),
            "无法读取 f：g 不是普通文件或管道");
  EXPECT_EQ(small_catalogue().translate("receipt 3: no key \"a\" in keys; did you mean \"b\"?"),
            "回执 3：keys 中没有密钥 \"a\"；是否指 \"b\"？");
}

TEST(Catalogue, leaves_user_text_alone) {
  for (const std::string name : {"order", "Permission denied", "{0} {} {1:t}", "x: Permission denied; y"}) {
    const std::string expected = "keys 中没有密钥 \"" + name + "\"";
    EXPECT_EQ(small_catalogue().format("no key \"{}\" in {}", {name, "keys"}), expected);
    EXPECT_EQ(small_catalogue().translate("no key \"" + name + "\" in keys"), expected);
  }
  for (const std::string file : {"order", "receipt (1).json"})
    EXPECT_EQ(small_catalogue().translate(file + ": Permission denied"), file + "：权限不足");
}

TEST(Catalogue, gives_up_on_endless_nesting_without_losing_text) {
  std::string text;
  for (int level = 0; level < 540; ++level) text += "cannot read f: ";
  const std::string result = small_catalogue().translate(text + "the end");
  EXPECT_TRUE(result.starts_with("无法读取 f："));
  EXPECT_TRUE(result.ends_with("cannot read f: the end"));
  EXPECT_EQ(std::ranges::count(result, 'f'), 540);
}

// Fails if one key shadows another.
TEST(Catalogue, recognises_every_chinese_message_from_its_english_text) {
  const std::vector<std::string> values{"v0", "v1", "v2", "v3", "v4", "v5", "v6", "v7", "v8", "v9"};
  const Catalogue english(Catalogue::Entries{});
  ASSERT_GT(chinese_catalogue().entries().size(), 1000U);
  for (const auto& [key, translation] : chinese_catalogue().entries()) {
    EXPECT_EQ(chinese_catalogue().translate(english.format(key, values)),
              chinese_catalogue().format(key, values))
        << key;
  }
}

}  // namespace
}  // namespace circula::cli::testing
