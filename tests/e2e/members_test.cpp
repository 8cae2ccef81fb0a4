// Members change while the ledger goes on: a voter leaves by a record that the others sign.
#include "ledger/proof/trust_policy.h"
#include "node/http/http_client.h"
#include "tests/e2e/consortium.h"
#include "tests/patience.h"

namespace circula::e2e {
namespace {

class Members : public Consortium {
 protected:
  // Of a node that stays.
  std::string voters() { return value_at(run({"status", "--json"}, variables()).out, "/voters"); }
  std::string url_of(int node) {
    return "http://127.0.0.1:" +
           value_at(read_text(net() + "/cluster.json"), "/nodes/" + std::to_string(node - 1) + "/http_port");
  }
  bool are_voters(const std::string& number) {
    return eventually([&] { return voters() == number; });
  }
};

TEST_F(Members, a_voter_leaves_and_the_ledger_goes_on) {
  bring_up({"--profile", "production", "--clock", "scripted", "--time", "2023-04-03T08:00:00+08:00"});
  const std::string before = submit_asset("before");
  const Ended plan = as("exchange-a", {"voter", "remove", "4", "--dry-run", "--json"});
  ASSERT_EQ(plan.exit, 0) << plan.err;
  for (const auto& [figure, number] :
       {std::pair("/now/quorum", "3"), std::pair("/now/finality_quorum", "3"),
        std::pair("/after/quorum", "2"), std::pair("/after/finality_quorum", "2")})
    EXPECT_EQ(value_at(plan.out, figure), number) << figure;
  EXPECT_EQ(value_at(plan.out, "/when"),
            "2023-04-05T08:00:00+08:00 at the earliest, since @regulator may veto until then; at once if "
            "they all sign");

  const std::string draft = file("leave.json");
  const Ended drafted = as("exchange-a", {"draft", "node", "remove", "4", "--signer", "@exchange-b",
                                          "--signer", "@exchange-c", "--signer", "@regulator", "-o", draft});
  ASSERT_EQ(drafted.exit, 0) << drafted.err;
  for (const char* officer : {"exchange-a", "exchange-b", "exchange-c", "regulator"}) sign(officer, draft);
  const Ended submitted = as("exchange-a", {"submit", draft, "--json"});
  ASSERT_EQ(submitted.exit, 0) << submitted.err;
  ASSERT_TRUE(are_voters("3")) << voters();
  const Ended shown = run({"voter", "list"}, variables());
  EXPECT_NE(shown.out.find("ordered by 2 of 3 voters, final with 2 of 3, decided by 2 of 3"),
            std::string::npos)
      << shown.out << shown.err;
  // Then its operator may switch it off.
  const auto role_is = [&](const std::string& url, const std::string& role) {
    return eventually([&] { return status(url, "/role") == role; });
  };
  EXPECT_TRUE(role_is(url_of(4), "left")) << status(url_of(4), "/role");
  EXPECT_TRUE(node::HttpClient::make({.url = url_of(4)})->get("/v1/clock")->headers.contains("ledger-stale"));

  // Though nothing else is ordered now, those who vote sign something: else nobody could check a receipt with
  // the policy of now.
  auto client = node::HttpClient::make({.url = url_of(1)});
  ASSERT_TRUE(client);
  const auto answer = [&](const std::string& target) { return client->get(target).value().body; };
  const auto policy = ledger::read_policy(answer("/v1/policy"));
  ASSERT_TRUE(policy) << policy.error().detail;
  EXPECT_TRUE(eventually([&] {
    const std::string newest = answer("/v1/blocks/latest");
    return value_at(newest, "/kind") != "configuration" && value_at(newest, "/final") == "true";
  })) << answer("/v1/blocks/latest");
  EXPECT_TRUE(policy->accept(answer("/checkpoint")));
  const Ended renewed = as("provider", {"policy", "renew"});
  EXPECT_EQ(renewed.exit, 0) << renewed.err;
  EXPECT_TRUE(read_text(net() + "/policy.txt").ends_with(answer("/v1/policy")));
  EXPECT_EQ(as("provider", {"policy", "renew"}).exit, 0) << "again";

  // Whose node has left may follow again with another one.
  const Invited other = invite_and_join("exchange-d", Begins::kByOneCommand);
  EXPECT_TRUE(role_is(other.url, "guest")) << read_text(other.log);

  // Also after a start that finds the change in the log.
  (void)submit_asset("after");
  ASSERT_EQ(run({"down", "--dir", net()}, variables()).exit, 0);
  for (const char* node : {"/1", "/5"}) {
    const Ended audited = run({"audit", "--dir", net() + node, "--json"}, {});
    EXPECT_EQ(audited.exit, 0) << audited.err;
    EXPECT_EQ(value_at(audited.out, "/findings"), "0") << audited.out;
  }
  const Ended again = run({"up", "--dir", net()}, variables());
  ASSERT_EQ(again.exit, 0) << again.err;
  (void)submit_asset("again");
  EXPECT_TRUE(are_voters("3"));
}

}  // namespace
}  // namespace circula::e2e
