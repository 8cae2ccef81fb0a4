// Performs docs/operations/runbook.md, "Unauthorised key recovery", with a voter and a learner.
#include <boost/json.hpp>
#include <iterator>
#include <sstream>

#include "tests/e2e/consortium.h"

namespace circula::e2e {
namespace {

class UnauthorisedRecovery : public Consortium {
 protected:
  std::string must(const std::string& context, const std::string& line) {
    std::istringstream words(line);
    const Ended ended = as(context, {std::istream_iterator<std::string>(words), {}});
    EXPECT_EQ(ended.exit, 0) << line << ": " << ended.err;
    return ended.out;
  }
  // exchange-a registers a key of its own for the victim. Returns the key.
  std::string recover(const std::string& victim) {
    const std::string oid = value_at(read_text(net() + "/homes/" + victim + "/settings.json"), "/oid");
    must("exchange-a", "key new stolen-" + victim);
    const std::string key = must("exchange-a", "key show stolen-" + victim + " --json --possession " + oid);
    must("exchange-a", "submit key recover " + oid + " --public-key " + value_at(key, "/key") +
                           " --possession " + value_at(key, "/possession") + " --key officer --signer " +
                           value_at(must("exchange-a", "key show second --json"), "/key"));
    return value_at(key, "/key");
  }
  // The key of the pending recovery that a node reports, or empty.
  std::string reported_key(const std::string& url) {
    const boost::json::value response = boost::json::parse(must("auditor", "status --json --url " + url));
    for (const boost::json::value& finding : response.at("findings").as_array()) {
      if (finding.at("finding") == "key_recovery")
        return finding.at("recovery").at("public_key").as_string().c_str();
    }
    return {};
  }
  void expect_observed(const std::string& key, const std::string& state) {
    const std::string report = must("auditor", "audit --json");
    EXPECT_EQ(value_at(report, "/observed/0/pattern"), "key_recovery");
    for (const std::string& part : {key, state})
      EXPECT_NE(value_at(report, "/observed/0/text").find(part), std::string::npos) << report;
  }
};

TEST_F(UnauthorisedRecovery, is_reported_by_every_node_and_the_audit_and_can_be_cancelled) {
  up_ = true;
  const std::string cluster = must(
      "", "up --rules 2 --voters 1 --learners 1 --profile production --clock scripted --json --dir " + net());
  const std::string voter = value_at(cluster, "/nodes/0/url"), learner = value_at(cluster, "/nodes/1/url");
  const auto all_report = [&](const std::string& key) {
    return eventually([&] { return reported_key(voter) == key && reported_key(learner) == key; });
  };
  must("exchange-a", "key new second");
  must("exchange-a", "submit key add second");

  for (const auto& [victim, defender] : {std::pair("bank", "bank"), std::pair("registrar", "regulator")}) {
    const std::string key = recover(victim);
    ASSERT_TRUE(all_report(key));
    expect_observed(key, "PENDING");
    const std::string cancel = "submit key revoke " + key + " --reason unauthorised";
    EXPECT_EQ(status(learner, "/findings/0/command"), "circula " + cancel);
    must(defender, cancel);
    ASSERT_TRUE(all_report(""));
    expect_observed(key, "it was cancelled");
  }

  const std::string missed = recover("arbitrator");
  ASSERT_TRUE(all_report(missed));
  const Ended unconfirmed = as("provider", {"rules", "upgrade"});
  EXPECT_NE(unconfirmed.err.find("does not cancel this key recovery"), std::string::npos) << unconfirmed.err;
  must("exchange-a", "clock advance --by 73h -y");
  expect_observed(missed, "it became an officer key");
  must("regulator", "submit key revoke " + missed + " --reason unauthorised");
  expect_observed(missed, "and was revoked");
}

class ApprovedRecovery : public UnauthorisedRecovery {};

TEST_F(ApprovedRecovery, is_drafted_with_enough_voters_as_signers) {
  bring_up({"--clock", "scripted"});
  must("exchange-a", "key new second");
  must("exchange-a", "submit key add second");
  must("bank", "key new rescue");
  const std::string oid = value_at(read_text(net() + "/homes/bank/settings.json"), "/oid");
  const std::string key = must("bank", "key show rescue --json --possession " + oid), draft = file("r.json");
  must("exchange-a", "draft key recover @bank --public-key " + value_at(key, "/key") + " --possession " +
                         value_at(key, "/possession") + " --key officer -o " + draft + " --signer " +
                         value_at(must("exchange-a", "key show second --json"), "/key"));
  for (const char* officer : {"exchange-a", "exchange-b", "exchange-c"}) sign(officer, draft);
  must("exchange-a", "submit " + draft);
  must("exchange-a", "clock advance --by 1m -y");  // the key becomes valid on a whole second
  must("bank", "submit org update --name Recovered --key rescue");
}

}  // namespace
}  // namespace circula::e2e
