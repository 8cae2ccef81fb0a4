// A consortium goes over to new rules while its members go on with their business.
#include "cli/consortium/cluster.h"
#include "tests/e2e/consortium.h"

namespace circula::e2e {
namespace {

class NewRules : public Consortium {};

TEST_F(NewRules, are_in_force_once_officers_have_signed_and_records_go_on) {
  bring_up({"--rules", "1"});
  const std::string before = submit_asset("before");
  const std::string plan = file("r.json");
  // Each node has to say which program it has before the others can count on it.
  ASSERT_TRUE(eventually([&] {
    const Ended planned = as("exchange-a", {"rules", "plan", "2", "-o", plan, "--json"});
    return planned.exit == 0 && value_at(planned.out, "/not_ready") == "[]";
  }));
  for (const char* officer : {"exchange-a", "exchange-b", "regulator"}) sign(officer, plan);
  const Ended early = as("exchange-a", {"submit", plan});
  EXPECT_EQ(early.exit, 4) << early.out;
  EXPECT_NE(early.err.find("officers of 2 of 4 voters have signed, but the quorum is 3"), std::string::npos)
      << early.err;
  sign("exchange-c", plan);
  const Ended taken = as("provider", {"submit", plan, "--json"});
  ASSERT_EQ(taken.exit, 0) << taken.err;
  int records = 0;
  const auto cluster = cli::read_cluster(net()).value();
  for (const cli::ClusterNode& node : cluster.nodes) {
    EXPECT_TRUE(eventually([&] {
      (void)submit_asset("meanwhile " + std::to_string(++records));
      return status(node.url(), "/rules/in_force") == "2";
    })) << node.id
        << ": " << as("provider", {"rules", "--url", node.url()}).out;
  }
  (void)submit_asset("after");
  EXPECT_EQ(as("provider", {"history", before}).exit, 0);
  const std::string shown = as("provider", {"rules"}).out;
  EXPECT_TRUE(
      shown.starts_with("in force   rules 2; the node supports up to rules 5\nagreed     no pending upgrade\n"
                        "next       rules 5: start the upgrade with "))
      << shown;
  EXPECT_NE(as("exchange-a", {"rules", "plan", "2", "-o", plan}).exit, 0) << "once";
}

}  // namespace
}  // namespace circula::e2e
