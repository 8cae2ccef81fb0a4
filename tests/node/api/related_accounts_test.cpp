// Somebody who was paid finds the exchanges at which money lies.
#include "tests/node/api_server.h"

namespace circula::node {
namespace {

using RelatedAccounts = testing::ApiServer;

TEST_F(RelatedAccounts, are_those_of_the_organisation_that_the_caller_may_read) {
  chain.fund("buyer", 5'000);
  backend.finalise();
  const std::string question = "/v1/related?kind=account&to=org/" + chain.oid("buyer");
  const auto accounts = [&](const std::string& as) {
    const boost::json::object answer = get(question, as).json();
    std::vector<std::string> keys;
    for (const auto& subject : answer.at("subjects").as_array())
      keys.push_back(testing::text(subject, "subject"));
    return keys;
  };
  const std::string account = "account/avail/" + chain.oid("buyer") + "@" + chain.oid("exchange") + "/CNY";
  EXPECT_EQ(accounts("buyer"), std::vector{account});
  EXPECT_EQ(accounts("merchant"), std::vector<std::string>());
}

}  // namespace
}  // namespace circula::node
