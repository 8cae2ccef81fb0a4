#include <gtest/gtest.h>
#include <boost/json.hpp>

#include "node/messages/catalogue.h"
#include "node/messages/message_json.h"
#include "node/messages/stored_text.h"

namespace circula::node {
namespace {

std::string in_small_catalogue(const UserMessage& message) {
  return Catalogue(R"([{"order": "订单", "Permission denied": "权限不足"},
                       {"no key {} in {}": "{1} 中没有密钥 {0}", "cannot read {}: {}": "无法读取 {0}：{1:t}"}])")
      .translate(message);
}

TEST(MessageCatalogue, reorders_arguments_and_keeps_the_layout) {
  EXPECT_EQ(in_small_catalogue(UserMessage("  no key {} in {}\n", "a", "keys")), "  keys 中没有密钥 a\n");
  EXPECT_EQ(in_small_catalogue(""), "");
}

TEST(MessageCatalogue, translates_nested_messages_and_marked_phrases) {
  EXPECT_EQ(in_small_catalogue(UserMessage("cannot read {}: {}", "order", "Permission denied")),
            "无法读取 order：权限不足");
  EXPECT_EQ(in_small_catalogue(UserMessage("{} and {}", "order", UserMessage("order"))), "order and 订单");
}

TEST(MessageCatalogue, leaves_user_text_alone) {
  for (const std::string name : {"order", "{0} {} {1:t}", "x: Permission denied; y", "no key a in b"})
    EXPECT_EQ(in_small_catalogue(UserMessage("no key {} in {}", name, "keys")), "keys 中没有密钥 " + name);
}

TEST(StoredText, recovers_nested_and_joined_messages) {
  const UserMessage conflict =
      UserMessage("{} is at version {}, but the record expects version {}", "org/1", 3, 2)
          .followed_by(UserMessage("it last changed in entry {}", 77));
  EXPECT_EQ(message_json(identify_stored(conflict.text())), message_json(conflict));
}

TEST(StoredText, leaves_file_names_and_unknown_sentences_alone) {
  for (const std::string file : {"order", "receipt (1).json"})
    EXPECT_EQ(chinese_catalogue().translate(identify_stored(file + ": Permission denied")),
              file + "：权限不足");
  EXPECT_EQ(identify_stored("an older node: its words").id(), "an older node: its words");
}

TEST(StoredText, stays_within_the_depth_that_clients_parse) {
  std::string text;
  for (int level = 0; level < 540; ++level) text += "cannot read f: ";
  const UserMessage found = identify_stored(text);
  EXPECT_EQ(found.text(), text);
  EXPECT_FALSE(found.arguments().empty());
  EXPECT_NO_THROW((void)boost::json::parse(boost::json::serialize(message_json(found))));
}

// Fails if one identifier shadows another.
TEST(StoredText, recognises_every_message_of_the_catalogue) {
  std::vector<UserMessage::Argument> values;
  for (const char digit : std::string_view("0123456789")) values.emplace_back(std::string{'v', digit});
  const Catalogue& chinese = chinese_catalogue();
  ASSERT_GT(chinese.entries().size(), 1000U);
  for (const auto& [id, translation] : chinese.entries()) {
    if (id.find_first_not_of("{}:; ") == std::string::npos) continue;  // it only joins others
    const UserMessage message = UserMessage::of(id, values);
    EXPECT_EQ(chinese.translate(identify_stored(message.text())), chinese.translate(message)) << id;
  }
}

TEST(ServedMessage, is_read_back_without_matching) {
  const UserMessage message("a newer node's {}: {}", "x", UserMessage("cause {}", 1));
  boost::json::object response;
  put_detail(response, message);
  EXPECT_EQ(message_json(detail_at(response)), message_json(message));
}

TEST(ServedMessage, is_ignored_if_it_is_malformed_or_differs_from_the_detail) {
  for (const char* message :
       {"null", R"({"id": 1, "arguments": []})", R"({"id": "{} does not exist", "arguments": [1]})",
        R"({"id": "all is well", "arguments": []})",
        R"({"id": "{} does not exist", "arguments": ["a\u001b"]})"}) {
    const UserMessage read =
        detail_at({{"detail", "a\x1b does not exist"}, {"message", boost::json::parse(message)}});
    EXPECT_EQ(message_json(read), message_json(UserMessage("{} does not exist", "a?"))) << message;
  }
}

}  // namespace
}  // namespace circula::node
