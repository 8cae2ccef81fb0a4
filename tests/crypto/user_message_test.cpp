#include "crypto/user_message.h"

#include <gtest/gtest.h>
#include <boost/algorithm/string/replace.hpp>

namespace circula {
namespace {

using MessageArguments = std::vector<UserMessage::Argument>;

std::string without_secret(std::string_view text) {
  return boost::algorithm::replace_all_copy(std::string(text), "user:secret", "***");
}

TEST(UserMessages, keep_their_identifier_and_arguments) {
  const UserMessage cause("row {} is empty", 7);
  const UserMessage message("cannot read {}: {}", "{} a.csv", cause);
  EXPECT_EQ(message.text(), "cannot read {} a.csv: row 7 is empty");
  EXPECT_EQ(message.id(), "cannot read {}: {}");
  EXPECT_EQ(message.arguments(), (MessageArguments{std::string("{} a.csv"), cause}));
  EXPECT_EQ(UserMessage("write {}").text(), "write {}");
}

TEST(UserMessages, are_joined_without_empty_clauses) {
  EXPECT_EQ(UserMessage().followed_by("one").followed_by({}).followed_by("two").text(), "one; two");
}

TEST(UserMessages, filter_nested_arguments) {
  const UserMessage shown =
      UserMessage("failed: {}", UserMessage("cannot reach {}", "user:secret@host")).filtered(without_secret);
  EXPECT_EQ(shown.text(), "failed: cannot reach ***@host");
  EXPECT_EQ(std::get<UserMessage>(shown.arguments().at(0)).arguments(),
            MessageArguments{std::string("***@host")});
}

TEST(UserMessages, drop_arguments_that_a_filter_only_finds_together) {
  const UserMessage shown = UserMessage("cannot reach {}:{}", "user", "secret").filtered(without_secret);
  EXPECT_EQ(shown.id(), "cannot reach ***");
  EXPECT_TRUE(shown.arguments().empty());
}

}  // namespace
}  // namespace circula
